// data_place - notices that the data folder was copied while containers still write to its volumes.
//
// Containers outlive `troupe down`, and keep their mounts. A file in the run folder, which a boot
// deletes, says where the volumes were when Troupe last ran.
#pragma once
#include "cli/troupe/topology/vars.h"

// Refuses a folder with volumes that is not that one, unless `troupe node stop` has ended the pods.
err_t data_place_check(const topology_vars_t *vars, why_t *why) MUST_USE;
void data_place_write(const topology_vars_t *vars);
void data_place_forget(const topology_vars_t *vars); // all containers have ended
