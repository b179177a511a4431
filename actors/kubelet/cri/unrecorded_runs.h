// unrecorded_runs - finds containers that may have run although containerd has no start time.
//
// containerd stores that time after the program has begun. If it exits in between, the next one may
// delete the task and report the container as created. So the tasks are examined before containerd
// starts. A container has not run if its task has no process yet, or if that process still waits
// for `runc start`. Each other one gets a mark in its run folder, which containerd removes with it.
//
// On a full disk containerd can store neither that time nor the failure. So a container also gets
// the mark when its start fails with an error that leaves open whether the program has begun.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/why.h"

// Returns false if this error of StartContainer needs no mark.
bool unrecorded_runs_may_have_begun(err_t err, const char *message);
void unrecorded_runs_mark(const char *run_dir, const char *id); // logs a failure

// Adds the ids of marked containers to `ids`, without values that need to be freed. `is_down` says
// that no containerd runs: only then are new marks made.
void unrecorded_runs_find(const char *data_dir, const char *run_dir, bool is_down, map_t *ids);
