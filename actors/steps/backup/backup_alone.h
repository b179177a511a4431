// backup_alone - carries out the plan of a Backup in the verb itself, without an object.
//
// This is for a cluster that cannot: its store refuses writes, its controllers are older or down,
// or this master has no kubelet. The backup then waits for no other operation.
#pragma once
#include "actors/steps/call/operation_follow.h"

// Returns only in a second process, whose exit code the first one takes. If the first one is
// killed, the second gives the backup up, and still runs the pods' last commands.
err_t backup_alone_run(operation_follower_t *f, const topology_vars_t *vars, why_t *why) MUST_USE;
