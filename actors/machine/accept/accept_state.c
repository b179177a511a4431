#include "actors/machine/accept/accept_state.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/backup/backup_source.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/record_files.h"
#include "actors/machine/record/twin_mark.h"
#include "actors/machine/setup/former_keys.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/store_damage.h"
#include "actors/machine/topology/successor_file.h"
#include "actors/proxy/ingress/port_wait.h"
#include "actors/proxy/kept_ports.h"
#include "actors/store/disk_actor.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "store/aside_keys.h"
#include "store/damage.h"
#include "store/folder_link.h"
#include "store/lineage.h"
#include "store/offline.h"
#include <errno.h>
#include <unistd.h>

enum { LOCK_WAIT_MS = 2000 };

err_t accept_lock_stopped(arena_t *arena, const topology_vars_t *vars, int *ret_fd, why_t *why) {
    if (!fs_has_content(vars->data)) return ERR_OK; // the lock would make it look used
    const err_t err = lock_take(vars_lock_file(arena, vars), LOCK_WAIT_MS, ret_fd, why);
    return err == ERR_EXISTS ? why_set(why, err, "Troupe runs here. First type: sudo troupe down")
                             : err;
}

static err_t remove_mark(arena_t *arena, const char *dir, const char *name, why_t *why) {
    const char *path = arena_printf(arena, "%s/%s", dir, name);
    if (unlink(path)) return why_errno(why, errno, "remove %s", path);
    fs_sync_parent(path);
    return ERR_OK;
}

static err_t report(err_t err, const char *result) {
    if (!err) puts(result);
    return err;
}

err_t accept_data(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    const start_cause_t cause = data_record_find_cause(vars);
    if (cause != START_CAUSE_STORE_OF_OTHER && data_record_check_counts(vars, NULL))
        return report(data_record_forget_counts(vars, why),
                      "The next start uses this copy, without the later changes.");
    if (cause != START_CAUSE_STORE_OF_OTHER) return ERR_NOT_FOUND;
    const err_t err = data_record_set_keys(vars, (key_record_t){0}, why);
    return report(err ? err : data_record_adopt_store(vars, why),
                  "The next start serves the cluster that is in the data folder now.");
}

// With a new key a master would refuse the tokens and certificates of its peers.
static bool is_only_master(arena_t *arena, const topology_vars_t *vars) {
    last_start_t last;
    return !last_start_load(arena, vars->data, &last, NULL) &&
           last_start_voters(arena, &last, arena_printf(arena, "%s/store", vars->data)) <= 1 &&
           store_damage_count_machines(vars->config) <= 1;
}

err_t accept_keys(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    key_folder_t folder;
    if (data_record_check_disks(vars, why) || data_record_check_stopped(vars, why))
        return ERR_CONFLICT;
    if (!data_record_exists(vars) || data_record_is_of_worker(vars)) return ERR_NOT_FOUND;
    if (data_record_read_keys(arena, vars, &folder, why)) return ERR_CONFLICT;
    const bool lacks_values =
        folder.record.generation && !folder.own.has_keyring_file &&
        fs_is_missing(arena_printf(arena, "%s/" KEYRING_VALUES_FILE, folder.dir));
    if (key_folder_accept(&folder, is_only_master(arena, vars), why)) return ERR_CONFLICT;
    if (lacks_values)
        puts("If you have used `troupe backup --set-up`, repeat it: the keyring had its values. "
             "After the start, `sudo troupe config share` puts the settings back into it.");
    return report(data_record_set_keys(vars, folder.record, why),
                  arena_printf(arena, "The next start uses the keys that are in %s now.",
                               folder.dir));
}

// The manifests of the backup would set the former store's objects back, and delete newer ones.
static err_t set_manifests_aside(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    const char *dir = arena_printf(arena, "%s/" MANIFEST_FOLDER, vars->config);
    successor_file_t file;
    if (!successor_file_read(vars, &file) || !file.is_new_machine || file.keeps_settings ||
        fs_is_missing(dir))
        return ERR_OK;
    const char *kept = arena_printf(arena, "%s.from-backup-%lld", dir, (long long)file.kept_ms);
    return files_rename(files_real(), dir, kept, why);
}

// Other masters may count on each entry of a sound log. An earlier state of it would lose writes
// that they have acknowledged.
static err_t check_not_continued(arena_t *arena, const char *former, const char *dir, why_t *why) {
    offline_report_t then, now;
    if (damage_read(dir, NULL) ||
        !fs_is_missing(arena_printf(arena, "%s/" DISK_REJOIN_MARK, dir)) ||
        offline_look(dir, &now, NULL) || offline_look(former, &then, NULL) ||
        now.cluster_id != then.cluster_id || now.last < then.last)
        return ERR_OK;
    return store_confirm(
        &(store_ops_t){0},
        arena_printf(arena,
                     "%s is a sound and later state of the same cluster. Without it, the cluster "
                     "may LOSE CHANGES that it has confirmed.",
                     dir),
        why);
}

// An interrupted command leaves no store, and can be typed again.
static err_t put_in_place(arena_t *arena, const topology_vars_t *vars, const char *former,
                          const char *dir, why_t *why) {
    const char *kept =
        successor_file_given_up(arena, vars, &(successor_file_t){.kept_ms = clock_wall_ms()});
    err_t err = offline_check_replaceable(dir, why);
    if (!err) err = check_not_continued(arena, former, dir, why);
    if (!err) err = set_manifests_aside(arena, vars, why);
    if (!err) err = former_keys_bring_back(arena, vars, former, kept, why);
    if (!err && !fs_is_missing(dir))
        err = report(files_rename(files_real(), dir, kept, why),
                     arena_printf(arena, "The store that is given up is in %s.", kept));
    if (!err) aside_keys_copy(arena_printf(arena, "%s/store", vars->data), kept);
    return err ? err : files_rename(files_real(), former, dir, why);
}

err_t accept_store(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    const char *link = arena_printf(arena, "%s/store", vars->data);
    const char *dir = record_plain_path(arena, folder_link_follow(arena, link));
    const char *former = record_plain_path(arena, folder_link_follow(arena, path));
    successor_file_t file;
    if (data_record_check_disks(vars, why)) return ERR_CONFLICT;
    if (!streq(former, dir) && !has_prefix(former, arena_printf(arena, "%s.", dir)))
        return why_set(why, ERR_USAGE, "name %1$s, or a folder beside it, such as %1$s.before-TIME",
                       dir);
    // A restore may have begun because of the state of the present store.
    if (fs_is_missing(former) ||
        (!streq(former, dir) && !offline_has_log(former) && !successor_file_read(vars, &file)))
        return why_set(why, ERR_INVALID, "nothing was changed: %s is no store", former);
    if (streq(former, dir) && successor_file_read(vars, &file) &&
        successor_file_is_in_place(vars, &file))
        return why_set(why, ERR_CONFLICT,
                       "only the unfinished command may start %s. See `sudo troupe status`", dir);
    err_t err = streq(former, dir) ? ERR_OK : put_in_place(arena, vars, former, dir, why);
    if (!err) err = data_record_adopt_store(vars, why);
    if (!err) err = lineage_unmark_replaced(files_real(), dir, why);
    if (!err) successor_file_remove(vars);
    return report(err,
                  arena_printf(arena, "The next start uses the store that was in %s.", former));
}

err_t accept_cluster(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    if (!data_record_is_of_worker(vars)) return ERR_NOT_FOUND;
    const char *mark = arena_printf(arena, "%s/" KUBELET_OTHER_CLUSTER_FILE, vars->data);
    if (fs_is_missing(mark))
        return why_set(
            why, ERR_CONFLICT,
            "nothing was changed: this worker has not found another cluster at its masters");
    const err_t err = remove_mark(arena, vars->data, KUBELET_CLUSTER_FILE, why);
    if (!err) (void)unlink(mark);
    return report(err, "At its next start this worker ends the pods that its masters do not have.");
}

err_t accept_original(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    return report(remove_mark(arena, vars->data, TWIN_MARK, why), "This machine may start again.");
}

err_t accept_settings(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    return report(backup_source_forget(vars, why),
                  "A restore keeps the settings and manifests of this machine.");
}

err_t accept_ports(arena_t *arena, const topology_vars_t *vars, const char *path, why_t *why) {
    const err_t of_balancers = remove_mark(arena, vars->data, KEPT_PORTS_FILE, why);
    if (of_balancers && of_balancers != ERR_NOT_FOUND) return of_balancers;
    const err_t err = remove_mark(arena, vars->data, PORT_WAIT_FILE, why);
    return report(err == ERR_NOT_FOUND && !of_balancers ? ERR_OK : err,
                  "The ingress and load balancers take their ports as soon as they are free.");
}
