// Static pods: described by files in a folder of this node, run without the API server. Each has a
// mirror there, so that it can be seen; deleting the mirror only makes it anew.
//
//     file ─► pod (name-NODE, uid = hash of node and text) ─► entry ─► pod actor
//                                                          └► mirror pod in the API ◄─ its status
//
// Until the folder has been read in full once, a static pod that is found on the machine may belong
// to a file that cannot be read. It is left as it is, and so is its mirror.
#include "actors/kubelet/agent/kubelet_state.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include <dirent.h>
#include <errno.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    MANIFESTS_MAX = 200,
    MANIFEST_MAX_BYTES = 1 << 20,
    LOOK_AGAIN_MS = 20 * 1000,
    DELETE_AGAIN_MS = 5 * 1000,
    SETTLE_MS = 50,
    MISSING_MS = 5 * 1000, // editors and deploy tools remove a file before they write it
    LOOK_SOON_MS = 500,
    STATIC_UID_LEN = 32 // the UIDs of the API have dashes, and are longer
};

// Also the tag of deletions of mirrors. Other ids are numbers of entries, for creating mirrors.
enum { TAG_MANIFESTS };

typedef struct {
    char *path;
    bool is_missing;
    int64_t missing_since_ms;
} static_file_t;

typedef struct {
    int manifests_fd; // inotify on the folder of static pods
    bool has_fd;
    map_t files; // the uid of a static pod -> static_file_t; owned
    bool has_read_all;      // once since the start
    bool are_mirrors_dirty; // they must be compared with the files
    char *finding;          // of the last reading; owned; NULL: none
} kubelet_static_t;

bool kubelet_static_holds(actor_t *me, const char *uid, const char *ns, const char *name) {
    const kubelet_t *self = actor_state(me);
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (k->has_read_all || strlen(uid) != STATIC_UID_LEN || strchr(uid, '-')) return false;
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (e->is_static && streq(e->own->namespace_, ns) && streq(e->own->name, name))
            return false; // a readable file has replaced it
    return true;
}

Node__HostFinding *kubelet_static_finding(actor_t *me) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (!k->finding) return NULL;
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = "StaticPodsUnreadable";
    finding->text = k->finding;
    return finding;
}

// ---- reading ----------------------------------------------------------------------------------
static char *read_file(const char *path, size_t *ret_len) {
    struct stat st;
    text_t text = TEXT_HEAP;
    if (stat(path, &st) || !S_ISREG(st.st_mode) || fs_read(path, MANIFEST_MAX_BYTES, &text, NULL))
        return text_done(&text), NULL;
    *ret_len = text.len;
    return text_steal(&text);
}

// What the API server would have made of it.
static void complete(actor_t *me, Core__Pod *pod, const char *text, size_t len) {
    arena_t *arena = actor_arena(me);
    Meta__ObjectMeta *meta = object_meta(arena, &pod->base);
    uint64_t hash = hash_fnv64a(actor_name(me), strlen(actor_name(me)));
    hash = hash_fnv64a_more(hash, or_empty(meta->name), strlen(or_empty(meta->name)));
    uint64_t more = hash_fnv64a_more(hash, text, len);
    meta->uid =
        arena_printf(arena, "%016llx%016llx", (unsigned long long)hash, (unsigned long long)more);
    meta->name = arena_printf(arena, "%s-%s", or_empty(meta->name), actor_name(me));
    if (is_empty(meta->namespace_)) meta->namespace_ = "default";
    object_set_annotation(arena, &pod->base, "kubernetes.io/config.hash", meta->uid);
    object_set_annotation(arena, &pod->base, KUBELET_CONFIG_SOURCE, "file");
    pod->spec->nodename = actor_name(me);
    pod->status = NULL;
    pod_kind.defaults(arena, &pod->base);
}

static void free_file(static_file_t *file) {
    if (file) free(file->path);
    free(file);
}

static bool take_pod(actor_t *me, const char *file, Core__Pod *pod, const char *text, size_t len) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (!pod->spec || !pod->spec->n_containers || is_empty(object_meta_read(&pod->base)->name)) {
        log_warn(actor_address(me), "%s: a static pod needs a name and containers", file);
        return false;
    }
    complete(me, pod, text, len);
    const Meta__ObjectMeta *meta = pod->metadata;
    entry_t *e = map_get(&self->by_uid, meta->uid);
    static_file_t *source = NEW(static_file_t);
    source->path = str_dup(file);
    free_file(map_put(&k->files, meta->uid, source));
    if (e) {
        e->seen = true;
        return true;
    }
    e = kubelet_entry(me, meta->uid, meta->namespace_, meta->name);
    e->is_static = e->seen = e->dirty = self->stirred = true;
    e->own = record_new(&pod->base);
    log_info(actor_address(me), "static pod %s/%s of %s", meta->namespace_, meta->name, file);
    return true;
}

// Returns false if the file is empty or broken, or cannot be read.
static bool read_manifest(actor_t *me, const char *path) {
    size_t len = 0;
    char *text CLEANUP(free_charp) = read_file(path, &len);
    manifests_t found;
    why_t why;
    if (!text || strspn(text, " \t\r\n") == len) return false;
    if (manifests_read(actor_arena(me), &scheme_compiled, path, text, len, true, &found, &why)) {
        log_warn(actor_address(me), "%s", why.text);
        return false;
    }
    bool is_sound = true;
    for (size_t i = 0; i < found.len; i++) {
        if (found.at[i].kind == &pod_kind)
            is_sound &= take_pod(me, path, (Core__Pod *)found.at[i].obj, text, len);
        else
            log_warn(actor_address(me), "%s: only pods can be static", path);
    }
    return is_sound;
}

// Keeps the pods of a file that says nothing about them now. `path` NULL: those of all files.
static void keep_pods(actor_t *me, const char *path) {
    const kubelet_static_t *k = module_state(me, MODULE_STATIC);
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));) {
        const static_file_t *file = map_get(&k->files, e->uid);
        if (file && (!path || streq(file->path, path))) e->seen = true;
    }
}

static bool is_manifest(const char *name) {
    return name[0] != '.' &&
           (has_suffix(name, ".yaml") || has_suffix(name, ".yml") || has_suffix(name, ".json"));
}

// Returns what could not be read and what to do about it, or NULL. Names one file of several.
static const char *read_folder(actor_t *me, const char *folder) {
    arena_t *arena = actor_arena(me);
    const char *broken = NULL;
    size_t read = 0;
    DIR *dir = opendir(folder);
    for (const struct dirent *one; dir && (errno = 0, one = readdir(dir));) {
        if (!is_manifest(one->d_name)) continue;
        const char *path = arena_printf(arena, "%s/%s", folder, one->d_name);
        if (++read <= MANIFESTS_MAX && read_manifest(me, path)) continue;
        keep_pods(me, path);
        if (!broken || strcmp(path, broken) < 0) broken = path;
    }
    int error = errno;
    if (dir) closedir(dir);
    if (error) {
        keep_pods(me, NULL);
        return arena_printf(arena,
                            "the folder %s cannot be read: %s. To fix it: bring the folder back, "
                            "or remove staticPodPath from kubelet.yaml",
                            folder, strerror(error));
    }
    if (read > MANIFESTS_MAX)
        return arena_printf(arena, "the folder %s has more than %d files. To fix it: delete some",
                            folder, MANIFESTS_MAX);
    if (!broken) return NULL;
    return arena_printf(
        arena, "the file %s is empty, invalid or unreadable. To fix it: correct or delete it",
        broken);
}

static void keep_finding(actor_t *me, const char *problem) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    char *text = problem ? str_printf("static pods are left as they are: %s", problem) : NULL;
    if (!streq(or_empty(text), or_empty(k->finding))) kubelet_check_again(me);
    free(k->finding);
    k->finding = text;
}

static bool is_replaced(actor_t *me, const entry_t *old) {
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));)
        if (e->is_static && e->seen && streq(e->own->key, old->own->key)) return true;
    return false;
}

// Ends the pods that no file describes any more. Returns true if the folder must soon be read again.
static bool end_unseen(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    bool is_due_soon = false;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        if (!e->is_static) continue;
        is_due_soon |= e->seen && e->gone; // its file is back, and it starts anew when it has ended
        static_file_t *file = e->seen ? NULL : map_get(&k->files, e->uid);
        if (!file) continue;
        if (!file->is_missing) file->missing_since_ms = actor_now_ms(me);
        file->is_missing = true;
        if (access(file->path, F_OK) && !is_replaced(me, e) &&
            actor_now_ms(me) - file->missing_since_ms < MISSING_MS) {
            is_due_soon = true;
            continue;
        }
        free_file(map_remove(&k->files, e->uid));
        if (!e->gone) e->gone = e->dirty = self->stirred = true;
    }
    return is_due_soon;
}

static void read_manifests(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    k->are_mirrors_dirty = true;
    if (is_empty(self->args.manifest_dir)) return;
    // Repeated, because the folder may be a new one. Without a watch, the timer finds changes.
    if (k->has_fd)
        inotify_add_watch(k->manifests_fd, self->args.manifest_dir,
                          IN_CLOSE_WRITE | IN_MOVED_FROM | IN_MOVED_TO | IN_DELETE);
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) e->seen = false;
    keep_finding(me, read_folder(me, self->args.manifest_dir));
    if (!k->finding && !k->has_read_all) k->has_read_all = self->stirred = true;
    // The folder's events come at once; the timer is for file systems that tell of nothing.
    actor_timer(me, module_tag(MODULE_STATIC, TAG_MANIFESTS),
                end_unseen(me) ? LOOK_SOON_MS : LOOK_AGAIN_MS);
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    k->has_read_all = is_empty(self->args.manifest_dir);
    if (!k->has_read_all && !self->args.simulated) {
        k->manifests_fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
        k->has_fd = k->manifests_fd >= 0;
    }
    if (k->has_fd) actor_watch_fd(me, k->manifests_fd, EPOLLIN);
    read_manifests(me);
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    if (!k->has_fd || fd != k->manifests_fd) return;
    char events[4096];
    while (read(k->manifests_fd, events, sizeof events) > 0) {}
    actor_timer(me, module_tag(MODULE_STATIC, TAG_MANIFESTS), SETTLE_MS); // one save, many events
}

static void stop(actor_t *me) {
    kubelet_static_t *k = module_state(me, MODULE_STATIC);
    size_t at = 0;
    for (void *file; map_next(&k->files, &at, NULL, &file);) free_file(file);
    map_done(&k->files);
    free(k->finding);
    if (!k->has_fd) return;
    actor_unwatch_fd(me, k->manifests_fd);
    close(k->manifests_fd);
}

// ---- mirrors ----------------------------------------------------------------------------------
bool kubelet_is_mirror(const record_t *record) {
    return object_annotation(record->object, KUBELET_MIRROR) != NULL;
}

static entry_t *of_mirror(kubelet_t *self, const record_t *record) {
    return map_get(&self->by_uid, or_empty(object_annotation(record->object, KUBELET_MIRROR)));
}

// Deletes a mirror whose file is gone or has changed. One that is being deleted goes at once: its
// pod does not end with it.
static void delete_if_unwanted(actor_t *me, const record_t *mirror) {
    const entry_t *e = of_mirror(actor_state(me), mirror);
    const char *uid = object_annotation(mirror->object, KUBELET_MIRROR);
    bool has_pod = e ? !e->gone : kubelet_static_holds(me, uid, mirror->namespace_, mirror->name);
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
    if (tag_id(msg->tag) == TAG_MANIFESTS) actor_timer(me, msg->tag, DELETE_AGAIN_MS);
    if (!e) return;
    log_debug(actor_address(me), "mirror of %s: %s", e->address,
              api_failure(actor_arena(me), failure->body).why);
    actor_timer(me, msg->tag, KUBELET_RETRY_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    const kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, id);
    if (e) e->mirroring = false;
    if (id == TAG_MANIFESTS) read_manifests(me);
}

const module_t kubelet_static_module = {.state_size = sizeof(kubelet_static_t),
                                        .start = start,
                                        .stop = stop,
                                        .settle = settle,
                                        .on_timer = on_timer,
                                        .on_failure = on_failure,
                                        .on_fd = on_fd};
