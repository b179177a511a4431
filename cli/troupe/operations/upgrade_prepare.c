#include "cli/troupe/operations/upgrade_prepare.h"
#include "cli/troupe/backup/backup_folder.h"
#include "cli/troupe/operations/backup_file.h"
#include "cli/troupe/topology/last_start.h"
#include "cli/troupe/topology/lock.h"
#include "cli/troupe/topology/role.h"
#include "cli/troupe/topology/vars.h"
#include "cli/troupe/upgrade/upgrade_check.h"
#include "runtime/base/fs.h"
#include "runtime/base/version.h"
#include "runtime/linux/program.h"

// The file of the running program may have been replaced, but the kernel still has it.
static bool runs_other_release(arena_t *arena, const topology_vars_t *vars) {
    text_t answer = {.arena = arena};
    pid_t pid;
    if (lock_holder(vars_pid_file(arena, vars), &pid, nullptr)) return false;
    const char *const ask[] = {arena_printf(arena, "/proc/%d/exe", pid), "version", nullptr};
    (void)program_run(ask, nullptr, &answer, nullptr);
    return !has_prefix(text_str(&answer), "troupe " TROUPE_VERSION "\n");
}

static bool is_master(arena_t *arena, const topology_vars_t *vars) {
    last_start_t last;
    topology_t topology;
    return !last_start_load(arena, vars->data, &last, nullptr) && last.topology &&
           !topology_load(arena, last.topology, vars, &topology, nullptr) &&
           role_is_in(&topology, "apiserver");
}

static err_t save_objects(arena_t *arena, const store_ops_t *ops, why_t *why) {
    const char *folder = arena_printf(arena, "%s/" BACKUP_FOLDER, ops->vars.data), *note = "";
    const char *path = arena_printf(arena, "%s/before-" TROUPE_VERSION ".backup", folder);
    err_t err = fs_make_dirs(folder, 0700, why);
    if (!err) err = backup_file_write_named(arena, ops, path, true, &note, why);
    if (err) return why_wrap(why, err, "the backup before the upgrade has failed");
    puts(note);
    return ERR_OK;
}

err_t upgrade_prepare(arena_t *arena, const store_ops_t *ops, why_t *why) {
    text_t warnings = {.arena = arena};
    if (!runs_other_release(arena, &ops->vars)) return ERR_OK;
    err_t err = upgrade_check_start(arena, &ops->vars, &warnings, why);
    if (!err && is_master(arena, &ops->vars)) err = save_objects(arena, ops, why);
    return err ? why_wrap(why, err, "nothing was changed") : ERR_OK;
}
