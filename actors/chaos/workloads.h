// workloads - says whether Deployments, StatefulSets and DaemonSets have their pods. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/client/informer.h"

// `ret_what` says what is missing, in the arena.
bool workload_is_steady(arena_t *arena, const ProtobufCMessage *workload, const char **ret_what);
// Returns how many pods a ReplicaSet, StatefulSet or DaemonSet wants.
int64_t workload_wanted_pods(const ProtobufCMessage *workload);
// Counts the pods that are ready and not being deleted, or have succeeded.
int64_t workload_count_sound_pods(records_t pods);
