// volume_gate - lets pods with claims pass to the scheduler's core once it is known where their
// volumes are. It follows claims, volumes and storage classes, and tells claims their first pod's
// node.
#pragma once
#include "actors/scheduler/volume_room.h"

typedef struct {
    actor_t *me;
    const char *scheduler; // the name of ours
    informer_t *claims, *volumes, *classes, *pods, *nodes;
    map_t waiting; // "ns/name" of pods that are held back -> told_t, owned
    // "ns/name" of pods with claims whose binding the watch has not shown yet -> the node, owned
    map_t binding;
    // "ns/name" of pods whose chosen node had no room for their volumes -> the reasons, owned
    map_t limited;
    // "ns/name" of pods whose claims were given a node and are not bound yet -> the choice, owned
    map_t chosen;
    volume_room_t room;
    bool was_room_known, has_changes;
    void (*again)(void *arg, const record_t *pod); // look at this pod once more
    void *arg;
} volume_gate_t;

// The pods' informer has these indexes: the names of their claims; the node, if they have claims.
size_t index_by_claim_name(const ProtobufCMessage *pod, const char *ret_keys[INDEX_KEYS_MAX]);
size_t index_by_claim_node(const ProtobufCMessage *pod, const char *ret_keys[INDEX_KEYS_MAX]);
// The claims among a pod's volumes, for the informer's slim copy.
void volume_gate_slim(arena_t *arena, Core__Pod *slim, const Core__Pod *pod);

// Adds its informers to the set; they have VOLUME_GATE_TAGS tags from `first_tag` on.
enum { VOLUME_GATE_TAGS = 3 + VOLUME_ROOM_TAGS };
void volume_gate_start(volume_gate_t *g, informers_t *set, uint64_t first_tag);
void volume_gate_done(volume_gate_t *g);
// The pod as the core is to see it; NULL: it has to wait.
const Core__Pod *volume_gate_pass(volume_gate_t *g, const record_t *pod);
void volume_gate_forget(volume_gate_t *g, const record_t *pod);
// The core has chosen a node. True: the pod is not bound now. Its claims get the node first, or the
// node has no room for its volumes.
bool volume_gate_holds(volume_gate_t *g, const char *ns, const char *name, const char *node,
                       uint64_t tag);
// Frees the claims of a pod that has ended, is gone, or could not be bound. key: "ns/name".
void volume_gate_release(volume_gate_t *g, const char *key);

void volume_gate_look(volume_gate_t *g);   // at all pods that wait
void volume_gate_settle(volume_gate_t *g); // the same, if that is due
void volume_gate_retry(volume_gate_t *g);  // the same, after a claim could not be given its node
// Returns the core's text about a pod that fits nowhere, with the reasons of its volumes.
const char *volume_gate_explain(volume_gate_t *g, const char *ns, const char *name,
                                const char *message);

// What is to be said of pods that wait, each text once.
typedef struct {
    const record_t *pod;
    const char *why;
    bool is_first;
} waiting_pod_t;
bool volume_gate_next(volume_gate_t *g, size_t *at, waiting_pod_t *ret);
