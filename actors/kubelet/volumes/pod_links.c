#include "actors/kubelet/volumes/pod_links.h"
#include "runtime/base/fs.h"
#include "runtime/base/text.h"
#include "runtime/io/tree_remove.h"
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#define FORMER ".former"
enum { FOLDER_MODE = 0750 };

void pod_links_put(const char *path, const char *target) {
    size_t len = is_empty(target) ? strlen(path) : (size_t)(strrchr(path, '/') - path);
    CLEANUP(free_charp) char *folder = str_dup_n(path, len);
    if (fs_make_dirs(folder, FOLDER_MODE, NULL) || is_empty(target)) return;
    // After a move of the data folder, the old link would lead to stale data.
    char old[PATH_MAX] = "";
    if (readlink(path, old, sizeof old - 1) > 0 && !streq(old, target)) (void)unlink(path);
    if (symlink(target, path) == 0 || *old) return;
    // An imported pod keeps its uid, so the former cluster's folder may be in the way.
    CLEANUP(free_charp) char *aside = str_printf("%s" FORMER, path);
    if (rmdir(path) == 0 || rename(path, aside) == 0) (void)!symlink(target, path);
}

// It reads the type from the folder, because the server of a mount in it may not answer.
static bool is_link(DIR *dir, const struct dirent *e) {
    char first;
    return e->d_type == DT_LNK ||
           (e->d_type == DT_UNKNOWN && readlinkat(dirfd(dir), e->d_name, &first, 1) > 0);
}

// Deletes the folder if it is empty or `may_delete`. What stays gets its first name again.
static void end_former(const char *path, bool may_delete) {
    CLEANUP(free_charp) char *aside = str_printf("%s" FORMER, path);
    if (may_delete) (void)!tree_remove(aside, TREE_MOUNTS_STAY, NULL);
    if (rmdir(aside)) (void)renameat2(AT_FDCWD, aside, AT_FDCWD, path, RENAME_NOREPLACE);
}

static bool remove_links_in(const char *folder, bool may_delete_former) {
    bool has_removed = false;
    DIR *dir = opendir(folder);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (!is_link(dir, e) || unlinkat(dirfd(dir), e->d_name, 0)) continue;
        CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, e->d_name);
        end_former(path, may_delete_former);
        has_removed = true;
    }
    if (dir) closedir(dir);
    return has_removed;
}

// A driver may publish a link, too. Its volume has vol_data.json until NodeUnpublishVolume is done.
static void remove_class_links(const char *plugin) {
    DIR *dir = opendir(plugin);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (e->d_name[0] == '.') continue;
        CLEANUP(free_charp) char *volume = str_printf("%s/%s", plugin, e->d_name);
        CLEANUP(free_charp) char *info = str_printf("%s/vol_data.json", volume);
        if (fs_is_missing(info) && remove_links_in(volume, false)) (void)rmdir(volume);
    }
    if (dir) closedir(dir);
}

static void remove_pod_folder(const char *folder, bool has_pod_ended) {
    static const char *const plugins[] = {"empty-dir", "local-volume", "csi"};
    if (rmdir(folder) == 0) return;
    CLEANUP(free_charp) char *volumes = str_printf("%s/volumes", folder);
    for (size_t i = 0; i < LENGTH_OF(plugins); i++) {
        CLEANUP(free_charp) char *plugin = str_printf("%s/kubernetes.io~%s", volumes, plugins[i]);
        if (streq(plugins[i], "csi"))
            remove_class_links(plugin);
        else
            (void)remove_links_in(plugin, has_pod_ended && streq(plugins[i], "empty-dir"));
        (void)rmdir(plugin);
    }
    (void)rmdir(volumes);
    (void)rmdir(folder);
}

void pod_links_remove(const char *folder) { remove_pod_folder(folder, true); }

void pod_links_remove_all(const char *data_dir, const char *root_dir) {
    CLEANUP(free_charp) char *pods = str_printf("%s/pods", data_dir);
    DIR *dir = opendir(pods);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (e->d_name[0] == '.') continue;
        CLEANUP(free_charp) char *folder = str_printf("%s/pods/%s", root_dir, e->d_name);
        remove_pod_folder(folder, false);
    }
    if (dir) closedir(dir);
}
