#include "cli/troupe/volume/volume_action.h"
#include "actors/kubelet/plan/pod_config.h"
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/replicas/replica_plan.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/volume_image.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/kubelet/volumes/volume_trash.h"
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/restic/volume_changed.h"
#include "cli/troupe/volume/volume_sync.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include <errno.h>
#include <mntent.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { MEASURE_SLICE_US = 5 * 1000 * 1000, FREE_PERCENT = 10 };
#define FREE_MAX_BYTES (INT64_C(2) << 30)

typedef struct {
    const volume_step_t *step;
    arena_t *arena;
    const char *root, *name; // the folder of all volumes; this volume's folder in it
    volume_folders_t all;    // for actions that take the lock
} volume_action_t;

static const char *text_of(const volume_action_t *a, const char *key) {
    return or_empty(node_get_str(a->step->request, key));
}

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

static err_t act_list(volume_action_t *a, why_t *why) {
    for (const volume_folder_t *f = a->all.at; f < a->all.at + a->all.len; f++)
        if ((!f->is_in_trash || !is_empty(f->record.claim_uid)) && !strpbrk(f->name, " \n") &&
            !has_suffix(f->name, VOLUME_PARTIAL))
            text_addf(a->step->answer, "%s%s %s %lld\n", f->is_in_trash ? VOLUME_IN_TRASH : "",
                      f->name, volume_record_claim(a->arena, &f->record), record_wall_ms(a, f));
    return ERR_OK;
}

// ---- deleted claims -----------------------------------------------------------------------------
// After an interruption the data already wait for the claim. A claim that a restore has brought
// back may have been deleted twice, with one UID.
static volume_folder_t *find_deleted(const volume_action_t *a) {
    volume_folder_t *latest = NULL, *waiting = NULL;
    for (volume_folder_t *f = a->all.at; f < a->all.at + a->all.len; f++) {
        if (!volume_record_names(&f->record, text_of(a, "namespace"), text_of(a, "claim")))
            continue;
        if (streq(or_empty(f->record.claim_uid), text_of(a, "claimUid")) &&
            (!latest || volume_folder_is_later(&a->all, f, latest)))
            latest = f;
        if (f->record.state == VOLUME_STATE_RESTORED) waiting = f;
    }
    return latest ? latest : waiting;
}

// A former primary that was away when its volume ended has missed the last writes.
static volume_folder_t *find_current(const volume_action_t *a) {
    volume_folder_t *f = find_deleted(a);
    return f && f->record.is_replicated && !f->is_in_trash &&
                   f->record.state != VOLUME_STATE_RELEASED
               ? NULL
               : f;
}

static err_t act_find(volume_action_t *a, why_t *why) {
    if (find_current(a)) text_add(a->step->answer, VOLUME_PRESENT);
    return ERR_OK;
}

static err_t act_undelete(volume_action_t *a, why_t *why) {
    const volume_target_t target = {.namespace_ = text_of(a, "namespace"),
                                    .claim = text_of(a, "claim"),
                                    .namespace_uid = text_of(a, "namespaceUid"),
                                    .is_typed = true};
    volume_folder_t *folder = find_current(a);
    volume_restored_t done;
    if (!folder) return why_set(why, ERR_NOT_FOUND, "they have just left the trash");
    const err_t err = volume_restore(&a->all, folder, target, &done, why);
    volume_folders_unlock(&a->all);
    return err ? err : volume_changed_await(a->step->vars, &done, why);
}

// The trash may also have data of the claim that a restore or a move has replaced.
static err_t act_erase(volume_action_t *a, why_t *why) {
    volume_folder_t *own = find_deleted(a);
    if (own && !own->is_in_trash && own->record.state == VOLUME_STATE_RESTORED)
        return why_set(why, ERR_CONFLICT,
                       "%s waits for a claim of that name, after an undelete or a restore. Delete "
                       "that folder first",
                       volume_folder_path(&a->all, own));
    err_t err = own && !own->is_in_trash ? volume_trash_put(&a->all, own, 0, why) : ERR_OK;
    for (volume_folder_t *f = a->all.at; !err && f < a->all.at + a->all.len; f++)
        if (f->is_in_trash &&
            volume_record_names(&f->record, text_of(a, "namespace"), text_of(a, "claim")) &&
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
            replica_files_of(a->arena, a->step->vars->data, a->step->vars->run, f->name);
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
        replica_files_of(a->arena, a->step->vars->data, a->step->vars->run, a->name);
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
    text_addf(a->step->answer, "%lld %lld %lld %d", (long long)(age_ms > 0 ? age_ms : 0),
              r ? (long long)r->id : 0, r && !r->is_damaged ? (long long)r->term : 0,
              replica_has_lost_power(facts));
    return ERR_OK;
}

// ---- the node that a volume leaves --------------------------------------------------------------
static int64_t measure(const char *path) {
    disk_use_t use;
    disk_use_begin(&use, path);
    while (disk_use_step(&use, MEASURE_SLICE_US)) {
        printf(RESTIC_PROGRESS "%lld files counted\n", (long long)use.files);
        fflush(stdout);
    }
    int64_t bytes = use.bytes;
    disk_use_done(&use);
    return bytes;
}

// A pod sees the files of a mount inside its volume, but the copy does not.
static err_t check_no_mount(const volume_action_t *a, why_t *why) {
    bool is_sized = volume_step_number(a->step->request, "bytes");
    CLEANUP(free_charp) char *folder = realpath(path_of(a, ""), NULL);
    FILE *mounts = folder ? setmntent("/proc/self/mounts", "re") : NULL;
    if (!mounts) return ERR_OK;
    const char *below =
        arena_printf(a->arena, "%s/%s", folder, is_sized ? SIZED_VOLUME_MOUNT "/" : "");
    err_t err = ERR_OK;
    for (const struct mntent *m; !err && (m = getmntent(mounts));)
        if (has_prefix(m->mnt_dir, below))
            err = why_set(why, ERR_UNSUPPORTED,
                          "the files of the mount %s would not move. Unmount it first", m->mnt_dir);
    endmntent(mounts);
    return err;
}

static err_t act_measure(volume_action_t *a, why_t *why) {
    if (volume_sweep_check_not_copy(a->root, a->name, why)) return ERR_CONFLICT;
    err_t err = volume_sync_check_program(why);
    if (!err) err = volume_folders_check_disk(a->root, why);
    if (!err) err = check_no_mount(a, why);
    if (err || fs_is_missing(path_of(a, ""))) return err;
    err = volume_folders_check_own_disk(path_of(a, ""), why);
    if (!err)
        err = volume_folders_check_replaced(path_of(a, ""),
                                            volume_step_number(a->step->request, "bytes"), why);
    if (!err) text_addf(a->step->answer, "%lld", (long long)measure(path_of(a, "")));
    return err;
}

static const char *fence_of(const volume_action_t *a) {
    return arena_printf(a->arena, VOLUME_FENCE, a->root, a->name);
}

static err_t check_run(const volume_action_t *a, why_t *why) {
    if (fs_number_after(fence_of(a), "run:") <= volume_step_number(a->step->request, "run"))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "a later `troupe volume move` has the volume. If none runs, delete %s",
                   fence_of(a));
}

static err_t act_close(volume_action_t *a, why_t *why) {
    const char *text = arena_printf(a->arena, "run: %s\n", text_of(a, "run"));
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
    if (!err && folder && volume_step_number(a->step->request, "hasMoved"))
        err = put_in_trash(a, folder, true, why);
    if (err == ERR_UNSUPPORTED) text_addf(a->step->answer, "%s", why->text);
    if (err && err != ERR_UNSUPPORTED) return err;
    return unlink(fence_of(a)) ? why_errno(why, errno, "%s", fence_of(a)) : ERR_OK;
}

// ---- the node that gets it ----------------------------------------------------------------------
static err_t act_admit(volume_action_t *a, why_t *why) {
    struct statvfs disk;
    const bool needs_rsync = !volume_step_number(a->step->request, "isReplica");
    err_t err = needs_rsync ? volume_sync_check_program(why) : ERR_OK;
    if (!err) err = volume_folders_check_disk(a->root, why);
    if (!err) err = fs_make_dirs(a->root, 0755, why);
    if (err) return err;
    if (statvfs(a->root, &disk)) return why_errno(why, errno, "%s", a->root);
    int64_t needed = volume_step_number(a->step->request, "needed");
    int64_t kept = (int64_t)(disk.f_blocks * disk.f_frsize) / 100 * FREE_PERCENT;
    int64_t room = (int64_t)(disk.f_bavail * disk.f_frsize) + measure(path_of(a, VOLUME_PARTIAL)) -
                   (kept < FREE_MAX_BYTES ? kept : FREE_MAX_BYTES);
    if (needed && needed > room)
        return why_set(why, ERR_DISK_FULL, "it needs %s, and the disk has room for %s",
                       human_bytes(a->arena, (uint64_t)needed),
                       human_bytes(a->arena, room > 0 ? (uint64_t)room : 0));
    if (!fs_is_missing(path_of(a, ""))) text_add(a->step->answer, VOLUME_PRESENT);
    return ERR_OK;
}

static err_t act_receive(volume_action_t *a, why_t *why) {
    return volume_sync_receive(a->step, path_of(a, VOLUME_PARTIAL), why);
}

static err_t act_place(volume_action_t *a, why_t *why) {
    volume_folder_t *earlier = volume_folders_find(&a->all, a->name, false);
    volume_folder_t *partial =
        volume_folders_find(&a->all, arena_printf(a->arena, "%s" VOLUME_PARTIAL, a->name), false);
    const volume_folder_t to = {.name = a->name,
                                .record = {.state = VOLUME_STATE_UNCLAIMED,
                                           .namespace_ = text_of(a, "namespace"),
                                           .claim = text_of(a, "claim"),
                                           .is_sized =
                                               volume_step_number(a->step->request, "bytes")}};
    if (!partial) return why_set(why, ERR_NOT_FOUND, "%s is missing", path_of(a, VOLUME_PARTIAL));
    if (earlier && earlier->record.state == VOLUME_STATE_BOUND)
        return why_set(why, ERR_CONFLICT, "%s is the volume of a claim", path_of(a, ""));
    err_t err = earlier ? put_in_trash(a, earlier, false, why) : ERR_OK;
    (void)unlink(fence_of(a)); // a move away from here may have left it
    return err ? err : volume_folder_move(&a->all, partial, &to, why);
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
    return err || !*text_of(a, "isLeft") ? err : run_locked(a, discard_placed, why);
}

// ---- the step -----------------------------------------------------------------------------------
err_t volume_action_run(const volume_step_t *step, why_t *why) {
    static const struct {
        const char *name;
        err_t (*run)(volume_action_t *a, why_t *why);
        bool has_folder, locks;
    } actions[] = {{VOLUME_LIST, act_list, .locks = true},
                   {VOLUME_FIND, act_find, .locks = true},
                   {VOLUME_UNDELETE, act_undelete, .locks = true},
                   {VOLUME_ERASE, act_erase, .locks = true},
                   {VOLUME_EXAMINE, act_examine, .has_folder = true, .locks = true},
                   {VOLUME_MEASURE, act_measure, .has_folder = true},
                   {VOLUME_CLOSE, act_close, .has_folder = true, .locks = true},
                   {VOLUME_SEND, act_send, .has_folder = true},
                   {VOLUME_RELEASE, act_release, .has_folder = true, .locks = true},
                   {VOLUME_ADMIT, act_admit, .has_folder = true},
                   {VOLUME_RECEIVE, act_receive, .has_folder = true},
                   {VOLUME_PLACE, act_place, .has_folder = true, .locks = true},
                   {VOLUME_DROP, act_drop, .has_folder = true}};
    volume_action_t a = {.step = step,
                         .arena = step->arena,
                         .root = arena_printf(step->arena, "%s/" VOLUMES_FOLDER, step->vars->data),
                         .name = or_empty(node_get_str(step->request, "folder"))};
    bool is_name = *a.name && *a.name != '.' && !strchr(a.name, '/');
    for (size_t i = 0; i < LENGTH_OF(actions); i++) {
        if (!streq(actions[i].name, text_of(&a, "action")) || actions[i].has_folder != is_name)
            continue;
        err_t err =
            actions[i].locks ? run_locked(&a, actions[i].run, why) : actions[i].run(&a, why);
        volume_changed_notify(step->vars);
        (void)fputs(text_of(&a, "separator"), stdout);
        return err;
    }
    return why_set(why, ERR_UNSUPPORTED, "this machine cannot do \"%s\"", text_of(&a, "action"));
}
