#include "actors/kubelet/volumes/volume_image.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/mounts.h"
#include "runtime/base/fs.h"
#include <fcntl.h>
#include <linux/loop.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

// Only a link can be read as one, so this does not touch a mount that hangs.
err_t volume_image_check_links(const char *folder, why_t *why) {
    static const char *const names[] = {VOLUME_IMAGE, VOLUME_IMAGE ".new", SIZED_VOLUME_MOUNT};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, names[i]);
        char first;
        if (readlink(path, &first, 1) >= 0)
            return why_set(why, ERR_INVALID,
                           "%s is a link, so the folder is not used as a sized volume. It may have "
                           "the files of a claim of the class local-path",
                           path);
    }
    return ERR_OK;
}

const char *volume_image_device(arena_t *arena, const char *mount) {
    struct stat st;
    if (stat(mount, &st)) return "";
    char *real CLEANUP(free_charp) =
        realpath(arena_printf(arena, "/sys/dev/block/%u:%u", major(st.st_dev), minor(st.st_dev)),
                 NULL);
    return real ? arena_printf(arena, "/dev%s", strrchr(real, '/')) : "";
}

bool volume_image_is_other(const char *folder) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *mount = arena_printf(&arena, "%s/" SIZED_VOLUME_MOUNT, folder);
    struct loop_info64 info;
    struct stat st;
    if (!mounts_has(mount) || stat(arena_printf(&arena, "%s/" VOLUME_IMAGE, folder), &st))
        return false;
    CLEANUP(close_fdp) int loop = open(volume_image_device(&arena, mount), O_RDONLY | O_CLOEXEC);
    return loop >= 0 && !ioctl(loop, LOOP_GET_STATUS64, &info) && info.lo_inode != st.st_ino;
}

err_t volume_image_check(const char *folder, const volume_loops_t *loops, why_t *why) {
    CLEANUP(free_charp) char *image = str_printf("%s/" VOLUME_IMAGE, folder);
    const bool is_replaced =
        volume_image_is_other(folder) || volume_loops_have_deleted(loops, strrchr(folder, '/') + 1);
    if (!is_replaced || fs_is_missing(image)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s was replaced while it was mounted, so what its pods write is lost when they "
                   "end. Copy the newer data out of a pod, and then start its pods anew",
                   image);
}
