// settings_choice - decides which of the cluster's new values a master takes. Pure.
//
// A master gets values through its API server. If it took one with which it cannot start, it could
// not get the correction. So it keeps the former value of such a key, and takes the other keys.
#pragma once
#include "runtime/api/tree/node.h"

// Returns a line for each reason why a master cannot start with these values, or "".
typedef const char *settings_obstacles_fn(void *arg, const node_t *values);

typedef struct {
    const node_t *values;
    const char *refusal; // the first new obstacle that all of `wanted` would bring; or NULL
} settings_choice_t;

// `former` and `wanted` are maps as in cluster.json. An obstacle that `former` has, too, is no
// reason to refuse a value.
settings_choice_t settings_choose(arena_t *arena, const node_t *former, const node_t *wanted,
                                  settings_obstacles_fn *find_obstacles, void *arg);
