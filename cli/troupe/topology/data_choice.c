#include "cli/troupe/topology/data_choice.h"
#include "actors/store/disk_actor.h"
#include "cli/troupe/topology/data_record.h"
#include "runtime/base/fs.h"
#include <unistd.h>

static bool has_entry(const char *data, const char *name, bool with_content) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", data, name);
    return with_content ? fs_has_content(path) : !access(path, F_OK);
}

// A reset deletes folders with these names (data_remove.h).
static err_t check_unshared(const char *data, why_t *why) {
    static const char *const traces[] = {
        "containerd.toml",           "in-use",      "last-start.yaml", "pki/ca.crt", "store/log",
        ("store/" DISK_REJOIN_MARK), "troupe.lock", "troupe.log",      "unfinished"};
    static const char *const common[] = {"cni", "containerd", "disks",    "mounts", "opt",
                                         "pki", "pods",       "registry", "store"};
    for (size_t i = 0; i < LENGTH_OF(traces); i++)
        if (has_entry(data, traces[i], false)) return ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(common); i++)
        if (has_entry(data, common[i], true))
            return why_set(why, ERR_EXISTS,
                           "%s/%s has files. Troupe needs a folder of that name, and `troupe "
                           "reset` would delete them. Use `--data %s/troupe`, or empty the folder "
                           "if they are left from an earlier cluster",
                           data, common[i], data);
    return ERR_OK;
}

static err_t refuse(const char *data, const char *other, const char *record, why_t *why) {
    return why_set(why, ERR_CONFLICT,
                   "this machine has its data in %s, not in %s. Type the command with `--data %s`. "
                   "To go on without those data: rm %s",
                   other, data, other, record);
}

static bool is_default(arena_t *arena, const topology_vars_t *vars) {
    return streq(vars->data, vars_data(arena, &(topology_vars_t){0}));
}

err_t data_choice_check_outdated(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *record, *later = data_record_find_later(&arena, vars, &record);
    return later ? refuse(vars->data, later, record, why) : ERR_OK;
}

err_t data_choice_check(const topology_vars_t *vars, bool is_in_use, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    bool is_doubtful = is_in_use || is_default(&arena, vars);
    if (data_record_exists(vars))
        return is_doubtful ? data_choice_check_outdated(vars, why) : ERR_OK;
    const char *record, *other = data_record_find_later(&arena, vars, &record);
    if (!other) other = data_record_find_other(&arena, vars, &record);
    return other && is_doubtful ? refuse(vars->data, other, record, why)
                                : check_unshared(vars->data, why);
}

// Returns the folder that the machine has used instead, and its record. Else NULL.
static const char *find_rival(arena_t *arena, const topology_vars_t *vars,
                              const char **ret_record) {
    const char *later = data_record_find_later(arena, vars, ret_record);
    const char *rival = later ? later : data_record_find_other(arena, vars, ret_record);
    return rival && data_record_shares_run(arena, *ret_record, vars) ? rival : NULL;
}

err_t data_choice_check_default(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *record, *rival = find_rival(&arena, vars, &record);
    return rival ? refuse(vars->data, rival, record, why) : ERR_OK;
}

const char *data_choice_notice(arena_t *arena, const topology_vars_t *vars) {
    if (data_record_exists(vars) || has_entry(vars->data, "last-start.yaml", false)) return NULL;
    const char *record, *rival = find_rival(arena, vars, &record);
    if (!rival) return NULL;
    return arena_printf(arena,
                        "%s is new: Troupe starts without the data in %s. To go back to them: "
                        "`troupe down`, then start with `--data %s`",
                        vars->data, rival, rival);
}

void data_choice_follow(arena_t *arena, topology_vars_t *vars) {
    const topology_vars_t folders = {.data = vars_data(arena, vars),
                                     .config = vars_config(arena, vars)};
    const char *record;
    if (!vars->data) vars->data = data_record_find_later(arena, &folders, &record);
}
