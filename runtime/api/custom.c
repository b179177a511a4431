#include "runtime/api/custom.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/msg_tree.h"
#include "runtime/api/print/table.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/tree/jsonpath.h"
#include "runtime/api/tree/node_outline.h"
#include "runtime/format/rfc3339.h"
#include <math.h>

const kind_t any_custom_kind = {.group = "",
                                .version = "",
                                .name = "",
                                .type = &custom__object__descriptor,
                                .list_type = &custom__object_list__descriptor};

// ---- the content --------------------------------------------------------------------------------
static const char *text_of(const ProtobufCMessage *obj) {
    return or_empty(((const Custom__Object *)obj)->content);
}

static node_t *or_empty_map(arena_t *arena, err_t err, node_t *tree) {
    return !err && tree->type == NODE_MAP ? tree : node_new(arena, NODE_MAP);
}

node_t *custom_changed(arena_t *arena, const ProtobufCMessage *obj, const node_t *outline) {
    node_t *tree = NULL;
    err_t err = node_parse_changed(arena, text_of(obj), strlen(text_of(obj)), outline, &tree);
    return or_empty_map(arena, err, tree);
}

node_t *custom_content(arena_t *arena, const ProtobufCMessage *obj) {
    return custom_changed(arena, obj, NULL);
}

node_t *custom_outline(arena_t *arena, const ProtobufCMessage *obj) {
    node_t *tree = NULL;
    err_t err = node_parse_outline(arena, text_of(obj), strlen(text_of(obj)), &tree);
    return or_empty_map(arena, err, tree);
}

void custom_set_content(arena_t *arena, ProtobufCMessage *obj, const node_t *tree) {
    node_t *rest = node_new(arena, NODE_MAP);
    for (const node_t *field = tree->first; field; field = field->next) {
        if (openapi_is_typed_meta(field)) continue;
        node_t *own = arena_dup(arena, field, sizeof *field); // what is below it is shared
        own->next = NULL;
        node_add(rest, own);
    }
    text_t out = {.arena = arena};
    text_reserve(&out, strlen(text_of(obj)));
    node_write_json_sorted(rest, &out);
    ((Custom__Object *)obj)->content = text_str(&out);
}

void custom_drop_equal(arena_t *arena, ProtobufCMessage *a, ProtobufCMessage *b) {
    node_t *x = custom_outline(arena, a), *y = custom_outline(arena, b);
    const node_t *others = y->first;
    for (node_t *field = x->first; field; field = field->next) {
        node_t *other = (node_t *)node_seek(&others, field->key);
        if (other && node_equal(field, other)) field->removed = other->removed = true;
    }
    node_sweep(x);
    node_sweep(y);
    custom_set_content(arena, a, x);
    custom_set_content(arena, b, y);
}

// ---- JSON ---------------------------------------------------------------------------------------
// Everything but kind and apiVersion, which are the kind's.
static node_t *whole_tree(arena_t *arena, const ProtobufCMessage *obj, bool is_outline) {
    node_t *tree = is_outline ? custom_outline(arena, obj) : custom_content(arena, obj);
    node_put(arena, tree, "metadata", msg_tree(arena, &object_meta_read(obj)->base, is_outline));
    return tree;
}

static void put_kind(arena_t *arena, node_t *tree, const kind_t *k) {
    node_put(arena, tree, "apiVersion", node_str(arena, kind_api_version(arena, k)));
    node_put(arena, tree, "kind", node_str(arena, k->name));
}

static void write_json(const kind_t *k, const ProtobufCMessage *obj, bool is_outline, text_t *out) {
    enum { METADATA_BYTES = 16 * 1024 };
    arena_t scratch CLEANUP(arena_done) = {0};
    arena_reserve(&scratch, strlen(text_of(obj)) + METADATA_BYTES);
    node_t *tree = whole_tree(&scratch, obj, is_outline);
    put_kind(&scratch, tree, k);
    node_write_json_sorted(tree, out);
}

void custom_write_json(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    write_json(k, obj, false, out);
}

void custom_write_stored_json(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    write_json(k, obj, true, out);
}

// The content is stored with sorted keys.
static node_t *sorted_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                           node_t *content) {
    node_t *metadata = msg_tree(arena, &object_meta_read(obj)->base, false);
    node_sort_all_keys(arena, metadata);
    node_put(arena, content, "metadata", metadata);
    put_kind(arena, content, k);
    node_sort_keys(arena, content);
    content->weight = 1;
    for (const node_t *field = content->first; field; field = field->next)
        content->weight += field->weight;
    return content;
}

node_t *custom_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    return sorted_tree(arena, k, obj, custom_content(arena, obj));
}

node_t *custom_tree_to_merge(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                             const node_t *patch) {
    node_t *content = custom_outline(arena, obj);
    node_index_t named = node_index(arena, (node_t *)patch);
    for (node_t *field = content->first; field; field = field->next)
        if (node_index_get(&named, field)) node_expand(arena, field);
    return sorted_tree(arena, k, obj, content);
}

// ---- columns ------------------------------------------------------------------------------------
static const char *age_text(arena_t *arena, const node_t *value, int64_t now_wall_ms) {
    int64_t seconds;
    int32_t nanos;
    if (value->type != NODE_STRING) return NULL;
    if (rfc3339_parse(value->text, value->text_len, &seconds, &nanos)) return "<invalid>";
    return human_duration(arena, now_wall_ms - seconds * 1000);
}

// A value of another type than the column's is not shown.
const char *custom_cell(arena_t *arena, const column_t *column, const ProtobufCMessage *obj,
                        int64_t now_wall_ms) {
    const node_t *value = jsonpath_first(arena, column->path, whole_tree(arena, obj, false));
    if (!value || value->type == NODE_NULL) return NULL;
    bool is_number = value->type == NODE_NUMBER;
    switch (column->type) {
    case COLUMN_DATE: return age_text(arena, value, now_wall_ms);
    case COLUMN_NUMBER: return is_number ? node_scalar_text(arena, value) : NULL;
    case COLUMN_INTEGER:
        if (!is_number) return NULL;
        return arena_printf(arena, "%.0f", trunc(strtod(node_scalar_text(arena, value), NULL)));
    case COLUMN_BOOLEAN: return value->type == NODE_BOOL ? node_scalar_text(arena, value) : NULL;
    default: break;
    }
    if (value->type != NODE_MAP && value->type != NODE_LIST) return node_scalar_text(arena, value);
    text_t json = {.arena = arena};
    node_write_json_sorted(value, &json);
    return text_str(&json);
}

// ---- paths --------------------------------------------------------------------------------------
// The next name of the path, in the arena; NULL: the path is at its end.
static const char *next_name(arena_t *arena, const char **path) {
    if (**path == '.') (*path)++;
    size_t len = strcspn(*path, ".");
    if (!len) return NULL;
    const char *name = arena_strndup(arena, *path, len);
    *path += len;
    return name;
}

const char *custom_text_at(arena_t *arena, const ProtobufCMessage *obj, const char *path) {
    const node_t *at = custom_content(arena, obj);
    for (const char *name; at && (name = next_name(arena, &path));) at = node_get(at, name);
    return at ? node_scalar_text(arena, at) : NULL;
}

bool custom_set_int_at(arena_t *arena, ProtobufCMessage *obj, const char *path, int64_t number) {
    node_t *tree = custom_content(arena, obj), *at = tree;
    const char *name = next_name(arena, &path);
    if (!name) return false;
    while (*path) {
        node_t *inside = node_get(at, name);
        if (inside && inside->type != NODE_MAP) return false;
        if (!inside) node_put(arena, at, name, node_new(arena, NODE_MAP));
        at = node_get(at, name);
        name = next_name(arena, &path);
        if (!name) return false;
    }
    node_t *value = node_new(arena, NODE_NUMBER);
    value->text = arena_printf(arena, "%lld", (long long)number);
    value->text_len = strlen(value->text);
    node_put(arena, at, name, value);
    custom_set_content(arena, obj, tree);
    return true;
}
