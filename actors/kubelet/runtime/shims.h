// shims - finds the shim processes of a containerd, and kills those whose sandbox is removed.
//
// A shim is the parent of a pod's containers, and it outlives containerd. If containerd is killed
// while it creates a sandbox, the next one removes that sandbox but never ends its shim.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/net/grpc.h"
#include <sys/types.h>

enum { SHIM_ID_MAX = 76 }; // containerd's limit

typedef struct {
    pid_t pid;
    char id[SHIM_ID_MAX + 1]; // the sandbox's
} shim_t;
typedef VEC(shim_t) shim_list_t;

// Returns the sandbox id in the content of /proc/PID/cmdline. NULL: this is no running shim of a
// pod of the containerd at `socket`.
const char *shim_sandbox_id(const char *cmdline, size_t len, const char *socket);
// Adds the shims of the containerd at `socket` to `out`. It reads the name of every process.
// A process in a container is never one of them (own_process.h).
void shims_find(const char *socket, shim_list_t *out);

// A check runs some seconds after its cause, when a shim has had time to exit by itself.
typedef struct {
    actor_t *me;
    grpc_t *grpc;
    char *socket;       // owned; NULL: containerd is not ours, and nothing is checked
    uint64_t timer_tag; // the owner passes this timer on
    map_t deleted;      // ids of the containers that were deleted since the last check
    shim_list_t queue;  // containerd is being asked about the last one
    bool checks_all, is_due;
} shim_sweep_t;

void shim_sweep_init(shim_sweep_t *s, actor_t *me, grpc_t *grpc, const char *socket,
                     uint64_t timer_tag);
void shim_sweep_done(shim_sweep_t *s); // after grpc_destroy
// Schedules a check of the shim with this id. NULL: of all shims, since events may have been lost.
void shim_sweep_add(shim_sweep_t *s, const char *id);
void shim_sweep_on_timer(shim_sweep_t *s);
