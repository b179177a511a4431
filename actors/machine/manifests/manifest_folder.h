// manifest_folder - finds the files of CONFIG/manifests and its subfolders.
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/host/run_reports.h"

#define MANIFEST_FOLDER    "manifests"         // below the configuration folder
#define MANIFEST_OWN_LIST  "manifests-applied" // in the data folder: what this machine has applied
#define MANIFEST_DISK_FILE "manifests-disk"    // there, too: the disks that they were on

typedef struct {
    const char **names; // relative to the folder, sorted
    size_t len;
    const char **places;     // the paths of all folders and manifests, and then NULL
    const char *broken_link; // the path of a link to nothing; NULL: there is none
    uint64_t fingerprint;    // changes when a file comes, goes or is written; never 0
} manifest_folder_t;

// Returns true if the kubelet reads static pods from that folder, so that it must not be applied.
bool manifest_folder_is_static(const topology_t *topology);

// Takes names that end in .yaml, .yml or .json in any case, except hidden ones. It fails if any
// part cannot be listed, so that no file seems deleted. ERR_NOT_FOUND: there is no such folder.
err_t manifest_folder_read(arena_t *arena, const char *dir, manifest_folder_t *ret,
                           why_t *why) MUST_USE;
// Returns true if FILE.skip exists. As in k3s, the file is then neither applied nor pruned.
bool manifest_folder_skips(arena_t *arena, const char *dir, const char *file);
// Returns the folder's fingerprint. 0: there is no folder. A folder that cannot be listed has one
// that no other has.
uint64_t manifest_folder_fingerprint(const char *dir);
