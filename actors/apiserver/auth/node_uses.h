// node_uses - what the pods of each node use: Secrets, ConfigMaps, claims, service accounts.
//
//     Pod on node n1 ──► n1: "secrets/default/db" 2, "serviceaccounts/default/default" 5, …
//     PersistentVolume ──► the claim that it is for
//     Secret ──► the PersistentVolumes whose CSI driver gets it on a node
//     a replicated PersistentVolume ──► its two nodes: its Secret
//     VolumeAttachment, ResourceSlice ──► the node that it names
//
// Node authorization asks it (node_rights.h), so a kubelet reads only what its pods need. The index
// follows the cache. A pod costs it time when it is bound, when it is deleted, and when its spec
// changes; a new status costs a comparison. A pod counts as using itself. Mirror pods give no other
// rights, since nodes make them.
#pragma once
#include "actors/apiserver/cache/cache.h"
#include "k8s/core_v1.pb-c.h"

typedef struct {
    map_t nodes;   // name -> map_t *: "PLURAL/NAMESPACE/NAME" -> int *: pods
    map_t volumes; // name of a PersistentVolume -> "NAMESPACE/NAME" of its claim; owned
    map_t secrets; // "NAMESPACE/NAME" -> map_t *: the volumes whose mounts need it -> int *
} node_uses_t;

// An object changed: `was` NULL: it is new; `now` NULL: it is gone. Other kinds are ignored.
void node_uses_change(node_uses_t *x, const cached_t *was, const cached_t *now);
void node_uses_done(node_uses_t *x); // empty again

bool node_uses_object(const node_uses_t *x, const char *node, const char *plural, const char *ns,
                      const char *name);
bool node_uses_volume(const node_uses_t *x, const char *node, const char *volume);
// Returns whether the node needs the Secret to mount a volume that it uses.
bool node_uses_volume_secret(const node_uses_t *x, const char *node, const char *ns,
                             const char *name);
// Returns whether the pod names an object of this resource, such as "secrets".
bool node_uses_pod_names(const Core__Pod *pod, const char *plural);
