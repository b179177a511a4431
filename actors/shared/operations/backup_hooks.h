// backup_hooks - runs the commands that a pod names for the start and the end of its copy. Pure.
//
// Each pod with such a command gets a step "before-backup in NAMESPACE/POD". That step stays in the
// status until the second command has run, or until the pod is gone.
#pragma once
#include "actors/shared/operations/backup_commands.h"
#include "actors/shared/operations/operation_phases.h"

// These return false while a command runs. They leave out the pods of nodes that are not Ready.
// The first and second commands of all pods together take at most `share_ms`.
// Runs the first commands of the pods that use the running volumes, until one fails.
bool backup_hooks_begin(operation_plan_t *p, int64_t share_ms);
bool backup_hooks_end(operation_plan_t *p, int64_t share_ms);

// A restart ends what the first command has locked. That command then counts as failed.
void backup_hooks_check_restarts(operation_plan_t *p);

// Returns false if a first command has failed, or counts as failed.
bool backup_hooks_have_held(const operation_plan_t *p);
// Returns why a command has failed, or NULL.
const char *backup_hooks_failure(const operation_plan_t *p);
// Adds the pods whose first command replaces the freeze.
void backup_hooks_add_unfrozen(const operation_plan_t *p, Steps__Step *copy);
// Drops the steps of the pods that need nothing more. Returns the node of another pod, or NULL.
const char *backup_hooks_drop_done(operation_plan_t *p);
