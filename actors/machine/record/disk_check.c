// disk_check - checks that the disks of a machine's folders are mounted. It has those checks of
// data_record.h.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/outer_record.h"
#include "runtime/base/fs.h"
#include "runtime/format/shell_word.h"
#include "runtime/io/path_probe.h"
#include "store/folder_link.h"
#include "store/offline.h"

static needed_disks_t kept_disks(const record_files_t *r) {
    return needed_disks_parse(r->arena, record_read_text(r->arena, r->kept));
}

static err_t check_listed(arena_t *arena, const char *folder, why_t *why) {
    const err_t err = needed_disks_check_listed("/etc/fstab", folder, why);
    return err ? err
               : needed_disks_check_listed("/etc/fstab", folder_link_follow(arena, folder), why);
}

// A folder of volumes that hangs does not hold up the start.
static err_t check_listed_volumes(arena_t *arena, const char *data, why_t *why) {
    const char *volumes = arena_printf(arena, "%s/" VOLUMES_FOLDER, data);
    return path_probe(volumes, NULL) ? ERR_OK : check_listed(arena, volumes, why);
}

// Troupe does not make the target of a link: it might lie below the mount point of a late disk.
static err_t check_link(arena_t *arena, const char *folder, why_t *why) {
    const char *target = folder_link_follow(arena, folder);
    if (streq(target, folder) || !fs_is_missing(target)) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND,
                   "%s is a link to a missing folder. Is its disk mounted? If that folder is lost "
                   "or new: sudo mkdir -p %s",
                   folder, shell_word(arena, target));
}

// Checks the recorded disks of the folders whose names end with `suffix`.
static err_t check_recorded(const record_files_t *r, const char *suffix, why_t *why) {
    const err_t err = needed_disks_check(kept_disks(r), suffix, true, why);
    return err ? err : needed_disks_check(r->is.disks, suffix, true, why);
}

// A folder that lacks its files may be on a disk that no record has: the installation is new, each
// boot makes the root anew, or the folder was moved. /etc/fstab does not count for other folders,
// since it may have an unused line.
static err_t check_unrecorded(const record_files_t *r, why_t *why) {
    err_t err = ERR_OK;
    if (fs_is_missing(r->path)) err = check_listed(r->arena, r->vars->config, why);
    if (!err && fs_is_missing(r->copy)) err = check_listed(r->arena, r->data, why);
    if (!err && (fs_is_missing(r->copy) || run_counts_lack_volumes(r->data, &r->is.counts)))
        err = check_listed_volumes(r->arena, r->data, why);
    for (size_t i = 0; !err && i < r->is.stores_len; i++)
        if (!offline_has_log(r->is.stores[i].dir))
            err = check_listed(r->arena, r->is.stores[i].dir, why);
    return err ? err : check_link(r->arena, r->data, why);
}

err_t data_record_check_disks(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    err_t err = check_recorded(&r, "", why);
    if (!err) err = outer_record_check(&r, why);
    return err ? err : check_unrecorded(&r, why);
}

err_t data_record_check_places(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *config = record_plain_path(&arena, vars->config);
    const char *data = record_plain_path(&arena, vars->data);
    err_t err = check_listed(&arena, config, why);
    if (!err) err = check_listed(&arena, data, why);
    if (!err) err = check_listed(&arena, arena_printf(&arena, "%s/store", data), why);
    if (!err) err = check_listed_volumes(&arena, data, why);
    if (!err) err = check_link(&arena, config, why);
    return err ? err : check_link(&arena, data, why);
}

err_t data_record_check_volume_disk(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    return check_recorded(&r, "/" VOLUMES_FOLDER, why);
}

const char *data_record_find_unmounted(arena_t *arena, const topology_vars_t *vars) {
    const record_files_t r = record_files_load(arena, vars);
    const needed_disk_t *outer = outer_record_find_missing(&r);
    if (outer) return outer->folder;
    const char *kept = needed_disks_find_missing(kept_disks(&r));
    return kept ? kept : needed_disks_find_missing(r.is.disks);
}
