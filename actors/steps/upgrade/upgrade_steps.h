// upgrade_steps - a master's steps of an Upgrade. They call the machines (upgrade_call.h).
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/operations/node_step.h"

// Does one of the steps SURVEY to END_TRIAL.
err_t upgrade_steps_run(const node_step_t *step, const topology_vars_t *vars, why_t *why) MUST_USE;
