// unloaded - answers CRI's calls for the containers that containerd has and its CRI has not loaded.
//
// At its start containerd writes the status of each container again. If that fails, as on a full
// disk, CRI leaves the container out until the next start, while its task goes on. So the rule is:
// a container exists as long as containerd's database has it. Callers see it listed, with the
// state of its task, and can stop and remove it. Only one whose record cannot be read, as above
// 16 MiB, stays unlisted. So the lists are no proof that a container has ended (pod_remains.c).
//
// These containers are searched once for each connection:
//
//     ids of the database and of the statuses ──► ContainerStatus ── not found ──► record ──► task
//
// After that, the events of tasks keep their state current. An exited task stays until its
// container is removed, so a new actor finds the exit code.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "cri/cri.pb-c.h"
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"
#include "runtime/net/grpc.h"

enum { UNLOADED_ID_LEN_MAX = 76 }; // containerd's limit

typedef struct unloaded_container unloaded_container_t;

typedef struct {
    actor_t *me;
    grpc_t *grpc;
    const kubelet_args_t *args;
    char *statuses;            // CRI's folder of containers on the disk; owned
    grpc_done_fn *on_searched; // gets `me`; after an error the next search goes on
    map_t containers;          // by id; during a search also those that it has not examined
    uint64_t call;             // The running search has this call; 0: none runs.
    size_t unreadable;         // counts those that are not loaded, and missing in `containers`
    bool has_ids, is_searched;
} unloaded_t;

// A stop or a removal that is in progress.
typedef struct {
    unloaded_t *unloaded;
    char *id; // the caller frees it
    int64_t grace_ms;
    char deleted[UNLOADED_ID_LEN_MAX + 1]; // the container that a removal is deleting
    grpc_done_fn *done;
    void *arg;
} unloaded_call_t;

void unloaded_search(unloaded_t *u); // does nothing while a search runs
// Drops the result, because containerd or the stream of its events has changed.
void unloaded_reset(unloaded_t *u);
void unloaded_done(unloaded_t *u); // after grpc_destroy
void unloaded_on_exit(unloaded_t *u, const char *id, uint32_t exit_code);
size_t unloaded_count(const unloaded_t *u);  // is 0 until the search has ended
bool unloaded_has_room(const unloaded_t *u); // a new containerd could write the statuses

// Returns the answer to ContainerStatus in the actor's arena. It is empty for other containers.
bytes_t unloaded_status(const unloaded_t *u, const char *id);
// Returns CRI's answer with the containers added that pass `filter`, which may be NULL.
bytes_t unloaded_add_to_list(const unloaded_t *u, const Cri__ContainerFilter *filter, bytes_t list);
// Sends the stop signal, and SIGKILL after the grace period. Calls `done` when the task has exited.
void unloaded_stop(unloaded_call_t *stop);
// Deletes the container with the call's id, or those of that sandbox. `done` may be called at once.
void unloaded_remove(unloaded_call_t *call);
