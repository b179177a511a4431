#include "runtime/io/disk_health.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>

// From Linux 6.15 on, an ext4 that has stopped shows that only in its options.
static bool has_ext4_stopped(dev_t device) {
    CLEANUP(free_charp)
    char *link = str_printf("/sys/dev/block/%u:%u", major(device), minor(device));
    CLEANUP(free_charp) char *real = realpath(link, NULL);
    if (!real) return false;
    CLEANUP(free_charp) char *path = str_printf("/proc/fs/ext4%s/options", strrchr(real, '/'));
    char options[2048] = "";
    (void)fs_read_start(path, options, sizeof options);
    return strstr(options, "\nemergency_ro\n") || strstr(options, "\nshutdown\n");
}

bool disk_refuses_writes(const char *folder) {
    struct stat st;
    struct statvfs disk;
    if (stat(folder, &st) || statvfs(folder, &disk)) return errno == EIO;
    return disk.f_flag & ST_RDONLY || has_ext4_stopped(st.st_dev);
}
