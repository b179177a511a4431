#include "actors/machine/manifests/manifest_folder.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/topology/role.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "runtime/io/path_probe.h"
#include <errno.h>
#include <fts.h>
#include <sys/stat.h>
#include <unistd.h>

#define SKIP_MARK ".skip"

// Returns the path without links, if it exists, and with a "/" at its end.
static const char *resolved(arena_t *arena, const char *path) {
    CLEANUP(free_charp) char *real = path_probe(path, NULL) ? NULL : realpath(path, NULL);
    return arena_printf(arena, "%s%s", real ? real : path,
                        !real && has_suffix(path, "/") ? "" : "/");
}

bool manifest_folder_is_static(const topology_t *topology) {
    CLEANUP(arena_done) arena_t arena = {0};
    const kubelet_args_t *kubelet = role_first_args("kubelet", topology, &arena);
    const char *ours = arena_printf(&arena, "%s/" MANIFEST_FOLDER, topology->vars.config);
    return kubelet && !is_empty(kubelet->manifest_dir) &&
           has_prefix(resolved(&arena, kubelet->manifest_dir), resolved(&arena, ours));
}

static int by_name(const FTSENT **a, const FTSENT **b) {
    return strcmp((*a)->fts_name, (*b)->fts_name);
}

static bool is_manifest(const char *name) {
    const char *end = or_empty(strrchr(name, '.'));
    return !strcasecmp(end, ".yaml") || !strcasecmp(end, ".yml") || !strcasecmp(end, ".json");
}

bool manifest_folder_skips(arena_t *arena, const char *dir, const char *file) {
    return !fs_is_missing(arena_printf(arena, "%s/%s" SKIP_MARK, dir, file));
}

static uint64_t with_file(uint64_t hash, const FTSENT *e) {
    const struct stat *st = e->fts_statp;
    const int64_t facts[] = {(int64_t)st->st_ino, st->st_size, st->st_ctim.tv_sec,
                             st->st_ctim.tv_nsec};
    hash = hash_fnv64a_more(hash, e->fts_path, e->fts_pathlen);
    return hash_fnv64a_more(hash, facts, sizeof facts);
}

err_t manifest_folder_read(arena_t *arena, const char *dir, manifest_folder_t *ret, why_t *why) {
    struct stat link;
    if (access(dir, F_OK) && errno == ENOENT && !lstat(dir, &link))
        return why_set(why, ERR_IO, "%s is a link to nothing. Is its disk mounted?", dir);
    if (access(dir, F_OK)) return why_errno(why, errno, "%s", dir);
    char *const roots[] = {arena_strdup(arena, dir), NULL};
    FTS *walk = fts_open(roots, FTS_LOGICAL | FTS_NOCHDIR, by_name);
    if (!walk) return why_errno(why, errno, "%s", dir);
    VEC(const char *) names = {0}, places = {0};
    const char *broken_link = NULL;
    uint64_t hash = 0;
    err_t err = ERR_OK;
    for (FTSENT *e; !err && (e = fts_read(walk));) {
        if (e->fts_level && *e->fts_name == '.') {
            fts_set(walk, e, FTS_SKIP);
        } else if (e->fts_info == FTS_DNR || e->fts_info == FTS_ERR || e->fts_info == FTS_NS) {
            err = why_set(why, ERR_IO, "%s: %s", e->fts_path, strerror(e->fts_errno));
        } else if (e->fts_info == FTS_D) {
            vec_push(&places, arena_strdup(arena, e->fts_path));
        } else if (e->fts_info == FTS_SLNONE) {
            broken_link = arena_strdup(arena, e->fts_path);
            hash = with_file(hash, e);
        } else if (e->fts_info == FTS_F && has_suffix(e->fts_name, SKIP_MARK)) {
            hash = with_file(hash, e);
        } else if (e->fts_info == FTS_F && e->fts_level && is_manifest(e->fts_name)) {
            vec_push(&names, arena_strdup(arena, e->fts_path + strlen(dir) + 1));
            vec_push(&places, arena_strdup(arena, e->fts_path));
            hash = with_file(hash, e);
        }
    }
    fts_close(walk);
    *ret =
        (manifest_folder_t){.len = names.len, .broken_link = broken_link, .fingerprint = hash | 1};
    if (names.len) ret->names = arena_dup(arena, names.at, names.len * sizeof(void *));
    vec_push(&places, NULL);
    ret->places = arena_dup(arena, places.at, places.len * sizeof(void *));
    vec_done(&names);
    vec_done(&places);
    return err;
}

uint64_t manifest_folder_fingerprint(const char *dir) {
    enum { UNREADABLE = 2 }; // the others are odd
    CLEANUP(arena_done) arena_t arena = {0};
    manifest_folder_t folder = {0};
    err_t err = manifest_folder_read(&arena, dir, &folder, NULL);
    return !err ? folder.fingerprint : err == ERR_NOT_FOUND ? 0 : UNREADABLE;
}
