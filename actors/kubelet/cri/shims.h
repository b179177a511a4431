// shims - finds the shim processes of a containerd, and kills those that have no pod any more.
//
// A shim is the parent of the containers of some pods, and it outlives containerd. If containerd is
// killed while it creates a sandbox, the next one removes that sandbox but never ends its shim. A
// shim also stays if it has a task of an interrupted start that containerd has forgotten.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/vec.h"
#include "runtime/net/grpc.h"
#include <sys/types.h>

enum { SHIM_ID_MAX = 76 }; // containerd's limit

typedef struct {
    pid_t pid;
    char id[SHIM_ID_MAX + 1]; // that of its first sandbox, which may be gone
} shim_t;
typedef VEC(shim_t) shim_list_t;

// Returns the sandbox id in the content of /proc/PID/cmdline. NULL: this is no running shim of a
// pod of the containerd at `socket`.
const char *shim_sandbox_id(const char *cmdline, size_t len, const char *socket);
// Adds the shims of the containerd at `socket` to `out`. It reads the name of every process.
// A process in a container is never one of them (own_process.h).
void shims_find(const char *socket, shim_list_t *out);

typedef struct {
    pid_t shim;
    char id[SHIM_ID_MAX + 1];
} shim_child_t;
typedef VEC(shim_child_t) shim_children_t;

// Returns the length of the container's id in the content of /proc/PID/cgroup, or 0.
size_t shim_container_id(const char *cgroups, const char **ret_id);
// Adds the containers and sandboxes whose first process is a child of one of these shims. Returns
// false if it has read no process.
bool shims_find_children(const shim_list_t *shims, shim_children_t *out);

// A check runs some seconds after its cause, when a shim has had time to exit by itself.
typedef struct {
    actor_t *me;
    grpc_t *grpc;
    char *socket;       // owned; NULL: containerd is not ours, and nothing is checked
    uint64_t timer_tag; // the owner passes this timer on
    shim_list_t queue;  // containerd is being asked about the last one
    bool is_due, is_pod_joining;
} shim_sweep_t;

void shim_sweep_init(shim_sweep_t *s, actor_t *me, grpc_t *grpc, const char *socket,
                     uint64_t timer_tag);
void shim_sweep_done(shim_sweep_t *s); // after grpc_destroy
void shim_sweep_schedule(shim_sweep_t *s);
// `is_pod_joining`: a sandbox is being created, perhaps in the shim of one that has just stopped.
void shim_sweep_on_timer(shim_sweep_t *s, bool is_pod_joining);
