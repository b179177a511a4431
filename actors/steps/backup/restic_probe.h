// restic_probe - the step TRY_LOCATION of steps.proto: checks that this node can use a location.
//
// A node never gets the password of LOCATION/cluster. It opens that repository with another one:
// restic refuses a password only after it has listed and read the repository's keys.
#pragma once
#include "actors/shared/operations/node_step.h"

err_t restic_probe_run(const node_step_t *step, why_t *why) MUST_USE;
