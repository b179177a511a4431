// workloads - says from the caches of an experiment whether workloads have their pods.
#pragma once
#include "actors/chaos/run.h"
#include "runtime/client/informer.h"

enum { WORKLOADS_BY_OWNER = 1 }; // the place of this index among those of the pods
// The key is the UID of the pod's controller, else that of its first owner.
size_t workloads_index_by_owner(const ProtobufCMessage *pod, const char *ret_keys[INDEX_KEYS_MAX]);

typedef struct {
    informer_t *pods;
    informer_t *deployments, *sets, *stateful_sets, *daemon_sets;
} workloads_t;

// Looks at all Deployments, StatefulSets and DaemonSets, or at the first with the name of `check`.
// `ret_what` says what is missing, in the arena.
bool workloads_are_steady(const workloads_t *w, arena_t *arena,
                          const Experiments__ExperimentCheck *check, const char **ret_what);
// Records in the hit who owns the pod, and how many sound pods that owner has.
void workloads_note_owner(const workloads_t *w, const record_t *pod, hit_t *hit);
// Returns true if that owner has as many again, or as many as it wants now.
bool workloads_have_pods_of(const workloads_t *w, const hit_t *hit);
// Returns true if a pod of the node shows a running container that has started before that time.
bool workloads_show_container_from(const workloads_t *w, const char *node, int64_t wall_ms);
