// workload_pods - the pods that workloads will make, also while they have none. Pure.
//
// A Deployment may have no replicas, and a CronJob no Job. Code that asks what the cluster's pods
// need must look at these, too.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

// The kinds that users write, and that make pods again and again. It ends with nullptr.
extern const kind_t *const workload_pod_kinds[];

// Returns a pod with the workload's name and namespace, and with the labels and the spec of its
// template, which it borrows. It has no node and no status. nullptr: there is no template.
Core__Pod *workload_pod(arena_t *arena, const kind_t *kind, const ProtobufCMessage *workload);
