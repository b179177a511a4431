// workload - what commands need to know of objects that run pods, whatever their kind: found by the
// names of fields, so that a new kind needs nothing here.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

// A pod's own spec, or that of the pod template; NULL: the object has none.
Core__PodSpec *workload_pod_spec(ProtobufCMessage *obj);
// The labels by which a Service finds the object's pods. ERR_USAGE where a Service cannot select
// them: expressions, no selector, a pod without labels.
typedef struct {
    Meta__ObjectMeta__LabelsEntry *const *at;
    size_t len;
} labels_t;
err_t workload_labels(const kind_t *k, const ProtobufCMessage *obj, labels_t *ret_labels,
                      why_t *why) MUST_USE;
// The selector of the object's pods as text ("app=web"); NULL: it selects none.
const char *workload_selector(arena_t *arena, const ProtobufCMessage *obj);
// The pod that stands for a workload or service: a ready one, else one that runs, else one that has
// ended; one that is being deleted only if no other has started. `len` is 1 at least.
const Core__Pod *workload_best_pod(ProtobufCMessage *const *pods, size_t len);
// The container that is meant when none is named: the annotated or the first one. ret_note: what to
// tell the user when there are others; "" when there are none.
#define DEFAULT_CONTAINER_ANNOTATION "kubectl.kubernetes.io/default-container"
const char *pod_default_container(arena_t *arena, const Core__Pod *pod, const char **ret_note);
