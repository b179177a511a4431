// volume_gate - lets pods with claims pass to the scheduler's core once it is known where their
// volumes are. It follows claims, volumes and storage classes, and tells claims their first pod's
// node.
#pragma once
#include "actors/scheduler/pod_volumes.h"
#include "runtime/client/informer.h"

typedef struct {
    actor_t *me;
    const char *scheduler; // the name of ours
    informer_t *claims, *volumes, *classes, *pods, *nodes;
    map_t waiting; // "ns/name" of pods that are held back -> told_t, owned
    map_t binding; // "ns/name" of pods with claims whose binding the watch has not shown yet
    void (*again)(void *arg, const record_t *pod); // look at this pod once more
    void *arg;
} volume_gate_t;

// The pods' informer has this index: the names of their claims.
size_t index_by_claim_name(const ProtobufCMessage *pod, const char *ret_keys[INDEX_KEYS_MAX]);
// The claims among a pod's volumes, for the informer's slim copy.
void volume_gate_slim(arena_t *arena, Core__Pod *slim, const Core__Pod *pod);

// Adds its informers to the set; `first_tag` and the two behind it are theirs.
void volume_gate_start(volume_gate_t *g, informers_t *set, uint64_t first_tag);
void volume_gate_done(volume_gate_t *g);
// The pod as the core is to see it; NULL: it has to wait.
const Core__Pod *volume_gate_pass(volume_gate_t *g, const record_t *pod);
void volume_gate_forget(volume_gate_t *g, const record_t *pod);
// The core has chosen a node. True: the pod's claims are told first, and it waits for them.
bool volume_gate_holds(volume_gate_t *g, const char *ns, const char *name, const char *node,
                       uint64_t tag);
// Frees the claims of a pod that has ended, is gone, or could not be bound. key: "ns/name".
void volume_gate_release(volume_gate_t *g, const char *key);

void volume_gate_look(volume_gate_t *g); // at all pods that wait

// What is to be said of pods that wait, each text once.
typedef struct {
    const record_t *pod;
    const char *why;
    bool is_first;
} waiting_pod_t;
bool volume_gate_next(volume_gate_t *g, size_t *at, waiting_pod_t *ret);
