#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CHUNK_BYTES = 16 * 1024 };

// ---- calls with a fallback ----------------------------------------------------------------------
static fs_fallback_fn *fallback_fn;

void fs_set_fallback(fs_fallback_fn *fallback) { fallback_fn = fallback; }

static bool falls_back(int result) {
    return result < 0 && fallback_fn && (errno == ENOENT || errno == EACCES || errno == EROFS);
}

int fs_open(const char *path, int flags, mode_t mode) {
    int fd = open(path, flags | O_CLOEXEC, mode);
    if (falls_back(fd)) fd = fallback_fn(FS_CALL_OPEN, path, NULL, flags, mode);
    // A new access time is a write to the disk. Only the file's owner and root may turn it off.
    if (fd >= 0 && (flags & O_ACCMODE) == O_RDONLY) (void)fcntl(fd, F_SETFL, flags | O_NOATIME);
    return fd;
}

int fs_unlink(const char *path) {
    int result = unlink(path);
    return falls_back(result) ? fallback_fn(FS_CALL_UNLINK, path, NULL, 0, 0) : result;
}

int fs_rename(const char *from, const char *to) {
    int result = rename(from, to);
    return falls_back(result) ? fallback_fn(FS_CALL_RENAME, from, to, 0, 0) : result;
}

int fs_find(const char *path) {
    struct stat st;
    int result = lstat(path, &st);
    return falls_back(result) ? fallback_fn(FS_CALL_FIND, path, NULL, 0, 0) : result;
}

bool fs_is_missing(const char *path) { return fs_find(path) && errno == ENOENT; }

// ---- reading ------------------------------------------------------------------------------------
err_t fs_read_fd(int fd, const char *name, size_t max_bytes, text_t *out, why_t *why) {
    char chunk[CHUNK_BYTES];
    for (size_t total = 0;;) {
        ssize_t got = read(fd, chunk, sizeof chunk);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) return got ? why_errno(why, errno, "%s", name) : ERR_OK;
        if ((total += (size_t)got) > max_bytes)
            return why_set(why, ERR_TOO_LARGE, "%s: larger than %zu bytes", name, max_bytes);
        text_addn(out, chunk, (size_t)got);
        explicit_bzero(chunk, (size_t)got); // it may be a key
    }
}

err_t fs_read(const char *path, size_t max_bytes, text_t *out, why_t *why) {
    CLEANUP(close_fdp) int fd = fs_open(path, O_RDONLY, 0);
    return fd < 0 ? why_errno(why, errno, "%s", path) : fs_read_fd(fd, path, max_bytes, out, why);
}

bool fs_read_start(const char *path, char *buf, size_t size) {
    CLEANUP(close_fdp) int fd = fs_open(path, O_RDONLY | O_NONBLOCK, 0);
    ssize_t got = fd < 0 ? -1 : read(fd, buf, size - 1);
    buf[got < 0 ? 0 : got] = 0;
    return got >= 0;
}

int64_t fs_number_after(const char *path, const char *mark) {
    char text[256];
    const char *at = fs_read_start(path, text, sizeof text) ? strstr(text, mark) : NULL;
    return at ? strtoll(at + strlen(mark), NULL, 10) : 0;
}

// ---- writing ------------------------------------------------------------------------------------
static bool write_all(int fd, const char *data, size_t len) {
    for (size_t done = 0; done < len;) {
        ssize_t part = write(fd, data + done, len - done);
        if (part < 0 && errno != EINTR) return false;
        if (part > 0) done += (size_t)part;
    }
    return true;
}

static bool copy_mode(int fd, const char *from) {
    struct stat old;
    return stat(from, &old) == 0 && fchown(fd, old.st_uid, old.st_gid) == 0 &&
           fchmod(fd, old.st_mode & ACCESSPERMS) == 0;
}

// Returns the path's folder with its "/", or "./". *returned*.
static char *folder_of(const char *path) {
    const char *slash = strrchr(path, '/');
    return slash ? str_dup_n(path, (size_t)(slash - path) + 1) : str_dup("./");
}

// The file is complete already, and some file systems cannot sync a folder: errors are ignored.
void fs_sync_parent(const char *path) {
    CLEANUP(free_charp) char *folder = folder_of(path);
    CLEANUP(close_fdp) int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) fsync(fd);
}

// The temporary name is short and random. A name made from the file's own could be too long, could
// be that of another file of a volume, or could be in use by a second writer.
static err_t replace(const char *path, const void *data, size_t len, mode_t mode, bool syncs,
                     why_t *why) {
    CLEANUP(free_charp) char *folder = folder_of(path);
    CLEANUP(free_charp) char *part = str_printf("%s.part-XXXXXX", folder);
    CLEANUP(close_fdp) int fd = mkostemp(part, O_CLOEXEC);
    if (fd >= 0 && write_all(fd, data, len) &&
        (mode == FS_KEEP_MODE ? copy_mode(fd, path) : fchmod(fd, mode) == 0) &&
        (!syncs || fsync(fd) == 0) && rename(part, path) == 0) {
        if (syncs) fs_sync_parent(path);
        return ERR_OK;
    }
    err_t err = why_errno(why, errno, "write %s", path);
    if (fd >= 0) unlink(part);
    return err;
}

err_t fs_replace(const char *path, const void *data, size_t len, mode_t mode, why_t *why) {
    return replace(path, data, len, mode, true, why);
}

err_t fs_replace_unsynced(const char *path, const void *data, size_t len, mode_t mode, why_t *why) {
    return replace(path, data, len, mode, false, why);
}

err_t fs_create(const char *path, const void *data, size_t len, mode_t mode, why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (fd >= 0 && fchmod(fd, mode) == 0 && write_all(fd, data, len) && fsync(fd) == 0) {
        fs_sync_parent(path);
        return ERR_OK;
    }
    err_t err = why_errno(why, errno, "write %s", path);
    if (fd >= 0) unlink(path);
    return err;
}

err_t fs_write(const char *path, const void *data, size_t len, why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
    if (fd >= 0 && write_all(fd, data, len) && close(x_steal_fd(&fd)) == 0) return ERR_OK;
    return why_errno(why, errno, "write %s", path);
}

// ---- folders ------------------------------------------------------------------------------------
err_t fs_sync_disk(const char *path, why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    return fd < 0 || syncfs(fd) ? why_errno(why, errno, "write %s to its disk", path) : ERR_OK;
}

err_t fs_make_dirs(const char *path, mode_t mode, why_t *why) {
    CLEANUP(free_charp) char *part = str_dup(path);
    for (char *at = part; *at; at++) {
        if (*at != '/' || at == part) continue;
        *at = 0;
        if (mkdir(part, 0755) && errno != EEXIST)
            return why_errno(why, errno, "make folder %s", part);
        *at = '/';
    }
    return mkdir(path, mode) && errno != EEXIST ? why_errno(why, errno, "make folder %s", path)
                                                : ERR_OK;
}

bool fs_has_content(const char *folder) {
    DIR *dir = opendir(folder);
    bool has = false;
    for (const struct dirent *f; dir && !has && (f = readdir(dir));)
        has = f->d_name[0] != '.' && !streq(f->d_name, "lost+found");
    if (dir) closedir(dir);
    return has;
}
