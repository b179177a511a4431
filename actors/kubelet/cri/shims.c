#include "actors/kubelet/cri/shims.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/linux/own_process.h"
#include "runtime/linux/proc.h"
#include <signal.h>
#include <sys/pidfd.h>

enum { DELAY_MS = 5000, CALL_TIMEOUT_MS = 10 * 1000 };

// ---- processes ----------------------------------------------------------------------------------
const char *shim_sandbox_id(const char *cmdline, size_t len, const char *socket) {
    const char *id = NULL, *before = "";
    bool is_of_pods = false, is_ours = false;
    if (!len || cmdline[len - 1]) return NULL;
    for (const char *arg = cmdline; arg < cmdline + len; arg += strlen(arg) + 1) {
        if (streq(before, "-id")) id = arg;
        is_of_pods |= streq(before, "-namespace") && streq(arg, "k8s.io");
        is_ours |= streq(before, "-address") && streq(arg, socket);
        before = arg;
    }
    // containerd also runs the program for a moment, to start a shim and to clean up after one.
    bool is_command = streq(before, "start") || streq(before, "delete");
    return is_of_pods && is_ours && !is_command && id && strlen(id) <= SHIM_ID_MAX ? id : NULL;
}

// Returns a descriptor of the process, or -1. The name is read first, since that costs least.
static int open_shim(pid_t pid, const char *socket, shim_t *ret_shim) {
    char path[64], name[32];
    snprintf(path, sizeof path, "/proc/%d/comm", (int)pid);
    if (!fs_read_start(path, name, sizeof name) || !has_prefix(name, "containerd-shim")) return -1;
    CLEANUP(close_fdp) int process = own_process_open(pid, NULL);
    CLEANUP(text_done) text_t cmdline = TEXT_HEAP;
    if (process < 0 || !own_process_is_of_caller(process) ||
        own_process_arguments(process, &cmdline))
        return -1;
    const char *id = shim_sandbox_id(cmdline.at, cmdline.len, socket);
    if (!id) return -1;
    ret_shim->pid = pid;
    snprintf(ret_shim->id, sizeof ret_shim->id, "%s", id);
    return x_steal_fd(&process);
}

void shims_find(const char *socket, shim_list_t *out) {
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        shim_t shim;
        CLEANUP(close_fdp) int process = open_shim(pid, socket, &shim);
        if (process >= 0) vec_push(out, shim);
    }
}

// The path is PREFIX/kubepods/…/podUID/ID. A container may add levels below its own.
size_t shim_container_id(const char *cgroups, const char **ret_id) {
    enum { ID_DIGITS = 64 };
    for (const char *at = strstr(cgroups, "/kubepods/"); at; at = strchr(at + 1, '/')) {
        *ret_id = at + 1;
        if (strspn(*ret_id, "0123456789abcdef") == ID_DIGITS) return ID_DIGITS;
    }
    return 0;
}

static bool is_shim(const shim_list_t *shims, pid_t pid) {
    for (size_t i = 0; i < shims->len; i++)
        if (shims->at[i].pid == pid) return true;
    return false;
}

bool shims_find_children(const shim_list_t *shims, shim_children_t *out) {
    if (!shims->len) return false;
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    if (!walk.folder) return false;
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        char path[64], text[4096];
        const char *id;
        proc_stat_t stat;
        if (!proc_stat_read(pid, &stat) || !is_shim(shims, stat.parent)) continue;
        shim_child_t child = {.shim = stat.parent};
        snprintf(path, sizeof path, "/proc/%d/cgroup", (int)pid);
        if (!fs_read_start(path, text, sizeof text)) continue;
        const size_t len = shim_container_id(text, &id);
        if (!len) continue;
        memcpy(child.id, id, len);
        vec_push(out, child);
    }
    return true;
}

// ---- shims of stopped sandboxes -----------------------------------------------------------------
// A shim stays while it has a container. Otherwise containerd is asked for its first sandbox. One
// that is being created has only a container, so both must be missing.
//
//     PodSandboxStatus ── not found ─► Containers/Get ── not found ─► SIGKILL
//            └── not ready ───────────────────────────────────────────────┘
static void ask_sandbox(shim_sweep_t *s);

static const shim_t *current(const shim_sweep_t *s) { return &s->queue.at[s->queue.len - 1]; }

static void go_to_next(shim_sweep_t *s, err_t err) {
    if (err && err != ERR_NOT_FOUND) shim_sweep_schedule(s);
    s->queue.len--;
    ask_sandbox(s);
}

// It does not rely on the groups that the runtime's actor remembers.
static void drop_shims_with_children(shim_list_t *shims) {
    shim_children_t children = {0};
    if (!shims_find_children(shims, &children)) shims->len = 0;
    for (size_t i = 0; i < children.len; i++)
        for (size_t k = shims->len; k-- > 0;)
            if (shims->at[k].pid == children.at[i].shim) vec_swap_remove(shims, k);
    vec_done(&children);
}

static void kill_current(shim_sweep_t *s) {
    if (s->is_pod_joining) return shim_sweep_schedule(s);
    shim_t now; // the pid may belong to another process by now
    CLEANUP(close_fdp) int process = open_shim(current(s)->pid, s->socket, &now);
    if (process >= 0 && streq(now.id, current(s)->id) &&
        pidfd_send_signal(process, SIGKILL, NULL, 0) == 0)
        log_info(actor_address(s->me), "sandbox %s has ended: killed its shim (pid %d)", now.id,
                 (int)now.pid);
}

static void on_container(void *arg, const grpc_result_t *result) {
    if (result->err == ERR_NOT_FOUND) kill_current(arg);
    go_to_next(arg, result->err);
}

static bool is_stopped(arena_t *arena, const grpc_result_t *result) {
    void *reply;
    if (result->err || msg_unpack(arena, &cri__pod_sandbox_status_response__descriptor,
                                  result->body, &reply, NULL))
        return false;
    const Cri__PodSandboxStatus *status = ((const Cri__PodSandboxStatusResponse *)reply)->status;
    return status && status->state == CRI__POD_SANDBOX_STATE__SANDBOX_NOTREADY;
}

static void on_sandbox(void *arg, const grpc_result_t *result) {
    shim_sweep_t *s = arg;
    if (is_stopped(actor_arena(s->me), result)) kill_current(s);
    if (result->err != ERR_NOT_FOUND) return go_to_next(s, result->err);
    Containerd__GetContainerRequest request = {.base.descriptor =
                                                   &containerd__get_container_request__descriptor,
                                               .id = current(s)->id};
    (void)grpc_call(s->grpc, "/containerd.services.containers.v1.Containers/Get", &request.base,
                    CALL_TIMEOUT_MS, on_container, s);
}

static void ask_sandbox(shim_sweep_t *s) {
    if (!s->queue.len) {
        vec_done(&s->queue);
        return;
    }
    Cri__PodSandboxStatusRequest request = {.base.descriptor =
                                                &cri__pod_sandbox_status_request__descriptor,
                                            .pod_sandbox_id = current(s)->id};
    (void)grpc_call(s->grpc, "/runtime.v1.RuntimeService/PodSandboxStatus", &request.base,
                    CALL_TIMEOUT_MS, on_sandbox, s);
}

void shim_sweep_on_timer(shim_sweep_t *s, bool is_pod_joining) {
    s->is_due = s->queue.len > 0;
    if (s->is_due) {
        actor_timer(s->me, s->timer_tag, DELAY_MS);
        return;
    }
    s->is_pod_joining = is_pod_joining;
    shims_find(s->socket, &s->queue);
    drop_shims_with_children(&s->queue);
    ask_sandbox(s);
}

void shim_sweep_schedule(shim_sweep_t *s) {
    if (!s->socket) return;
    if (!s->is_due) actor_timer(s->me, s->timer_tag, DELAY_MS);
    s->is_due = true;
}

void shim_sweep_init(shim_sweep_t *s, actor_t *me, grpc_t *grpc, const char *socket,
                     uint64_t timer_tag) {
    *s = (shim_sweep_t){.me = me, .grpc = grpc, .socket = str_dup(socket), .timer_tag = timer_tag};
}

void shim_sweep_done(shim_sweep_t *s) {
    free(s->socket);
    vec_done(&s->queue);
}
