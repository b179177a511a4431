#include "actors/kubelet/volumes/user_disk.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/hash.h"
#include "runtime/io/disk_health.h"
#include <sys/stat.h>

static char *mark_of(const char *data_dir, const char *folder) {
    return str_printf("%s/" USER_DISKS_FOLDER "/%016llx", data_dir,
                      (unsigned long long)hash_fnv64a(folder, strlen(folder)));
}

err_t user_disk_guard(const char *data_dir, const char *folder, why_t *why) {
    CLEANUP(free_charp) char *mark = mark_of(data_dir, folder);
    return needed_disks_guard(folder, mark, why);
}

err_t user_disk_check(const char *data_dir, const Node__UserDisk *disk, why_t *why) {
    CLEANUP(free_charp) char *mark = mark_of(data_dir, disk->path);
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
