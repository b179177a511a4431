// Rules (apimachinery, strategicpatch): a removed key is null, a removed list item is named with
// "$patch: delete", and a list that changed names the order of all its items.
#include "cli/troupectl/objects/patch_diff.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/schema/schema.h"

static node_t *map_between(arena_t *arena, const schema_t *schema, const node_t *before,
                           const node_t *after);

static void put_directive(arena_t *arena, node_t *map, const char *directive, const char *key,
                          node_t *value) {
    node_put(arena, map, arena_printf(arena, "%s/%s", directive, key), value);
}

// ---- lists -------------------------------------------------------------------------------------

static const node_t *find_item(const node_t *list, const node_t *item, const char *merge_key) {
    const node_t *key = merge_key ? node_get(item, merge_key) : item;
    for (const node_t *c = list->first; c; c = c->next)
        if (node_equal(merge_key ? node_get(c, merge_key) : c, key)) return c;
    return NULL;
}

// Items can be told apart: each has a key of its own. (Ports may share a number.)
static bool has_unique_items(const node_t *list, const char *merge_key) {
    for (const node_t *c = list->first; c; c = c->next)
        if ((merge_key && !node_get(c, merge_key)) || find_item(list, c, merge_key) != c)
            return false;
    return true;
}

static node_t *item_named(arena_t *arena, const node_t *item, const char *merge_key) {
    node_t *named = node_new(arena, NODE_MAP);
    node_put(arena, named, merge_key, node_dup(arena, node_get(item, merge_key)));
    return named;
}

static node_t *whole_list(arena_t *arena, const node_t *after) {
    node_t *list = node_new(arena, NODE_LIST), *directive = node_new(arena, NODE_MAP);
    node_put(arena, directive, "$patch", node_str(arena, "replace"));
    node_add(list, directive);
    for (const node_t *c = after->first; c; c = c->next) node_add(list, node_dup(arena, c));
    return list;
}

// A set of scalars: what was added, what was removed, and the order.
static void put_set(arena_t *arena, node_t *patch, const node_t *before, const node_t *after) {
    node_t *added = node_new(arena, NODE_LIST), *removed = node_new(arena, NODE_LIST);
    for (const node_t *c = after->first; c; c = c->next)
        if (!find_item(before, c, NULL)) node_add(added, node_dup(arena, c));
    for (const node_t *c = before->first; c; c = c->next)
        if (!find_item(after, c, NULL)) node_add(removed, node_dup(arena, c));
    if (node_len(removed))
        put_directive(arena, patch, "$deleteFromPrimitiveList", after->key, removed);
    put_directive(arena, patch, "$setElementOrder", after->key, node_dup(arena, after));
    if (node_len(added)) node_put(arena, patch, after->key, added);
}

static void put_items(arena_t *arena, const schema_t *schema, node_t *patch, const node_t *before,
                      const node_t *after) {
    const char *key = schema_merge_key(schema);
    schema_t element = schema_item(schema);
    node_t *items = node_new(arena, NODE_LIST), *order = node_new(arena, NODE_LIST);
    for (const node_t *c = after->first; c; c = c->next) {
        const node_t *old = find_item(before, c, key);
        node_add(order, item_named(arena, c, key));
        if (!old) {
            node_add(items, node_dup(arena, c));
        } else if (!node_equal(old, c)) {
            node_t *change = map_between(arena, &element, old, c);
            node_put(arena, change, key, node_dup(arena, node_get(c, key)));
            node_add(items, change);
        }
    }
    for (const node_t *c = before->first; c; c = c->next) {
        if (find_item(after, c, key)) continue;
        node_t *gone = item_named(arena, c, key);
        node_put(arena, gone, "$patch", node_str(arena, "delete"));
        node_add(items, gone);
    }
    put_directive(arena, patch, "$setElementOrder", after->key, order);
    if (node_len(items)) node_put(arena, patch, after->key, items);
}

static void put_list(arena_t *arena, const schema_t *schema, node_t *patch, const node_t *before,
                     const node_t *after) {
    const char *key = schema_merge_key(schema);
    if (!schema_merges(schema))
        node_put(arena, patch, after->key, node_dup(arena, after));
    else if (!has_unique_items(before, key) || !has_unique_items(after, key))
        node_put(arena, patch, after->key, whole_list(arena, after));
    else if (key)
        put_items(arena, schema, patch, before, after);
    else
        put_set(arena, patch, before, after);
}

// ---- maps --------------------------------------------------------------------------------------

static void put_change(arena_t *arena, const schema_t *schema, node_t *patch, const node_t *before,
                       const node_t *after) {
    schema_t inner = schema_field(schema, after->key, after->key_len);
    if (before && before->type == NODE_LIST && after->type == NODE_LIST) {
        put_list(arena, &inner, patch, before, after);
    } else if (before && before->type == NODE_MAP && after->type == NODE_MAP) {
        node_put(arena, patch, after->key, map_between(arena, &inner, before, after));
    } else {
        node_put(arena, patch, after->key, node_dup(arena, after));
    }
}

static node_t *map_between(arena_t *arena, const schema_t *schema, const node_t *before,
                           const node_t *after) {
    node_t *patch = node_new(arena, NODE_MAP);
    for (const node_t *c = before->first; c; c = c->next)
        if (!node_get(after, c->key)) node_put(arena, patch, c->key, node_new(arena, NODE_NULL));
    for (const node_t *c = after->first; c; c = c->next) {
        const node_t *old = node_get(before, c->key);
        if (!old || !node_equal(old, c)) put_change(arena, schema, patch, old, c);
    }
    return patch;
}

const char *patch_diff(arena_t *arena, const kind_t *k, const ProtobufCMessage *before,
                       const ProtobufCMessage *after) {
    schema_t root = schema_of_kind(k);
    node_t *patch =
        map_between(arena, &root, object_tree(arena, k, before), object_tree(arena, k, after));
    text_t json = {.arena = arena};
    node_write_json(patch, &json);
    return text_str(&json);
}
