#include "actors/kubelet/volumes/user_disk.h"
#include "runtime/io/disk_health.h"
#include "runtime/io/needed_disks.h"
#include <sys/stat.h>

#define MARK "%s/disks/%s"

err_t user_disk_guard(const char *data_dir, const char *uid, const char *folder, why_t *why) {
    CLEANUP(free_charp) char *mark = str_printf(MARK, data_dir, uid);
    return needed_disks_guard(folder, mark, why);
}

err_t user_disk_check(const char *data_dir, const Node__UserDisk *disk, why_t *why) {
    CLEANUP(free_charp) char *mark = str_printf(MARK, data_dir, disk->uid);
    dev_t device = 0;
    struct stat st;
    err_t err = needed_disks_check_mark(mark, &device, why);
    if (has_prefix(disk->path, "/dev/") && !stat(disk->path, &st) && S_ISBLK(st.st_mode))
        device = st.st_rdev;
    if (!err && device && disk_has_stopped(device))
        err = why_set(why, ERR_IO,
                      "the disk of %s has met an error, and is read-only. Look at `dmesg`, end "
                      "the claim's pods, and check the file system",
                      disk->path);
    return err ? why_wrap(why, err, "claim %s", disk->claim) : ERR_OK;
}
