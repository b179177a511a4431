// volume_restore - gives the data in a folder to a claim, on a person's order.
//
// The folder first becomes one that waits for the claim. If the claim has a folder on this node,
// that goes to the trash, and the data take its place. After a kill between these two steps the
// kubelet does the last one.
#pragma once
#include "actors/kubelet/volumes/volume_folders.h"
#include <limits.h>

typedef struct {
    bool is_in_place;     // false: the data wait for a new volume of the claim
    const char *replaced; // the name in the trash of the claim's former data; NULL: it had none
    char replica[NAME_MAX + 1]; // the folder, if the claim is replicated and has the data; or ""
} volume_restored_t;

typedef struct {
    const char *namespace_, *claim;
    const char *namespace_uid; // NULL or "": that of the namespace's volumes on this node
    bool is_typed;             // a person has named the claim: its present volume may have any UID
    const char *present_uid;   // only that claim's data may be replaced; "": none; NULL: any
} volume_target_t;

// Refuses data that a claim has or that a pod or process uses, a claim of the other class, and one
// of a namespace whose UID differs or is not known.
err_t volume_restore(volume_folders_t *all, volume_folder_t *folder, volume_target_t target,
                     volume_restored_t *ret, why_t *why) MUST_USE;
// Returns the folder in which data of this origin are the claim's volume or wait for it, or NULL.
volume_folder_t *volume_restore_find(const volume_folders_t *all, volume_target_t target,
                                     const char *origin);
// Returns the result of the volume_restore that has made this folder the claim's volume.
volume_restored_t volume_restore_result(const volume_folder_t *folder);
