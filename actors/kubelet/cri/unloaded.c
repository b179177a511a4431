#include "actors/kubelet/cri/unloaded.h"
#include "actors/kubelet/cri/unrecorded_runs.h"
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/containerd_tasks.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include "runtime/io/disk_reserve.h"
#include <dirent.h>
#include <signal.h>
#include <unistd.h>

#define CONTAINERS "/containerd.services.containers.v1.Containers/"
#define TASKS      "/containerd.services.tasks.v1.Tasks/"
#define EXITED     CRI__CONTAINER_STATE__CONTAINER_EXITED

enum { TIMEOUT_MS = 30 * 1000, SHIM_TIMEOUT_MS = 3000, NODES_MAX = 1 << 20, EXIT_UNKNOWN = 255 };

struct unloaded_container {
    arena_t arena;
    Cri__ContainerStatus status;
    const char *sandbox_id;
    int stop_signal;
    bool is_examined;
};

static void drop(unloaded_t *u, const char *id) {
    unloaded_container_t *c = map_remove(&u->containers, id);
    if (c) arena_done(&c->arena);
    free(c);
}

static unloaded_container_t *next_of(const unloaded_t *u, size_t *at) {
    void *c;
    return map_next(&u->containers, at, nullptr, &c) ? c : nullptr;
}

static void *unpack(const unloaded_t *u, const ProtobufCMessageDescriptor *type, bytes_t packed) {
    void *body;
    return msg_unpack(actor_arena(u->me), type, packed, &body, nullptr) ? nullptr : body;
}

static int64_t now_ns(const unloaded_t *u) { return actor_wall_ms(u->me) * 1'000'000; }

// The first report of an end stays.
static void set_end(unloaded_container_t *c, int64_t at_ns, int32_t exit_code, bool is_known) {
    if (!c || c->status.state == EXITED) return;
    c->status.state = EXITED;
    c->status.finished_at = at_ns;
    c->status.exit_code = exit_code;
    c->status.reason = !is_known ? POD_REASON_LOST : exit_code ? "Error" : "Completed";
}

void unloaded_on_exit(unloaded_t *u, const char *id, uint32_t exit_code) {
    set_end(map_get(&u->containers, id), now_ns(u), (int32_t)exit_code, true);
}

size_t unloaded_count(const unloaded_t *u) {
    return u->is_searched ? map_len(&u->containers) + u->unreadable : 0;
}

bool unloaded_has_room(const unloaded_t *u) {
    return !access(u->statuses, W_OK) && !disk_check_room(u->statuses, nullptr);
}

// ---- containerd's record ------------------------------------------------------------------------
// An image names its signal with or without "SIG", or by its number.
static int signal_of(const char *name) {
    if (!strncasecmp(name, "SIG", 3)) name += 3;
    for (int n = 1; n < SIGRTMIN; n++)
        if (sigabbrev_np(n) && !strcasecmp(name, sigabbrev_np(n))) return n;
    const bool is_min = !strncasecmp(name, "RTMIN", 5), is_max = !strncasecmp(name, "RTMAX", 5);
    const long n = is_min || is_max ? (is_min ? SIGRTMIN : SIGRTMAX) + strtol(name + 5, nullptr, 10)
                                    : strtol(name, nullptr, 10);
    return n > 0 && n <= SIGRTMAX ? (int)n : SIGTERM;
}

// The entries of all maps of strings have the layout of this one.
typedef Cri__ContainerStatus__LabelsEntry string_entry_t;

static void *pairs_of(arena_t *arena, const ProtobufCMessageDescriptor *type, const node_t *map,
                      size_t *ret_len) {
    string_entry_t **pairs = ARENA_ARRAY(arena, string_entry_t *, (map ? node_len(map) : 0) + 1);
    *ret_len = 0;
    for (const node_t *n = map && map->type == NODE_MAP ? map->first : nullptr; n; n = n->next) {
        if (n->type != NODE_STRING) continue;
        string_entry_t *pair = pairs[(*ret_len)++] = msg_new(arena, type);
        pair->key = arena_strdup(arena, n->key);
        pair->value = arena_strdup(arena, n->text);
    }
    return pairs;
}

static const char *text_of(arena_t *arena, const node_t *map, const char *key) {
    return arena_strdup(arena, or_empty(node_get_str(map, key)));
}

// Returns CRI's part of the record, or NULL.
static const node_t *metadata_of(arena_t *arena, const Containerd__Container *record) {
    node_t *root;
    for (size_t i = 0; record && i < record->n_extensions; i++) {
        const Google__Any *json = record->extensions[i]->value;
        if (json && streq(record->extensions[i]->key, "io.cri-containerd.container.metadata") &&
            !node_parse_json(arena, (const char *)json->value.data, json->value.len, NODES_MAX,
                             &root, nullptr))
            return node_get(root, "Metadata");
    }
    return nullptr;
}

static void read_metadata(unloaded_container_t *c, const node_t *metadata, const char *image) {
    arena_t *arena = &c->arena;
    Cri__ContainerStatus *s = &c->status;
    const node_t *config = node_get(metadata, "Config"), *names = node_get(config, "metadata");
    int64_t attempt = 0;
    if (node_get(names, "attempt")) (void)node_is_int(node_get(names, "attempt"), &attempt);
    c->sandbox_id = text_of(arena, metadata, "SandboxID");
    c->stop_signal = signal_of(text_of(arena, metadata, "StopSignal"));
    s->metadata = msg_new(arena, &cri__container_metadata__descriptor);
    s->metadata->name = text_of(arena, names, "name");
    s->metadata->attempt = (uint32_t)attempt;
    s->image = msg_new(arena, &cri__image_spec__descriptor);
    s->image->image = arena_strdup(arena, image);
    s->image_ref = text_of(arena, metadata, "ImageRef");
    s->log_path = text_of(arena, metadata, "LogPath");
    s->labels = pairs_of(arena, &cri__container_status__labels_entry__descriptor,
                         node_get(config, "labels"), &s->n_labels);
    s->annotations = pairs_of(arena, &cri__container_status__annotations_entry__descriptor,
                              node_get(config, "annotations"), &s->n_annotations);
    string_entry_t *mark = msg_new(arena, &cri__container_status__labels_entry__descriptor);
    mark->key = POD_LABEL_UNLOADED;
    s->labels[s->n_labels++] = mark;
}

// Combines the task, if there is one, with the status that CRI stored last. Returns false if
// there is neither: that container is being created or removed.
static bool read_state(const unloaded_t *u, unloaded_container_t *c,
                       const Containerd__Process *task) {
    Cri__ContainerStatus *s = &c->status;
    const char *file = arena_printf(actor_arena(u->me), "%s/%s/status", u->statuses, s->id);
    const int64_t finished_ns = fs_number_after(file, "\"FinishedAt\":");
    s->created_at = fs_number_after(file, "\"CreatedAt\":");
    s->started_at = fs_number_after(file, "\"StartedAt\":");
    if (!s->created_at && !task) return false;
    if (!s->created_at) s->created_at = now_ns(u);
    const bool has_begun = task && task->status != CONTAINERD__STATUS__CREATED;
    if (has_begun && !s->started_at) s->started_at = s->created_at;
    const bool has_exited = has_begun && task->status == CONTAINERD__STATUS__STOPPED;
    if (has_exited) // else the exit of its shim would be kept
        unrecorded_runs_keep_exit(u->args->data_dir, u->args->run_dir, s->id, task->pid,
                                  task->exit_status);
    if (has_exited)
        set_end(c, task->exited_at ? task->exited_at->seconds * 1'000'000'000 : now_ns(u),
                (int32_t)task->exit_status, true);
    else if (!has_begun && finished_ns)
        set_end(c, finished_ns, (int32_t)fs_number_after(file, "\"ExitCode\":"), true);
    else if (!has_begun) // CRI cannot start it either; without a start time the pod replaces it
        set_end(c, now_ns(u), EXIT_UNKNOWN, false);
    return true;
}

// ---- the search ---------------------------------------------------------------------------------
static unloaded_container_t *current(const unloaded_t *u) {
    size_t at = 0;
    for (unloaded_container_t *c; (c = next_of(u, &at));)
        if (!c->is_examined) return c;
    return nullptr;
}

// Ends the search if containerd has given no answer, or is still loading.
static bool end_if_unanswered(unloaded_t *u, const grpc_result_t *result) {
    u->call = 0;
    if (result->err != ERR_UNAVAILABLE && result->err != ERR_TIMEOUT &&
        result->err != ERR_OVERLOADED && !streq(result->message, "server is not initialized yet"))
        return false;
    u->on_searched(u->me, result);
    return true;
}

static void on_task(void *arg, const grpc_result_t *result) {
    unloaded_t *u = arg;
    u->call = 0;
    if (result->err != ERR_TIMEOUT && end_if_unanswered(u, result)) return; // a shim may be frozen
    unloaded_container_t *c = current(u);
    const Containerd__GetResponse *reply =
        result->err ? nullptr : unpack(u, &containerd__get_response__descriptor, result->body);
    const Containerd__Process unknown = {}; // only "not found" proves that no task runs
    c->is_examined = read_state(u, c,
                                reply                          ? reply->process
                                : result->err == ERR_NOT_FOUND ? nullptr
                                                               : &unknown);
    if (!c->is_examined) drop(u, c->status.id);
    unloaded_search(u);
}

static void on_record(void *arg, const grpc_result_t *result) {
    unloaded_t *u = arg;
    if (end_if_unanswered(u, result)) return;
    unloaded_container_t *c = current(u);
    const Containerd__GetContainerResponse *reply =
        result->err ? nullptr
                    : unpack(u, &containerd__get_container_response__descriptor, result->body);
    const node_t *metadata = reply ? metadata_of(actor_arena(u->me), reply->container) : nullptr;
    if (!metadata) {
        u->unreadable += result->err && result->err != ERR_NOT_FOUND;
        drop(u, c->status.id);
        return unloaded_search(u);
    }
    read_metadata(c, metadata, reply->container->image);
    const Containerd__GetRequest get = {.base.descriptor = &containerd__get_request__descriptor,
                                        .container_id = c->status.id};
    u->call = grpc_call(u->grpc, TASKS "Get", &get.base, SHIM_TIMEOUT_MS, on_task, u);
}

static void on_status(void *arg, const grpc_result_t *result) {
    unloaded_t *u = arg;
    if (end_if_unanswered(u, result)) return;
    const Containerd__GetContainerRequest get = {.base.descriptor =
                                                     &containerd__get_container_request__descriptor,
                                                 .id = current(u)->status.id};
    if (result->err != ERR_NOT_FOUND) {
        drop(u, get.id);
        return unloaded_search(u);
    }
    u->call = grpc_call(u->grpc, CONTAINERS "Get", &get.base, TIMEOUT_MS, on_record, u);
}

static void add_id(unloaded_t *u, const char *id) {
    if (strlen(id) > UNLOADED_ID_LEN_MAX || map_get(&u->containers, id)) return;
    unloaded_container_t *c = NEW(unloaded_container_t);
    c->status = (Cri__ContainerStatus){.base.descriptor = &cri__container_status__descriptor,
                                       .id = arena_strdup(&c->arena, id),
                                       .state = CRI__CONTAINER_STATE__CONTAINER_RUNNING};
    map_put(&u->containers, id, c);
}

// An item of the stream has the same fields as the answer to Get.
static void on_id(void *arg, bytes_t item) {
    CLEANUP(arena_done) arena_t arena = {};
    void *body;
    if (msg_unpack(&arena, &containerd__get_container_response__descriptor, item, &body, nullptr))
        return;
    const Containerd__Container *record = ((Containerd__GetContainerResponse *)body)->container;
    if (record) add_id(arg, record->id);
}

// The stream has whole records, so pods can make it fail or time out by their size. The folder has
// only ids, but an existing containerd may have it elsewhere.
static void on_ids(void *arg, const grpc_result_t *result) {
    unloaded_t *u = arg;
    u->call = 0;
    if (result->err != ERR_TIMEOUT && end_if_unanswered(u, result)) return;
    DIR *dir = opendir(u->statuses);
    for (const struct dirent *e; dir && (e = readdir(dir));)
        if (e->d_name[0] != '.') add_id(u, e->d_name);
    if (dir) closedir(dir);
    u->has_ids = true;
    unloaded_search(u);
}

void unloaded_search(unloaded_t *u) {
    static const char *filter = "labels.\"io.cri-containerd.kind\"==container";
    if (u->call) return;
    const unloaded_container_t *c = current(u);
    if (!u->has_ids) {
        const Containerd__ListContainersRequest list = {
            .base.descriptor = &containerd__list_containers_request__descriptor,
            .n_filters = 1,
            .filters = &filter};
        u->call =
            grpc_open(u->grpc, CONTAINERS "ListStream", &list.base, TIMEOUT_MS, on_id, on_ids, u);
    } else if (c) {
        const Cri__ContainerStatusRequest status = {.base.descriptor =
                                                        &cri__container_status_request__descriptor,
                                                    .container_id = c->status.id};
        u->call = grpc_call(u->grpc, "/runtime.v1.RuntimeService/ContainerStatus", &status.base,
                            TIMEOUT_MS, on_status, u);
    } else {
        u->is_searched = true;
        u->on_searched(u->me, &(grpc_result_t){.message = ""});
    }
}

static void drop_all(unloaded_t *u) {
    size_t at = 0;
    for (const unloaded_container_t *c; (c = next_of(u, &at));) drop(u, c->status.id);
    map_done(&u->containers);
}

void unloaded_reset(unloaded_t *u) {
    const uint64_t call = u->call;
    drop_all(u);
    u->has_ids = u->is_searched = false;
    u->unreadable = 0;
    u->call = 0;
    if (!call) return;
    grpc_cancel(u->grpc, call);
    unloaded_search(u); // calls wait for it
}

void unloaded_done(unloaded_t *u) {
    drop_all(u);
    free(u->statuses);
}

// ---- CRI's calls --------------------------------------------------------------------------------
bytes_t unloaded_status(const unloaded_t *u, const char *id) {
    unloaded_container_t *c = map_get(&u->containers, id);
    if (!c) return (bytes_t){};
    const Cri__ContainerStatusResponse reply = {.base.descriptor =
                                                    &cri__container_status_response__descriptor,
                                                .status = &c->status};
    return msg_pack(actor_arena(u->me), &reply.base);
}

static bool has_label(const Cri__ContainerStatus *s, const char *key, const char *value) {
    for (size_t i = 0; i < s->n_labels; i++)
        if (streq(s->labels[i]->key, key)) return streq(s->labels[i]->value, value);
    return false;
}

static bool passes(const unloaded_container_t *c, const Cri__ContainerFilter *f) {
    for (size_t i = 0; i < f->n_label_selector; i++)
        if (!has_label(&c->status, f->label_selector[i]->key, f->label_selector[i]->value))
            return false;
    return (is_empty(f->id) || streq(f->id, c->status.id)) &&
           (is_empty(f->pod_sandbox_id) || streq(f->pod_sandbox_id, c->sandbox_id)) &&
           (!f->state || f->state->state == c->status.state);
}

bytes_t unloaded_add_to_list(const unloaded_t *u, const Cri__ContainerFilter *filter,
                             bytes_t list) {
    arena_t *arena = actor_arena(u->me);
    Cri__ListContainersResponse more = {
        .base.descriptor = &cri__list_containers_response__descriptor,
        .containers = ARENA_ARRAY(arena, Cri__Container *, map_len(&u->containers) + 1)};
    size_t at = 0;
    for (const unloaded_container_t *c; (c = next_of(u, &at));) {
        if (filter && !passes(c, filter)) continue;
        const Cri__ContainerStatus *s = &c->status;
        Cri__Container *item = more.containers[more.n_containers++] =
            ARENA_NEW(arena, Cri__Container);
        *item = (Cri__Container){.base.descriptor = &cri__container__descriptor,
                                 .id = s->id,
                                 .pod_sandbox_id = c->sandbox_id,
                                 .metadata = s->metadata,
                                 .image = s->image,
                                 .image_ref = s->image_ref,
                                 .state = s->state,
                                 .created_at = s->created_at,
                                 .n_labels = s->n_labels,
                                 .labels = (void *)s->labels,
                                 .n_annotations = s->n_annotations,
                                 .annotations = (void *)s->annotations};
    }
    // Two packed lists in a row are one list.
    const bytes_t added = msg_pack(arena, &more.base);
    text_t both = {.arena = arena};
    if (list.len) text_addn(&both, (const char *)list.at, list.len);
    if (added.len) text_addn(&both, (const char *)added.at, added.len);
    return (bytes_t){(const void *)text_str(&both), both.len};
}

static bool has_failed(const grpc_result_t *result) {
    return result->err && result->err != ERR_NOT_FOUND;
}

static void on_waited(void *arg, const grpc_result_t *result) {
    unloaded_call_t *stop = arg;
    unloaded_t *u = stop->unloaded;
    if (result->err == ERR_TIMEOUT && stop->grace_ms) {
        stop->grace_ms = 0;
        return unloaded_stop(stop);
    }
    if (has_failed(result)) return stop->done(stop->arg, result);
    const Containerd__WaitResponse *end =
        result->err ? nullptr : unpack(u, &containerd__wait_response__descriptor, result->body);
    set_end(map_get(&u->containers, stop->id), now_ns(u),
            end ? (int32_t)end->exit_status : EXIT_UNKNOWN, end);
    stop->done(stop->arg, &(grpc_result_t){.message = ""});
}

static void on_signalled(void *arg, const grpc_result_t *result) {
    unloaded_call_t *stop = arg;
    if (has_failed(result)) return stop->done(stop->arg, result);
    const Containerd__WaitRequest wait = {.base.descriptor = &containerd__wait_request__descriptor,
                                          .container_id = stop->id};
    (void)grpc_call(stop->unloaded->grpc, TASKS "Wait", &wait.base,
                    stop->grace_ms ? stop->grace_ms : TIMEOUT_MS, on_waited, stop);
}

void unloaded_stop(unloaded_call_t *stop) {
    const unloaded_container_t *c = map_get(&stop->unloaded->containers, stop->id);
    const Containerd__KillRequest kill = {.base.descriptor = &containerd__kill_request__descriptor,
                                          .container_id = stop->id,
                                          .signal = c && stop->grace_ms ? c->stop_signal : SIGKILL};
    (void)grpc_call(stop->unloaded->grpc, TASKS "Kill", &kill.base, TIMEOUT_MS, on_signalled, stop);
}

static const unloaded_container_t *next_to_remove(const unloaded_call_t *call) {
    size_t at = 0;
    for (const unloaded_container_t *c; (c = next_of(call->unloaded, &at));)
        if (c->is_examined && (streq(c->status.id, call->id) || streq(c->sandbox_id, call->id)))
            return c;
    return nullptr;
}

// The requests to delete a task and a record have only the id, as that of Get.
static void delete_next(unloaded_call_t *call, const char *path, grpc_done_fn *next) {
    const unloaded_container_t *c = next_to_remove(call);
    if (!c) return call->done(call->arg, &(grpc_result_t){.message = ""});
    snprintf(call->deleted, sizeof call->deleted, "%s", c->status.id);
    const Containerd__GetContainerRequest request = {
        .base.descriptor = &containerd__get_container_request__descriptor, .id = c->status.id};
    (void)grpc_call(call->unloaded->grpc, path, &request.base, TIMEOUT_MS, next, call);
}

// A record that stayed would have the name of its successor, and containerd would not start.
static void on_record_deleted(void *arg, const grpc_result_t *result) {
    unloaded_call_t *call = arg;
    if (has_failed(result)) return call->done(call->arg, result);
    drop(call->unloaded, call->deleted);
    unloaded_remove(call);
}

static void on_task_deleted(void *arg, const grpc_result_t *result) {
    unloaded_call_t *call = arg;
    if (has_failed(result)) return call->done(call->arg, result);
    delete_next(call, CONTAINERS "Delete", on_record_deleted);
}

void unloaded_remove(unloaded_call_t *call) { delete_next(call, TASKS "Delete", on_task_deleted); }
