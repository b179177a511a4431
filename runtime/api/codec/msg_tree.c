// The rules for empty and omitted fields are those of json_write.c. test_msg_tree compares the two.
#include "runtime/api/codec/msg_tree.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/json_values.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/base/budget.h"
#include "runtime/base/nul.h"
#include "runtime/format/base64.h"

typedef const ProtobufCFieldDescriptor tree_field_t;
typedef struct {
    arena_t *arena;
    bool keeps_text;
} tree_maker_t;

static node_t *of_message(const tree_maker_t *m, const api_type_t *type,
                          const ProtobufCMessage *msg);

// ---- nodes --------------------------------------------------------------------------------------
static node_t *new_node(const tree_maker_t *m, node_type_t type) {
    node_t *n = ARENA_NEW(m->arena, node_t);
    assert(n);
    n->type = (uint8_t)type;
    n->line = n->weight = 1;
    return n;
}

static node_t *of_text(const tree_maker_t *m, node_type_t type, const char *text, size_t len) {
    node_t *n = new_node(m, type);
    n->text = text;
    n->text_len = len;
    return n;
}

// `key` must live as long as the tree.
static void add_child(node_t *parent, const char *key, size_t key_len, node_t *child) {
    child->key = key;
    child->key_len = (uint32_t)key_len;
    node_add(parent, child);
    parent->weight += child->weight;
}

// ---- scalars ------------------------------------------------------------------------------------
// Packing replaces a NUL in most fields.
static node_t *of_string(const tree_maker_t *m, tree_field_t *f, const char *s) {
    size_t len = strlen(s);
    if (!strchr(s, NUL_ENCODED[0]) || msg_field_takes_nul(f))
        return of_text(m, NODE_STRING, arena_strndup(m->arena, s, len), len);
    text_t text = {.arena = m->arena};
    for (const char *nul; (nul = strstr(s, NUL_ENCODED)); s = nul + strlen(NUL_ENCODED)) {
        text_addn(&text, s, (size_t)(nul - s));
        text_add(&text, "\xef\xbf\xbd");
    }
    text_add(&text, s);
    return of_text(m, NODE_STRING, text_str(&text), text.len);
}

static node_t *of_value(const tree_maker_t *m, tree_field_t *f, const api_type_t *type,
                        const void *at) {
    const ProtobufCBinaryData *bytes = at;
    text_t number = {.arena = m->arena};
    node_t *n;
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING: return of_string(m, f, or_empty(*(char *const *)at));
    case PROTOBUF_C_TYPE_BYTES:
        return of_text(m, NODE_STRING, base64_encode(m->arena, bytes->data, bytes->len),
                       base64_size(bytes->len));
    case PROTOBUF_C_TYPE_MESSAGE: return of_message(m, type, *(ProtobufCMessage *const *)at);
    case PROTOBUF_C_TYPE_BOOL:
        n = new_node(m, NODE_BOOL);
        n->is_true = *(const protobuf_c_boolean *)at;
        return n;
    case PROTOBUF_C_TYPE_INT32: json_write_int(&number, *(const int32_t *)at); break;
    case PROTOBUF_C_TYPE_INT64: json_write_int(&number, *(const int64_t *)at); break;
    case PROTOBUF_C_TYPE_DOUBLE: json_write_double(&number, *(const double *)at); break;
    default: assert(!"no API message has such a field");
    }
    return of_text(m, NODE_NUMBER, number.at, number.len);
}

// ---- special types ------------------------------------------------------------------------------
static node_t *of_raw(const tree_maker_t *m, const ProtobufCMessage *msg) {
    ProtobufCBinaryData json =
        FIELD_IN(msg, msg->descriptor->fields[0].offset, ProtobufCBinaryData);
    const char *text = (const char *)json.data;
    if (m->keeps_text && json_is_plain_maps((bytes_t){json.data, json.len}))
        return of_text(m, NODE_NUMBER, text, json.len);
    node_t *tree;
    bool is_read =
        json.len && !node_parse_json(m->arena, text, json.len, CODEC_NODES_MAX, &tree, NULL);
    return is_read ? tree : new_node(m, NODE_NULL);
}

static node_t *of_special(const tree_maker_t *m, special_t special, const ProtobufCMessage *msg) {
    if (special == SPECIAL_RAW) return of_raw(m, msg);
    text_t json = {.arena = m->arena};
    node_t *tree = NULL;
    json_write_msg(msg, &json);
    err_t err = node_parse_json(m->arena, json.at, json.len, SIZE_MAX, &tree, NULL);
    assert(!err);
    return tree;
}

// ---- maps, lists and fields ---------------------------------------------------------------------
static node_t *of_map(const tree_maker_t *m, tree_field_t *f, const api_type_t *type,
                      ProtobufCMessage **entries, size_t len) {
    static const ProtobufCBinaryData no_bytes;
    tree_field_t *key = ((const ProtobufCMessageDescriptor *)f->descriptor)->fields,
                 *value = key + 1;
    if (!msg_map_is_sorted(entries, len)) {
        entries = arena_dup(m->arena, entries, len * sizeof *entries);
        len = msg_map_sort(entries, len);
    }
    node_t *map = new_node(m, NODE_MAP);
    for (size_t i = 0; i < len; i++) {
        const node_t *name = of_value(m, key, NULL, (char *)entries[i] + key->offset);
        bool is_set = msg_field_is_set(NULL, entries[i], value);
        const void *at = is_set ? (char *)entries[i] + value->offset : (const void *)&no_bytes;
        add_child(map, name->text, name->text_len, of_value(m, value, type, at));
    }
    return map;
}

static void add_fields(const tree_maker_t *m, const api_type_t *type, const ProtobufCMessage *msg,
                       node_t *map);

// The claims that a StatefulSet makes name their kind.
static node_t *of_claim(const tree_maker_t *m, const api_type_t *type,
                        const ProtobufCMessage *msg) {
    static const char kind[] = "PersistentVolumeClaim";
    node_t *map = new_node(m, NODE_MAP);
    add_child(map, "kind", strlen("kind"), of_text(m, NODE_STRING, kind, strlen(kind)));
    add_child(map, "apiVersion", strlen("apiVersion"), of_text(m, NODE_STRING, "v1", 2));
    add_fields(m, type, msg, map);
    return map;
}

static node_t *of_list(const tree_maker_t *m, tree_field_t *f, const api_type_t *type,
                       const char *items, size_t len) {
    bool has_claims = f->descriptor == &core__persistent_volume_claim__descriptor &&
                      streq(f->name, "volumeClaimTemplates");
    node_t *list = new_node(m, NODE_LIST);
    for (size_t i = 0, step = msg_element_size(f); i < len; i++) {
        const void *at = items + i * step;
        add_child(list, NULL, 0,
                  has_claims ? of_claim(m, type, *(ProtobufCMessage *const *)at)
                             : of_value(m, f, type, at));
    }
    return list;
}

static node_t *of_field(const tree_maker_t *m, const api_field_t *row, tree_field_t *f,
                        const ProtobufCMessage *holder) {
    const api_type_t *type = api_type_at(row->type);
    if (f->label != PROTOBUF_C_LABEL_REPEATED)
        return of_value(m, f, type, (const char *)holder + f->offset);
    void *items = FIELD_IN(holder, f->offset, void *);
    size_t len = FIELD_IN(holder, f->quantifier_offset, size_t);
    return row->flags & API_MAP ? of_map(m, f, type, items, len) : of_list(m, f, type, items, len);
}

// Returns what Go writes for a zero value without omitempty.
static node_t *of_empty_field(const tree_maker_t *m, const api_field_t *row, tree_field_t *f) {
    static const ProtobufCBinaryData zeros;
    const api_type_t *type = api_type_at(row->type);
    special_t special = type ? type->special : SPECIAL_NONE;
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return new_node(m, row->flags & API_EMPTY_LIST ? NODE_LIST : NODE_NULL);
    bool is_nil = f->type == PROTOBUF_C_TYPE_BYTES || special == SPECIAL_STRINGS ||
                  (row->flags & API_POINTER && !special);
    return is_nil ? new_node(m, NODE_NULL) : of_value(m, f, type, &zeros);
}

// An empty struct that is no pointer in Go is not packed. Most such structs are written anyway.
static bool is_dropped(const api_field_t *row, tree_field_t *f, const ProtobufCMessage *holder) {
    if (f->type != PROTOBUF_C_TYPE_MESSAGE || f->label == PROTOBUF_C_LABEL_REPEATED ||
        row->flags & API_POINTER)
        return false;
    if (row->flags & API_EMITTED && api_type_at(row->type)->special != SPECIAL_STRINGS)
        return false;
    return !msg_packed_size(FIELD_IN(holder, f->offset, ProtobufCMessage *));
}

static void add_fields(const tree_maker_t *m, const api_type_t *type, const ProtobufCMessage *msg,
                       node_t *map) {
    budget_spend(type->len / 4);
    const api_field_t *row = api_fields(type);
    for (const api_field_t *end = row + type->len; row < end; row++) {
        const ProtobufCMessage *holder = msg;
        const api_type_t *holder_type = type;
        tree_field_t *f = NULL;
        if (row->via[0]) {
            holder = msg_holder(msg, type->descriptor, row, &f);
            holder_type = holder ? api_type_of(holder->descriptor) : NULL;
        } else {
            f = &type->descriptor->fields[row->at];
        }
        if (holder && msg_field_is_set(holder_type, holder, f) && !is_dropped(row, f, holder))
            add_child(map, row->json, row->json_len, of_field(m, row, f, holder));
        else if (row->flags & API_EMITTED)
            add_child(map, row->json, row->json_len, of_empty_field(m, row, f));
    }
}

// `msg` may be NULL for an empty message.
static node_t *of_message(const tree_maker_t *m, const api_type_t *type,
                          const ProtobufCMessage *msg) {
    if (type->special)
        return of_special(m, type->special, msg ? msg : msg_new(m->arena, type->descriptor));
    node_t *map = new_node(m, NODE_MAP);
    add_fields(m, type, msg, map);
    return map;
}

node_t *msg_tree(arena_t *arena, const ProtobufCMessage *msg, bool keeps_text) {
    const api_type_t *type = api_type_of(msg->descriptor);
    assert(type);
    return of_message(&(tree_maker_t){arena, keeps_text}, type, msg);
}
