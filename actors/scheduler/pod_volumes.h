// pod_volumes - what a pod's claims mean for its place: on which nodes its volumes are, and whether
// it has to wait. Pure; the scheduler's core never sees a claim, only node affinity.
//
//     claims bound          the pod's node affinity, and that of each volume
//     claims wait for a pod the core chooses a node; the claims are told, the pod waits until they
//                           are bound, then it is placed where its volumes are
//     otherwise             the pod waits, with Kubernetes' reason
#pragma once
#include "runtime/api/helpers/volumes.h"

// Where claims, volumes and classes are found; each may return NULL.
typedef struct {
    const Core__PersistentVolumeClaim *(*claim)(void *arg, const char *ns, const char *name);
    const Core__PersistentVolume *(*volume)(void *arg, const char *name);
    const Storage__StorageClass *(*class)(void *arg, const char *name);
    bool (*has_node)(void *arg, const char *name);
    // Those of one class.
    const Core__PersistentVolume *const *(*volumes)(void *arg, const char *class, size_t *ret_len);
    void *arg;
    // Returns another pod that uses the claim and has a node, or is being bound to one.
    const Core__Pod *(*user)(void *arg, const Core__Pod *pod, const char *claim);
    // Returns the name of a node that the pod may use, on which earlier data of the claim wait.
    const char *(*awaiting_node)(void *arg, const Core__Pod *pod,
                                 const Core__PersistentVolumeClaim *claim);
} volume_source_t;

typedef struct {
    enum { VOLUMES_READY, VOLUMES_NEED_NODE, VOLUMES_WAIT } state;
    const char *why;           // WAIT: as a reason of unschedulable pods; NULL: it is on its way
    const char *const *claims; // NEED_NODE: to be told the node
    size_t claims_len;
    const Core__Pod *pod; // READY, NEED_NODE: with the node affinity of its volumes
    bool must_preempt;    // a pod of lower priority has its ReadWriteOncePod claim
} pod_volumes_t;

bool pod_has_claims(const Core__Pod *pod);
// Returns the pod with a node affinity that leaves out these nodes.
const Core__Pod *pod_without_nodes(arena_t *arena, const Core__Pod *pod, const char **names,
                                   size_t len);
// Returns the pod with a made-up host port for each of its ReadWriteOncePod claims. So the core
// preempts the user of such a claim as it does for a port, and only if the pod then fits.
const Core__Pod *pod_with_claim_ports(arena_t *arena, const Core__Pod *pod,
                                      const volume_source_t *source);
pod_volumes_t pod_volumes(arena_t *arena, const Core__Pod *pod, const volume_source_t *source);
