#include "actors/kubelet/devices/device_sockets.h"
#include "runtime/base/check.h"
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

void device_sockets_remove(const char *folder) {
    DIR *dir = opendir(folder);
    struct stat st;
    if (!dir) return;
    for (const struct dirent *entry; (entry = readdir(dir));)
        if (!fstatat(dirfd(dir), entry->d_name, &st, AT_SYMLINK_NOFOLLOW) && S_ISSOCK(st.st_mode))
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
    closedir(dir);
}

void device_sockets_reset(const char *root_dir) {
    static const char *const names[] = {DEVICE_PLUGINS_FOLDER, POD_RESOURCES_FOLDER};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        char *folder CLEANUP(free_charp) = str_printf("%s/%s", root_dir, names[i]);
        device_sockets_remove(folder);
        (void)rmdir(folder);
    }
}
