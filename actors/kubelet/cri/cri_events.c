// cri_events - sends containerd's events to the kubelet, with the last output of deleted
// containers.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/cri/unrecorded_runs.h"
#include "actors/kubelet/logs/logs.h"
#include "cri/containerd_events.pb-c.h"
#include "cri/containerd_subscribe.pb-c.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/format/rfc3339.h"
#include <fcntl.h>
#include <unistd.h>

enum { EVENTS_AGAIN_MS = 100 };

// A deleted container whose output has a rest: its log is asked for, then the end is told.
typedef struct {
    actor_t *me;
    char *id;
    uint32_t exit_code;
    text_t rest[OUTPUTS];
} deleted_t;

static void tell_change(actor_t *me, Node__ContainerChange__What what, const char *id,
                        uint32_t exit_code) {
    Node__ContainerChange change = {.base.descriptor = &node__container_change__descriptor,
                                    .what = what,
                                    .id = id,
                                    .exit_code = (int32_t)exit_code};
    cri_report(me, &change.base);
}

// ---- the rest of a container's output ---------------------------------------------------------
static void deleted_free(deleted_t *d) {
    for (int i = 0; i < OUTPUTS; i++) text_done(&d->rest[i]);
    free(d->id);
    free(d);
}

static void append_to_log(actor_t *me, const deleted_t *d, const char *path) {
    static const char *const names[OUTPUTS] = {"stdout", "stderr"};
    char seconds[TIME_TEXT_MAX];
    int64_t now_ms = actor_wall_ms(me);
    rfc3339_of_ms(now_ms, seconds);
    const char *time = arena_printf(actor_arena(me), "%.19s.%03dZ", seconds, (int)(now_ms % 1000));
    text_t lines = TEXT_HEAP;
    for (int i = 0; i < OUTPUTS; i++) outputs_log_lines(names[i], &d->rest[i], time, &lines);
    int fd = is_empty(path) ? -1 : logs_open(path, O_WRONLY | O_APPEND);
    if (fd < 0 || write(fd, lines.at, lines.len) != (ssize_t)lines.len)
        log_warn(actor_address(me), "the end of the log of container %s is lost", d->id);
    close_fdp(&fd);
    text_done(&lines);
}

static void on_deleted_status(void *arg, const grpc_result_t *result) {
    deleted_t *d = arg;
    actor_t *me = d->me;
    runtime_t *self = actor_state(me);
    void *unpacked;
    const char *path = NULL;
    if (!result->err && !msg_unpack(actor_arena(me), &cri__container_status_response__descriptor,
                                    result->body, &unpacked, NULL)) {
        const Cri__ContainerStatus *status =
            ((const Cri__ContainerStatusResponse *)unpacked)->status;
        if (status) path = status->log_path;
    }
    append_to_log(me, d, path);
    Node__ContainerChange change = {
        .base.descriptor = &node__container_change__descriptor,
        .what = NODE__CONTAINER_CHANGE__WHAT__DELETED,
        .id = d->id,
        .exit_code = (int32_t)d->exit_code,
        .stdout = {d->rest[OUTPUT_STDOUT].len, (uint8_t *)d->rest[OUTPUT_STDOUT].at},
        .stderr = {d->rest[OUTPUT_STDERR].len, (uint8_t *)d->rest[OUTPUT_STDERR].at}};
    cri_report(me, &change.base);
    imap_remove(&self->deleted, (uint64_t)(uintptr_t)d);
    deleted_free(d);
}

static void on_task_deleted(actor_t *me, const char *id, uint32_t exit_code) {
    runtime_t *self = actor_state(me);
    deleted_t *d = NEW(deleted_t);
    *d = (deleted_t){.me = me, .exit_code = exit_code, .rest = {TEXT_HEAP, TEXT_HEAP}};
    if (!outputs_take(&self->outputs, id, d->rest)) {
        tell_change(me, NODE__CONTAINER_CHANGE__WHAT__DELETED, id, exit_code);
        deleted_free(d);
        return;
    }
    d->id = str_dup(id);
    imap_put(&self->deleted, (uint64_t)(uintptr_t)d, d);
    Cri__ContainerStatusRequest request = {.base.descriptor =
                                               &cri__container_status_request__descriptor,
                                           .container_id = d->id};
    (void)grpc_call(self->grpc, "/runtime.v1.RuntimeService/ContainerStatus", &request.base,
                    CALL_TIMEOUT_MS, on_deleted_status, d);
}

// ---- containerd's events ----------------------------------------------------------------------
static void on_event(void *arg, bytes_t packed) {
    actor_t *me = arg;
    arena_t *arena = actor_arena(me);
    void *unpacked;
    if (msg_unpack(arena, &containerd__envelope__descriptor, packed, &unpacked, NULL)) return;
    const Containerd__Envelope *envelope = unpacked;
    if (!envelope->event) return;
    bytes_t value = {envelope->event->value.data, envelope->event->value.len};
    const char *topic = envelope->topic;
    if (streq(topic, "/tasks/exit") &&
        !msg_unpack(arena, &containerd__task_exit__descriptor, value, &unpacked, NULL)) {
        const Containerd__TaskExit *exit = unpacked;
        // An exec inside a container has an id of its own.
        if (!streq(exit->id, exit->container_id)) return;
        runtime_t *self = actor_state(me);
        unrecorded_runs_keep_exit(self->args->data_dir, self->args->run_dir, exit->container_id,
                                  exit->pid, exit->exit_status);
        shim_groups_remove(&self->shim_groups, exit->container_id);
        outputs_widen(&self->outputs, exit->container_id);
        unloaded_on_exit(&self->unloaded, exit->container_id, exit->exit_status);
        tell_change(me, NODE__CONTAINER_CHANGE__WHAT__EXITED, exit->container_id,
                    exit->exit_status);
    } else if (streq(topic, "/tasks/delete") &&
               !msg_unpack(arena, &containerd__task_delete__descriptor, value, &unpacked, NULL)) {
        const Containerd__TaskDelete *gone = unpacked;
        if (is_empty(gone->id) || streq(gone->id, gone->container_id))
            on_task_deleted(me, gone->container_id, gone->exit_status);
    } else if (streq(topic, "/tasks/oom") &&
               !msg_unpack(arena, &containerd__task_oom__descriptor, value, &unpacked, NULL)) {
        tell_change(me, NODE__CONTAINER_CHANGE__WHAT__OUT_OF_MEMORY,
                    ((const Containerd__TaskOOM *)unpacked)->container_id, 0);
    } else if (streq(topic, "/containers/delete") &&
               !msg_unpack(arena, &containerd__container_delete__descriptor, value, &unpacked,
                           NULL)) {
        const char *id = ((const Containerd__ContainerDelete *)unpacked)->id;
        tell_change(me, NODE__CONTAINER_CHANGE__WHAT__DELETED, id, 0);
        shim_sweep_schedule(&((runtime_t *)actor_state(me))->shims);
    } else if (streq(topic, "/snapshot/commit")) {
        layer_sync_schedule(&((runtime_t *)actor_state(me))->layers);
    }
}

static void on_events_end(void *arg, const grpc_result_t *result) {
    actor_t *me = arg;
    const runtime_t *self = actor_state(me);
    // The connection's end is met with a new session; anything else: see resubscribe.
    if (grpc_is_connected(self->grpc)) actor_timer(me, TAG_EVENTS, EVENTS_AGAIN_MS);
}

void cri_events_subscribe(actor_t *me) {
    runtime_t *self = actor_state(me);
    static const char *filters[] = {"namespace==k8s.io,topic==\"/tasks/exit\"",
                                    "namespace==k8s.io,topic==\"/tasks/delete\"",
                                    "namespace==k8s.io,topic==\"/tasks/oom\"",
                                    "namespace==k8s.io,topic==\"/containers/delete\"",
                                    "namespace==k8s.io,topic==\"/snapshot/commit\""};
    Containerd__SubscribeRequest request = {.base.descriptor =
                                                &containerd__subscribe_request__descriptor,
                                            .n_filters = LENGTH_OF(filters),
                                            .filters = filters};
    (void)grpc_open(self->grpc, "/containerd.services.events.v1.Events/Subscribe", &request.base, 0,
                    on_event, on_events_end, me);
    unloaded_reset(&self->unloaded);
    shim_sweep_schedule(&self->shims);
}

void cri_events_done(actor_t *me) {
    runtime_t *self = actor_state(me);
    size_t at = 0;
    uint64_t key;
    void *value;
    while (imap_next(&self->deleted, &at, &key, &value)) deleted_free(value);
    imap_done(&self->deleted);
}
