// volume_action - does the steps of steps.proto that work on a node's volumes.
#pragma once
#include "actors/kubelet/steps/node_step.h"

#define VOLUME_IN_TRASH "trash/" // commands print it before the name of a folder in the trash

// Refuses a step that lacks a field which its action needs.
err_t volume_action_run(const node_step_t *step, why_t *why) MUST_USE;
