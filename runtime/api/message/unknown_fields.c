#include "runtime/api/message/unknown_fields.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/base/budget.h"

// The messages in one field: those of a list, or at most one.
typedef struct {
    ProtobufCMessage *const *at;
    size_t len;
} unknown_parts_t;

static ALWAYS_INLINE unknown_parts_t parts_of(const ProtobufCMessage *msg,
                                              const ProtobufCFieldDescriptor *f) {
    if (f->type != PROTOBUF_C_TYPE_MESSAGE) return (unknown_parts_t){0};
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return (unknown_parts_t){FIELD_IN(msg, f->offset, ProtobufCMessage **),
                                 FIELD_IN(msg, f->quantifier_offset, size_t)};
    return (unknown_parts_t){&FIELD_IN(msg, f->offset, ProtobufCMessage *),
                             msg_field_is_set(NULL, msg, f)};
}

static bool has_unknown(const ProtobufCMessage *msg) {
    if (msg->n_unknown_fields) return true;
    for (unsigned i = 0; i < msg->descriptor->n_fields; i++) {
        unknown_parts_t parts = parts_of(msg, &msg->descriptor->fields[i]);
        for (size_t k = 0; k < parts.len; k++)
            if (has_unknown(parts.at[k])) return true;
    }
    return false;
}

// Returns the names of the fields that identify an item of this list; NULL: there are none.
static const char *const *item_keys(const api_type_t *owner, const ProtobufCFieldDescriptor *f) {
    static const char *const by_key[] = {"key", NULL}, *const by_name[] = {"name", NULL};
    if (msg_field_is_map(owner->descriptor, f)) return by_key;
    for (const api_field_t *row = api_fields(owner); row < api_fields(owner) + owner->len; row++)
        if (!row->via[0] && &owner->descriptor->fields[row->at] == f && row->merge_keys)
            return row->merge_keys;
    return protobuf_c_message_descriptor_get_field_by_name(f->descriptor, "name") ? by_name : NULL;
}

static bool is_same_item(arena_t *arena, const char *const *keys, const ProtobufCMessage *a,
                         const ProtobufCMessage *b) {
    budget_spend(1);
    if (!keys) return msg_equal(a, b);
    for (; *keys; keys++)
        if (!streq(or_empty(msg_text_at(arena, a, *keys)), or_empty(msg_text_at(arena, b, *keys))))
            return false;
    return true;
}

static bool restore(arena_t *arena, ProtobufCMessage *to, const ProtobufCMessage *from);

// Returns false if an item with unknown fields is gone. Items with equal keys are paired in order.
static bool restore_list(arena_t *arena, const char *const *keys, unknown_parts_t to,
                         unknown_parts_t from) {
    bool is_whole = true, *is_paired = ARENA_ARRAY(arena, bool, to.len + 1);
    size_t first = 0; // all items before it are paired
    for (size_t i = 0; i < from.len; i++) {
        while (is_paired[first]) first++;
        size_t k = first;
        while (k < to.len && (is_paired[k] || !is_same_item(arena, keys, to.at[k], from.at[i])))
            k++;
        if (k < to.len) is_paired[k] = true;
        is_whole &= k < to.len ? restore(arena, to.at[k], from.at[i]) : !has_unknown(from.at[i]);
    }
    return is_whole;
}

static bool restore_field(arena_t *arena, const ProtobufCFieldDescriptor *f, ProtobufCMessage *to,
                          const ProtobufCMessage *from) {
    unknown_parts_t parts = parts_of(from, f);
    size_t i = 0;
    while (i < parts.len && !has_unknown(parts.at[i])) i++;
    if (i == parts.len) return true;
    const api_type_t *type = api_type_of(from->descriptor); // NULL for an entry of a map
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return restore_list(arena, item_keys(type, f), parts_of(to, f), parts);
    // A struct that is no pointer in Go cannot be removed. It is only left out when it looks empty.
    ProtobufCMessage **part = &FIELD_AT(to, f->offset, ProtobufCMessage *);
    bool is_pointer = type && type->pointers >> (f - from->descriptor->fields) & 1;
    if (!*part && !is_pointer) *part = msg_new(arena, f->descriptor);
    return *part && restore(arena, *part, parts.at[0]);
}

// Returns false if some unknown fields have no place in `to`.
static bool restore(arena_t *arena, ProtobufCMessage *to, const ProtobufCMessage *from) {
    if (!to->n_unknown_fields) {
        to->n_unknown_fields = from->n_unknown_fields;
        to->unknown_fields = from->unknown_fields;
    }
    bool is_whole = true;
    for (unsigned i = 0; i < from->descriptor->n_fields; i++)
        is_whole &= restore_field(arena, &from->descriptor->fields[i], to, from);
    return is_whole;
}

void *unknown_fields_restore(arena_t *arena, ProtobufCMessage *changed,
                             const ProtobufCMessage *before, bool *ret_has_dropped) {
    assert(changed->descriptor == before->descriptor);
    if (changed == before || !has_unknown(before)) return changed;
    ProtobufCMessage *copy = msg_dup(arena, changed); // `changed` may share parts with a cache
    if (!restore(arena, copy, before)) *ret_has_dropped = true;
    return copy;
}

bool unknown_fields_exist(arena_t *arena, const ProtobufCMessageDescriptor *type, bytes_t packed) {
    void *known, *whole;
    return !msg_unpack_stored(arena, type, packed, &known, nullptr) &&
           !msg_unpack_whole(arena, type, packed, &whole, nullptr) &&
           msg_pack(arena, known).len != msg_pack(arena, whole).len;
}
