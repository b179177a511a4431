// kubelet_logs - rotates the logs of containers, and that of containerd. A container's log that
// was deleted is opened again.
//
// While the node has pods, the sizes of their logs are read every ten seconds, more often
// after a rotation, and when the data disk has lost as much space as a log may have. The runtime is
// asked only if a log is too large, or if a log or its link is gone.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/logs/logs.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"
#include "runtime/io/logfile.h"

enum { EVERY_MS = 10 * 1000, SOON_MS = 100, RECENT_S = 30 };
enum { TAG_LARGE, TAG_LOST };

typedef struct {
    bool has_timer;
    int64_t rotated_ms;     // monotonic; 0: never
    int64_t disk_available; // the most since the sizes were read
} kubelet_logs_t;

static void rotate(actor_t *me, const Cri__Container *c) {
    kubelet_t *self = actor_state(me);
    kubelet_logs_t *k = module_state(me, MODULE_LOGS);
    arena_t *arena = actor_arena(me);
    const char *uid = container_label(c, LABEL_POD_UID);
    if (c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING || !c->metadata || !*uid) return;
    const char *dir = pod_log_dir(&self->args, container_label(c, LABEL_POD_NAMESPACE),
                                  container_label(c, LABEL_POD_NAME), uid, arena);
    const char *path =
        arena_printf(arena, "%s/%s/%u.log", dir, c->metadata->name, c->metadata->attempt);
    const bool is_missing = logs_is_missing(path);
    if (!is_missing && !logs_rotate(path, self->args.log_max_bytes, self->args.log_files_max))
        return;
    Cri__ReopenContainerLogRequest reopen = {.base.descriptor =
                                                 &cri__reopen_container_log_request__descriptor,
                                             .container_id = c->id};
    kubelet_ask_runtime(me, &reopen.base, 0);
    if (is_missing) return;
    k->rotated_ms = actor_now_ms(me);
    k->has_timer = true;
    actor_timer(me, module_tag(MODULE_LOGS, 0), SOON_MS);
}

void kubelet_rotate_logs(actor_t *me, const Cri__ListContainersResponse *list) {
    kubelet_t *self = actor_state(me);
    why_t why;
    if (self->args.simulated) return;
    for (size_t i = 0; i < list->n_containers; i++) rotate(me, list->containers[i]);
    if (logfile_turn(arena_printf(actor_arena(me), "%s/containerd.log", self->args.data_dir),
                     self->args.log_max_bytes, &why))
        log_warn(actor_address(me), "%s", why.text);
}

static void on_list(actor_t *me, const message_t *msg, const void *body) {
    kubelet_rotate_logs(me, body);
    if (tag_id(msg->tag) == TAG_LOST) kubelet_link_logs_soon(me);
}

// The log of a container that has ended stays as it is, so only recent files count.
static bool has_large_log(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return logs_has_large(self->args.pod_log_dir, self->args.log_max_bytes,
                          actor_wall_ms(me) / 1000 - RECENT_S);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_logs_t *k = module_state(me, MODULE_LOGS);
    k->has_timer = false;
    k->disk_available = 0;
    const bool has_lost = kubelet_has_lost_log(me);
    if (has_lost || has_large_log(me))
        kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__list_containers_request__descriptor),
                            module_tag(MODULE_LOGS, has_lost ? TAG_LOST : TAG_LARGE));
}

static void settle(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_logs_t *k = module_state(me, MODULE_LOGS);
    if (!imap_len(&self->by_number) || self->args.simulated || self->args.log_max_bytes <= 0)
        return;
    int64_t available = self->pressure.levels[SIGNAL_DISK].available;
    if (k->disk_available - available > self->args.log_max_bytes) on_timer(me, 0);
    if (available > k->disk_available) k->disk_available = available;
    if (k->has_timer) return;
    // The pause doubles from the last rotation on, so a steady log reaches at most twice its size.
    int64_t pause_ms = k->rotated_ms ? actor_now_ms(me) - k->rotated_ms : EVERY_MS;
    k->has_timer = true;
    actor_timer(me, module_tag(MODULE_LOGS, 0),
                pause_ms < SOON_MS    ? SOON_MS
                : pause_ms > EVERY_MS ? EVERY_MS
                                      : pause_ms);
}

const module_t kubelet_logs_module = {.state_size = sizeof(kubelet_logs_t),
                                      .settle = settle,
                                      .on_timer = on_timer,
                                      .replies = {
                                          {&cri__list_containers_response__descriptor, on_list}}};
