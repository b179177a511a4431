// volume_action - does the steps of steps.proto that work on a node's volumes.
#pragma once
#include "actors/kubelet/steps/node_step.h"
#include "runtime/api/helpers/troupe/local_volume.h"

// Refuses a step that lacks a field which its action needs.
err_t volume_action_run(const node_step_t *step, why_t *why) MUST_USE;
