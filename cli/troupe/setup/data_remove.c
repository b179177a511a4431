#include "cli/troupe/setup/data_remove.h"
#include "cli/troupe/backup/backup_config.h"
#include "runtime/base/text.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <unistd.h>

enum { FILES_OPEN_MAX = 32 };

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *at) {
    return remove(path) < 0 && errno != ENOENT ? -1 : 0;
}

static int remove_tree(const char *path) {
    return nftw(path, remove_one, FILES_OPEN_MAX, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}

void data_remove_logs(const char *data, const char *logs) {
    DIR *dir = opendir(logs);
    for (const struct dirent *f; dir && (f = readdir(dir));) {
        const char *uid = strrchr(f->d_name, '_');
        CLEANUP(free_charp) char *pod = str_printf("%s/pods/%s", data, uid ? uid + 1 : "");
        CLEANUP(free_charp) char *path = str_printf("%s/%s", logs, f->d_name);
        if (uid && uid[1] && access(pod, F_OK) == 0) (void)remove_tree(path);
    }
    if (dir) closedir(dir);
    rmdir(logs); // if it is empty now
}

err_t data_remove(const char *data, why_t *why) {
    DIR *dir = opendir(data);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "open %s", data);
    err_t err = ERR_OK;
    for (const struct dirent *f; !err && (f = readdir(dir));) {
        if (streq(f->d_name, ".") || streq(f->d_name, "..") || streq(f->d_name, "images")) continue;
        if (streq(f->d_name, DATA_VOLUMES) || streq(f->d_name, BACKUP_FOLDER)) {
            (void)unlinkat(dirfd(dir), f->d_name, AT_REMOVEDIR); // if it is empty
            continue;
        }
        CLEANUP(free_charp) char *path = str_printf("%s/%s", data, f->d_name);
        if (remove_tree(path) < 0) err = why_errno(why, errno, "delete %s", path);
    }
    closedir(dir);
    return err;
}

static bool is_volume(const struct dirent *f) {
    return f->d_name[0] != '.' && !streq(f->d_name, "lost+found");
}

size_t data_count_volumes(const char *data) {
    CLEANUP(free_charp) char *volumes = str_printf("%s/" DATA_VOLUMES, data);
    DIR *dir = opendir(volumes);
    size_t count = 0;
    for (const struct dirent *f; dir && (f = readdir(dir));) count += is_volume(f);
    if (dir) closedir(dir);
    return count;
}

err_t data_remove_volumes(const char *data, why_t *why) {
    CLEANUP(free_charp) char *volumes = str_printf("%s/" DATA_VOLUMES, data);
    DIR *dir = opendir(volumes);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "open %s", volumes);
    err_t err = ERR_OK;
    for (const struct dirent *f; !err && (f = readdir(dir));) {
        CLEANUP(free_charp) char *path = str_printf("%s/%s", volumes, f->d_name);
        if (is_volume(f) && remove_tree(path) < 0) err = why_errno(why, errno, "delete %s", path);
    }
    closedir(dir);
    rmdir(volumes); // unless it is a file system of its own
    return err;
}
