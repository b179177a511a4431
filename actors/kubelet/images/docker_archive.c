#include "actors/kubelet/images/docker_archive.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/hex.h"
#include <gnutls/crypto.h>
#include <unistd.h>

enum { JSON_MAX_BYTES = 4 << 20, SHA256_BYTES = 32, DIGEST_LEN = 2 * SHA256_BYTES };

typedef struct {
    arena_t arena;
    int fd;
    const map_t *entries;
    const docker_archive_sink_t *sink;
} docker_archive_t;

// A layer that is in the file twice is a link to its first copy. Returns NULL if it is missing.
static const tar_entry_t *entry_at(const docker_archive_t *a, const char *path) {
    const tar_entry_t *e =
        path ? map_get(a->entries, path + (has_prefix(path, "./") ? 2 : 0)) : NULL;
    if (e && e->link) e = map_get(a->entries, e->link + (has_prefix(e->link, "../") ? 3 : 0));
    return e && !e->link ? e : NULL;
}

static const node_t *json_of(docker_archive_t *a, const tar_entry_t *e) {
    if (!e || e->size > JSON_MAX_BYTES) return NULL;
    char *text = arena_alloc(&a->arena, (size_t)e->size + 1);
    node_t *root;
    bool is_read = pread(a->fd, text, (size_t)e->size, e->offset) == e->size;
    return is_read && !node_parse_json(&a->arena, text, (size_t)e->size, SIZE_MAX, &root, NULL)
               ? root
               : NULL;
}

static const node_t *first_of(const node_t *list) {
    return list && list->type == NODE_LIST ? list->first : NULL;
}

static const char *text_of(const node_t *n) { return n->type == NODE_STRING ? n->text : ""; }

// ---- digests ------------------------------------------------------------------------------------
static const char *hex_of(docker_archive_t *a, const uint8_t hash[static SHA256_BYTES]) {
    return hex_encode(&a->arena, hash, SHA256_BYTES);
}

// A wrong digest is noticed by containerd, so errors need no handling here.
static const char *hash_entry(docker_archive_t *a, const tar_entry_t *e) {
    uint8_t hash[SHA256_BYTES] = {0}, buf[1 << 15];
    gnutls_hash_hd_t state;
    if (gnutls_hash_init(&state, GNUTLS_DIG_SHA256)) return hex_of(a, hash);
    for (int64_t at = 0, got; at < e->size; at += got) {
        size_t part = e->size - at < (int64_t)sizeof buf ? (size_t)(e->size - at) : sizeof buf;
        got = pread(a->fd, buf, part, e->offset + at);
        if (got <= 0 || gnutls_hash(state, buf, (size_t)got)) break;
    }
    gnutls_hash_deinit(state, hash);
    return hex_of(a, hash);
}

static bool is_gzip(const docker_archive_t *a, const tar_entry_t *e) {
    char start[2];
    return pread(a->fd, start, sizeof start, e->offset) == sizeof start &&
           !memcmp(start, "\x1f\x8b", sizeof start);
}

// Layers may have gigabytes. The configuration has the digest of a plain one, and the tools that
// compress layers name the file after its digest.
static const char *layer_digest(docker_archive_t *a, const char *path, const tar_entry_t *e,
                                const char *diff_id) {
    if (!is_gzip(a, e) && has_prefix(diff_id, "sha256:")) return diff_id + strlen("sha256:");
    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
    bool is_named = strspn(name, "0123456789abcdef") == DIGEST_LEN;
    return is_named ? arena_strndup(&a->arena, name, DIGEST_LEN) : hash_entry(a, e);
}

// ---- images -------------------------------------------------------------------------------------
static void add_blob(const docker_archive_t *a, const char *type, const char *digest,
                     const tar_entry_t *e, text_t *manifest) {
    a->sink->blob(a->sink->arg, digest, e);
    json_addf(manifest,
              "{'mediaType':'application/vnd.docker.%s','digest':'sha256:%s','size':%lld}", type,
              digest, (long long)e->size);
}

static void read_image(docker_archive_t *a, const node_t *image) {
    const tar_entry_t *config = entry_at(a, node_get_str(image, "Config"));
    const node_t *id = first_of(node_get(node_get(json_of(a, config), "rootfs"), "diff_ids"));
    text_t manifest = {.arena = &a->arena};
    uint8_t hash[SHA256_BYTES];
    if (!config) return;
    json_addf(&manifest, "{'schemaVersion':2,'mediaType':'%s','config':", DOCKER_MANIFEST_TYPE);
    add_blob(a, "container.image.v1+json", hash_entry(a, config), config, &manifest);
    json_addf(&manifest, ",'layers':[");
    for (const node_t *n = first_of(node_get(image, "Layers")); n; n = n->next, id = id->next) {
        const tar_entry_t *layer = entry_at(a, text_of(n));
        if (!layer || !id) return;
        json_addf(&manifest, ",");
        add_blob(a, is_gzip(a, layer) ? "image.rootfs.diff.tar.gzip" : "image.rootfs.diff.tar",
                 layer_digest(a, text_of(n), layer, text_of(id)), layer, &manifest);
    }
    json_addf(&manifest, "]}");
    if (gnutls_hash_fast(GNUTLS_DIG_SHA256, manifest.at, manifest.len, hash)) return;
    for (const node_t *n = first_of(node_get(image, "RepoTags")); n; n = n->next)
        a->sink->image(a->sink->arg, text_of(n), hex_of(a, hash), manifest.at);
}

void docker_archive_read(int fd, const map_t *entries, const docker_archive_sink_t *sink) {
    docker_archive_t a = {.fd = fd, .entries = entries, .sink = sink};
    for (const node_t *n = first_of(json_of(&a, entry_at(&a, "manifest.json"))); n; n = n->next)
        read_image(&a, n);
    arena_done(&a.arena);
}
