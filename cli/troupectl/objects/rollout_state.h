// rollout_state - how far the rollout of an object is, in kubectl's words. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

typedef enum { ROLLOUT_WAITS, ROLLOUT_DONE, ROLLOUT_FAILED } rollout_state_t;
// `k`: Deployment, StatefulSet or DaemonSet of apps/v1.
rollout_state_t rollout_state(const kind_t *k, const ProtobufCMessage *obj, char *ret_text,
                              size_t size);
bool rollout_is_paused(const ProtobufCMessage *obj); // only deployments can be
// Into an object that belongs to the caller.
void rollout_set_template(ProtobufCMessage *obj, Core__PodTemplateSpec *template);
