// volume_copy - copies volumes of this node to their repositories, as they were at one moment.
//
//     nothing has changed: the last copies count
//     with a local copy:   volume_copy_local.c
//     without one:         restic ─► freeze ─► restic again, for the differences ─► thaw
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/volumes/file_sync.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_image.h"
#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/shared/host/needed_disks.h"
#include "actors/shared/problems/problem.h"
#include "actors/shared/restic/restic_locks.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/volume/outside_folder.h"
#include "actors/steps/volume/volume_copier.h"
#include "actors/steps/volume/volume_history.h"
#include "actors/steps/volume/volume_stage.h"
#include "actors/steps/volume/volume_steps.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/disk_health.h"
#include "runtime/io/tree_remove.h"
#include <fcntl.h>
#include <unistd.h>

// restic reads about so many zeros in ten minutes.
constexpr int64_t HOLES_MAX_BYTES = INT64_C(64) << 30;

// ---- preparing ----------------------------------------------------------------------------------
// A folder that is missing may be on a disk that is not mounted.
static err_t check_location(const volume_copier_t *c, why_t *why) {
    const char *folder = c->step->request->access->location;
    if (*folder != '/') return ERR_OK;
    if (access(folder, F_OK))
        return why_set(why, ERR_NOT_FOUND, "the folder %s is missing there; mount or make it",
                       folder);
    NODE_STEP_RESULT(c->step, copy)->ownmachine = !disk_is_remote(folder);
    return ERR_OK;
}

static err_t refuse_missing(const char *path, why_t *why) {
    return why_set(why, ERR_NOT_FOUND, "%s is missing; `troupe restore --volumes` fetches it",
                   path);
}

static err_t open_built_in(volume_copier_t *c, const Steps__Volume *request, copied_volume_t *v,
                           why_t *why) {
    const char *name = v->name;
    if (fs_is_missing(v->files)) return refuse_missing(v->files, why);
    err_t err = volume_folders_check_own_disk(v->files, why);
    const bool is_sized = request->bytes;
    const char *root = arena_printf(c->arena, "%s/" VOLUMES_FOLDER, c->step->node.data);
    if (!err && !is_sized) err = volume_sweep_check_not_copy(root, name, why);
    if (!err && is_sized) err = volume_image_check(v->files, &c->loops, why);
    if (!err) err = volume_folders_check_replaced(v->files, is_sized, why);
    if (!err && is_sized) err = volume_stage_mount_sized(c->arena, v->files, 0, &v->files, why);
    return err;
}

static void report_left_out(const volume_copier_t *c, size_t index, const char *const *paths) {
    Operations__CopyResult *result = NODE_STEP_RESULT(c->step, copy);
    for (; *paths; paths++)
        REPEATED_ADD(c->arena, result, leftout,
                     arena_printf(c->arena, "%s:%s", c->step->request->volumes[index]->name,
                                  problem_escape(c->arena, *paths)));
}

// The stage shows no mount inside a volume.
static err_t report_mounts(const volume_copier_t *c, size_t index, const char *path, why_t *why) {
    const char **points;
    const err_t err = outside_folder_find_mounts(c->arena, path, &points, why);
    if (!err) report_left_out(c, index, points);
    return err;
}

static err_t open_outside(volume_copier_t *c, size_t index, why_t *why) {
    copied_volume_t *v = &c->at[index];
    outside_folder_t folder;
    const err_t err = outside_folder_open(c->step, index, &folder, why);
    if (err) return err;
    if (folder.fd < 0) return refuse_missing(folder.path, why);
    if (!fs_is_missing(outside_folder_filling_mark(c->step, index)))
        return why_set(why, ERR_CONFLICT,
                       "a restore has not ended. Repeat it: sudo troupe restore --only %s",
                       v->owner);
    v->files = outside_folder_files(c->arena, folder.fd);
    const Steps__Volume__Place place = c->step->request->volumes[index]->place;
    // The kubelet follows a link to an archive, and the copy has only the link.
    if (place == STEPS__VOLUME__PLACE__IMAGES)
        report_left_out(c, index, outside_folder_find_links(c->arena, &folder));
    report_left_out(c, index, outside_folder_find_linked(c->step, index));
    if (place == STEPS__VOLUME__PLACE__MOUNT && fs_is_missing(folder.path))
        return ERR_OK; // only the runtime's mount namespace has that path
    return report_mounts(c, index, folder.path, why);
}

static err_t add_volume(volume_copier_t *c, size_t index, why_t *why) {
    const Steps__Volume *request = c->step->request->volumes[index];
    copied_volume_t *v = &c->at[index];
    *v = (copied_volume_t){.restic = volume_step_restic(c->step, index),
                           .name = request->folder,
                           .owner = request->owner,
                           .files = volume_step_folder(c->step, index),
                           .has_history =
                               !request->place || request->place == STEPS__VOLUME__PLACE__FOLDER};
    v->unmount_file =
        replica_files_of(c->arena, c->step->node.data, c->step->node.run, v->name).unmount;
    (void)unlink(v->unmount_file);
    err_t err = request->place ? open_outside(c, index, why) : open_built_in(c, request, v, why);
    if (!err && !request->place) err = report_mounts(c, index, v->files, why);
    if (!err) err = restic_snapshots_try(&v->restic, &v->others, &v->is_new, why);
    if (err || !v->has_history) return err;
    return volume_history_check(c->step, index, v->files, v->others, why);
}

// The mount of a sized volume must outlast this step. A descriptor must be of this namespace.
static err_t add_volumes(volume_copier_t *c, why_t *why) {
    Steps__Volume *const *all = c->step->request->volumes;
    const char *records =
        arena_printf(c->arena, "%s/" VOLUMES_FOLDER "/" VOLUME_RECORDS, c->step->node.data);
    err_t err = ERR_OK;
    (void)!fs_make_dirs(records, 0700, nullptr); // for the history of a joined folder
    for (size_t i = 0; !err && i < c->len; i++)
        if (!all[i]->place) err = add_volume(c, i, why);
    if (!err) err = volume_stage_enter(c->arena, &c->step->node, why);
    for (size_t i = 0; !err && i < c->len; i++)
        if (all[i]->place) err = add_volume(c, i, why);
    return err;
}

static const char *state_tag_of(const volume_copier_t *c, const copied_volume_t *v) {
    const char *digest = volume_stage_digest(c->arena, &v->survey, v->files);
    return digest ? arena_printf(c->arena, RESTIC_STATE_TAG "%s", digest) : nullptr;
}

// The history changes the ctime of the folder, so the state is taken after it.
static err_t begin_copies(volume_copier_t *c, why_t *why) {
    err_t err = ERR_OK;
    EACH_VOLUME(c, v) {
        err = restic_snapshots_prepare(&v->restic, v->is_new, why);
        if (err) break;
        if (v->has_history)
            v->history_tag =
                volume_history_advance(c->step, (size_t)(v - c->at), v->files, v->others);
        v->state_tag = state_tag_of(c, v);
    }
    return err;
}

// Each copy would contain all earlier ones. This finds the servers that store objects as files.
static err_t check_not_location(const volume_copier_t *c, why_t *why) {
    err_t err = ERR_OK;
    EACH_VOLUME(c, v) {
        err = volume_stage_show(v->files, why);
        if (!err && volume_stage_has_folder(arena_printf(c->arena, "/%s/keys", v->restic.name)))
            err = why_set(why, ERR_CONFLICT,
                          "%s contains its own backup repository, so its copies would fill the "
                          "disk. Type `troupectl annotate pv %s " BACKUP_OPT_OUT_KEY "=never`",
                          v->owner, v->restic.volume ? v->restic.volume : v->name);
    }
    (void)!volume_stage_show(NULL, NULL);
    return err;
}

// ---- the ways -----------------------------------------------------------------------------------
static err_t run_restic(const volume_copier_t *c, copied_volume_t *v, why_t *why) {
    const err_t err = volume_stage_show(v->files, why);
    return err ? err : volume_copier_send(c, v, why);
}

// The probe is read through the stage, as the volumes are. Linux before 5.18 refuses a reflink from
// another mount.
static bool has_reflinks(const volume_copier_t *c) {
    for (size_t i = 0; i < c->len; i++)
        if (needed_disks_device(c->at[i].files) != needed_disks_device(c->copies)) return false;
    if (fs_write(arena_printf(c->arena, "%s/probe", c->copies), "x", 1, nullptr) ||
        volume_stage_show(c->copies, nullptr))
        return false;
    CLEANUP(close_fdp) int from = open(VOLUME_STAGE "/probe", O_RDONLY | O_CLOEXEC);
    CLEANUP(close_fdp) int to = open(c->copies, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    return from >= 0 && to >= 0 && !file_sync_clone(from, to);
}

// Less is left to write during the freeze, and pages of mapped files become clean.
static void flush(const volume_copier_t *c) {
    for (size_t i = 0; i < c->len; i++) (void)!fs_sync_disk(c->at[i].files, NULL);
}

static err_t find_changes(volume_copier_t *c, int64_t since_wall_ms, why_t *why) {
    err_t err = ERR_OK;
    EACH_VOLUME(c, v) {
        err = volume_stage_show(v->files, why);
        c->has_changed |= !err && volume_stage_has_changed(since_wall_ms);
    }
    return err;
}

static err_t mark_changed(volume_copier_t *c, why_t *why) {
    err_t err = ERR_OK;
    EACH_VOLUME(c, v) {
        err = volume_stage_show(v->files, why);
        if (!err) err = volume_stage_mark_changed(c->start_wall_ms, why);
    }
    return err;
}

// The pod of a Job may start and end within the pass, so that no freeze has covered it.
static err_t copy_differences(volume_copier_t *c, void *unused, why_t *why) {
    err_t err = mark_changed(c, why);
    const int64_t began_wall_ms = clock_wall_ms();
    EACH_VOLUME(c, v) {
        v->id = NULL;
        err = run_restic(c, v, why);
        if (err == ERR_NOT_FOUND && volume_copier_has_unfrozen_pods(c) && !is_empty(v->id))
            err = ERR_OK;
    }
    if (!err) err = find_changes(c, began_wall_ms, why);
    return err || !volume_copier_has_unfrozen_pods(c) ? err : mark_changed(c, why);
}

static err_t copy_twice(volume_copier_t *c, why_t *why) {
    err_t err = ERR_OK;
    EACH_VOLUME(c, v) {
        err = run_restic(c, v, why);
        if (!is_empty(v->id)) err = ERR_OK; // the second pass reads the files that are missing
    }
    return err ? err : volume_copier_freeze_until_still(c, copy_differences, NULL, why);
}

// Pods with commands are not frozen, so they need no local copy.
static err_t make_drafts(volume_copier_t *c, why_t *why) {
    why_t reason;
    err_t err = why_set(&reason, ERR_UNSUPPORTED, "backupLocalCopy is off");
    if (volume_copier_has_unfrozen_pods(c) && !volume_copier_has_pods_to_freeze(c))
        return copy_twice(c, why);
    c->has_reflinks = has_reflinks(c);
    if (c->has_reflinks || c->step->request->access->copies_locally)
        err = volume_copy_local(c, &reason);
    if (err != ERR_UNSUPPORTED) return err ? why_set(why, err, "%s", reason.text) : ERR_OK;
    err = ERR_OK; // a restic that was killed for room has left its lock
    EACH_VOLUME(c, v) if (v->id) err = restic_locks_clear(&v->restic, why);
    if (!err) err = copy_twice(c, why);
    if (!c->has_frozen) return err;
    c->step->result->note =
        arena_printf(c->arena,
                     "the freeze waits for the backup repository without a local copy (%.100s)",
                     reason.text);
    return err == ERR_TIMEOUT ? why_wrap(why, err, "%s", c->step->result->note) : err;
}

// ---- the step -----------------------------------------------------------------------------------
static err_t survey_all(volume_copier_t *c, why_t *why) {
    err_t err = ERR_OK;
    c->start_wall_ms = clock_wall_ms();
    flush(c);
    EACH_VOLUME(c, v) {
        err = volume_stage_show(v->files, why);
        if (!err) v->survey = volume_stage_survey(c->start_wall_ms);
    }
    (void)!volume_stage_show(nullptr, nullptr);
    return err;
}

// Returns the time of the last copies if they are of one moment and have the present files, else 0.
static int64_t find_equal_copies(const volume_copier_t *c) {
    int64_t moment_wall_ms = 0;
    for (const copied_volume_t *v = c->at; v < c->at + c->len; v++) {
        const restic_snapshot_t *last = restic_snapshots_find(v->others, "", INT64_MAX);
        const char *state = state_tag_of(c, v);
        if (!last || !state || v->others.unread || !streq(or_empty(last->state), state) ||
            !streq(last->label, v->owner) || (moment_wall_ms && moment_wall_ms != last->wall_ms))
            return 0;
        if (!REPEATED_HAS(c->step->request->access, sound_copies, last->id)) return 0;
        moment_wall_ms = last->wall_ms;
    }
    return moment_wall_ms;
}

static bool has_huge_holes(const volume_copier_t *c) {
    for (size_t i = 0; i < c->len; i++)
        if (c->at[i].survey.hole_bytes > HOLES_MAX_BYTES) return true;
    return false;
}

static err_t copy_all(volume_copier_t *c, why_t *why) {
    Operations__CopyResult *result = NODE_STEP_RESULT(c->step, copy);
    result->timemillis = find_equal_copies(c);
    result->unchanged = result->timemillis;
    result->deferred = !result->unchanged && c->step->request->may_defer && has_huge_holes(c);
    if (result->unchanged || result->deferred) return ERR_OK;
    err_t err = check_not_location(c, why);
    if (!err) err = begin_copies(c, why);
    if (err) return err;
    volume_copier_take_moment(c);
    err = make_drafts(c, why);
    (void)!volume_stage_show(NULL, NULL); // a replicated volume cannot move while it is shown
    result->frozenmillis = c->frozen_ms;
    result->torn = c->has_changed;
    result->timemillis = c->moment_wall_ms;
    if (c->step->request->leaves_drafts) {
        result->snapshots = ARENA_ARRAY(c->arena, const char *, c->len + 1);
        EACH_VOLUME(c, v) result->snapshots[result->n_snapshots++] = v->id;
        return err;
    }
    EACH_VOLUME(c, v) err = restic_snapshots_finish(&v->restic, v->id, why);
    return err;
}

err_t volume_step_copy(const node_step_t *step, why_t *why) {
    const size_t len = step->request->n_volumes;
    volume_copier_t c = {.step = step,
                         .arena = step->arena,
                         .at = ARENA_ARRAY(step->arena, copied_volume_t, len + 1),
                         .len = len,
                         .copies = arena_printf(step->arena, "%s" VOLUME_COPIES, step->node.data)};
    err_t err = check_location(&c, why);
    c.pods_cgroup =
        all_pods_cgroup(&(kubelet_args_t){.cgroup_root = step->node.cgroup_root}, c.arena);
    if (!err) err = volume_stage_lock(c.arena, &step->node, why);
    if (err) return err;
    c.loops = volume_loops(c.arena, arena_printf(c.arena, "%s/" VOLUMES_FOLDER, step->node.data));
    err = add_volumes(&c, why);
    if (!err) err = survey_all(&c, why);
    if (!err) err = copy_all(&c, why);
    (void)!tree_remove(c.copies, TREE_MOUNTS_STAY, NULL);
    return err;
}

err_t volume_step_finish(const node_step_t *step, why_t *why) {
    const Steps__Step *request = step->request;
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < request->n_volumes; i++) {
        restic_t restic = volume_step_restic(step, i);
        restic.has_had_copies = true;
        err = restic_snapshots_finish_one_of(&restic, request->drafts, request->n_drafts, why);
    }
    return err;
}
