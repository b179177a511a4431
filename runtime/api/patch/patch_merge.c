#include "runtime/api/patch/patch_merge.h"
#include "runtime/api/patch/patch_text.h"
#include "runtime/base/budget.h"

merge_t merge_start(arena_t *arena, const node_t *live, const node_t *last, const node_t *patch,
                    why_t *why) {
    enum { VISITS_PER_VALUE = 4, VISITS_OF_SMALL_TREES = 10000 };
    size_t values = (size_t)live->weight + patch->weight + (last ? last->weight : 0);
    return (merge_t){arena, why, VISITS_PER_VALUE * values + VISITS_OF_SMALL_TREES};
}

err_t merge_charge(merge_t *m, const node_t *a, const node_t *b) {
    size_t work = node_len(a) + node_len(b);
    if (work > m->work_left) return why_set(m->why, ERR_TOO_LARGE, "the patch is too much work");
    m->work_left -= work;
    return ERR_OK;
}

node_t *patch_clean(arena_t *arena, const node_t *value) {
    if (value->type == NODE_NULL) return NULL;
    const char *directive = node_get_str(value, PATCH_DIRECTIVE);
    if (directive && streq(directive, "delete")) return NULL;
    node_t *copy = arena_dup(arena, value, sizeof *value);
    copy->next = NULL;
    if (value->type != NODE_MAP && value->type != NODE_LIST) return copy;
    copy->first = copy->last = NULL;
    for (const node_t *c = value->first; c; c = c->next) {
        if (value->type == NODE_MAP && c->key[0] == '$') continue;
        node_t *inside = c->type == NODE_NULL && value->type == NODE_LIST
                             ? node_new(arena, NODE_NULL)
                             : patch_clean(arena, c);
        if (!inside) continue;
        inside->key = c->key;
        inside->key_len = c->key_len;
        node_add(copy, inside);
    }
    return copy;
}

// ---- lists --------------------------------------------------------------------------------------
err_t merge_check_keys(merge_t *m, const node_t *list, const char *merge_key) {
    if (!merge_key || !list) return ERR_OK;
    for (const node_t *c = list->first; c; c = c->next) {
        const char *directive = node_get_str(c, PATCH_DIRECTIVE);
        if (directive && streq(directive, "replace")) continue;
        if (c->type == NODE_MAP && !node_get(c, merge_key)) {
            return why_set(m->why, ERR_INTERNAL,
                           "map: %.200s does not contain declared merge key: %s",
                           patch_go_text(m->arena, c), merge_key);
        }
    }
    return ERR_OK;
}

items_t items_of(arena_t *arena, const node_t *list, size_t room) {
    size_t len = node_len(list);
    items_t items = {ARENA_ARRAY(arena, node_t *, len + room),
                     ARENA_ARRAY(arena, size_t, len + room), 0};
    assert(items.nodes && items.ids && (list || !len));
    for (node_t *c = len ? list->first : NULL; c; c = c->next) items.nodes[items.len++] = c;
    return items;
}

typedef struct {
    const char *text; // equal for the same item
    size_t *ret_id;
} patch_merge_identity_t;

static int identity_order(const void *a, const void *b) {
    return strcmp(((const patch_merge_identity_t *)a)->text,
                  ((const patch_merge_identity_t *)b)->text);
}

// The merge key's value as JSON; without one, all of the item.
static const char *identity_text(arena_t *arena, const node_t *item, const char *merge_key) {
    const node_t *value = merge_key ? node_get(item, merge_key) : NULL;
    text_t text = {.arena = arena};
    text_addc(&text, value ? 'k' : 'v');
    node_write_json_sorted(value ? value : item, &text);
    return text_str(&text);
}

size_t items_identify(arena_t *arena, const char *merge_key, items_t *const *lists, size_t len) {
    size_t total = 0, at = 0, ids = 0;
    for (size_t l = 0; l < len; l++) total += lists[l]->len;
    patch_merge_identity_t *all = ARENA_ARRAY(arena, patch_merge_identity_t, total);
    for (size_t l = 0; l < len; l++)
        for (size_t i = 0; i < lists[l]->len; i++)
            all[at++] =
                (patch_merge_identity_t){identity_text(arena, lists[l]->nodes[i], merge_key),
                                         &lists[l]->ids[i]};
    budget_sort(all, total, sizeof *all, identity_order);
    for (size_t i = 0; i < total; i++) {
        if (i > 0 && !streq(all[i - 1].text, all[i].text)) ids++;
        *all[i].ret_id = ids;
    }
    return ids + 1;
}

patch_chains_t items_chain(arena_t *arena, const items_t *items, size_t ids) {
    patch_chains_t c = {ARENA_ARRAY(arena, size_t, ids),
                        ARENA_ARRAY(arena, size_t, items->len + 1)};
    for (size_t i = items->len; i > 0; i--) {
        c.next[i - 1] = c.first[items->ids[i - 1]];
        c.first[items->ids[i - 1]] = i;
    }
    return c;
}

bool chain_take(patch_chains_t *c, size_t id, size_t *ret_index) {
    size_t at = c->first[id];
    if (!at) return false;
    c->first[id] = c->next[at - 1];
    *ret_index = at - 1;
    return true;
}

void items_add(items_t *items, node_t *node, size_t id) {
    items->nodes[items->len] = node;
    items->ids[items->len++] = id;
}

void items_order(arena_t *arena, items_t *merged, const items_t *wanted, const items_t *live,
                 size_t ids) {
    items_t named = items_of(arena, NULL, merged->len), out = items_of(arena, NULL, merged->len);
    bool *taken = ARENA_ARRAY(arena, bool, merged->len);
    patch_chains_t left = items_chain(arena, merged, ids), stood = items_chain(arena, live, ids);
    size_t at, n = 0;
    patch_chains_t unread = items_chain(arena, wanted, ids);
    for (size_t w = 0; w < wanted->len; w++) {
        size_t id = wanted->ids[w];
        // Items with one key, such as a port for TCP and UDP, follow the last that names the key.
        bool is_last = chain_take(&unread, id, &at) && !unread.first[id];
        for (bool more = true; more && chain_take(&left, id, &at); more = is_last) {
            items_add(&named, merged->nodes[at], id);
            taken[at] = true;
        }
    }
    for (size_t i = 0; i < merged->len; i++) {
        if (taken[i]) continue;
        // In front of another item come the named ones, up to the first that stood behind it.
        for (size_t here = stood.first[merged->ids[i]]; n < named.len; n++) {
            size_t there = stood.first[named.ids[n]];
            if (here && there && here < there) break;
            items_add(&out, named.nodes[n], named.ids[n]);
        }
        items_add(&out, merged->nodes[i], merged->ids[i]);
    }
    for (; n < named.len; n++) items_add(&out, named.nodes[n], named.ids[n]);
    *merged = out;
}

void items_relink(node_t *list, const items_t *items) {
    list->first = list->last = NULL;
    for (size_t i = 0; i < items->len; i++) {
        if (!items->nodes[i]) continue;
        items->nodes[i]->next = NULL;
        node_add(list, items->nodes[i]);
    }
}
