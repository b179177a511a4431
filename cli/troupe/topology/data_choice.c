#include "cli/troupe/topology/data_choice.h"
#include "actors/store/disk_actor.h"
#include "cli/troupe/topology/data_record.h"
#include <dirent.h>
#include <unistd.h>

static bool has_entry(const char *data, const char *name, bool with_content) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", data, name);
    if (!with_content) return !access(path, F_OK);
    DIR *dir = opendir(path);
    bool has = false;
    for (const struct dirent *f; dir && !has && (f = readdir(dir));)
        has = f->d_name[0] != '.' && !streq(f->d_name, "lost+found");
    if (dir) closedir(dir);
    return has;
}

// A reset deletes folders with these names (data_remove.h).
static err_t check_unshared(const char *data, why_t *why) {
    static const char *const traces[] = {
        "containerd.toml",           "in-use",      "last-start.yaml", "pki/ca.crt", "store/log",
        ("store/" DISK_REJOIN_MARK), "troupe.lock", "troupe.log",      "unfinished"};
    static const char *const common[] = {"cni", "disks", "mounts",   "opt",
                                         "pki", "pods",  "registry", "store"};
    for (size_t i = 0; i < LENGTH_OF(traces); i++)
        if (has_entry(data, traces[i], false)) return ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(common); i++)
        if (has_entry(data, common[i], true))
            return why_set(why, ERR_EXISTS,
                           "%s/%s has files that Troupe has not made. It needs a folder of that "
                           "name, and `troupe reset` would delete them. Use `--data %s/troupe`",
                           data, common[i], data);
    return ERR_OK;
}

err_t data_choice_check(const topology_vars_t *vars, bool is_in_use, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (data_record_exists(vars)) return ERR_OK;
    bool is_default = streq(vars->data, vars_data(&arena, &(topology_vars_t){0}));
    const char *record, *other = data_record_find_other(&arena, vars, &record);
    if (!other || !(is_default || is_in_use)) return check_unshared(vars->data, why);
    return why_set(why, ERR_CONFLICT,
                   "this machine has its data in %s, not in %s. Type the command with `--data %s`. "
                   "To go on without those data: rm %s",
                   other, vars->data, other, record);
}
