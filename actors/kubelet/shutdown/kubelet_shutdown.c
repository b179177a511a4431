// kubelet_shutdown - stops all containers in order when `troupe node stop` asks for it, or when
// systemd-logind announces a shutdown (shutdown_lock.h).
//
//     RUN/shutdown/wanted ─► ordinary pods end ─► critical pods end ─► RUN/shutdown/done
//
// Each stage also waits until its pods' volumes of drivers are unmounted, since the drivers are
// critical pods. The last one waits for replicated volumes: without the network their unmount would
// hang.
//
// The request is a file, since a worker has no socket for commands. It also outlasts a restart of
// the kubelet. The pods stay in the API, and run again at the next start of Troupe.
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/shutdown/shutdown_lock.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <unistd.h>

enum {
    LOOK_MS = 200,
    KILL_MS = 5000, // after the grace period, until killed containers have ended
    LOCK_SLACK_MS = 3 * KILL_MS,
    LOCK_AGAIN_MS = 10 * 1000, // after the bus was restarted
};
enum { TAG_LOOK, TAG_LOCK };

typedef enum { STAGE_NONE, STAGE_ORDINARY, STAGE_CRITICAL } shutdown_stage_t;

typedef struct {
    int fd; // inotify on the folder
    bool has_fd;
    shutdown_stage_t stage;
    int64_t stage_ends_ms;
    shutdown_lock_t *lock; // NULL: none
} kubelet_shutdown_t;

static const char *run_path(actor_t *me, const char *name) {
    const kubelet_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s/%s", self->args.run_dir, name);
}

static shutdown_stage_t stage_of(const entry_t *e) {
    const record_t *record = e->record && !e->is_static ? e->record : e->own;
    const Core__Pod *pod = record ? RECORD_AS(Core__Pod, record) : NULL;
    return pod && pod->spec && pod_is_never_evicted(pod) ? STAGE_CRITICAL : STAGE_ORDINARY;
}

int64_t kubelet_shutdown_seconds(actor_t *me, const entry_t *e) {
    const kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    if (k->stage == STAGE_NONE || k->stage < stage_of(e)) return 0;
    int64_t left_s = (k->stage_ends_ms - actor_now_ms(me) + 999) / 1000;
    return left_s > 1 ? left_s : 1;
}

bool kubelet_is_in_last_stage(actor_t *me) {
    return ((const kubelet_shutdown_t *)module_state(me, MODULE_SHUTDOWN))->stage == STAGE_CRITICAL;
}

static void begin_stage(actor_t *me, shutdown_stage_t stage) {
    kubelet_t *self = actor_state(me);
    kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    int64_t critical_ms = self->args.shutdown_critical_ms;
    if (critical_ms > self->args.shutdown_ms) critical_ms = self->args.shutdown_ms;
    k->stage = stage;
    k->stage_ends_ms =
        actor_now_ms(me) +
        (stage == STAGE_CRITICAL ? critical_ms : self->args.shutdown_ms - critical_ms);
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) e->dirty = self->stirred = true;
    actor_timer(me, module_tag(MODULE_SHUTDOWN, TAG_LOOK), LOOK_MS);
}

static void end_stage(actor_t *me) {
    const kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    why_t why;
    if (k->stage == STAGE_ORDINARY) {
        begin_stage(me, STAGE_CRITICAL);
        return;
    }
    if (fs_replace_unsynced(run_path(me, KUBELET_SHUTDOWN_DONE), "", 0, 0644, &why))
        log_error(actor_address(me), "%s", why.text);
    if (k->lock) shutdown_lock_release(k->lock);
}

// ---- waiting for the containers -----------------------------------------------------------------
static void check_containers(actor_t *me) {
    const kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    if (k->stage == STAGE_NONE) return;
    if (actor_now_ms(me) < k->stage_ends_ms + KILL_MS) {
        kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__list_containers_request__descriptor),
                            module_tag(MODULE_SHUTDOWN, TAG_LOOK));
        return;
    }
    log_warn(
        actor_address(me),
        "some containers have not ended, or volumes are still mounted; the shutdown continues");
    end_stage(me);
}

static bool is_awaited(actor_t *me, const Cri__Container *c) {
    const kubelet_t *self = actor_state(me);
    const kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    const entry_t *e = NULL;
    for (size_t i = 0; i < c->n_labels; i++)
        if (streq(c->labels[i]->key, LABEL_POD_UID))
            e = map_get(&self->by_uid, c->labels[i]->value);
    return e && stage_of(e) <= k->stage && c->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING;
}

static void on_containers(actor_t *me, const message_t *msg, const void *body) {
    const Cri__ListContainersResponse *list = body;
    if (!((const kubelet_t *)actor_state(me))->is_shutting_down) return;
    bool waits = kubelet_is_unmounting(me) ||
                 (kubelet_is_in_last_stage(me) && kubelet_has_replica_devices(me));
    for (size_t i = 0; i < list->n_containers; i++) waits |= is_awaited(me, list->containers[i]);
    if (waits)
        actor_timer(me, msg->tag, LOOK_MS);
    else
        end_stage(me);
}

// A runtime that is down must not delay the shutdown of a node without containers.
static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    const kubelet_t *self = actor_state(me);
    if (!self->is_shutting_down) return;
    if (is_empty(self->args.socket) && !containerd_has_containers(&self->args))
        end_stage(me);
    else
        actor_timer(me, msg->tag, LOOK_MS);
}

// ---- the request --------------------------------------------------------------------------------
static void begin(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->is_shutting_down) return;
    log_info(actor_address(me), "the node shuts down: all containers are stopped");
    self->is_shutting_down = self->node_dirty = true;
    if (!self->args.simulated) kubelet_end_pod_faults(me); // a frozen pod cannot end by itself
    begin_stage(me, STAGE_ORDINARY);
}

static bool is_requested(actor_t *me) {
    return access(run_path(me, KUBELET_SHUTDOWN_WANTED), F_OK) == 0;
}

static void look_for_request(actor_t *me) {
    if (is_requested(me)) begin(me);
}

static void cancel(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    (void)unlink(run_path(me, KUBELET_SHUTDOWN_DONE));
    if (!self->is_shutting_down) return;
    log_info(actor_address(me), "the shutdown is cancelled: the pods run again");
    self->is_shutting_down = false;
    self->node_dirty = true;
    k->stage = STAGE_NONE;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) e->dirty = self->stirred = true;
}

// ---- systemd-logind -----------------------------------------------------------------------------
static void on_machine_state(actor_t *me, bool is_shutting_down) {
    const kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    if (!is_shutting_down) {
        if (!is_requested(me)) cancel(me);
        return;
    }
    // After `troupe node stop` there is nothing to wait for.
    if (access(run_path(me, KUBELET_SHUTDOWN_DONE), F_OK) == 0) shutdown_lock_release(k->lock);
    begin(me);
}

// Only the Troupe of the default folders belongs to the machine, as with troupe.service.
static void take_lock(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    if (!streq(self->args.run_dir, "/run/troupe") || access("/run/systemd/system", F_OK)) return;
    shutdown_lock_destroy(&k->lock);
    k->lock = shutdown_lock_new(me, self->args.shutdown_ms + LOCK_SLACK_MS, on_machine_state);
}

static void on_timer(actor_t *me, uint64_t id) {
    if (id == TAG_LOOK)
        check_containers(me);
    else if (!((const kubelet_t *)actor_state(me))->is_shutting_down)
        take_lock(me);
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    const kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    if (k->lock && !shutdown_lock_on_fd(k->lock, fd))
        actor_timer(me, module_tag(MODULE_SHUTDOWN, TAG_LOCK), LOCK_AGAIN_MS);
    if (!k->has_fd || fd != k->fd) return;
    char events[4096];
    while (read(fd, events, sizeof events) > 0) {}
    look_for_request(me);
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    if (self->args.simulated) return;
    const char *folder = run_path(me, KUBELET_SHUTDOWN_DIR);
    k->fd = fs_make_dirs(folder, 0700, NULL) ? -1 : inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    k->has_fd = k->fd >= 0 && inotify_add_watch(k->fd, folder, IN_CREATE | IN_MOVED_TO) >= 0;
    if (k->has_fd) {
        actor_watch_fd(me, k->fd, EPOLLIN);
    } else {
        log_warn(actor_address(me), "watch %s: %s; pods get no time to end at a shutdown", folder,
                 strerror(errno));
        close_fdp(&k->fd);
        (void)rmdir(folder); // so that the command does not wait
    }
    look_for_request(me);
    take_lock(me);
}

static void stop(actor_t *me) {
    kubelet_shutdown_t *k = module_state(me, MODULE_SHUTDOWN);
    shutdown_lock_destroy(&k->lock);
    if (!k->has_fd) return;
    actor_unwatch_fd(me, k->fd);
    close_fdp(&k->fd);
}

const module_t kubelet_shutdown_module = {.state_size = sizeof(kubelet_shutdown_t),
                                          .start = start,
                                          .stop = stop,
                                          .on_timer = on_timer,
                                          .replies = {{&cri__list_containers_response__descriptor,
                                                       on_containers}},
                                          .on_failure = on_failure,
                                          .on_fd = on_fd};
