// node_map - reads, makes and orders the entries of a map in a tree.
#pragma once
#include "runtime/api/tree/node.h"

// Does the map have this key with the value `true`?
static inline bool node_get_true(const node_t *map, const char *key) {
    const node_t *value = node_get(map, key);
    return value && value->type == NODE_BOOL && value->is_true;
}

// Returns the map at `key`. An empty map replaces a missing value or one of another type.
static inline node_t *node_map_at(arena_t *arena, node_t *map, const char *key) {
    node_t *inside = node_get(map, key);
    if (inside && inside->type == NODE_MAP) return inside;
    node_put(arena, map, key, node_new(arena, NODE_MAP));
    return node_get(map, key);
}

// Compares two pointers to entries by key, for qsort.
static inline int node_key_order(const void *a, const void *b) {
    return strcmp((*(const node_t *const *)a)->key, (*(const node_t *const *)b)->key);
}

// Returns true for a short list of maps that have all `keys`, and differ in the first one, which is
// a string. Most lists with keys are like that. `keys` ends with NULL, or is NULL.
bool node_has_distinct_names(const node_t *list, const char *const *keys);
