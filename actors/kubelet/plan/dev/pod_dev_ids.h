// pod_dev_ids - refuses user and group ids that a machine of `troupe dev` does not have. Pure.
#pragma once
#include "actors/kubelet/plan/pod_config.h"

// Such a machine has only the ids that its user has on the computer. ERR_UNSUPPORTED.
err_t pod_dev_ids_check(const pod_scene_t *scene, why_t *why) MUST_USE;
