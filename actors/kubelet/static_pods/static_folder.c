#include "actors/kubelet/static_pods/static_folder.h"
#include "actors/kubelet/kubelet_state.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/io/whole_file.h"
#include <dirent.h>
#include <errno.h>
#include <sys/stat.h>

enum {
    MANIFESTS_MAX = 200,
    MANIFEST_MAX_BYTES = 1 << 20,
    CONTENT_LEN = 16,
    UID_LINE_LEN = CONTENT_LEN + 1 + STATIC_UID_LEN + 1,
    UIDS_MAX = 2 * KUBELET_PODS_MAX,
};

typedef struct {
    arena_t *arena;
    static_folder_t *folder;
    VEC(static_pod_t) pods;
    const char *known_uids; // lines "CONTENT UID", the latest first
    text_t uids;            // the same for the pods that were read
    const char *mistake;    // why a pod of the first broken file is invalid; may be NULL
    bool has_new_uid;
} static_reader_t;

// ---- UIDs ---------------------------------------------------------------------------------------
// Returns NULL if no whole line begins with `content`.
static const char *find_uid(arena_t *arena, const char *lines, const char *content) {
    const char *line = strstr(lines, content);
    if (!line) return NULL;
    const char *uid = line + CONTENT_LEN + 1;
    bool is_whole =
        strspn(uid, "0123456789abcdef") == STATIC_UID_LEN && uid[STATIC_UID_LEN] == '\n';
    return is_whole ? arena_strndup(arena, uid, STATIC_UID_LEN) : NULL;
}

static const char *choose_uid(static_reader_t *r, const Core__Pod *pod, const text_t *text) {
    const char *name = pod->metadata->name, *node = r->folder->node;
    const bytes_t packed = msg_pack(r->arena, &pod->base);
    uint64_t of_name = hash_fnv64a_more(hash_fnv64a(node, strlen(node)), name, strlen(name));
    const char *content =
        arena_printf(r->arena, "%016llx ",
                     (unsigned long long)hash_fnv64a_more(of_name, packed.at, packed.len));
    const char *uid = find_uid(r->arena, text_str(&r->uids), content);
    if (uid) return uid;
    uid = find_uid(r->arena, r->known_uids, content);
    r->has_new_uid |= !uid;
    if (!uid)
        uid = arena_printf(r->arena, "%016llx%016llx", (unsigned long long)of_name,
                           (unsigned long long)hash_fnv64a_more(of_name, text->at, text->len));
    text_addf(&r->uids, "%s%s\n", content, uid);
    return uid;
}

// Earlier lines stay: their files may be unreadable now.
static void store_uids(static_reader_t *r) {
    const char *path = r->folder->uid_file;
    char *rest = arena_strdup(r->arena, r->known_uids);
    for (const char *line; (line = strsep(&rest, "\n")) && r->uids.len / UID_LINE_LEN < UIDS_MAX;)
        if (strlen(line) == UID_LINE_LEN - 1 && !strstr(text_str(&r->uids), line))
            text_addf(&r->uids, "%s\n", line);
    const char *dir = arena_strndup(r->arena, path, (size_t)(strrchr(path, '/') - path));
    why_t why;
    if (fs_make_dirs(dir, 0755, &why) || fs_replace(path, r->uids.at, r->uids.len, 0600, &why))
        log_warn("kubelet", "%s; any change of its file will replace a static pod", why.text);
}

// ---- files --------------------------------------------------------------------------------------
static void complete(static_reader_t *r, Core__Pod *pod, const text_t *text) {
    Meta__ObjectMeta *meta = object_meta(r->arena, &pod->base);
    if (is_empty(meta->namespace_)) meta->namespace_ = "default";
    pod->status = NULL;
    meta->resourceversion = NULL;
    meta->uid = choose_uid(r, pod, text);
    meta->name = arena_printf(r->arena, "%s-%s", meta->name, r->folder->node);
    object_set_annotation(r->arena, &pod->base, "kubernetes.io/config.hash", meta->uid);
    object_set_annotation(r->arena, &pod->base, KUBELET_CONFIG_SOURCE, "file");
    pod->spec->nodename = r->folder->node;
    pod_kind.defaults(r->arena, &pod->base);
}

// Returns the first reason for which the API would refuse the pod, or NULL.
static const char *find_mistake(arena_t *arena, const Core__Pod *pod) {
    ProtobufCMessage *copy = msg_dup(arena, &pod->base);
    field_errors_t errors = {.arena = arena};
    pod_kind.prepare_create(arena, copy);
    pod_kind.validate(copy, NULL, &errors);
    return errors.len ? field_error_text(arena, &errors.at[0]) : NULL;
}

static bool add_pod(static_reader_t *r, const char *path, Core__Pod *pod, const text_t *text) {
    if (!pod->spec || !pod->spec->n_containers || is_empty(object_meta_read(&pod->base)->name)) {
        log_warn("kubelet", "%s: a static pod needs a name and containers", path);
        return false;
    }
    complete(r, pod, text);
    const char *mistake = find_mistake(r->arena, pod);
    if (mistake && !r->mistake && !r->folder->broken_len) r->mistake = mistake;
    vec_push(&r->pods, ((static_pod_t){.path = path, .pod = pod, .is_invalid = mistake}));
    return !mistake;
}

// Returns true only if the file has a pod, and no invalid one.
static bool read_manifest(static_reader_t *r, const char *path) {
    struct stat st;
    text_t text = {.arena = r->arena};
    manifests_t found;
    why_t why;
    if (stat(path, &st) || !S_ISREG(st.st_mode) ||
        whole_file_read(path, MANIFEST_MAX_BYTES, &text, NULL))
        return false;
    if (manifests_read(r->arena, &scheme_compiled, path, text_str(&text), text.len, true, &found,
                       &why)) {
        log_warn("kubelet", "%s", why.text);
        return false;
    }
    size_t before = r->pods.len;
    bool is_sound = true;
    for (size_t i = 0; i < found.len; i++) {
        if (found.at[i].kind == &pod_kind)
            is_sound &= add_pod(r, path, (Core__Pod *)found.at[i].obj, &text);
        else
            log_warn("kubelet", "%s: only pods can be static", path);
    }
    return is_sound && r->pods.len > before;
}

static int is_manifest(const struct dirent *entry) {
    const char *name = entry->d_name;
    return name[0] != '.' &&
           (has_suffix(name, ".yaml") || has_suffix(name, ".yml") || has_suffix(name, ".json"));
}

static void read_files(static_reader_t *r, struct dirent *const *names, size_t len) {
    static_folder_t *f = r->folder;
    f->broken = ARENA_ARRAY(r->arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const char *path = arena_printf(r->arena, "%s/%s", f->folder, names[i]->d_name);
        if (i >= MANIFESTS_MAX || !read_manifest(r, path)) f->broken[f->broken_len++] = path;
    }
    if (len > MANIFESTS_MAX)
        f->problem =
            arena_printf(r->arena, "the folder %s has more than %d files. To fix it: delete some",
                         f->folder, MANIFESTS_MAX);
    else if (r->mistake)
        f->problem = arena_printf(r->arena,
                                  "the file %s is invalid: %.300s. To fix it: correct or delete it",
                                  f->broken[0], r->mistake);
    else if (f->broken_len)
        f->problem = arena_printf(
            r->arena,
            "the file %s has no pod, or is invalid or unreadable. To fix it: correct or delete it",
            f->broken[0]);
}

void static_folder_read(arena_t *arena, static_folder_t *f) {
    why_t why;
    if (needed_disks_guard(f->folder, arena_printf(arena, "%s.disk", f->uid_file), &why)) {
        f->is_unreadable = true;
        f->problem = arena_strdup(arena, why.text);
        return;
    }
    struct dirent **names = NULL;
    int len = scandir(f->folder, &names, is_manifest, alphasort);
    f->is_unreadable = len < 0;
    if (f->is_unreadable) {
        f->problem = arena_printf(arena,
                                  "the folder %s cannot be read: %s. To fix it: bring the folder "
                                  "back, or remove the setting staticPodPath",
                                  f->folder, strerror(errno));
        return;
    }
    text_t known = {.arena = arena};
    (void)fs_read(f->uid_file, MANIFEST_MAX_BYTES, &known, NULL);
    static_reader_t r = {
        .arena = arena, .folder = f, .known_uids = text_str(&known), .uids = {.arena = arena}};
    read_files(&r, names, (size_t)len);
    if (r.has_new_uid) store_uids(&r);
    f->pods_len = r.pods.len;
    if (r.pods.len) f->pods = arena_dup(arena, r.pods.at, r.pods.len * sizeof *r.pods.at);
    vec_done(&r.pods);
    for (int i = 0; i < len; i++) free(names[i]);
    free(names);
}

// ---- names --------------------------------------------------------------------------------------
bool static_pod_is_named(const static_pod_t *pod, const char *ns, const char *name) {
    return streq(pod->pod->metadata->namespace_, ns) && streq(pod->pod->metadata->name, name);
}

const char *static_folder_find_duplicate(arena_t *arena, const static_folder_t *f) {
    for (size_t i = 0; i < f->pods_len; i++) {
        const Meta__ObjectMeta *meta = f->pods[i].pod->metadata;
        for (size_t k = 0; k < i; k++)
            if (static_pod_is_named(&f->pods[k], meta->namespace_, meta->name))
                return arena_printf(arena,
                                    "%s and %s both define the pod %s/%s, and only one runs. To "
                                    "fix it: rename or delete one of the pods",
                                    f->pods[k].path, f->pods[i].path, meta->namespace_, meta->name);
    }
    return NULL;
}
