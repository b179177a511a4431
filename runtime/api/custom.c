#include "runtime/api/custom.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/msg_tree.h"
#include "runtime/api/custom_scale.h"
#include "runtime/api/print/table.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/tree/jsonpath.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/api/tree/node_outline.h"
#include "runtime/base/budget.h"
#include "runtime/format/rfc3339.h"
#include <math.h>

const kind_t any_custom_kind = {.group = "",
                                .version = "",
                                .name = "",
                                .type = &custom__object__descriptor,
                                .list_type = &custom__object_list__descriptor};

// ---- the content --------------------------------------------------------------------------------
// `levels` as for node_parse_outline; 0: all.
static node_t *read_content(arena_t *arena, const ProtobufCMessage *obj, int levels) {
    const char *text = or_empty(((const Custom__Object *)obj)->content);
    node_t *tree = NULL;
    if (*text && node_parse_outline(arena, text, strlen(text), levels, &tree)) tree = NULL;
    return tree && tree->type == NODE_MAP ? tree : node_new(arena, NODE_MAP);
}

node_t *custom_content(arena_t *arena, const ProtobufCMessage *obj) {
    return read_content(arena, obj, 0);
}

node_t *custom_outline(arena_t *arena, const ProtobufCMessage *obj) {
    return read_content(arena, obj, 1);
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
    text_reserve(&out, strlen(or_empty(((Custom__Object *)obj)->content)));
    node_write_json_sorted(rest, &out);
    ((Custom__Object *)obj)->content = text_str(&out);
}

// ---- the schema ---------------------------------------------------------------------------------
void custom_conform(arena_t *arena, const kind_t *k, ProtobufCMessage *obj) {
    const openapi_t *schema = custom_schema(k);
    if (!schema) return;
    node_t *tree = custom_content(arena, obj);
    openapi_prune(arena, schema, tree, NULL, NULL);
    // An earlier call has stopped at the limit if the object is this large.
    if (strlen(or_empty(((const Custom__Object *)obj)->content)) < OPENAPI_DEFAULTS_MAX_BYTES)
        openapi_default(arena, schema, tree);
    custom_set_content(arena, obj, tree);
}

// With as much of the typed fields as a schema may ask for.
static const node_t *checked_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    if (!obj) return NULL;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    node_t *tree = custom_content(arena, obj), *metadata = node_new(arena, NODE_MAP);
    if (!is_empty(meta->name)) node_put(arena, metadata, "name", node_str(arena, meta->name));
    if (!is_empty(meta->generatename))
        node_put(arena, metadata, "generateName", node_str(arena, meta->generatename));
    node_put(arena, tree, "metadata", metadata);
    node_put(arena, tree, "apiVersion", node_str(arena, kind_api_version(arena, k)));
    node_put(arena, tree, "kind", node_str(arena, k->name));
    return tree;
}

void custom_validate(const kind_t *k, const ProtobufCMessage *obj, const ProtobufCMessage *old,
                     field_errors_t *errors) {
    const openapi_t *schema = custom_schema(k);
    arena_t *arena = errors->arena;
    if (!schema) return;
    const node_t *now = checked_tree(arena, k, obj), *was = checked_tree(arena, k, old);
    bool has_right_types = openapi_validate_values(schema, now, was, errors);
    if (k->scale) custom_scale_validate(k->scale, now, was, errors);
    openapi_validate_rules(schema, now, was, has_right_types, errors);
}

// ---- JSON ---------------------------------------------------------------------------------------
// Everything but kind and apiVersion, which are the kind's.
static node_t *whole_tree(arena_t *arena, const ProtobufCMessage *obj, bool is_outline) {
    node_t *tree = read_content(arena, obj, is_outline);
    node_put(arena, tree, "metadata", msg_tree(arena, &object_meta_read(obj)->base, is_outline));
    return tree;
}

static void put_kind(arena_t *arena, node_t *tree, const kind_t *k) {
    node_put(arena, tree, "apiVersion", node_str(arena, kind_api_version(arena, k)));
    node_put(arena, tree, "kind", node_str(arena, k->name));
}

void custom_write_json(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    enum { METADATA_BYTES = 16 * 1024 };
    arena_t scratch CLEANUP(arena_done) = {0};
    arena_reserve(&scratch,
                  strlen(or_empty(((const Custom__Object *)obj)->content)) + METADATA_BYTES);
    node_t *tree = whole_tree(&scratch, obj, true);
    put_kind(&scratch, tree, k);
    node_write_json_sorted(tree, out);
}

// Sorts the keys of a map, and counts the nodes below it again.
static void sort_keys(arena_t *arena, node_t *map) {
    size_t len = 0;
    node_t **children = ARENA_ARRAY(arena, node_t *, node_len(map) + 1);
    for (node_t *c = map->first; c; c = c->next) children[len++] = c;
    budget_sort(children, len, sizeof *children, node_key_order);
    map->first = map->last = NULL;
    map->weight = 1;
    for (size_t i = 0; i < len; i++) {
        children[i]->next = NULL;
        node_add(map, children[i]);
        map->weight += children[i]->weight;
    }
}

static void sort_all_keys(arena_t *arena, node_t *n) {
    if (n->type != NODE_MAP && n->type != NODE_LIST) return;
    for (node_t *c = n->first; c; c = c->next) sort_all_keys(arena, c);
    if (n->type == NODE_MAP) sort_keys(arena, n);
}

// The content is stored with sorted keys.
node_t *custom_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    node_t *tree = whole_tree(arena, obj, false);
    put_kind(arena, tree, k);
    sort_all_keys(arena, node_get(tree, "metadata"));
    sort_keys(arena, tree);
    return tree;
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
