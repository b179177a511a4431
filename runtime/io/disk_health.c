#include "runtime/io/disk_health.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>

// Before Linux 6.15 an ext4 that has stopped is only "ro", like one that was mounted so.
bool disk_has_stopped(dev_t device) {
    CLEANUP(free_charp)
    char *link = str_printf("/sys/dev/block/%u:%u", major(device), minor(device));
    CLEANUP(free_charp) char *real = realpath(link, NULL);
    if (!real) return false;
    CLEANUP(free_charp) char *path = str_printf("/proc/fs/ext4%s/options", strrchr(real, '/'));
    char options[2048] = "";
    (void)fs_read_start(path, options, sizeof options);
    CLEANUP(free_charp) char *count = str_printf("/sys/fs/ext4%s/errors_count", strrchr(real, '/'));
    return strstr(options, "\nemergency_ro\n") || strstr(options, "\nshutdown\n") ||
           (has_prefix(options, "ro\n") && fs_number_after(count, ""));
}

bool disk_refuses_writes(const char *folder) {
    struct stat st;
    struct statvfs disk;
    if (stat(folder, &st) || statvfs(folder, &disk)) return errno == EIO;
    return disk.f_flag & ST_RDONLY || disk_has_stopped(st.st_dev);
}

bool disk_is_remote(const char *folder) {
    static const uint32_t remote[] = {NFS_SUPER_MAGIC, CIFS_SUPER_MAGIC, SMB2_SUPER_MAGIC,
                                      CEPH_SUPER_MAGIC, FUSE_SUPER_MAGIC};
    struct statfs disk;
    if (statfs(folder, &disk)) return false;
    for (size_t i = 0; i < sizeof remote / sizeof *remote; i++)
        if ((uint32_t)disk.f_type == remote[i]) return true;
    return false;
}
