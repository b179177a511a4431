#include "actors/steps/upgrade/upgrade_prepare.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/vars.h"
#include "actors/steps/backup/backup_file.h"
#include "actors/steps/upgrade/installed_release.h"
#include "actors/steps/upgrade/upgrade_check.h"
#include "runtime/base/fs.h"
#include "runtime/base/version.h"

static err_t save_objects(arena_t *arena, const store_ops_t *ops, why_t *why) {
    const char *folder = arena_printf(arena, "%s/" BACKUP_FOLDER, ops->vars.data), *note = "";
    const char *path = arena_printf(arena, "%s/before-" TROUPE_VERSION ".backup", folder);
    err_t err = fs_make_dirs(folder, 0700, why);
    if (!err) err = backup_file_write_named(arena, ops, path, true, &note, why);
    if (err) return why_wrap(why, err, "the backup before the upgrade has failed");
    puts(note);
    return ERR_OK;
}

static err_t prepare_machine(arena_t *arena, const store_ops_t *ops, const char *topology_file,
                             bool is_running, why_t *why) {
    text_t warnings = {.arena = arena};
    topology_t topology;
    err_t err = upgrade_check_start(arena, &ops->vars, &warnings, why);
    if (err) fputs(text_str(&warnings), stdout);
    if (!err) err = topology_load(arena, topology_file, &ops->vars, &topology, why);
    if (err) return err;
    if (!role_is_in(&topology, "store")) return upgrade_check_worker(&topology, arena, why);
    return is_running && role_is_in(&topology, "apiserver") ? save_objects(arena, ops, why)
                                                            : ERR_OK;
}

err_t upgrade_prepare(arena_t *arena, const store_ops_t *ops, why_t *why) {
    const char *mark = arena_printf(arena, "%s/" LAST_START_DEFAULTS_FILE, ops->vars.data);
    last_start_t last;
    pid_t pid;
    if (last_start_load(arena, ops->vars.data, &last, nullptr) || !last.topology) return ERR_OK;
    const bool is_running = !lock_holder(vars_pid_file(arena, &ops->vars), &pid, nullptr);
    if (is_running ? streq(installed_release(arena, &ops->vars), TROUPE_VERSION)
                   : !fs_is_missing(mark))
        return ERR_OK;
    const err_t err = prepare_machine(arena, ops, last.topology, is_running, why);
    return err ? why_wrap(why, err, "nothing was changed") : ERR_OK;
}
