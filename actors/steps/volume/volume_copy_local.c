// volume_copy_local - sends volumes from a local copy, so that no freeze waits for the network.
//
//     copy ─► freeze ─► update the copy ─► thaw ─► restic ─► check what was lent
//
// Quiet files are lent instead of copied (volume_mirror.h). If one of them has changed at the end,
// another round copies it. The last round lends nothing.
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_mirror.h"
#include "actors/steps/volume/volume_copier.h"
#include "actors/steps/volume/volume_stage.h"
#include "actors/steps/volume/volume_steps.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/human_bytes.h"
#include "runtime/io/tree_remove.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

enum { ROUNDS = 3, QUIET_MS = 60 * 60 * 1000, PROGRESS_MS = 5 * 1000 };

typedef struct {
    volume_copier_t *c;
    const char *folder;
    volume_mirror_t *mirrors;      // one for each volume
    const copied_volume_t *source; // the volume that the stage shows as its source
    bool is_given_up;              // the error is one of the local copy
    int64_t reported_ms;
} local_copy_t;

static volume_mirror_t *mirror_of(const local_copy_t *l, const copied_volume_t *v) {
    return &l->mirrors[v - l->c->at];
}

static bool has_copied(const local_copy_t *l) {
    for (size_t i = 0; i < l->c->len; i++)
        if (l->mirrors[i].has_copied) return true;
    return false;
}

static err_t show_source(local_copy_t *l, const copied_volume_t *v, why_t *why) {
    const bool is_shown = l->source == v;
    l->source = v;
    return is_shown ? ERR_OK : volume_stage_show_source(v->files, why);
}

// ---- room ---------------------------------------------------------------------------------------
static const char *check_room(void *arg) {
    local_copy_t *l = arg;
    const mirror_size_t room = volume_step_room(l->c->step);
    if (!has_copied(l) || (room.bytes >= 0 && room.inodes >= 0)) return NULL;
    l->is_given_up = true;
    return "the disk has become too full";
}

static const char *find_unmount(const volume_copier_t *c) {
    for (size_t i = 0; i < c->len; i++)
        if (!fs_is_missing(c->at[i].unmount_file))
            return "the volume was unmounted, as for a move to its other node; repeat the backup";
    return NULL;
}

static const char *check_work(void *arg) {
    local_copy_t *l = arg;
    const int64_t now_ms = clock_monotonic_ms();
    if (now_ms >= l->reported_ms + PROGRESS_MS) {
        node_step_progress(0, "%s: copying on its node", l->c->at->owner);
        l->reported_ms = now_ms;
    }
    if (l->c->deadline_ms && now_ms >= l->c->deadline_ms) return "the time of the freeze is over";
    const char *unmount = find_unmount(l->c);
    return unmount ? unmount : check_room(l);
}

// ---- one round ----------------------------------------------------------------------------------
// Times only guess what will stay quiet, so a wrong clock costs a round or a larger copy.
static err_t choose_lent(local_copy_t *l, copied_volume_t *v, int round, mirror_size_t *needed,
                         why_t *why) {
    volume_mirror_t *m = mirror_of(l, v);
    const int64_t copied_ms = restic_snapshots_newest_ms(v->others, "");
    const int64_t hour_ago_ms = l->c->start_wall_ms - QUIET_MS;
    const bool is_unused = !volume_copier_has_pods_to_freeze(l->c);
    const err_t err = show_source(l, v, why);
    volume_mirror_forget_lent(m);
    m->quiet_wall_ms = is_unused ? INT64_MAX : copied_ms;
    if (err || (!round && volume_mirror_is_quiet(m, VOLUME_SOURCE))) return err;
    if (round == ROUNDS - 1)
        m->quiet_wall_ms = INT64_MIN;
    else if (!is_unused)
        m->quiet_wall_ms = copied_ms && copied_ms < hour_ago_ms ? copied_ms : hour_ago_ms;
    return round ? ERR_OK : volume_mirror_measure(m, VOLUME_SOURCE, needed, why);
}

static err_t check_fit(const local_copy_t *l, mirror_size_t needed, why_t *why) {
    const mirror_size_t room = volume_step_room_for_copy(l->c->step);
    arena_t *arena = l->c->arena;
    if (needed.inodes && needed.inodes > room.inodes)
        return why_set(why, ERR_DISK_FULL, "the disk cannot spare %lld inodes",
                       (long long)needed.inodes);
    if (!needed.inodes || needed.bytes <= room.bytes) return ERR_OK;
    return why_set(why, ERR_DISK_FULL, "it needs %s, and the disk can spare %s",
                   human_bytes(arena, (uint64_t)needed.bytes),
                   human_bytes(arena, room.bytes > 0 ? (uint64_t)room.bytes : 0));
}

static err_t update_all(local_copy_t *l, bool is_frozen, why_t *why) {
    err_t err = ERR_OK;
    EACH_VOLUME(l->c, v) {
        err = show_source(l, v, why);
        if (!err) err = volume_mirror_update(mirror_of(l, v), VOLUME_SOURCE, is_frozen, why);
    }
    return err;
}

static err_t prepare(local_copy_t *l, int round, why_t *why) {
    mirror_size_t needed = {0};
    err_t err = ERR_OK;
    EACH_VOLUME(l->c, v) err = choose_lent(l, v, round, &needed, why);
    if (l->c->has_reflinks) needed.bytes = 0;
    if (!err) err = check_fit(l, needed, why);
    const int64_t began_ms = clock_monotonic_ms();
    if (!err) err = update_all(l, false, why);
    // Much may have changed during a long first pass.
    if (!err && clock_monotonic_ms() > began_ms + PROGRESS_MS) err = update_all(l, false, why);
    l->is_given_up = err;
    return err;
}

static err_t update_frozen(volume_copier_t *c, void *arg, why_t *why) {
    local_copy_t *l = arg;
    err_t err = update_all(l, true, why);
    EACH_VOLUME(c, v) {
        err = show_source(l, v, why);
        if (!err) err = volume_mirror_check_copied(mirror_of(l, v), VOLUME_SOURCE, why);
    }
    c->has_changed = err == ERR_CONFLICT;
    if (!err || c->has_changed) return ERR_OK;
    l->is_given_up = !c->deadline_ms || clock_monotonic_ms() < c->deadline_ms;
    return err;
}

// Returns ERR_CONFLICT if something that is lent has changed.
static err_t send_one(local_copy_t *l, copied_volume_t *v, why_t *why) {
    volume_mirror_t *m = mirror_of(l, v);
    err_t err = show_source(l, v, why);
    if (!err) err = volume_stage_show(m->to, why);
    for (size_t i = 0; !err && i < m->lent.len; i++)
        if (volume_stage_lend(l->c->arena, m->lent.at[i].path, why)) err = ERR_CONFLICT;
    if (err) return err;
    v->restic.check = check_room;
    v->restic.check_arg = l;
    err = volume_copier_send(l->c, v, why);
    v->restic.check = NULL;
    if (l->is_given_up) return why_set(why, ERR_DISK_FULL, "the disk has become too full");
    if (is_empty(v->id)) return err;
    const err_t lent_err = volume_mirror_check_lent(m, VOLUME_STAGE, why);
    return lent_err ? lent_err : err;
}

static err_t run_rounds(local_copy_t *l, why_t *why) {
    for (int round = 0;; round++) {
        err_t err = prepare(l, round, why);
        volume_copier_take_moment(l->c);
        if (!err && has_copied(l))
            err = volume_copier_freeze_until_still(l->c, update_frozen, l, why);
        if (err) return err;
        EACH_VOLUME(l->c, v) err = send_one(l, v, why);
        if (err != ERR_CONFLICT || round == ROUNDS - 1) return err;
        (void)!volume_stage_show(NULL, NULL);
    }
}

// ---- the folder ---------------------------------------------------------------------------------
// The kubelet deletes a folder with such a name unless it is locked.
static err_t make_folder(local_copy_t *l, int *ret_lock, why_t *why) {
    arena_t *arena = l->c->arena;
    const char *unlocked = arena_printf(arena, "%s/new", l->c->copies);
    l->folder = arena_printf(arena, "%s/" VOLUME_LOCAL_COPY "%lld", l->c->copies,
                             (long long)clock_monotonic_ms());
    const err_t err = fs_make_dirs(unlocked, 0700, why);
    if (err) return err;
    *ret_lock = open(unlocked, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*ret_lock < 0 || flock(*ret_lock, LOCK_EX) || rename(unlocked, l->folder))
        return why_errno(why, errno, "%s", unlocked);
    return ERR_OK;
}

err_t volume_copy_local(volume_copier_t *c, why_t *why) {
    local_copy_t l = {.c = c,
                      .mirrors = ARENA_ARRAY(c->arena, volume_mirror_t, c->len + 1),
                      .reported_ms = clock_monotonic_ms()};
    CLEANUP(close_fdp) int lock = -1;
    if (make_folder(&l, &lock, why)) return ERR_UNSUPPORTED;
    for (size_t i = 0; i < c->len; i++)
        l.mirrors[i] =
            (volume_mirror_t){.arena = c->arena,
                              .to = arena_printf(c->arena, "%s/%zu", l.folder, i),
                              .links = arena_printf(c->arena, "%s/%zu.links", l.folder, i),
                              .flush_wall_ms = c->start_wall_ms,
                              .check = check_work,
                              .check_arg = &l};
    const err_t err = run_rounds(&l, why);
    (void)!volume_stage_show(NULL, NULL);
    (void)!volume_stage_show_source(NULL, NULL);
    for (size_t i = 0; i < c->len; i++) volume_mirror_done(&l.mirrors[i]);
    (void)!tree_remove(l.folder, TREE_MOUNTS_STAY, NULL);
    return err && l.is_given_up && !find_unmount(c) ? ERR_UNSUPPORTED : err;
}
