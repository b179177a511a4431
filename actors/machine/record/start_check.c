// start_check - compares a machine with its record, and explains what start_plan decides. It has
// the checks of data_record.h, except those of disks.
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/outer_record.h"
#include "actors/machine/record/start_plan.h"
#include "actors/machine/topology/first_keyring.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/store_damage.h"
#include "actors/machine/topology/successor_file.h"
#include "actors/store/disk_actor.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/format/shell_word.h"
#include "store/aside_keys.h"
#include "store/folder_link.h"
#include "store/lineage.h"
#include "store/offline.h"
#include <errno.h>
#include <unistd.h>

typedef struct {
    record_files_t record;
    const topology_t *topology; // NULL: only the data folder and the recorded stores are checked
    record_stores_t stores;
    const char *former_store;
    start_view_t view;
} start_check_t;

// ---- the view -----------------------------------------------------------------------------------
// The record may be behind a link to a disk that is not mounted. Returns NULL if it is not.
static const char *find_broken_link(const record_files_t *r) {
    char *path = arena_printf(r->arena, "%s/" DATA_RECORD_FOLDER, r->vars->config);
    for (char *slash; fs_is_missing(path) && (slash = strrchr(path, '/'));) *slash = '\0';
    return fs_is_missing(path) || !access(path, F_OK) || errno != ENOENT ? NULL : path;
}

static start_store_t view_of_store(const record_files_t *r, const record_store_t *store) {
    const uint64_t id = offline_cluster_id(store->dir);
    const bool is_listed = machine_record_has_store(&r->is, 0, store->dir);
    lineage_t lineage;
    const bool has_lineage =
        lineage_read(files_real(), store->dir, &lineage, NULL) || lineage.cluster;
    return (start_store_t){
        // A damaged record lists nothing, and counts for every store.
        .is_recorded = is_listed || (r->exists && !r->is.is_readable),
        .has_log = offline_has_log(store->dir),
        .is_marked = !access(arena_printf(r->arena, "%s/" DISK_REJOIN_MARK, store->dir), F_OK),
        .is_of_other = is_listed && id && !has_lineage &&
                       !machine_record_has_store(&r->is, id, store->dir) &&
                       !offline_has_revision_gap(store->dir),
        .joins = store->joins,
        .has_peers = store->has_peers};
}

static record_stores_t recorded_stores(const record_files_t *r) {
    record_stores_t stores = {.at = ARENA_ARRAY(r->arena, record_store_t, r->is.stores_len + 1)};
    for (size_t i = 0; i < r->is.stores_len; i++)
        if (!record_stores_have(stores, r->is.stores[i].dir))
            stores.at[stores.len++] = (record_store_t){.dir = r->is.stores[i].dir};
    return stores;
}

// A reset removes the record from the configuration folder, and so gives that store up.
static const char *find_former_store(const record_files_t *r, record_stores_t stores) {
    for (size_t i = 0; i < r->is.stores_len && !access(r->path, F_OK); i++) {
        const char *dir = r->is.stores[i].dir;
        if (!record_stores_have(stores, dir) && offline_has_log(dir)) return dir;
    }
    return NULL;
}

// A store that a restore has made ends that state.
static bool is_given_up(const record_files_t *r) {
    return outer_record_is_given_up(r) &&
           !offline_has_log(arena_printf(r->arena, "%s/store", r->data));
}

// Nothing is read below a mount point whose disk is missing.
static start_check_t look(arena_t *arena, const topology_vars_t *vars, const topology_t *t) {
    start_check_t c = {.record = record_files_load(arena, vars), .topology = t};
    const record_files_t *r = &c.record;
    c.view = (start_view_t){.is_unfinished = successor_file_check_start(vars, NULL),
                            .lacks_disk = t && data_record_check_disks(r->vars, NULL),
                            .is_recorded = r->exists,
                            .is_given_up = is_given_up(r),
                            .has_broken_link = t && find_broken_link(r)};
    if (c.view.is_unfinished || c.view.lacks_disk) return c;
    c.stores = t ? record_stores_of(arena, t) : recorded_stores(r);
    start_store_t *stores = ARENA_ARRAY(arena, start_store_t, c.stores.len + 1);
    for (size_t i = 0; i < c.stores.len; i++) stores[i] = view_of_store(r, &c.stores.at[i]);
    c.view.stores = stores;
    c.view.stores_len = c.stores.len;
    c.view.has_data = !access(r->copy, F_OK) || !access(last_start_file(arena, r->data), F_OK);
    c.view.names_others = t && t->machines && store_damage_count_machines(vars->config) > 1;
    const char *pki = t ? record_pki_of(arena, t) : NULL;
    c.view.lacks_ca = pki && fs_is_missing(arena_printf(arena, "%s/ca.crt", pki));
    if (!t || !r->exists) return c;
    c.former_store = find_former_store(r, c.stores);
    c.view.has_former_store = c.former_store;
    c.view.is_outdated_copy = run_counts_check(vars->data, &r->is.counts, NULL);
    c.view.lacks_needed_file = needed_files_check(t, &r->is.needs, NULL);
    return c;
}

// ---- the reasons --------------------------------------------------------------------------------
// A cluster that was made by hand has no line of `join`.
static const char *cure_with_peers(const start_check_t *c) {
    const record_files_t *r = &c->record;
    if (store_damage_count_machines(r->vars->config) > 1)
        return arena_printf(r->arena,
                            "type `troupe token create --replace %s` on one, and its line here",
                            r->is.node ? r->is.node : r->vars->node);
    return c->view.has_data ? "`troupe store rebuild`" : "`troupe reset`, and join again";
}

static err_t explain_missing_store(const start_check_t *c, const char *dir, why_t *why) {
    const bool has_db = !access(arena_printf(c->record.arena, "%s/db/CURRENT", dir), F_OK);
    return why_set(why, ERR_NOT_FOUND,
                   "%s %s If the data are lost: with other masters %s; else `troupe restore FILE`. "
                   "To found a new "
                   "cluster instead: `troupe reset`",
                   dir,
                   has_db
                       ? "has lost its log, the files log/*.seg. Put them back."
                       : "had this cluster's data, and is missing or empty. Is its disk mounted?",
                   cure_with_peers(c));
}

// Without the data folder, only the record has a node name that was given with --node.
static err_t explain_missing_data(const record_files_t *r, why_t *why) {
    const bool has_other_name = r->is.node && !streq(r->is.node, or_empty(r->vars->node));
    return why_set(why, ERR_NOT_FOUND,
                   "%s had this machine's data, and is missing or empty. Is its disk mounted? If "
                   "they are lost, a member's line of `troupe join --replace` fetches its volumes "
                   "from the backup. To start without them, and without its volumes: sudo troupe "
                   "accept loss %s%s%s",
                   r->vars->data, shell_word(r->arena, r->data),
                   has_other_name ? "; then start with --node " : "",
                   has_other_name ? r->is.node : "");
}

// The checks of other modules are repeated for their text. If the cause has just ended, that stays
// this general one.
static err_t decide(const start_check_t *c, why_t *why) {
    const record_files_t *r = &c->record;
    const start_plan_t plan = start_plan(&c->view);
    if (plan.verdict == START_GOES) return ERR_OK;
    const char *store = plan.store < c->stores.len ? c->stores.at[plan.store].dir : "";
    const err_t err = why_set(why, ERR_NOT_FOUND, "%s has just changed; try again", r->data);
    switch (plan.cause) {
    case START_CAUSE_NONE: break;
    case START_CAUSE_UNFINISHED: (void)!successor_file_check_start(r->vars, why); break;
    case START_CAUSE_DISK: (void)!data_record_check_disks(r->vars, why); break;
    case START_CAUSE_NEEDED_FILE: (void)!needed_files_check(c->topology, &r->is.needs, why); break;
    case START_CAUSE_OUTDATED_COPY:
        (void)!run_counts_check(r->vars->data, &r->is.counts, why);
        break;
    case START_CAUSE_STORE_MISSING: return explain_missing_store(c, store, why);
    case START_CAUSE_DATA_MISSING: return explain_missing_data(r, why);
    case START_CAUSE_LINK:
        return why_set(why, err,
                       "%s is a link that leads nowhere. Is its disk mounted? To go on without "
                       "that configuration, remove your link",
                       or_empty(find_broken_link(r)));
    case START_CAUSE_GIVEN_UP:
        return why_set(why, ERR_CONFLICT,
                       "this machine has lost its data and its configuration. Type its line of "
                       "`troupe join --replace`, or `sudo troupe restore FILE` if it was the only "
                       "master. To found a new cluster instead: `troupe reset`");
    case START_CAUSE_STORE_OF_OTHER:
        return why_set(why, ERR_CONFLICT,
                       "%s has the data of another cluster than at the last start. Is the right "
                       "disk mounted? To start this one all the same: sudo troupe accept data",
                       store);
    case START_CAUSE_SECOND_CLUSTER:
        return why_set(why, ERR_CONFLICT,
                       "this machine's cluster is in %s, and this topology would found another "
                       "one in %s. Start the earlier topology, or type `troupe reset` first",
                       c->former_store, store);
    case START_CAUSE_OTHER_MASTERS:
        return why_set(why, ERR_CONFLICT,
                       "%s is empty, and %s/machines names other masters. To return to their "
                       "cluster, %s. If all are lost: `troupe restore FILE`. To found a new "
                       "cluster instead: `troupe reset --set-aside`",
                       store, r->vars->config, cure_with_peers(c));
    }
    return err;
}

// ---- keys ---------------------------------------------------------------------------------------
static key_occasion_t start_occasion(const topology_t *t, record_stores_t stores) {
    const bool is_alone = stores.len == 1 && !stores.at[0].joins && !stores.at[0].has_peers &&
                          store_damage_count_machines(t->vars.config) <= 1;
    return is_alone ? KEY_OCCASION_START_ALONE : KEY_OCCASION_START_WITH_PEERS;
}

static err_t check_keys(const start_check_t *c, bool mends, why_t *why) {
    const record_files_t *r = &c->record;
    const char *dir = record_pki_of(r->arena, c->topology);
    key_folder_t folder;
    if (!dir) return ERR_OK;
    const err_t err = key_folder_read(r->arena, dir, &r->is.keys, &folder, why);
    if (err) return err;
    const key_occasion_t occasion = start_occasion(c->topology, c->stores);
    if (!mends) return key_folder_check(&folder, occasion, why);
    if (key_folder_plan(&folder, occasion).keyring)
        log_warn("troupe",
                 "%s/" KEYRING_FILE " is missing, damaged or not the last one: it is made "
                 "anew from the other files",
                 dir);
    return data_record_mend_keys(r->vars, &folder, occasion, why);
}

// ---- checks -------------------------------------------------------------------------------------
static err_t check_topology(const topology_t *t, bool mends, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const start_check_t c = look(&arena, &t->vars, t);
    const err_t err = decide(&c, why);
    return err || !c.record.exists ? err : check_keys(&c, mends, why);
}

err_t data_record_check(const topology_t *t, why_t *why) { return check_topology(t, false, why); }

err_t data_record_prepare_restart(const topology_t *t, why_t *why) {
    return check_topology(t, true, why);
}

err_t data_record_check_files(const topology_t *t, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (access(t->vars.data, X_OK) && errno == EACCES) return ERR_OK;
    const start_check_t c = look(&arena, &t->vars, t);
    return decide(&c, why);
}

err_t data_record_check_stopped(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const start_check_t c = look(&arena, vars, NULL);
    return decide(&c, why);
}

start_cause_t data_record_find_cause(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const start_check_t c = look(&arena, vars, NULL);
    return start_plan(&c.view).cause;
}

err_t data_record_check_settings(const topology_t *t, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, &t->vars);
    return needed_files_check(t, &r.is.needs, why);
}

err_t data_record_check_counts(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    return run_counts_check(vars->data, &r.is.counts, why);
}

// The link counts also if the copy of the record is there: the configuration is behind it.
bool data_record_start_waits(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const start_view_t view = {.lacks_disk = data_record_check_disks(vars, NULL),
                               .has_broken_link = find_broken_link(&r)};
    return start_plan(&view).verdict == START_WAITS;
}

// A restore on this machine writes the last start before the record.
err_t data_record_check_node(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const record_files_t r = record_files_load(&arena, vars);
    const char *node = r.is.node, *last_file = last_start_file(&arena, vars->data);
    last_start_t last;
    if (is_empty(node) || streq(node, vars->node)) return ERR_OK;
    if (fs_is_missing(last_file) && !fs_is_missing(r.copy))
        return why_set(why, ERR_CONFLICT,
                       "%s is missing, and this machine's keys and data belong to the node %s. "
                       "Add --node %s",
                       last_file, node, node);
    if (last_start_load(&arena, vars->data, &last, NULL) || !last.topology ||
        streq(or_empty(last.vars.node), vars->node))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "this machine is called %s, not %s, and its keys and data belong to that name. "
                   "Leave out --node",
                   node, vars->node);
}

static err_t rebuild(const char *dir, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(free_charp) char *kept = NULL;
    log_warn("troupe",
             "%s: the data folder was lost: it is made anew from the others. If no other member "
             "has the data, restore a backup",
             dir);
    const err_t err =
        offline_rebuild(folder_link_follow(&arena, dir), DISK_REJOIN_MARK, &kept, why);
    aside_keys_copy(dir, kept);
    return err;
}

err_t data_record_prepare(const topology_t *t, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const start_check_t c = look(&arena, &t->vars, t);
    err_t err = decide(&c, why);
    if (!err) err = check_keys(&c, true, why);
    const char *pki = record_pki_of(&arena, t);
    if (!err && pki && start_plan_makes_keys(&c.view)) err = first_keyring_make(pki, why);
    bool has_log = false;
    for (size_t i = 0; !err && i < c.stores.len; i++) {
        has_log |= c.view.stores[i].has_log;
        if (start_plan_rebuilds(&c.view, i)) err = rebuild(c.stores.at[i].dir, why);
    }
    if (!err && has_log) data_record_write(t);
    return err;
}
