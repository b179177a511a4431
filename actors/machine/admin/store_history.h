// store_history - asks the running store which history it has (runtime/eras/eras.h).
#pragma once
#include "actors/machine/topology/vars.h"
#include "runtime/eras/eras.h"

typedef struct {
    uint64_t cluster_id;
    era_list_t eras; // empty in a cluster that was made by hand
    era_mark_t mark; // no member has confirmed a later revision
} store_history_t;

err_t store_history_read(arena_t *arena, const topology_vars_t *vars, store_history_t *ret,
                         why_t *why) MUST_USE;
