// static_claims - checks that a node has a free volume for each claim of a pod, if the claims'
// class makes no volumes. Pure.
//
// Claims are bound one by one, and a binding is final. On a node with too few volumes the first
// claim would tie the pod to a node that can never serve the others.
#pragma once
#include "actors/scheduler/pod_volumes.h"

typedef struct {
    const Core__PersistentVolumeClaim *claim;
    const Core__PersistentVolume **volumes; // free and suitable, on any node; or the reserved one
    size_t volumes_len;
} static_claim_t;

typedef struct {
    static_claim_t *at;
    size_t len;
} static_claims_t;

// Returns the pod's unbound claims of such classes.
static_claims_t static_claims_of(arena_t *arena, const Core__Pod *pod,
                                 const volume_source_t *source);
// Gives volumes that the node reaches to the pods in their order. Returns whether all claims of the
// last pod get one.
bool static_claims_fit(const static_claims_t *pods, size_t len, const Core__Node *node);
