// Three-way apply on trees: what was applied before and is no longer wanted goes, what is wanted is
// set, what others set stays.
#include "runtime/api/patch/patch_merge.h"

static err_t apply_map(merge_t *m, const schema_t *schema, node_t *live, node_t *last,
                       node_t *wanted);

// ---- lists --------------------------------------------------------------------------------------
// Each wanted item takes the first live one of its key that no other took: ports may share a number
// and differ in their protocol. Taken ones leave a NULL in `live`.
static err_t apply_items(merge_t *m, const schema_t *schema, items_t *merged, items_t *live,
                         const items_t *last, const items_t *wanted, size_t ids) {
    schema_t element = schema_item(schema);
    patch_chains_t have = items_chain(m->arena, live, ids), was = items_chain(m->arena, last, ids);
    for (size_t i = 0; i < wanted->len; i++) {
        size_t id = wanted->ids[i], at;
        if (!chain_take(&have, id, &at)) {
            node_t *copy = patch_clean(m->arena, wanted->nodes[i]);
            if (copy) items_add(merged, copy, id);
            continue;
        }
        node_t *item = live->nodes[at],
               *old = was.first[id] ? last->nodes[was.first[id] - 1] : NULL;
        live->nodes[at] = NULL;
        items_add(merged, item, id);
        if (item->type != NODE_MAP) continue;
        err_t err = apply_map(m, &element, item, old, wanted->nodes[i]);
        if (err) return err;
    }
    for (size_t i = 0; i < live->len; i++) // applied before and no longer wanted: goes
        if (live->nodes[i] && !was.first[live->ids[i]])
            items_add(merged, live->nodes[i], live->ids[i]);
    return ERR_OK;
}

static err_t apply_list(merge_t *m, const schema_t *schema, node_t *live, const node_t *last,
                        const node_t *wanted) {
    const char *key = schema_merge_key(schema);
    if (last && last->type != NODE_LIST) last = NULL;
    err_t err = merge_check_keys(m, wanted, key);
    if (err || (err = merge_check_keys(m, live, key)) || (err = merge_charge(m, live, wanted)) ||
        (err = merge_charge(m, last, NULL)))
        return err;
    items_t before = items_of(m->arena, live, 0), rest = items_of(m->arena, live, 0),
            old = items_of(m->arena, last, 0), order = items_of(m->arena, wanted, 0),
            merged = items_of(m->arena, NULL, rest.len + order.len);
    items_t *lists[] = {&before, &rest, &old, &order};
    size_t ids = items_identify(m->arena, key, lists, LENGTH_OF(lists));
    if ((err = apply_items(m, schema, &merged, &rest, &old, &order, ids))) return err;
    items_order(m->arena, &merged, &order, &before, ids);
    items_relink(live, &merged);
    return ERR_OK;
}

// ---- maps ---------------------------------------------------------------------------------------
static err_t apply_field(merge_t *m, const schema_t *schema, node_index_t *live, node_t *last,
                         node_t *c) {
    schema_t inner = schema_field(schema, c->key, c->key_len);
    node_t *have = node_index_get(live, c);
    if (c->type == NODE_NULL) {
        // Generated manifests carry this one; the server's time is not theirs to remove.
        if (!streq(c->key, "creationTimestamp")) node_index_remove(live, c);
        return ERR_OK;
    }
    bool merges = !schema_replaces(&inner);
    if (merges && have && have->type == NODE_MAP && c->type == NODE_MAP)
        return apply_map(m, &inner, have, last, c);
    if (have && have->type == NODE_LIST && c->type == NODE_LIST && schema_merges(&inner))
        return apply_list(m, &inner, have, last, c);
    node_t *copy = node_equal(have, c) ? NULL : patch_clean(m->arena, c);
    if (copy) node_index_put(live, c, copy);
    return ERR_OK;
}

static err_t apply_map(merge_t *m, const schema_t *schema, node_t *live, node_t *last,
                       node_t *wanted) {
    // A struct of which one member is set (a volume, a strategy): when it changes, members that
    // are not wanted go, regardless of their manager.
    node_t *before = schema_retains(schema) ? node_dup(m->arena, live) : NULL;
    err_t err = merge_charge(m, live, wanted);
    if (err || (err = merge_charge(m, last, NULL))) return err;
    node_index_t have = node_index(m->arena, live), old = node_index(m->arena, last),
                 want = node_index(m->arena, wanted);
    for (const node_t *c = old.map ? old.map->first : NULL; c; c = c->next)
        if (!node_index_get(&want, c)) node_index_remove(&have, c);
    for (node_t *c = wanted->first; c && !err; c = c->next)
        if (node_index_get(&want, c) == c) // the last of equal keys counts
            err = apply_field(m, schema, &have, node_index_get(&old, c), c);
    node_sweep(live);
    if (err || !before || node_equal(before, live)) return err;
    for (const node_t *c = live->first; c; c = c->next)
        if (!node_index_get(&want, c)) node_index_remove(&have, c);
    node_sweep(live);
    return ERR_OK;
}

// In a map a key without a value has the empty value, as in an object that is created from the same
// manifest. (Elsewhere null means "not set".)
static void fill_empty_values(const schema_t *schema, node_t *tree) {
    if (tree->type != NODE_MAP && tree->type != NODE_LIST) return;
    for (node_t *c = tree->first; c; c = c->next) {
        schema_t inner =
            tree->type == NODE_MAP ? schema_field(schema, c->key, c->key_len) : schema_item(schema);
        bool is_quantity = inner.type && inner.type->special == SPECIAL_QUANTITY;
        if (c->type == NODE_NULL && schema->form == SCHEMA_MAP && (!inner.type || is_quantity)) {
            c->type = NODE_STRING;
            c->text = is_quantity ? "0" : "";
            c->text_len = is_quantity;
        }
        fill_empty_values(&inner, c);
    }
}

err_t patch_tree_apply(arena_t *arena, const schema_t *schema, node_t *live, node_t *last,
                       node_t *wanted, why_t *why) {
    merge_t m = merge_start(arena, live, last, wanted, why);
    fill_empty_values(schema, wanted);
    return apply_map(&m, schema, live, last, wanted);
}
