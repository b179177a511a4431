#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/volume_sweep_inner.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/utf8.h"
#include "runtime/format/clean_path.h"
#include "runtime/io/tree_remove.h"
#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { DELETE_SLICE_MS = 1000, NEXT_SLICE_MS = 10 };

// ---- data that wait for a claim -----------------------------------------------------------------
// A person's order comes first. Of two other folders the later one has the newer data.
static bool is_preferred(const volume_folders_t *all, const volume_folder_t *a,
                         const volume_folder_t *b) {
    const volume_state_t state = a->record.state, other = b->record.state;
    if (state == other) return volume_folder_is_later(all, a, b);
    return state == VOLUME_STATE_RESTORED ||
           (state == VOLUME_STATE_DELETED && other != VOLUME_STATE_RESTORED);
}

static err_t take_waiting_data(volume_folders_t *all, const Node__LocalVolume *volume, why_t *why) {
    volume_folder_t *best = NULL;
    for (size_t i = 0; i < all->len; i++)
        if (volume_record_is_for(&all->at[i].record, volume) &&
            (!best || is_preferred(all, &all->at[i], best)))
            best = &all->at[i];
    if (!best) return ERR_OK;
    const char *path = volume_folder_path(all, best);
    // A primary that was off during a failover still counts its copy as the current one.
    if (best->record.state == VOLUME_STATE_AWAITED && best->record.is_replicated)
        return why_set(why, ERR_UNAVAILABLE,
                       "claim %s/%s has a copy from before the restore, which may be outdated. If "
                       "this node was its last primary, type there: sudo troupe volume restore %s",
                       volume->namespace_, volume->claim, best->name);
    const volume_record_t kept = {.origin = best->record.origin};
    const volume_folder_t to = {.name = volume->folder,
                                .record = volume_record_with(&kept, volume, volume->revision)};
    err_t err = volume_folder_move(all, best, &to, why);
    if (err)
        return why_wrap(
            why, err,
            err == ERR_UNSUPPORTED
                ? "unmount the claim's earlier data, mount them at %s, and change /etc/fstab"
                : "the claim's earlier data belong at %s",
            volume_folder_path(all, &to));
    log_info("host", "claim %s/%s gets its data back from %s", volume->namespace_, volume->claim,
             path);
    return ERR_OK;
}

static err_t check_earlier_volumes(const volume_folders_t *all, const Node__LocalVolume *volume,
                                   why_t *why) {
    for (size_t i = 0; i < all->len; i++) {
        const volume_folder_t *folder = &all->at[i];
        if (!folder->is_in_trash && folder->record.state == VOLUME_STATE_BOUND &&
            volume_record_names(&folder->record, volume->namespace_, volume->claim) &&
            !streq(or_empty(folder->record.claim_uid), volume->claim_uid))
            return why_set(why, ERR_UNAVAILABLE,
                           "volume %s of an earlier claim with this name is not released yet",
                           folder->name);
    }
    return ERR_OK;
}

err_t volume_sweep_check_not_copy(const char *root, const char *name, why_t *why) {
    CLEANUP(free_charp) char *mark = str_printf("%s/%s/" VOLUME_REPLICA, root, name);
    if (fs_is_missing(mark)) return ERR_OK;
    volume_folders_t all CLEANUP(volume_folders_done);
    const err_t err = volume_folders_init(&all, root, why);
    const volume_folder_t *folder = err ? NULL : volume_folders_find(&all, name, false);
    if (!folder || !folder->record.is_replicated) return err;
    return why_set(why, ERR_UNAVAILABLE,
                   "claim %s was replicated, and this copy may be outdated. Delete the claim, "
                   "which leaves the copies. Type `sudo troupe volume restore %s` on the node of "
                   "the last primary. Then create the claim with the class replicated",
                   volume_record_claim(&all.arena, &folder->record), name);
}

err_t volume_sweep_prepare(const char *path, const Node__LocalVolume *volume, why_t *why) {
    struct stat st;
    char *root CLEANUP(free_charp) = str_dup_n(path, (size_t)(strrchr(path, '/') - path));
    if (volume_folders_check_disk(root, why)) return ERR_IO;
    CLEANUP(free_charp) char *fence = str_printf(VOLUME_FENCE, root, volume->folder);
    if (!volume->is_replicated && !fs_is_missing(fence))
        return why_set(why, ERR_UNAVAILABLE,
                       "claim %s/%s moves to another node. If `troupe volume move` has ended, type "
                       "it again, or with this node to give the move up",
                       volume->namespace_, volume->claim);
    if (!volume->is_replicated && volume_sweep_check_not_copy(root, volume->folder, why))
        return ERR_UNAVAILABLE;
    if (lstat(path, &st) == 0) return volume_folders_check_own_disk(path, why);
    if (fs_make_dirs(root, 0755, why)) return ERR_IO;
    volume_folders_t all CLEANUP(volume_folders_done);
    err_t err = volume_folders_init(&all, root, why);
    if (err || volume_folders_find(&all, volume->folder, false)) return err;
    const bool takes_data = volume->state != NODE__LOCAL_VOLUME__STATE__SECOND;
    if (takes_data) err = check_earlier_volumes(&all, volume, why);
    if (takes_data && !err) err = take_waiting_data(&all, volume, why);
    if (err || volume_folders_find(&all, volume->folder, false)) return err;
    volume_folder_t folder = {.name = volume->folder};
    const volume_record_t record = volume_record_with(&folder.record, volume, volume->revision);
    return volume_folder_write(&all, &folder, &record, why);
}

// ---- volumes of the API -------------------------------------------------------------------------
// A file's name may have any bytes.
static const char *reply_text(volume_sweep_t *s, const char *text) {
    text_t out = {.arena = s->arena};
    utf8_add_mended(&out, text, strlen(text));
    return text_str(&out);
}

void sweep_note_failure(volume_sweep_t *s, const why_t *why) {
    if (!s->failures++) s->reply->error = reply_text(s, why->text);
}

// The user's path is not resolved, since it may hang.
const char *sweep_folder_of(const volume_sweep_t *s, const Node__UserDisk *disk) {
    CLEANUP(free_charp) char *real = realpath(s->all.root, NULL);
    const char *const roots[] = {clean_path(s->arena, s->all.root), real ? real : s->all.root};
    const char *path = clean_path(s->arena, disk->path);
    for (size_t i = 0; i < LENGTH_OF(roots); i++) {
        if (!has_prefix(path, roots[i]) || path[strlen(roots[i])] != '/') continue;
        const char *rest = path + strlen(roots[i]) + 1;
        return arena_strndup(s->arena, rest, strcspn(rest, "/"));
    }
    return "";
}

static bool has_user_volume(const volume_sweep_t *s, const volume_folder_t *folder) {
    for (size_t i = 0; i < s->request->n_user_disks; i++)
        if (streq(sweep_folder_of(s, s->request->user_disks[i]), folder->name)) return true;
    return false;
}

static err_t delete_volume(volume_sweep_t *s, volume_folder_t *folder,
                           const volume_record_t *record, why_t *why) {
    // The record says "released" until the data have moved, so no later claim gets them.
    err_t written = volume_folder_write(&s->all, folder, record, why);
    (void)unlink(arena_printf(s->arena, VOLUME_DISK, s->all.root, folder->name));
    (void)unlink(arena_printf(s->arena, VOLUME_INODE, s->all.root, folder->name));
    (void)unlink(arena_printf(s->arena, VOLUME_COPIED, s->all.root, folder->name));
    if (has_user_volume(s, folder)) return written;
    err_t err = volume_trash_put(&s->all, folder, s->mounts_of, why);
    if (err == ERR_UNSUPPORTED) {
        log_warn("host", "%s to the trash; its data stay there", why->text);
        return written;
    }
    s->reply->can_give_room |= err == ERR_DISK_FULL && !s->needs_room;
    if (err != ERR_DISK_FULL || !s->needs_room) return err;
    err = tree_remove(volume_folder_path(&s->all, folder), TREE_MOUNTS_DETACH, why);
    if (!err) volume_folder_forget(&s->all, folder);
    return err;
}

static err_t return_data(volume_sweep_t *s, const Node__LocalVolume *volume, why_t *why) {
    if (volume->state != NODE__LOCAL_VOLUME__STATE__BOUND && !volume->is_doubted) return ERR_OK;
    err_t err = take_waiting_data(&s->all, volume, why);
    s->reply->has_returned_data |= volume_folders_find(&s->all, volume->folder, false) != NULL;
    return err;
}

static err_t follow_volume(volume_sweep_t *s, const Node__LocalVolume *volume, why_t *why) {
    volume_folder_t *folder = volume_folders_find(&s->all, volume->folder, false);
    if (!folder) return return_data(s, volume, why);
    if (volume_record_is_of_other(&folder->record, volume)) return ERR_OK;
    const volume_record_t record =
        volume_record_with(&folder->record, volume, s->request->revision);
    return volume->state == NODE__LOCAL_VOLUME__STATE__DELETED
               ? delete_volume(s, folder, &record, why)
               : volume_folder_write(&s->all, folder, &record, why);
}

static void follow_volumes(volume_sweep_t *s) {
    for (size_t i = 0; i < s->request->n_volumes; i++) {
        const Node__LocalVolume *volume = s->request->volumes[i];
        why_t why;
        if (volume->state == NODE__LOCAL_VOLUME__STATE__ELSEWHERE) continue;
        if (follow_volume(s, volume, &why))
            sweep_note_failure(s, &why);
        else if (volume->state != NODE__LOCAL_VOLUME__STATE__BOUND)
            REPEATED_ADD(s->arena, s->reply, finished, volume->folder);
    }
}

// ---- folders without a volume -------------------------------------------------------------------
bool sweep_has_volume(const volume_sweep_t *s, const volume_folder_t *folder) {
    for (size_t i = 0; i < s->request->n_volumes; i++)
        if (s->request->volumes[i]->state != NODE__LOCAL_VOLUME__STATE__ELSEWHERE &&
            streq(s->request->volumes[i]->folder, folder->name))
            return true;
    return false;
}

// A claim that goes on with other data must not get these later, after it was deleted on purpose.
static bool has_other_data(const volume_sweep_t *s, const volume_record_t *record) {
    for (size_t i = 0; i < s->request->n_volumes; i++) {
        const Node__LocalVolume *volume = s->request->volumes[i];
        bool still_waits = volume->state == NODE__LOCAL_VOLUME__STATE__BOUND &&
                           volume_record_is_for(record, volume) &&
                           !volume_folders_find(&s->all, volume->folder, false);
        if (volume_record_names(record, volume->namespace_, volume->claim) && !still_waits &&
            volume->state != NODE__LOCAL_VOLUME__STATE__RELEASED)
            return true;
    }
    return false;
}

static bool would_replace_data(const volume_sweep_t *s, const volume_record_t *record) {
    for (size_t i = 0; i < s->request->n_volumes; i++) {
        const Node__LocalVolume *volume = s->request->volumes[i];
        if (volume_record_names(record, volume->namespace_, volume->claim) &&
            sweep_lacks_folder(s, volume))
            return false;
    }
    return record->state == VOLUME_STATE_UNCLAIMED && has_other_data(s, record);
}

static void change_state(volume_sweep_t *s, volume_folder_t *folder, volume_state_t state) {
    volume_record_t next = folder->record;
    why_t why;
    next.state = state;
    if (volume_folder_write(&s->all, folder, &next, &why)) sweep_note_failure(s, &why);
}

static void mark_lost_volumes(volume_sweep_t *s) {
    for (size_t i = 0; i < s->all.len; i++) {
        volume_folder_t *folder = &s->all.at[i];
        if (!folder->is_in_trash && !sweep_has_volume(s, folder))
            change_state(s, folder, volume_record_without(&folder->record, s->request->revision));
    }
}

static const char *remark_on(const volume_sweep_t *s, const volume_record_t *record) {
    if (record->is_replicated && has_other_data(s, record))
        return ", a copy that may be outdated; it would REPLACE the claim's present volume";
    if (record->state == VOLUME_STATE_SECOND) return ", a second copy that may be outdated";
    if (record->is_replicated)
        return ", a copy that may be outdated; the other node or its trash may have a newer one";
    return would_replace_data(s, record)
               ? ", which has another volume now; this one would REPLACE it"
               : "";
}

static void report_unclaimed(volume_sweep_t *s) {
    arena_t *arena = s->arena;
    for (size_t i = 0; i < s->all.len; i++) {
        volume_folder_t *folder = &s->all.at[i];
        const volume_record_t *record = &folder->record;
        if (!folder->name || folder->is_in_trash || record->state == VOLUME_STATE_RELEASED ||
            sweep_has_volume(s, folder) || has_user_volume(s, folder))
            continue;
        if (record->state == VOLUME_STATE_AWAITED && has_other_data(s, record))
            change_state(s, folder, VOLUME_STATE_UNCLAIMED);
        const char *claim = volume_record_claim(arena, record);
        if (record->state == VOLUME_STATE_AWAITED || record->state == VOLUME_STATE_RESTORED)
            REPEATED_ADD(arena, s->reply, awaited, claim);
        const char *text = reply_text(
            s, has_suffix(folder->name, VOLUME_PARTIAL)
                   ? arena_printf(arena,
                                  "%s (an unfinished copy of `troupe volume move`; delete it "
                                  "if that has ended)",
                                  folder->name)
                   : arena_printf(arena, "%s (claim %s%s)", folder->name, claim,
                                  remark_on(s, record)));
        REPEATED_ADD(arena, s->reply, unclaimed, text);
    }
}

// ---- the trash ----------------------------------------------------------------------------------
static bool is_on_data_disk(const volume_sweep_t *s) {
    return disk_use_is_shared(s->data_dir, s->all.root);
}

// As with pods, data stay if they have almost nothing of what is short.
static void find_shortage(volume_sweep_t *s) {
    enum { WORTH_BYTES = 1 << 20, WORTH_FILES = 100 };
    const Node__HostSweep *wanted = s->request;
    struct statvfs disk;
    if (!is_on_data_disk(s) || statvfs(s->all.root, &disk)) return;
    bool lacks_bytes = (int64_t)(disk.f_bavail * disk.f_frsize) < wanted->free_bytes;
    bool lacks_inodes = (int64_t)disk.f_ffree < wanted->free_inodes;
    s->needs_room = lacks_bytes || lacks_inodes;
    const int64_t kept_bytes =
        (int64_t)(disk.f_blocks * disk.f_frsize / 100) * wanted->kept_percent;
    const int64_t kept_files = (int64_t)(disk.f_files / 100) * wanted->kept_percent;
    s->shortage = (volume_shortage_t){.worth = {.bytes = lacks_bytes ? WORTH_BYTES : INT64_MAX,
                                                .files = lacks_inodes ? WORTH_FILES : INT64_MAX},
                                      .kept = {.bytes = lacks_bytes ? kept_bytes : INT64_MAX,
                                               .files = lacks_inodes ? kept_files : INT64_MAX},
                                      .age_ms = wanted->short_ms};
}

static void mark_awaited(volume_sweep_t *s) {
    for (size_t i = 0; i < s->request->n_user_disks; i++) {
        const char *name = sweep_folder_of(s, s->request->user_disks[i]);
        volume_folder_t *trashed = volume_folders_find(&s->all, name, true);
        if (trashed) trashed->is_awaited = !volume_folders_find(&s->all, name, false);
    }
}

// One folder is given up at a time, and only after the one before it has been deleted.
static void empty_trash(volume_sweep_t *s, bool is_deleting) {
    pid_t mounts_of = s->mounts_of;
    mark_awaited(s);
    s->reply->next_ms = volume_trash_expire(&s->all, s->request->keep_ms, mounts_of);
    bool is_stuck =
        s->needs_room && !is_deleting && !volume_trash_give_way(&s->all, s->shortage, mounts_of);
    for (size_t i = 0; i < s->all.len; i++)
        s->reply->can_give_room |= s->all.at[i].is_in_trash && !is_stuck;
    volume_folders_unlock(&s->all);
    if (is_deleting || volume_trash_delete(s->all.root, DELETE_SLICE_MS)) {
        s->reply->next_ms = NEXT_SLICE_MS;
        s->reply->can_give_room = true;
    }
    s->reply->can_give_room &= is_on_data_disk(s);
}

// No volume has got its folder yet, or all of them are lost.
static void sweep_without_root(volume_sweep_t *s, const char *root) {
    s->all.root = root;
    if (!fs_is_missing(root) && access(root, F_OK)) {
        why_t why;
        why_set(&why, ERR_NOT_FOUND,
                "%s is a link to a missing folder, so no pod starts on a volume. Put that folder "
                "back, or correct the link",
                root);
        return sweep_note_failure(s, &why);
    }
    follow_volumes(s);
    for (size_t i = 0; i < s->request->n_volumes; i++)
        sweep_report_if_missing(s, s->request->volumes[i]);
}

err_t volume_sweep_run(arena_t *arena, const Node__HostSweep *request, const char *data_dir,
                       pid_t mounts_of, Node__HostSweepReply **ret_reply, why_t *why) {
    volume_sweep_t s = {.arena = arena,
                        .data_dir = data_dir,
                        .mounts_of = mounts_of,
                        .request = request,
                        .reply = msg_new(arena, &node__host_sweep_reply__descriptor)};
    const char *root = arena_printf(arena, "%s/" VOLUMES_FOLDER, data_dir);
    *ret_reply = s.reply;
    bool is_deleting = volume_trash_delete(root, DELETE_SLICE_MS);
    err_t err = volume_folders_init(&s.all, root, why);
    if (err == ERR_NOT_FOUND) sweep_without_root(&s, root);
    if (!err) {
        find_shortage(&s);
        if (s.request->is_complete) mark_lost_volumes(&s);
        follow_volumes(&s);
        if (s.request->is_complete) report_unclaimed(&s);
        empty_trash(&s, is_deleting);
        sweep_report_damage(&s);
    }
    volume_folders_done(&s.all);
    sweep_report_user_disks(&s);
    if (s.failures > 1)
        s.reply->error = arena_printf(arena, "%zu problems with volumes; the first: %s", s.failures,
                                      s.reply->error);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}
