#include "runtime/io/whole_file.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/vfs.h>

// These refuse a lease also when the server has not delegated the file.
static bool is_on_share(int fd) {
    struct statfs about;
    if (fstatfs(fd, &about)) return false;
    return about.f_type == NFS_SUPER_MAGIC || about.f_type == CIFS_SUPER_MAGIC ||
           about.f_type == SMB2_SUPER_MAGIC;
}

// The kernel refuses a read lease while any process has the file open for writing. A writer that
// comes during the lease causes a signal; SIGURG is ignored by default, and SIGIO is not.
static bool has_writer(int fd) {
    if (is_on_share(fd) || fcntl(fd, F_SETSIG, SIGURG)) return false;
    if (fcntl(fd, F_SETLEASE, F_RDLCK)) return errno == EAGAIN;
    (void)fcntl(fd, F_SETLEASE, F_UNLCK);
    return false;
}

static bool is_unchanged(const struct stat *before, const struct stat *after) {
    return before->st_size == after->st_size && before->st_mtim.tv_sec == after->st_mtim.tv_sec &&
           before->st_mtim.tv_nsec == after->st_mtim.tv_nsec;
}

err_t whole_file_read(const char *path, size_t max_bytes, text_t *out, why_t *why) {
    CLEANUP(close_fdp) int fd = fs_open(path, O_RDONLY, 0);
    struct stat before, after;
    if (fd < 0 || fstat(fd, &before)) return why_errno(why, errno, "%s", path);
    const err_t err = fs_read_fd(fd, path, max_bytes, out, why);
    if (err) return err;
    if (has_writer(fd) || fstat(fd, &after) || !is_unchanged(&before, &after))
        return why_set(why, ERR_UNAVAILABLE,
                       "%s is still being written; it is read when its writer has closed it", path);
    return ERR_OK;
}
