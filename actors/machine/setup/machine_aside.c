#include "actors/machine/setup/machine_aside.h"
#include "actors/machine/backup/backup_env.h"
#include "actors/machine/backup/backup_source.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/data_remove.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/files.h"
#include "runtime/linux/program.h"
#include "store/folder_link.h"
#include <errno.h>
#include <unistd.h>

typedef bool aside_filter_fn(const char *name);

static bool is_of_configuration(const char *name) {
    return !streq(name, BACKUP_ENV_FILE) && !streq(name, DATA_RECORD_FOLDER) &&
           !streq(name, "lost+found");
}

// A relative link would lead nowhere from the new folder, unless its target moves with it.
static err_t make_link_absolute(arena_t *arena, const char *from, const char *name,
                                aside_filter_fn *is_moved, why_t *why) {
    const char *path = arena_printf(arena, "%s/%s", from, name);
    CLEANUP(free_charp) char *top = realpath(from, NULL);
    CLEANUP(free_charp) char *target = realpath(path, NULL);
    if (!top || !target || streq(folder_link_follow(arena, path), path)) return ERR_OK;
    const char *inside = arena_printf(arena, "%s/", top);
    const char *rest = has_prefix(target, inside) ? target + strlen(inside) : NULL;
    if (rest && is_moved(arena_strndup(arena, rest, strcspn(rest, "/")))) return ERR_OK;
    const char *made = arena_printf(arena, "%s/.part-link", from);
    (void)unlink(made);
    if (symlink(target, made)) return why_errno(why, errno, "make %s", made);
    return files_rename(files_real(), made, path, why);
}

// The two folders may be on different disks, so it runs mv.
static err_t move_entries(arena_t *arena, const char *from, aside_filter_fn *is_moved,
                          const char *to, why_t *why) {
    const char **names = NULL;
    size_t len = 0;
    err_t err =
        fs_is_missing(from) ? ERR_OK : files_list(files_real(), from, arena, &names, &len, why);
    for (size_t i = 0; !err && i < len; i++) {
        if (!is_moved(names[i])) continue;
        const char *path = arena_printf(arena, "%s/%s", from, names[i]);
        text_t errors = {.arena = arena};
        err = fs_make_dirs(to, 0700, why);
        if (!err) err = make_link_absolute(arena, from, names[i], is_moved, why);
        if (!err &&
            program_run((const char *const[]){"mv", "--", path, to, NULL}, NULL, NULL, &errors))
            err = why_set(why, ERR_IO, "move %s to %s: %s", path, to, text_str(&errors));
    }
    return err;
}

// A mistyped --config-dir, or one that holds the data folder, has other files, too.
static bool has_own_config_folder(arena_t *arena, const topology_vars_t *vars) {
    CLEANUP(free_charp) char *config = realpath(vars->config, NULL);
    CLEANUP(free_charp) char *data = realpath(vars->data, NULL);
    if (!config ||
        (data && has_prefix(arena_printf(arena, "%s/", data), arena_printf(arena, "%s/", config))))
        return false;
    return streq(vars->config, vars_config(arena, &(topology_vars_t){0})) ||
           !fs_is_missing(arena_printf(arena, "%s/" DATA_RECORD_FOLDER, config));
}

err_t machine_aside_move(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    const char *aside =
        arena_printf(arena, "%s/" DATA_ASIDE "/%lld", vars->data, (long long)clock_wall_ms());
    const bool moves_config = has_own_config_folder(arena, vars);
    err_t err = move_entries(arena, vars->data, data_is_of_cluster,
                             arena_printf(arena, "%s/data", aside), why);
    if (!err && moves_config)
        err = move_entries(arena, vars->config, is_of_configuration,
                           arena_printf(arena, "%s/config", aside), why);
    if (err) return err;
    if (!fs_is_missing(aside)) printf("The cluster's store, keys and settings are in %s.\n", aside);
    if (!moves_config && fs_has_content(vars->config))
        printf("The files in %s stay.\n", vars->config);
    err = moves_config ? backup_source_forget(vars, why) : ERR_OK;
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}
