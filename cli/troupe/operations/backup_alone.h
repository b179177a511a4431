// backup_alone - carries out the plan of a Backup in the verb itself, without an object.
//
// This is for a cluster that cannot: its store refuses writes, its controllers are older or down,
// or this master has no kubelet. The backup then waits for no other operation, and ends with the
// verb.
#pragma once
#include "cli/troupe/operations/operation_follow.h"

// `f->client` is NULL if no API server answers. `is_interrupted` may be NULL.
err_t backup_alone_run(operation_follower_t *f, const topology_vars_t *vars,
                       const atomic_bool *is_interrupted, why_t *why) MUST_USE;
