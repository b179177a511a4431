// volumes - questions about claims and volumes that controllers, scheduler and kubelet share: of
// which class is a claim, does this volume suit it, which nodes can reach a volume. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/arena.h"

// The built-in provisioner: a volume is a folder of the node on which its first pod runs. Such a
// volume has a CSI source of its driver, whose handle names the folder below DATA/volumes.
#define LOCAL_PATH "troupe.io/local-path" // the provisioner, and the finalizer of its volumes
#define LOCAL_PATH_DRIVER        "local-path.troupe.io"
// The same with a file system of the claimed size in the folder. Earlier releases do not know these
// names, so their nodes refuse such a volume.
#define LOCAL_SIZED              "troupe.io/local-sized"
#define LOCAL_SIZED_DRIVER       "local-sized.troupe.io"
// A sized volume with a second copy on another node (replicas.h).
#define REPLICATED               "troupe.io/replicated"
#define REPLICATED_DRIVER        "replicated.troupe.io"
#define REPLICATED_CLASS         "replicated"
// On a Node: "true" if it can have such a copy, else what it lacks.
#define LABEL_DRBD               "troupe.io/drbd"
#define NO_PROVISIONER           "kubernetes.io/no-provisioner"
#define ANNOTATION_SELECTED_NODE "volume.kubernetes.io/selected-node"
#define ANNOTATION_BIND_DONE     "pv.kubernetes.io/bind-completed"
#define ANNOTATION_BOUND_BY_US   "pv.kubernetes.io/bound-by-controller"
#define ANNOTATION_PROVISIONER   "pv.kubernetes.io/provisioned-by"
#define ANNOTATION_FOLDER_USED   "troupe.io/folder-used" // a pod has run on this folder or device
// On a built-in volume: the UID of its claim's namespace.
#define ANNOTATION_NAMESPACE_UID "troupe.io/namespace-uid"
// On a Node: ",NAMESPACE/CLAIM,…," for the claims whose earlier data wait there.
#define ANNOTATION_AWAITED       "troupe.io/awaited-claims"
// On a volume of k3s' provisioner: its node. `troupe import --finish` makes it a built-in volume.
#define ANNOTATION_IMPORTED      "troupe.io/imported-on"
// On such a volume afterwards: "local" or "hostPath". It keeps the rule of that kind for fsGroup.
#define ANNOTATION_FORMER_KIND   "troupe.io/former-kind"
// On a built-in volume during `troupe volume move`: "FROM TO RUN". Its node affinity may change.
#define ANNOTATION_MOVING        "troupe.io/moving"
// On a claim whose data wait on its node: it takes only the volume that is made for it.
#define ANNOTATION_NEEDS_NEW     "troupe.io/needs-new-volume"
#define LABEL_HOSTNAME           "kubernetes.io/hostname"

// The class that is asked for; "": none; NULL: the default one, which is not known yet.
const char *claim_class(const Core__PersistentVolumeClaim *claim);
const char *volume_class(const Core__PersistentVolume *volume); // never NULL
quantity_t claim_size(const Core__PersistentVolumeClaim *claim);
quantity_t claim_present_size(const Core__PersistentVolumeClaim *claim); // status.capacity
quantity_t volume_size(const Core__PersistentVolume *volume);
// Bound for good, as the claim says.
bool claim_is_bound(const Core__PersistentVolumeClaim *claim);
// Is the volume meant for this claim, by name and, where it has one, by uid?
bool volume_is_for(const Core__PersistentVolume *volume, const Core__PersistentVolumeClaim *claim);
// Why the claim cannot have the volume: size, class, access modes, mode; NULL: it can.
const char *volume_mismatch(const Core__PersistentVolume *volume,
                            const Core__PersistentVolumeClaim *claim);
// The volume that a claim is to get: one that is meant for it, else the smallest that is free and
// suits. `node` not NULL: only what that node reaches. `reserved_only`: only what is meant for it.
const Core__PersistentVolume *volume_for(arena_t *arena, const Core__PersistentVolumeClaim *claim,
                                         const Core__PersistentVolume *const *volumes, size_t len,
                                         const Core__Node *node, bool reserved_only);

// NULL: all nodes.
const Core__NodeSelector *volume_nodes(const Core__PersistentVolume *volume);
bool node_is_selected(const Core__NodeSelector *selector, const Core__Node *node);
// Returns the nodes of the class's allowedTopologies that can have its volumes. NULL: all nodes.
const Core__NodeSelector *class_nodes(arena_t *arena, const Storage__StorageClass *class);
bool class_is_local(const Storage__StorageClass *class); // it has a built-in provisioner
bool class_is_sized(const Storage__StorageClass *class); // also a replicated one
bool class_is_replicated(const Storage__StorageClass *class);
// A volume of a built-in provisioner: the folder's name; NULL: another volume.
const char *volume_local_folder(const Core__PersistentVolume *volume);
bool volume_is_sized(const Core__PersistentVolume *volume); // also a replicated one
bool volume_is_replicated(const Core__PersistentVolume *volume);
// Returns true if it is deleted, and no claim holds it any more.
bool volume_is_ending(const Core__PersistentVolume *volume);
Core__VolumeNodeAffinity *volume_affinity_to(arena_t *arena, const Core__Node *node);
// Returns whether earlier data of the claim wait on this node.
bool node_awaits_claim(arena_t *arena, const Core__Node *node,
                       const Core__PersistentVolumeClaim *claim);
// A new one on this node, for this claim. Shares parts with the arguments.
Core__PersistentVolume *volume_new_local(arena_t *arena, const Core__PersistentVolumeClaim *claim,
                                         const Storage__StorageClass *class,
                                         const Core__Node *node);
// The size that the claim asks for.
void volume_set_capacity(arena_t *arena, Core__PersistentVolumeSpec *spec,
                         const Core__PersistentVolumeClaim *claim);

// ---- drivers ------------------------------------------------------------------------------------
// Returns the source of a volume that a CSI driver serves. NULL: another one, also a built-in one.
const Core__CSIPersistentVolumeSource *volume_csi(const Core__PersistentVolume *volume);
// Returns true for a `local` volume whose file system the node must mount from a device.
bool volume_is_on_device(const Core__PersistentVolume *volume);
bool volume_has_driver(const Core__PersistentVolume *volume);  // a CSI driver, NFS, or a device
bool csi_needs_attachment(const Storage__CSIDriverSpec *spec); // NULL: there is no CSIDriver object
// Returns whether an administrator has declared that the node is off. NULL: no.
bool node_is_out_of_service(const Core__Node *node);
// These names are Kubernetes', because sidecars and drivers compute them, too.
const char *csi_hash(arena_t *arena, const char *text); // SHA-256, in hexadecimal
const char *csi_attachment_name(arena_t *arena, const char *driver, const char *handle,
                                const char *node);
// Returns the volume's name in a node's volumesAttached and volumesInUse.
const char *csi_unique_name(arena_t *arena, const char *driver, const char *handle);
// Returns the name of the VolumeAttachment for such a name, or NULL if it has another form.
const char *csi_attachment_of(arena_t *arena, const char *unique_name, const char *node);
// Stores the VolumeAttributesClasses that a claim has, asks for, or is being changed to.
enum { CLAIM_ATTRIBUTE_CLASSES_MAX = 3 };
size_t claim_attribute_classes(const Core__PersistentVolumeClaim *claim, const char *ret_names[]);

// ---- pods ---------------------------------------------------------------------------------------
// The claim behind a volume of a pod, made for the pod alone if it is ephemeral; NULL: none.
const char *pod_claim_name(arena_t *arena, const Core__Pod *pod, const Core__Volume *volume);
// Returns whether a container or an init container mounts the volume, or uses it as a device.
bool pod_mounts_volume(const Core__PodSpec *spec, const Core__Volume *volume);
// Returns why the pod may not use the claim behind this volume, or NULL. The claim of an ephemeral
// volume must have been made for the pod.
const char *pod_claim_conflict(arena_t *arena, const Core__Pod *pod, const Core__Volume *volume,
                               const Core__PersistentVolumeClaim *claim);
bool pod_uses_claim(arena_t *arena, const Core__Pod *pod, const char *claim);
