#include "actors/kubelet/replicas/replica_image.h"
#include "actors/kubelet/volumes/sized_volume.h"
#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/kubelet/volumes/volume_trash.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <linux/loop.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MIB = 1 << 20, LOOP_TRIES = 10 };

// ---- the loop device ----------------------------------------------------------------------------
typedef struct {
    int fd; // the device ends when neither this nor DRBD has it open
    const char *path;
} replica_loop_t;

static void loop_done(replica_loop_t *loop) { close_fdp(&loop->fd); }

// With direct I/O an error reaches DRBD with its write. DRBD ignores one that comes with a flush.
static err_t loop_open(const replica_files_t *f, int image, replica_loop_t *ret, why_t *why) {
    const struct loop_config config = {.fd = (uint32_t)image,
                                       .block_size = 4096,
                                       .info.lo_flags = LO_FLAGS_AUTOCLEAR | LO_FLAGS_DIRECT_IO};
    if (volume_loop_of(f->arena, f->folder))
        return why_set(why, ERR_CONFLICT, "%s is still in use", f->image);
    CLEANUP(close_fdp) int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
    for (int i = 0; control >= 0 && i < LOOP_TRIES; i++) {
        ret->path = arena_printf(f->arena, "/dev/loop%d", ioctl(control, LOOP_CTL_GET_FREE));
        ret->fd = open(ret->path, O_RDWR | O_CLOEXEC);
        if (ret->fd >= 0 && !ioctl(ret->fd, LOOP_CONFIGURE, &config)) return ERR_OK;
        const int code = errno;
        loop_done(ret);
        errno = code;
        if (code != EBUSY) break;
    }
    return why_errno(why, errno, "make a loop device for %s", f->image);
}

// The kernel goes without it if the file system has none, and reports no error.
static bool has_direct_io(const replica_loop_t *loop) {
    struct loop_info64 info = {0};
    return !ioctl(loop->fd, LOOP_GET_STATUS64, &info) && info.lo_flags & LO_FLAGS_DIRECT_IO;
}

// ---- new copies ---------------------------------------------------------------------------------
err_t replica_image_trash(const replica_files_t *f, bool is_spare, const char *claim_uid,
                          why_t *why) {
    const char *root = arena_strndup(f->arena, f->folder, strlen(f->folder) - strlen(f->name) - 1);
    CLEANUP(volume_folders_done) volume_folders_t all;
    const err_t err = volume_folders_init(&all, root, why);
    volume_folder_t *folder = err ? NULL : volume_folders_find(&all, f->name, false);
    if (!folder) return err == ERR_NOT_FOUND ? ERR_OK : err;
    folder->record.claim_uid = claim_uid;
    folder->record.is_spare = is_spare;
    return volume_trash_put(&all, folder, f->mounts_of, why);
}

// Returns the size of the ext4 in the file in whole MiB, or 0 if it has none.
static int64_t file_system_bytes(int image) {
    enum { AT = 1024, BLOCKS = 1, LOG_BLOCK = 6, MAGIC = 14, BLOCKS_HIGH = 84, WORDS };
    enum { EXT4_MAGIC = 0xEF53, LOG_BLOCK_MAX = 6, FIRST_LOG = 10, HIGH_MAX = 0xFF };
    uint32_t words[WORDS];
    if (pread(image, words, sizeof words, AT) != sizeof words ||
        (uint16_t)le32toh(words[MAGIC]) != EXT4_MAGIC ||
        le32toh(words[LOG_BLOCK]) > LOG_BLOCK_MAX || le32toh(words[BLOCKS_HIGH]) > HIGH_MAX)
        return 0;
    const int64_t blocks = (int64_t)le32toh(words[BLOCKS_HIGH]) << 32 | le32toh(words[BLOCKS]);
    return ((blocks << (FIRST_LOG + le32toh(words[LOG_BLOCK]))) + MIB - 1) / MIB * MIB;
}

// Returns the size of the file without DRBD's metadata, in whole MiB. A growth may have made it
// larger than its file system.
static int64_t data_bytes(int image) {
    const int64_t file_bytes = lseek(image, 0, SEEK_END);
    int64_t bytes = (file_bytes + MIB - 1) / MIB * MIB;
    if (drbd_has_metadata(image, file_bytes))
        while (bytes > 0 && drbd_file_bytes(bytes) > file_bytes) bytes -= MIB;
    return bytes;
}

// Until the new record is written, the old one must not vouch for the file.
static err_t give_up_second(const replica_files_t *f, const Replicas__Record *wanted, why_t *why) {
    Replicas__Record *old = replica_record_read(f);
    if (!old || old->id != wanted->id || !streq(old->volume_uid, wanted->volume_uid)) {
        struct stat st;
        (void)rmdir(f->mount); // an interrupted attempt leaves it
        const bool has_data = !stat(f->image, &st) || (!old && fs_has_content(f->folder));
        return has_data ? replica_image_trash(f, false, NULL, why) : ERR_OK;
    }
    // Without room for the new copy, the old one stays.
    const Node__HostStep room = {.path = f->folder, .size_limit = drbd_file_bytes(wanted->bytes)};
    const bool grows = old->bytes < wanted->bytes && !fs_is_missing(f->image);
    const err_t err = grows ? sized_volume_enlarge_file(&room, why) : ERR_OK;
    old->is_damaged = true;
    return err ? err : replica_record_write(f, old, why);
}

static err_t make_file(const replica_files_t *f, const Replicas__Order *order, why_t *why) {
    const bool is_second = order->step == REPLICAS__ORDER__STEP__REBUILD;
    // A second copy that failed to get room for its metadata would later go to the trash as data.
    const int64_t bytes = is_second ? drbd_file_bytes(order->record->bytes) : order->record->bytes;
    const Node__HostStep step = {.path = f->folder, .size_limit = bytes};
    Node__LocalVolume volume = *order->volume;
    if (is_second) volume.state = NODE__LOCAL_VOLUME__STATE__SECOND;
    err_t err = is_second ? give_up_second(f, order->record, why) : ERR_OK;
    if (!err) err = volume_sweep_prepare(f->folder, &volume, why);
    if (err || order->step == REPLICAS__ORDER__STEP__ADOPT) return err;
    err = sized_volume_create(&step, f->mounts_of, why);
    // An empty folder would count as data if another node got the copy.
    if (err && is_second && fs_is_missing(f->image) && !rmdir(f->mount)) (void)rmdir(f->folder);
    return err;
}

static err_t set_size(const replica_files_t *f, int image, int64_t bytes, why_t *why) {
    const Node__HostStep step = {.path = f->folder, .size_limit = drbd_file_bytes(bytes)};
    const err_t err = sized_volume_enlarge_file(&step, why);
    return !err && ftruncate(image, step.size_limit) ? why_errno(why, errno, "%s", f->image) : err;
}

// drbdmeta refuses to write over the end of a file system, which a second copy may have had.
static err_t erase_file_system(const replica_files_t *f, int image, why_t *why) {
    static const char zeros[4096];
    return pwrite(image, zeros, sizeof zeros, 0) != sizeof zeros || fsync(image)
               ? why_errno(why, errno, "write %s", f->image)
               : ERR_OK;
}

// A sync reads each block for its checksum, and would meet a bad sector again. A block that is only
// allocated is not read, and the next write mends the sector.
static void forget_blocks(const replica_files_t *f, int image) {
    if (fallocate(image, FALLOC_FL_ZERO_RANGE, 0, lseek(image, 0, SEEK_END)))
        log_warn("host", "%s keeps its blocks, also a bad one: %s", f->image, strerror(errno));
}

err_t replica_image_prepare(const replica_files_t *f, drbd_t d, const Replicas__Order *order,
                            why_t *why) {
    const bool is_second = order->step == REPLICAS__ORDER__STEP__REBUILD;
    Replicas__Record record = *order->record;
    const Replicas__Record *former = is_second ? replica_record_read(f) : NULL;
    err_t err = make_file(f, order, why);
    if (err) return err;
    CLEANUP(close_fdp) int image = open(f->image, O_RDWR | O_CLOEXEC);
    if (image < 0) return why_errno(why, errno, "%s", f->image);
    const int64_t present = is_second ? record.bytes : file_system_bytes(image);
    if (!present) return why_set(why, ERR_CORRUPT, "%s has no file system", f->image);
    // Existing data are served first and grow later, since the disk may lack the room.
    const int64_t room = is_second ? 0 : data_bytes(image);
    if (room > 0 && room < record.bytes) record.bytes = room;
    if (present > record.bytes) record.bytes = present;
    CLEANUP(loop_done) replica_loop_t loop = {.fd = -1};
    if (volume_loop_of(f->arena, f->folder))
        return why_set(why, ERR_CONFLICT, "%s is still in use", f->image);
    if (former && former->is_damaged) forget_blocks(f, image);
    if (is_second) err = erase_file_system(f, image, why);
    if (!err) err = set_size(f, image, record.bytes, why);
    if (!err) err = loop_open(f, image, &loop, why);
    if (!err) err = drbd_format(d, loop.path, is_second ? 0 : record.id, why);
    if (!err && fsync(loop.fd)) err = why_errno(why, errno, "sync %s", f->image);
    // With both files, the next step would replace the other copy once more.
    if (!err) (void)unlink(arena_printf(f->arena, "%s/" VOLUME_RESTORED, f->folder));
    if (!err) err = replica_record_write(f, &record, why);
    if (!err) fs_sync_parent(f->folder);
    return err;
}

// ---- existing copies ----------------------------------------------------------------------------
// A growth may have ended before DRBD moved its metadata to the new end, or before the record.
static err_t settle_size(const replica_files_t *f, int image, int64_t file_bytes, why_t *why) {
    Replicas__Record *record = replica_record_read(f);
    if (!record) return why_set(why, ERR_NOT_FOUND, "the record in %s is missing", f->folder);
    const int64_t recorded = drbd_file_bytes(record->bytes);
    if (file_bytes < recorded) return why_set(why, ERR_CORRUPT, "%s is cut short", f->image);
    if (file_bytes == recorded || drbd_has_metadata(image, file_bytes)) return ERR_OK;
    if (!drbd_has_metadata(image, recorded) || file_system_bytes(image) > record->bytes)
        return why_set(why, ERR_CORRUPT, "%s lacks the metadata of DRBD", f->image);
    return ftruncate(image, recorded) ? why_errno(why, errno, "%s", f->image) : ERR_OK;
}

err_t replica_image_attach(const replica_files_t *f, drbd_t d, bool may_lack_writes,
                           Replicas__Setup *setup, why_t *why) {
    struct stat st;
    CLEANUP(loop_done) replica_loop_t loop = {.fd = -1};
    CLEANUP(close_fdp) int image = open(f->image, O_RDWR | O_CLOEXEC);
    if (image < 0 || fstat(image, &st)) return why_errno(why, errno, "%s", f->image);
    setup->inode = st.st_ino;
    err_t err = settle_size(f, image, st.st_size, why);
    if (!err) sized_volume_fill_holes(&(Node__HostStep){.path = f->folder});
    if (!err) err = loop_open(f, image, &loop, why);
    if (!err) setup->is_buffered = !has_direct_io(&loop);
    return err ? err : drbd_up(d, loop.path, may_lack_writes, why);
}

static err_t enlarge_loop(const replica_files_t *f, drbd_t d, why_t *why) {
    glob_t found = {0};
    const char *pattern = arena_printf(f->arena, "/sys/block/drbd%u/slaves/loop*", d.minor);
    const char *path = glob(pattern, 0, NULL, &found)
                           ? ""
                           : arena_printf(f->arena, "/dev%s", strrchr(found.gl_pathv[0], '/'));
    globfree(&found);
    CLEANUP(close_fdp) int loop = open(path, O_RDONLY | O_CLOEXEC);
    return loop < 0 || ioctl(loop, LOOP_SET_CAPACITY, 0)
               ? why_errno(why, errno, "enlarge the loop device of %s", f->image)
               : ERR_OK;
}

err_t replica_image_grow(const replica_files_t *f, drbd_t d, const Replicas__Record *wanted,
                         why_t *why) {
    const Node__HostStep step = {.path = f->folder, .size_limit = drbd_file_bytes(wanted->bytes)};
    err_t err = sized_volume_enlarge_file(&step, why);
    if (!err) err = enlarge_loop(f, d, why);
    if (!err) err = drbd_resize(d, why);
    return err ? err : replica_record_write(f, wanted, why);
}
