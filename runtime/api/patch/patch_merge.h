// patch_merge - what strategic merge and three-way apply have in common: a limit on their work, and
// lists whose items have an identity.
//
// A list of the API is one value (atomic), a set of scalars, or a map in disguise whose items are
// identified by a merge key. The schema says which (schema.h).
#pragma once
#include "runtime/api/patch/patch_tree.h"

typedef struct {
    arena_t *arena;
    why_t *why;
    size_t work_left; // children that may still be visited
} merge_t;
// A merge visits each value about once; a crafted patch can visit one large value many times.
merge_t merge_start(arena_t *arena, const node_t *live, const node_t *last, const node_t *patch,
                    why_t *why);
err_t merge_charge(merge_t *m, const node_t *a, const node_t *b) MUST_USE;

// A copy without directives and nulls, for a place where nothing stood; NULL: nothing to add.
node_t *patch_clean(arena_t *arena, const node_t *value);

// ---- lists whose items have an identity ---------------------------------------------------------
// A list as an array. Items of equal id are the same item: by merge key, or as equal scalars.
typedef struct {
    node_t **nodes;
    size_t *ids; // from 0, shared by the lists that were identified together
    size_t len;
} items_t;

err_t merge_check_keys(merge_t *m, const node_t *list, const char *merge_key) MUST_USE;
// `room` is for items that are added later. `list` may be NULL.
items_t items_of(arena_t *arena, const node_t *list, size_t room);
void items_add(items_t *items, node_t *node, size_t id); // within that room
size_t items_identify(arena_t *arena, const char *merge_key, items_t *const *lists, size_t len);

// Per id, the items that have it, in their order.
typedef struct {
    size_t *first; // by id: index + 1; 0: none (left)
    size_t *next;  // by index: the next one of that id, index + 1
} patch_chains_t;
patch_chains_t items_chain(arena_t *arena, const items_t *items, size_t ids);
bool chain_take(patch_chains_t *c, size_t id, size_t *ret_index); // the first one that is left

// Kubernetes' order of a merged list: what `wanted` names in its order; the others in between, each
// where it stood in `live` relative to its neighbours; new items first.
void items_order(arena_t *arena, items_t *merged, const items_t *wanted, const items_t *live,
                 size_t ids);
void items_relink(node_t *list, const items_t *items); // skips NULL
