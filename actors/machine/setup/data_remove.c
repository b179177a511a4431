#include "actors/machine/setup/data_remove.h"
#include "actors/kubelet/images/image_marks.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/user_disk.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/machine/backup/backup_config.h"
#include "runtime/base/canary.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/mountinfo.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *const kept_folders[] = {DATA_VOLUMES, BACKUP_FOLDER, "images", USER_DISKS_FOLDER,
                                           DATA_ASIDE};

// All that any release writes into the data folder. A user's disk may hold other files, too.
static const char *const own_names[] = {
    ".part-*",
    ".replaces-a-machine",
    "announce-address",
    "audit.log*",
    "backup-disk",
    "backup-elsewhere",
    "backup-encrypted",
    "backup-failed",
    "backup-password.next",
    "backup.new",
    "closed-master",
    "cluster-uid",
    "cni",
    "containerd",
    "containerd.*",
    "devices.state",
    "defaults-0.5",
    "dns-address",
    "flags.yaml",
    "former-master",
    "former-masters",
    "had-registries",
    "images-unpacked",
    "import",
    "import.given-up-*",
    "in-use",
    "last-backup*",
    "last-run",
    "restic-cache",
    "restores",
    "last-start.yaml",
    "last-start.yaml.given-up-*",
    "manifests-applied*",
    "manifests-disk",
    "missing-volumes",
    "mounts",
    "opt",
    "other-cluster",
    "pki",
    "pki.before-*",
    "pki.given-up-*",
    "placement.yaml*",
    "pods",
    "registry",
    "reserve",
    "settings",
    "store",
    "store.before-*",
    "store.given-up-*",
    "store.new*",
    "store.old",
    "troupe.lock",
    "troupe.log*",
    "twin",
    "unfinished",
};

static bool is_own(const char *name) {
    for (size_t i = 0; i < LENGTH_OF(own_names); i++) {
        size_t len = strcspn(own_names[i], "*"); // it can only be the last character
        if (!strncmp(own_names[i], name, len) && (own_names[i][len] || !name[len])) return true;
    }
    return false;
}

bool data_is_of_cluster(const char *name) {
    static const char *const starts[] = {"closed-master", "flags.yaml", "last-start.yaml",
                                         "pki",           "settings",   "store"};
    for (size_t i = 0; i < LENGTH_OF(starts); i++)
        if (has_prefix(name, starts[i])) return is_own(name);
    return false;
}

// Returns what follows `folder` in `path`: "" or "/…". NULL: the path lies elsewhere.
static const char *rest_below(const char *path, const char *folder) {
    const char *rest = folder && path && has_prefix(path, folder) ? path + strlen(folder) : NULL;
    return rest && (!*rest || *rest == '/') ? rest : NULL;
}

// Returns the path without links; NULL: there is no such file.
static char *resolve(const char *folder, const char *name) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, name);
    return realpath(path, NULL);
}

// A kept folder may be a link to another place in the data folder.
static bool is_kept(const char *data, const char *name) {
    CLEANUP(free_charp) char *path = resolve(data, name);
    for (size_t i = 0; i < LENGTH_OF(kept_folders); i++) {
        CLEANUP(free_charp) char *kept = resolve(data, kept_folders[i]);
        if (streq(name, kept_folders[i]) || rest_below(kept, path)) return true;
    }
    return false;
}

// ---- mounts -------------------------------------------------------------------------------------
typedef struct {
    char *data, *run, *kept[LENGTH_OF(kept_folders)]; // without links; NULL: missing
    bool deletes_volumes, keeps_data, only_subpaths;
} data_folders_t;

static bool is_subpath(const char *data, const char *point) {
    for (const char *rest = point; data && (rest = strstr(rest, "/pods/")); rest++) {
        if (fnmatch("/pods/*/subpaths/*/*", rest, FNM_PATHNAME)) continue;
        CLEANUP(free_charp)
        char *pod = str_printf("%s%.*s", data, (int)(strstr(rest, "/subpaths/") - rest), rest);
        return !access(pod, F_OK);
    }
    return false;
}

// `rest` follows the folder of all volumes. Troupe mounts only the file of a sized volume in a
// volume's folder, and has other mounts in its own folders, whose names begin with a dot.
static bool is_own_mount_in_volumes(const char *rest) {
    const char *inside = strchr(rest + 1, '/');
    return inside && (rest[1] == '.' || rest_below(inside, "/" SIZED_VOLUME_MOUNT));
}

// A disk that the user has mounted for a kept folder stays, as do those of volumes that stay.
static bool must_unmount(const data_folders_t *f, const char *point) {
    if (is_subpath(f->data, point)) return true;
    if (f->only_subpaths) return false;
    for (size_t i = 0; i < LENGTH_OF(f->kept); i++) {
        if (rest_below(f->kept[i], point)) return false;
        const char *rest = rest_below(point, f->kept[i]);
        if (rest)
            return streq(kept_folders[i], DATA_VOLUMES) &&
                   (f->deletes_volumes || is_own_mount_in_volumes(rest));
    }
    const char *rest = rest_below(point, f->data);
    CLEANUP(free_charp)
    char *name = is_empty(rest) ? NULL : str_dup_n(rest + 1, strcspn(rest + 1, "/"));
    if (name && f->keeps_data && streq(rest + 1, name)) return false; // a disk, as for containerd
    return (name && is_own(name)) || !is_empty(rest_below(point, f->run));
}

// The newest mount goes first, since it may lie on an older one.
static err_t unmount_all(const data_folders_t *f, size_t *ret_count, why_t *why) {
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open(MOUNTINFO_OWN);
    if (!table.file) return why_errno(why, errno, "read " MOUNTINFO_OWN);
    VEC(char *) points = {0};
    for (mountinfo_t mount; mountinfo_next(&table, &mount);)
        if (must_unmount(f, mount.point)) vec_push(&points, str_dup(mount.point));
    err_t err = ERR_OK;
    for (size_t i = points.len; i-- > 0;) {
        if (umount2(points.at[i], MNT_DETACH | UMOUNT_NOFOLLOW) == 0)
            ++*ret_count;
        else if (errno != EINVAL && errno != ENOENT) // it went together with another one
            err = why_errno(why, errno, "unmount %s", points.at[i]);
        free(points.at[i]);
    }
    vec_done(&points);
    return err;
}

err_t data_unmount(const char *data, const char *run, data_reset_t scope, size_t *ret_count,
                   why_t *why) {
    data_folders_t f = {.data = CANARY(RESET_ENTERS_MOUNTS) ? NULL : realpath(data, NULL),
                        .run = realpath(run, NULL),
                        .deletes_volumes = scope.deletes_volumes,
                        .keeps_data = scope.keeps_data};
    for (size_t i = 0; i < LENGTH_OF(f.kept); i++) f.kept[i] = resolve(data, kept_folders[i]);
    *ret_count = 0;
    err_t err = unmount_all(&f, ret_count, why);
    for (size_t i = 0; i < LENGTH_OF(f.kept); i++) free(f.kept[i]);
    free(f.data);
    free(f.run);
    return err;
}

err_t data_unmount_subpaths(const char *data, why_t *why) {
    CLEANUP(free_charp) char *real = realpath(data, NULL);
    size_t count = 0;
    return unmount_all(&(data_folders_t){.data = real, .only_subpaths = true}, &count, why);
}

// ---- files --------------------------------------------------------------------------------------
void data_remove_logs(const char *data, const char *logs) {
    DIR *dir = opendir(logs);
    for (const struct dirent *f; dir && (f = readdir(dir));) {
        const char *uid = strrchr(f->d_name, '_');
        CLEANUP(free_charp) char *pod = str_printf("%s/pods/%s", data, uid ? uid + 1 : "");
        CLEANUP(free_charp) char *path = str_printf("%s/%s", logs, f->d_name);
        if (uid && uid[1] && access(pod, F_OK) == 0)
            (void)!tree_remove(path, TREE_MOUNTS_STAY, NULL);
    }
    if (dir) closedir(dir);
    rmdir(logs); // if it is empty now
}

// It uses only attributes that the kernel has cached, because the server of a mount may be dead.
void data_list_outside(const char *data, text_t *out) {
    CLEANUP(free_charp) char *top = realpath(data, NULL);
    DIR *dir = opendir(data);
    for (const struct dirent *f; dir && (f = readdir(dir));) {
        if (!is_own(f->d_name) || is_kept(data, f->d_name)) continue;
        CLEANUP(free_charp) char *path = str_printf("%s/%s", data, f->d_name);
        CLEANUP(free_charp) char *target = realpath(path, NULL);
        struct statx st;
        if (!target || statx(AT_FDCWD, target, AT_STATX_DONT_SYNC, STATX_TYPE, &st) ||
            !S_ISDIR(st.stx_mode))
            continue;
        if (!rest_below(target, top))
            text_addf(out, "%s was a link: its data stay in %s.\n", path, target);
        else if (st.stx_attributes & STATX_ATTR_MOUNT_ROOT)
            text_addf(out, "%s was a mount point: its data stay on that disk.\n", path);
    }
    if (dir) closedir(dir);
}

void data_list_others(const char *data, text_t *out) {
    enum { NAMED_MAX = 10 };
    size_t count = 0;
    DIR *dir = opendir(data);
    for (const struct dirent *f; dir && (f = readdir(dir));) {
        if (f->d_name[0] == '.' || streq(f->d_name, "lost+found") || is_kept(data, f->d_name))
            continue;
        if (++count <= NAMED_MAX) text_addf(out, "%s%s", count > 1 ? ", " : "", f->d_name);
    }
    if (count > NAMED_MAX) text_addf(out, " and %zu more", count - NAMED_MAX);
    if (dir) closedir(dir);
}

err_t data_remove(const char *data, why_t *why) {
    static const char last[] = "troupe.lock"; // by it a repeated reset knows the folder as Troupe's
    DIR *dir = opendir(data);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "open %s", data);
    const int folder = dirfd(dir);
    assert(folder >= 0);
    err_t err = ERR_OK;
    for (const struct dirent *f; !err && (f = readdir(dir));) {
        if (streq(f->d_name, ".") || streq(f->d_name, "..") || streq(f->d_name, last)) continue;
        if (streq(f->d_name, DATA_VOLUMES) || streq(f->d_name, BACKUP_FOLDER)) {
            (void)unlinkat(folder, f->d_name, AT_REMOVEDIR); // if it is empty
            continue;
        }
        CLEANUP(free_charp) char *path = str_printf("%s/%s", data, f->d_name);
        if (is_own(f->d_name) && !is_kept(data, f->d_name))
            err = tree_remove(path, TREE_MOUNTS_STAY, why);
        if (err && CANARY(RESET_ENTERS_MOUNTS)) err = tree_remove(path, TREE_MOUNTS_DETACH, why);
    }
    // In another cluster, this record would delete images of the same names.
    if (!err) (void)unlinkat(folder, "images/" IMAGE_REMOVALS_FILE, 0);
    if (!err) (void)unlinkat(folder, last, 0);
    closedir(dir);
    return err;
}

static bool is_volume(const struct dirent *f) {
    return f->d_name[0] != '.' && !streq(f->d_name, "lost+found");
}

static size_t count_in(const char *data, const char *folder) {
    CLEANUP(free_charp) char *volumes = str_printf("%s/%s", data, folder);
    DIR *dir = opendir(volumes);
    size_t count = 0;
    for (const struct dirent *f; dir && (f = readdir(dir));) count += is_volume(f);
    if (dir) closedir(dir);
    return count;
}

size_t data_count_volumes(const char *data) { return count_in(data, DATA_VOLUMES); }
size_t data_count_trash(const char *data) { return count_in(data, DATA_VOLUMES "/" VOLUME_TRASH); }

err_t data_remove_volumes(const char *data, why_t *why) {
    CLEANUP(free_charp) char *volumes = str_printf("%s/" DATA_VOLUMES, data);
    DIR *dir = opendir(volumes);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "open %s", volumes);
    err_t err = ERR_OK;
    for (const struct dirent *f; !err && (f = readdir(dir));) {
        CLEANUP(free_charp) char *path = str_printf("%s/%s", volumes, f->d_name);
        if (is_volume(f) || streq(f->d_name, VOLUME_TRASH) || streq(f->d_name, VOLUME_RECORDS))
            err = tree_remove(path, TREE_MOUNTS_STAY, why);
    }
    closedir(dir);
    rmdir(volumes); // unless it is a file system of its own
    return err;
}
