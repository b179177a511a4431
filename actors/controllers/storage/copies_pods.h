// copies_pods - says what the pods of a replicated volume ask of its two nodes. Pure.
#pragma once
#include "actors/shared/volumes/verdict.h"

enum { COPIES_FAILOVER_MS = 5000, COPIES_NEVER = -1 };

// A pod that has not ended, with the volumes of all its bound claims.
typedef struct {
    const Core__Pod *pod;
    const Core__PersistentVolume **volumes;
    size_t volumes_len;
} copies_pod_t;

// Returns the NoExecute taint that a lost node has or may get, or NULL. Only key and effect are
// set.
const Core__Taint *copies_lost_taint(const Core__Node *node);
// Returns for how long the pod stays on a node with that taint, or COPIES_NEVER.
int64_t copies_pod_patience_ms(const Core__Pod *pod, const Core__Taint *taint);
// Returns the time that the pod may need to end, if its node shuts down; else 0.
int64_t copies_pod_shutdown_ms(const Core__Pod *pod, const Core__Node *node);
// Returns true if the pod's spec allows the node, and if the node is Ready and not cordoned.
bool copies_pod_accepts(const Core__Pod *pod, const Core__Node *node);
// Returns true if it also can have all its volumes there. `node` may be NULL.
bool copies_pod_fits(arena_t *arena, const copies_pod_t *p, const Core__Node *node);
// Returns the replicated volume that the pod's other ones follow, or NULL.
const Core__PersistentVolume *copies_pod_first_volume(const copies_pod_t *p);
// Returns true if the scheduler has found no node for the pod.
bool copies_pod_is_refused(const Core__Pod *pod);
// Returns true if a pod that has not started should have the volume on the second node.
bool copies_pod_wants_second(arena_t *arena, const copies_pod_t *p, const Core__Node *primary,
                             const Core__Node *second);
