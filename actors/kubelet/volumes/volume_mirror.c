#include "actors/kubelet/volumes/volume_mirror.h"
#include "actors/kubelet/volumes/file_sync.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/io/beneath.h"
#include "runtime/io/tree_remove.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

enum {
    DEPTH_MAX = 200,            // each level takes four file descriptors
    LENT_MIN_BYTES = 256 << 10, // less is not worth a mount
    LENT_MAX = 20 * 1000,
    INODE_BYTES = 4 << 10,
    SECTOR_BYTES = 512,
    ENTRIES_PER_CHECK = 64,
    CHANGED = -1, // stands beside the values of errno
};

typedef struct mirror_entry {
    const struct mirror_entry *parent; // NULL: the top
    int folder;                        // its parent's descriptor
    const char *name;
    uint64_t path_hash;
    int depth;
    struct stat st;
} mirror_entry_t;

typedef struct {
    volume_mirror_t *m;
    bool is_frozen;
    int64_t began_wall_ms;  // one time for all names of a file, so that they stay links
    mirror_stamps_t stamps; // this update has found them
    size_t entries;
    const char *stop, *failed_path;
} mirror_walk_t;

// Returns 0, an errno or CHANGED.
typedef int mirror_visit_fn(mirror_walk_t *w, const mirror_entry_t *e, void *arg);

// ---- walks --------------------------------------------------------------------------------------
static const char *path_of(arena_t *arena, const mirror_entry_t *e) {
    text_t path = {.arena = arena};
    const char *names[DEPTH_MAX + 1];
    size_t len = 0;
    for (; e->parent; e = e->parent) names[len++] = e->name;
    while (len) text_addf(&path, "/%s", names[--len]);
    return text_str(&path);
}

static bool goes_on(void *walk) {
    mirror_walk_t *w = walk;
    return !(w->stop = w->m->check(w->m->check_arg));
}

// A pod has deleted or replaced the entry since its stat. The next update sees another stamp.
static bool has_vanished(int code) {
    return code == ENOENT || code == ENOTDIR || code == ELOOP || code == ENXIO;
}

static DIR *open_folder(int parent, const char *name) {
    const int fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    return fd < 0 ? NULL : fdopendir(fd);
}

// Returns NULL at the end, with errno 0.
static const char *next_name(DIR *dir) {
    for (;;) {
        errno = 0;
        const struct dirent *found = readdir(dir);
        if (!found) return NULL;
        if (!streq(found->d_name, ".") && !streq(found->d_name, "..")) return found->d_name;
    }
}

static int visit_children(mirror_walk_t *w, const mirror_entry_t *e, mirror_visit_fn *visit,
                          void *arg) {
    if (e->depth >= DEPTH_MAX) return ENAMETOOLONG;
    DIR *dir = open_folder(e->folder, e->name);
    if (!dir) return has_vanished(errno) ? 0 : errno;
    mirror_entry_t child = {.parent = e, .folder = dirfd(dir), .depth = e->depth + 1};
    int code = 0;
    while (!code && (child.name = next_name(dir))) {
        child.path_hash = hash_words_more(e->path_hash, child.name, strlen(child.name) + 1);
        if (!(++w->entries % ENTRIES_PER_CHECK) && !goes_on(w))
            code = ECANCELED;
        else if (fstatat(child.folder, child.name, &child.st, AT_SYMLINK_NOFOLLOW))
            code = errno == ENOENT ? 0 : errno;
        else if (!S_ISSOCK(child.st.st_mode))
            code = visit(w, &child, arg);
        if (code > 0 && !w->failed_path) w->failed_path = path_of(w->m->arena, &child);
    }
    if (!code && errno != ENOENT) code = errno;
    closedir(dir);
    return code;
}

static err_t visit_top(mirror_walk_t *w, const char *path, uint64_t path_hash,
                       mirror_visit_fn *visit, void *arg, why_t *why) {
    mirror_entry_t top = {.folder = AT_FDCWD, .name = path, .path_hash = path_hash};
    const int code = lstat(path, &top.st) ? errno : visit(w, &top, arg);
    if (code == CHANGED) return why_set(why, ERR_CONFLICT, "a file has changed");
    if (w->stop) return why_set(why, ERR_UNAVAILABLE, "%s", w->stop);
    return code ? why_errno(why, code, "%.100s", w->failed_path ? w->failed_path : "/") : ERR_OK;
}

// ---- stamps -------------------------------------------------------------------------------------
static uint64_t stamp_with(uint64_t seed, const struct stat *st) {
    const int64_t facts[] = {(int64_t)st->st_dev, (int64_t)st->st_ino, st->st_size,
                             st->st_ctim.tv_sec,  st->st_ctim.tv_nsec, st->st_mtim.tv_sec,
                             st->st_mtim.tv_nsec};
    return hash_words_more(seed, facts, sizeof facts);
}

static uint64_t stamp_of(const mirror_entry_t *e) { return stamp_with(e->path_hash, &e->st); }

static const mirror_stamp_t *find_stamp(const volume_mirror_t *m, uint64_t stamp) {
    const size_t at = vec_place(&m->stamps, it, it->stamp < stamp);
    return at < m->stamps.len && m->stamps.at[at].stamp == stamp ? &m->stamps.at[at] : NULL;
}

static int compare_stamps(const void *left, const void *right) {
    const uint64_t a = ((const mirror_stamp_t *)left)->stamp,
                   b = ((const mirror_stamp_t *)right)->stamp;
    return (a > b) - (a < b);
}

// The times of files are coarse, so a second write may leave the ctime as it is.
static bool has_changed_since(const struct stat *st, int64_t wall_ms) {
    return st->st_ctime >= wall_ms / 1000 - 1;
}

static bool has_several_names(const struct stat *st) {
    return S_ISREG(st->st_mode) && st->st_nlink > 1;
}

// ---- lending ------------------------------------------------------------------------------------
typedef struct {
    uint64_t digest;
    int64_t bytes; // up to LENT_MIN_BYTES
} mirror_survey_t;

// Ends at the first entry that is not quiet. A write through mmap to a dirty page changes no time,
// so only files that the flush has cleaned are quiet.
static int survey(mirror_walk_t *w, const mirror_entry_t *e, void *arg) {
    mirror_survey_t *sum = arg;
    const int64_t seconds = w->m->quiet_wall_ms / 1000,
                  nanos = w->m->quiet_wall_ms % 1000 * 1000000;
    if (e->st.st_mtime > seconds || (e->st.st_mtime == seconds && e->st.st_mtim.tv_nsec >= nanos) ||
        (S_ISREG(e->st.st_mode) && has_changed_since(&e->st, w->m->flush_wall_ms)))
        return CHANGED;
    sum->digest += stamp_of(e);
    sum->bytes += e->st.st_size < LENT_MIN_BYTES ? e->st.st_size + INODE_BYTES : LENT_MIN_BYTES;
    return S_ISDIR(e->st.st_mode) ? visit_children(w, e, survey, sum) : 0;
}

// Sets the digest if the entry is to be lent, else 0. A hard link stays one only if all of its
// names are lent, or none.
static int choose(mirror_walk_t *w, const mirror_entry_t *e, uint64_t *ret_digest) {
    mirror_survey_t sum = {0};
    *ret_digest = 0;
    if (!S_ISDIR(e->st.st_mode) && !S_ISREG(e->st.st_mode)) return 0;
    const int code = survey(w, e, &sum);
    const bool is_worth = sum.bytes >= LENT_MIN_BYTES && w->m->lent.len < LENT_MAX;
    if (!code && (is_worth || !e->parent || has_several_names(&e->st)))
        *ret_digest = sum.digest | 1;
    return code == CHANGED ? 0 : code;
}

bool volume_mirror_is_quiet(volume_mirror_t *m, const char *from) {
    return !visit_top(&(mirror_walk_t){.m = m}, from, 0, survey, &(mirror_survey_t){0}, NULL);
}

static int measure(mirror_walk_t *w, const mirror_entry_t *e, void *arg) {
    mirror_size_t *sum = arg;
    uint64_t digest;
    const int code = choose(w, e, &digest);
    sum->inodes++;
    if (code || digest) return code;
    sum->bytes +=
        e->st.st_blocks * SECTOR_BYTES / (has_several_names(&e->st) ? (int64_t)e->st.st_nlink : 1);
    return S_ISDIR(e->st.st_mode) ? visit_children(w, e, measure, sum) : 0;
}

err_t volume_mirror_measure(volume_mirror_t *m, const char *from, mirror_size_t *sum, why_t *why) {
    return visit_top(&(mirror_walk_t){.m = m}, from, 0, measure, sum, why);
}

static int compare_lent(mirror_walk_t *w, const mirror_entry_t *e, void *lent) {
    mirror_survey_t sum = {0};
    const int code = survey(w, e, &sum);
    return code || (sum.digest | 1) == ((const mirror_lent_t *)lent)->digest ? code : CHANGED;
}

err_t volume_mirror_check_lent(volume_mirror_t *m, const char *shown, why_t *why) {
    mirror_walk_t w = {.m = m};
    err_t err = ERR_OK;
    for (mirror_lent_t *l = m->lent.at; !err && l < m->lent.at + m->lent.len; l++)
        err = visit_top(&w, arena_printf(m->arena, "%s%s", shown, l->path), l->path_hash,
                        compare_lent, l, why);
    return err;
}

void volume_mirror_forget_lent(volume_mirror_t *m) {
    for (size_t i = 0; i < m->stamps.len; i++) m->stamps.at[i].is_sure &= !m->stamps.at[i].digest;
}

// ---- copying ------------------------------------------------------------------------------------
// An entry of the copy.
typedef struct {
    int folder;
    const char *name;
    bool is_intact; // this update has neither made that folder nor removed entries from it
} mirror_place_t;

static int remove_entry(mirror_place_t to) {
    if (!unlinkat(to.folder, to.name, 0) || errno == ENOENT) return 0;
    CLEANUP(free_charp)
    char *path = to.folder == AT_FDCWD ? str_dup(to.name)
                                       : str_printf("%s/%s", beneath_path(to.folder).text, to.name);
    return tree_remove(path, TREE_MOUNTS_STAY, NULL) ? EIO : 0;
}

// Makes an empty file or folder, unless there is one that can be updated.
static int make_entry(mirror_place_t to, mode_t type) {
    struct stat st;
    const bool exists = !fstatat(to.folder, to.name, &st, AT_SYMLINK_NOFOLLOW);
    if (exists && (st.st_mode & S_IFMT) == type && !has_several_names(&st)) return 0;
    const int code = exists ? remove_entry(to) : 0;
    if (code) return code;
    return (type == S_IFDIR ? mkdirat(to.folder, to.name, 0700)
                            : mknodat(to.folder, to.name, S_IFREG | 0600, 0))
               ? errno
               : 0;
}

static int find(int folder, const char *name) {
    return openat(folder, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
}

// After the flush, the next write through mmap changes the file's times.
static int copy_file(mirror_walk_t *w, const mirror_entry_t *e, mirror_place_t to, bool flushes) {
    CLEANUP(close_fdp) int found = find(e->folder, e->name);
    CLEANUP(close_fdp) int from = found < 0 ? -1 : beneath_reopen(found, O_RDONLY);
    if (from < 0) return errno;
    if (flushes && sync_file_range(from, 0, 0,
                                   SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE |
                                       SYNC_FILE_RANGE_WAIT_AFTER))
        return errno;
    int code = make_entry(to, S_IFREG);
    if (code) return code;
    CLEANUP(close_fdp) int copy = openat(to.folder, to.name, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
    code = copy < 0 ? errno : file_sync_content(from, copy, e->st.st_size, goes_on, w);
    return code ? code : file_sync_attributes(from, copy, &e->st);
}

// All names are links to one file, which is named after the stamp.
static int link_file(mirror_walk_t *w, const mirror_entry_t *e, mirror_place_t to, bool is_old) {
    CLEANUP(free_charp)
    char *path = str_printf("%s/%llx", w->m->links,
                            (unsigned long long)stamp_with(is_old ? 0 : w->m->updates, &e->st));
    int code = fs_is_missing(path)
                   ? copy_file(w, e, (mirror_place_t){.folder = AT_FDCWD, .name = path}, is_old)
                   : 0;
    if (!code) code = remove_entry(to);
    return code || !linkat(AT_FDCWD, path, to.folder, to.name, 0) ? code : errno;
}

static int copy_special(const mirror_entry_t *e, mirror_place_t to) {
    char target[PATH_MAX] = "";
    const bool is_link = S_ISLNK(e->st.st_mode);
    CLEANUP(close_fdp) int from = find(e->folder, e->name);
    if (from < 0 || (is_link && readlinkat(from, "", target, sizeof target - 1) < 0)) return errno;
    const int code = remove_entry(to);
    if (code) return code;
    if (is_link ? symlinkat(target, to.folder, to.name)
                : mknodat(to.folder, to.name, e->st.st_mode, e->st.st_rdev))
        return errno;
    CLEANUP(close_fdp) int copy = find(to.folder, to.name);
    return copy < 0 ? errno : file_sync_attributes(from, copy, &e->st);
}

static int remove_deleted(int from, DIR *copy) {
    struct stat st;
    for (const char *name; (name = next_name(copy));) {
        if (!fstatat(from, name, &st, AT_SYMLINK_NOFOLLOW) && !S_ISSOCK(st.st_mode)) continue;
        const int code = remove_entry((mirror_place_t){.folder = dirfd(copy), .name = name});
        if (code) return code;
    }
    return errno;
}

static mirror_visit_fn update;

static int copy_folder(mirror_walk_t *w, const mirror_entry_t *e, mirror_place_t to,
                       bool has_same_names) {
    CLEANUP(close_fdp) int from = find(e->folder, e->name);
    int code = from < 0 ? errno : make_entry(to, S_IFDIR);
    if (code) return code;
    DIR *copy = open_folder(to.folder, to.name);
    if (!copy) return errno;
    mirror_place_t inside = {.folder = dirfd(copy), .is_intact = has_same_names};
    w->m->has_copied = true;
    if (!has_same_names) code = remove_deleted(from, copy);
    if (!code) code = visit_children(w, e, update, &inside);
    if (!code) code = file_sync_attributes(from, inside.folder, &e->st);
    closedir(copy);
    // This entry says that the folder has been copied, whatever its stamp.
    vec_push(&w->stamps, ((mirror_stamp_t){.stamp = e->path_hash}));
    return code;
}

static int lend(mirror_walk_t *w, const mirror_entry_t *e, mirror_place_t to, uint64_t digest) {
    const mirror_lent_t lent = {.path = path_of(w->m->arena, e),
                                .path_hash = e->path_hash,
                                .digest = digest};
    vec_push(&w->m->lent, lent);
    return make_entry(to, e->st.st_mode & S_IFMT);
}

// A folder that was renamed for a moment has lost its copy, although its files are the same.
static bool is_present(mirror_place_t to) {
    return to.is_intact || !fstatat(to.folder, to.name, &(struct stat){0}, AT_SYMLINK_NOFOLLOW);
}

// `place` names the copy of the entry's parent.
static int update(mirror_walk_t *w, const mirror_entry_t *e, void *place) {
    mirror_place_t to = *(const mirror_place_t *)place;
    to.name = e->parent ? e->name : w->m->to;
    const mirror_stamp_t *last = find_stamp(w->m, stamp_of(e));
    const bool is_same = last && last->is_sure && is_present(to);
    const bool is_old = !has_changed_since(&e->st, w->began_wall_ms);
    mirror_stamp_t next = {.stamp = stamp_of(e), .digest = is_same ? last->digest : 0};
    const bool was_copied = S_ISDIR(e->st.st_mode) && find_stamp(w->m, e->path_hash);
    int code = is_same || was_copied ? 0 : choose(w, e, &next.digest);
    if (code) return code;
    next.is_sure = is_same || next.digest || (is_old && !w->is_frozen);
    if (next.digest)
        code = lend(w, e, to, next.digest);
    else if (S_ISDIR(e->st.st_mode))
        code = copy_folder(w, e, to, is_same);
    else if (is_same)
        code = 0;
    else if (has_several_names(&e->st))
        code = link_file(w, e, to, is_old);
    else
        code = S_ISREG(e->st.st_mode) ? copy_file(w, e, to, next.is_sure) : copy_special(e, to);
    if (!code) vec_push(&w->stamps, next);
    return has_vanished(code) && e->parent ? 0 : code;
}

err_t volume_mirror_update(volume_mirror_t *m, const char *from, bool is_frozen, why_t *why) {
    mirror_walk_t w = {.m = m, .is_frozen = is_frozen, .began_wall_ms = clock_wall_ms()};
    m->updates++;
    vec_reset(&m->lent);
    err_t err = fs_make_dirs(m->links, 0700, why);
    if (!err) err = visit_top(&w, from, 0, update, &(mirror_place_t){.folder = AT_FDCWD}, why);
    if (w.stamps.len) qsort(w.stamps.at, w.stamps.len, sizeof *w.stamps.at, compare_stamps);
    vec_done(&m->stamps);
    m->stamps = w.stamps;
    return err;
}

static int compare_copied(mirror_walk_t *w, const mirror_entry_t *e, void *unused) {
    const mirror_stamp_t *last = find_stamp(w->m, stamp_of(e));
    if (!last) return CHANGED;
    return S_ISDIR(e->st.st_mode) && !last->digest ? visit_children(w, e, compare_copied, NULL) : 0;
}

err_t volume_mirror_check_copied(volume_mirror_t *m, const char *from, why_t *why) {
    return visit_top(&(mirror_walk_t){.m = m}, from, 0, compare_copied, NULL, why);
}

void volume_mirror_done(volume_mirror_t *m) {
    vec_done(&m->lent);
    vec_done(&m->stamps);
}
