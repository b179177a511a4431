// old_steps - translates between steps.proto and the steps for volumes of release 0.3.
//
// That release sends a line of JSON to `troupe upgrade-step`, with numbers as strings, and reads
// the answer as text. Nothing is added here. Nothing else in this release knows that format.
#pragma once
#include "actors/kubelet/steps/node_step.h"
#include "cli/troupe/topology/topology.h"

#define OLD_STEP_COPY   "copy-volumes"
#define OLD_STEP_FETCH  "fetch-volume"
#define OLD_STEP_ACTION "volume-action"

// Has a node of that release do the step, and fills its report. Errors are as in upgrade_call.h;
// ERR_UNHANDLED: that release has no such step.
err_t old_steps_call(const node_step_t *step, const topology_vars_t *vars, const char *node,
                     why_t *why) MUST_USE;
// Does the step `name` for a master of that release, from the standard input.
err_t old_steps_serve(arena_t *arena, const topology_vars_t *vars, const char *name,
                      node_step_fn *run, text_t *answer, why_t *why) MUST_USE;
