#include "actors/kubelet/volumes/file_sync.h"
#include "runtime/base/text.h"
#include "runtime/io/beneath.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/limits.h>
#include <sys/ioctl.h>
#include <sys/xattr.h>
#include <unistd.h>

enum { PIECE_BYTES = 128 << 10, BLOCK_BYTES = 8 << 10 };

static off_t lesser(off_t a, off_t b) { return a < b ? a : b; }

// Writes each run of blocks that differ.
static int write_differences(int to, const char *wanted, const char *present, off_t len, off_t at) {
    for (off_t first = 0, end; first < len; first = end + BLOCK_BYTES) {
        for (end = first; end < len; end += BLOCK_BYTES)
            if (!memcmp(wanted + end, present + end, (size_t)lesser(BLOCK_BYTES, len - end))) break;
        const off_t run = lesser(end, len) - first;
        const ssize_t written = run ? pwrite(to, wanted + first, (size_t)run, at + first) : 0;
        if (written != run) return written < 0 ? errno : ENOSPC;
    }
    return 0;
}

static int sync_piece(int from, int to, off_t at, off_t len, bool was_empty) {
    static char wanted[PIECE_BYTES], present[PIECE_BYTES];
    const ssize_t got = pread(from, wanted, (size_t)len, at); // the file may have shrunk
    if (got < 0) return errno;
    if (was_empty)
        memset(present, 0, (size_t)got);
    else if (pread(to, present, (size_t)got, at) != got)
        return EIO;
    return write_differences(to, wanted, present, got, at);
}

// Returns the offset of the next data or hole, at most `size`; or -1 and errno.
static off_t seek(int fd, off_t at, int whence, off_t size) {
    const off_t found = lseek(fd, at, whence);
    return found < 0 && errno == ENXIO ? size : lesser(found, size);
}

int file_sync_clone(int from, int to) { return ioctl(to, FICLONE, from) ? errno : 0; }

int file_sync_content(int from, int to, off_t size, bool (*goes_on)(void *arg), void *arg) {
    bool was_empty = !lseek(to, 0, SEEK_END);
    if (ftruncate(to, size)) return errno;
    const int refusal = file_sync_clone(from, to);
    if (!refusal) return goes_on(arg) ? 0 : ECANCELED;
    was_empty &= refusal == EOPNOTSUPP || refusal == EXDEV; // else it may have cloned a part
    for (off_t at = 0, end = 0; at < size; at = end) {
        const off_t data = seek(from, at, SEEK_DATA, size);
        if (data < 0 || (end = seek(from, data, SEEK_HOLE, size)) < 0) return errno;
        if (!goes_on(arg)) return ECANCELED;
        if (data > at && !was_empty &&
            fallocate(to, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, at, data - at))
            return errno;
        for (at = data; at < end; at += PIECE_BYTES) {
            if (at > data && !goes_on(arg)) return ECANCELED;
            const int code = sync_piece(from, to, at, lesser(PIECE_BYTES, end - at), was_empty);
            if (code) return code;
        }
    }
    return 0;
}

// The policy of SELinux may refuse a label. XFS lists each ACL once more.
static bool is_needed(const char *name) {
    return !streq(name, "security.selinux") && !has_prefix(name, "trusted.SGI_ACL_");
}

static ssize_t list_xattrs(int fd, char names[static XATTR_LIST_MAX]) {
    const ssize_t len = listxattr(beneath_path(fd).text, names, XATTR_LIST_MAX);
    return len < 0 && errno == ENOTSUP ? 0 : len;
}

// A new file inherits the default ACL of its folder, so the present attributes are removed first.
static int sync_xattrs(int from, int to) {
    static char names[XATTR_LIST_MAX], value[XATTR_SIZE_MAX];
    ssize_t len = list_xattrs(to, names);
    for (const char *name = names; len > 0 && name < names + len; name += strlen(name) + 1)
        if (is_needed(name) && removexattr(beneath_path(to).text, name)) return errno;
    if (len < 0 || (len = list_xattrs(from, names)) < 0) return errno;
    for (const char *name = names; name < names + len; name += strlen(name) + 1) {
        const ssize_t size = getxattr(beneath_path(from).text, name, value, sizeof value);
        if (size < 0 && errno == ENODATA) continue;
        if ((size < 0 || setxattr(beneath_path(to).text, name, value, (size_t)size, 0)) &&
            is_needed(name))
            return errno;
    }
    return 0;
}

// A change of the owner clears capabilities and the bit "set user id", so it comes first.
int file_sync_attributes(int from, int to, const struct stat *st) {
    const struct timespec times[] = {st->st_atim, st->st_mtim};
    if (fchownat(to, "", st->st_uid, st->st_gid, AT_EMPTY_PATH)) return errno;
    const int code = sync_xattrs(from, to);
    if (code) return code;
    if (!S_ISLNK(st->st_mode) && chmod(beneath_path(to).text, st->st_mode & ALLPERMS)) return errno;
    return utimensat(to, "", times, AT_EMPTY_PATH) ? errno : 0;
}
