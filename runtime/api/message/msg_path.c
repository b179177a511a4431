// Fields by path: through inlined messages, lists and maps, to the text of what stands there.
#include "runtime/api/custom.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/message/special.h"
#include "runtime/format/number.h"
#include <inttypes.h>

const ProtobufCMessage *msg_holder(const ProtobufCMessage *msg,
                                   const ProtobufCMessageDescriptor *type, const api_field_t *row,
                                   const ProtobufCFieldDescriptor **ret_f) {
    for (size_t i = 0; i < LENGTH_OF(row->via) && row->via[i]; i++) {
        const ProtobufCFieldDescriptor *f = &type->fields[row->via[i] - 1];
        msg = msg ? FIELD_IN(msg, f->offset, ProtobufCMessage *) : NULL;
        type = f->descriptor;
    }
    *ret_f = &type->fields[row->at];
    return msg;
}

ProtobufCMessage *msg_holder_make(arena_t *arena, ProtobufCMessage *msg, const api_field_t *row,
                                  const ProtobufCFieldDescriptor **ret_f) {
    for (size_t i = 0; i < LENGTH_OF(row->via) && row->via[i]; i++) {
        const ProtobufCFieldDescriptor *f = &msg->descriptor->fields[row->via[i] - 1];
        void **slot = &FIELD_AT(msg, f->offset, void *);
        if (!*slot && !(*slot = msg_new(arena, f->descriptor))) return NULL;
        msg = *slot;
    }
    *ret_f = &msg->descriptor->fields[row->at];
    return msg;
}

static const char *value_text(arena_t *arena, const ProtobufCFieldDescriptor *f, const void *at) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING: return *(char *const *)at;
    case PROTOBUF_C_TYPE_BOOL: return *(const protobuf_c_boolean *)at ? "true" : "false";
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_ENUM: return arena_printf(arena, "%" PRId32, *(const int32_t *)at);
    case PROTOBUF_C_TYPE_INT64: return arena_printf(arena, "%" PRId64, *(const int64_t *)at);
    case PROTOBUF_C_TYPE_UINT32: return arena_printf(arena, "%" PRIu32, *(const uint32_t *)at);
    case PROTOBUF_C_TYPE_UINT64: return arena_printf(arena, "%" PRIu64, *(const uint64_t *)at);
    case PROTOBUF_C_TYPE_DOUBLE: return arena_printf(arena, "%.17g", *(const double *)at);
    case PROTOBUF_C_TYPE_MESSAGE: {
        const ProtobufCMessage *msg = *(ProtobufCMessage *const *)at;
        const api_type_t *type = msg ? api_type_of(msg->descriptor) : NULL;
        return type ? special_text(arena, type->special, msg) : NULL;
    }
    default: return NULL;
    }
}

typedef struct {
    const char *at;
    size_t len;
} part_t;

// The next name: up to a dot or a bracket; the separator before it is passed over.
static part_t next_name(const char **path) {
    if (**path == '.') (*path)++;
    size_t len = strcspn(*path, ".[");
    part_t part = {*path, len};
    *path += len;
    return part;
}

// "['key']", "[key]" or ".the rest"
static part_t next_key(const char **path) {
    if (**path != '[') {
        part_t part = {*path + (**path == '.'), 0};
        part.len = strlen(part.at);
        *path = part.at + part.len;
        return part;
    }
    const char *end = strchr(*path, ']');
    part_t part = {*path + 1, end ? (size_t)(end - *path - 1) : strlen(*path + 1)};
    *path = end ? end + 1 : part.at + part.len;
    if (part.len >= 2 && part.at[0] == '\'' && part.at[part.len - 1] == '\'')
        part.at++, part.len -= 2;
    return part;
}

static const ProtobufCMessage *map_entry(const ProtobufCMessage *msg,
                                         const ProtobufCFieldDescriptor *f, part_t key) {
    ProtobufCMessage *const *entries = FIELD_IN(msg, f->offset, ProtobufCMessage **);
    for (size_t i = 0; i < FIELD_IN(msg, f->quantifier_offset, size_t); i++) {
        const char *have =
            or_empty(FIELD_IN(entries[i], entries[i]->descriptor->fields[0].offset, char *));
        if (strlen(have) == key.len && memcmp(have, key.at, key.len) == 0) return entries[i];
    }
    return NULL;
}

// Metadata of a custom object is typed; the rest has no fields that a descriptor knows. Gives the
// path below metadata, or NULL: it leads into the content.
static const char *below_metadata(const char *path) {
    static const char name[] = "metadata.";
    path += *path == '.';
    return has_prefix(path, name) ? path + strlen(name) : NULL;
}

const char *msg_text_at(arena_t *arena, const ProtobufCMessage *msg, const char *path) {
    if (msg && object_is_custom(msg)) {
        const char *below = below_metadata(path);
        if (!below) return custom_text_at(arena, msg, path);
        path = below;
        msg = &object_meta_read(msg)->base;
    }
    while (msg) {
        const api_type_t *type = api_type_of(msg->descriptor);
        part_t name = next_name(&path);
        const api_field_t *row = type ? api_field_find(type, name.at, name.len, SIZE_MAX) : NULL;
        if (!row) return NULL;
        const ProtobufCFieldDescriptor *f;
        msg = msg_holder(msg, msg->descriptor, row, &f);
        if (!msg || !msg_field_is_set(api_type_of(msg->descriptor), msg, f)) return NULL;
        const char *at = (const char *)msg + f->offset;
        if (row->flags & API_MAP) {
            msg = map_entry(msg, f, next_key(&path));
            if (!msg) return NULL;
            f = &msg->descriptor->fields[1];
            at = (const char *)msg + f->offset;
        } else if (f->label == PROTOBUF_C_LABEL_REPEATED) {
            if (*path != '[') return NULL;
            char *end;
            unsigned long i = strtoul(path + 1, &end, 10);
            if (end == path + 1 || *end != ']' || i >= FIELD_IN(msg, f->quantifier_offset, size_t))
                return NULL;
            path = end + 1;
            at = *(const char *const *)at + i * msg_element_size(f);
        }
        if (!*path) return value_text(arena, f, at);
        if (f->type != PROTOBUF_C_TYPE_MESSAGE) return NULL;
        msg = *(ProtobufCMessage *const *)at;
    }
    return NULL;
}

const ProtobufCMessage *msg_field_at(const ProtobufCMessage *msg, const char *path,
                                     const ProtobufCFieldDescriptor **ret_f) {
    while (msg) {
        const api_type_t *type = api_type_of(msg->descriptor);
        part_t name = next_name(&path);
        const api_field_t *row = type ? api_field_find(type, name.at, name.len, SIZE_MAX) : NULL;
        if (!row) return NULL;
        msg = msg_holder(msg, msg->descriptor, row, ret_f);
        if (!msg || !*path) return msg;
        if ((*ret_f)->type != PROTOBUF_C_TYPE_MESSAGE ||
            (*ret_f)->label == PROTOBUF_C_LABEL_REPEATED)
            return NULL;
        msg = FIELD_IN(msg, (*ret_f)->offset, ProtobufCMessage *);
    }
    return NULL;
}

const void *msg_message_at(const ProtobufCMessage *msg, const char *path) {
    const ProtobufCFieldDescriptor *f;
    msg = msg_field_at(msg, path, &f);
    if (!msg || f->type != PROTOBUF_C_TYPE_MESSAGE || f->label == PROTOBUF_C_LABEL_REPEATED)
        return NULL;
    return FIELD_IN(msg, f->offset, void *);
}

bool msg_int_at(const ProtobufCMessage *msg, const char *path, int64_t *ret_number) {
    arena_t scratch CLEANUP(arena_done) = {0};
    return number_parse(msg_text_at(&scratch, msg, path), INT64_MIN, INT64_MAX, ret_number);
}

// Protobuf-c keeps whether a scalar is set in a field of its own.
static bool set_int(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f, int64_t number) {
    if (f->label == PROTOBUF_C_LABEL_REPEATED) return false;
    if (f->type == PROTOBUF_C_TYPE_INT32)
        FIELD_AT(msg, f->offset, int32_t) = (int32_t)number;
    else if (f->type == PROTOBUF_C_TYPE_INT64)
        FIELD_AT(msg, f->offset, int64_t) = number;
    else
        return false;
    if (f->quantifier_offset) FIELD_AT(msg, f->quantifier_offset, protobuf_c_boolean) = true;
    return true;
}

bool msg_set_int_at(arena_t *arena, ProtobufCMessage *msg, const char *path, int64_t number) {
    if (object_is_custom(msg) && !below_metadata(path))
        return custom_set_int_at(arena, msg, path, number);
    while (msg) {
        const api_type_t *type = api_type_of(msg->descriptor);
        part_t name = next_name(&path);
        const api_field_t *row = type ? api_field_find(type, name.at, name.len, SIZE_MAX) : NULL;
        if (!row) return false;
        const ProtobufCFieldDescriptor *f;
        msg = msg_holder_make(arena, msg, row, &f);
        if (!msg) return false;
        if (!*path) return set_int(msg, f, number);
        if (f->type != PROTOBUF_C_TYPE_MESSAGE || f->label == PROTOBUF_C_LABEL_REPEATED)
            return false;
        void **slot = &FIELD_AT(msg, f->offset, void *);
        if (!*slot) *slot = msg_new(arena, f->descriptor);
        msg = *slot;
    }
    return false;
}

bool msg_path_numbers(const ProtobufCMessageDescriptor *type, const char *path,
                      uint32_t ret_numbers[MSG_PATH_MAX]) {
    memset(ret_numbers, 0, MSG_PATH_MAX * sizeof *ret_numbers);
    for (size_t i = 0; i < MSG_PATH_MAX; i++) {
        const api_type_t *api = api_type_of(type);
        part_t name = next_name(&path);
        const api_field_t *row = api ? api_field_find(api, name.at, name.len, SIZE_MAX) : NULL;
        if (!row || row->via[0]) return false;
        const ProtobufCFieldDescriptor *f = &type->fields[row->at];
        if (f->label == PROTOBUF_C_LABEL_REPEATED) return false;
        ret_numbers[i] = f->id;
        if (!*path) return true;
        if (f->type != PROTOBUF_C_TYPE_MESSAGE) return false;
        type = f->descriptor;
    }
    return false;
}
