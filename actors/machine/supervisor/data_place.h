// data_place - notices that the data folder was copied or changed while its containers still run.
//
// Containers outlive `troupe down`, and keep their mounts. A file in the run folder says where the
// data and the volumes were when Troupe last ran. It counts until the next boot.
#pragma once
#include "actors/machine/topology/vars.h"

// Refuses another folder if there are pods or volumes, unless `troupe node stop` has ended the
// pods.
err_t data_place_check(const topology_vars_t *vars, why_t *why) MUST_USE;
// Refuses to restart a process on another data folder than that of the parent's start.
err_t data_place_check_restart(const topology_vars_t *vars, why_t *why) MUST_USE;
void data_place_write(const topology_vars_t *vars);
// Records that the first volume has come or the last one has gone. It accepts no other folder.
void data_place_update(const topology_vars_t *vars);
// Call it at a stop. If `troupe node stop` has ended the pods, a copy may take the folder's place.
void data_place_leave(const topology_vars_t *vars);
void data_place_forget(const topology_vars_t *vars); // all containers have ended
