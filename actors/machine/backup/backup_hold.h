// backup_hold - keeps a restored cluster from sending backups until a person types one.
//
// That cluster may be a trial, whose backups would replace those of the real one. The restored
// master has a file, which also protects a shared folder of backups. Masters that join get the
// location with the keyring, so the cluster has a ConfigMap for them.
#pragma once
#include "actors/machine/topology/topology.h"

#define BACKUP_HOLD_FILE   "last-backup.location-held" // in the data folder
#define BACKUP_HOLD_ADVICE "Unless this cluster is a trial, type: sudo troupe backup"

bool backup_hold_is_here(arena_t *arena, const topology_vars_t *vars);
// Extends this master's hold to the cluster, if that has a set-up.
err_t backup_hold_share(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
// Fails with the advice while either holds, and if the cluster cannot be asked.
err_t backup_hold_check(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
// Ends that of the cluster. Call it before the objects are saved, so that no backup has it.
void backup_hold_end_shared(arena_t *arena, const topology_vars_t *vars);
