// host_data - finds what applications keep on a machine outside its volumes: host paths, and
// imported images. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// A kubelet lists in this annotation of its Node the whole names of the images in its images
// folder, with commas between them.
#define HOST_DATA_IMAGES_KEY  "troupe.io/imported-images"
// With a file of this name in that folder, it lists none.
#define HOST_DATA_NO_BACKUP   ".nobackup"
// The name of the images' repository, and their name in the catalog.
#define HOST_DATA_IMAGES      "imported-images"
// On a Namespace: the paths and images that opt out of backups, with commas between them. On a
// PersistentVolume: the mounts inside it that do.
#define HOST_DATA_WITHOUT_KEY "troupe.io/backup-without"

// Returns false for a device or socket, and for what the system, the runtime and network plugins
// make again. `type` is that of a hostPath, and may be NULL.
bool host_data_may_be_at(const char *path, const char *type);
// Compares the texts, and follows no link.
bool host_data_is_within(const char *path, const char *folder);
// Returns the folder of a `hostPath` or `local` volume, or nullptr.
const char *host_data_path_of(const Core__PersistentVolume *volume);
// Returns what a container mounts of the volume at `top`, as far as its spec shows that.
const char *host_data_mounted_path(arena_t *arena, const char *top, const Core__VolumeMount *mount);
// Returns the master whose images a backup copies, or nullptr if no master lists any. It is the one
// with the most, so a new master's folder does not count until it is complete.
const Core__Node *host_data_images_node(const ProtobufCMessage *const *nodes, size_t len);
