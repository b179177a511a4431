#include "actors/machine/record/data_choice.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/machine/record/data_record.h"
#include "actors/store/disk_actor.h"
#include "runtime/base/fs.h"
#include "runtime/format/shell_word.h"
#include <dirent.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

static bool has_entry(const char *data, const char *name) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", data, name);
    return !access(path, F_OK);
}

static bool has_own_file(const char *data) {
    static const char *const traces[] = {
        "containerd.toml",           "in-use",      "last-start.yaml", "store/log",
        ("store/" DISK_REJOIN_MARK), "troupe.lock", "troupe.log",      "unfinished"};
    for (size_t i = 0; i < LENGTH_OF(traces); i++)
        if (has_entry(data, traces[i])) return true;
    return false;
}

// Other programs have a pki/ca.crt, too, so that file allows a start but no deletion.
static bool was_used(const char *data) {
    return has_own_file(data) || has_entry(data, "pki/ca.crt");
}

// `pattern` is one of fnmatch(3) with FNM_EXTMATCH. Hidden entries and lost+found do not count.
static bool has_other_than(const char *data, const char *below, const char *pattern) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", data, below);
    DIR *dir = opendir(path);
    bool has_other = false;
    for (const struct dirent *e; dir && !has_other && (e = readdir(dir));)
        has_other = *e->d_name != '.' && !streq(e->d_name, "lost+found") &&
                    fnmatch(pattern, e->d_name, FNM_EXTMATCH);
    if (dir) closedir(dir);
    return has_other;
}

// A reset deletes folders with these names (data_remove.h). Returns one that has files, or NULL.
static const char *find_filled(const char *data) {
    static const char *const common[] = {"cni", "containerd", "mounts",   "opt",
                                         "pki", "pods",       "registry", "store"};
    for (size_t i = 0; i < LENGTH_OF(common); i++)
        if (has_other_than(data, common[i], "")) return common[i];
    return NULL;
}

// An earlier reset may have kept volumes.
static bool has_foreign_volumes(const char *data) {
    return has_other_than(data, "volumes", "pvc-*");
}

static err_t check_unshared(const char *data, why_t *why) {
    if (was_used(data)) return ERR_OK;
    const char *filled = has_foreign_volumes(data) ? "volumes" : find_filled(data);
    if (!filled) return ERR_OK;
    return why_set(why, ERR_EXISTS,
                   "%s/%s has files. Troupe needs a folder of that name, and `troupe reset` would "
                   "delete them. Use `--data %s/troupe`, or empty the folder if they are left from "
                   "an earlier cluster",
                   data, filled, data);
}

err_t data_choice_check_deletion(const topology_vars_t *vars, bool of_data, bool of_volumes,
                                 why_t *why) {
    const char *data = vars->data;
    if (has_own_file(data) || data_record_is_in_config(vars)) return ERR_OK;
    const char *filled = of_data ? find_filled(data) : NULL;
    if (of_data && has_other_than(data, "import", "")) filled = "import";
    if (of_volumes && has_foreign_volumes(data) && !has_entry(data, "volumes/" VOLUME_RECORDS))
        filled = "volumes";
    if (!filled) return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "%s is no data folder of Troupe, so the files in %s/%s may be another program's. "
        "Nothing was changed. Correct --data, or delete them yourself",
        data, data, filled);
}

static err_t refuse(const char *data, const char *other, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    return why_set(why, ERR_CONFLICT,
                   "this machine has its data in %s, not in %s. Type the command with `--data %s`. "
                   "To go on without those data: sudo troupe accept loss %s --data %s",
                   other, data, other, shell_word(&arena, other), shell_word(&arena, data));
}

static bool is_default(arena_t *arena, const topology_vars_t *vars) {
    return streq(vars->data, vars_data(arena, &(topology_vars_t){0}));
}

err_t data_choice_check_outdated(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *record, *later = data_record_find_later(&arena, vars, &record);
    return later ? refuse(vars->data, later, why) : ERR_OK;
}

err_t data_choice_check_copy(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *record, *later = data_record_find_later(&arena, vars, &record);
    if (later && !data_record_exists(vars) && has_entry(vars->data, "last-start.yaml") &&
        has_entry(later, "store/log") && !has_entry(vars->data, "store/log") &&
        data_record_shares_run(&arena, record, vars))
        return why_wrap(why, refuse(vars->data, later, why), "the folder lacks its store");
    if (!later || !data_record_is_copy(vars, later)) return ERR_OK;
    return why_wrap(why, refuse(vars->data, later, why), "the folder is an outdated copy");
}

err_t data_choice_check(const topology_vars_t *vars, bool is_in_use, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    bool is_doubtful = is_in_use || is_default(&arena, vars);
    if (data_record_exists(vars))
        return is_doubtful ? data_choice_check_outdated(vars, why) : ERR_OK;
    const char *record, *other = data_record_find_later(&arena, vars, &record);
    if (!other) other = data_record_find_other(&arena, vars, &record);
    return other && is_doubtful ? refuse(vars->data, other, why) : check_unshared(vars->data, why);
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
    return rival ? refuse(vars->data, rival, why) : ERR_OK;
}

static const char *notice_of_sharing(arena_t *arena, const char *data) {
    struct stat st;
    if (stat(data, &st) || !(st.st_mode & (S_IRWXG | S_IRWXO)) || st.st_mode & S_ISVTX ||
        was_used(data) || !has_other_than(data, "", "@(images|manifests|backups|volumes)"))
        return NULL;
    return arena_printf(arena,
                        "%s has other files, and gets the mode 0700: other users lose their access "
                        "to them. To avoid that, use `--data %s/troupe`, and type: chmod %o %s",
                        data, data, st.st_mode & ALLPERMS, data);
}

const char *data_choice_notice(arena_t *arena, const topology_vars_t *vars) {
    if (data_record_exists(vars) || has_entry(vars->data, "last-start.yaml")) return NULL;
    const char *record, *rival = find_rival(arena, vars, &record);
    if (!rival) return notice_of_sharing(arena, vars->data);
    return arena_printf(arena,
                        "%s is new: Troupe starts without the data in %s. To go back to them: "
                        "`troupe down`, then start with `--data %s`",
                        vars->data, rival, rival);
}

void data_choice_follow(arena_t *arena, topology_vars_t *vars) {
    const topology_vars_t folders = {.data = vars_data(arena, vars),
                                     .config = vars_config(arena, vars)};
    if (vars->data) return;
    const char *record, *later = data_record_find_later(arena, &folders, &record);
    if (later && (!vars->run || data_record_shares_run(arena, record, vars))) vars->data = later;
}
