#include "actors/steps/volume/volume_action.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/replicas/replica_plan.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/volume_image.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/kubelet/volumes/volume_trash.h"
#include "actors/shared/problems/problem.h"
#include "actors/steps/volume/outside_folder.h"
#include "actors/steps/volume/volume_changed.h"
#include "actors/steps/volume/volume_stage.h"
#include "actors/steps/volume/volume_steps.h"
#include "actors/steps/volume/volume_sync.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/human_bytes.h"
#include "runtime/format/shell_word.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/mountinfo.h"
#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { MEASURE_SLICE_US = 5 * 1000 * 1000, FREE_PERCENT = 10 };
#define FREE_MAX_BYTES (INT64_C(2) << 30)

typedef struct {
    const node_step_t *step;
    arena_t *arena;
    const char *root, *name; // the folder of all volumes; this volume's folder in it
    const char *ns, *claim;
    const Steps__Volume *volume;
    const Steps__Move *move;
    volume_folders_t all; // for actions that take the lock
} volume_action_t;

static const char *path_of(const volume_action_t *a, const char *suffix) {
    return arena_printf(a->arena, "%s/%s%s", a->root, a->name, suffix);
}

// Without its claim's UID, the folder does not return from the trash by itself.
static err_t put_in_trash(volume_action_t *a, volume_folder_t *folder, bool is_spare, why_t *why) {
    folder->record.claim_uid = NULL;
    folder->record.is_spare = is_spare;
    return volume_trash_put(&a->all, folder, 0, why);
}

static err_t run_locked(volume_action_t *a, err_t (*run)(volume_action_t *, why_t *), why_t *why) {
    err_t err = fs_make_dirs(a->root, 0755, why);
    if (err) return err;
    err = volume_folders_init(&a->all, a->root, why);
    if (!err) err = fs_make_dirs(arena_printf(a->arena, "%s/" VOLUME_RECORDS, a->root), 0700, why);
    if (!err) err = run(a, why);
    volume_folders_done(&a->all);
    return err;
}

static long long record_wall_ms(const volume_action_t *a, const volume_folder_t *folder) {
    struct stat file;
    const char *path = arena_printf(a->arena, "%s/" VOLUME_RECORDS "/%s", a->root, folder->name);
    return folder->is_in_trash || stat(path, &file) ? 0 : file.st_mtime * 1000LL;
}

static bool is_listed(const volume_action_t *a, const volume_folder_t *f) {
    return (!f->is_in_trash || !is_empty(f->record.claim_uid)) &&
           streq(problem_escape(a->arena, f->name), f->name) &&
           !has_suffix(f->name, VOLUME_PARTIAL);
}

static err_t act_list(volume_action_t *a, why_t *why) {
    Steps__Report *report = a->step->report;
    report->folders = ARENA_ARRAY(a->arena, Steps__Folder *, a->all.len + 1);
    for (const volume_folder_t *f = a->all.at; f < a->all.at + a->all.len; f++) {
        if (!is_listed(a, f)) continue;
        Steps__Folder *folder = msg_new(a->arena, &steps__folder__descriptor);
        folder->name = arena_strdup(a->arena, f->name);
        folder->is_in_trash = f->is_in_trash;
        folder->claim = problem_escape(a->arena, volume_record_claim(a->arena, &f->record));
        folder->changed_ms = record_wall_ms(a, f);
        report->folders[report->n_folders++] = folder;
    }
    return ERR_OK;
}

static err_t act_drop_fetch(volume_action_t *a, why_t *why) {
    return volume_stage_lock(a->arena, &a->step->node, why);
}

// The report lists the folder if it exists, also without data.
static err_t act_examine_folder(volume_action_t *a, why_t *why) {
    outside_folder_t found;
    if (a->volume->place != STEPS__VOLUME__PLACE__FOLDER)
        return why_set(why, ERR_MALFORMED, "the step names no joined folder");
    const err_t err = outside_folder_open(a->step, 0, &found, why);
    if (err || found.fd < 0) return err;
    Steps__Folder *folder = msg_new(a->arena, &steps__folder__descriptor);
    folder->name = a->name;
    REPEATED_ADD(a->arena, a->step->report, folders, folder);
    NODE_STEP_RESULT(a->step, measure)->hasfolder = outside_folder_has_data(a->step, 0, &found);
    return ERR_OK;
}

// ---- deleted claims -----------------------------------------------------------------------------
// A claim that a restore has brought back may have been deleted twice, with one UID.
static volume_folder_t *find_deleted(const volume_action_t *a) {
    volume_folder_t *latest = NULL;
    for (volume_folder_t *f = a->all.at; f < a->all.at + a->all.len; f++)
        if (volume_record_names(&f->record, a->ns, a->claim) &&
            streq(or_empty(f->record.claim_uid), a->volume->claim_uid) &&
            (!latest || volume_folder_is_later(&a->all, f, latest)))
            latest = f;
    return latest;
}

// Returns the folder to which an earlier attempt has moved the data of the deleted claim, or NULL.
static volume_folder_t *find_given(const volume_action_t *a, volume_state_t state) {
    volume_folder_t *f =
        volume_restore_find(&a->all, volume_step_target(a->step), a->volume->claim_uid);
    return f && f->record.state == state ? f : NULL;
}

// A former primary that was away when its volume ended has missed the last writes.
static volume_folder_t *find_current(const volume_action_t *a) {
    volume_folder_t *f = find_deleted(a);
    if (!f) return find_given(a, VOLUME_STATE_RESTORED);
    return f->record.is_replicated && !f->is_in_trash && f->record.state != VOLUME_STATE_RELEASED
               ? NULL
               : f;
}

static err_t act_find(volume_action_t *a, why_t *why) {
    NODE_STEP_RESULT(a->step, finddeleted)->found = find_current(a) != NULL;
    return ERR_OK;
}

static err_t act_undelete(volume_action_t *a, why_t *why) {
    volume_folder_t *folder = find_current(a);
    const volume_folder_t *given = find_given(a, VOLUME_STATE_BOUND);
    if (!folder && !given) return why_set(why, ERR_NOT_FOUND, "they have just left the trash");
    volume_restored_t done = folder ? (volume_restored_t){0} : volume_restore_result(given);
    const err_t err =
        folder ? volume_restore(&a->all, folder, volume_step_target(a->step), &done, why) : ERR_OK;
    volume_folders_unlock(&a->all);
    return err ? err : volume_changed_await(&a->step->node, &done, why);
}

// Returns data of any origin that a restore has left for a claim of that name, or NULL.
static const volume_folder_t *find_waiting(const volume_action_t *a) {
    for (const volume_folder_t *f = a->all.at; f < a->all.at + a->all.len; f++) {
        const volume_record_t *r = &f->record;
        if (volume_record_names(r, a->ns, a->claim) &&
            (r->state == VOLUME_STATE_RESTORED || (r->state == VOLUME_STATE_UNCLAIMED &&
                                                   !is_empty(r->origin) && is_empty(r->claim_uid))))
            return f;
    }
    return NULL;
}

// The trash may also have data of the claim that a restore or a move has replaced.
static err_t act_erase(volume_action_t *a, why_t *why) {
    volume_folder_t *own = find_deleted(a);
    const volume_folder_t *waiting = find_waiting(a);
    if (waiting)
        return why_set(why, ERR_CONFLICT,
                       "%s waits for a claim of that name, after an undelete or a restore. Delete "
                       "that folder first",
                       volume_folder_path(&a->all, waiting));
    err_t err = own && !own->is_in_trash ? volume_trash_put(&a->all, own, 0, why) : ERR_OK;
    for (volume_folder_t *f = a->all.at; !err && f < a->all.at + a->all.len; f++)
        if (f->is_in_trash && volume_record_names(&f->record, a->ns, a->claim) &&
            !volume_trash_give_up(&a->all, f))
            err = why_set(why, ERR_CONFLICT, "%s is in use", volume_folder_path(&a->all, f));
    return err;
}

// ---- copies of replicated volumes ---------------------------------------------------------------
// A restore may bring back a volume whose claim has gone on with another one.
static err_t check_latest(const volume_action_t *a, const Replicas__Record *own, why_t *why) {
    const volume_folder_t *named = volume_folders_find(&a->all, a->name, false);
    for (const volume_folder_t *f = a->all.at; named && own && f < a->all.at + a->all.len; f++) {
        if (f->is_in_trash || !f->record.is_sized ||
            !volume_record_names(&f->record, or_empty(named->record.namespace_),
                                 or_empty(named->record.claim)))
            continue;
        const replica_files_t files =
            replica_files_of(a->arena, a->step->node.data, a->step->node.run, f->name);
        const Replicas__Record *other = replica_record_read(&files);
        if (other && other->term > own->term)
            return why_set(why, ERR_CONFLICT,
                           "its folder %1$s has later data of this claim. To use those, delete the "
                           "claim, type `sudo troupe volume restore %1$s` on their last primary, "
                           "and create the claim again. To use the older ones, first move that "
                           "folder out of %2$s",
                           f->name, a->root);
    }
    return ERR_OK;
}

static err_t act_examine(volume_action_t *a, why_t *why) {
    const replica_files_t files =
        replica_files_of(a->arena, a->step->node.data, a->step->node.run, a->name);
    Replicas__Facts *facts = NULL;
    struct stat st;
    err_t err = replica_facts_read(&files, NULL, &facts, why);
    if (!err) err = check_latest(a, facts->record, why);
    if (err) return err;
    if (stat(files.image, &st) || !st.st_size)
        return why_set(why, ERR_NOT_FOUND,
                       "%s is missing or empty. Its trash may have a copy, even the latest: "
                       "compare the terms in `sudo troupe volume list` on the nodes. To use that, "
                       "move its folder there",
                       files.image);
    if (drbd_is_incomplete(files.image) ||
        (facts->device && facts->device->disk == REPLICAS__DEVICE__DISK__PARTIAL))
        return why_set(why, ERR_CONFLICT,
                       "its copy is in the middle of a sync, and not usable. `sudo troupe volume "
                       "list` there may show an earlier one in the trash");
    const int64_t age_ms = clock_wall_ms() - st.st_mtime * 1000LL;
    const Replicas__Record *r = facts->is_replaced ? NULL : facts->record;
    Steps__Replica *found = a->step->report->replica =
        msg_new(a->arena, &steps__replica__descriptor);
    found->age_ms = age_ms > 0 ? age_ms : 0;
    found->id = r ? r->id : 0;
    found->term = r && !r->is_damaged ? r->term : 0;
    found->has_lost_power = replica_has_lost_power(facts);
    return ERR_OK;
}

// ---- the node that a volume leaves --------------------------------------------------------------
static int64_t measure(const char *path) {
    disk_use_t use;
    disk_use_begin(&use, path);
    while (disk_use_step(&use, MEASURE_SLICE_US))
        node_step_progress(0, "%lld files counted", (long long)use.files);
    int64_t bytes = use.bytes;
    disk_use_done(&use);
    return bytes;
}

// A pod sees the files of a mount inside its volume, but the copy does not.
static err_t check_no_mount(const volume_action_t *a, why_t *why) {
    bool is_sized = a->volume->bytes;
    CLEANUP(free_charp) char *folder = realpath(path_of(a, ""), NULL);
    if (!folder) return ERR_OK;
    CLEANUP(mountinfo_done) mountinfo_reader_t mounts = mountinfo_open(MOUNTINFO_OWN);
    const char *below =
        arena_printf(a->arena, "%s/%s", folder, is_sized ? SIZED_VOLUME_MOUNT "/" : "");
    for (mountinfo_t m; mountinfo_next(&mounts, &m);)
        if (has_prefix(m.point, below))
            return why_set(why, ERR_UNSUPPORTED,
                           "the files of the mount %s would not move. Unmount it first", m.point);
    return mountinfo_is_at_end(&mounts) ? ERR_OK : why_errno(why, errno, MOUNTINFO_OWN);
}

static err_t act_measure(volume_action_t *a, why_t *why) {
    if (volume_sweep_check_not_copy(a->root, a->name, why)) return ERR_CONFLICT;
    err_t err = volume_sync_check_program(why);
    if (!err) err = volume_folders_check_disk(a->root, why);
    if (!err) err = check_no_mount(a, why);
    if (err || fs_is_missing(path_of(a, ""))) return err;
    err = volume_folders_check_own_disk(path_of(a, ""), why);
    if (!err) err = volume_folders_check_replaced(path_of(a, ""), a->volume->bytes, why);
    if (!err) NODE_STEP_RESULT(a->step, measure)->bytes = measure(path_of(a, ""));
    NODE_STEP_RESULT(a->step, measure)->hasfolder = !err;
    return err;
}

static const char *fence_of(const volume_action_t *a) {
    return arena_printf(a->arena, VOLUME_FENCE, a->root, a->name);
}

static err_t check_run(const volume_action_t *a, why_t *why) {
    if (fs_number_after(fence_of(a), "run:") <= a->move->fence) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "a later move has the volume. If none runs: sudo troupe accept loss %s",
                   shell_word(a->arena, fence_of(a)));
}

static err_t act_close(volume_action_t *a, why_t *why) {
    const char *text = arena_printf(a->arena, "run: %lld\n", (long long)a->move->fence);
    err_t err = check_run(a, why);
    return err ? err : fs_replace(fence_of(a), text, strlen(text), 0600, why);
}

static err_t act_send(volume_action_t *a, why_t *why) {
    err_t err = volume_folders_check_own_disk(path_of(a, ""), why);
    return err ? err : volume_sync_send(a->step, path_of(a, ""), fence_of(a), why);
}

// The folder goes first, so no pod can start on its outdated data.
static err_t act_release(volume_action_t *a, why_t *why) {
    volume_folder_t *folder = volume_folders_find(&a->all, a->name, false);
    if (fs_is_missing(fence_of(a))) return ERR_OK;
    err_t err = check_run(a, why);
    if (!err && folder && a->move->has_moved) err = put_in_trash(a, folder, true, why);
    if (err == ERR_UNSUPPORTED) a->step->result->note = arena_strdup(a->arena, why->text);
    if (err && err != ERR_UNSUPPORTED) return err;
    return unlink(fence_of(a)) ? why_errno(why, errno, "%s", fence_of(a)) : ERR_OK;
}

// ---- the node that gets it ----------------------------------------------------------------------
static err_t act_admit(volume_action_t *a, why_t *why) {
    struct statvfs disk;
    const bool needs_rsync = !a->move->is_replica;
    err_t err = needs_rsync ? volume_sync_check_program(why) : ERR_OK;
    if (!err) err = volume_folders_check_disk(a->root, why);
    if (!err) err = fs_make_dirs(a->root, 0755, why);
    if (err) return err;
    if (statvfs(a->root, &disk)) return why_errno(why, errno, "%s", a->root);
    int64_t needed = a->move->needed_bytes;
    int64_t kept = (int64_t)(disk.f_blocks * disk.f_frsize) / 100 * FREE_PERCENT;
    int64_t room = (int64_t)(disk.f_bavail * disk.f_frsize) + measure(path_of(a, VOLUME_PARTIAL)) -
                   (kept < FREE_MAX_BYTES ? kept : FREE_MAX_BYTES);
    if (needed && needed > room)
        return why_set(why, ERR_DISK_FULL, "it needs %s, and the disk has room for %s",
                       human_bytes(a->arena, (uint64_t)needed),
                       human_bytes(a->arena, room > 0 ? (uint64_t)room : 0));
    NODE_STEP_RESULT(a->step, admit)->hasfolder = !fs_is_missing(path_of(a, ""));
    return ERR_OK;
}

static err_t act_receive(volume_action_t *a, why_t *why) {
    return volume_sync_receive(a->step, path_of(a, VOLUME_PARTIAL), why);
}

static volume_folder_t *find_partial(volume_action_t *a) {
    return volume_folders_find(&a->all, arena_printf(a->arena, "%s" VOLUME_PARTIAL, a->name),
                               false);
}

static err_t act_clear(volume_action_t *a, why_t *why) {
    volume_folder_t *earlier = volume_folders_find(&a->all, a->name, false);
    if (!find_partial(a))
        return why_set(why, ERR_NOT_FOUND, "%s is missing", path_of(a, VOLUME_PARTIAL));
    if (earlier && earlier->record.state == VOLUME_STATE_BOUND)
        return why_set(why, ERR_CONFLICT, "%s is the volume of a claim", path_of(a, ""));
    const err_t err = earlier ? put_in_trash(a, earlier, false, why) : ERR_OK;
    (void)unlink(fence_of(a)); // a move away from here may have left it
    return err;
}

// After act_clear, a folder of that name is from an earlier attempt of this step.
static err_t act_place(volume_action_t *a, why_t *why) {
    const bool is_placed = volume_folders_find(&a->all, a->name, false);
    volume_folder_t *partial = find_partial(a);
    const volume_folder_t to = {.name = a->name,
                                .record = {.state = VOLUME_STATE_UNCLAIMED,
                                           .namespace_ = a->ns,
                                           .claim = a->claim,
                                           .is_sized = a->volume->bytes}};
    if (partial && !is_placed) return volume_folder_move(&a->all, partial, &to, why);
    if (!partial && is_placed) return fs_sync_disk(a->root, why);
    return why_set(why, ERR_CONFLICT,
                   partial ? "%s has appeared meanwhile" : "%s" VOLUME_PARTIAL " is missing",
                   path_of(a, ""));
}

// A folder that has never been a volume here has no UID in its record.
static err_t discard_placed(volume_action_t *a, why_t *why) {
    volume_folder_t *folder = volume_folders_find(&a->all, a->name, false);
    const bool is_placed = folder && folder->record.state == VOLUME_STATE_UNCLAIMED &&
                           is_empty(folder->record.volume_uid) &&
                           is_empty(folder->record.claim_uid);
    return is_placed ? put_in_trash(a, folder, false, why) : ERR_OK;
}

static err_t act_drop(volume_action_t *a, why_t *why) {
    err_t err = tree_remove(path_of(a, VOLUME_PARTIAL), TREE_MOUNTS_STAY, why);
    return err || !a->move->is_left ? err : run_locked(a, discard_placed, why);
}

// ---- the step -----------------------------------------------------------------------------------
static err_t act_copy(volume_action_t *a, why_t *why) { return volume_step_copy(a->step, why); }
static err_t act_finish(volume_action_t *a, why_t *why) { return volume_step_finish(a->step, why); }
static err_t act_fetch(volume_action_t *a, why_t *why) { return volume_step_fetch(a->step, why); }
static err_t act_fetch_folder(volume_action_t *a, why_t *why) {
    return volume_step_fetch_folder(a->step, why);
}

enum {
    NEEDS_CLAIM = 1,
    NEEDS_FOLDER = 2,
    NEEDS_MOVE = 4,
    NEEDS_FENCE = 8,
    NEEDS_ACCESS = 16,
    NEEDS_FETCH = 32,
    LOCKS = 64
};
enum { OF_MOVE = NEEDS_CLAIM | NEEDS_FOLDER | NEEDS_MOVE };

static const struct {
    err_t (*run)(volume_action_t *a, why_t *why);
    unsigned needs;
} actions[] = {
    [STEPS__STEP__ACTION__COPY_VOLUMES] = {act_copy, NEEDS_FOLDER | NEEDS_ACCESS},
    [STEPS__STEP__ACTION__FINISH_COPY] = {act_finish, NEEDS_FOLDER | NEEDS_ACCESS},
    [STEPS__STEP__ACTION__FETCH_VOLUME] = {act_fetch, NEEDS_FOLDER | NEEDS_ACCESS | NEEDS_FETCH},
    [STEPS__STEP__ACTION__FETCH_FOLDER] = {act_fetch_folder,
                                           NEEDS_CLAIM | NEEDS_FOLDER | NEEDS_ACCESS | NEEDS_FETCH},
    [STEPS__STEP__ACTION__EXAMINE_FOLDER] = {act_examine_folder, NEEDS_FOLDER},
    [STEPS__STEP__ACTION__DROP_FETCH] = {act_drop_fetch, 0},
    [STEPS__STEP__ACTION__FIND_DELETED] = {act_find, NEEDS_CLAIM | LOCKS},
    [STEPS__STEP__ACTION__UNDELETE] = {act_undelete, NEEDS_CLAIM | LOCKS},
    [STEPS__STEP__ACTION__ERASE] = {act_erase, NEEDS_CLAIM | LOCKS},
    [STEPS__STEP__ACTION__EXAMINE_REPLICA] = {act_examine, NEEDS_FOLDER | LOCKS},
    [STEPS__STEP__ACTION__MEASURE] = {act_measure, OF_MOVE},
    [STEPS__STEP__ACTION__FENCE] = {act_close, OF_MOVE | NEEDS_FENCE | LOCKS},
    [STEPS__STEP__ACTION__SEND] = {act_send, OF_MOVE | NEEDS_FENCE},
    [STEPS__STEP__ACTION__RELEASE] = {act_release, OF_MOVE | NEEDS_FENCE | LOCKS},
    [STEPS__STEP__ACTION__ADMIT] = {act_admit, OF_MOVE},
    [STEPS__STEP__ACTION__RECEIVE] = {act_receive, OF_MOVE},
    [STEPS__STEP__ACTION__CLEAR] = {act_clear, OF_MOVE | LOCKS},
    [STEPS__STEP__ACTION__PLACE] = {act_place, OF_MOVE | LOCKS},
    [STEPS__STEP__ACTION__DROP] = {act_drop, OF_MOVE},
    [STEPS__STEP__ACTION__LIST_FOLDERS] = {act_list, LOCKS},
};

// Returns the needs that the request meets.
static unsigned find_fields(const Steps__Step *s) {
    unsigned has = LOCKS | (s->n_volumes ? NEEDS_FOLDER : 0);
    for (size_t i = 0; i < s->n_volumes; i++) {
        const char *name = s->volumes[i]->folder;
        if (!*name || *name == '.' || strchr(name, '/')) has &= ~(unsigned)NEEDS_FOLDER;
    }
    if (s->n_volumes == 1 && strchr(s->volumes[0]->claim, '/')) has |= NEEDS_CLAIM;
    if (s->move) has |= NEEDS_MOVE | (s->move->fence > 0 ? NEEDS_FENCE : 0);
    if (s->access && *s->access->location && s->access->n_passwords == s->n_volumes)
        has |= NEEDS_ACCESS;
    return has | (s->fetch ? NEEDS_FETCH : 0);
}

err_t volume_action_run(const node_step_t *step, why_t *why) {
    const Steps__Step *s = step->request;
    if ((size_t)s->action >= LENGTH_OF(actions) || !actions[s->action].run)
        return why_set(why, ERR_UNHANDLED, "this release has no step %d", (int)s->action);
    const unsigned needs = actions[s->action].needs;
    if (needs & ~find_fields(s)) return why_set(why, ERR_MALFORMED, "the step lacks a field");
    char *claim = arena_strdup(step->arena, s->n_volumes ? s->volumes[0]->claim : "");
    volume_action_t a = {.step = step,
                         .arena = step->arena,
                         .root = arena_printf(step->arena, "%s/" VOLUMES_FOLDER, step->node.data),
                         .name = s->n_volumes ? s->volumes[0]->folder : "",
                         .ns = strsep(&claim, "/"),
                         .volume = s->n_volumes ? s->volumes[0] : NULL,
                         .move = s->move};
    a.claim = or_empty(claim);
    const err_t err = needs & LOCKS ? run_locked(&a, actions[s->action].run, why)
                                    : actions[s->action].run(&a, why);
    if (!(needs & NEEDS_ACCESS)) volume_changed_notify(&step->node);
    return err;
}
