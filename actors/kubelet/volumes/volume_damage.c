// The part of a sweep that reports missing, replaced and damaged volumes, and their disks.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/user_disk.h"
#include "actors/kubelet/volumes/volume_image.h"
#include "actors/kubelet/volumes/volume_sweep_inner.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/format/shell_word.h"
#include "runtime/io/disk_health.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { DAMAGE_PERIOD_MS = 30 * 1000 };

// The entry `data` in the mount point shows that the file has been complete.
static bool lacks_image(const volume_sweep_t *s, const Node__LocalVolume *volume) {
    const char *folder = arena_printf(s->arena, "%s/%s", s->all.root, volume->folder);
    struct stat st;
    const char *image = arena_printf(s->arena, "%s/" VOLUME_IMAGE, folder);
    return (stat(image, &st) ? errno == ENOENT : !st.st_size) &&
           access(arena_printf(s->arena, "%s/" VOLUME_START_EMPTY, folder), F_OK) &&
           (volume->is_used ||
            !lstat(arena_printf(s->arena, "%s/" SIZED_VOLUME_MOUNT "/data", folder), &st));
}

// It asks no server: a dead one would hold up the work for all other volumes.
bool sweep_lacks_folder(const volume_sweep_t *s, const Node__LocalVolume *volume) {
    return volume->state == NODE__LOCAL_VOLUME__STATE__BOUND && volume->is_used &&
           !needed_disks_device(arena_printf(s->arena, "%s/%s", s->all.root, volume->folder)) &&
           errno == ENOENT;
}

// Finds the latest folder without a volume that a claim with the same name has had.
static const volume_folder_t *find_namesake(const volume_sweep_t *s,
                                            const Node__LocalVolume *volume) {
    const volume_folder_t *best = NULL;
    for (size_t i = 0; i < s->all.len; i++) {
        const volume_folder_t *folder = &s->all.at[i];
        volume_record_t if_restored = folder->record;
        if_restored.state = VOLUME_STATE_RESTORED;
        if (folder->name && !folder->is_in_trash &&
            folder->record.state == VOLUME_STATE_UNCLAIMED &&
            volume_record_is_for(&if_restored, volume) &&
            !has_suffix(folder->name, VOLUME_PARTIAL) && !sweep_has_volume(s, folder) &&
            (!best || folder->record.revision > best->record.revision))
            best = folder;
    }
    return best;
}

// `troupe accept loss` needs the mark on a node that has lost the volume's record, too.
static void mark_missing(const volume_sweep_t *s, const Node__LocalVolume *volume,
                         bool is_missing) {
    const char *mark = arena_printf(s->arena, VOLUME_MISSED, s->data_dir, volume->folder);
    if (!is_missing)
        (void)unlink(mark);
    else if (fs_is_missing(mark) &&
             !fs_make_dirs(arena_printf(s->arena, VOLUME_MISSED, s->data_dir, ""), 0700, NULL))
        (void)!fs_replace(mark, "", 0, 0600, NULL);
}

void sweep_report_if_missing(volume_sweep_t *s, const Node__LocalVolume *volume) {
    if (volume->is_replicated) return;
    const bool is_missing = sweep_lacks_folder(s, volume);
    mark_missing(s, volume, is_missing);
    if (!is_missing) return;
    const char *folder = arena_printf(s->arena, "%s/%s", s->all.root, volume->folder);
    const volume_folder_t *namesake = find_namesake(s, volume);
    why_t why;
    if (!fs_is_missing(folder))
        why_set(
            &why, ERR_NOT_FOUND,
            "%s of claim %s/%s is a link to a missing folder. Mount its disk, or correct the link",
            folder, volume->namespace_, volume->claim);
    else if (namesake)
        why_set(&why, ERR_NOT_FOUND,
                "the folder %s of claim %s/%s is missing, and a claim with the same name has left "
                "data, as when a restore has undone `troupe undelete`. To use those, type on that "
                "node: sudo troupe volume restore %s",
                folder, volume->namespace_, volume->claim, namesake->name);
    else
        why_set(
            &why, ERR_NOT_FOUND,
            "the folder %s of claim %s/%s is missing. Put it back while its pods are stopped, or "
            "fetch its backup with "
            "`troupe restore --volumes`. If a restore has undone its `troupe volume move`, repeat "
            "that move instead. To go on without its data, type on that node: sudo troupe accept "
            "loss %s%s",
            folder, volume->namespace_, volume->claim, folder,
            volume->is_sized ? "/" VOLUME_IMAGE : "");
    sweep_note_failure(s, &why);
}

// The folder below the mount point of a missing disk also counts.
static void report_if_replaced(volume_sweep_t *s, const Node__LocalVolume *volume) {
    const char *disk = arena_printf(s->arena, VOLUME_DISK, s->all.root, volume->folder);
    why_t why;
    if (volume->state != NODE__LOCAL_VOLUME__STATE__BOUND) return;
    if (needed_disks_check_mark(disk, &(dev_t){0}, &why) ||
        volume_folders_check_replaced(arena_printf(s->arena, "%s/%s", s->all.root, volume->folder),
                                      volume->is_sized, &why))
        sweep_note_failure(s, &why);
}

// The advice is about the claim's present volume, which must be this folder.
static bool report_if_outdated(volume_sweep_t *s, const Node__LocalVolume *volume) {
    char advice[WHY_TEXT_MAX];
    why_t why;
    if (volume->state != NODE__LOCAL_VOLUME__STATE__BOUND ||
        !fs_read_start(arena_printf(s->arena, VOLUME_OLDER, s->all.root, volume->folder), advice,
                       sizeof advice))
        return false;
    why_set(&why, ERR_CONFLICT, "claim %s/%s: %s", volume->namespace_, volume->claim, advice);
    sweep_note_failure(s, &why);
    return true;
}

// A lookup on a replicated volume waits while its writes are held. A pod that needs the path puts
// the answer into the kernel's cache. Before Linux 5.12 this returns false.
static bool is_cached_as_missing(const char *path) {
    const struct open_how how = {.flags = O_PATH | O_NOFOLLOW | O_CLOEXEC,
                                 .resolve = RESOLVE_CACHED};
    CLEANUP(close_fdp) int fd = (int)syscall(SYS_openat2, AT_FDCWD, path, &how, sizeof how);
    return fd < 0 && errno == ENOENT;
}

static void report_if_without_data(volume_sweep_t *s, const Node__LocalVolume *volume) {
    const char *mount =
        arena_printf(s->arena, "%s/%s/" SIZED_VOLUME_MOUNT, s->all.root, volume->folder);
    const char *data = arena_printf(s->arena, "%s/data", mount);
    if (!volume->is_used ||
        !(volume->is_replicated ? is_cached_as_missing(data) : fs_is_missing(data)) ||
        !mounts_has(mount))
        return;
    why_t why;
    if (!volume->is_replicated && fs_has_content(arena_printf(s->arena, "%s/lost+found", mount))) {
        why_set(&why, ERR_NOT_FOUND,
                "a repair has left the files of claim %s/%s in lost+found; `troupectl events -n "
                "%s` has the next step",
                volume->namespace_, volume->claim, volume->namespace_);
        return sweep_note_failure(s, &why);
    }
    why_set(&why, ERR_NOT_FOUND,
            "the folder %s/data of claim %s/%s is missing. Put it back while its pods are stopped. "
            "To go on without its data, "
            "type on that node: sudo troupe accept loss %s/data",
            mount, volume->namespace_, volume->claim, mount);
    sweep_note_failure(s, &why);
}

// The consent to start empty must not hold for a later loss.
static void end_consent_if_unneeded(const volume_sweep_t *s, const Node__LocalVolume *volume) {
    const char *folder = arena_printf(s->arena, "%s/%s", s->all.root, volume->folder);
    struct stat st;
    if (!stat(arena_printf(s->arena, "%s/" VOLUME_IMAGE, folder), &st) && st.st_size)
        (void)unlink(arena_printf(s->arena, "%s/" VOLUME_START_EMPTY, folder));
}

// Returns whether the volume is a sized one with a claim.
static bool report_if_unsound(volume_sweep_t *s, const Node__LocalVolume *volume,
                              const volume_loops_t *loops) {
    if (!volume->is_sized) return false;
    const char *mark = arena_printf(s->arena, VOLUME_UNSOUND, s->all.root, volume->folder);
    if (volume->state == NODE__LOCAL_VOLUME__STATE__DELETED) (void)unlink(mark);
    if (volume->state != NODE__LOCAL_VOLUME__STATE__BOUND) return false;
    why_t why;
    end_consent_if_unneeded(s, volume);
    if (lacks_image(s, volume)) {
        why_set(&why, ERR_NOT_FOUND,
                "the file %s/%s/" VOLUME_IMAGE " of claim %s/%s is missing or empty. Copy the data "
                "out of a pod that still runs: they end with its mount. Or put the file back, and "
                "start its pods anew. To go on "
                "without them, delete its pods, and type on that node: sudo troupe accept loss "
                "%s/%s/" VOLUME_IMAGE,
                s->all.root, volume->folder, volume->namespace_, volume->claim, s->all.root,
                volume->folder);
        sweep_note_failure(s, &why);
    }
    if (volume_image_check(arena_printf(s->arena, "%s/%s", s->all.root, volume->folder), loops,
                           &why))
        sweep_note_failure(s, &why);
    report_if_without_data(s, volume);
    if (access(mark, F_OK)) return true;
    why_set(&why, ERR_IO,
            "the file system of claim %s/%s could not be repaired; `troupectl events -n %s` has "
            "the command to type",
            volume->namespace_, volume->claim, volume->namespace_);
    sweep_note_failure(s, &why);
    return true;
}

// Returns whether the volumes have a disk of their own. The node's conditions do not cover that.
static bool report_own_disk(volume_sweep_t *s) {
    enum { ROOM_MIN_BYTES = 1 << 20 };
    struct statvfs disk;
    if (disk_use_is_shared(s->data_dir, s->all.root) || statvfs(s->all.root, &disk)) return false;
    bool is_full =
        disk.f_bavail * disk.f_frsize < ROOM_MIN_BYTES || (disk.f_files && !disk.f_ffree);
    bool is_read_only = disk_refuses_writes(s->all.root);
    why_t why;
    why_set(&why, ERR_IO, "the disk of %s is %s", s->all.root,
            is_read_only ? "read-only; look at `dmesg`, and mount it writable"
                         : "full; free some space there");
    if (is_full || is_read_only) sweep_note_failure(s, &why);
    return true;
}

// The kernel sends no notice of an error, so sized volumes and the disks of volumes are polled.
static void poll_again(volume_sweep_t *s) {
    if (!s->reply->next_ms || s->reply->next_ms > DAMAGE_PERIOD_MS)
        s->reply->next_ms = DAMAGE_PERIOD_MS;
}

// A move, or a deletion before this PersistentVolume was bound, puts its folder there.
static void report_if_in_trash(volume_sweep_t *s, const Node__UserDisk *disk) {
    const char *name = sweep_folder_of(s, disk);
    if (!*name) return;
    const char *folder = arena_printf(s->arena, "%s/%s", s->all.root, name);
    const char *trashed = arena_printf(s->arena, "%s/" VOLUME_TRASH "/%s", s->all.root, name);
    if (needed_disks_device(folder) || !needed_disks_device(trashed)) return;
    text_t words = {.arena = s->arena};
    shell_word_add(&words, trashed);
    text_addc(&words, ' ');
    shell_word_add(&words, folder);
    why_t why;
    why_set(&why, ERR_NOT_FOUND,
            "the folder of claim %s is in the trash, and may be DELETED for room. To keep it, type "
            "on that node: sudo mv %s",
            disk->claim, words.at);
    sweep_note_failure(s, &why);
}

void sweep_report_user_disks(volume_sweep_t *s) {
    why_t why;
    for (size_t i = 0; i < s->request->n_user_disks; i++)
        if (user_disk_check(s->data_dir, s->request->user_disks[i], &why))
            sweep_note_failure(s, &why);
    if (s->request->n_user_disks) poll_again(s);
}

static void report_trash_in_use(volume_sweep_t *s) {
    for (size_t i = 0; i < s->request->n_user_disks; i++)
        report_if_in_trash(s, s->request->user_disks[i]);
    for (size_t i = 0; i < s->all.len; i++) {
        const volume_folder_t *folder = &s->all.at[i];
        if (!folder->is_in_trash || !folder->record.is_in_use) continue;
        why_t why;
        why_set(
            &why, ERR_CONFLICT,
            "a pod or program still uses the deleted volume of claim %s, which is in no "
            "backup. To keep its data, stop that pod, and type on that node: sudo troupe volume "
            "restore trash/%s",
            volume_record_claim(s->arena, &folder->record), folder->name);
        sweep_note_failure(s, &why);
    }
}

void sweep_report_damage(volume_sweep_t *s) {
    volume_loops_t loops = volume_loops(s->arena, s->all.root);
    bool polls = report_own_disk(s) || loops.len;
    for (size_t i = 0; i < s->request->n_volumes; i++) {
        if (s->request->volumes[i]->is_replicated) { // its verdict has the other problems
            report_if_without_data(s, s->request->volumes[i]);
            continue;
        }
        sweep_report_if_missing(s, s->request->volumes[i]);
        report_if_replaced(s, s->request->volumes[i]);
        polls |= report_if_outdated(s, s->request->volumes[i]);
        polls |=
            report_if_unsound(s, s->request->volumes[i], &loops) || s->request->volumes[i]->is_used;
    }
    report_trash_in_use(s);
    if (polls) poll_again(s);
    for (size_t i = 0; i < loops.len; i++)
        for (size_t k = 0; loops.at[i].has_errors && k < s->request->n_volumes; k++) {
            Node__LocalVolume *volume = s->request->volumes[k];
            if (volume->state == NODE__LOCAL_VOLUME__STATE__BOUND &&
                !strstr(loops.at[i].folder, "/" VOLUME_TRASH "/") &&
                streq(strrchr(loops.at[i].folder, '/') + 1, volume->folder))
                REPEATED_ADD(s->arena, s->reply, damaged, volume);
        }
}
