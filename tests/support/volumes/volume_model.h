// volume_model - the folders, fences and backups of simulated nodes, for kubelet_args_t.sim_step.
//
// The data of a folder are one number, which each write of the pod raises. One pod at a time writes
// to all volumes. It waits while a folder of its node is fenced or missing, as a real kubelet makes
// it.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "runtime/base/map.h"

typedef struct {
    arena_t arena;
    rng_t rng;
    double failure_chance; // for each step
    map_t folders;         // "NODE/FOLDER"
    map_t pods;            // those that run, by UID
    const char *volumes[2];
    int64_t confirmed;      // the last write
    const char *locked_pod; // its before-backup has run, and its after-backup has not; or NULL
    int64_t copied[2];      // the data in the last copy of each volume
    int64_t files, copies, switches;
    const char *broken; // the first promise that was broken, or NULL
} volume_model_t;

void volume_model_init(volume_model_t *m, uint64_t seed);
void volume_model_done(volume_model_t *m);
kubelet_args_t volume_model_kubelet(volume_model_t *m);
// Ends the pods of a node, as the crash of its simulated process does.
void volume_model_crash(volume_model_t *m, const char *node);
void volume_model_add(volume_model_t *m, const char *node, const char *folder);
// Lets each running pod write, if it can. Returns true if one has.
bool volume_model_write(volume_model_t *m);
// Returns a fence or a lock that is left, or NULL.
const char *volume_model_leftover(volume_model_t *m);
