// Static pods: described by files in a folder of this node, run without the API server. Each has a
// mirror there, so that it can be seen; deleting the mirror only makes it anew.
//
//     folder ─► side thread (static_folder.h) ─► entry ─► pod actor
//                                                     └► mirror pod in the API ◄─ its status
//
// Two rules decide all:
//  1. A pod ends when the folder has been without it for MISSING_MS. That time begins anew while
//     the folder or the pod's file cannot be read. The file of a pod that was found on the machine
//     is not known, so all files count for it.
//  2. A pod starts when no other static pod has its name. A new invalid pod also waits while any
//     pod stays by rule 1, since it may be that one with a mistake. Otherwise it starts.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/static_pods/static_folder.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"
#include "runtime/base/str_list.h"
#include "runtime/io/side_call.h"
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <unistd.h>

enum {
    LOOK_AGAIN_MS = 20 * 1000, // for file systems that report no changes
    DELETE_AGAIN_MS = 5 * 1000,
    SETTLE_MS = 50,
    MISSING_MS = 5 * 1000, // editors and deploy tools remove a file, or write it in pieces
    STUCK_MS = 5 * 1000,
    LOOK_SOON_MS = 500,
};

// Also the tag of deletions of mirrors. Other ids are numbers of entries, for creating mirrors.
enum { TAG_MANIFESTS };

typedef struct {
    bool is_running;
    int64_t since_ms;
} static_grace_t;

typedef struct {
    char *path;
    char *refusal; // why the API does not take the pod's mirror; NULL: it has not refused
    static_grace_t grace;
} static_file_t;

typedef struct {
    static_folder_t folder;
    const char *run_dir, *data_dir;
    int watch_fd; // a copy of manifests_fd, which the reading closes; -1: none
} static_reading_t;

typedef struct {
    int manifests_fd; // inotify on the folder of static pods
    bool has_fd;
    bool awaits_runtime;  // before the first reading
    side_call_t *reading; // its data are a static_reading_t; NULL: none is in progress
    int64_t reading_since_ms;
    bool is_reading_outdated;   // the folder has changed since it began
    map_t files;                // the uid of a static pod -> static_file_t; owned
    static_grace_t found_grace; // of the pods that were found on the machine
    bool has_read_all;          // that time has ended
    map_t found_running;        // the uids of those pods with a running container; value: not NULL
    bool are_mirrors_dirty;     // they must be compared with the files
    char *finding;              // of the last reading; owned; NULL: none
} kubelet_static_t;

static const entry_t *find_named(actor_t *me, const char *ns, const char *name) {
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));)
        if (e->is_static && streq(e->own->namespace_, ns) && streq(e->own->name, name)) return e;
    return NULL;
}

static bool is_static_uid(const char *uid) {
    return strlen(uid) == STATIC_UID_LEN && !strchr(uid, '-');
}

bool kubelet_static_holds(actor_t *me, const char *uid, const char *ns, const char *name) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (k->has_read_all || !is_static_uid(uid)) return false;
    return !find_named(me, ns, name); // else a readable file has replaced it
}

void kubelet_static_note_containers(actor_t *me, const Cri__ListContainersResponse *list) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (k->has_read_all) return;
    map_done(&k->found_running);
    k->found_running = (map_t){0};
    for (size_t i = 0; i < list->n_containers; i++) {
        const Cri__Container *c = list->containers[i];
        const char *uid = or_empty(container_label(c, LABEL_POD_UID));
        if (c->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING && is_static_uid(uid))
            map_put(&k->found_running, uid, k);
    }
    k->are_mirrors_dirty = true;
}

bool kubelet_static_holds_running(actor_t *me) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    return !k->has_read_all && k->finding && map_len(&k->found_running);
}

static Node__HostFinding *new_finding(actor_t *me, const char *name, const char *text) {
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = name;
    finding->text = text;
    return finding;
}

Node__HostFinding *kubelet_static_finding(actor_t *me) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    return k->finding ? new_finding(me, "StaticPodsUnreadable", k->finding) : NULL;
}

Node__HostFinding *kubelet_mirror_finding(actor_t *me) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    size_t at = 0;
    for (void *value; map_next(&k->files, &at, NULL, &value);) {
        const static_file_t *file = value;
        if (!file->refusal) continue;
        return new_finding(
            me, "StaticPodRefused",
            arena_printf(actor_arena(me),
                         "the API refuses the static pod of %s, so no Service has it, and with "
                         "network policies it does not start: %.300s. To fix it: remove this cause",
                         file->path, file->refusal));
    }
    return NULL;
}

static void keep_finding(actor_t *me, const char *problem) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    char *text =
        problem ? str_printf("static pods are left as they are%s: %s",
                             k->has_read_all ? "" : ", so after a reboot some are down", problem)
                : NULL;
    if (!streq(or_empty(text), or_empty(k->finding))) kubelet_check_again(me);
    free(k->finding);
    k->finding = text;
}

// `reason` NULL: the pod has its mirror, or needs none.
static void keep_refusal(actor_t *me, const entry_t *e, const char *reason) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    static_file_t *file = map_get(&k->files, e->uid);
    if (!file || (!reason && !file->refusal)) return;
    if (reason && file->refusal && streq(file->refusal, reason)) return;
    free(file->refusal);
    file->refusal = reason ? str_dup(reason) : NULL;
    kubelet_check_again(me);
}

// ---- following a reading ------------------------------------------------------------------------
static void free_file(static_file_t *file) {
    if (!file) return;
    free(file->path);
    free(file->refusal);
    free(file);
}

// Returns true when `is_missing` has been true for MISSING_MS without a break.
static bool advance_grace(static_grace_t *grace, bool is_missing, int64_t now_ms) {
    if (!grace->is_running) grace->since_ms = now_ms;
    grace->is_running = is_missing;
    return is_missing && now_ms - grace->since_ms >= MISSING_MS;
}

static const static_pod_t *find_uid(const static_folder_t *f, const char *uid) {
    for (size_t i = 0; i < f->pods_len; i++)
        if (streq(f->pods[i].pod->metadata->uid, uid)) return &f->pods[i];
    return NULL;
}

// Applies rule 1. Returns true if a pod waits for its end.
static bool end_pods(actor_t *me, const static_folder_t *f) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    bool is_waiting = false;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        static_file_t *file = map_get(&k->files, e->uid);
        if (!file) continue;
        const static_pod_t *pod = find_uid(f, e->uid);
        if (pod) {
            free(file->path);
            file->path = str_dup(pod->path);
        }
        bool is_missing =
            !pod && !f->is_unreadable && !str_list_has(f->broken, f->broken_len, file->path);
        is_waiting |= is_missing;
        if (!advance_grace(&file->grace, is_missing, actor_now_ms(me))) continue;
        keep_refusal(me, e, NULL);
        free_file(map_remove(&k->files, e->uid));
        e->gone = e->dirty = self->stirred = true;
    }
    if (!k->has_read_all && advance_grace(&k->found_grace, !f->problem, actor_now_ms(me)))
        k->has_read_all = self->stirred = true;
    return is_waiting || (!k->has_read_all && !f->problem);
}

// Returns true if a static pod stays although the reading lacks it.
static bool holds_any_pod(actor_t *me, const static_folder_t *f) {
    const kubelet_t *self = actor_state(me);
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    size_t at = 0;
    for (const char *uid; map_next(&k->files, &at, &uid, NULL);)
        if (!find_uid(f, uid)) return true;
    for (size_t i = 0; i < self->orphans.len; i++) {
        const record_t *found = self->orphans.at[i];
        if (!find_uid(f, found->uid) &&
            kubelet_static_holds(me, found->uid, found->namespace_, found->name))
            return true;
    }
    return false;
}

// Applies rule 2. Returns true if the pod waits for one that is ending.
static bool start_pod(actor_t *me, const static_folder_t *f, const static_pod_t *pod) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    const Meta__ObjectMeta *meta = pod->pod->metadata;
    const entry_t *other = map_get(&self->by_uid, meta->uid);
    if (!other) other = find_named(me, meta->namespace_, meta->name);
    if (other) return other->gone;
    if (pod->is_invalid && !map_get(&self->on_runtime, meta->uid) && holds_any_pod(me, f))
        return false;
    static_file_t *file = NEW(static_file_t);
    file->path = str_dup(pod->path);
    free_file(map_put(&k->files, meta->uid, file));
    entry_t *e = kubelet_entry(me, meta->uid, meta->namespace_, meta->name);
    e->is_static = e->dirty = self->stirred = true;
    e->own = record_new(&pod->pod->base);
    log_info(actor_address(me), "static pod %s/%s of %s", meta->namespace_, meta->name, pod->path);
    return false;
}

// Returns true if the folder must soon be read again.
static bool follow(actor_t *me, const static_folder_t *f) {
    const kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    bool is_waiting = end_pods(me, f);
    // If two pods have one name, the one that runs already comes first.
    for (size_t i = 0; i < f->pods_len; i++)
        if (map_get(&self->on_runtime, f->pods[i].pod->metadata->uid))
            is_waiting |= start_pod(me, f, &f->pods[i]);
    for (size_t i = 0; i < f->pods_len; i++) is_waiting |= start_pod(me, f, &f->pods[i]);
    keep_finding(me, f->problem ? f->problem : static_folder_find_duplicate(actor_arena(me), f));
    k->are_mirrors_dirty = true;
    return is_waiting;
}

// ---- reading ------------------------------------------------------------------------------------
static void read_in(actor_t *me, int64_t delay_ms) {
    actor_timer(me, module_tag(MODULE_STATIC, TAG_MANIFESTS), delay_ms);
}

// Runs on the side thread. The watch is added each time, because the folder may be a new one.
static void read_folder(side_call_t *call) {
    static_reading_t *reading = call->data;
    if (reading->watch_fd >= 0)
        inotify_add_watch(reading->watch_fd, reading->folder.folder,
                          IN_CLOSE_WRITE | IN_MOVED_FROM | IN_MOVED_TO | IN_DELETE);
    close_fdp(&reading->watch_fd);
    why_t why; // a reading needs the file of UIDs, and may write it
    if (needed_disks_check_data(reading->run_dir, reading->data_dir, &why)) {
        reading->folder.is_unreadable = true;
        reading->folder.problem = arena_strdup(&call->arena, why.text);
        return;
    }
    static_folder_read(&call->arena, &reading->folder);
}

static void drop_reading(actor_t *me) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (k->reading && k->reading->fd >= 0) actor_unwatch_fd(me, k->reading->fd);
    side_call_release(&k->reading);
}

static void end_reading(actor_t *me) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    const static_reading_t *reading = k->reading->data;
    bool is_waiting = follow(me, &reading->folder);
    drop_reading(me);
    read_in(me, k->is_reading_outdated ? SETTLE_MS : is_waiting ? LOOK_SOON_MS : LOOK_AGAIN_MS);
}

static void fail_reading(actor_t *me, const char *reason) {
    const kubelet_t *self = actor_state(me);
    const static_folder_t failed = {.is_unreadable = true,
                                    .problem =
                                        arena_printf(actor_arena(me), "reading the folder %s %s",
                                                     self->args.manifest_dir, reason)};
    (void)follow(me, &failed);
    read_in(me, LOOK_AGAIN_MS);
}

static side_call_t *new_reading(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    side_call_t *call = side_call_new(read_folder);
    const static_reading_t reading = {
        .folder = {.folder = arena_strdup(&call->arena, self->args.manifest_dir),
                   .node = arena_strdup(&call->arena, actor_name(me)),
                   .uid_file = arena_printf(&call->arena, "%s/pods/.static-%.200s",
                                            self->args.data_dir, actor_name(me))},
        .run_dir = arena_strdup(&call->arena, or_empty(self->args.run_dir)),
        .data_dir = arena_strdup(&call->arena, self->args.data_dir),
        .watch_fd = k->has_fd ? fcntl(k->manifests_fd, F_DUPFD_CLOEXEC, 0) : -1};
    call->data = arena_dup(&call->arena, &reading, sizeof reading);
    return call;
}

// A simulated node has no threads.
static void begin_reading(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    k->reading = new_reading(me);
    k->reading_since_ms = actor_now_ms(me);
    k->is_reading_outdated = false;
    if (self->args.simulated) {
        read_folder(k->reading);
        return end_reading(me);
    }
    int code = side_call_start(k->reading);
    if (!code) {
        actor_watch_fd(me, k->reading->fd, EPOLLIN);
        return read_in(me, STUCK_MS);
    }
    close_fdp(&((static_reading_t *)k->reading->data)->watch_fd);
    side_call_release(&k->reading);
    fail_reading(me, arena_printf(actor_arena(me), "needs a thread: %s", strerror(code)));
}

// The first reading waits for the runtime's list of sandboxes, as all pods do.
static void read_when_due(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    k->are_mirrors_dirty = true;
    if (is_empty(self->args.manifest_dir) || !self->known) return;
    if (!k->reading) return begin_reading(me);
    int64_t left_ms = k->reading_since_ms + STUCK_MS - actor_now_ms(me);
    if (left_ms > 0) return read_in(me, left_ms);
    fail_reading(me, "hangs. To fix it: check its disk or server");
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    k->has_read_all = is_empty(self->args.manifest_dir);
    k->are_mirrors_dirty = true;
    k->awaits_runtime = !k->has_read_all;
    if (!k->has_read_all && !self->args.simulated) {
        k->manifests_fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
        k->has_fd = k->manifests_fd >= 0;
    }
    if (k->has_fd) actor_watch_fd(me, k->manifests_fd, EPOLLIN);
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (k->reading && fd == k->reading->fd && k->reading->has_ended) return end_reading(me);
    if (!k->has_fd || fd != k->manifests_fd) return;
    char events[4096];
    while (read(k->manifests_fd, events, sizeof events) > 0) {}
    k->is_reading_outdated = true;
    read_in(me, SETTLE_MS); // one save, many events
}

static void stop(actor_t *me) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    size_t at = 0;
    for (void *file; map_next(&k->files, &at, NULL, &file);) free_file(file);
    map_done(&k->files);
    map_done(&k->found_running);
    free(k->finding);
    drop_reading(me);
    if (!k->has_fd) return;
    actor_unwatch_fd(me, k->manifests_fd);
    close(k->manifests_fd);
}

// ---- mirrors ----------------------------------------------------------------------------------
bool kubelet_is_mirror(const record_t *record) {
    return object_annotation(record->object, KUBELET_MIRROR) != NULL;
}

// Any user who may create pods can write the annotation, with the uid of another's pod.
static entry_t *of_mirror(kubelet_t *self, const record_t *record) {
    entry_t *e =
        map_get(&self->by_uid, or_empty(object_annotation(record->object, KUBELET_MIRROR)));
    const record_t *pod = e && e->is_static ? e->own : NULL;
    return pod && streq(pod->namespace_, record->namespace_) && streq(pod->name, record->name)
               ? e
               : NULL;
}

// Returns true if the mirror of a pod without an entry stays. No actor writes its status. So the
// mirror of a stopped pod would say Running, and keep the pod in its Service.
static bool holds_mirror(actor_t *me, const record_t *mirror) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    const char *uid = object_annotation(mirror->object, KUBELET_MIRROR);
    return kubelet_static_holds(me, uid, mirror->namespace_, mirror->name) &&
           (!k->finding || map_get(&k->found_running, uid));
}

// Deletes a mirror whose file is gone or has changed. One that is being deleted goes at once: its
// pod does not end with it.
static void delete_if_unwanted(actor_t *me, const record_t *mirror) {
    const entry_t *e = of_mirror(actor_state(me), mirror);
    bool has_pod = e ? !e->gone : holds_mirror(me, mirror);
    if (has_pod && !object_meta_read(mirror->object)->deletiontimestamp) return;
    api_delete_options_t options = {.uid = mirror->uid, .has_grace = true, .grace_seconds = 0};
    api_delete(me, &pod_kind, mirror->namespace_, mirror->name, &options,
               module_tag(MODULE_STATIC, TAG_MANIFESTS));
}

void kubelet_mirror_changed(actor_t *me, const record_t *was, const record_t *is) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    entry_t *e = of_mirror(self, is ? is : was);
    if (e) {
        record_unref((record_t **)&e->record);
        e->record = is ? record_ref(is) : NULL;
        if (is) keep_refusal(me, e, NULL);
        e->mirroring = false;
        e->mirror_dirty = is && !was;
        self->stirred = true;
    }
    if (!informer_is_synced(self->pods))
        k->are_mirrors_dirty = true;
    else if (is)
        delete_if_unwanted(me, is);
}

// A mirror may be older than its entry, and may have outlived its file without a watch event.
static void compare_mirrors(actor_t *me) {
    kubelet_t *self = actor_state(me);
    records_t pods = informer_all(self->pods);
    for (size_t i = 0; i < pods.len; i++) {
        if (!kubelet_is_mirror(pods.at[i])) continue;
        const entry_t *e = of_mirror(self, pods.at[i]);
        if (e && e->is_static && !e->record)
            kubelet_mirror_changed(me, NULL, pods.at[i]);
        else
            delete_if_unwanted(me, pods.at[i]);
    }
}

// Each static pod that is known to have no mirror gets one.
static void settle(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (k->awaits_runtime && self->known) {
        k->awaits_runtime = false;
        read_when_due(me);
    }
    if (!self->registered || !informer_is_synced(self->pods)) return;
    if (k->are_mirrors_dirty) compare_mirrors(me);
    k->are_mirrors_dirty = false;
    if (is_empty(self->args.manifest_dir)) return;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        if (!e->is_static || e->gone || e->record || e->mirroring) continue;
        Core__Pod *pod = msg_dup(actor_arena(me), e->own->object);
        object_set_annotation(actor_arena(me), &pod->base, KUBELET_MIRROR, e->uid);
        pod->metadata->uid = NULL;
        e->mirroring = true;
        api_create(me, &pod_kind, &pod->base, module_tag(MODULE_STATIC, e->number));
    }
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    const kubelet_t *self = actor_state(me);
    const entry_t *e = imap_get(&self->by_number, tag_id(msg->tag));
    if (tag_id(msg->tag) == TAG_MANIFESTS && failure->err != ERR_NOT_FOUND)
        actor_timer(me, msg->tag, DELETE_AGAIN_MS);
    if (!e) return;
    const char *reason = api_failure(actor_arena(me), failure->body).why;
    log_debug(actor_address(me), "mirror of %s: %s", e->address, reason);
    if (failure->err == ERR_INVALID || failure->err == ERR_FORBIDDEN ||
        failure->err == ERR_NOT_FOUND)
        keep_refusal(me, e, reason);
    actor_timer(me, msg->tag, KUBELET_RETRY_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    const kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, id);
    if (e) e->mirroring = false;
    if (id == TAG_MANIFESTS) read_when_due(me);
}

const module_t kubelet_static_module = {.state_size = sizeof(kubelet_static_t),
                                        .start = start,
                                        .stop = stop,
                                        .settle = settle,
                                        .on_timer = on_timer,
                                        .on_failure = on_failure,
                                        .on_fd = on_fd};
