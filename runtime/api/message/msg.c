#include "runtime/api/message/msg.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/msg_stored.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/base/budget.h"
#include "runtime/base/nul.h"
#include "runtime/format/varint.h"

typedef const ProtobufCMessageDescriptor desc_t;
typedef const ProtobufCFieldDescriptor field_t;

// ---- making -------------------------------------------------------------------------------------
void *msg_new(arena_t *arena, desc_t *type) {
    ProtobufCMessage *msg = arena_alloc(arena, type->sizeof_message);
    if (!msg) return NULL;
    if (type->message_init) {
        protobuf_c_message_init(type, msg);
        return msg;
    }
    msg->descriptor = type;
    bool is_proto2 = type->n_fields && type->fields[0].label == PROTOBUF_C_LABEL_OPTIONAL;
    if (is_proto2) return msg; // ours have no default values
    // proto3 strings are never NULL.
    for (unsigned i = 0; i < type->n_fields; i++) {
        field_t *f = &type->fields[i];
        if (f->type == PROTOBUF_C_TYPE_STRING && f->label != PROTOBUF_C_LABEL_REPEATED &&
            f->default_value && !(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF))
            FIELD_AT(msg, f->offset, const char *) = f->default_value;
    }
    return msg;
}

size_t msg_element_size(field_t *f) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_SINT32:
    case PROTOBUF_C_TYPE_SFIXED32:
    case PROTOBUF_C_TYPE_UINT32:
    case PROTOBUF_C_TYPE_FIXED32:
    case PROTOBUF_C_TYPE_FLOAT:
    case PROTOBUF_C_TYPE_ENUM: return 4;
    case PROTOBUF_C_TYPE_BOOL: return sizeof(protobuf_c_boolean);
    case PROTOBUF_C_TYPE_BYTES: return sizeof(ProtobufCBinaryData);
    case PROTOBUF_C_TYPE_STRING:
    case PROTOBUF_C_TYPE_MESSAGE: return sizeof(void *);
    default: return 8;
    }
}

bool msg_field_is_map(desc_t *owner, field_t *f) {
    if (f->label != PROTOBUF_C_LABEL_REPEATED || f->type != PROTOBUF_C_TYPE_MESSAGE) return false;
    // A map entry is nested in the message that holds the map; API messages nest nothing else.
    desc_t *entry = f->descriptor;
    if (entry->n_fields != 2 || !streq(entry->fields[0].name, "key")) return false;
    size_t len = strlen(owner->name);
    return strncmp(entry->name, owner->name, len) == 0 && entry->name[len] == '.' &&
           streq(entry->fields[1].name, "value") && has_suffix(entry->name, "Entry");
}

bool msg_field_takes_nul(field_t *f) {
    return f == &core__config_map__data_entry__descriptor.fields[1];
}

// ---- presence -----------------------------------------------------------------------------------
static bool scalar_is_zero(field_t *f, const void *at) {
    if (f->type == PROTOBUF_C_TYPE_STRING) return !*(char *const *)at || !**(char *const *)at;
    if (f->type == PROTOBUF_C_TYPE_BYTES) return ((const ProtobufCBinaryData *)at)->len == 0;
    if (f->type == PROTOBUF_C_TYPE_DOUBLE) return *(const double *)at == 0;
    if (f->type == PROTOBUF_C_TYPE_FLOAT) return *(const float *)at == 0;
    return msg_element_size(f) == sizeof(uint64_t) ? !*(const uint64_t *)at : !*(const uint32_t *)at;
}

bool msg_scalar_is_set(const api_type_t *type, const ProtobufCMessage *msg, field_t *f) {
    const void *at = (const char *)msg + f->offset;
    bool oneof = f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF;
    if (oneof && FIELD_IN(msg, f->quantifier_offset, uint32_t) != f->id) return false;
    if (f->type == PROTOBUF_C_TYPE_MESSAGE) return *(void *const *)at != NULL;
    if (f->type == PROTOBUF_C_TYPE_STRING) {
        const char *text = *(const char *const *)at;
        if (!text || *text) return text;
    } else if (f->label == PROTOBUF_C_LABEL_OPTIONAL && !oneof &&
               !FIELD_IN(msg, f->quantifier_offset, protobuf_c_boolean)) {
        return false;
    }
    bool own_unset = oneof || f->label == PROTOBUF_C_LABEL_REQUIRED ||
                     (type ? type->pointers >> (f - msg->descriptor->fields) & 1
                           : f->label == PROTOBUF_C_LABEL_OPTIONAL);
    return own_unset || !scalar_is_zero(f, at);
}

// ---- maps ---------------------------------------------------------------------------------------
static const char *entry_key(const ProtobufCMessage *entry) {
    return or_empty(FIELD_IN(entry, entry->descriptor->fields[0].offset, char *));
}

static int entry_cmp(const void *a, const void *b) {
    return strcmp(entry_key(*(ProtobufCMessage *const *)a),
                  entry_key(*(ProtobufCMessage *const *)b));
}

bool msg_map_is_sorted(ProtobufCMessage *const *entries, size_t len) {
    for (size_t i = 1; i < len; i++)
        if (entry_cmp(&entries[i - 1], &entries[i]) >= 0) return false;
    return true;
}

// Merges the sorted halves of entries[0 .. len), by way of `spare`; equal keys keep their order.
static void merge_sort(ProtobufCMessage **entries, size_t len, ProtobufCMessage **spare) {
    if (len < 2) return;
    size_t half = len / 2, i = 0, k = half, out = 0;
    merge_sort(entries, half, spare);
    merge_sort(entries + half, len - half, spare);
    memcpy(spare, entries, len * sizeof *entries);
    while (i < half || k < len) {
        bool take_left = k == len || (i < half && entry_cmp(&spare[i], &spare[k]) <= 0);
        entries[out++] = take_left ? spare[i++] : spare[k++];
    }
}

size_t msg_map_sort(ProtobufCMessage **entries, size_t len) {
    if (len < 2 || entries[0]->descriptor->fields[0].type != PROTOBUF_C_TYPE_STRING) return len;
    if (msg_map_is_sorted(entries, len)) return len;
    ProtobufCMessage **spare = mem_new(len * sizeof *spare);
    merge_sort(entries, len, spare);
    free(spare);
    size_t kept = 0;
    for (size_t i = 0; i < len; i++) {
        bool repeats_next = i + 1 < len && entry_cmp(&entries[i], &entries[i + 1]) == 0;
        if (!repeats_next) entries[kept++] = entries[i];
    }
    return kept;
}

// ---- packing: back to front, so that each length is known when it is written --------------------
typedef struct {
    uint8_t *end;    // behind the last byte of the buffer
    size_t len, cap; // past `cap` it only counts
    bool keeps_zeros;
} packer_t;

static void put_bytes(packer_t *p, const void *bytes, size_t len) {
    p->len += len;
    if (p->len <= p->cap && len) memcpy(p->end - p->len, bytes, len);
}

// It is not inlined, because its array would give each caller a stack canary.
[[gnu::noinline]] static void put_long_varint(packer_t *p, uint64_t v) {
    uint8_t out[VARINT_MAX_BYTES];
    put_bytes(p, out, (size_t)(varint_put(out, v) - out));
}

static inline void put_varint(packer_t *p, uint64_t v) {
    if (v >= 0x80)
        put_long_varint(p, v);
    else if (++p->len <= p->cap)
        p->end[-(ptrdiff_t)p->len] = (uint8_t)v;
}

// A field that takes no NUL may quote a text that has one: it gets U+FFFD.
static void put_string(packer_t *p, field_t *f, const char *s) {
    const char *stop = strchrnul(s, NUL_ENCODED[0]), *end = *stop ? stop + strlen(stop) : stop;
    for (const char *at = end; at - stop >= 2; at--) {
        if (memcmp(at - 2, NUL_ENCODED, 2) != 0) continue;
        put_bytes(p, at, (size_t)(end - at));
        if (msg_field_takes_nul(f))
            put_bytes(p, "", 1);
        else
            put_bytes(p, "\xef\xbf\xbd", 3);
        end = at - 2;
    }
    put_bytes(p, s, (size_t)(end - s));
}

static void put_message(packer_t *p, const ProtobufCMessage *msg);

// A value without its tag; returns its wire type.
static ProtobufCWireType put_value(packer_t *p, field_t *f, const void *at) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_ENUM: put_varint(p, (uint64_t)(int64_t) * (const int32_t *)at); return 0;
    case PROTOBUF_C_TYPE_UINT32: put_varint(p, *(const uint32_t *)at); return 0;
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_UINT64: put_varint(p, *(const uint64_t *)at); return 0;
    case PROTOBUF_C_TYPE_SINT32: {
        uint32_t v = *(const uint32_t *)at;
        put_varint(p, v << 1 ^ (v >> 31 ? UINT32_MAX : 0));
        return 0;
    }
    case PROTOBUF_C_TYPE_SINT64: {
        uint64_t v = *(const uint64_t *)at;
        put_varint(p, v << 1 ^ (v >> 63 ? UINT64_MAX : 0));
        return 0;
    }
    case PROTOBUF_C_TYPE_BOOL: put_varint(p, *(const protobuf_c_boolean *)at != 0); return 0;
    case PROTOBUF_C_TYPE_SFIXED32:
    case PROTOBUF_C_TYPE_FIXED32:
    case PROTOBUF_C_TYPE_FLOAT: put_bytes(p, at, 4); return PROTOBUF_C_WIRE_TYPE_32BIT;
    case PROTOBUF_C_TYPE_SFIXED64:
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_DOUBLE: put_bytes(p, at, 8); return PROTOBUF_C_WIRE_TYPE_64BIT;
    case PROTOBUF_C_TYPE_STRING: {
        size_t before = p->len;
        put_string(p, f, or_empty(*(char *const *)at));
        put_varint(p, p->len - before);
        return PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED;
    }
    case PROTOBUF_C_TYPE_BYTES: {
        const ProtobufCBinaryData *b = at;
        put_bytes(p, b->data, b->len);
        put_varint(p, b->len);
        return PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED;
    }
    case PROTOBUF_C_TYPE_MESSAGE: {
        size_t before = p->len;
        put_message(p, *(ProtobufCMessage *const *)at);
        put_varint(p, p->len - before);
        return PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED;
    }
    }
    assert(!"a field of unknown type");
    return 0;
}

static void put_tag(packer_t *p, field_t *f, ProtobufCWireType wire) {
    put_varint(p, (uint64_t)f->id << 3 | wire);
}

static void put_list(packer_t *p, desc_t *owner, field_t *f, const void *list, size_t len) {
    size_t step = msg_element_size(f), before = p->len;
    if (len > 1 && f->type == PROTOBUF_C_TYPE_MESSAGE && msg_field_is_map(owner, f) &&
        !msg_map_is_sorted(list, len)) {
        BUDGET_SUSPEND();
        ProtobufCMessage **copy = mem_new(len * sizeof *copy);
        memcpy(copy, list, len * sizeof *copy);
        len = msg_map_sort(copy, len);
        for (size_t i = len; i > 0; i--) put_tag(p, f, put_value(p, f, &copy[i - 1]));
        free(copy);
        return;
    }
    bool packed = f->flags & PROTOBUF_C_FIELD_FLAG_PACKED;
    for (size_t i = len; i > 0; i--) {
        ProtobufCWireType wire = put_value(p, f, (const char *)list + (i - 1) * step);
        if (!packed) put_tag(p, f, wire);
    }
    if (packed) {
        put_varint(p, p->len - before);
        put_tag(p, f, PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED);
    }
}

static void put_message(packer_t *p, const ProtobufCMessage *msg) {
    desc_t *d = msg->descriptor;
    const api_type_t *type = p->keeps_zeros ? NULL : api_type_of(d);
    for (unsigned i = msg->n_unknown_fields; i > 0; i--) {
        const ProtobufCMessageUnknownField *unknown = &msg->unknown_fields[i - 1];
        put_bytes(p, unknown->data, unknown->len);
        put_varint(p, (uint64_t)unknown->tag << 3 | unknown->wire_type);
    }
    for (unsigned i = d->n_fields; i > 0; i--) {
        field_t *f = &d->fields[i - 1];
        if (!msg_field_is_set(type, msg, f)) continue;
        const void *at = (const char *)msg + f->offset;
        if (f->label == PROTOBUF_C_LABEL_REPEATED) {
            put_list(p, d, f, *(void *const *)at, FIELD_IN(msg, f->quantifier_offset, size_t));
            continue;
        }
        packer_t before = *p;
        ProtobufCWireType wire = put_value(p, f, at);
        // A struct that is not a pointer in Go and came out empty is the same as none: length 0.
        bool plain = f->type == PROTOBUF_C_TYPE_MESSAGE && type && !(type->pointers >> (i - 1) & 1);
        if (plain && p->len == before.len + 1)
            *p = before;
        else
            put_tag(p, f, wire);
    }
}

size_t msg_packed_size(const ProtobufCMessage *msg) {
    packer_t p = {0};
    put_message(&p, msg);
    return p.len;
}

enum { SCRATCH_BYTES = 8192 }; // most objects fit and are packed in one pass

// `p` has been given the message once, over a scratch: brings it to where it belongs.
static void bring(const packer_t *p, const ProtobufCMessage *msg, uint8_t *to) {
    if (p->len <= p->cap) {
        memcpy(to, p->end - p->len, p->len);
        return;
    }
    packer_t again = {to + p->len, 0, p->len, p->keeps_zeros};
    put_message(&again, msg);
    assert(again.len == p->len);
}

bytes_t msg_pack(arena_t *arena, const ProtobufCMessage *msg) {
    uint8_t scratch[SCRATCH_BYTES];
    packer_t p = {scratch + sizeof scratch, 0, sizeof scratch};
    put_message(&p, msg);
    uint8_t *at = arena_take(arena, p.len);
    if (!at) return (bytes_t){0};
    bring(&p, msg, at);
    return (bytes_t){at, p.len};
}

blob_t *msg_blob(const ProtobufCMessage *msg) {
    BUDGET_SUSPEND();
    uint8_t scratch[SCRATCH_BYTES];
    packer_t p = {scratch + sizeof scratch, 0, sizeof scratch};
    put_message(&p, msg);
    blob_t *blob = blob_new(p.len);
    bring(&p, msg, blob->at);
    return blob;
}

blob_t *msg_blob_between(bytes_t before, const ProtobufCMessage *msg, bytes_t after) {
    BUDGET_SUSPEND();
    uint8_t scratch[SCRATCH_BYTES];
    packer_t p = {scratch + sizeof scratch, 0, sizeof scratch, .keeps_zeros = true};
    put_message(&p, msg);
    blob_t *blob = blob_new(before.len + varint_len(p.len) + p.len + after.len);
    uint8_t *at = varint_put(mempcpy(blob->at, before.at, before.len), p.len);
    bring(&p, msg, at);
    memcpy(at + p.len, after.at, after.len);
    return blob;
}
