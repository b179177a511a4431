// runtime_cri - the actor runtime/NODE on a real machine: its messages, timers and descriptors.
// cri_state.h names the files that handle them.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/cri/crun_launcher.h"
#include "actors/kubelet/images/image_folder.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/containerd_snapshots.pb-c.h"
#include "cri/containerd_tasks.pb-c.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <sys/epoll.h>
#include <unistd.h>

// ---- telling ----------------------------------------------------------------------------------
void cri_report(actor_t *me, const ProtobufCMessage *body) {
    const runtime_t *self = actor_state(me);
    actor_ask(me, self->kubelet, body, RUNTIME_HEARD_TIMEOUT_MS, TAG_TELL);
}

void cri_report_state(actor_t *me, bool ready, bool network_ready, const char *message) {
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
    cri_report(me, &self->state.base);
}

static void on_heard(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == TAG_GATE)
        image_gate_on_stored(&((runtime_t *)actor_state(me))->gate, ERR_OK, "");
}

static void tell_again(actor_t *me) {
    runtime_t *self = actor_state(me);
    self->session++;
    cri_report_state(me, self->state.ready, self->state.network_ready, or_empty(self->message));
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

static void on_list_imported(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Node__ImportedImages *all = self->registry
                                          ? registry_imported(self->registry, arena)
                                          : msg_new(arena, &node__imported_images__descriptor);
    if (all)
        actor_reply(me, msg, &all->base);
    else
        actor_fail(me, msg, ERR_UNAVAILABLE, "the images folder hangs");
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

// The kubelet sends it after each read of the folder, and needs the plain copies for the next one.
static void on_outdated(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    if (!self->registry) return;
    registry_set_outdated(self->registry, body);
    (void)unpacker_run(&self->unpacker, me);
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
        if (!unpacker_run(&self->unpacker, me)) cri_calls_begin_next(me, CALL_PULL);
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
    bool is_new = cri_has_own_network(self) && !streq(or_empty(self->range), wanted->pod_range);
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
    cri_report_state(me, false, false, "the pod network changes");
    cri_daemon_restart(me, "containerd needs the folders of another pod network");
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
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
    else if (tag == TAG_STARTS)
        grpc_on_timer(self->starts.grpc);
    else if (tag == TAG_REGISTRY)
        serve_registry(me);
    else if (tag == TAG_UNPACK)
        (void)unpack_on(me, child_timer(&self->unpacker.child, me, tag));
    else if (tag == TAG_SHIMS)
        shim_sweep_on_timer(&self->shims, shim_groups_has_start(&self->shim_groups));
    else if (tag == TAG_SYNC)
        layer_sync_run(&self->layers);
    else if (tag == TAG_SYNC_CHILD)
        (void)sync_on(me, child_timer(&self->layers.child, me, tag));
    else if (tag == TAG_REPAIR)
        cri_health_try_repair(me);
    else if (tag == TAG_EXPIRY)
        cri_daemon_expire_damaged(me);
    else if (tag == TAG_START)
        cri_daemon_start(me);
    else if (tag == TAG_RELOAD)
        cri_daemon_reload(me);
    else if (tag == TAG_EVENTS)
        cri_health_resubscribe(me);
    else if (tag == TAG_TELL)
        tell_again(me);
    else if (tag == TAG_STATUS && !self->name && grpc_is_connected(self->grpc))
        cri_health_ask_version(me);
    else if (tag == TAG_STATUS)
        cri_health_ask_status(me);
    else if (tag >= TAG_CALL)
        cri_calls_on_timer(me, tag - TAG_CALL);
    else if (tag >= TAG_PROBE)
        cri_probes_on_timer(me, tag - TAG_PROBE);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    runtime_t *self = actor_state(me);
    if (self->pidfd >= 0 && fd == self->pidfd)
        cri_daemon_on_exit(me);
    else if (fd == self->starts.fd)
        grpc_on_fd(self->starts.grpc, fd, events);
    else if (self->registry && fd == registry_fd(self->registry))
        serve_registry(me);
    else if (imap_get(&self->probes, (uint64_t)fd))
        cri_probes_on_fd(me, fd, events);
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
    if (crun_launcher_update(a->data_dir, why)) {
        log_warn(actor_address(me), "%s; runc is preferred to crun", why->text);
        self->machine.crun_fits = false;
    }
    const containerd_probe_t *m = &self->machine;
    log_info(actor_address(me), "container runtime: %s, with cgroup %s%s",
             containerd_oci_runtime(a, m), m->cgroup_v2 ? "v2" : "v1",
             m->cgroup_hybrid ? " (hybrid)" : "");
    bool has_lost_files = containerd_find(a) && containerd_has_lost_files(a);
    err_t err = containerd_prepare(a, why);
    if (err) return err;
    char *installed CLEANUP(free_charp) = registry_installed_dir();
    err = registry_new(a->images_dir, installed, 0, &self->registry, why);
    if (err) return err;
    actor_watch_fd(me, registry_fd(self->registry), EPOLLIN);
    master_images_init(&self->master_images, me, self->registry);
    const char *copies = arena_printf(actor_arena(me), "%s/" IMAGE_FOLDER_UNPACKED, a->data_dir);
    registry_set_unpacked_dir(self->registry, copies);
    unpacker_init(&self->unpacker, a->images_dir, copies, TAG_UNPACK);
    (void)unpacker_run(&self->unpacker, me);
    cri_daemon_start(me);
    if (has_lost_files) cri_daemon_restart(me, LOST_FILES);
    return ERR_OK;
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    runtime_t *self = actor_state(me);
    cri_calls_init(me);
    cri_probes_init(me);
    self->args = self->repair.args = args;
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
    grpc_loop_t loop = {me,         loop_watch, loop_unwatch,
                        loop_timer, loop_now,   cri_health_on_connection};
    self->grpc = grpc_new(socket, &loop, 0);
    grpc_set_header(self->grpc, "containerd-namespace", "k8s.io");
    cri_starts_init(me, socket, loop);
    self->unloaded = (unloaded_t){
        .me = me,
        .grpc = self->grpc,
        .args = self->args,
        .statuses = str_printf("%s/containerd/io.containerd.grpc.v1.cri/containers",
                               is_empty(self->args->socket) ? self->args->data_dir : "/var/lib"),
        .on_searched = cri_calls_on_searched};
    image_gate_init(&self->gate, me, self->grpc, self->args->data_dir, TAG_GATE);
    if (!is_empty(self->args->socket)) return ERR_OK;
    shim_sweep_init(&self->shims, me, self->grpc, socket, TAG_SHIMS);
    self->layers = (layer_sync_t){.me = me,
                                  .args = self->args,
                                  .grpc = self->grpc,
                                  .timer_tag = TAG_SYNC,
                                  .on_checked = cri_calls_on_layers_checked};
    child_init(&self->layers.child, TAG_SYNC_CHILD);
    return ERR_OK;
}

static void stop(actor_t *me) {
    runtime_t *self = actor_state(me);
    grpc_destroy(&self->grpc);
    cri_starts_done(me);
    unloaded_done(&self->unloaded);
    image_gate_done(&self->gate);
    shim_sweep_done(&self->shims);
    shim_groups_done(&self->shim_groups);
    address_leases_done(&self->leases);
    layer_sync_done(&self->layers);
    containerd_repair_done(&self->repair);
    cri_calls_done(me);
    cri_events_done(me);
    cri_probes_done(me);
    outputs_done(&self->outputs);
    free(self->state_dir);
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
    { &cri__##request##_request__descriptor, cri_calls_on_request, FROM, false }
#define TASK(request) \
    { &containerd__##request##_request__descriptor, cri_calls_on_request, FROM, false }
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
    PASS(image_fs_info),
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
    {&containerd__close_iorequest__descriptor, cri_calls_on_request, FROM, false},
    TASK(delete_process),
    {&node__set_pod_range__descriptor, on_set_pod_range, FROM, false},
    {&node__set_pod_network__descriptor, on_set_pod_network, FROM, false},
    {&node__find_in_folder__descriptor, on_find_in_folder, FROM, false},
    {&node__list_imported__descriptor, on_list_imported, FROM, false},
    {&node__abandon_pulls__descriptor, cri_calls_on_abandon, FROM, false},
    {&node__read_image__descriptor, on_read_image, FROM, false},
    {&images__outdated__descriptor, on_outdated, FROM, false},
    {&node__image_part__descriptor, on_image_part, NULL, false},
    {&node__probe__descriptor, cri_probes_on_request, FROM, false},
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
