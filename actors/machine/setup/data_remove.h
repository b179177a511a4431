// data_remove - deletes what a cluster has stored in a data folder.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct {
    bool keeps_data; // a disk for the store, the keys or containerd stays mounted
    bool deletes_volumes;
} data_reset_t;

#define DATA_VOLUMES "volumes"   // holds local-path volumes, below the data folder
#define DATA_ASIDE   "set-aside" // see machine_aside.h

// Unmounts what lies below the data folder and the run folder, which may be links. The user's disks
// for volumes, backups and images stay.
err_t data_unmount(const char *data, const char *run, data_reset_t scope, size_t *ret_count,
                   why_t *why) MUST_USE;
// Unmounts the sub-paths of the folder's pods, also in a copy of it. Call it when their containers
// have ended: deleting or moving the folder would delete the files of volumes through these mounts.
err_t data_unmount_subpaths(const char *data, why_t *why) MUST_USE;
// The logs of the pods in DATA/pods, which are in a folder of their own: LOGS/NAMESPACE_NAME_UID.
void data_remove_logs(const char *data, const char *logs);
// Deletes the files that Troupe has made, except the images, the volumes and the backups. A mount
// point in them stays, and is an error.
err_t data_remove(const char *data, why_t *why) MUST_USE;
// Returns true for an entry of the data folder with a store, keys or settings.
bool data_is_of_cluster(const char *name);
// Adds the names of the other files that are left after data_remove, separated by commas.
void data_list_others(const char *data, text_t *out);
// Adds a line for each folder whose data data_remove cannot reach: a link to another place, or a
// mount point. Call it before data_unmount.
void data_list_outside(const char *data, text_t *out);
size_t data_count_volumes(const char *data);
size_t data_count_trash(const char *data); // deleted volumes
// Also deletes the trash.
err_t data_remove_volumes(const char *data, why_t *why) MUST_USE;
