#include "runtime/io/disk_reserve.h"
#include "runtime/base/text.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum {
    FILES = 32,
    FILE_BYTES = 512 << 10,
    PART_FILES = 4,
    ROOM_BYTES = 2 << 20,
    PLENTY_BYTES = 96 << 20, // more than this reserve and the store's together
    PLENTY_INODES = 4 * FILES,
};

static bool has_plenty(const char *folder) {
    struct statvfs disk;
    return statvfs(folder, &disk) == 0 && disk.f_bavail * disk.f_frsize >= PLENTY_BYTES &&
           (!disk.f_files || disk.f_ffree >= PLENTY_INODES);
}

// The file system's own figures do not show how much root can still write.
err_t disk_check_room(const char *folder, why_t *why) {
    if (has_plenty(folder)) return ERR_OK;
    CLEANUP(close_fdp) int fd = open(folder, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    if ((fd >= 0 && fallocate(fd, 0, 0, ROOM_BYTES) == 0) || (errno != ENOSPC && errno != EDQUOT))
        return ERR_OK;
    return why_set(why, ERR_DISK_FULL,
                   "the disk of %s is full; delete other files on it, or enlarge it", folder);
}

static char *file_path(const char *data_dir, int number) {
    return str_printf("%s/reserve/%d", data_dir, number);
}

// Files are given back from the first on, and created from the last on.
void disk_reserve_fill(const char *data_dir) {
    CLEANUP(free_charp) char *first = file_path(data_dir, 0);
    if (access(first, F_OK) == 0 || !has_plenty(data_dir)) return;
    CLEANUP(free_charp) char *folder = str_printf("%s/reserve", data_dir);
    if (mkdir(folder, 0700) && errno != EEXIST) return;
    for (int i = FILES - 1; i >= 0; i--) {
        CLEANUP(free_charp) char *path = file_path(data_dir, i);
        CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
        if (fd < 0 || posix_fallocate(fd, 0, FILE_BYTES)) return;
    }
}

static void give_back(const char *data_dir, int count, int end) {
    if (!disk_check_room(data_dir, NULL)) return;
    for (int i = 0; i < end && count > 0; i++) {
        CLEANUP(free_charp) char *path = file_path(data_dir, i);
        count -= unlink(path) == 0;
    }
    // Some file systems reuse blocks only after their journal is committed.
    CLEANUP(close_fdp) int fd = open(data_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) (void)fsync(fd);
}

void disk_reserve_give_part(const char *data_dir) { give_back(data_dir, PART_FILES, FILES / 2); }

void disk_reserve_give_all(const char *data_dir) { give_back(data_dir, FILES, FILES); }
