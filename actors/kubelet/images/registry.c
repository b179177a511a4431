#include "actors/kubelet/images/registry.h"
#include "actors/kubelet/images/docker_archive.h"
#include "actors/kubelet/images/image_marks.h"
#include "actors/kubelet/images/unpacker.h"
#include "actors/shared/volumes/host_data.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/base/map.h"
#include "runtime/base/rng.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "runtime/io/path_probe.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <gnutls/gnutls.h>
#include <microhttpd.h>
#include <netinet/in.h>
#include <sys/stat.h>
#include <unistd.h>

// A tar file is a row of 512-byte blocks: a header (name at 0, size in octal at 124, type at 156,
// name prefix at 345), then the file's bytes, padded. Blobs are served from inside it.
enum {
    TAR_BLOCK = 512,
    TAR_SIZE_AT = 124,
    TAR_SIZE_LEN = 12,
    TAR_TYPE_AT = 156,
    TAR_LINK_AT = 157,
    TAR_PREFIX_AT = 345
};
#define NAME_ANNOTATION "io.containerd.image.name"
#define REF_ANNOTATION  "org.opencontainers.image.ref.name"
#define INDEX_TYPE      "application/vnd.oci.image.index.v1+json"
#define MANIFEST_TYPE   "application/vnd.oci.image.manifest.v1+json"

typedef struct {
    char *path; // the tar, or the blob's own file
    int64_t offset, size;
    bool is_text; // `path` is the blob itself: a manifest that docker_archive.h has made
} place_t;

typedef struct {
    char *digest, *media_type;
    bool is_installed;
    int64_t time_ns; // of its archive
} manifest_ref_t;

struct registry {
    struct MHD_Daemon *daemon;
    uint16_t port;
    char authorization[48];
    int fd;
    char *dirs[3]; // the user's, its unpacked archives, the installed one; may be NULL
    why_t hang;    // with `hangs`
    bool hangs;
    uint64_t state;    // of the folders' files when they were read; 0: never
    size_t names;      // how many the archives have had so far
    map_t images;      // whole name -> manifest_ref_t
    map_t blobs;       // "sha256:…" -> place_t
    bool is_installed; // the folder that is being read
    int64_t time_ns;   // of the archive that is being read
    image_marks_t removals, outdated;
    registry_source_t source;
};

// ---- names ------------------------------------------------------------------------------------
char *image_whole_name(const char *ref) {
    if (is_empty(ref) || strpbrk(ref, " \t\n") || ref[0] == '/' || ref[0] == ':') return NULL;
    if (has_prefix(ref, "index.docker.io/")) ref += strlen("index.");
    if (has_prefix(ref, "docker.io/") && !strchr(ref + strlen("docker.io/"), '/'))
        ref += strlen("docker.io/");
    const char *slash = strchr(ref, '/');
    // The first part is a host when it has a dot, a colon, or is localhost.
    size_t first = slash ? (size_t)(slash - ref) : 0;
    bool has_host = slash && (memchr(ref, '.', first) || memchr(ref, ':', first) ||
                              (first == 9 && memcmp(ref, "localhost", 9) == 0));
    const char *last = strrchr(ref, '/') ? strrchr(ref, '/') + 1 : ref;
    bool has_tag = strchr(last, ':') || strchr(last, '@');
    return str_printf("%s%s%s%s", has_host ? "" : "docker.io/", has_host || slash ? "" : "library/",
                      ref, has_tag ? "" : ":latest");
}

char *image_stand_in_name(const char *ref) {
    char *whole CLEANUP(free_charp) = image_whole_name(ref);
    return whole && has_prefix(whole, "docker.io/")
               ? str_printf("stand-in.troupe.invalid%s", strchr(whole, '/'))
               : NULL;
}

// ---- reading the folder -----------------------------------------------------------------------
static void forget(registry_t *r) {
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(&r->images, &at, &key, &value)) {
        manifest_ref_t *m = value;
        free(m->digest);
        free(m->media_type);
        free(m);
    }
    map_done(&r->images);
    r->images = (map_t){0};
    at = 0;
    while (map_next(&r->blobs, &at, &key, &value)) {
        place_t *p = value;
        free(p->path);
        free(p);
    }
    map_done(&r->blobs);
    r->blobs = (map_t){0};
    image_marks_done(&r->removals);
}

static bool is_hex64(const char *s) {
    return strlen(s) == 64 && strspn(s, "0123456789abcdef") == 64;
}

static void add_blob(registry_t *r, const char *hex, const char *path, int64_t offset,
                     int64_t size) {
    if (!is_hex64(hex) || map_len(&r->blobs) >= REGISTRY_BLOBS_MAX) return;
    char digest[72];
    snprintf(digest, sizeof digest, "sha256:%s", hex);
    if (map_get(&r->blobs, digest)) return;
    place_t *p = NEW(place_t);
    *p = (place_t){str_dup(path), offset, size};
    map_put(&r->blobs, digest, p);
}

// The image specification's own annotation holds a whole name or only a tag. A tag belongs to the
// name of the archive: "1.27" in nginx.tar is nginx:1.27. *returned*; NULL: it has no name.
static char *name_of(const node_t *annotations, const char *archive) {
    const char *name = node_get_str(annotations, NAME_ANNOTATION);
    const char *ref = node_get_str(annotations, REF_ANNOTATION);
    if (name || !ref || strpbrk(ref, "/:@")) return image_whole_name(name ? name : ref);
    const char *slash = strrchr(archive, '/'), *base = slash ? slash + 1 : archive;
    const char *ending = unpacker_ending(base);
    size_t len = strlen(base) - strlen(ending ? ending : has_suffix(base, ".tar") ? ".tar" : "");
    char *whole CLEANUP(free_charp) = str_printf("%.*s:%s", (int)len, base, ref);
    return image_whole_name(whole);
}

// Returns NULL if the text is NULL or no JSON. The text's size bounds the tree.
static const node_t *parse_json(arena_t *arena, const char *json, size_t len) {
    node_t *root;
    return !json || node_parse_json(arena, json, len, SIZE_MAX, &root, NULL) ? NULL : root;
}

static void add_image(registry_t *r, const char *whole, const char *digest, const char *type) {
    char *stand_in CLEANUP(free_charp) = r->is_installed ? image_stand_in_name(whole) : NULL;
    if (whole && streq(whole, "docker.io/library/busybox:latest") && r->is_installed)
        add_image(r, REGISTRY_CHECK_IMAGE, digest, type);
    if (stand_in) whole = stand_in;
    r->names += whole != NULL;
    if (whole && !r->is_installed && image_marks_cover(&r->removals, whole, r->time_ns)) {
        log_info("images", "%s is not used: it was removed, and its archive is older", whole);
        return;
    }
    if (!whole || map_get(&r->images, whole) || map_len(&r->images) >= REGISTRY_IMAGES_MAX) return;
    manifest_ref_t *m = NEW(manifest_ref_t);
    *m = (manifest_ref_t){str_dup(digest), str_dup(type), r->is_installed, r->time_ns};
    map_put(&r->images, whole, m);
}

// `archive`: path of the file or folder that it is from.
static void add_index(registry_t *r, const char *archive, const char *json, size_t len) {
    CLEANUP(arena_done) arena_t arena = {0};
    const node_t *manifests = node_get(parse_json(&arena, json, len), "manifests");
    if (!manifests || manifests->type != NODE_LIST) return;
    for (const node_t *one = manifests->first; one; one = one->next) {
        const char *digest = node_get_str(one, "digest");
        const char *type = node_get_str(one, "mediaType");
        char *whole = digest ? name_of(node_get(one, "annotations"), archive) : NULL;
        add_image(r, whole, digest, type ? type : INDEX_TYPE);
        free(whole);
    }
}

static char *read_part(int fd, int64_t offset, int64_t size) {
    if (size < 0 || size > REGISTRY_INDEX_MAX_BYTES) return NULL;
    char *bytes = mem_new((size_t)size + 1);
    if (pread(fd, bytes, (size_t)size, offset) == size) return bytes;
    free(bytes);
    return NULL;
}

static void add_layout(registry_t *r, const char *dir) {
    char *index = str_printf("%s/index.json", dir);
    int fd CLEANUP(close_fdp) = open(index, O_RDONLY | O_CLOEXEC);
    free(index);
    struct stat st;
    if (fd < 0 || fstat(fd, &st)) return;
    char *json = read_part(fd, 0, st.st_size);
    if (json) add_index(r, dir, json, (size_t)st.st_size);
    free(json);
    char *blobs = str_printf("%s/blobs/sha256", dir);
    DIR *d = opendir(blobs);
    for (const struct dirent *e; d && (e = readdir(d));) {
        char *path = str_printf("%s/%s", blobs, e->d_name);
        if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
            add_blob(r, e->d_name, path, 0, st.st_size);
        free(path);
    }
    if (d) closedir(d);
    free(blobs);
}

// Returns the size in a header, or -1. From 8 GiB on, GNU tar writes it in base 256 after 0x80.
static int64_t header_size(const char *head) {
    const uint8_t *digits = (const uint8_t *)head + TAR_SIZE_AT;
    bool is_binary = digits[0] == 0x80;
    int64_t n = 0;
    for (size_t i = is_binary; i < TAR_SIZE_LEN && (is_binary || digits[i]); i++) {
        if (!is_binary && digits[i] == ' ') continue;
        if ((!is_binary && (digits[i] < '0' || digits[i] > '7')) || n > INT64_MAX >> 8) return -1;
        n = is_binary ? n << 8 | digits[i] : n * 8 + (digits[i] - '0');
    }
    return n;
}

// Returns the size that a pax header gives the next entry, or -1. Docker and other programs write
// sizes from 8 GiB on there. Each record is "LENGTH KEY=VALUE\n".
static int64_t pax_size(int fd, int64_t offset, int64_t size) {
    char *records CLEANUP(free_charp) = read_part(fd, offset, size), *key;
    for (int64_t at = 0, len; records && at < size; at += len) {
        len = strtoll(records + at, &key, 10);
        if (len <= 0 || len > size) break;
        if (has_prefix(key, " size=")) return strtoll(key + strlen(" size="), NULL, 10);
    }
    return -1;
}

typedef struct {
    registry_t *registry;
    const char *path;
} saved_file_t;

static void add_saved_blob(void *arg, const char *hex, const tar_entry_t *entry) {
    const saved_file_t *file = arg;
    add_blob(file->registry, hex, file->path, entry->offset, entry->size);
}

static void add_saved_image(void *arg, const char *name, const char *hex, const char *manifest) {
    registry_t *r = ((const saved_file_t *)arg)->registry;
    char *whole CLEANUP(free_charp) = image_whole_name(name);
    char *digest CLEANUP(free_charp) = str_printf("sha256:%s", hex);
    if (!map_get(&r->blobs, digest)) {
        place_t *p = NEW(place_t);
        *p = (place_t){str_dup(manifest), 0, (int64_t)strlen(manifest), true};
        map_put(&r->blobs, digest, p);
    }
    add_image(r, whole, digest, DOCKER_MANIFEST_TYPE);
}

// An archive that is still being copied ends too early: its images are not known yet.
static void add_tar(registry_t *r, const char *path) {
    int fd CLEANUP(close_fdp) = open(path, O_RDONLY | O_CLOEXEC);
    struct stat st;
    if (fd < 0 || fstat(fd, &st)) return;
    char head[TAR_BLOCK + 1] = "", *index CLEANUP(free_charp) = NULL;
    int64_t index_size = 0, next_size = -1;
    arena_t arena CLEANUP(arena_done) = {0};
    map_t entries CLEANUP(map_done) = {0};
    for (int64_t at = 0; at + TAR_BLOCK <= st.st_size;) {
        if (pread(fd, head, TAR_BLOCK, at) != TAR_BLOCK) return;
        if (!head[0]) break;
        int64_t size = next_size >= 0 ? next_size : header_size(head);
        if (size < 0 || size > st.st_size - at - TAR_BLOCK) return; // cut off, or no tar at all
        next_size = head[TAR_TYPE_AT] == 'x' ? pax_size(fd, at + TAR_BLOCK, size) : -1;
        char name[101] = "";
        memcpy(name, head, 100);
        const char *plain = has_prefix(name, "./") ? name + 2 : name;
        bool is_file = head[TAR_TYPE_AT] == '0' || !head[TAR_TYPE_AT];
        if (is_file && has_prefix(plain, "blobs/sha256/"))
            add_blob(r, plain + strlen("blobs/sha256/"), path, at + TAR_BLOCK, size);
        if (is_file && streq(plain, "index.json") && !index) {
            index = read_part(fd, at + TAR_BLOCK, size);
            index_size = size;
        }
        if ((is_file || head[TAR_TYPE_AT] == '2') && map_len(&entries) < REGISTRY_BLOBS_MAX) {
            const char *link = is_file ? NULL : arena_printf(&arena, "%.100s", head + TAR_LINK_AT);
            const tar_entry_t entry = {at + TAR_BLOCK, size, link};
            map_put(&entries, plain, arena_dup(&arena, &entry, sizeof entry));
        }
        at += TAR_BLOCK + (size + TAR_BLOCK - 1) / TAR_BLOCK * TAR_BLOCK;
    }
    size_t names = r->names;
    if (index) add_index(r, path, index, (size_t)index_size);
    const docker_archive_sink_t sink = {&(saved_file_t){r, path}, add_saved_blob, add_saved_image};
    if (r->names == names) docker_archive_read(fd, &entries, &sink);
}

static uint64_t state_of_file(const char *dir, const char *name) {
    char *path CLEANUP(free_charp) = str_printf("%s/%s", dir, name);
    struct stat st;
    if (stat(path, &st)) return 0;
    int64_t facts[] = {(int64_t)st.st_ino, st.st_size, st.st_mtim.tv_sec, st.st_mtim.tv_nsec};
    return hash_fnv64a_more(hash_fnv64a(path, strlen(path)), facts, sizeof facts);
}

// Changes with every file that comes, goes, grows or is written again. Never 0.
static uint64_t state_of_folder(const char *dir) {
    uint64_t state = 1;
    DIR *d = opendir(dir);
    for (const struct dirent *e; d && (e = readdir(d));) {
        if (e->d_name[0] == '.') continue;
        char *path CLEANUP(free_charp) = str_printf("%s/%s", dir, e->d_name);
        state += state_of_file(dir, e->d_name) + state_of_file(path, "index.json") +
                 state_of_file(path, "blobs/sha256");
    }
    if (d) closedir(d);
    return state ? state : 1;
}

typedef struct {
    char *path;
    struct stat st;
} archive_t;

static int newest_first(const void *a, const void *b) {
    const archive_t *x = a, *y = b;
    const struct timespec *s = &x->st.st_mtim, *t = &y->st.st_mtim;
    if (s->tv_sec != t->tv_sec) return s->tv_sec > t->tv_sec ? -1 : 1;
    if (s->tv_nsec != t->tv_nsec) return s->tv_nsec > t->tv_nsec ? -1 : 1;
    return strcmp(x->path, y->path);
}

typedef VEC(archive_t) archives_t;

static void list_archives(const registry_t *r, const char *dir, archives_t *all) {
    DIR *d = dir ? opendir(dir) : NULL;
    for (const struct dirent *e; d && (e = readdir(d));) {
        if (e->d_name[0] == '.' || (dir != r->dirs[1] && unpacker_ending(e->d_name))) continue;
        archive_t one = {str_printf("%s/%s", dir, e->d_name)};
        (void)stat(one.path, &one.st);
        vec_push(all, one);
    }
    if (d) closedir(d);
}

// Of two images with one name, that of the newer file counts. Both folders may be NULL.
static void add_folder(registry_t *r, const char *dir, const char *unpacked) {
    archives_t all = {0};
    r->is_installed = dir == r->dirs[2];
    list_archives(r, dir, &all);
    list_archives(r, unpacked, &all);
    if (all.len) qsort(all.at, all.len, sizeof *all.at, newest_first);
    for (size_t i = 0; i < all.len; i++) {
        size_t names = r->names;
        r->time_ns = image_time_from_file(all.at[i].st.st_mtim);
        (S_ISDIR(all.at[i].st.st_mode) ? add_layout : add_tar)(r, all.at[i].path);
        if (r->names == names)
            log_warn("images",
                     "%s is not used: it is no complete OCI or Docker archive with a named image",
                     all.at[i].path);
        free(all.at[i].path);
    }
    vec_done(&all);
}

static int by_text(const void *a, const void *b) {
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

const char **registry_archive_names(arena_t *arena, const char *path) {
    registry_t r = {0};
    add_tar(&r, path);
    const char **names = ARENA_ARRAY(arena, const char *, map_len(&r.images) + 1);
    size_t at = 0, len = 0;
    const char *name;
    void *value;
    while (map_next(&r.images, &at, &name, &value)) names[len++] = arena_strdup(arena, name);
    qsort(names, len, sizeof *names, by_text);
    forget(&r);
    return names;
}

// While the folder hangs, its last content counts.
static void refresh(registry_t *r) {
    r->hangs = path_probe_folder(r->dirs[0], IMAGES_FOLDER_HANG_MS, &r->hang);
    if (r->hangs) return;
    uint64_t state = state_of_file(r->dirs[0], IMAGE_REMOVALS_FILE);
    for (size_t i = 0; i < LENGTH_OF(r->dirs); i++)
        if (r->dirs[i]) state += state_of_folder(r->dirs[i]);
    if (state == r->state) return;
    forget(r);
    r->state = state;
    why_t why;
    if (image_marks_read(&r->removals, r->dirs[0], &why)) log_warn("images", "%s", why.text);
    add_folder(r, r->dirs[0], r->dirs[1]);
    add_folder(r, r->dirs[2], NULL);
}

static const manifest_ref_t *current_image(const registry_t *r, const char *whole) {
    const manifest_ref_t *m = map_get(&r->images, whole);
    return m && !image_marks_cover(&r->outdated, whole, m->time_ns) ? m : NULL;
}

const char *registry_find_hang(registry_t *r) {
    if (r->hangs) refresh(r);
    return r->hangs ? r->hang.text : NULL;
}

const Node__ImportedImages *registry_imported(registry_t *r, arena_t *arena) {
    refresh(r);
    if (r->hangs) return NULL;
    Node__ImportedImages all = {.base.descriptor = &node__imported_images__descriptor,
                                .names = ARENA_ARRAY(arena, const char *, map_len(&r->images) + 1)};
    const bool is_kept_elsewhere =
        !access(arena_printf(arena, "%s/" HOST_DATA_NO_BACKUP, r->dirs[0]), F_OK);
    const char *name;
    void *manifest;
    for (size_t at = 0; !is_kept_elsewhere && map_next(&r->images, &at, &name, &manifest);)
        if (!((const manifest_ref_t *)manifest)->is_installed)
            all.names[all.n_names++] = arena_strdup(arena, name);
    str_list_sort(all.names, all.n_names);
    return arena_dup(arena, &all, sizeof all);
}

bool registry_has(registry_t *r, const char *ref) {
    refresh(r);
    char *whole = image_whole_name(ref);
    const char *digest = whole ? strchr(whole, '@') : NULL;
    bool has = whole && (current_image(r, whole) || (digest && map_get(&r->blobs, digest + 1)));
    free(whole);
    return has;
}

// ---- finding ----------------------------------------------------------------------------------
typedef struct {
    const place_t *place; // NULL: not found
    const char *digest, *media_type;
    bool is_installed;
} found_t;

// Returns NULL if the blob is missing, too large or no JSON.
static const node_t *blob_json(const registry_t *r, arena_t *arena, const char *digest) {
    const place_t *place = digest ? map_get(&r->blobs, digest) : NULL;
    if (!place) return NULL;
    if (place->is_text) return parse_json(arena, place->path, (size_t)place->size);
    int fd CLEANUP(close_fdp) = open(place->path, O_RDONLY | O_CLOEXEC);
    char *json CLEANUP(free_charp) = fd < 0 ? NULL : read_part(fd, place->offset, place->size);
    size_t len = (size_t)place->size;
    return json ? parse_json(arena, arena_dup(arena, json, len + 1), len) : NULL;
}

// `name` is a digest, or for a manifest also an image's whole name.
static found_t find(const registry_t *r, arena_t *arena, const char *name, bool is_manifest) {
    const manifest_ref_t *m = is_manifest ? current_image(r, name) : NULL;
    if (m)
        return (found_t){map_get(&r->blobs, m->digest), m->digest, m->media_type, m->is_installed};
    const char *type = "application/octet-stream";
    if (is_manifest) type = node_get_str(blob_json(r, arena, name), "mediaType");
    return (found_t){map_get(&r->blobs, name), name, type ? type : MANIFEST_TYPE};
}

static bool allows(const node_t *platform, const char *architecture) {
    const char *named = node_get_str(platform, "architecture");
    return is_empty(named) || streq(named, architecture);
}

// An index can list platforms whose manifests were not saved with it.
static bool runs_on(const registry_t *r, arena_t *arena, const char *digest,
                    const char *architecture) {
    const node_t *root = blob_json(r, arena, digest), *list = node_get(root, "manifests");
    if (!list || list->type != NODE_LIST)
        return allows(blob_json(r, arena, node_get_str(node_get(root, "config"), "digest")),
                      architecture);
    for (const node_t *one = list->first; one; one = one->next)
        if (allows(node_get(one, "platform"), architecture) &&
            map_get(&r->blobs, or_empty(node_get_str(one, "digest"))))
            return true;
    return false;
}

const Node__ImagePart *registry_read(registry_t *r, arena_t *arena,
                                     const Node__ReadImage *request) {
    if (!request->length) refresh(r);
    const char *name = or_empty(request->name);
    found_t found = find(r, arena, name, request->is_manifest);
    const place_t *place = found.place;
    if (!place || found.is_installed || request->offset < 0 || request->offset > place->size ||
        request->length > REGISTRY_PART_MAX_BYTES)
        return NULL;
    if (!streq(name, found.digest) &&
        !runs_on(r, arena, found.digest, or_empty(request->architecture)))
        return NULL;
    int64_t rest = place->size - request->offset;
    size_t len = rest < request->length ? (size_t)rest : request->length;
    uint8_t *data = ARENA_ARRAY(arena, uint8_t, len + 1);
    int fd CLEANUP(close_fdp) = place->is_text ? -1 : open(place->path, O_RDONLY | O_CLOEXEC);
    if (place->is_text)
        memcpy(data, place->path + request->offset, len);
    else if (pread(fd, data, len, place->offset + request->offset) != (ssize_t)len)
        return NULL;
    const Node__ImagePart part = {.base.descriptor = &node__image_part__descriptor,
                                  .digest = found.digest,
                                  .media_type = found.media_type,
                                  .size = place->size,
                                  .data = {len, data}};
    return arena_dup(arena, &part, sizeof part);
}

// ---- describing -------------------------------------------------------------------------------
enum { INDEX_DEPTH_MAX = 4 };

typedef struct {
    const registry_t *registry;
    arena_t *arena;
    VEC(Images__Blob *) blobs;
    map_t listed; // the digests of `blobs`
} blob_walk_t;

// Returns false if the archive lacks the blob, or has only its start. `size` may be NULL.
static bool list_blob(blob_walk_t *w, const char *digest, const node_t *size) {
    const place_t *place = map_get(&w->registry->blobs, or_empty(digest));
    int64_t wanted;
    if (!place || (size && node_is_int(size, &wanted) && place->size < wanted)) return false;
    if (map_get(&w->listed, digest)) return true;
    Images__Blob *blob = msg_new(w->arena, &images__blob__descriptor);
    blob->digest = arena_strdup(w->arena, digest);
    blob->size = place->size;
    map_put(&w->listed, digest, blob);
    vec_push(&w->blobs, blob);
    return true;
}

static bool list_part(blob_walk_t *w, const node_t *descriptor) {
    return list_blob(w, node_get_str(descriptor, "digest"), node_get(descriptor, "size"));
}

// Lists a manifest or index, and what the archive has of its parts. Returns true if it is complete
// for at least one platform.
static bool list_manifest(blob_walk_t *w, const char *digest, int depth) {
    if (!digest || depth > INDEX_DEPTH_MAX || map_get(&w->listed, digest)) return false;
    CLEANUP(arena_done) arena_t arena = {0};
    const node_t *root = blob_json(w->registry, &arena, digest);
    if (!root || !list_blob(w, digest, NULL)) return false;
    const node_t *manifests = node_get(root, "manifests"), *layers = node_get(root, "layers");
    if (manifests && manifests->type == NODE_LIST) {
        bool has_platform = false;
        for (const node_t *one = manifests->first; one; one = one->next) {
            // An attestation of Docker has the architecture "unknown".
            const char *architecture = node_get_str(node_get(one, "platform"), "architecture");
            has_platform |= list_manifest(w, node_get_str(one, "digest"), depth + 1) &&
                            !streq(or_empty(architecture), "unknown");
        }
        return has_platform;
    }
    bool is_complete = list_part(w, node_get(root, "config"));
    for (const node_t *one = layers && layers->type == NODE_LIST ? layers->first : NULL; one;
         one = one->next)
        is_complete &= list_part(w, one);
    return is_complete;
}

static Images__Image *describe_image(const registry_t *r, arena_t *arena, const char *name,
                                     const manifest_ref_t *m) {
    Images__Image *image = msg_new(arena, &images__image__descriptor);
    image->name = arena_strdup(arena, name);
    image->time_ns = m->time_ns;
    image->media_type = arena_strdup(arena, m->media_type);
    blob_walk_t walk = {.registry = r, .arena = arena};
    if (list_manifest(&walk, m->digest, 0)) {
        image->n_blobs = walk.blobs.len;
        image->blobs = arena_dup(arena, walk.blobs.at, walk.blobs.len * sizeof *walk.blobs.at);
    }
    vec_done(&walk.blobs);
    map_done(&walk.listed);
    return image;
}

Images__Image **registry_describe(arena_t *arena, const char *path) {
    struct stat st = {0};
    (void)stat(path, &st);
    registry_t r = {.time_ns = image_time_from_file(st.st_mtim)};
    if (S_ISDIR(st.st_mode)) add_layout(&r, path);
    if (S_ISREG(st.st_mode)) add_tar(&r, path);
    Images__Image **images = ARENA_ARRAY(arena, Images__Image *, map_len(&r.images) + 1);
    const char *name;
    void *manifest;
    for (size_t at = 0, len = 0; map_next(&r.images, &at, &name, &manifest);)
        images[len++] = describe_image(&r, arena, name, manifest);
    forget(&r);
    return images;
}

// ---- answering --------------------------------------------------------------------------------
static enum MHD_Result answer_text(struct MHD_Connection *c, unsigned code, const char *type,
                                   const char *text) {
    struct MHD_Response *response =
        MHD_create_response_from_buffer(strlen(text), (void *)text, MHD_RESPMEM_MUST_COPY);
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, type);
    enum MHD_Result result = MHD_queue_response(c, code, response);
    MHD_destroy_response(response);
    return result;
}

static enum MHD_Result answer_missing(struct MHD_Connection *c, const char *code) {
    char text[128];
    snprintf(text, sizeof text,
             "{\"errors\":[{\"code\":\"%s\",\"message\":\"not in the images folder\"}]}", code);
    return answer_text(c, MHD_HTTP_NOT_FOUND, "application/json", text);
}

static enum MHD_Result answer_blob(struct MHD_Connection *c, const place_t *place,
                                   const char *digest, const char *type) {
    int fd = place->is_text ? -1 : open(place->path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 && !place->is_text) return answer_missing(c, "BLOB_UNKNOWN");
    // The response owns the descriptor from here.
    struct MHD_Response *response =
        place->is_text ? MHD_create_response_from_buffer((size_t)place->size, place->path,
                                                         MHD_RESPMEM_MUST_COPY)
                       : MHD_create_response_from_fd_at_offset64((uint64_t)place->size, fd,
                                                                 (uint64_t)place->offset);
    if (!response) {
        close_fdp(&fd);
        return MHD_NO;
    }
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, type);
    MHD_add_response_header(response, "Docker-Content-Digest", digest);
    enum MHD_Result result = MHD_queue_response(c, MHD_HTTP_OK, response);
    MHD_destroy_response(response);
    return result;
}

static bool is_authorized(const registry_t *r, struct MHD_Connection *c) {
    const char *given =
        or_empty(MHD_lookup_connection_value(c, MHD_HEADER_KIND, MHD_HTTP_HEADER_AUTHORIZATION));
    const size_t len = strlen(r->authorization);
    return strlen(given) == len && !gnutls_memcmp(given, r->authorization, len);
}

// GET and HEAD of /v2/, /v2/NAME/manifests/REFERENCE, /v2/NAME/blobs/DIGEST
static enum MHD_Result on_request(void *arg, struct MHD_Connection *c, const char *url,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_len, void **state) {
    registry_t *r = arg;
    if (!streq(method, "GET") && !streq(method, "HEAD"))
        return answer_text(c, MHD_HTTP_METHOD_NOT_ALLOWED, "application/json", "{}");
    if (streq(url, "/v2/") || streq(url, "/v2"))
        return answer_text(c, MHD_HTTP_OK, "application/json", "{}");
    if (!is_authorized(r, c)) return answer_text(c, MHD_HTTP_FORBIDDEN, "application/json", "{}");
    CLEANUP(arena_done) arena_t arena = {0};
    const char *rest = has_prefix(url, "/v2/") ? url + 4 : "";
    const char *manifests = strstr(rest, "/manifests/"), *blobs = strstr(rest, "/blobs/");
    const char *name = manifests ? manifests + strlen("/manifests/")
                       : blobs   ? blobs + strlen("/blobs/")
                                 : "";
    if (manifests && !has_prefix(name, "sha256:")) {
        // Mirrors are told in ?ns= whose image is meant; without it: Docker's hub, as everywhere.
        const char *host = MHD_lookup_connection_value(c, MHD_GET_ARGUMENT_KIND, "ns");
        name = arena_printf(&arena, "%s/%.*s:%s", host ? host : "docker.io",
                            (int)(manifests - rest), rest, name);
    }
    if (manifests && !*state) refresh(r);
    found_t found = *state ? (found_t){0} : find(r, &arena, name, manifests);
    if (found.place) return answer_blob(c, found.place, found.digest, found.media_type);
    if (*name && r->source.answer && r->source.answer(r->source.arg, c, name, manifests, state))
        return MHD_YES;
    return answer_missing(c, manifests ? "MANIFEST_UNKNOWN" : "BLOB_UNKNOWN");
}

static void on_request_done(void *arg, struct MHD_Connection *c, void **state,
                            enum MHD_RequestTerminationCode code) {
    const registry_t *r = arg;
    if (*state) r->source.done(r->source.arg, x_steal(state));
}

// ---- life -------------------------------------------------------------------------------------
char *registry_installed_dir(void) {
    char program[PATH_MAX];
    ssize_t len = readlink("/proc/self/exe", program, sizeof program);
    if (len <= 0 || (size_t)len == sizeof program) return NULL;
    for (int up = 0; up < 2; up++) // PREFIX/bin/troupe
        while (len > 0 && program[--len] != '/') continue;
    return str_printf("%.*s/share/troupe/images", (int)len, program);
}

err_t registry_new(const char *images_dir, const char *installed_dir, uint16_t port,
                   registry_t **ret_registry, why_t *why) {
    registry_t *r = NEW(registry_t);
    (void)snprintf(r->authorization, sizeof r->authorization, "Bearer %016llx%016llx",
                   (unsigned long long)rng_seed_from_kernel(),
                   (unsigned long long)rng_seed_from_kernel());
    r->dirs[0] = str_dup(images_dir);
    r->dirs[2] = installed_dir ? str_dup(installed_dir) : NULL;
    struct sockaddr_in at = {.sin_family = AF_INET,
                             .sin_port = htons(port),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    r->daemon =
        MHD_start_daemon(MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME, port, NULL, NULL, on_request, r,
                         MHD_OPTION_SOCK_ADDR, &at, MHD_OPTION_NOTIFY_COMPLETED, on_request_done, r,
                         MHD_OPTION_CONNECTION_LIMIT, (unsigned)REGISTRY_CONNECTIONS_MAX,
                         MHD_OPTION_CONNECTION_TIMEOUT, 60u, MHD_OPTION_END);
    if (!r->daemon) {
        int code = errno;
        registry_destroy(&r);
        return why_errno(why, code, "image registry on 127.0.0.1:%u", port);
    }
    r->port = MHD_get_daemon_info(r->daemon, MHD_DAEMON_INFO_BIND_PORT)->port;
    r->fd = MHD_get_daemon_info(r->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
    *ret_registry = r;
    return ERR_OK;
}

void registry_destroy(registry_t **registry) {
    registry_t *r = *registry;
    if (!r) return;
    if (r->daemon) MHD_stop_daemon(r->daemon);
    forget(r);
    image_marks_done(&r->outdated);
    for (size_t i = 0; i < LENGTH_OF(r->dirs); i++) free(r->dirs[i]);
    free(r);
    *registry = NULL;
}

void registry_set_unpacked_dir(registry_t *r, const char *dir) { r->dirs[1] = str_dup(dir); }

void registry_set_outdated(registry_t *r, const Images__Outdated *outdated) {
    image_marks_done(&r->outdated);
    image_marks_add_all(&r->outdated, outdated->marks, outdated->n_marks);
}

void registry_set_source(registry_t *r, registry_source_t source) { r->source = source; }

uint16_t registry_port(const registry_t *r) { return r->port; }
const char *registry_authorization(const registry_t *r) { return r->authorization; }
int registry_fd(const registry_t *r) { return r->fd; }
void registry_serve(registry_t *r) { MHD_run(r->daemon); }

int64_t registry_timeout_ms(const registry_t *r) {
    MHD_UNSIGNED_LONG_LONG ms;
    return MHD_get_timeout(r->daemon, &ms) == MHD_YES ? (int64_t)ms : -1;
}
