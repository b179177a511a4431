// The checks are in start_check.c and disk_check.c.
#include "actors/machine/record/data_record.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/machine/record/outer_record.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/canary.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/path_probe.h"
#include "store/lineage.h"
#include "store/offline.h"
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <unistd.h>

#define KEPT_HEADING "# Written by troupe reset: the next start needs these disks."

// A link to the record of the data folder that was started last. After a reset it may be a file
// that only names the folder.
static const char *last_link(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/" DATA_RECORD_FOLDER "/.last", vars->config);
}

static machine_record_t read_one(arena_t *arena, const char *path) {
    return machine_record_parse(arena, record_read_text(arena, path));
}

// ---- questions ----------------------------------------------------------------------------------
bool data_record_exists(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    return record_files_load(&arena, vars).exists;
}

bool data_record_is_in_config(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    return !access(record_files_load(&arena, vars).path, F_OK);
}

const char *data_record_node(arena_t *arena, const topology_vars_t *vars) {
    return record_files_load(arena, vars).is.node;
}

bool data_record_has(const topology_vars_t *vars, const char *node, uint64_t cluster_id) {
    CLEANUP(arena_done) arena_t arena = {0};
    const machine_record_t r = record_files_load(&arena, vars).is;
    return r.node && streq(r.node, node) && cluster_id &&
           machine_record_has_store(&r, cluster_id, NULL);
}

bool data_record_is_of_worker(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    // A reset may leave the copy of the record, but neither of these files.
    const bool is_member =
        !access(r.path, F_OK) ||
        !access(arena_printf(&arena, "%s/" KUBELET_CLUSTER_FILE, vars->data), F_OK);
    return is_member && r.is.is_readable && !r.is.stores_len && !r.is.pki;
}

err_t data_record_read_keys(arena_t *arena, const topology_vars_t *vars, key_folder_t *ret_folder,
                            why_t *why) {
    const machine_record_t r = record_files_load(arena, vars).is;
    return key_folder_read(arena, r.pki ? r.pki : arena_printf(arena, "%s/pki", vars->data),
                           &r.keys, ret_folder, why);
}

// ---- other data folders of this machine ---------------------------------------------------------
static const char *find_any(arena_t *arena, const topology_vars_t *vars, const char **ret_record) {
    const char *folder = arena_printf(arena, "%s/" DATA_RECORD_FOLDER, vars->config), *data = NULL;
    DIR *all = opendir(folder);
    for (const struct dirent *entry; all && !data && (entry = readdir(all));) {
        *ret_record = arena_printf(arena, "%s/%s", folder, entry->d_name);
        if (*entry->d_name != '.') data = read_one(arena, *ret_record).data;
    }
    if (all) closedir(all);
    return data;
}

const char *data_record_find_other(arena_t *arena, const topology_vars_t *vars,
                                   const char **ret_record) {
    bool is_recorded = data_record_exists(vars) || CANARY(START_IGNORES_RECORD);
    return is_recorded ? NULL : find_any(arena, vars, ret_record);
}

const char *data_record_find_later(arena_t *arena, const topology_vars_t *vars,
                                   const char **ret_record) {
    CLEANUP(free_charp) char *last = realpath(last_link(arena, vars), NULL);
    const char *data = last ? read_one(arena, last).data : NULL;
    if (!data) return NULL;
    CLEANUP(free_charp) char *real = realpath(data, NULL);
    CLEANUP(free_charp) char *own = realpath(vars->data, NULL);
    *ret_record = arena_strdup(arena, last);
    const bool is_own =
        streq(data, record_plain_path(arena, vars->data)) || (real && own && streq(real, own));
    return is_own ? NULL : data;
}

bool data_record_shares_run(arena_t *arena, const char *record, const topology_vars_t *vars) {
    const char *run = read_one(arena, record).run;
    return !run || streq(run, record_plain_path(arena, vars_run(arena, vars)));
}

static const char *cluster_uid(arena_t *arena, const char *data) {
    return record_read_text(arena, arena_printf(arena, "%s/" KUBELET_CLUSTER_FILE, data));
}

bool data_record_is_copy(const topology_vars_t *vars, const char *other_data) {
    CLEANUP(arena_done) arena_t arena = {0};
    const topology_vars_t other = {.data = other_data, .config = vars->config};
    const machine_record_t own = record_files_load(&arena, vars).is,
                           later = record_files_load(&arena, &other).is;
    // A copy that was never started is current until Troupe runs on the original again.
    if (!own.data && run_count_read(vars->data) >= run_count_read(other_data)) return false;
    if (!own.node || !streq(own.node, or_empty(later.node))) return false;
    for (size_t i = 0; i < own.stores_len; i++)
        if (machine_record_has_store(&later, own.stores[i].id, NULL)) return true;
    const char *uid = cluster_uid(&arena, vars->data);
    return *uid && streq(uid, cluster_uid(&arena, other_data));
}

// ---- the next record ----------------------------------------------------------------------------
static needed_disks_t next_disks(const record_files_t *r, record_stores_t stores) {
    static const char *const below[] = {"", "/pki", "/volumes", "/containerd", "/pods"};
    needed_disks_t disks = {0};
    for (size_t i = 0; i < LENGTH_OF(below); i++) {
        const char *folder = arena_printf(r->arena, "%s%s", r->data, below[i]);
        if (streq(below[i], "/" VOLUMES_FOLDER) && path_probe_link(folder))
            needed_disks_keep(r->arena, folder, r->is.disks, &disks);
        else
            needed_disks_note(r->arena, folder, r->is.disks, &disks);
    }
    for (size_t i = 0; i < stores.len; i++)
        needed_disks_note(r->arena, stores.at[i].dir, r->is.disks, &disks);
    return disks;
}

// The ids of a lineage are recorded, too: the user may go back to the cluster before a recovery.
static void add_stores(const record_files_t *r, record_stores_t stores, machine_record_t *next) {
    for (size_t i = 0; i < r->is.stores_len; i++)
        if (record_stores_have(stores, r->is.stores[i].dir) || offline_has_log(r->is.stores[i].dir))
            machine_record_add_store(r->arena, next, r->is.stores[i]);
    for (size_t i = 0; i < stores.len; i++) {
        recorded_store_t store = {.id = offline_cluster_id(stores.at[i].dir),
                                  .dir = stores.at[i].dir};
        lineage_t lineage;
        machine_record_add_store(r->arena, next, store);
        if (lineage_read(files_real(), store.dir, &lineage, NULL)) continue;
        for (size_t k = 0; k < lineage.replaces_len; k++) {
            store.id = lineage.replaces[k];
            machine_record_add_store(r->arena, next, store);
        }
    }
}

static machine_record_t next_record(const record_files_t *r, const topology_t *t) {
    const record_stores_t stores = record_stores_of(r->arena, t);
    machine_record_t next = {.data = r->data,
                             .node = r->vars->node,
                             .run = record_plain_path(r->arena, vars_run(r->arena, r->vars)),
                             .pki = record_pki_of(r->arena, t),
                             .needs = needed_files_next(r->arena, t, &r->is.needs),
                             .disks = next_disks(r, stores),
                             .counts = r->is.counts};
    key_folder_t folder;
    if (next.pki)
        next.keys = key_folder_read(r->arena, next.pki, &r->is.keys, &folder, NULL)
                        ? r->is.keys
                        : key_folder_record(&folder);
    add_stores(r, stores, &next);
    return next;
}

// ---- changes ------------------------------------------------------------------------------------
static err_t replace_if_other(arena_t *arena, const char *path, const char *text, why_t *why) {
    text_t old = {.arena = arena};
    if (!fs_read(path, RECORD_BYTES_MAX, &old, NULL) && streq(text_str(&old), text)) return ERR_OK;
    const char *dir = arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path));
    err_t err = fs_make_dirs(dir, 0755, why);
    return err ? err : fs_replace(path, text, strlen(text), 0644, why);
}

static void mark_as_last(const record_files_t *r) {
    const char *link = last_link(r->arena, r->vars), *name = strrchr(r->path, '/') + 1;
    char present[NAME_MAX + 1] = "";
    (void)!readlink(link, present, sizeof present - 1);
    if (streq(present, name)) return;
    // A cluster with a run folder of its own runs beside the usual one, and does not replace it.
    const topology_vars_t usual = {0};
    if (!access(link, F_OK) && data_record_shares_run(r->arena, link, &usual) &&
        !data_record_shares_run(r->arena, link, r->vars))
        return;
    (void)unlink(link);
    (void)!symlink(name, link);
}

void data_record_write(const topology_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, &t->vars);
    const machine_record_t next = next_record(&r, t);
    text_t text = {.arena = &arena};
    why_t why;
    machine_record_print(&next, &text);
    err_t err = replace_if_other(&arena, r.copy, text.at, &why);
    if (replace_if_other(&arena, r.path, text.at, &why) || err)
        log_warn("troupe", "%s; a missing data folder may not be noticed at the next start",
                 why.text);
    else
        (void)unlink(r.kept);
    mark_as_last(&r);
    // The first start had no record for its counts.
    if (!r.is.is_readable) data_record_count_run(&t->vars, RUN_COUNT_START);
}

void data_record_write_keys(const topology_t *t) {
    if (data_record_exists(&t->vars)) data_record_write(t);
}

void data_record_write_outer(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    outer_record_write(&r);
}

// Replaces the lines that begin with `word` by `lines`. A missing file stays missing.
static err_t replace_lines(arena_t *arena, const char *path, const char *word, const char *lines,
                           why_t *why) {
    text_t old = {.arena = arena}, out = {.arena = arena};
    if (fs_read(path, RECORD_BYTES_MAX, &old, NULL)) return ERR_OK;
    char *rest = arena_strdup(arena, text_str(&old));
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (*line && !has_prefix(line, word)) text_addf(&out, "%s\n", line);
    text_add(&out, lines);
    return replace_if_other(arena, path, text_str(&out), why);
}

void data_record_count_run(const topology_vars_t *vars, run_count_event_t event) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t lines = {.arena = &arena};
    const record_files_t r = record_files_load(&arena, vars);
    const run_counts_t counts = run_counts_raise(&arena, vars->data, &r.is.counts, event);
    if (!r.is.data) return; // a damaged record stays as it is
    run_counts_print(&counts, &lines);
    (void)replace_lines(&arena, r.path, RUN_COUNT_WORD, text_str(&lines), NULL);
    (void)replace_lines(&arena, r.copy, RUN_COUNT_WORD, text_str(&lines), NULL);
}

static const char *key_lines(arena_t *arena, key_record_t keys) {
    text_t lines = {.arena = arena};
    machine_record_print_keys(&keys, &lines);
    return text_str(&lines);
}

// The configuration folder may be read-only if the copy is enough (machine_record_join).
static err_t write_key_lines(arena_t *arena, const topology_vars_t *vars, const char *lines,
                             why_t *why) {
    const record_files_t r = record_files_load(arena, vars);
    err_t err = replace_lines(arena, r.path, MACHINE_RECORD_KEY_WORD, lines, why);
    err_t copy_err = replace_lines(arena, r.copy, MACHINE_RECORD_KEY_WORD, lines, why);
    if (copy_err || !err) return copy_err;
    return streq(key_lines(arena, record_files_load(arena, vars).is.keys), lines) ? ERR_OK : err;
}

err_t data_record_mend_keys(const topology_vars_t *vars, key_folder_t *folder,
                            key_occasion_t occasion, why_t *why) {
    arena_t *arena = folder->arena;
    const key_plan_t plan = key_folder_plan(folder, occasion);
    const char *before =
        key_lines(arena, plan.keyring ? folder->record : key_folder_record(folder));
    err_t err = key_folder_mend(folder, occasion, why);
    const char *after = key_lines(arena, folder->record);
    return err || streq(before, after) ? err : write_key_lines(arena, vars, after, why);
}

err_t data_record_set_keys(const topology_vars_t *vars, key_record_t keys, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    return write_key_lines(&arena, vars, key_lines(&arena, keys), why);
}

// ---- removal ------------------------------------------------------------------------------------
// Call it when the folder's record is gone, so that a link to it leads nowhere.
static void release_last(const record_files_t *r) {
    arena_t *arena = r->arena;
    const char *link = last_link(arena, r->vars), *record;
    if (data_record_find_later(arena, r->vars, &record)) return;
    (void)unlink(link);
    bool is_default = streq(r->data, vars_data(arena, &(topology_vars_t){0}));
    bool has_volumes = fs_has_content(arena_printf(arena, "%s/" VOLUMES_FOLDER, r->data));
    if (is_default || !(has_volumes || find_any(arena, r->vars, &record))) return;
    const char *text = arena_printf(arena, "# Written by troupe reset.\ndata %s\n", r->data);
    (void)!fs_replace(link, text, strlen(text), 0644, NULL);
}

// A start without these disks would use the outdated copies that may lie below their mount points.
static err_t record_kept_disks(const record_files_t *r, data_kept_t kept, why_t *why) {
    arena_t *arena = r->arena;
    const char *store = arena_printf(arena, "%s/store", r->data);
    const char *text = record_read_text(arena, r->kept);
    const needed_disks_t was = needed_disks_parse(arena, text);
    needed_disks_t disks = {0};
    if (kept.volumes)
        needed_disks_note(arena, arena_printf(arena, "%s/" VOLUMES_FOLDER, r->data), was, &disks);
    if (kept.store && offline_has_log(store)) needed_disks_note(arena, store, was, &disks);
    if (!disks.len)
        return *text && unlink(r->kept) ? why_errno(why, errno, "remove %s", r->kept) : ERR_OK;
    text_t lines = {.arena = arena};
    text_add(&lines, KEPT_HEADING "\n");
    needed_disks_print(disks, &lines);
    return replace_if_other(arena, r->kept, lines.at, why);
}

err_t data_record_remove(const topology_vars_t *vars, data_kept_t kept, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    if (record_kept_disks(&r, kept, why) || outer_record_remove(&r, why)) return ERR_IO;
    const char *const paths[] = {r.path,
                                 arena_printf(&arena, "%s/" KUBELET_CLUSTER_FILE, vars->data),
                                 r.copy};
    bool keeps_copy = !data_record_check_stopped(vars, NULL);
    for (size_t i = 0; i < LENGTH_OF(paths) - keeps_copy; i++)
        if (access(paths[i], F_OK) == 0 && unlink(paths[i]) < 0)
            return why_errno(why, errno, "remove %s", paths[i]);
    release_last(&r);
    (void)rmdir(arena_printf(&arena, "%s/" DATA_RECORD_FOLDER, vars->config)); // if it is empty
    // A reset may unmount disks, and delete configuration files.
    err_t err = replace_lines(&arena, r.copy, NEEDED_DISKS_WORD, "", why);
    return err ? err : replace_lines(&arena, r.copy, NEEDED_FILES_WORD " ", "", why);
}

err_t data_record_forget(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const char *const paths[] = {r.copy, r.path, r.kept};
    for (size_t i = 0; i < LENGTH_OF(paths); i++)
        if (!fs_is_missing(paths[i]) && unlink(paths[i]))
            return why_errno(why, errno, "remove %s", paths[i]);
    return outer_record_remove(&r, why);
}

err_t data_record_adopt_store(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const char *dir = arena_printf(&arena, "%s/store", r.data);
    lineage_t lineage;
    const bool is_damaged = lineage_read(files_real(), dir, &lineage, NULL);
    lineage.cluster = offline_cluster_id(dir);
    lineage.configured = 0;
    if (!lineage.cluster) return ERR_OK; // the start reports what is wrong with the log
    for (size_t i = r.is.stores_len; is_damaged && i-- > 0;)
        if (streq(r.is.stores[i].dir, dir) && r.is.stores[i].id != lineage.cluster)
            lineage_add(&lineage, r.is.stores[i].id);
    return lineage_write(files_real(), dir, &lineage, why);
}

err_t data_record_forget_counts(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const err_t err = replace_lines(&arena, r.path, RUN_COUNT_WORD, "", why);
    return err ? err : replace_lines(&arena, r.copy, RUN_COUNT_WORD, "", why);
}

err_t data_record_give_up_disk(const topology_vars_t *vars, const char *point, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const char *const paths[] = {r.path, r.copy, r.kept};
    const err_t outer_err = outer_record_give_up(&r, point, why);
    if (outer_err && outer_err != ERR_NOT_FOUND) return outer_err;
    bool has_disk = !outer_err;
    for (size_t i = 0; i < LENGTH_OF(paths); i++) {
        const err_t err = needed_disks_give_up(paths[i], point, why);
        if (err && err != ERR_NOT_FOUND) return err;
        has_disk |= !err;
    }
    return has_disk ? data_record_forget_counts(vars, why) : ERR_NOT_FOUND;
}

err_t data_record_give_up(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const char *const paths[] = {last_link(&arena, vars), r.path};
    const bool are_own[] = {streq(or_empty(read_one(&arena, paths[0]).data), r.data),
                            !fs_is_missing(r.path)};
    for (size_t i = 0; i < LENGTH_OF(paths); i++)
        if (are_own[i] && unlink(paths[i])) return why_errno(why, errno, "remove %s", paths[i]);
    if (!are_own[0] && !are_own[1]) return ERR_NOT_FOUND;
    return outer_record_remove(&r, why);
}
