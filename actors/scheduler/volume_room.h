// volume_room - whether a node has room for a pod's volumes of CSI drivers: the driver's limit of
// volumes for that node (CSINode), and its capacity for new volumes (CSIStorageCapacity).
//
// The objects of drivers are followed from the first pod on that has such a volume.
#pragma once
#include "actors/scheduler/pod_volumes.h"
#include "runtime/client/informer.h"

enum { VOLUME_ROOM_TAGS = 4 };

typedef struct {
    actor_t *me;
    informers_t *set;
    uint64_t first_tag;
    informer_changed_fn changed; // called when a node may have got more room
    void *arg;
    informer_t *csi_nodes, *drivers, *capacities, *attachments; // NULL: not followed yet
} volume_room_t;

// Returns whether the pod has such a volume, and begins to follow the objects then.
bool volume_room_concerns(volume_room_t *room, const volume_source_t *source, const Core__Pod *pod);
bool volume_room_is_known(const volume_room_t *room);
// Returns why the node has no room, in kube-scheduler's words, or NULL. `others` are the pods with
// claims that the node has or is getting.
const char *volume_room_refusal(const volume_room_t *room, const volume_source_t *source,
                                const Core__Pod *pod, const Core__Node *node, records_t others);
