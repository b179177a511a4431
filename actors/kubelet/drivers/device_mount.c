#include "actors/kubelet/drivers/device_mount.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/utf8.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum { END_BYTES = 4 << 20, PIECE_BYTES = 16 << 10, OUTPUT_SHOWN = 300 };
enum { RUN_TIMEOUT_MS = 24 * 3600 * 1000, FSCK_UNCORRECTED = 4 };

static err_t find_data(int fd, off_t from, off_t to, bool *has_data, why_t *why) {
    static const char zeros[PIECE_BYTES];
    char piece[PIECE_BYTES];
    while (from < to && !*has_data) {
        ssize_t len = pread(fd, piece, sizeof piece, from);
        if (len <= 0) return why_errno(why, len ? errno : EIO, "read the device");
        *has_data = memcmp(piece, zeros, (size_t)len) != 0;
        from += len;
    }
    return ERR_OK;
}

err_t device_is_blank(int fd, bool *ret_is_blank, why_t *why) {
    off_t size = lseek(fd, 0, SEEK_END);
    if (size <= 0) return why_set(why, ERR_IO, "the device has no size");
    off_t end_bytes = size < END_BYTES ? size : END_BYTES;
    bool has_data = false;
    err_t err = find_data(fd, 0, end_bytes, &has_data, why);
    if (!err) err = find_data(fd, size - end_bytes, size, &has_data, why);
    *ret_is_blank = !err && !has_data;
    return err;
}

// Returns the exit code. `why` gets the program's errors.
static int run(const char *const *argv, why_t *why) {
    CLEANUP(text_done) text_t errors = TEXT_HEAP;
    CLEANUP(text_done) text_t shown = TEXT_HEAP;
    int code = program_run_within(RUN_TIMEOUT_MS, argv, NULL, NULL, &errors);
    utf8_add_mended(&shown, text_str(&errors), strcspn(text_str(&errors), "\n"));
    (void)why_set(why, ERR_IO, "%s failed: %.*s", argv[0], OUTPUT_SHOWN,
                  code == PROGRAM_NOT_FOUND ? "the node lacks this program" : text_str(&shown));
    return code;
}

static bool is_in_use(const char *device) {
    CLEANUP(close_fdp) int fd = open(device, O_RDONLY | O_EXCL | O_CLOEXEC);
    return fd < 0;
}

// A file system without a checker is mounted as it is.
static err_t prepare(const Node__HostMount *request, int fd, why_t *why) {
    const char *device = request->source, *type = *request->fs_type ? request->fs_type : "ext4";
    bool is_blank = false;
    err_t err = device_is_blank(fd, &is_blank, why);
    if (err) return err;
    if (is_blank && !request->may_format)
        return why_set(why, ERR_NOT_FOUND,
                       "it is blank, but the volume was used before or is read-only. Is it the "
                       "right disk? To start without data: sudo mkfs -t %s %s",
                       type, device);
    if (is_blank) {
        log_info("host", "%s is blank, and is formatted with %s", device, type);
        return run((const char *[]){"mkfs", "-t", type, device, NULL}, why) ? ERR_IO : ERR_OK;
    }
    int code = run((const char *[]){"fsck", "-a", device, NULL}, NULL);
    if (code <= 0 || !(code & FSCK_UNCORRECTED)) return ERR_OK;
    return why_set(why, ERR_IO, "its file system has errors; on the node, run: sudo fsck %s",
                   device);
}

err_t device_mount(const Node__HostMount *request, why_t *why) {
    const char *device = request->source, *type = request->fs_type;
    struct stat st;
    if (stat(device, &st)) return why_errno(why, errno, "%s", device);
    if (!S_ISBLK(st.st_mode)) return why_set(why, ERR_INVALID, "%s is no block device", device);
    CLEANUP(close_fdp) int fd = open(device, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || flock(fd, LOCK_EX)) return why_errno(why, errno, "lock %s", device);
    why_t cause;
    if (!is_in_use(device) && prepare(request, fd, &cause))
        return why_set(why, ERR_IO, "%s: %s", device, cause.text);
    const char *argv[] = {"mount",          "-t",   *type ? type : "auto", "-o",
                          request->options, device, request->record->path, NULL};
    if (!run(argv, &cause)) return ERR_OK;
    return why_set(why, ERR_IO, "%s was not mounted, and only a blank device is formatted: %s",
                   device, cause.text);
}
