#include "actors/kubelet/replicas/replica_steps.h"
#include "actors/kubelet/replicas/drbd_status.h"
#include "actors/kubelet/replicas/replica_image.h"
#include "actors/kubelet/replicas/replica_plan.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define STEP REPLICA_STEP

enum { KIB = 1024, FSCK_CORRECTED = 3, FILES_TIMEOUT_MS = 30 * 60 * 1000 };

typedef struct {
    replica_files_t files;
    const Replicas__Order *order;
    const char *data_dir, *run_dir, *node;
    Replicas__Setup *setup; // NULL: none
} replica_job_t;

static drbd_t drbd_of(const replica_job_t *j) {
    return (drbd_t){.name = j->files.name, .minor = j->setup->minor, .link = j->setup->link};
}

static dev_t device_of(const replica_job_t *j) { return makedev(DRBD_MAJOR, j->setup->minor); }

static const char *device_path(const replica_job_t *j) {
    return arena_printf(j->files.arena, "/dev/drbd%u", j->setup->minor);
}

// `ret_fd` holds the lock until it is closed.
static err_t lock_file(const char *path, int *ret_fd, why_t *why) {
    *ret_fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
    return *ret_fd < 0 || flock(*ret_fd, LOCK_EX) ? why_errno(why, errno, "lock %s", path) : ERR_OK;
}

// ---- a device comes and goes --------------------------------------------------------------------
static err_t find_minor(const replica_job_t *j, const Replicas__Names *all, uint32_t *ret_minor,
                        why_t *why) {
    CLEANUP(imap_done) imap_t taken = {0};
    for (size_t i = 0; i < all->n_names; i++) {
        const replica_files_t f =
            replica_files_of(j->files.arena, j->data_dir, j->run_dir, all->names[i]);
        Replicas__Setup *setup;
        const err_t err = replica_setup_read(&f, &setup, why);
        if (err) return err;
        if (setup) imap_put(&taken, setup->minor, setup);
    }
    for (*ret_minor = (uint32_t)all->n_names; imap_get(&taken, *ret_minor);) ++*ret_minor;
    return ERR_OK;
}

// Loads the module, and writes a Setup with a free minor.
static err_t take_minor(replica_job_t *j, why_t *why) {
    arena_t *arena = j->files.arena;
    if (j->setup) return why_set(why, ERR_CONFLICT, "its DRBD device is not removed yet");
    CLEANUP(close_fdp) int lock = -1;
    err_t err = lock_file(arena_printf(arena, "%s/.lock", j->files.setups), &lock, why);
    const Replicas__Names *all = replica_files_list(arena, NULL, j->run_dir);
    uint32_t minor = 0;
    if (!err) err = drbd_load(all->n_names, why);
    if (!err) err = find_minor(j, all, &minor, why);
    if (err) return err;
    j->setup = msg_new(arena, &replicas__setup__descriptor);
    j->setup->minor = minor;
    j->setup->id = j->order->record->id;
    j->setup->epoch = j->order->epoch;
    return replica_setup_write(&j->files, j->setup, why);
}

static err_t step_prepare(replica_job_t *j, why_t *why) {
    if (!j->order->volume) return why_set(why, ERR_INVALID, "the request lacks its volume");
    err_t err = take_minor(j, why);
    if (err) return err;
    err = replica_image_prepare(&j->files, drbd_of(j), j->order, why);
    (void)unlink(j->files.setup);
    return err;
}

// A Setup may outlast a power cut, so only a device shows that the disk still has its cache. After
// a failed flush, the next one may succeed without the data.
static err_t find_sound_device(const replica_job_t *j, Replicas__Device **ret_device, why_t *why) {
    const err_t err = drbd_status_read_one(j->files.arena, j->setup->minor, ret_device, why);
    if (*ret_device && replica_device_has_failed(*ret_device)) *ret_device = NULL;
    return err;
}

// Without the flush the copy only counts as one that has lost power. A device that has neither
// connected nor served leaves that as it was.
static err_t step_down(replica_job_t *j, why_t *why) {
    Replicas__Device *sound;
    err_t err = find_sound_device(j, &sound, why);
    if (!err) err = drbd_down(drbd_of(j), why);
    if (!err && sound && (j->setup->link || sound->is_primary))
        (void)!replica_record_flush(&j->files, NULL);
    if (!err) (void)unlink(j->files.setup);
    return err;
}

static err_t step_up(replica_job_t *j, why_t *why) {
    const char *root = j->files.folder;
    root = arena_strndup(j->files.arena, root, (size_t)(strrchr(root, '/') - root));
    err_t err = volume_folders_check_disk(root, why);
    if (!err) err = take_minor(j, why);
    if (err) return err;
    err = replica_image_attach(&j->files, drbd_of(j), j->order->may_lack_writes, j->setup, why);
    j->setup->is_attached = true;
    if (!err) err = replica_setup_write(&j->files, j->setup, why);
    if (err) (void)!step_down(j, NULL);
    return err;
}

// The held writes succeed when they are released, so no process may be left to confirm them.
static err_t step_evict(replica_job_t *j, why_t *why) {
    j->setup->is_evicted = true;
    err_t err = replica_setup_write(&j->files, j->setup, why);
    if (!err) err = drbd_suspend(drbd_of(j), why);
    if (!err) err = drbd_disconnect(drbd_of(j), why);
    if (!err) err = drbd_detach(drbd_of(j), why);
    if (!err) err = volume_kill_pods(device_of(j), why);
    return err ? err : drbd_resume(drbd_of(j), why);
}

static err_t step_trash(replica_job_t *j, why_t *why) {
    Replicas__Record *record = replica_record_read(&j->files);
    if (j->setup) return why_set(why, ERR_CONFLICT, "its DRBD device is not removed yet");
    if (record && j->order->record && j->order->record->different_bytes) {
        record->different_bytes = j->order->record->different_bytes;
        (void)!replica_record_write(&j->files, record, NULL); // only `volume list` needs it
    }
    const Node__LocalVolume *volume = j->order->is_current ? j->order->volume : NULL;
    return replica_image_trash(&j->files, replica_record_is_spare(record, j->node),
                               volume ? volume->claim_uid : NULL, why);
}

// ---- the connection -----------------------------------------------------------------------------
static err_t step_promote(replica_job_t *j, why_t *why) {
    const err_t err = replica_record_write(&j->files, j->order->record, why);
    return err ? err : drbd_promote(drbd_of(j), why);
}

// The term is a part of the secret, so a deposed primary cannot connect to its successor. A primary
// whose folder was deleted still has its file, and can give the data to the other copy.
static err_t step_connect(replica_job_t *j, why_t *why) {
    enum { SECRET_LEN = 60 }; // DRBD takes 63
    arena_t *arena = j->files.arena;
    const Replicas__Order *order = j->order;
    if (!order->link)
        return why_set(why, ERR_INVALID, "the addresses of the two copies are missing");
    const char *secret = csi_hash(arena, arena_printf(arena, "%lld %s",
                                                      (long long)order->link->term, order->secret));
    err_t err = drbd_disconnect(drbd_of(j), why);
    if (!err && order->record->bytes) err = replica_record_write(&j->files, order->record, why);
    j->setup->link = order->link;
    if (!err) err = replica_setup_write(&j->files, j->setup, why);
    return err ? err : drbd_connect(drbd_of(j), arena_strndup(arena, secret, SECRET_LEN), why);
}

static err_t step_disconnect(replica_job_t *j, why_t *why) {
    Replicas__Device *sound = NULL;
    err_t err = drbd_disconnect(drbd_of(j), why);
    if (!err) err = find_sound_device(j, &sound, why);
    return err || !sound || sound->is_primary ? err : replica_record_flush(&j->files, why);
}

static err_t step_compare(replica_job_t *j, why_t *why) { return drbd_compare(drbd_of(j), why); }

static err_t step_suspend(replica_job_t *j, why_t *why) { return drbd_suspend(drbd_of(j), why); }

// A handshake that has begun would miss the released writes.
static err_t step_resume(replica_job_t *j, why_t *why) {
    Replicas__Device *device = NULL;
    err_t err = drbd_disconnect(drbd_of(j), why);
    if (!err) err = drbd_status_read_one(j->files.arena, j->setup->minor, &device, why);
    if (err) return err;
    if (j->setup->is_evicted || !device || device->disk != REPLICA_DISK(GOOD))
        return why_set(why, ERR_IO, "the disk of %s has failed", j->files.image);
    return drbd_resume(drbd_of(j), why);
}

static err_t step_grow(replica_job_t *j, why_t *why) {
    return replica_image_grow(&j->files, drbd_of(j), j->order->record, why);
}

static err_t step_stamp(replica_job_t *j, why_t *why) {
    Replicas__Record *record = replica_record_read(&j->files);
    if (!record || record->id != j->order->record->id)
        return why_set(why, ERR_CONFLICT, "the folder has another copy");
    record->stamp = j->order->record->stamp;
    record->different_bytes = j->order->record->different_bytes;
    return replica_record_write(&j->files, record, why);
}

// ---- the file system ----------------------------------------------------------------------------
// A device that is in use is mounted in another namespace, and must not be checked.
static err_t mount_device(void *arg, why_t *why) {
    const replica_job_t *j = arg;
    const char *device = device_path(j);
    if (mounts_has_device(0, device_of(j), j->files.mount)) return ERR_OK;
    int fd = open(device, O_RDONLY | O_EXCL | O_CLOEXEC);
    const bool is_free = fd >= 0;
    close_fdp(&fd);
    const char *argv[] = {"e2fsck", "-p", device, NULL};
    const int code = is_free ? program_run_within(FILES_TIMEOUT_MS, argv, NULL, NULL, NULL) : 0;
    if (code < 0 || code > FSCK_CORRECTED)
        return why_set(why, ERR_IO,
                       "its file system could not be repaired automatically. There, copy %s, and "
                       "type: sudo e2fsck -fy %s",
                       j->files.image, device);
    return mount(device, j->files.mount, "ext4", 0, "errors=remount-ro,noinit_itable")
               ? why_errno(why, errno, "mount %s", device)
               : ERR_OK;
}

static err_t step_mount(replica_job_t *j, why_t *why) {
    const err_t err = fs_make_dirs(j->files.mount, 0700, why);
    drbd_keep_pages_stable(drbd_of(j));
    // Without the mount, a container that restarts must not get an empty folder.
    if (!mounts_has_device(0, device_of(j), j->files.mount))
        (void)!symlink("data", arena_printf(j->files.arena, "%s/data", j->files.mount));
    return err ? err : mounts_share(j->files.mounts_of, j->files.mount, mount_device, j, why);
}

// A copy of the mount in another namespace would keep the last writes in memory.
static err_t step_unmount(replica_job_t *j, why_t *why) {
    (void)!fs_write(j->files.unmount, "", 0, NULL);
    if (!j->setup->is_evicted && volume_user(j->files.folder))
        return why_set(why, ERR_CONFLICT, "a pod still uses the volume");
    if (!j->setup->is_evicted) (void)!fs_sync_disk(j->files.mount, NULL);
    if (j->files.mounts_of) mounts_remove_device(j->files.mounts_of, device_of(j));
    mounts_remove_device(0, device_of(j));
    return ERR_OK;
}

static err_t step_grow_files(replica_job_t *j, why_t *why) {
    const long long kib = j->order->record->bytes / KIB;
    const char *argv[] = {"resize2fs", device_path(j), arena_printf(j->files.arena, "%lldK", kib),
                          NULL};
    if (!program_run_within(FILES_TIMEOUT_MS, argv, NULL, NULL, NULL)) return ERR_OK;
    return why_set(why, ERR_IO, "resize2fs %s has failed; `dmesg` may say why", device_path(j));
}

// ---- an order -----------------------------------------------------------------------------------
static err_t step_read(replica_job_t *j, why_t *why) {
    // Another program may have flushed them. The next reading tries again after a failure.
    if (j->order->renews_rules && j->setup && j->setup->link)
        (void)!drbd_write_rules(drbd_of(j), NULL);
    return ERR_OK;
}

// After a restart the disk may work again, and DRBD would not know of the writes that it lacks.
static void record_lost_disk(const replica_job_t *j, Replicas__Facts *facts) {
    if (!facts->record || !facts->device || !facts->setup->is_attached ||
        facts->setup->is_evicted || facts->is_replaced || !replica_device_has_failed(facts->device))
        return;
    facts->record->is_damaged = true;
    (void)!replica_record_write(&j->files, facts->record, NULL);
}

// The thread of a killed actor may begin after steps of its successor.
static err_t check_epoch(replica_job_t *j, why_t *why) {
    if (!j->setup || j->order->step != STEP(RESUME)) return ERR_OK;
    if (j->order->epoch < j->setup->epoch)
        return why_set(why, ERR_CONFLICT, "the request is outdated");
    j->setup->epoch = j->order->epoch;
    return replica_setup_write(&j->files, j->setup, why);
}

static err_t run_step(replica_job_t *j, why_t *why) {
    static const struct {
        err_t (*run)(replica_job_t *j, why_t *why);
        bool needs_setup, needs_record;
    } steps[] = {
        [STEP(READ)] = {step_read},
        [STEP(ADOPT)] = {step_prepare, .needs_record = true},
        [STEP(CREATE)] = {step_prepare, .needs_record = true},
        [STEP(REBUILD)] = {step_prepare, .needs_record = true},
        [STEP(UP)] = {step_up, .needs_record = true},
        [STEP(PROMOTE)] = {step_promote, .needs_setup = true, .needs_record = true},
        [STEP(CONNECT)] = {step_connect, .needs_setup = true, .needs_record = true},
        [STEP(DISCONNECT)] = {step_disconnect, .needs_setup = true},
        [STEP(SUSPEND)] = {step_suspend, .needs_setup = true},
        [STEP(RESUME)] = {step_resume, .needs_setup = true},
        [STEP(GROW)] = {step_grow, .needs_setup = true, .needs_record = true},
        [STEP(EVICT)] = {step_evict, .needs_setup = true},
        [STEP(DOWN)] = {step_down, .needs_setup = true},
        [STEP(TRASH)] = {step_trash},
        [STEP(STAMP)] = {step_stamp, .needs_record = true},
        [STEP(COMPARE)] = {step_compare, .needs_setup = true},
        [STEP(MOUNT)] = {step_mount, .needs_setup = true},
        [STEP(UNMOUNT)] = {step_unmount, .needs_setup = true},
        [STEP(GROW_FILES)] = {step_grow_files, .needs_setup = true, .needs_record = true},
    };
    const size_t step = j->order->step;
    if (step >= LENGTH_OF(steps) || !steps[step].run ||
        (steps[step].needs_record && !j->order->record))
        return why_set(why, ERR_INVALID, "unknown step %zu", step);
    err_t err = replica_setup_read(&j->files, &j->setup, why);
    if (err) return err;
    if (steps[step].needs_setup && !j->setup)
        return why_set(why, ERR_CONFLICT, "the volume has no device");
    err = check_epoch(j, why);
    return err ? err : steps[step].run(j, why);
}

const char *replica_steps_key(arena_t *arena, const Replicas__Order *order) {
    return arena_printf(arena, "replica %s %s", order->name,
                        replica_step_touches_files(order->step) ? "files" : "device");
}

err_t replica_steps_run(side_work_t *work) {
    const Replicas__Order *order = work->request;
    arena_t *arena = &work->arena;
    if (!*order->name || strpbrk(order->name, "./"))
        return why_set(&work->why, ERR_INVALID, "no replicated volume has such a name");
    replica_job_t j = {.files = replica_files_of(arena, work->data_dir, work->run_dir, order->name),
                       .order = order,
                       .data_dir = work->data_dir,
                       .run_dir = work->run_dir,
                       .node = work->node};
    j.files.mounts_of = work->mounts_of;
    work->path = j.files.folder;
    work->reply = msg_new(arena, &replicas__facts__descriptor);
    if (replica_step_touches_files(order->step)) return run_step(&j, &work->why);
    CLEANUP(close_fdp) int lock = -1;
    err_t err = fs_make_dirs(j.files.setups, 0700, &work->why);
    if (!err) err = lock_file(arena_printf(arena, "%s.lock", j.files.setup), &lock, &work->why);
    if (!err) err = run_step(&j, &work->why);
    const char *uid = order->volume ? order->volume->uid : NULL;
    Replicas__Facts *facts = NULL;
    if (!err) err = replica_facts_read(&j.files, uid, &facts, &work->why);
    if (err) return err;
    record_lost_disk(&j, facts);
    if (replica_record_note_connection(facts->record, facts->device))
        (void)!replica_record_write(&j.files, facts->record, NULL);
    work->reply = &facts->base;
    return ERR_OK;
}

err_t replica_steps_list(side_work_t *work) {
    work->reply = &replica_files_list(&work->arena, work->data_dir, work->run_dir)->base;
    return ERR_OK;
}

const char *replica_steps_offer(const char *run_dir) {
    CLEANUP(arena_done) arena_t arena = {0};
    // A Setup is written before its device, and deleted after it.
    const char *offer = drbd_offer(0);
    return streq(offer, "used-by-others")
               ? drbd_offer(replica_files_list(&arena, NULL, run_dir)->n_names)
               : offer;
}

static err_t end_devices(const char *data_dir, const char *run_dir, bool removes, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const Replicas__Names *all = replica_files_list(&arena, NULL, run_dir);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < all->n_names; i++) {
        replica_job_t j = {.files = replica_files_of(&arena, data_dir, run_dir, all->names[i])};
        Replicas__Facts *facts;
        err = replica_facts_read(&j.files, NULL, &facts, why);
        if (err || !(j.setup = facts->setup)) continue;
        if (facts->device && facts->device->is_suspended) err = step_evict(&j, why);
        if (err || !removes) continue;
        mounts_remove_device(0, device_of(&j));
        err = step_down(&j, why);
    }
    return err;
}

err_t replica_steps_evict_held(const char *data_dir, const char *run_dir, why_t *why) {
    return end_devices(data_dir, run_dir, false, why);
}

err_t replica_steps_remove_all(const char *data_dir, const char *run_dir, why_t *why) {
    return end_devices(data_dir, run_dir, true, why);
}
