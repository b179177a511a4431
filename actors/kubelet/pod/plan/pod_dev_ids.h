// pod_dev_ids - refuses user and group ids that a machine of `troupe dev` does not have. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/why.h"

// Such a machine has only the ids that its user has on the computer, up to `last_id`. With 0 it is
// another machine. ERR_UNSUPPORTED.
err_t pod_dev_ids_check(const Core__PodSpec *spec, int64_t last_id, why_t *why) MUST_USE;
