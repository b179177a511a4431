// manifest_sync - applies a master's folder of manifests once, and prunes what has left it.
//
// Each object gets the annotation manifests.troupe.io/MASTER. Only an object that has this
// master's annotation, and none of another master, is deleted. An object that the manifests did not
// create gets the annotation troupe.io/existed-before-manifests, and stays. The ConfigMap
// kube-system/manifests-MASTER holds the inventory. It is written before the objects, so an
// interrupted run forgets none. The master keeps its own list in a file, because the inventory may
// come from a backup, or from an earlier machine of the same name. Only a person prunes the objects
// that this list lacks.
#pragma once
#include "actors/machine/admin/admin_api.h"

typedef struct {
    bool is_first;    // since the master's start: an empty folder may be a disk that is not mounted
    bool needs_quiet; // prune only if the folder has `quiet_fingerprint`
    uint64_t quiet_fingerprint;
    const char *own_list; // the path of that file
    // Results. There is a line for each change, and for each file or object that fails.
    text_t report, problems;
    uint64_t pending_fingerprint; // of the folder, if pruning waits until it is quiet; else 0
} manifest_run_t;

// Return the annotation and the field manager of the objects that this master's folder has made.
const char *manifest_sync_annotation(arena_t *arena, const char *node);
const char *manifest_sync_manager(arena_t *arena, const char *node);

// Problems also become events. An error means that the run could not go on at all.
err_t manifest_sync(client_t *client, arena_t *arena, const char *dir, const char *node,
                    manifest_run_t *run, why_t *why) MUST_USE;
