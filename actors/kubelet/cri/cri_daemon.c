// cri_daemon - starts or adopts the process of containerd, and starts it again when it exits.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/cri/unrecorded_runs.h"
#include "actors/kubelet/network/cni_cache.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/io/disk_reserve.h"
#include <signal.h>
#include <sys/epoll.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

enum { START_DELAY_MAX_MS = 5000, EXPIRY_AGAIN_MS = 60 * 1000 };
enum { RELOAD_CHECK_MS = 2000, RELOAD_DELAY_MAX_MS = 600 * 1000 };
static const backoff_t start_backoff = {.first_ms = START_DELAY_FIRST_MS,
                                        .max_ms = START_DELAY_MAX_MS};

void cri_daemon_restart(actor_t *me, const char *reason) {
    runtime_t *self = actor_state(me);
    if (self->is_restarting || self->pidfd < 0) return;
    log_info(actor_address(me), "%s: it is restarted", reason);
    (void)pidfd_send_signal(self->pidfd, SIGTERM, NULL, 0);
    self->is_restarting = true;
}

// A restart may not help, so each further one waits twice as long.
void cri_daemon_reload(actor_t *me) {
    static const backoff_t backoff = {.first_ms = START_DELAY_MAX_MS,
                                      .max_ms = RELOAD_DELAY_MAX_MS};
    runtime_t *self = actor_state(me);
    const int64_t ran_ms = actor_now_ms(me) - self->started_ms;
    if (self->pidfd < 0 || !unloaded_count(&self->unloaded)) return;
    actor_timer(me, TAG_RELOAD, RELOAD_CHECK_MS);
    if (self->is_restarting || ran_ms < self->reload_delay_ms ||
        !unloaded_has_room(&self->unloaded))
        return;
    self->reload_delay_ms = backoff_next_ms(backoff, self->reload_delay_ms);
    cri_daemon_restart(me, "containerd has not loaded all containers");
}

err_t cri_daemon_apply_pulls(actor_t *me, pull_settings_t *ret_pulls, why_t *why) {
    const runtime_t *self = actor_state(me);
    const registries_local_t local = {.port = registry_port(self->registry),
                                      .authorization = registry_authorization(self->registry)};
    return pull_settings_apply(actor_arena(me), self->args, &local,
                               pull_source_hides_folder(&self->sources), ret_pulls, why);
}

err_t cri_daemon_update_pulls(actor_t *me, why_t *why) {
    runtime_t *self = actor_state(me);
    pull_settings_t pulls;
    if (!self->registry) return ERR_OK; // containerd is not ours
    if (cri_daemon_apply_pulls(me, &pulls, why)) return ERR_INVALID;
    if (self->pidfd < 0 || !containerd_is_outdated(self->args, &self->machine, &pulls))
        return ERR_OK;
    cri_daemon_restart(me, "the settings of containerd have changed");
    return why_set(why, ERR_UNAVAILABLE, "containerd is being restarted");
}

static void adopt(actor_t *me, pid_t pid) {
    runtime_t *self = actor_state(me);
    self->pid = pid;
    self->started_ms = actor_now_ms(me);
    self->pidfd = pidfd_open(pid, 0);
    if (self->pidfd >= 0)
        actor_watch_fd(me, self->pidfd, EPOLLIN);
    else
        actor_timer(me, TAG_START, START_DELAY_FIRST_MS);
}

void cri_daemon_expire_damaged(actor_t *me) {
    const runtime_t *self = actor_state(me);
    int64_t wait_ms;
    const char *folder = containerd_repair_oldest(&self->repair, me, &wait_ms);
    if (!folder) return;
    actor_timer(me, TAG_EXPIRY, wait_ms > 0 ? wait_ms : EXPIRY_AGAIN_MS);
    Node__HostRemove remove = {.base.descriptor = &node__host_remove__descriptor,
                               .n_paths = 1,
                               .paths = &folder};
    if (wait_ms <= 0)
        actor_ask(me, arena_printf(actor_arena(me), "host/%s", actor_name(me)), &remove.base,
                  EXPIRY_AGAIN_MS, TAG_EXPIRY);
}

void cri_daemon_start(actor_t *me) {
    runtime_t *self = actor_state(me);
    why_t why;
    pull_settings_t pulls;
    if (cri_daemon_apply_pulls(me, &pulls, &why))
        log_error(actor_address(me), "%s; no image is pulled until this is corrected", why.text);
    actor_timer(me, TAG_EXPIRY, START_DELAY_MAX_MS);
    pid_t pid = containerd_find(self->args);
    map_done(&self->starts.unrecorded);
    unrecorded_runs_find(self->args->data_dir, self->args->run_dir, !pid, &self->starts.unrecorded);
    if (pid) {
        log_info(actor_address(me), "containerd (pid %d) is running: adopted", (int)pid);
        adopt(me, pid);
        (void)cri_daemon_update_pulls(me, &why);
        return;
    }
    size_t damaged = cni_cache_repair(CNI_CACHE_DIR);
    if (damaged)
        log_warn(actor_address(me), "deleted %zu damaged files in " CNI_CACHE_DIR, damaged);
    disk_reserve_give_part(self->args->data_dir); // containerd writes the status of each container
    containerd_repair_before_start(&self->repair, me);
    if (containerd_start(self->args, &self->machine, &pulls, &pid, &why)) {
        if (!streq(or_empty(self->message), why.text)) log_error(actor_address(me), "%s", why.text);
        containerd_repair_done(&self->repair); // its reason is that of an earlier run
        cri_report_state(me, false, false, why.text);
        self->start_delay_ms = backoff_next_ms(start_backoff, self->start_delay_ms);
        actor_timer(me, TAG_START, self->start_delay_ms);
        return;
    }
    log_info(actor_address(me), "containerd started (pid %d, %s)", (int)pid,
             containerd_oci_runtime(self->args, &self->machine));
    adopt(me, pid);
}

void cri_daemon_on_exit(actor_t *me) {
    runtime_t *self = actor_state(me);
    siginfo_t info = {0};
    (void)waitid(P_PID, (id_t)self->pid, &info,
                 WEXITED | WNOHANG); // not our child when it was adopted
    actor_unwatch_fd(me, self->pidfd);
    close(self->pidfd);
    self->pidfd = -1;
    self->pid = 0;
    if (!self->is_restarting)
        log_warn(actor_address(me), "containerd exited; containers continue; restart in %lld ms",
                 (long long)self->start_delay_ms);
    self->is_restarting = self->needs_restart = false;
    containerd_repair_on_exit(&self->repair, me, actor_now_ms(me) - self->started_ms);
    (void)containerd_repair_is_due(&self->repair, me);
    cri_report_state(me, false, false, "container runtime is down");
    actor_timer(me, TAG_START, self->start_delay_ms);
    self->start_delay_ms = backoff_next_ms(start_backoff, self->start_delay_ms);
}
