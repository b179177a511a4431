// shared_value - changes a value of the keyring (keyring_values.h) on all masters.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "troupe/keys.pb-c.h"

typedef struct {
    arena_t *arena;
    client_t *client;
    const store_ops_t *ops;
    bool forces; // masters that are down get the value when they return
    // shared_value_begin sets these:
    const char **masters, **awaited; // all; those that must have the value. They end with NULL
    const char *version;
} shared_value_t;

// Waits some seconds until all masters keep values, and have the same keyring.
err_t shared_value_begin(shared_value_t *v, why_t *why) MUST_USE;
// ERR_CONFLICT: the keyring has changed since then. "" ends the value. If a master does not confirm
// it within some seconds, *ret_late says so; else it is NULL.
err_t shared_value_set(shared_value_t *v, const char *name, const char *text, const char **ret_late,
                       why_t *why) MUST_USE;
// Returns why no value may be set now, or NULL. `awaited` ends with NULL. Pure.
const char *shared_value_find_obstacle(arena_t *arena, const Keys__MasterStates *states,
                                       const char *const *awaited);
