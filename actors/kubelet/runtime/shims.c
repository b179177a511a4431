#include "actors/kubelet/runtime/shims.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/cri.pb-c.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/linux/own_process.h"
#include <dirent.h>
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
    DIR *proc = opendir("/proc");
    if (!proc) return;
    for (const struct dirent *e; (e = readdir(proc));) {
        pid_t pid = (pid_t)strtol(e->d_name, NULL, 10);
        shim_t shim;
        CLEANUP(close_fdp) int process = pid > 0 ? open_shim(pid, socket, &shim) : -1;
        if (process >= 0) vec_push(out, shim);
    }
    closedir(proc);
}

// ---- shims of removed sandboxes -----------------------------------------------------------------
// A sandbox that is being created has only a container. Both must be missing.
//
//     Containers/Get ── not found ─► PodSandboxStatus ── not found ─► SIGKILL
static void ask_container(shim_sweep_t *s);

static const shim_t *current(const shim_sweep_t *s) { return &s->queue.at[s->queue.len - 1]; }

static void go_to_next(shim_sweep_t *s, err_t err) {
    if (err && err != ERR_NOT_FOUND) shim_sweep_add(s, current(s)->id);
    s->queue.len--;
    ask_container(s);
}

static void on_sandbox(void *arg, const grpc_result_t *result) {
    shim_sweep_t *s = arg;
    shim_t now; // the pid may belong to another process by now
    CLEANUP(close_fdp)
    int process = result->err == ERR_NOT_FOUND ? open_shim(current(s)->pid, s->socket, &now) : -1;
    if (process >= 0 && streq(now.id, current(s)->id) &&
        pidfd_send_signal(process, SIGKILL, NULL, 0) == 0)
        log_info(actor_address(s->me), "sandbox %s is removed: killed its shim (pid %d)", now.id,
                 (int)now.pid);
    go_to_next(s, result->err);
}

static void on_container(void *arg, const grpc_result_t *result) {
    shim_sweep_t *s = arg;
    if (result->err != ERR_NOT_FOUND) {
        go_to_next(s, result->err);
        return;
    }
    Cri__PodSandboxStatusRequest request = {.base.descriptor =
                                                &cri__pod_sandbox_status_request__descriptor,
                                            .pod_sandbox_id = current(s)->id};
    (void)grpc_call(s->grpc, "/runtime.v1.RuntimeService/PodSandboxStatus", &request.base,
                    CALL_TIMEOUT_MS, on_sandbox, s);
}

static void ask_container(shim_sweep_t *s) {
    if (!s->queue.len) {
        vec_done(&s->queue);
        return;
    }
    Containerd__GetContainerRequest request = {.base.descriptor =
                                                   &containerd__get_container_request__descriptor,
                                               .id = current(s)->id};
    (void)grpc_call(s->grpc, "/containerd.services.containers.v1.Containers/Get", &request.base,
                    CALL_TIMEOUT_MS, on_container, s);
}

void shim_sweep_on_timer(shim_sweep_t *s) {
    s->is_due = s->queue.len > 0;
    if (s->is_due) {
        actor_timer(s->me, s->timer_tag, DELAY_MS);
        return;
    }
    shims_find(s->socket, &s->queue);
    for (size_t i = s->queue.len; i-- > 0;)
        if (!s->checks_all && !map_get(&s->deleted, s->queue.at[i].id))
            vec_swap_remove(&s->queue, i);
    s->checks_all = false;
    map_done(&s->deleted);
    ask_container(s);
}

void shim_sweep_add(shim_sweep_t *s, const char *id) {
    if (!s->socket) return;
    if (id)
        map_put(&s->deleted, id, s);
    else
        s->checks_all = true;
    if (!s->is_due) actor_timer(s->me, s->timer_tag, DELAY_MS);
    s->is_due = true;
}

void shim_sweep_init(shim_sweep_t *s, actor_t *me, grpc_t *grpc, const char *socket,
                     uint64_t timer_tag) {
    *s = (shim_sweep_t){.me = me, .grpc = grpc, .socket = str_dup(socket), .timer_tag = timer_tag};
}

void shim_sweep_done(shim_sweep_t *s) {
    free(s->socket);
    map_done(&s->deleted);
    vec_done(&s->queue);
}
