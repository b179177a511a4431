// unrecorded_runs - keeps the starts and ends of containers that containerd has not stored.
//
// containerd stores the start time after the program has begun. If it exits in between, the next
// one may delete the task and report the container as created. So the tasks are examined before
// containerd starts. A container has not run if its task has no process yet, or if that process
// still waits for `runc start`. Each other one gets a mark in its run folder, which containerd
// removes with it.
//
// On a full disk containerd can store neither that time nor the failure. So a container also gets
// the mark when its start fails with an error that leaves open whether the program has begun.
//
// containerd also deletes a task before it stores the end. If that fails, the container stays
// "running", and the next containerd has no exit code. So each exit is kept in the run folder, too.
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/map.h"
#include "runtime/base/why.h"

// Returns false if this error of StartContainer needs no mark.
bool unrecorded_runs_may_have_begun(err_t err, const char *message);
void unrecorded_runs_mark(const char *run_dir, const char *id); // logs a failure

// Keeps the first exit code of the process that containerd has stored as the container's.
void unrecorded_runs_keep_exit(const char *data_dir, const char *run_dir, const char *id,
                               uint32_t pid, uint32_t exit_code);
// Puts the kept exit into a status that lacks it. Returns whether it has changed the status.
bool unrecorded_runs_amend_end(const char *run_dir, int64_t wall_ms, Cri__ContainerStatus *status);

// Adds the ids of marked containers to `ids`, without values that need to be freed. `is_down` says
// that no containerd runs: only then are new marks made.
void unrecorded_runs_find(const char *data_dir, const char *run_dir, bool is_down, map_t *ids);
