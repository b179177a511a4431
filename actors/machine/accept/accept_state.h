// accept_state - lets a machine use data, keys or a cluster other than those that it has recorded.
//
// Each function prints what it has done, and deletes no data. ERR_NOT_FOUND: it does not apply.
#pragma once
#include "actors/machine/topology/vars.h"

// Keeps Troupe from starting until *ret_fd is closed. Fails, with the next step, while it runs.
err_t accept_lock_stopped(arena_t *arena, const topology_vars_t *vars, int *ret_fd,
                          why_t *why) MUST_USE;

// All have the same form; only accept_store reads `path`, which is absolute.
typedef err_t accept_fn(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why);
accept_fn accept_data, accept_keys, accept_store, accept_cluster, accept_original, accept_settings,
    accept_ports;
