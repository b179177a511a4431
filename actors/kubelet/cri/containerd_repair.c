#include "actors/kubelet/cri/containerd_repair.h"
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/cri/containerd_log.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/format/number.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define LAYERS     "containerd/io.containerd.snapshotter.v1.overlayfs"
#define ASIDE      "damaged-"
#define UNFINISHED ASIDE "part" // the next start continues a move that was interrupted

enum {
    LOG_MAX_BYTES = 4 << 20, // a crash may print the stack of each goroutine
    CRASHES_MIN = 3,
    SOUND_RUN_MS = 60 * 1000,
    FREE_MIN_BYTES = 64 << 20,
    FREE_MIN_INODES = 1000,
    REPAIR_GAP_S = 3600,
    KEPT_S = 24 * 3600,
};

static const char *data_path(const containerd_repair_t *r, actor_t *me, const char *name) {
    return arena_printf(actor_arena(me), "%s/%s", r->args->data_dir, name);
}

static void set_reason(containerd_repair_t *r, actor_t *me, const char *reason) {
    if (streq(or_empty(r->reason), reason)) return;
    log_warn(actor_address(me), "%s", reason);
    free(r->reason);
    r->reason = str_dup(reason);
}

// ---- failures -----------------------------------------------------------------------------------
static containerd_failure_t read_failure(const containerd_repair_t *r, actor_t *me) {
    CLEANUP(close_fdp) int fd = open(data_path(r, me, "containerd.log"), O_RDONLY | O_CLOEXEC);
    CLEANUP(text_done) text_t log = TEXT_HEAP;
    off_t size = fd < 0 ? 0 : lseek(fd, 0, SEEK_END);
    off_t from = size - r->log_offset > LOG_MAX_BYTES ? size - LOG_MAX_BYTES : r->log_offset;
    if (fd < 0 || lseek(fd, from, SEEK_SET) < 0 ||
        fs_read_fd(fd, "containerd.log", 2 * LOG_MAX_BYTES, &log, NULL))
        return (containerd_failure_t){0};
    for (size_t i = 0; i < log.len; i++)
        if (!log.at[i]) log.at[i] = '\n'; // a power cut leaves zeros
    return containerd_log_failure(actor_arena(me), text_str(&log));
}

static void report(containerd_repair_t *r, actor_t *me, const char *error) {
    if (r->is_damaged || is_empty(error)) return;
    set_reason(r, me,
               arena_printf(actor_arena(me), "containerd fails: %s; see %s", error,
                            data_path(r, me, "containerd.log")));
}

void containerd_repair_on_exit(containerd_repair_t *r, actor_t *me, int64_t ran_ms) {
    containerd_failure_t failure = read_failure(r, me);
    bool counts = failure.damage == CONTAINERD_DAMAGE_CRASH && ran_ms < SOUND_RUN_MS;
    r->crashes = counts ? r->crashes + 1 : 0;
    r->is_damaged |= r->crashes >= CRASHES_MIN || failure.damage == CONTAINERD_DAMAGE_REFUSED;
    report(r, me, failure.error);
}

void containerd_repair_on_error(containerd_repair_t *r, actor_t *me, const char *error) {
    containerd_failure_t failure = read_failure(r, me);
    r->is_damaged |= containerd_log_is_damage(error) || failure.damage == CONTAINERD_DAMAGE_REFUSED;
    report(r, me, is_empty(failure.error) ? error : failure.error);
}

// ---- folders that were set aside ----------------------------------------------------------------
typedef struct {
    int64_t oldest_s, newest_s; // wall; 0: there is none
} containerd_repairs_t;

static containerd_repairs_t find_repairs(const containerd_repair_t *r, actor_t *me) {
    containerd_repairs_t found = {0};
    DIR *dir = opendir(data_path(r, me, "containerd"));
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        int64_t at_s;
        if (!has_prefix(e->d_name, ASIDE) ||
            !number_parse(e->d_name + strlen(ASIDE), 1, UINT32_MAX, &at_s))
            continue;
        if (!found.oldest_s || at_s < found.oldest_s) found.oldest_s = at_s;
        if (at_s > found.newest_s) found.newest_s = at_s;
    }
    if (dir) closedir(dir);
    return found;
}

static const char *aside_path(const containerd_repair_t *r, actor_t *me, int64_t at_s) {
    return arena_printf(actor_arena(me), "%s/containerd/" ASIDE "%lld", r->args->data_dir,
                        (long long)at_s);
}

const char *containerd_repair_oldest(const containerd_repair_t *r, actor_t *me,
                                     int64_t *ret_wait_ms) {
    int64_t at_s = find_repairs(r, me).oldest_s;
    *ret_wait_ms = (at_s + KEPT_S) * 1000 - actor_wall_ms(me);
    return at_s ? aside_path(r, me, at_s) : NULL;
}

// ---- the repair ---------------------------------------------------------------------------------
static bool has_room(const char *folder) {
    struct statvfs disk;
    return !statvfs(folder, &disk) && disk.f_bavail * disk.f_frsize >= FREE_MIN_BYTES &&
           (!disk.f_files || disk.f_ffree >= FREE_MIN_INODES);
}

// Returns NULL if there is none.
static const char *find_obstacle(const containerd_repair_t *r, actor_t *me) {
    int64_t last_s = find_repairs(r, me).newest_s;
    if (containerd_has_containers(r->args))
        return "it is replaced when its containers have ended: reboot this machine";
    if (!has_room(data_path(r, me, "containerd")))
        return "its disk is full; it is replaced when you have freed some space";
    if (!last_s || llabs(actor_wall_ms(me) / 1000 - last_s) >= REPAIR_GAP_S) return NULL;
    return "this is the second time in an hour, so check the disk; it is replaced after that hour";
}

bool containerd_repair_is_due(containerd_repair_t *r, actor_t *me) {
    if (!r->is_damaged) return false;
    const char *obstacle = find_obstacle(r, me);
    set_reason(r, me,
               arena_printf(actor_arena(me), "the state of containerd is damaged; %s",
                            obstacle ? obstacle : "it is replaced"));
    return !obstacle;
}

// The entries are moved one by one, since the folder itself may be a disk of its own.
static err_t move_entries(DIR *dir, const char *target, why_t *why) {
    int from = dirfd(dir);
    if (mkdirat(from, UNFINISHED, 0700) && errno != EEXIST)
        return why_errno(why, errno, "make folder " UNFINISHED);
    for (const struct dirent *e; (e = readdir(dir));) {
        if (*e->d_name == '.' || has_prefix(e->d_name, ASIDE) || streq(e->d_name, "lost+found"))
            continue;
        CLEANUP(free_charp) char *to = str_printf(UNFINISHED "/%s", e->d_name);
        if (renameat(from, e->d_name, from, to)) return why_errno(why, errno, "move %s", e->d_name);
    }
    if (renameat(from, UNFINISHED, AT_FDCWD, target) || fsync(from))
        return why_errno(why, errno, "%s", target);
    return ERR_OK;
}

static void set_aside(containerd_repair_t *r, actor_t *me) {
    const char *target = aside_path(r, me, actor_wall_ms(me) / 1000);
    DIR *dir = opendir(data_path(r, me, "containerd"));
    why_t why;
    err_t err = dir ? move_entries(dir, target, &why) : why_errno(&why, errno, "open its folder");
    if (dir) closedir(dir);
    if (err) {
        set_reason(r, me,
                   arena_printf(actor_arena(me),
                                "the state of containerd is damaged and cannot be moved: %s",
                                why.text));
        return;
    }
    r->crashes = 0;
    log_warn(actor_address(me),
             "the damaged state of containerd is set aside in %s, and is deleted in a day; images "
             "are pulled again",
             target);
}

// containerd takes an empty database or a missing folder of layers for a new one, and then cannot
// use any image. It makes both at its start, so a mark records the damage.
bool containerd_repair_find_lost_layers(const containerd_repair_t *r, actor_t *me) {
    const char *mark = data_path(r, me, "containerd/layers-lost");
    const char *layers = data_path(r, me, LAYERS "/snapshots");
    struct stat file;
    if (!access(mark, F_OK)) return true;
    bool has_database =
        stat(data_path(r, me, LAYERS "/metadata.db"), &file) ? errno != ENOENT : file.st_size > 0;
    bool is_lost = has_database ? fs_is_missing(layers) : fs_has_content(layers);
    if (is_lost) (void)!fs_replace(mark, "", 0, 0644, NULL);
    return is_lost;
}

void containerd_repair_before_start(containerd_repair_t *r, actor_t *me) {
    r->is_damaged |= containerd_repair_find_lost_layers(r, me);
    bool is_unfinished = access(data_path(r, me, "containerd/" UNFINISHED), F_OK) == 0;
    if (containerd_repair_is_due(r, me) || (is_unfinished && !containerd_has_containers(r->args)))
        set_aside(r, me);
    r->is_damaged =
        containerd_repair_find_lost_layers(r, me); // each run must show other damage anew
    struct stat log;
    r->log_offset = stat(data_path(r, me, "containerd.log"), &log) ? 0 : log.st_size;
}

void containerd_repair_done(containerd_repair_t *r) { free(x_steal(&r->reason)); }
