#include "actors/machine/accept/accept_loss.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/user_disk.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/machine/accept/accept_state.h"
#include "actors/machine/backup/backup_files.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/membership/key_files.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/record_files.h"
#include "actors/machine/topology/last_start.h"
#include "actors/store/disk_actor.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "store/aside_keys.h"
#include "store/damage.h"
#include "store/folder_link.h"
#include "store/lineage.h"
#include "store/offline.h"
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *path;
    const char *store; // behind its link
} accepted_loss_t;

// Each returns ERR_NOT_FOUND, and changes nothing, if the path is not of its kind.
typedef err_t loss_fn(const accepted_loss_t *l, why_t *why);

// `pattern` is one of fnmatch(3) for the rest of the path.
static bool is_at(const accepted_loss_t *l, const char *start, const char *pattern) {
    const char *plain = record_plain_path(l->arena, start);
    return has_prefix(l->path, plain) && !fnmatch(pattern, l->path + strlen(plain), FNM_PATHNAME);
}

// ---- a disk -------------------------------------------------------------------------------------
// These files guard single folders (needed_disks.h).
static const struct {
    const char *folder, *pattern;
} disk_marks[] = {
    {"", BACKUP_DISK_FILE},
    {"", MANIFEST_DISK_FILE},
    {"/pods", ".static-*.disk"},
    {"/" USER_DISKS_FOLDER, "*"},
    {"/" VOLUMES_FOLDER "/" VOLUME_RECORDS, ".*.disk"},
};

static err_t lose_disk(const accepted_loss_t *l, why_t *why) {
    err_t result = data_record_give_up_disk(l->vars, l->path, why);
    for (size_t i = 0; i < LENGTH_OF(disk_marks) && (!result || result == ERR_NOT_FOUND); i++) {
        const char *dir = arena_printf(l->arena, "%s%s", l->vars->data, disk_marks[i].folder);
        const char **names = NULL;
        size_t len = 0;
        (void)!files_list(files_real(), dir, l->arena, &names, &len, NULL);
        for (size_t k = 0; k < len; k++) {
            if (fnmatch(disk_marks[i].pattern, names[k], 0)) continue;
            const err_t err =
                needed_disks_give_up(arena_printf(l->arena, "%s/%s", dir, names[k]), l->path, why);
            if (err && err != ERR_NOT_FOUND) return err;
            if (!err) result = ERR_OK;
        }
    }
    if (!result) printf("Troupe no longer waits for a disk at %s.\n", l->path);
    return result;
}

// ---- a folder -----------------------------------------------------------------------------------
// Without its record, a master that has lost its store would found a new cluster.
static err_t lose_data_folder(const accepted_loss_t *l, why_t *why) {
    topology_vars_t lost = *l->vars;
    lost.data = l->path;
    if (is_at(l, l->vars->data, "") && data_record_find_cause(&lost) != START_CAUSE_DATA_MISSING)
        return data_record_check_stopped(&lost, why) ? ERR_CONFLICT : ERR_NOT_FOUND;
    const err_t err = data_record_give_up(&lost, why);
    if (!err) printf("This machine goes on without the data that it had in %s.\n", l->path);
    return err;
}

static err_t lose_manifests(const accepted_loss_t *l, why_t *why) {
    const char *list = arena_printf(l->arena, "%s/" MANIFEST_OWN_LIST, l->vars->data);
    if (!is_at(l, l->vars->config, "/" MANIFEST_FOLDER) || !fs_is_missing(l->path))
        return ERR_NOT_FOUND;
    if (unlink(list)) return why_errno(why, errno, "remove %s", list);
    puts("The objects of those manifests stay in the cluster.");
    return ERR_OK;
}

static err_t lose_damaged_store(const accepted_loss_t *l, why_t *why) {
    if (!is_at(l, l->store, ".before-*") || !damage_read(l->path, NULL)) return ERR_NOT_FOUND;
    if (!offline_has_log(l->store) || damage_read(l->store, NULL) ||
        !fs_is_missing(arena_printf(l->arena, "%s/" DISK_REJOIN_MARK, l->store)))
        return why_set(why, ERR_CONFLICT, "%s stays until %s has all data from the other masters",
                       l->path, l->store);
    const char *keys = aside_keys_path(l->arena, l->vars->data, l->path);
    err_t err = tree_remove(l->path, TREE_MOUNTS_STAY, why);
    if (!err) printf("%s is deleted.\n", l->path);
    if (!err && !fs_is_missing(keys)) err = tree_remove(keys, TREE_MOUNTS_STAY, why);
    return err;
}

// ---- the data of a volume -----------------------------------------------------------------------
// No link is followed, since pods may have written beside the folder.
static err_t make_folder_for_pods(const char *path, why_t *why) {
    CLEANUP(close_fdp)
    int fd = mkdir(path, 0700) ? -1 : open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0 || fchmod(fd, 0777)) return why_errno(why, errno, "make %s", path);
    fs_sync_parent(path);
    return ERR_OK;
}

static bool is_mount_of_volume(const char *path) {
    struct stat st;
    return !lstat(path, &st) && S_ISDIR(st.st_mode) && mounts_has(path);
}

// The mount outlives the name of its file.
static bool has_user(const accepted_loss_t *l, const char *folder) {
    const char *data = arena_printf(l->arena, "%s/" SIZED_VOLUME_MOUNT "/data", folder);
    struct stat st;
    return !stat(data, &st) && volume_user_of_inode(data, st.st_ino);
}

// On another node an empty folder could later be taken for the volume's data.
static err_t check_own_volume(const accepted_loss_t *l, const char *root, const char *folder,
                              why_t *why) {
    const char *name = strrchr(folder, '/') + 1;
    if (!fs_is_missing(folder) ||
        !fs_is_missing(arena_printf(l->arena, "%s/" VOLUME_RECORDS "/%s", root, name)) ||
        !fs_is_missing(arena_printf(l->arena, VOLUME_MISSED, l->vars->data, name)))
        return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "nothing was changed: this node has no record of the volume %s. Type the command "
        "on the node that `troupe status` names",
        name);
}

// The path is the volume's folder, the file of a sized volume, or the folder in that file.
static err_t lose_volume_data(const accepted_loss_t *l, why_t *why) {
    const char *root = arena_printf(l->arena, "%s/" VOLUMES_FOLDER, l->vars->data);
    const char *above = arena_strndup(l->arena, l->path, (size_t)(strrchr(l->path, '/') - l->path));
    struct stat st;
    const bool is_missing = lstat(l->path, &st) && errno == ENOENT;
    const bool is_image = is_at(l, root, "/pvc-*/" VOLUME_IMAGE) &&
                          !volume_folders_is_plain(above) &&
                          (is_missing || (!stat(l->path, &st) && !st.st_size));
    const bool is_folder =
        is_missing &&
        (is_at(l, root, "/pvc-*") ||
         (is_at(l, root, "/pvc-*/" SIZED_VOLUME_MOUNT "/data") && is_mount_of_volume(above)));
    if (!is_image && !is_folder) return ERR_NOT_FOUND;
    if (volume_folders_check_disk(root, why)) return ERR_IO;
    if (check_own_volume(l, root, is_at(l, root, "/pvc-*") ? l->path : above, why))
        return ERR_CONFLICT;
    if (is_image && has_user(l, above))
        return why_set(why, ERR_CONFLICT,
                       "a pod still has the volume's data. Copy them out, and delete that pod");
    const char *found = arena_printf(l->arena, "%s/lost+found", above);
    if (is_folder && !is_at(l, root, "/pvc-*") && fs_has_content(found))
        return why_set(why, ERR_CONFLICT, "a repair has left the volume's files in %s", found);
    err_t err = fs_make_dirs(root, 0700, why);
    if (!err && is_image && fs_is_missing(above)) err = make_folder_for_pods(above, why);
    if (!err && is_image)
        err = fs_replace(arena_printf(l->arena, "%s/" VOLUME_START_EMPTY, above), "", 0, 0600, why);
    if (!err && is_folder) err = make_folder_for_pods(l->path, why);
    if (!err) puts("The next pod of this volume starts without its former data.");
    return err;
}

// ---- files that Troupe makes anew ---------------------------------------------------------------
static err_t set_aside(const accepted_loss_t *l, const char *path, why_t *why) {
    const char *kept = arena_printf(l->arena, "%s.given-up-%lld", path, (long long)clock_wall_ms());
    const err_t err = files_rename(files_real(), path, kept, why);
    if (!err) printf("%s is called %s now.\n", path, kept);
    return err;
}

static bool is_in_store(const accepted_loss_t *l, const char *name) {
    return is_at(l, l->store, name) ||
           is_at(l, arena_printf(l->arena, "%s/store", l->vars->data), name);
}

static err_t lose_database(const accepted_loss_t *l, why_t *why) {
    static const char *const parts[] = {"db", "db.new", "db.damaged"};
    CLEANUP(close_fdp) int lock = -1;
    if (!is_in_store(l, "/db") || !damage_read(l->store, NULL)) return ERR_NOT_FOUND;
    err_t err = accept_lock_stopped(l->arena, l->vars, &lock, why);
    if (!err && !offline_log_is_whole(l->store))
        err = why_set(why, ERR_CONFLICT,
                      "the log of %s lacks changes that only the database has. See `sudo troupe "
                      "status`",
                      l->store);
    for (size_t i = 0; !err && i < LENGTH_OF(parts); i++) {
        const char *path = arena_printf(l->arena, "%s/%s", l->store, parts[i]);
        if (!fs_is_missing(path)) err = set_aside(l, path, why);
    }
    return err;
}

static err_t lose_lineage(const accepted_loss_t *l, why_t *why) {
    CLEANUP(close_fdp) int lock = -1;
    lineage_t lineage;
    if (!is_in_store(l, "/lineage") || !lineage_read(files_real(), l->store, &lineage, NULL))
        return ERR_NOT_FOUND;
    err_t err = accept_lock_stopped(l->arena, l->vars, &lock, why);
    if (!err) err = data_record_adopt_store(l->vars, why);
    if (!err) printf("%s is written anew.\n", l->path);
    return err;
}

// The other machines accept the key that the folder of machines has.
static bool is_unfit_key(const accepted_loss_t *l) {
    char own[MACHINE_KEY_SIZE];
    known_machine_t listed;
    const char *config = is_at(l, l->vars->config, "/keys/*.cert_secret") ? l->vars->config
                         : is_at(l, l->vars->data, "/closed-master/keys/*.cert_secret")
                             ? arena_printf(l->arena, "%s/closed-master", l->vars->data)
                             : NULL;
    if (!config) return false;
    const char *file = strrchr(l->path, '/') + 1;
    const char *name = arena_strndup(l->arena, file, (size_t)(strrchr(file, '.') - file));
    key_files_public(arena_printf(l->arena, "%s/keys", config), name, own);
    return !*own ||
           machine_files_read_one(l->arena, arena_printf(l->arena, "%s/machines", config), name,
                                  &listed, NULL) ||
           !streq(own, listed.public_key);
}

static bool is_unfit_topology(const accepted_loss_t *l) {
    last_start_t last;
    why_t why;
    // A mistake in config.yaml fails a built-in topology, too.
    return is_at(l, l->vars->config, "/topology.yaml") &&
           (last_start_load(l->arena, l->vars->data, &last, NULL) ||
            !streq(or_empty(last.topology), l->path) ||
            (config_check_start(l->path, &last.vars, 0, &why) &&
             !config_check_start("@cluster-master", &last.vars, 0, &why)));
}

static bool is_damaged_settings(const accepted_loss_t *l) {
    settings_t settings = {.arena = l->arena};
    why_t why;
    return is_at(l, l->vars->data, "/" SETTINGS_SHARED_FOLDER "/" SETTINGS_SHARED_FILE) &&
           settings_load_shared(&settings, vars_settings(l->vars), &why);
}

static err_t lose_file(const accepted_loss_t *l, why_t *why) {
    const char *data = l->vars->data;
    last_start_t last;
    const bool needs_stop =
        (is_at(l, data, "/last-start.yaml") && last_start_load(l->arena, data, &last, NULL)) ||
        is_at(l, data, "/" IMPORT_FOLDER) || is_in_store(l, ".new") || is_unfit_key(l) ||
        is_damaged_settings(l);
    // A command that writes a topology may be typed while Troupe runs.
    const bool is_other =
        is_unfit_topology(l) || is_at(l, data, "/" VOLUMES_FOLDER "/" VOLUME_RECORDS "/.*.fence");
    CLEANUP(close_fdp) int lock = -1;
    if (!(needs_stop || is_other) || fs_is_missing(l->path)) return ERR_NOT_FOUND;
    const err_t err = is_other ? ERR_OK : accept_lock_stopped(l->arena, l->vars, &lock, why);
    return err ? err : set_aside(l, l->path, why);
}

err_t accept_loss(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    static loss_fn *const kinds[] = {lose_disk,          lose_data_folder, lose_manifests,
                                     lose_damaged_store, lose_database,    lose_lineage,
                                     lose_volume_data,   lose_file};
    const accepted_loss_t l = {.arena = arena,
                               .vars = vars,
                               .path = record_plain_path(arena, path),
                               .store = folder_link_follow(arena, arena_printf(arena, "%s/store",
                                                                               vars->data))};
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        const err_t err = kinds[i](&l, why);
        if (err != ERR_NOT_FOUND) return err;
    }
    return why_set(why, ERR_NOT_FOUND,
                   "nothing was changed: the Troupe of %s neither misses %s nor can do without it",
                   vars->data, l.path);
}
