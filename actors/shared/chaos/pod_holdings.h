// pod_holdings - lists what the pods of a lasting fault must keep, and finds what is lost. Pure.
//
// A fault needs the addresses of its pod and of its peers, and a pause needs the containers that it
// has frozen. When a pod loses one, the fault must end: an address may go to another pod, and a new
// container is not frozen. A holding is one line:
//
//     NAMESPACE/NAME HASH-OF-UID REVISION ADDRESS-OR-CONTAINER-ID
//
// The kubelet lists the lines with its rule, and the API server clears a rule that has lost one.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "troupe/api.pb-c.h"

// Sets the peers and the holdings of a fault, in the arena. It must have its action.
void pod_holdings_add(arena_t *arena, const Core__Pod *pod, const Core__Pod *const *peers,
                      size_t peers_len, Api__PodFault *fault);

typedef struct {
    const Core__Pod *(*find)(void *arg, const char *key); // "NAMESPACE/NAME"; NULL: there is none
    void *arg;
    int64_t revision; // of that cache; it says nothing about a newer holding
} holding_pods_t;

typedef struct {
    const char *why;  // in the arena
    bool is_by_probe; // only a container has ended, and it has a liveness or startup probe
} holding_loss_t;

// Returns true if a pod has lost a holding. A line that is no holding is ignored.
bool pod_holdings_find_loss(arena_t *arena, const char *holdings, const holding_pods_t *pods,
                            holding_loss_t *ret_loss);
