// Strategic merge on trees.
#include "runtime/api/patch/patch_merge.h"
#include "runtime/api/patch/patch_text.h"

#define SET_ORDER   "$setElementOrder/"
#define DELETE_FROM "$deleteFromPrimitiveList/"
#define RETAIN_KEYS "$retainKeys"

static err_t merge_map(merge_t *m, const schema_t *schema, node_t *live, node_t *patch);

static bool is_directive(const node_t *item, const char *wanted) {
    const char *directive = node_get_str(item, PATCH_DIRECTIVE);
    return directive && streq(directive, wanted);
}

static err_t unknown_directive(merge_t *m, const node_t *patch) {
    return why_set(m->why, ERR_INTERNAL, "unknown patch type: %s in map: %.200s",
                   node_get_str(patch, PATCH_DIRECTIVE), patch_go_text(m->arena, patch));
}

// ---- lists --------------------------------------------------------------------------------------
// Applies each item of the patch to `merged`, which has room for all of them. Deleted items leave a
// NULL. Deletions come first: kubectl replaces a repeated item by the new one and then a deletion.
static err_t merge_items(merge_t *m, const schema_t *schema, items_t *merged, const items_t *patch,
                         size_t ids) {
    schema_t element = schema_item(schema);
    patch_chains_t have = items_chain(m->arena, merged, ids);
    for (size_t i = 0, at; i < patch->len; i++)
        while (is_directive(patch->nodes[i], "delete") && chain_take(&have, patch->ids[i], &at))
            merged->nodes[at] = NULL;
    for (size_t i = 0; i < patch->len; i++) {
        node_t *c = patch->nodes[i];
        if (is_directive(c, "delete")) continue;
        const char *directive = node_get_str(c, PATCH_DIRECTIVE);
        size_t id = patch->ids[i], at = have.first[id];
        if (directive && !streq(directive, "merge")) {
            return unknown_directive(m, c);
        } else if (at && c->type == NODE_MAP) {
            err_t err = merge_map(m, &element, merged->nodes[at - 1], c);
            if (err) return err;
        } else if (!at) {
            node_t *copy = patch_clean(m->arena, c);
            if (!copy) continue;
            items_add(merged, copy, id);
            have.first[id] = merged->len;
        }
    }
    return ERR_OK;
}

static void drop_deleted(items_t *items) {
    size_t kept = 0;
    for (size_t i = 0; i < items->len; i++) {
        if (!items->nodes[i]) continue;
        items->nodes[kept] = items->nodes[i];
        items->ids[kept++] = items->ids[i];
    }
    items->len = kept;
}

static void without_directives(items_t *items) {
    for (size_t i = 0; i < items->len; i++)
        if (node_get(items->nodes[i], PATCH_DIRECTIVE)) items->nodes[i] = NULL;
    drop_deleted(items);
}

static bool replaces(const node_t *patch) {
    for (const node_t *c = patch->first; c; c = c->next)
        if (is_directive(c, "replace")) return true;
    return false;
}

static void replace_list(merge_t *m, node_t *live, const node_t *patch) {
    live->first = live->last = NULL;
    for (const node_t *c = patch->first; c; c = c->next)
        if (c->type != NODE_NULL && !node_get(c, PATCH_DIRECTIVE))
            node_add(live, patch_clean(m->arena, c));
}

// `order`: $setElementOrder of the list; NULL: the patch itself gives the order.
static err_t merge_list(merge_t *m, const schema_t *schema, node_t *live, const node_t *patch,
                        const node_t *order) {
    const char *key = schema_merge_key(schema);
    err_t err = merge_check_keys(m, patch, key);
    if (err || (err = merge_check_keys(m, live, key)) || (err = merge_check_keys(m, order, key)) ||
        (err = merge_charge(m, live, patch)) || (err = merge_charge(m, order, NULL)))
        return err;
    if (replaces(patch)) return replace_list(m, live, patch), ERR_OK;
    items_t before = items_of(m->arena, live, 0), changes = items_of(m->arena, patch, 0),
            wanted = items_of(m->arena, order ? order : patch, 0),
            merged = items_of(m->arena, live, changes.len);
    items_t *lists[] = {&before, &changes, &wanted, &merged};
    size_t ids = items_identify(m->arena, key, lists, LENGTH_OF(lists));
    if ((err = merge_items(m, schema, &merged, &changes, ids))) return err;
    drop_deleted(&merged);
    if (!order) without_directives(&wanted);
    items_order(m->arena, &merged, &wanted, &before, ids);
    items_relink(live, &merged);
    return ERR_OK;
}

static err_t delete_items(merge_t *m, node_t *list, const node_t *gone) {
    err_t err = merge_charge(m, list, gone);
    if (err) return err;
    items_t live = items_of(m->arena, list, 0), dead = items_of(m->arena, gone, 0);
    items_t *lists[] = {&live, &dead};
    size_t ids = items_identify(m->arena, NULL, lists, LENGTH_OF(lists));
    patch_chains_t is_dead = items_chain(m->arena, &dead, ids);
    for (size_t i = 0; i < live.len; i++)
        if (is_dead.first[live.ids[i]]) live.nodes[i] = NULL;
    items_relink(list, &live);
    return ERR_OK;
}

// ---- maps ---------------------------------------------------------------------------------------
static void put_clean(merge_t *m, node_index_t *live, const node_t *value) {
    node_t *copy = patch_clean(m->arena, value);
    if (copy) node_index_put(live, value, copy);
}

static node_t key_node(const char *key) {
    return (node_t){.key = key, .key_len = (uint32_t)strlen(key)};
}

static err_t merge_field(merge_t *m, const schema_t *schema, node_index_t *live,
                         const node_index_t *patch, node_t *c) {
    schema_t inner = schema_field(schema, c->key, c->key_len);
    node_t *old = node_index_get(live, c);
    if (c->type == NODE_NULL) {
        node_index_remove(live, c);
        return ERR_OK;
    }
    bool merges = !schema_replaces(&inner);
    if (merges && old && old->type == NODE_MAP && c->type == NODE_MAP)
        return merge_map(m, &inner, old, c);
    if (old && old->type == NODE_LIST && c->type == NODE_LIST && schema_merges(&inner)) {
        node_t name = key_node(arena_printf(m->arena, SET_ORDER "%s", c->key));
        const node_t *order = node_index_get(patch, &name);
        return merge_list(m, &inner, old, c, order && order->type == NODE_LIST ? order : NULL);
    }
    put_clean(m, live, c);
    return ERR_OK;
}

// $deleteFromPrimitiveList/x, and $setElementOrder/x where the patch has no x of its own.
static err_t merge_directive(merge_t *m, const schema_t *schema, const node_index_t *live,
                             const node_index_t *patch, const node_t *c) {
    bool deletes = has_prefix(c->key, DELETE_FROM), orders = has_prefix(c->key, SET_ORDER);
    if ((!deletes && !orders) || c->type != NODE_LIST) return ERR_OK;
    node_t name = key_node(c->key + strlen(deletes ? DELETE_FROM : SET_ORDER));
    schema_t inner = schema_field(schema, name.key, name.key_len);
    node_t *list = node_index_get(live, &name);
    if (!list || list->type != NODE_LIST) return ERR_OK;
    if (deletes) return delete_items(m, list, c);
    if (node_index_get(patch, &name) || !schema_merges(&inner)) return ERR_OK;
    node_t nothing = {.type = NODE_LIST};
    return merge_list(m, &inner, list, &nothing, c);
}

// The names in `keys` as a map, to look them up.
static node_t *names_of(arena_t *arena, const node_t *keys) {
    node_t *names = node_new(arena, NODE_MAP);
    for (const node_t *k = keys->first; k; k = k->next) {
        if (k->type != NODE_STRING) continue;
        node_t *name = node_new(arena, NODE_NULL);
        name->key = k->text;
        name->key_len = (uint32_t)k->text_len;
        node_add(names, name);
    }
    return names;
}

static err_t retain_keys(merge_t *m, node_index_t *live, const node_t *patch, const node_t *keys) {
    if (keys->type != NODE_LIST)
        return why_set(m->why, ERR_BAD_REQUEST, "%s: a list is wanted", RETAIN_KEYS);
    err_t err = merge_charge(m, keys, NULL);
    if (err) return err;
    node_index_t names = node_index(m->arena, names_of(m->arena, keys));
    for (const node_t *c = patch->first; c; c = c->next)
        if (c->key[0] != '$' && c->type != NODE_NULL && !node_index_get(&names, c))
            return why_set(m->why, ERR_BAD_REQUEST,
                           "%s doesn't contain the key \"%s\" of the patch", RETAIN_KEYS, c->key);
    for (const node_t *c = live->map->first; c; c = c->next)
        if (!node_index_get(&names, c)) node_index_remove(live, c);
    return ERR_OK;
}

static void replace_map(merge_t *m, node_t *live, const node_t *patch) {
    live->first = live->last = NULL;
    if (is_directive(patch, "delete")) return;
    node_index_t empty = node_index(m->arena, live);
    for (const node_t *c = patch->first; c; c = c->next)
        if (c->key[0] != '$') put_clean(m, &empty, c);
}

static err_t merge_map(merge_t *m, const schema_t *schema, node_t *live, node_t *patch) {
    const char *directive = node_get_str(patch, PATCH_DIRECTIVE);
    if (is_directive(patch, "replace") || is_directive(patch, "delete"))
        return replace_map(m, live, patch), ERR_OK;
    if (directive && !schema->is_element) return unknown_directive(m, patch);
    err_t err = merge_charge(m, live, patch);
    if (err) return err;
    node_index_t have = node_index(m->arena, live), changes = node_index(m->arena, patch);
    const node_t *keys = node_get(patch, RETAIN_KEYS);
    if (keys) err = retain_keys(m, &have, patch, keys);
    for (node_t *c = patch->first; c && !err; c = c->next) {
        if (node_index_get(&changes, c) != c) continue; // the last of equal keys counts
        err = c->key[0] == '$' ? merge_directive(m, schema, &have, &changes, c)
                               : merge_field(m, schema, &have, &changes, c);
    }
    node_sweep(live);
    return err;
}

err_t patch_tree_strategic(arena_t *arena, const schema_t *schema, node_t *live, node_t *patch,
                           why_t *why) {
    merge_t m = merge_start(arena, live, NULL, patch, why);
    return merge_map(&m, schema, live, patch);
}
