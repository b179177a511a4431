// volume_action - does the steps of steps.proto that work on a node's volumes.
#pragma once
#include "actors/shared/operations/node_step.h"
#include "actors/shared/volumes/local_volume.h"

// Refuses a step that lacks a field which its action needs.
err_t volume_action_run(const node_step_t *step, why_t *why) MUST_USE;
