#include "actors/steps/volume/volume_stage.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/sized_volume.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/shared/operations/node_step.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/format/hex.h"
#include "runtime/io/tree_remove.h"
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <gnutls/crypto.h>
#include <sched.h>
#include <stdckdint.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { PROGRESS_MS = 5 * 1000, EXIT_MS = 10 * 1000, POLL_MS = 100, NANOS_PER_MS = 1000 * 1000 };
enum { NO_LINKS_FLAG = 0x2000 }; // ST_NOSYMFOLLOW
enum { SEARCH_LEVELS_MAX = 8 };

// A step that was killed for its repetition may not have exited yet.
static err_t take_lock(const char *path, why_t *why) {
    const int64_t end_ms = clock_monotonic_ms() + EXIT_MS;
    const int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    while (fd < 0 || flock(fd, LOCK_EX | LOCK_NB)) {
        if (errno != EWOULDBLOCK) return why_errno(why, errno, "lock %s", path);
        if (!wait_until(end_ms, POLL_MS))
            return why_set(why, ERR_EXISTS, "it copies another volume; try again later");
    }
    return ERR_OK;
}

err_t volume_stage_lock(arena_t *arena, const step_node_t *node, why_t *why) {
    const char *root = arena_printf(arena, "%s/" VOLUMES_FOLDER, node->data);
    const char *copies = arena_printf(arena, "%s" VOLUME_COPIES, node->data);
    err_t err = take_lock(arena_printf(arena, "%s/volume-copy.lock", node->run), why);
    if (!err) err = volume_folders_check_disk(root, why);
    if (!err) err = tree_remove(copies, TREE_MOUNTS_STAY, why);
    return err ? err : fs_make_dirs(copies, 0700, why);
}

err_t volume_stage_enter(arena_t *arena, const step_node_t *node, why_t *why) {
    const char *folder = arena_printf(arena, "%s/volume-copy", node->run);
    err_t err = fs_make_dirs(folder, 0700, why);
    if (err) return err;
    if (unshare(CLONE_NEWNS) || mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) || chdir(folder))
        return why_errno(why, errno, "make a mount namespace");
    err = fs_make_dirs(VOLUME_SOURCE, 0700, why);
    return err ? err : fs_make_dirs(VOLUME_STAGE, 0700, why);
}

static err_t show_at(const char *point, const char *folder, why_t *why) {
    const unsigned long flags =
        MS_REMOUNT | MS_BIND | MS_NOSYMFOLLOW | MS_NODEV | MS_NOSUID | MS_NOATIME;
    struct statvfs shown;
    while (!umount2(point, MNT_DETACH)) continue;
    if (!folder) return ERR_OK;
    if (mount(folder, point, NULL, MS_BIND, NULL) || mount(NULL, point, NULL, MS_PRIVATE, NULL) ||
        mount(NULL, point, NULL, flags, NULL) || statvfs(point, &shown))
        return why_errno(why, errno, "%s", folder);
    if (shown.f_flag & NO_LINKS_FLAG) return ERR_OK;
    return why_set(why, ERR_UNSUPPORTED, "copies of volumes need Linux 5.10");
}

err_t volume_stage_show(const char *folder, why_t *why) {
    return show_at(VOLUME_STAGE, folder, why);
}

err_t volume_stage_show_source(const char *folder, why_t *why) {
    return show_at(VOLUME_SOURCE, folder, why);
}

// The new mount has the flags of its source. A link at either end is refused.
err_t volume_stage_lend(arena_t *arena, const char *path, why_t *why) {
    if (!mount(arena_printf(arena, VOLUME_SOURCE "%s", path),
               arena_printf(arena, VOLUME_STAGE "%s", path), NULL, MS_BIND, NULL))
        return ERR_OK;
    return why_errno(why, errno, "mount %.100s", path);
}

err_t volume_stage_mount_sized(arena_t *arena, const char *folder, int64_t bytes,
                               const char **ret_files, why_t *why) {
    const Node__HostStep step = {.path = folder, .size_limit = bytes, .must_exist = !bytes};
    *ret_files = arena_printf(arena, "%s/" SIZED_VOLUME_MOUNT "/data", folder);
    // A pod's hostPath may keep the device. Without the mount, the path is a link to itself.
    if (volume_loop_of(arena, folder) && !access(*ret_files, F_OK)) return ERR_OK;
    err_t err = sized_volume_put(&step, 0, why);
    return err || !bytes ? err : fs_make_dirs(*ret_files, 0700, why);
}

// ---- walks --------------------------------------------------------------------------------------
typedef struct {
    int64_t since_wall_ms; // for mark_file and find_change
    bool has_folders;      // they are visited, too
    bool has_others;       // so is all else, and each folder again after its entries
    void *arg;
    int64_t reported_ms;
    size_t files;
} stage_walk_t;

// The kubelet kills a step without progress. So call this after each piece of work.
static void report_progress(stage_walk_t *state) {
    const int64_t now_ms = clock_monotonic_ms();
    if (now_ms < state->reported_ms + PROGRESS_MS) return;
    node_step_progress(0, "checking file %zu", state->files);
    state->reported_ms = now_ms;
}

// Calls `visit` for each regular file, until it returns an errno. The stage has no mounts.
static err_t walk_files(int (*visit)(const FTSENT *file, stage_walk_t *state), stage_walk_t state,
                        why_t *why) {
    char top[] = VOLUME_STAGE;
    FTS *walk = fts_open((char *const[]){top, NULL}, FTS_PHYSICAL, NULL);
    err_t err = walk ? ERR_OK : why_errno(why, errno, "read the volume");
    state.reported_ms = clock_monotonic_ms();
    for (const FTSENT *e; !err && (e = fts_read(walk));) {
        state.files += e->fts_info == FTS_F;
        report_progress(&state);
        const bool is_visited =
            state.has_others || e->fts_info == FTS_F || (state.has_folders && e->fts_info == FTS_D);
        const int code = is_visited ? visit(e, &state) : 0;
        if (code) err = why_errno(why, code, "%s", e->fts_path);
    }
    if (walk) fts_close(walk);
    return err;
}

// Setting the same atime changes the ctime. The write-back makes the pages clean, so that the next
// backup sees later writes.
static int mark_file(const FTSENT *file, stage_walk_t *state) {
    const struct timespec times[] = {file->fts_statp->st_atim, {.tv_nsec = UTIME_OMIT}};
    if (file->fts_statp->st_ctime < state->since_wall_ms / 1000 - 1) return 0;
    CLEANUP(close_fdp) int fd = open(file->fts_accpath, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0) return errno == ENOENT ? 0 : errno;
    (void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE);
    // The file may be immutable, or on a driver's read-only mount.
    return futimens(fd, times) && errno != EPERM && errno != EROFS ? errno : 0;
}

err_t volume_stage_mark_changed(int64_t since_wall_ms, why_t *why) {
    return walk_files(mark_file, (stage_walk_t){.since_wall_ms = since_wall_ms}, why);
}

// A time in the future is from a clock that was wrong.
static int find_change(const FTSENT *file, stage_walk_t *state) {
    const struct timespec time = file->fts_statp->st_ctim;
    const int64_t changed_ms = time.tv_sec * 1000LL + time.tv_nsec / NANOS_PER_MS;
    return changed_ms > state->since_wall_ms && changed_ms <= clock_wall_ms() ? EBUSY : 0;
}

bool volume_stage_has_changed(int64_t since_wall_ms) {
    return walk_files(find_change, (stage_walk_t){since_wall_ms, .has_folders = true}, NULL);
}

typedef struct {
    gnutls_hash_hd_t hash;
    volume_survey_t *found;
} survey_walk_t;

static void digest_entry(gnutls_hash_hd_t hash, const char *path, const struct stat *st) {
    const int64_t facts[] = {(int64_t)st->st_ino, st->st_mode,        st->st_uid,
                             st->st_gid,          st->st_size,        st->st_mtim.tv_sec,
                             st->st_mtim.tv_nsec, st->st_ctim.tv_sec, st->st_ctim.tv_nsec};
    (void)gnutls_hash(hash, path, strlen(path) + 1);
    (void)gnutls_hash(hash, facts, sizeof facts);
}

// A file system may keep whole seconds, so a second change may leave a recent ctime as it is.
static int survey_entry(const FTSENT *entry, stage_walk_t *state) {
    const survey_walk_t *s = state->arg;
    const struct stat *st = entry->fts_statp;
    const bool is_unread = entry->fts_info == FTS_NS || entry->fts_info == FTS_DNR ||
                           entry->fts_info == FTS_ERR || entry->fts_info == FTS_DC;
    if (!is_unread && !entry->fts_level) return 0;
    if (is_unread || st->st_ctime >= state->since_wall_ms / 1000 - 1) s->found->is_still = false;
    if (is_unread) return 0;
    digest_entry(s->hash, entry->fts_path, st);
    if (entry->fts_info == FTS_F && st->st_size > st->st_blocks * S_BLKSIZE &&
        ckd_add(&s->found->hole_bytes, s->found->hole_bytes,
                st->st_size - st->st_blocks * S_BLKSIZE))
        s->found->hole_bytes = INT64_MAX;
    return 0;
}

volume_survey_t volume_stage_survey(int64_t flush_wall_ms) {
    volume_survey_t found = {.is_still = true};
    survey_walk_t s = {.found = &found};
    if (gnutls_hash_init(&s.hash, GNUTLS_DIG_SHA256)) return (volume_survey_t){};
    const stage_walk_t walk = {.since_wall_ms = flush_wall_ms, .has_others = true, .arg = &s};
    if (walk_files(survey_entry, walk, nullptr)) found.is_still = false;
    gnutls_hash_deinit(s.hash, found.digest);
    return found;
}

const char *volume_stage_digest(arena_t *arena, const volume_survey_t *survey, const char *folder) {
    uint8_t digest[sizeof survey->digest];
    gnutls_hash_hd_t hash;
    struct stat top;
    if (!survey->is_still || stat(folder, &top) || gnutls_hash_init(&hash, GNUTLS_DIG_SHA256))
        return nullptr;
    (void)gnutls_hash(hash, survey->digest, sizeof survey->digest);
    digest_entry(hash, "", &top);
    gnutls_hash_deinit(hash, digest);
    return hex_encode(arena, digest, sizeof digest / 2);
}

// It calls stat only for folders, so it is much faster than walk_files.
bool volume_stage_has_folder(const char *suffix) {
    char top[] = VOLUME_STAGE;
    FTS *walk = fts_open((char *const[]){top, NULL}, FTS_PHYSICAL | FTS_NOSTAT, NULL);
    stage_walk_t state = {.reported_ms = clock_monotonic_ms()};
    bool is_found = false;
    for (FTSENT *e; walk && !is_found && (e = fts_read(walk)); state.files++) {
        report_progress(&state);
        is_found = e->fts_info == FTS_D && has_suffix(e->fts_path, suffix);
        if (e->fts_level >= SEARCH_LEVELS_MAX) (void)fts_set(walk, e, FTS_SKIP);
    }
    if (walk) fts_close(walk);
    return is_found;
}

static int delete_linked(const FTSENT *file, stage_walk_t *unused) {
    struct stat now; // the walk has read the links of a whole folder in advance
    if (lstat(file->fts_accpath, &now)) return errno;
    return now.st_nlink > 1 && unlink(file->fts_accpath) ? errno : 0;
}

err_t volume_stage_delete_linked(why_t *why) {
    return walk_files(delete_linked, (stage_walk_t){0}, why);
}
