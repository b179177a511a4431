// cri_calls - passes the calls of the kubelet and the pods on to containerd, a few at a time.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/images/image_check.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/containerd_snapshots.pb-c.h"
#include "cri/containerd_tasks.pb-c.h"
#include "cri/cri.pb-c.h"
#include "cri/google.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"
#include "runtime/format/number.h"
#include <signal.h>

// Starting pods is bound by the kernel and the shims: more than four at once only wait for each
// other (measured: 8.8 pods/s with 2, 10.2 with 4, 9.8 with 24 at a time).
enum {
    HEAVY_MAX = 4,
    BUSY_MAX_MS = 10 * 1000, // a start or stop that takes longer may hang in a volume
    PULLS_MAX = 3,
    // A pull in a spare place may wait for the layer of a stalled one, so it counts for this long.
    SPARE_PULL_MS = 2 * 60 * 1000,
    // All containers of a pod share a shim, which stops one after the other: 100 stops at once
    // would time out. One that waits for a grace period needs the processor only until its signal
    // is sent, so it counts for this long.
    STOPS_MAX = 4,
    STOP_BUSY_MS = 250,
    DIRECT_CALLS_MAX = 64, // those of this actor itself, which wait in no queue
    CALLS_RESERVE = 256,
    EXEC_OUTPUT_MAX_BYTES = 10 << 10, // what Kubernetes keeps of a probe's output
};

typedef struct {
    const ProtobufCMessageDescriptor *request, *response;
    const char *path;
    call_class_t class;
    const char *operation; // its label in metrics; NULL: it is not counted
} cri_route_t;
#define CRI(service, name, request, class)                                          \
    {&cri__##request##_request__descriptor, &cri__##request##_response__descriptor, \
     "/runtime.v1." service "/" name, class, #request}
#define TASKS(name, request, response)                                      \
    {&containerd__##request##_request__descriptor, &response##__descriptor, \
     "/containerd.services.tasks.v1.Tasks/" name, CALL_LIGHT}
static const cri_route_t routes[] = {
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
    CRI("ImageService", "ImageFsInfo", image_fs_info, CALL_LIGHT),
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
static_assert(LENGTH_OF(routes) == CRI_ROUTES, "each route has its counters in runtime_t");
static const size_t class_max[CALL_CLASSES] = {[CALL_LIGHT] = GRPC_CALLS_MAX,
                                               [CALL_HEAVY] = HEAVY_MAX,
                                               [CALL_PULL] = PULLS_MAX,
                                               [CALL_STOP] = STOPS_MAX};

static const cri_route_t *route_of(const char *type) {
    for (size_t i = 0; i < LENGTH_OF(routes); i++)
        if (streq(routes[i].request->name, type)) return &routes[i];
    return NULL;
}

static bool is_removal(const cri_route_t *route) {
    return route->request == &cri__remove_container_request__descriptor ||
           route->request == &cri__remove_pod_sandbox_request__descriptor;
}

typedef struct cri_call {
    actor_t *me;
    const cri_route_t *route;
    caller_t *caller;
    char *namespace_name;
    blob_t *request; // until it is sent, unless its answer needs it
    size_t logins;   // credentials of registries.yaml that this pull has tried
    uint64_t number;
    int64_t began_us;
    pull_source_t source;
    uint64_t source_mark;
    image_check_t check;
    unloaded_call_t unloaded;
    uint64_t download; // the gRPC call of a pull, while it runs
    bool counts;       // towards the limit of its class
    bool is_abandoned; // a pull that its pod no longer needs
} cri_call_t;

static void begin(actor_t *me, cri_call_t *call);
static void send_call(cri_call_t *call);

static void call_done(cri_call_t **call_p) {
    cri_call_t *call = *call_p;
    if (call->caller) caller_drop(&call->caller);
    blob_unref(&call->request);
    free(call->unloaded.id);
    image_check_done(&call->check);
    free(call->namespace_name);
    free(call);
    *call_p = NULL;
}

static void on_looked_up(void *arg, bool is_found) {
    cri_call_t *call = arg;
    call->source = is_found ? PULL_SOURCE_FOLDER : PULL_SOURCE_REGISTRY;
    cri_calls_begin_next(call->me, CALL_PULL);
}

static void find_source(actor_t *me, cri_call_t *call) {
    runtime_t *self = actor_state(me);
    void *unpacked;
    const Cri__ImageSpec *spec = msg_unpack(actor_arena(me), call->route->request,
                                            blob_bytes(call->request), &unpacked, NULL)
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

static bool is_sandbox_start(const cri_call_t *call) {
    return call->route->request == &cri__run_pod_sandbox_request__descriptor;
}

bool cri_calls_has_sandbox_start(const runtime_t *self, uint64_t last) {
    uint64_t number;
    void *call;
    for (size_t at = 0; imap_next(&self->calls, &at, &number, &call);)
        if (number <= last && is_sandbox_start(call)) return true;
    return false;
}

static bool is_container_start(const cri_call_t *call) {
    return call->route->request == &cri__start_container_request__descriptor;
}

// A pull must not go on after an error: it might fetch another image of the same name.
static err_t begin_source(actor_t *me, cri_call_t *call, why_t *why) {
    runtime_t *self = actor_state(me);
    pull_settings_t pulls;
    if (self->registry && is_sandbox_start(call) && !self->has_sandbox_image)
        call->source = PULL_SOURCE_FOLDER;
    call->source_mark = pull_source_begin(&self->sources, call->source);
    err_t err = call->source == PULL_SOURCE_NONE ? ERR_OK : cri_daemon_apply_pulls(me, &pulls, why);
    return call->route->class == CALL_PULL ? err : ERR_OK;
}

// Returns whether the images folder may have hidden the error of a registry.
static bool end_source(actor_t *me, const cri_call_t *call, const grpc_result_t *result) {
    runtime_t *self = actor_state(me);
    bool was_hidden = pull_source_hides_folder(&self->sources);
    bool was_mixed = pull_source_end(&self->sources, call->source, call->source_mark);
    pull_settings_t pulls;
    why_t why;
    if (is_sandbox_start(call) && (!result->err || strstr(result->message, "sandbox image")))
        self->has_sandbox_image = !result->err;
    if (was_hidden != pull_source_hides_folder(&self->sources) &&
        cri_daemon_apply_pulls(me, &pulls, &why))
        log_debug(actor_address(me), "%s", why.text); // the next pull repeats it
    return was_mixed && result->err == ERR_NOT_FOUND;
}

// Pulls wait while an archive is being unpacked, since it may have their image.
void cri_calls_begin_next(actor_t *me, call_class_t class) {
    runtime_t *self = actor_state(me);
    if (class == CALL_PULL && child_is_running(&self->unpacker.child)) return;
    if ((class == CALL_PULL || class == CALL_HEAVY) && self->layers.is_checking) return;
    call_queue_t *queue = &self->queue[class];
    for (size_t i = 0; class == CALL_PULL && i < queue->waiting.len; i++) {
        cri_call_t *call = queue->waiting.at[i].call;
        if (call->source == PULL_SOURCE_UNKNOWN) find_source(me, call);
    }
    for (const waiting_call_t *next; (next = call_queue_next(queue, &self->call_shares));) {
        cri_call_t *call = next->call;
        if (!pull_source_can_begin(&self->sources, call->source)) return;
        call_queue_begin(queue, next, &self->call_shares);
        begin(me, call);
    }
}

void cri_calls_on_layers_checked(actor_t *me, const char *error) {
    const runtime_t *self = actor_state(me);
    if (error || self->repair.is_damaged) cri_health_on_refusal(me, or_empty(error));
    if (self->name) cri_health_ask_status(me);
    cri_calls_begin_next(me, CALL_PULL);
    cri_calls_begin_next(me, CALL_HEAVY);
}

// The call no longer counts: the next one of its class may begin.
static void make_room(actor_t *me, cri_call_t *call) {
    runtime_t *self = actor_state(me);
    call_class_t class = call->route->class;
    if (!call->counts) return;
    call->counts = false;
    assert(self->queue[class].used_places > 0);
    self->queue[class].used_places--;
    cri_calls_begin_next(me, class);
}

// A start that is cancelled halfway can leave a task that CRI has no record of. containerd then
// refuses to remove the container and its sandbox. The task is killed and deleted here, so that
// the caller's next attempt succeeds.
static void on_task_call_ended(void *arg, const grpc_result_t *result) {
    if (result->err && result->err != ERR_NOT_FOUND)
        log_debug(actor_address(arg), "delete a leftover task: %s", result->message);
}

static void delete_leftover_task(actor_t *me, const cri_route_t *route, const char *error) {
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

static bool is_image_of_pod(const cri_call_t *call) {
    return call->route->request == &cri__image_status_request__descriptor &&
           has_prefix(caller_address(call->caller), "pod/");
}

// Cuts the output of a probe or hook, so that its exit code fits into a message.
static void reply_to_exec(actor_t *me, cri_call_t *call, bytes_t body) {
    void *unpacked;
    why_t why;
    err_t err = msg_unpack(actor_arena(me), call->route->response, body, &unpacked, &why);
    if (err) return caller_fail(me, &call->caller, err, why.text);
    Cri__ExecSyncResponse *reply = unpacked;
    if (reply->stdout.len > EXEC_OUTPUT_MAX_BYTES) reply->stdout.len = EXEC_OUTPUT_MAX_BYTES;
    if (reply->stderr.len > EXEC_OUTPUT_MAX_BYTES) reply->stderr.len = EXEC_OUTPUT_MAX_BYTES;
    caller_reply(me, &call->caller, &reply->base);
}

static void record_leases(actor_t *me, const cri_route_t *route, bytes_t body) {
    runtime_t *self = actor_state(me);
    void *reply;
    if (route->request == &cri__pod_sandbox_status_request__descriptor &&
        cri_has_own_network(self) &&
        !msg_unpack(actor_arena(me), route->response, body, &reply, NULL))
        address_leases_add(&self->leases, ((const Cri__PodSandboxStatusResponse *)reply)->status);
}

static void update_leases(actor_t *me, const cri_call_t *call) {
    runtime_t *self = actor_state(me);
    void *stop;
    if (is_sandbox_start(call)) cri_health_repair_leases(me);
    if (call->route->request == &cri__stop_pod_sandbox_request__descriptor &&
        cri_has_own_network(self) &&
        !msg_unpack(actor_arena(me), call->route->request, blob_bytes(call->request), &stop, NULL))
        address_leases_on_stop(&self->leases,
                               ((const Cri__StopPodSandboxRequest *)stop)->pod_sandbox_id);
}

// Returns the pull's request with the node's next credential. It is empty if there is none, or if
// the pod has given its own. A request holds only one, so a pull that fails is repeated with the
// next.
static bytes_t with_next_login(const cri_call_t *call) {
    const runtime_t *self = actor_state(call->me);
    arena_t *arena = actor_arena(call->me);
    registries_t file;
    void *unpacked;
    why_t why;
    if (call->route->class != CALL_PULL || !self->registry ||
        pull_settings_read(arena, self->args->registries_file, &file, &why) ||
        msg_unpack(arena, call->route->request, blob_bytes(call->request), &unpacked, NULL))
        return (bytes_t){0};
    Cri__PullImageRequest *pull = unpacked;
    if (pull->auth || !pull->image) return (bytes_t){0};
    char *registry CLEANUP(free_charp) = image_access_repository(or_empty(pull->image->image));
    registry[strcspn(registry, "/")] = 0;
    pull->auth = registries_login(arena, &file, registry, call->logins);
    return pull->auth ? msg_pack(arena, &pull->base) : (bytes_t){0};
}

static void on_answer(void *arg, const grpc_result_t *result) {
    cri_call_t *call = arg;
    actor_t *me = call->me;
    runtime_t *self = actor_state(me);
    imap_remove(&self->calls, call->number);
    operation_count(&self->operations[call->route - routes], actor_now_us(me) - call->began_us,
                    result->err);
    if (call->route->class == CALL_PULL) image_gate_end_pull(&self->gate, call, result);
    if (is_sandbox_start(call)) cri_shims_end_start(me, call->number, result);
    if (call->route->request == &cri__stop_pod_sandbox_request__descriptor)
        shim_sweep_schedule(&self->shims);
    if (end_source(me, call, result)) {
        caller_fail(me, &call->caller, ERR_UNAVAILABLE,
                    "the pull must be repeated to get its error");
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
        const bytes_t reply = call->route->request == &cri__container_status_request__descriptor
                                  ? cri_starts_amend_status(me, result->body)
                                  : result->body;
        blob_t *body = blob_from(reply.at, reply.len);
        caller_reply_blob(me, &call->caller, call->route->response, body);
        blob_unref(&body);
    }
    if (call->route->class != CALL_LIGHT) actor_timer_cancel(me, TAG_CALL + call->number);
    call_queue_end(&self->queue[call->route->class], call->namespace_name, &self->call_shares);
    make_room(me, call);
    // The end also frees a share of its namespace, or the folder's registry for a pull.
    for (call_class_t class = 0; class < CALL_CLASSES; class++) cri_calls_begin_next(me, class);
    call_done(&call);
    if (self->needs_restart && !imap_len(&self->calls))
        cri_daemon_restart(me, "containerd cannot finish the removal of a container");
}

// The second reading end of a container's output lives from before its start until it is removed.
static void mind_outputs(actor_t *me, const cri_route_t *route, bytes_t request) {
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

static bool waits_for_grace(actor_t *me, const cri_call_t *call) {
    void *stop;
    return call->route->class == CALL_STOP &&
           !msg_unpack(actor_arena(me), call->route->request, blob_bytes(call->request), &stop,
                       NULL) &&
           ((const Cri__StopContainerRequest *)stop)->timeout > 0;
}

static void on_pulled(void *arg, const grpc_result_t *result) {
    cri_call_t *call = arg;
    bool has_time = result->err != ERR_TIMEOUT && !call->is_abandoned;
    const runtime_t *self = actor_state(call->me);
    call->download = 0;
    if (result->err && has_time && grpc_is_connected(self->grpc) && with_next_login(call).len)
        send_call(call);
    else
        image_check_on_pulled(&call->check, result);
}

static void on_started(void *arg, const grpc_result_t *result) {
    cri_call_t *call = arg;
    cri_starts_on_answer(call->me, blob_bytes(call->request), result);
    on_answer(call, result);
}

// ---- containers that CRI has not loaded (unloaded.h) --------------------------------------------
static bool concerns_unloaded(const cri_call_t *call) {
    const ProtobufCMessageDescriptor *type = call->route->request;
    return type == &cri__list_containers_request__descriptor ||
           type == &cri__container_status_request__descriptor ||
           type == &cri__stop_container_request__descriptor || is_removal(call->route);
}

static unloaded_call_t *pass_on(cri_call_t *call, const char *id) {
    runtime_t *self = actor_state(call->me);
    call->unloaded = (unloaded_call_t){
        .unloaded = &self->unloaded, .id = str_dup(id), .done = on_answer, .arg = call};
    return &call->unloaded;
}

// Such a container is unknown to CRI, which answers "not found" or reports success.
static void on_container_answer(void *arg, const grpc_result_t *result) {
    cri_call_t *call = arg;
    unloaded_t *u = &((runtime_t *)actor_state(call->me))->unloaded;
    const ProtobufCMessageDescriptor *type = call->route->request;
    const bool has_failed =
        result->err && (result->err != ERR_NOT_FOUND || is_removal(call->route));
    if (!has_failed && !u->is_searched) return send_call(call); // its events have changed meanwhile
    void *request;
    if (!map_len(&u->containers) || has_failed ||
        msg_unpack(actor_arena(call->me), type, blob_bytes(call->request), &request, NULL))
        return on_answer(call, result);
    grpc_result_t amended = *result;
    if (type == &cri__list_containers_request__descriptor) {
        amended.body =
            unloaded_add_to_list(u, ((Cri__ListContainersRequest *)request)->filter, result->body);
    } else if (type == &cri__container_status_request__descriptor) {
        const bytes_t status =
            unloaded_status(u, ((Cri__ContainerStatusRequest *)request)->container_id);
        if (status.len) amended = (grpc_result_t){.message = "", .body = status};
    } else if (type == &cri__remove_container_request__descriptor) {
        return unloaded_remove(
            pass_on(call, ((Cri__RemoveContainerRequest *)request)->container_id));
    } else if (type == &cri__remove_pod_sandbox_request__descriptor) {
        return unloaded_remove(
            pass_on(call, ((Cri__RemovePodSandboxRequest *)request)->pod_sandbox_id));
    } else if (map_get(&u->containers, ((Cri__StopContainerRequest *)request)->container_id)) {
        const Cri__StopContainerRequest *stop = request;
        pass_on(call, stop->container_id)->grace_ms = number_duration_ms(stop->timeout);
        return unloaded_stop(&call->unloaded);
    }
    on_answer(call, &amended);
}

// A creation waits, too: the search would take its container for one that is not loaded.
static bool hold_for_search(cri_call_t *call) {
    runtime_t *self = actor_state(call->me);
    const bool creates = call->route->request == &cri__create_container_request__descriptor;
    if (self->unloaded.is_searched || (!creates && !concerns_unloaded(call))) return false;
    vec_push(&self->held, call);
    unloaded_search(&self->unloaded);
    return true;
}

void cri_calls_on_searched(void *me, const grpc_result_t *result) {
    runtime_t *self = actor_state(me);
    auto held = self->held;
    self->held = (typeof(held)){};
    const size_t found = unloaded_count(&self->unloaded);
    if (found)
        log_warn(actor_address(me),
                 "containerd has not loaded %zu containers; it needs free disk space and a restart",
                 found);
    cri_daemon_reload(me);
    for (size_t i = 0; i < held.len; i++)
        if (result->err)
            on_answer(held.at[i], result);
        else
            send_call(held.at[i]);
    vec_done(&held);
}

static void send_call(cri_call_t *call) {
    actor_t *me = call->me;
    const runtime_t *self = actor_state(me);
    if (hold_for_search(call)) return;
    int64_t deadline_ms = caller_deadline_ms(call->caller);
    int64_t timeout_ms = deadline_ms ? deadline_ms - actor_now_ms(me) : CALL_TIMEOUT_MS;
    mind_outputs(me, call->route, blob_bytes(call->request));
    update_leases(me, call);
    bool is_pull = call->route->class == CALL_PULL;
    call->check = (image_check_t){.grpc = self->grpc, .on_checked = on_answer, .arg = call};
    bytes_t with_login = with_next_login(call);
    call->logins++;
    const bytes_t request =
        with_login.len
            ? with_login
            : cri_shims_amend(me, call->route->request, blob_bytes(call->request), call->number);
    const bool is_start = is_container_start(call);
    const uint64_t sent =
        grpc_send(is_start ? self->starts.grpc : self->grpc, call->route->path, request,
                  timeout_ms < 1 || call->is_abandoned ? 1 : timeout_ms, NULL,
                  is_pull                   ? on_pulled
                  : is_start                ? on_started
                  : concerns_unloaded(call) ? on_container_answer
                                            : on_answer,
                  call);
    if (is_pull) call->download = sent;
    if (!is_pull && !is_start && !concerns_unloaded(call) && !is_image_of_pod(call))
        blob_unref(&call->request);
}

static void on_pull_ready(void *call, const grpc_result_t *result) {
    if (result->err)
        on_answer(call, result);
    else
        send_call(call);
}

static void begin(actor_t *me, cri_call_t *call) {
    runtime_t *self = actor_state(me);
    call->counts = true;
    call->number = ++self->call_next;
    imap_put(&self->calls, call->number, call);
    call->began_us = actor_now_us(me);
    if (waits_for_grace(me, call))
        actor_timer(me, TAG_CALL + call->number, STOP_BUSY_MS);
    else if (call->route->class == CALL_HEAVY || call->route->class == CALL_STOP)
        actor_timer(me, TAG_CALL + call->number, BUSY_MAX_MS);
    else if (call->route->class == CALL_PULL && self->queue[CALL_PULL].used_places > PULLS_MAX)
        actor_timer(me, TAG_CALL + call->number, SPARE_PULL_MS);
    why_t why;
    if (begin_source(me, call, &why))
        return on_answer(call, &(grpc_result_t){.err = ERR_INVALID, .message = why.text});
    const err_t err =
        is_container_start(call) ? cri_starts_prepare(me, blob_bytes(call->request), &why) : ERR_OK;
    if (err) return on_answer(call, &(grpc_result_t){.err = err, .message = why.text});
    void *pull;
    if (call->route->class != CALL_PULL)
        send_call(call);
    else if (msg_unpack(actor_arena(me), call->route->request, blob_bytes(call->request), &pull,
                        &why))
        on_answer(call, &(grpc_result_t){.err = ERR_INVALID, .message = why.text});
    else
        image_gate_begin_pull(&self->gate, pull, on_pull_ready, call);
}

typedef VEC(cri_call_t *) cri_calls_t;

static cri_calls_t list_pulls(const runtime_t *self) {
    const call_queue_t *queue = &self->queue[CALL_PULL];
    cri_calls_t pulls = {0};
    void *call;
    for (size_t i = 0; i < queue->waiting.len; i++) vec_push(&pulls, queue->waiting.at[i].call);
    for (size_t at = 0; imap_next(&self->calls, &at, NULL, &call);)
        if (((cri_call_t *)call)->route->class == CALL_PULL) vec_push(&pulls, call);
    return pulls;
}

// A download keeps its place, and holds up each other pull that has one of its layers. An abandoned
// one goes on while it is alone, since the next pod may need its image.
static void end_abandoned_pulls(actor_t *me) {
    const runtime_t *self = actor_state(me);
    cri_calls_t pulls = list_pulls(self), abandoned = {0};
    bool is_any_needed = false;
    for (size_t i = 0; i < pulls.len; i++) {
        is_any_needed |= !pulls.at[i]->is_abandoned;
        if (pulls.at[i]->is_abandoned && pulls.at[i]->download) vec_push(&abandoned, pulls.at[i]);
    }
    for (size_t i = 0; is_any_needed && i < abandoned.len; i++) {
        grpc_cancel(self->grpc, abandoned.at[i]->download);
        on_answer(abandoned.at[i],
                  &(grpc_result_t){.err = ERR_UNAVAILABLE, .message = "the pull was abandoned"});
    }
    vec_done(&abandoned);
    vec_done(&pulls);
}

void cri_calls_on_abandon(actor_t *me, const message_t *msg, const void *body) {
    cri_calls_t pulls = list_pulls(actor_state(me));
    for (size_t i = 0; i < pulls.len; i++)
        pulls.at[i]->is_abandoned |= streq(caller_address(pulls.at[i]->caller), msg->from);
    vec_done(&pulls);
    end_abandoned_pulls(me);
}

void cri_calls_on_request(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const cri_route_t *route = route_of(msg->type);
    assert(route);
    why_t why;
    err_t err = route->class == CALL_PULL ? cri_daemon_update_pulls(me, &why) : ERR_OK;
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    cri_call_t *call = NEW(cri_call_t);
    *call = (cri_call_t){.me = me,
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
    if (route->class == CALL_PULL) end_abandoned_pulls(me);
    cri_calls_begin_next(me, route->class);
}

void cri_calls_on_timer(actor_t *me, uint64_t number) {
    const runtime_t *self = actor_state(me);
    cri_call_t *call = imap_get(&self->calls, number);
    if (call) make_room(me, call);
}

static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    const runtime_t *self = actor_state(me);
    for (size_t i = 0; i < LENGTH_OF(routes) && !metrics_is_of_cluster(sink); i++)
        if (routes[i].operation) operation_collect(&self->operations[i], routes[i].operation, sink);
}

void cri_calls_init(actor_t *me) {
    runtime_t *self = actor_state(me);
    for (int class = 0; class < CALL_CLASSES; class++) self->queue[class].places = class_max[class];
    self->call_shares =
        (shares_t){.max = GRPC_CALLS_MAX - DIRECT_CALLS_MAX, .reserve = CALLS_RESERVE};
    metrics_set_collector(me, collect_metrics);
}

void cri_calls_done(actor_t *me) {
    runtime_t *self = actor_state(me);
    size_t at = 0;
    uint64_t key;
    void *value;
    while (imap_next(&self->calls, &at, &key, &value)) {
        cri_call_t *call = value;
        call_done(&call);
    }
    imap_done(&self->calls);
    vec_done(&self->held);
    for (int class = 0; class < CALL_CLASSES; class++) {
        for (size_t i = 0; i < self->queue[class].waiting.len; i++) {
            cri_call_t *call = self->queue[class].waiting.at[i].call;
            call_done(&call);
        }
        call_queue_done(&self->queue[class]);
    }
    shares_done(&self->call_shares);
}
