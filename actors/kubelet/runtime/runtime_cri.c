// runtime_cri - runtime/NODE on a real machine: CRI's messages go on to containerd as they are, and
// its answers back; events of tasks become ContainerChange for the kubelet; probes are done here
// too.
//
// containerd itself: found running and adopted, or started; started again when it dies.
#include "actors/kubelet/images/image_check.h"
#include "actors/kubelet/images/image_gate.h"
#include "actors/kubelet/images/pull_source.h"
#include "actors/kubelet/plugins/address_leases.h"
#include "actors/kubelet/runtime/call_queue.h"
#include "actors/kubelet/runtime/cni_cache.h"
#include "actors/kubelet/runtime/cni_plugin.h"
#include "actors/kubelet/runtime/containerd.h"
#include "actors/kubelet/runtime/containerd_repair.h"
#include "actors/kubelet/runtime/layer_sync.h"
#include "actors/kubelet/runtime/logs.h"
#include "actors/kubelet/runtime/master_images.h"
#include "actors/kubelet/runtime/outputs.h"
#include "actors/kubelet/runtime/probe.h"
#include "actors/kubelet/runtime/registry.h"
#include "actors/kubelet/runtime/shims.h"
#include "actors/kubelet/runtime/unpacker.h"
#include "actors/kubelet/stats/operations.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/containerd_events.pb-c.h"
#include "cri/containerd_snapshots.pb-c.h"
#include "cri/containerd_subscribe.pb-c.h"
#include "cri/containerd_tasks.pb-c.h"
#include "cri/cri.pb-c.h"
#include "cri/google.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/format/rfc3339.h"
#include "runtime/net/grpc.h"
#include <fcntl.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

// Starting pods is bound by the kernel and the shims: more than four at once only wait for each
// other (measured: 8.8 pods/s with 2, 10.2 with 4, 9.8 with 24 at a time).
enum {
    HEAVY_MAX = 4,
    BUSY_MAX_MS = 10 * 1000, // a start or stop that takes longer may hang in a volume
    PULLS_MAX = 3,
    // All containers of a pod share a shim, which stops one after the other: 100 stops at once
    // would time out. One that waits for a grace period needs the processor only until its signal
    // is sent, so it counts for this long.
    STOPS_MAX = 4,
    STOP_BUSY_MS = 250,
    DIRECT_CALLS_MAX = 64, // those of this actor itself, which wait in no queue
    CALLS_RESERVE = 256,
    STATUS_SOON_MS = 100, // while it is not ready
    STATUS_SOON_MAX_MS = 2000,
    STATUS_LATER_MS = 30 * 1000,
    START_DELAY_FIRST_MS = 100,
    START_DELAY_MAX_MS = 5000,
    EVENTS_AGAIN_MS = 100,
    CALL_TIMEOUT_MS = 10 * 1000,
    HUNG_CALLS = 4, // so many calls for its state in a row have timed out
    EXEC_OUTPUT_MAX_BYTES = 10 << 10, // what Kubernetes keeps of a probe's output
    PROBES_MAX = 2048,
    PROBES_RESERVE = 128,
    REPAIR_AGAIN_MS = 5000,
    EXPIRY_AGAIN_MS = 60 * 1000,
};
enum {
    TAG_GRPC = 1,
    TAG_REGISTRY,
    TAG_START,
    TAG_STATUS,
    TAG_EVENTS,
    TAG_TELL,
    TAG_UNPACK,
    TAG_SHIMS,
    TAG_SYNC,
    TAG_SYNC_CHILD,
    TAG_REPAIR,
    TAG_EXPIRY,
    TAG_GATE,
    TAG_PROBE = 1 << 16,
    TAG_CALL = 1ll << 40 // + the call's number
};

// ---- what is passed on ------------------------------------------------------------------------
typedef enum { CALL_LIGHT, CALL_HEAVY, CALL_PULL, CALL_STOP, CALL_CLASSES } call_class_t;
typedef struct {
    const ProtobufCMessageDescriptor *request, *response;
    const char *path;
    call_class_t class;
    const char *operation; // its label in metrics; NULL: it is not counted
} route_t;
#define CRI(service, name, request, class)                                             \
    {                                                                                  \
        &cri__##request##_request__descriptor, &cri__##request##_response__descriptor, \
            "/runtime.v1." service "/" name, class, #request                           \
    }
#define TASKS(name, request, response)                                         \
    {                                                                          \
        &containerd__##request##_request__descriptor, &response##__descriptor, \
            "/containerd.services.tasks.v1.Tasks/" name, CALL_LIGHT            \
    }
static const route_t routes[] = {
    CRI("RuntimeService", "Version", version, CALL_LIGHT),
    CRI("RuntimeService", "Status", status, CALL_LIGHT),
    CRI("RuntimeService", "RunPodSandbox", run_pod_sandbox, CALL_HEAVY),
    CRI("RuntimeService", "StopPodSandbox", stop_pod_sandbox, CALL_LIGHT),
    CRI("RuntimeService", "RemovePodSandbox", remove_pod_sandbox, CALL_LIGHT),
    CRI("RuntimeService", "PodSandboxStatus", pod_sandbox_status, CALL_LIGHT),
    CRI("RuntimeService", "ListPodSandbox", list_pod_sandbox, CALL_LIGHT),
    CRI("RuntimeService", "CreateContainer", create_container, CALL_HEAVY),
    CRI("RuntimeService", "StartContainer", start_container, CALL_HEAVY),
    CRI("RuntimeService", "StopContainer", stop_container, CALL_STOP),
    CRI("RuntimeService", "RemoveContainer", remove_container, CALL_LIGHT),
    CRI("RuntimeService", "ListContainers", list_containers, CALL_LIGHT),
    CRI("RuntimeService", "ContainerStatus", container_status, CALL_LIGHT),
    CRI("RuntimeService", "UpdateContainerResources", update_container_resources, CALL_LIGHT),
    CRI("RuntimeService", "ExecSync", exec_sync, CALL_LIGHT),
    CRI("RuntimeService", "Attach", attach, CALL_LIGHT),
    CRI("RuntimeService", "ReopenContainerLog", reopen_container_log, CALL_LIGHT),
    CRI("RuntimeService", "ContainerStats", container_stats, CALL_LIGHT),
    CRI("RuntimeService", "ListContainerStats", list_container_stats, CALL_LIGHT),
    CRI("ImageService", "ListImages", list_images, CALL_LIGHT),
    CRI("ImageService", "ImageStatus", image_status, CALL_LIGHT),
    CRI("ImageService", "PullImage", pull_image, CALL_PULL),
    CRI("ImageService", "RemoveImage", remove_image, CALL_LIGHT),
    {&containerd__get_container_request__descriptor,
     &containerd__get_container_response__descriptor,
     "/containerd.services.containers.v1.Containers/Get", CALL_LIGHT},
    {&containerd__usage_request__descriptor, &containerd__usage_response__descriptor,
     "/containerd.services.snapshots.v1.Snapshots/Usage", CALL_LIGHT},
    TASKS("Get", get, containerd__get_response),
    TASKS("Exec", exec_process, google__empty),
    TASKS("Start", start, containerd__start_response),
    TASKS("Wait", wait, containerd__wait_response),
    TASKS("Kill", kill, google__empty),
    TASKS("ResizePty", resize_pty, google__empty),
    {&containerd__close_iorequest__descriptor, &google__empty__descriptor,
     "/containerd.services.tasks.v1.Tasks/CloseIO", CALL_LIGHT},
    TASKS("DeleteProcess", delete_process, containerd__delete_response),
};
static const size_t class_max[CALL_CLASSES] = {[CALL_LIGHT] = GRPC_CALLS_MAX,
                                               [CALL_HEAVY] = HEAVY_MAX,
                                               [CALL_PULL] = PULLS_MAX,
                                               [CALL_STOP] = STOPS_MAX};

static const route_t *route_of(const char *type) {
    for (size_t i = 0; i < LENGTH_OF(routes); i++)
        if (streq(routes[i].request->name, type)) return &routes[i];
    return NULL;
}

static bool is_removal(const route_t *route) {
    return route->request == &cri__remove_container_request__descriptor ||
           route->request == &cri__remove_pod_sandbox_request__descriptor;
}

// ---- state ------------------------------------------------------------------------------------
typedef struct {
    actor_t *me;
    const route_t *route;
    caller_t *caller;
    char *namespace_name;
    blob_t *request; // until it is sent; that of a pod for an image's status, until its answer
    uint64_t number;
    int64_t began_us;
    pull_source_t source;
    uint64_t source_mark;
    image_check_t check;
    bool counts; // towards the limit of its class
} call_t;

// A deleted container whose output has a rest: its log is asked for, then the end is told.
typedef struct {
    actor_t *me;
    char *id;
    uint32_t exit_code;
    text_t rest[OUTPUTS];
} deleted_t;

typedef struct {
    probe_t probe;
    caller_t *caller;
    char *namespace_name;
    uint64_t id;
} probing_t;

typedef struct {
    const kubelet_args_t *args;
    char *kubelet; // who is told
    containerd_probe_t machine;
    pid_t pid; // containerd's; 0: none, or not ours to look after
    int pidfd; // -1: none
    int64_t start_delay_ms, status_delay_ms;
    bool is_restarting; // it has got SIGTERM
    bool needs_restart; // when no call is in progress
    int timeouts; // calls for its state, in a row
    grpc_t *grpc;
    registry_t *registry;
    master_images_t master_images;
    pull_sources_t sources;
    image_gate_t gate;
    bool has_sandbox_image; // a sandbox has started on this containerd, so the next pulls nothing
    unpacker_t unpacker;
    shim_sweep_t shims;
    address_leases_t leases;
    layer_sync_t layers;
    containerd_repair_t repair;
    int64_t started_ms; // when containerd was started or adopted
    bool has_refused;   // this containerd has refused a request that a sound one answers
    call_queue_t queue[CALL_CLASSES];
    shares_t call_shares, probe_shares; // by namespace
    imap_t calls; // call_t by number: under way
    uint64_t call_next;
    imap_t probes; // probing_t by fd
    uint64_t probe_next;
    outputs_t outputs;
    char *state_dir;          // containerd's
    imap_t deleted;           // deleted_t by address
    Node__RuntimeState state; // as last told; strings owned
    char *name, *version, *message, *range;
    uint64_t session;
    operation_counts_t operations[LENGTH_OF(routes)];
} runtime_t;

// ---- telling ----------------------------------------------------------------------------------
static void tell(actor_t *me, const ProtobufCMessage *body) {
    const runtime_t *self = actor_state(me);
    actor_ask(me, self->kubelet, body, RUNTIME_HEARD_TIMEOUT_MS, TAG_TELL);
}

static void tell_state(actor_t *me, bool ready, bool network_ready, const char *message) {
    runtime_t *self = actor_state(me);
    if (ready) containerd_repair_done(&self->repair);
    if (self->repair.reason) message = self->repair.reason;
    bool same = self->state.base.descriptor && self->state.ready == ready &&
                self->state.network_ready == network_ready &&
                self->state.session == self->session && streq(or_empty(self->message), message);
    if (same) return;
    char *kept = str_dup(message);
    free(self->message);
    self->message = kept;
    self->state = (Node__RuntimeState){.base.descriptor = &node__runtime_state__descriptor,
                                       .ready = ready,
                                       .network_ready = network_ready,
                                       .name = or_empty(self->name),
                                       .version = or_empty(self->version),
                                       .message = kept,
                                       .session = self->session};
    tell(me, &self->state.base);
}

static void on_heard(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == TAG_GATE) image_gate_on_stored(&((runtime_t *)actor_state(me))->gate, ERR_OK, "");
}

static void tell_again(actor_t *me) {
    runtime_t *self = actor_state(me);
    self->session++;
    tell_state(me, self->state.ready, self->state.network_ready, or_empty(self->message));
}

static void tell_change(actor_t *me, Node__ContainerChange__What what, const char *id,
                        uint32_t exit_code) {
    Node__ContainerChange change = {.base.descriptor = &node__container_change__descriptor,
                                    .what = what,
                                    .id = id,
                                    .exit_code = (int32_t)exit_code};
    tell(me, &change.base);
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
    tell(me, &change.base);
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
        outputs_widen(&((runtime_t *)actor_state(me))->outputs, exit->container_id);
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
        shim_sweep_add(&((runtime_t *)actor_state(me))->shims, id);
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

static void subscribe(actor_t *me) {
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
    shim_sweep_add(&self->shims, NULL);
}

// ---- its state --------------------------------------------------------------------------------
#define HANGS      "containerd hangs: it has not answered for 10 s"
#define LOST_FILES "files of containerd were deleted"

// Containers do not depend on containerd, so one that hangs is replaced.
static void count_timeout(actor_t *me, err_t err) {
    runtime_t *self = actor_state(me);
    self->timeouts = err == ERR_TIMEOUT ? self->timeouts + 1 : 0;
    if (self->timeouts) tell_state(me, false, false, HANGS);
    if (self->timeouts < HUNG_CALLS || self->pidfd < 0) return;
    log_warn(actor_address(me), "containerd (pid %d) has not answered for %d s: it is killed",
             (int)self->pid, HUNG_CALLS * CALL_TIMEOUT_MS / 1000);
    (void)pidfd_send_signal(self->pidfd, SIGKILL, NULL, 0);
    self->timeouts = 0;
}

static void restart_containerd(actor_t *me, const char *reason);

// A containerd that cannot open a database may go on running, and even report that it is ready.
static void try_repair(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (containerd_repair_is_due(&self->repair, me))
        restart_containerd(me, "containerd cannot read its state");
    else if (self->repair.is_damaged)
        actor_timer(me, TAG_REPAIR, REPAIR_AGAIN_MS);
    if (self->repair.is_damaged || !self->state.ready)
        tell_state(me, false, false, "container runtime is down");
}

static void on_refusal(actor_t *me, const char *error) {
    runtime_t *self = actor_state(me);
    if (self->pidfd < 0) return; // it is not ours, or has exited
    containerd_repair_on_error(&self->repair, me, error);
    try_repair(me);
}

// An existing containerd and a CNI plugin of the user have a network of their own.
static bool has_own_network(const runtime_t *self) {
    return is_empty(self->args->socket) && !self->machine.has_cni_plugin;
}

static void repair_leases(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (has_own_network(self))
        address_leases_repair(&self->leases, self->args->run_dir, CONTAINERD_TASKS);
}

static void repair_lost_files(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (self->pidfd < 0 || self->repair.is_damaged) return;
    if (containerd_has_lost_files(self->args) || containerd_repair_find_lost_layers(&self->repair, me))
        return restart_containerd(me, LOST_FILES);
    repair_leases(me);
    char *network CLEANUP(free_charp) = cni_path(self->args);
    why_t why;
    if (self->range && !self->machine.has_cni_plugin && fs_is_missing(network) &&
        cni_write(self->args, self->range, &why))
        log_warn(actor_address(me), "%s", why.text);
}

static void on_status(void *arg, const grpc_result_t *result) {
    actor_t *me = arg;
    runtime_t *self = actor_state(me);
    bool ready = false, network = false;
    count_timeout(me, result->err);
    const char *message = result->err == ERR_TIMEOUT ? HANGS : result->message;
    void *unpacked;
    if (!result->err && !msg_unpack(actor_arena(me), &cri__status_response__descriptor,
                                    result->body, &unpacked, NULL)) {
        const Cri__RuntimeStatus *status = ((const Cri__StatusResponse *)unpacked)->status;
        for (size_t i = 0; status && i < status->n_conditions; i++) {
            const Cri__RuntimeCondition *c = status->conditions[i];
            if (streq(c->type, "RuntimeReady")) ready = c->status;
            if (streq(c->type, "NetworkReady")) network = c->status;
            if (!c->status) message = c->message;
        }
    }
    if (ready && !network && self->machine.has_cni_plugin)
        message = arena_printf(actor_arena(me),
                               "podNetwork is none: install a CNI plugin, which writes its "
                               "configuration to " CNI_PLUGIN_CONF_DIR " (%s)",
                               or_empty(message));
    if (ready) repair_lost_files(me);
    ready &= !self->repair.is_damaged;
    if (!ready || !self->layers.is_checking) // else on_layers_checked asks again
        tell_state(me, ready, network && !self->is_restarting, or_empty(message));
    self->status_delay_ms = self->status_delay_ms * 2 < STATUS_SOON_MAX_MS
                                ? self->status_delay_ms * 2
                                : STATUS_SOON_MAX_MS;
    actor_timer(me, TAG_STATUS, ready && network ? STATUS_LATER_MS : self->status_delay_ms);
}

static void ask_status(actor_t *me) {
    runtime_t *self = actor_state(me);
    Cri__StatusRequest request = {.base.descriptor = &cri__status_request__descriptor};
    if (grpc_is_connected(self->grpc))
        (void)grpc_call(self->grpc, "/runtime.v1.RuntimeService/Status", &request.base,
                        CALL_TIMEOUT_MS, on_status, me);
}

// The stream of events ended and its connection did not: the state that follows names a new
// session, so that everybody looks again.
static void resubscribe(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (!grpc_is_connected(self->grpc)) return;
    self->session++;
    subscribe(me);
    layer_sync_schedule(&self->layers);
    ask_status(me);
}

static void on_version(void *arg, const grpc_result_t *result) {
    actor_t *me = arg;
    runtime_t *self = actor_state(me);
    void *unpacked;
    count_timeout(me, result->err);
    if (result->err || msg_unpack(actor_arena(me), &cri__version_response__descriptor, result->body,
                                  &unpacked, NULL)) {
        if (result->err == ERR_UNHANDLED && !self->has_refused) on_refusal(me, result->message);
        self->has_refused |= result->err == ERR_UNHANDLED;
        // CRI comes up a little after the socket does.
        actor_timer(me, TAG_STATUS, self->status_delay_ms);
        return;
    }
    const Cri__VersionResponse *v = unpacked;
    free(self->name);
    free(self->version);
    self->name = str_dup(v->runtime_name);
    self->version = str_dup(v->runtime_version);
    ask_status(me);
}

static void ask_version(actor_t *me) {
    runtime_t *self = actor_state(me);
    Cri__VersionRequest request = {.base.descriptor = &cri__version_request__descriptor,
                                   .version = "v1"};
    (void)grpc_call(self->grpc, "/runtime.v1.RuntimeService/Version", &request.base,
                    CALL_TIMEOUT_MS, on_version, me);
}

// ---- the gRPC client's loop is this actor's ---------------------------------------------------
static void loop_watch(void *arg, int fd, uint32_t events) { actor_watch_fd(arg, fd, events); }
static void loop_unwatch(void *arg, int fd) { actor_unwatch_fd(arg, fd); }
static int64_t loop_now(void *arg) { return actor_now_ms(arg); }
static void loop_timer(void *arg, int64_t delay_ms) {
    if (delay_ms < 0)
        actor_timer_cancel(arg, TAG_GRPC);
    else
        actor_timer(arg, TAG_GRPC, delay_ms);
}
static void loop_connection(void *arg, bool connected) {
    actor_t *me = arg;
    runtime_t *self = actor_state(me);
    if (!connected) {
        tell_state(me, false, false, "container runtime is down");
        return;
    }
    self->session++;
    self->status_delay_ms = STATUS_SOON_MS;
    self->start_delay_ms = START_DELAY_FIRST_MS;
    actor_timer_cancel(me, TAG_EVENTS);
    // Subscribe first: what changes from here on is told, what was before is found by looking.
    subscribe(me);
    self->has_refused = self->has_sandbox_image = false;
    layer_sync_check(&self->layers);
    ask_version(me);
    outputs_open_all(&self->outputs, self->state_dir);
}

// ---- calls of others --------------------------------------------------------------------------
static void begin(actor_t *me, call_t *call);

static void call_done(call_t **call_p) {
    call_t *call = *call_p;
    if (call->caller) caller_drop(&call->caller);
    blob_unref(&call->request);
    image_check_done(&call->check);
    free(call->namespace_name);
    free(call);
    *call_p = NULL;
}

static void begin_next(actor_t *me, call_class_t class);

static void on_looked_up(void *arg, bool is_found) {
    call_t *call = arg;
    call->source = is_found ? PULL_SOURCE_FOLDER : PULL_SOURCE_REGISTRY;
    begin_next(call->me, CALL_PULL);
}

static void find_source(actor_t *me, call_t *call) {
    runtime_t *self = actor_state(me);
    void *unpacked;
    const Cri__ImageSpec *spec =
        msg_unpack(actor_arena(me), call->route->request, blob_bytes(call->request), &unpacked, NULL)
            ? NULL
            : ((const Cri__PullImageRequest *)unpacked)->image;
    const char *image = spec ? or_empty(spec->image) : "";
    if (registry_has(self->registry, image))
        call->source = PULL_SOURCE_FOLDER;
    else if (master_images_look_up(&self->master_images, image, on_looked_up, call))
        call->source = PULL_SOURCE_ASKED;
    else
        call->source = PULL_SOURCE_REGISTRY;
}

static err_t apply_pull_settings(actor_t *me, pull_settings_t *ret_pulls, why_t *why) {
    const runtime_t *self = actor_state(me);
    return pull_settings_apply(actor_arena(me), self->args, registry_port(self->registry),
                               pull_source_hides_folder(&self->sources), ret_pulls, why);
}

static bool is_sandbox_start(const call_t *call) {
    return call->route->request == &cri__run_pod_sandbox_request__descriptor;
}

// A pull must not go on after an error: it might fetch another image of the same name.
static err_t begin_source(actor_t *me, call_t *call, why_t *why) {
    runtime_t *self = actor_state(me);
    pull_settings_t pulls;
    if (self->registry && is_sandbox_start(call) && !self->has_sandbox_image)
        call->source = PULL_SOURCE_FOLDER;
    call->source_mark = pull_source_begin(&self->sources, call->source);
    err_t err = call->source == PULL_SOURCE_NONE ? ERR_OK : apply_pull_settings(me, &pulls, why);
    return call->route->class == CALL_PULL ? err : ERR_OK;
}

// Returns whether the images folder may have hidden the error of a registry.
static bool end_source(actor_t *me, const call_t *call, const grpc_result_t *result) {
    runtime_t *self = actor_state(me);
    bool was_hidden = pull_source_hides_folder(&self->sources);
    bool was_mixed = pull_source_end(&self->sources, call->source, call->source_mark);
    pull_settings_t pulls;
    why_t why;
    if (is_sandbox_start(call) && (!result->err || strstr(result->message, "sandbox image")))
        self->has_sandbox_image = !result->err;
    if (was_hidden != pull_source_hides_folder(&self->sources) && apply_pull_settings(me, &pulls, &why))
        log_debug(actor_address(me), "%s", why.text); // the next pull repeats it
    return was_mixed && result->err == ERR_NOT_FOUND;
}

// Pulls wait while an archive is being unpacked, since it may have their image.
static void begin_next(actor_t *me, call_class_t class) {
    runtime_t *self = actor_state(me);
    if (class == CALL_PULL && child_is_running(&self->unpacker.child)) return;
    if ((class == CALL_PULL || class == CALL_HEAVY) && self->layers.is_checking) return;
    call_queue_t *queue = &self->queue[class];
    for (size_t i = 0; class == CALL_PULL && i < queue->waiting.len; i++) {
        call_t *call = queue->waiting.at[i].call;
        if (call->source == PULL_SOURCE_UNKNOWN) find_source(me, call);
    }
    for (const waiting_call_t *next; (next = call_queue_next(queue, &self->call_shares));) {
        call_t *call = next->call;
        if (!pull_source_can_begin(&self->sources, call->source)) return;
        call_queue_begin(queue, next, &self->call_shares);
        begin(me, call);
    }
}

static void on_layers_checked(actor_t *me, const char *error) {
    const runtime_t *self = actor_state(me);
    if (error || self->repair.is_damaged) on_refusal(me, or_empty(error));
    if (self->name) ask_status(me);
    begin_next(me, CALL_PULL);
    begin_next(me, CALL_HEAVY);
}

// The call no longer counts: the next one of its class may begin.
static void make_room(actor_t *me, call_t *call) {
    runtime_t *self = actor_state(me);
    call_class_t class = call->route->class;
    if (!call->counts) return;
    call->counts = false;
    assert(self->queue[class].used_places > 0);
    self->queue[class].used_places--;
    begin_next(me, class);
}

// A start that is cancelled halfway can leave a task that CRI has no record of. containerd then
// refuses to remove the container and its sandbox. The task is killed and deleted here, so that
// the caller's next attempt succeeds.
static void on_task_call_ended(void *arg, const grpc_result_t *result) {
    if (result->err && result->err != ERR_NOT_FOUND)
        log_debug(actor_address(arg), "delete a leftover task: %s", result->message);
}

static void delete_leftover_task(actor_t *me, const route_t *route, const char *error) {
    static const char before_id[] = "cannot delete running task ";
    const runtime_t *self = actor_state(me);
    const char *found = is_removal(route) ? strstr(error, before_id) : NULL;
    if (!found) return;
    found += strlen(before_id);
    const char *id = arena_strndup(actor_arena(me), found, strspn(found, "0123456789abcdef"));
    log_info(actor_address(me), "container %s: deleting the task of an interrupted start", id);
    Containerd__KillRequest kill = {.base.descriptor = &containerd__kill_request__descriptor,
                                    .container_id = id,
                                    .signal = SIGKILL,
                                    .all = true};
    // Without an exec id this message is the same as DeleteTaskRequest. If the task has not exited
    // yet, the call fails, and the next removal repeats it.
    Containerd__DeleteProcessRequest delete = {.base.descriptor =
                                                   &containerd__delete_process_request__descriptor,
                                               .container_id = id};
    (void)grpc_call(self->grpc, "/containerd.services.tasks.v1.Tasks/Kill", &kill.base,
                    CALL_TIMEOUT_MS, on_task_call_ended, me);
    (void)grpc_call(self->grpc, "/containerd.services.tasks.v1.Tasks/Delete", &delete.base,
                    CALL_TIMEOUT_MS, on_task_call_ended, me);
}

static void restart_containerd(actor_t *me, const char *reason) {
    runtime_t *self = actor_state(me);
    if (self->is_restarting || self->pidfd < 0) return;
    log_info(actor_address(me), "%s: it is restarted", reason);
    (void)pidfd_send_signal(self->pidfd, SIGTERM, NULL, 0);
    self->is_restarting = true;
}

static bool is_image_of_pod(const call_t *call) {
    return call->route->request == &cri__image_status_request__descriptor &&
           has_prefix(caller_address(call->caller), "pod/");
}

// Cuts the output of a probe or hook, so that its exit code fits into a message.
static void reply_to_exec(actor_t *me, call_t *call, bytes_t body) {
    void *unpacked;
    why_t why;
    err_t err = msg_unpack(actor_arena(me), call->route->response, body, &unpacked, &why);
    if (err) return caller_fail(me, &call->caller, err, why.text);
    Cri__ExecSyncResponse *reply = unpacked;
    if (reply->stdout.len > EXEC_OUTPUT_MAX_BYTES) reply->stdout.len = EXEC_OUTPUT_MAX_BYTES;
    if (reply->stderr.len > EXEC_OUTPUT_MAX_BYTES) reply->stderr.len = EXEC_OUTPUT_MAX_BYTES;
    caller_reply(me, &call->caller, &reply->base);
}

static void record_leases(actor_t *me, const route_t *route, bytes_t body) {
    runtime_t *self = actor_state(me);
    void *reply;
    if (route->request == &cri__pod_sandbox_status_request__descriptor && has_own_network(self) &&
        !msg_unpack(actor_arena(me), route->response, body, &reply, NULL))
        address_leases_add(&self->leases, ((const Cri__PodSandboxStatusResponse *)reply)->status);
}

static void on_answer(void *arg, const grpc_result_t *result) {
    call_t *call = arg;
    actor_t *me = call->me;
    runtime_t *self = actor_state(me);
    imap_remove(&self->calls, call->number);
    operation_count(&self->operations[call->route - routes], actor_now_us(me) - call->began_us,
                    result->err);
    if (call->route->class == CALL_PULL) image_gate_end_pull(&self->gate, call, result);
    if (end_source(me, call, result)) {
        caller_fail(me, &call->caller, ERR_UNAVAILABLE, "the pull must be repeated to get its error");
    } else if (result->err) {
        delete_leftover_task(me, call->route, result->message);
        // After a removal that has failed halfway, containerd 1.6 fails all further ones this way.
        self->needs_restart |= is_removal(call->route) && result->err == ERR_NOT_FOUND &&
                               strstr(result->message, "get container info: ");
        // containerd answers so while it loads its containers. That is no fault of the request.
        bool is_starting = streq(result->message, "server is not initialized yet");
        caller_fail(me, &call->caller, is_starting ? ERR_UNAVAILABLE : result->err,
                    result->message);
    } else if (is_image_of_pod(call) &&
               !image_gate_admit(&self->gate, blob_bytes(call->request), result->body)) {
        // The pod pulls the image, so the registry checks its credentials.
        caller_reply(me, &call->caller, msg_new(actor_arena(me), call->route->response));
    } else if (call->route->request == &cri__exec_sync_request__descriptor) {
        reply_to_exec(me, call, result->body);
    } else {
        record_leases(me, call->route, result->body);
        blob_t *body = blob_from(result->body.at, result->body.len);
        caller_reply_blob(me, &call->caller, call->route->response, body);
        blob_unref(&body);
    }
    if (call->route->class != CALL_LIGHT) actor_timer_cancel(me, TAG_CALL + call->number);
    call_queue_end(&self->queue[call->route->class], call->namespace_name, &self->call_shares);
    make_room(me, call);
    // The end also frees a share of its namespace, or the folder's registry for a pull.
    for (call_class_t class = 0; class < CALL_CLASSES; class ++) begin_next(me, class);
    call_done(&call);
    if (self->needs_restart && !imap_len(&self->calls))
        restart_containerd(me, "containerd cannot finish the removal of a container");
}

// The second reading end of a container's output lives from before its start until it is removed.
static void mind_outputs(actor_t *me, const route_t *route, bytes_t request) {
    runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    void *unpacked;
    bool starts = route->request == &cri__start_container_request__descriptor,
         removes = route->request == &cri__remove_container_request__descriptor;
    if ((!starts && !removes) || msg_unpack(arena, route->request, request, &unpacked, NULL))
        return;
    if (starts)
        outputs_open(&self->outputs, self->state_dir,
                     ((const Cri__StartContainerRequest *)unpacked)->container_id);
    else
        outputs_close(&self->outputs,
                      ((const Cri__RemoveContainerRequest *)unpacked)->container_id);
}

static bool waits_for_grace(actor_t *me, const call_t *call) {
    void *stop;
    return call->route->class == CALL_STOP &&
           !msg_unpack(actor_arena(me), call->route->request, blob_bytes(call->request), &stop,
                       NULL) &&
           ((const Cri__StopContainerRequest *)stop)->timeout > 0;
}

static void send_call(call_t *call) {
    actor_t *me = call->me;
    const runtime_t *self = actor_state(me);
    int64_t deadline_ms = caller_deadline_ms(call->caller);
    int64_t timeout_ms = deadline_ms ? deadline_ms - actor_now_ms(me) : CALL_TIMEOUT_MS;
    mind_outputs(me, call->route, blob_bytes(call->request));
    if (is_sandbox_start(call)) repair_leases(me);
    bool is_pull = call->route->class == CALL_PULL;
    call->check = (image_check_t){.grpc = self->grpc, .on_checked = on_answer, .arg = call};
    (void)grpc_send(self->grpc, call->route->path, blob_bytes(call->request),
                    timeout_ms < 1 ? 1 : timeout_ms, NULL,
                    is_pull ? image_check_on_pulled : on_answer,
                    is_pull ? (void *)&call->check : call);
    if (!is_image_of_pod(call)) blob_unref(&call->request);
}

static void on_pull_ready(void *call, const grpc_result_t *result) {
    if (result->err)
        on_answer(call, result);
    else
        send_call(call);
}

static void begin(actor_t *me, call_t *call) {
    runtime_t *self = actor_state(me);
    call->counts = true;
    call->number = ++self->call_next;
    imap_put(&self->calls, call->number, call);
    call->began_us = actor_now_us(me);
    if (waits_for_grace(me, call))
        actor_timer(me, TAG_CALL + call->number, STOP_BUSY_MS);
    else if (call->route->class == CALL_HEAVY || call->route->class == CALL_STOP)
        actor_timer(me, TAG_CALL + call->number, BUSY_MAX_MS);
    why_t why;
    if (begin_source(me, call, &why))
        return on_answer(call, &(grpc_result_t){.err = ERR_INVALID, .message = why.text});
    void *pull;
    if (call->route->class != CALL_PULL)
        send_call(call);
    else if (msg_unpack(actor_arena(me), call->route->request, blob_bytes(call->request), &pull, &why))
        on_answer(call, &(grpc_result_t){.err = ERR_INVALID, .message = why.text});
    else
        image_gate_begin_pull(&self->gate, pull, on_pull_ready, call);
}

// Applies registries.yaml. ERR_UNAVAILABLE: containerd must be restarted for it, which has begun.
static err_t update_pull_settings(actor_t *me, why_t *why) {
    runtime_t *self = actor_state(me);
    pull_settings_t pulls;
    if (!self->registry) return ERR_OK; // containerd is not ours
    if (apply_pull_settings(me, &pulls, why)) return ERR_INVALID;
    if (self->pidfd < 0 || !containerd_is_outdated(self->args, &self->machine, &pulls))
        return ERR_OK;
    restart_containerd(me, "the settings of containerd have changed");
    return why_set(why, ERR_UNAVAILABLE, "containerd is being restarted");
}

static void on_cri(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const route_t *route = route_of(msg->type);
    assert(route);
    why_t why;
    err_t err = route->class == CALL_PULL ? update_pull_settings(me, &why) : ERR_OK;
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    call_t *call = NEW(call_t);
    *call = (call_t){.me = me,
                     .route = route,
                     .caller = actor_keep_caller(me, msg),
                     .namespace_name = pod_address_namespace(msg->from),
                     .request = blob_ref(msg->body)};
    if (!call_queue_add(&self->queue[route->class], call, call->namespace_name)) {
        caller_fail(me, &call->caller, ERR_OVERLOADED,
                    "too many calls of the container runtime are waiting");
        return call_done(&call);
    }
    if (route->class == CALL_PULL && self->registry) {
        call->source = PULL_SOURCE_UNKNOWN;
        (void)unpacker_run(&self->unpacker, me);
    }
    begin_next(me, route->class);
}

// ---- the images folder --------------------------------------------------------------------------
static void on_find_in_folder(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const char *image = ((const Node__FindInFolder *)body)->image;
    if (!self->registry)
        actor_fail(me, msg, ERR_NOT_FOUND, "this node has no images folder");
    else if (unpacker_run(&self->unpacker, me))
        actor_fail(me, msg, ERR_UNAVAILABLE, "an archive is being unpacked");
    else if (registry_has(self->registry, image))
        actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
    else
        master_images_find(&self->master_images, msg, image);
}

static void on_read_image(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const Node__ImagePart *part =
        self->registry ? registry_read(self->registry, actor_arena(me), body) : NULL;
    if (self->registry && !part) (void)unpacker_run(&self->unpacker, me); // for the next attempt
    if (part)
        actor_reply(me, msg, &part->base);
    else
        actor_fail(me, msg, ERR_NOT_FOUND, "not in the images folder");
}

static void on_image_part(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    master_images_on_outcome(&self->master_images, msg->tag, body, ERR_OK);
    if (self->registry) actor_timer(me, TAG_REGISTRY, 0);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    if (msg->tag == TAG_EXPIRY) return; // its timer repeats it
    if (msg->tag == TAG_GATE) {
        const Actor__Failure *failure = body;
        image_gate_on_stored(&self->gate, (err_t)failure->err, failure->why);
        return;
    }
    if (msg->tag < MASTER_IMAGES_TAG) {
        actor_timer(me, TAG_TELL, RUNTIME_TELL_AGAIN_MS);
        return;
    }
    master_images_on_outcome(&self->master_images, msg->tag, NULL,
                             (err_t)((const Actor__Failure *)body)->err);
    actor_timer(me, TAG_REGISTRY, 0);
}

// Returns whether the event was the unpacker's.
static bool unpack_on(actor_t *me, child_state_t state) {
    runtime_t *self = actor_state(me);
    if (state == CHILD_DONE) {
        unpacker_on_child_done(&self->unpacker, me);
        if (!unpacker_run(&self->unpacker, me)) begin_next(me, CALL_PULL);
    }
    return state != CHILD_NOT_MINE;
}

// Returns whether the event was that of the sync.
static bool sync_on(actor_t *me, child_state_t state) {
    if (state == CHILD_DONE) layer_sync_on_child_done(&((runtime_t *)actor_state(me))->layers);
    return state != CHILD_NOT_MINE;
}

// ---- the pods' network ------------------------------------------------------------------------
static void on_set_pod_range(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const Node__SetPodRange *wanted = body;
    why_t why;
    bool is_new = has_own_network(self) && !streq(or_empty(self->range), wanted->pod_range);
    err_t err = is_new ? cni_write(self->args, wanted->pod_range, &why) : ERR_OK;
    if (err) {
        log_error(actor_address(me), "%s", why.text);
        actor_fail(me, msg, err, why.text); // it will be told again
        return;
    }
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
    if (!is_new) return;
    free(self->range);
    self->range = str_dup(wanted->pod_range);
    self->status_delay_ms = STATUS_SOON_MS / 4; // containerd reads the file within milliseconds
    actor_timer(me, TAG_STATUS, 10);
}

static void on_set_pod_network(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const Node__SetPodNetwork *wanted = body;
    why_t why;
    err_t err = cni_plugin_choose(self->args, wanted->has_plugin, &why);
    if (err) {
        log_error(actor_address(me), "%s", why.text);
        actor_fail(me, msg, err, why.text);
        return;
    }
    self->machine.has_cni_plugin = wanted->has_plugin;
    free(x_steal(&self->range));
    tell_state(me, false, false, "the pod network changes");
    restart_containerd(me, "containerd needs the folders of another pod network");
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
}

// ---- probes -----------------------------------------------------------------------------------
static void probing_end(actor_t *me, probing_t *probing, int fd, bool ok, const char *output) {
    runtime_t *self = actor_state(me);
    if (fd >= 0) imap_remove(&self->probes, (uint64_t)fd);
    actor_timer_cancel(me, TAG_PROBE + probing->id);
    Node__ProbeReply reply = {.base.descriptor = &node__probe_reply__descriptor,
                              .ok = ok,
                              .output = output,
                              .status_code = probing->probe.status_code};
    caller_reply(me, &probing->caller, &reply.base);
    probe_done(&probing->probe);
    shares_change(&self->probe_shares, probing->namespace_name, 1, 0);
    free(probing->namespace_name);
    free(probing);
}

static void on_probe(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const Node__Probe *what = body;
    CLEANUP(free_charp) char *name = pod_address_namespace(msg->from);
    if (!shares_has_room(&self->probe_shares, name, call_queue_rank(name), 1)) {
        actor_fail(me, msg, ERR_OVERLOADED, "this namespace has too many probes at once");
        return;
    }
    shares_change(&self->probe_shares, name, 0, 1);
    probing_t *probing = NEW(probing_t);
    probing->namespace_name = x_steal(&name);
    probing->caller = actor_keep_caller(me, msg);
    probing->id = self->probe_next++;
    if (!probe_start(&probing->probe, what)) {
        probing_end(me, probing, -1, probing->probe.ok, probing->probe.output);
        return;
    }
    imap_put(&self->probes, (uint64_t)probing->probe.fd, probing);
    actor_watch_fd(me, probing->probe.fd, probe_events(&probing->probe));
    actor_timer(me, TAG_PROBE + probing->id,
                what->timeout_ms > 0 ? what->timeout_ms : CALL_TIMEOUT_MS);
}

static void probe_timed_out(actor_t *me, uint64_t id) {
    runtime_t *self = actor_state(me);
    size_t at = 0;
    uint64_t fd;
    void *value;
    while (imap_next(&self->probes, &at, &fd, &value)) {
        probing_t *probing = value;
        if (probing->id != id) continue;
        actor_unwatch_fd(me, (int)fd);
        probe_time_out(&probing->probe);
        probing_end(me, probing, (int)fd, false, probing->probe.output);
        return;
    }
}

static void probe_ready(actor_t *me, probing_t *probing, int fd, uint32_t events) {
    runtime_t *self = actor_state(me);
    // A probe closes its descriptor when it is over or redirected, so it leaves the loop first.
    actor_unwatch_fd(me, fd);
    imap_remove(&self->probes, (uint64_t)fd);
    if (probe_on_fd(&probing->probe, events)) {
        probing_end(me, probing, -1, probing->probe.ok, or_empty(probing->probe.output));
        return;
    }
    imap_put(&self->probes, (uint64_t)probing->probe.fd, probing);
    actor_watch_fd(me, probing->probe.fd, probe_events(&probing->probe));
}

// ---- containerd's life ------------------------------------------------------------------------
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

// Deletes damaged state when it has been kept long enough.
static void expire_damaged_state(actor_t *me) {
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

static void start_containerd(actor_t *me) {
    runtime_t *self = actor_state(me);
    why_t why;
    pull_settings_t pulls;
    if (apply_pull_settings(me, &pulls, &why))
        log_error(actor_address(me), "%s; no image is pulled until this is corrected", why.text);
    actor_timer(me, TAG_EXPIRY, START_DELAY_MAX_MS);
    pid_t pid = containerd_find(self->args);
    if (pid) {
        log_info(actor_address(me), "containerd (pid %d) is running: adopted", (int)pid);
        adopt(me, pid);
        (void)update_pull_settings(me, &why);
        return;
    }
    size_t damaged = cni_cache_repair(CNI_CACHE_DIR);
    if (damaged)
        log_warn(actor_address(me), "deleted %zu damaged files in " CNI_CACHE_DIR, damaged);
    containerd_repair_before_start(&self->repair, me);
    if (containerd_start(self->args, &self->machine, &pulls, &pid, &why)) {
        if (!streq(or_empty(self->message), why.text)) log_error(actor_address(me), "%s", why.text);
        containerd_repair_done(&self->repair); // its reason is that of an earlier run
        tell_state(me, false, false, why.text);
        self->start_delay_ms = self->start_delay_ms * 2 < START_DELAY_MAX_MS
                                   ? self->start_delay_ms * 2
                                   : START_DELAY_MAX_MS;
        actor_timer(me, TAG_START, self->start_delay_ms);
        return;
    }
    log_info(actor_address(me), "containerd started (pid %d, %s)", (int)pid,
             containerd_oci_runtime(self->args, &self->machine));
    adopt(me, pid);
}

static void containerd_died(actor_t *me) {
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
    tell_state(me, false, false, "container runtime is down");
    actor_timer(me, TAG_START, self->start_delay_ms);
    self->start_delay_ms = self->start_delay_ms * 2 < START_DELAY_MAX_MS ? self->start_delay_ms * 2
                                                                         : START_DELAY_MAX_MS;
}

static void serve_registry(actor_t *me) {
    runtime_t *self = actor_state(me);
    registry_serve(self->registry);
    int64_t wait_ms = registry_timeout_ms(self->registry);
    if (wait_ms >= 0)
        actor_timer(me, TAG_REGISTRY, wait_ms);
    else
        actor_timer_cancel(me, TAG_REGISTRY);
}

static void on_timer(actor_t *me, uint64_t tag) {
    runtime_t *self = actor_state(me);
    if (tag == TAG_GRPC)
        grpc_on_timer(self->grpc);
    else if (tag == TAG_REGISTRY)
        serve_registry(me);
    else if (tag == TAG_UNPACK)
        (void)unpack_on(me, child_timer(&self->unpacker.child, me, tag));
    else if (tag == TAG_SHIMS)
        shim_sweep_on_timer(&self->shims);
    else if (tag == TAG_SYNC)
        layer_sync_run(&self->layers);
    else if (tag == TAG_SYNC_CHILD)
        (void)sync_on(me, child_timer(&self->layers.child, me, tag));
    else if (tag == TAG_REPAIR)
        try_repair(me);
    else if (tag == TAG_EXPIRY)
        expire_damaged_state(me);
    else if (tag == TAG_START)
        start_containerd(me);
    else if (tag == TAG_EVENTS)
        resubscribe(me);
    else if (tag == TAG_TELL)
        tell_again(me);
    else if (tag == TAG_STATUS && !self->name && grpc_is_connected(self->grpc))
        ask_version(me);
    else if (tag == TAG_STATUS)
        ask_status(me);
    else if (tag >= TAG_CALL) {
        call_t *call = imap_get(&self->calls, tag - TAG_CALL);
        if (call) make_room(me, call);
    } else if (tag >= TAG_PROBE)
        probe_timed_out(me, tag - TAG_PROBE);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    runtime_t *self = actor_state(me);
    if (self->pidfd >= 0 && fd == self->pidfd)
        containerd_died(me);
    else if (self->registry && fd == registry_fd(self->registry))
        serve_registry(me);
    else if (imap_get(&self->probes, (uint64_t)fd))
        probe_ready(me, imap_get(&self->probes, (uint64_t)fd), fd, events);
    else if (!self->registry || (!unpack_on(me, child_ready(&self->unpacker.child, me, fd)) &&
                                 !sync_on(me, child_ready(&self->layers.child, me, fd))))
        grpc_on_fd(self->grpc, fd, events);
}

static err_t start_own(actor_t *me, why_t *why) {
    runtime_t *self = actor_state(me);
    const kubelet_args_t *a = self->args;
    containerd_probe(&self->machine);
    self->machine.has_cni_plugin = cni_plugin_is_chosen(a->data_dir);
    if (self->machine.has_cni_plugin) cni_plugin_link_programs(a);
    const containerd_probe_t *m = &self->machine;
    log_info(actor_address(me), "container runtime: %s, with cgroup %s%s",
             containerd_oci_runtime(a, m), m->cgroup_v2 ? "v2" : "v1",
             m->cgroup_hybrid ? " (hybrid)" : "");
    char *socket CLEANUP(free_charp) = containerd_socket(a);
    bool has_lost_files =
        containerd_find(a) && (containerd_has_lost_files(a) || fs_is_missing(socket));
    err_t err = containerd_prepare(a, why);
    if (err) return err;
    char *installed CLEANUP(free_charp) = registry_installed_dir();
    err = registry_new(a->images_dir, installed, 0, &self->registry, why);
    if (err) return err;
    actor_watch_fd(me, registry_fd(self->registry), EPOLLIN);
    master_images_init(&self->master_images, me, self->registry);
    const char *copies = arena_printf(actor_arena(me), "%s/images-unpacked", a->data_dir);
    registry_set_unpacked_dir(self->registry, copies);
    unpacker_init(&self->unpacker, a->images_dir, copies, TAG_UNPACK);
    (void)unpacker_run(&self->unpacker, me);
    start_containerd(me);
    if (has_lost_files) restart_containerd(me, LOST_FILES);
    return ERR_OK;
}

static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    const runtime_t *self = actor_state(me);
    for (size_t i = 0; i < LENGTH_OF(routes) && !metrics_is_of_cluster(sink); i++)
        if (routes[i].operation) operation_collect(&self->operations[i], routes[i].operation, sink);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    runtime_t *self = actor_state(me);
    for (int class = 0; class < CALL_CLASSES; class ++) self->queue[class].places = class_max[class];
    self->call_shares =
        (shares_t){.max = GRPC_CALLS_MAX - DIRECT_CALLS_MAX, .reserve = CALLS_RESERVE};
    self->probe_shares = (shares_t){.max = PROBES_MAX, .reserve = PROBES_RESERVE};
    self->args = self->repair.args = args;
    metrics_set_collector(me, collect_metrics);
    self->pidfd = -1;
    self->start_delay_ms = START_DELAY_FIRST_MS;
    self->status_delay_ms = STATUS_SOON_MS;
    self->kubelet = str_printf("kubelet/%s", actor_name(me));
    self->state_dir = is_empty(self->args->socket)
                          ? str_printf("%s/containerd", self->args->run_dir)
                          : str_dup("/run/containerd");
    if (is_empty(self->args->socket)) {
        err_t err = start_own(me, why);
        if (err) return err;
    }
    char *socket CLEANUP(free_charp) = containerd_socket(self->args);
    grpc_loop_t loop = {me, loop_watch, loop_unwatch, loop_timer, loop_now, loop_connection};
    self->grpc = grpc_new(socket, &loop, 0);
    grpc_set_header(self->grpc, "containerd-namespace", "k8s.io");
    image_gate_init(&self->gate, me, self->grpc, self->args->data_dir, TAG_GATE);
    if (!is_empty(self->args->socket)) return ERR_OK;
    shim_sweep_init(&self->shims, me, self->grpc, socket, TAG_SHIMS);
    self->layers = (layer_sync_t){.me = me,
                                  .args = self->args,
                                  .grpc = self->grpc,
                                  .timer_tag = TAG_SYNC,
                                  .on_checked = on_layers_checked};
    child_init(&self->layers.child, TAG_SYNC_CHILD);
    return ERR_OK;
}

static void stop(actor_t *me) {
    runtime_t *self = actor_state(me);
    grpc_destroy(&self->grpc);
    image_gate_done(&self->gate);
    shim_sweep_done(&self->shims);
    address_leases_done(&self->leases);
    layer_sync_done(&self->layers);
    containerd_repair_done(&self->repair);
    size_t at = 0;
    uint64_t key;
    void *value;
    while (imap_next(&self->calls, &at, &key, &value)) {
        call_t *call = value;
        call_done(&call);
    }
    imap_done(&self->calls);
    at = 0;
    while (imap_next(&self->deleted, &at, &key, &value)) deleted_free(value);
    imap_done(&self->deleted);
    outputs_done(&self->outputs);
    free(self->state_dir);
    for (int class = 0; class < CALL_CLASSES; class ++) {
        for (size_t i = 0; i < self->queue[class].waiting.len; i++) {
            call_t *call = self->queue[class].waiting.at[i].call;
            call_done(&call);
        }
        call_queue_done(&self->queue[class]);
    }
    shares_done(&self->call_shares);
    shares_done(&self->probe_shares);
    at = 0;
    while (imap_next(&self->probes, &at, &key, &value)) {
        probing_t *probing = value;
        actor_unwatch_fd(me, probing->probe.fd);
        probe_done(&probing->probe);
        caller_drop(&probing->caller);
        free(probing->namespace_name);
        free(probing);
    }
    imap_done(&self->probes);
    if (self->registry) actor_unwatch_fd(me, registry_fd(self->registry));
    master_images_done(&self->master_images, &self->registry);
    unpacker_done(&self->unpacker, me);
    if (self->pidfd >= 0) {
        actor_unwatch_fd(me, self->pidfd);
        close(self->pidfd);
    }
    free(self->kubelet);
    free(self->name);
    free(self->version);
    free(self->message);
    free(self->range);
}

#define FROM "kubelet pod test"
#define PASS(request) \
    { &cri__##request##_request__descriptor, on_cri, FROM, false }
#define TASK(request) \
    { &containerd__##request##_request__descriptor, on_cri, FROM, false }
static const handler_t handlers[] = {
    PASS(version),
    PASS(status),
    PASS(run_pod_sandbox),
    PASS(stop_pod_sandbox),
    PASS(remove_pod_sandbox),
    PASS(pod_sandbox_status),
    PASS(list_pod_sandbox),
    PASS(create_container),
    PASS(start_container),
    PASS(stop_container),
    PASS(remove_container),
    PASS(list_containers),
    PASS(container_status),
    PASS(update_container_resources),
    PASS(exec_sync),
    PASS(attach),
    PASS(reopen_container_log),
    PASS(container_stats),
    PASS(list_container_stats),
    PASS(list_images),
    PASS(image_status),
    PASS(pull_image),
    PASS(remove_image),
    TASK(get_container),
    TASK(usage),
    TASK(get),
    TASK(exec_process),
    TASK(start),
    TASK(wait),
    TASK(kill),
    TASK(resize_pty),
    {&containerd__close_iorequest__descriptor, on_cri, FROM, false},
    TASK(delete_process),
    {&node__set_pod_range__descriptor, on_set_pod_range, FROM, false},
    {&node__set_pod_network__descriptor, on_set_pod_network, FROM, false},
    {&node__find_in_folder__descriptor, on_find_in_folder, FROM, false},
    {&node__read_image__descriptor, on_read_image, FROM, false},
    {&node__image_part__descriptor, on_image_part, NULL, false},
    {&node__probe__descriptor, on_probe, FROM, false},
    {&node__heard__descriptor, on_heard, NULL, false},
    {&node__host_remove_reply__descriptor, on_heard, NULL, false},
    {&actor__failure__descriptor, on_failure, NULL, false},
    {0},
};

const actor_def_t runtime_cri_actor = {
    .role = "runtime",
    .is_private = true,
    .state_size = sizeof(runtime_t),
    .start = start,
    .handlers = handlers,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
