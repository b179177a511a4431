#include "actors/machine/status/master_files.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/backup/backup_hold.h"
#include "actors/machine/backup/location.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/membership/key_files.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/start_wait.h"
#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/shared/previous/previous.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/print/table.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki.h"
#include "runtime/crypto/sealed.h"
#include "runtime/format/shell_word.h"
#include "runtime/io/path_probe.h"
#include "troupe/machines.pb-c.h"
#include <unistd.h>

enum { REPORT_BYTES_MAX = 1 << 20 };

// Returns NULL if there is no such report. One that cannot be read is a problem.
static char *read_report(const topology_vars_t *vars, const char *name, problems_t *out) {
    text_t text = {.arena = out->arena};
    const char *path = arena_printf(out->arena, "%s/%s", vars->run, name);
    why_t why;
    const err_t err = fs_read(path, REPORT_BYTES_MAX, &text, &why);
    if (err && err != ERR_NOT_FOUND)
        PROBLEMS_REPORT(out, PROBLEM_SOURCE_UNREADABLE, .name = "reports of this master",
                        .cause = why.text,
                        .next_step = err == ERR_PERMISSION ? "Type the command with sudo." : NULL);
    return err ? NULL : arena_strdup(out->arena, text_str(&text));
}

static bool load_last_topology(arena_t *arena, const topology_vars_t *vars, topology_t *ret) {
    last_start_t last;
    return !last_start_load(arena, vars->data, &last, NULL) && last.topology &&
           !topology_load(arena, last.topology, &last.vars, ret, NULL);
}

// ---- backups ------------------------------------------------------------------------------------
// Returns true if the last attempt has failed.
static bool find_failed_backup(const topology_vars_t *vars, cluster_status_t *status) {
    const char *error = read_report(vars, BACKUP_FAILURE_FILE, &status->own);
    if (!error) return false;
    status->backup_lacks_copies = has_prefix(error, BACKUP_FAILURE_OF_COPIES);
    if (status->backup_lacks_copies) error += strlen(BACKUP_FAILURE_OF_COPIES);
    PROBLEMS_REPORT(&status->own, PROBLEM_BACKUP_FAILED, .name = vars->node, .cause = error);
    return true;
}

static void check_last_backup(const topology_vars_t *vars, backup_entry_t last, bool has_failed,
                              problems_t *out) {
    why_t hang;
    if (path_probe(last.path, &hang))
        return PROBLEMS_REPORT(out, PROBLEM_SOURCE_UNREADABLE, .name = "last backup",
                               .report = hang.text);
    if (has_failed) return; // a new backup is its next step, too
    const char *damage =
        fs_is_missing(last.path) ? "is missing" : backup_find_damage(vars, last.path);
    if (damage) PROBLEMS_REPORT(out, PROBLEM_BACKUP_DAMAGED, .name = vars->node, .cause = damage);
}

// A master of 0.4.0 sends the backups of a set-up without a policy.
static bool has_own_schedule(const cluster_status_t *status, const backup_config_t *config) {
    for (size_t i = 0; config->is_clusters_location && i < status->nodes_len; i++)
        if (previous_runs_on_master((const Core__Node *)status->nodes[i])) return true;
    return false;
}

// Finds why no backup leaves this master.
static void find_unsent(arena_t *arena, const topology_vars_t *vars, const backup_config_t *config,
                        cluster_status_t *status) {
    problems_t *out = &status->own;
    const bool has_location = !is_empty(config->location);
    if (!config->location_file && volume_coverage_wants_copies(status->volumes))
        PROBLEMS_REPORT(out, PROBLEM_BACKUP_LOCATION_MISSING, .name = vars->node);
    if (backup_policy_is_held(status->policy)) return;
    if ((has_location || !is_empty(config->hook)) &&
        backup_hold_is_here(arena, vars, status->policy))
        PROBLEMS_REPORT(out, PROBLEM_BACKUPS_HELD);
    else if (has_location && config->interval_ms && !status->policy &&
             !has_own_schedule(status, config))
        PROBLEMS_REPORT(out, PROBLEM_BACKUPS_UNSCHEDULED, .name = vars->node);
}

static void read_backups(arena_t *arena, const topology_vars_t *vars, cluster_status_t *status) {
    problems_t *out = &status->own;
    // A witness has no keys, and makes no backups.
    const bool makes_backups = !access(arena_printf(arena, "%s/pki", vars->data), F_OK);
    const backup_entry_t last = backup_last(arena, vars);
    const int64_t age_ms = status->now_wall_ms - last.made_wall_ms;
    if (last.path)
        status->backup = arena_printf(arena, "%s old, %s",
                                      human_duration(arena, age_ms > 0 ? age_ms : 0), last.path);
    else if (makes_backups)
        status->backup = "none yet";
    bool has_failed = find_failed_backup(vars, status);
    backup_config_t config;
    why_t why;
    const err_t err = backup_config_read(arena, vars, &config, &why);
    if (err == ERR_INVALID && !has_failed)
        PROBLEMS_REPORT(out, PROBLEM_BACKUP_FAILED, .name = vars->node, .cause = why.text);
    else if (err && !has_failed)
        PROBLEMS_REPORT(out, PROBLEM_SOURCE_UNREADABLE, .name = "settings of backups",
                        .report = why.text);
    has_failed |= err == ERR_INVALID;
    if (last.path) check_last_backup(vars, last, has_failed, out);
    if (err) return;
    if (!streq(or_empty(status->repository.place),
               volume_coverage_place(arena, or_empty(config.location))))
        status->repository = (backup_summary_t){0};
    const char *override = location_find_override(arena, vars);
    if (override)
        PROBLEMS_REPORT(out, PROBLEM_BACKUP_SET_UP_OVERRIDDEN, .name = vars->node,
                        .value = override);
    if (!makes_backups) return;
    const backup_schedule_t schedule = backup_due_schedule(&config);
    if (!has_failed && backup_schedule_is_overdue(&schedule, backup_interval_start_ms(arena, vars)))
        PROBLEMS_REPORT(out, PROBLEM_BACKUP_OVERDUE, .name = vars->node);
    if (!is_empty(config.location))
        status->backup_place = volume_coverage_place(arena, config.location);
    if (status->nodes_len) find_unsent(arena, vars, &config, status);
}

// ---- keys ---------------------------------------------------------------------------------------
static void find_open_rotations(const char *pki_dir, problems_t *out) {
    static const char *const words[] = {[KEYS__PURPOSE__CA] = "ca",
                                        [KEYS__PURPOSE__ACCOUNTS] = "service-accounts",
                                        [KEYS__PURPOSE__SECRETS] = "secrets"};
    Keys__Keyring *ring = NULL;
    if (keyring_read(out->arena, pki_dir, &ring, NULL)) return; // find_in_key_files reports that
    for (size_t i = 0; i < LENGTH_OF(words); i++) {
        if (keyring_find(ring, (Keys__Purpose)i, KEYS__STAGE__NEXT))
            PROBLEMS_REPORT(out, PROBLEM_ROTATION_INCOMPLETE, .name = words[i]);
        if (keyring_find(ring, (Keys__Purpose)i, KEYS__STAGE__FORMER))
            PROBLEMS_REPORT(out, PROBLEM_OLD_KEY_ACCEPTED, .name = words[i]);
    }
    if (key_copies_kept_old_front(ring) &&
        !keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__FORMER))
        PROBLEMS_REPORT(out, PROBLEM_OLD_FRONT_CA_ACCEPTED);
}

// Returns the file that `encryptionKeys` names; "": none.
static const char *own_key_file(arena_t *arena, const topology_vars_t *vars) {
    topology_t topology;
    if (!load_last_topology(arena, vars, &topology)) return "";
    const apiserver_args_t *api = role_first_args("apiserver", &topology, arena);
    return api ? or_empty(api->encryption_keys) : "";
}

// Checks the keys outside of the pki folder.
static err_t check_other_keys(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    topology_t topology;
    if (!load_last_topology(arena, vars, &topology)) return ERR_OK;
    const char *file = own_key_file(arena, vars);
    err_t err = topology_check_own_key(&topology, why);
    if (err || !*file) return err;
    why_t cause;
    err = sealed_keys_check(file, NULL, &cause);
    if (!err) return ERR_OK;
    return why_set(why, err, "%s. If it is lost or empty: `sudo troupe restore FILE --keys`",
                   cause.text);
}

// Reports a cause of another module. What must be done before all else begins the next step.
static void report_with_rescue(problem_id_t id, const char *node, const char *report,
                               const char *rescue, problems_t *out) {
    const char *step = problem_rows[id].next_step;
    const char *cause = problem_split(out->arena, report, &step);
    PROBLEMS_REPORT(out, id, .name = node, .cause = cause,
                    .next_step = arena_printf(out->arena, "%s%s", rescue, step));
}

// The running API server still has the key of the Secrets in its memory.
static const char *rescue_of(const key_folder_t *keys) {
    const key_plan_t plan = key_folder_plan(keys, KEY_OCCASION_START_WITH_PEERS);
    return plan.is_refused && plan.lacking == KEY_PART_SECRETS
               ? "Before you stop this master, save the Secrets: `troupectl get secrets -A -o yaml "
                 "> secrets.yaml`. "
               : "";
}

static void find_in_key_files(arena_t *arena, const topology_vars_t *vars, problems_t *out) {
    key_folder_t keys;
    why_t why;
    err_t err = data_record_read_keys(arena, vars, &keys, &why);
    if (!err && key_folder_check_running(&keys, &why))
        return report_with_rescue(PROBLEM_KEYS_MISSING, vars->node, why.text, rescue_of(&keys),
                                  out);
    if (!err) err = check_other_keys(arena, vars, &why);
    if (err == ERR_PERMISSION)
        return PROBLEMS_REPORT(out, PROBLEM_SOURCE_UNREADABLE, .name = "keys of this master",
                               .cause = "only root may read them",
                               .next_step = "Type the command with sudo.");
    if (err)
        return PROBLEMS_REPORT(out, PROBLEM_KEYS_MISSING, .name = vars->node, .report = why.text);
    const key_record_t record = key_folder_record(&keys);
    const char *retired = key_record_advise(arena, &record);
    if (key_folder_plan(&keys, KEY_OCCASION_START_ALONE).ignores_secrets &&
        !*own_key_file(arena, vars))
        PROBLEMS_REPORT(out, PROBLEM_KEYS_UNUSED, .name = vars->node, .path = keys.dir);
    else if (retired)
        PROBLEMS_REPORT(out, PROBLEM_KEYS_RETIRED, .name = vars->node, .report = retired);
}

// Compares this machine's key with that of its Machine.
static void find_foreign_key(arena_t *arena, const topology_vars_t *vars,
                             cluster_status_t *status) {
    char own[MACHINE_KEY_SIZE];
    key_files_public(arena_printf(arena, "%s/keys", vars->config), vars->node, own);
    for (size_t i = 0; *own && i < status->machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)status->machines[i];
        if (streq(m->metadata->name, vars->node) && !streq(m->spec->publickey, own) &&
            !streq(or_empty(m->spec->secondpublickey), own))
            PROBLEMS_REPORT(
                &status->own, PROBLEM_KEYS_MISSING, .name = vars->node,
                .cause = arena_printf(
                    arena, "%s/keys/%s.cert_secret is not the key that the other machines accept",
                    vars->config, vars->node),
                .next_step = "Type `sudo troupe down`, `sudo troupe accept loss` with that file, "
                             "and `sudo troupe restore FILE --keys` with a backup that has the "
                             "accepted key.");
    }
}

// ---- the next start -----------------------------------------------------------------------------
// Only root can read the machine's key.
static err_t check_machines(const topology_t *t, why_t *why) {
    err_t err = t->machines ? topology_check_machines(t, why) : ERR_OK;
    return err == ERR_PERMISSION ? ERR_OK : err;
}

// Other users than root cannot read all files that the configuration names.
static err_t check_settings(arena_t *arena, const topology_t *t, why_t *why) {
    const text_t errors = geteuid() ? (text_t){0} : config_check(arena, t).errors;
    if (!errors.len) return ERR_OK;
    return why_set(why, ERR_INVALID, "%.*s", (int)strcspn(errors.at, "\n"), errors.at);
}

static void check_next_start(arena_t *arena, const topology_vars_t *vars, problems_t *out) {
    topology_t topology;
    why_t why;
    if (path_probe(arena_printf(arena, "%s/volumes", vars->data), &why))
        return PROBLEMS_REPORT(out, PROBLEM_VOLUME_STUCK, .name = vars->node,
                               .report = arena_printf(arena, "Pods cannot use their volumes: %s",
                                                      why.text));
    // find_in_key_files reports the machine's key.
    bool is_refused =
        load_last_topology(arena, vars, &topology)
            ? data_record_check_files(&topology, &why) || data_place_check(&topology.vars, &why) ||
                  (!topology_check_own_key(&topology, NULL) &&
                   (check_machines(&topology, &why) || check_settings(arena, &topology, &why)))
            : last_start_check(vars->data, &why) != ERR_OK;
    if (!is_refused) return;
    // The running store still has its files open.
    const char *first =
        data_record_check_stopped(vars, NULL)
            ? "Before you stop this master, save the objects: `sudo troupe backup`. "
            : "";
    report_with_rescue(PROBLEM_WOULD_NOT_START, vars->node, why.text, first, out);
}

static const char *find_lost_members(const store_ops_t *o, arena_t *arena) {
    topology_t topology;
    why_t why;
    return load_last_topology(arena, &o->vars, &topology) &&
                   topology_check_members(&topology, store_count_voters(o, arena), &why)
               ? arena_strdup(arena, why.text)
               : NULL;
}

void master_files_explain_refusal(arena_t *arena, const topology_vars_t *vars, err_t err,
                                  why_t *why) {
    topology_t topology;
    why_t refusal;
    const char *command = detached_describe(arena, vars->run);
    if (command) return (void)why_set(why, err, "%s", command);
    if (start_wait_reason(arena, vars)) return;
    if (err != ERR_PERMISSION && data_record_check_disks(vars, why)) return;
    if (data_place_check_restart(vars, why)) return;
    if (data_record_check_stopped(vars, NULL)) return;
    bool is_refused = load_last_topology(arena, vars, &topology)
                          ? data_record_check(&topology, &refusal) == ERR_NOT_FOUND ||
                                check_machines(&topology, &refusal)
                          : last_start_check(vars->data, &refusal) != ERR_OK;
    if (is_refused) (void)why_set(why, err, "%s", refusal.text);
}

// ---- all files ----------------------------------------------------------------------------------
static void find_in_manifests(arena_t *arena, const topology_vars_t *vars, problems_t *out) {
    const char *dir = arena_printf(arena, "%s/" MANIFEST_FOLDER, vars->config);
    const char *list = arena_printf(arena, "%s/" MANIFEST_OWN_LIST, vars->data);
    char first[2];
    why_t hang;
    char *lines = NULL;
    if (path_probe(dir, &hang))
        lines = hang.text;
    else if (fs_read_start(list, first, sizeof first) && *first && fs_is_missing(dir))
        lines = arena_printf(
            arena,
            "%s is missing, and its objects stay. Put it back. To go on without it: sudo troupe "
            "accept loss %s",
            dir, shell_word(arena, dir));
    else
        lines = read_report(vars, MANIFEST_PROBLEMS_FILE, out);
    while (!is_empty(lines))
        PROBLEMS_REPORT(out, PROBLEM_MANIFESTS_FAILED, .name = vars->node,
                        .report = strsep(&lines, "\n"));
}

void master_files_read(const store_ops_t *o, arena_t *arena, cluster_status_t *status) {
    const topology_vars_t *vars = &o->vars;
    const char *pki_dir = arena_printf(arena, "%s/pki", vars->data);
    problems_t *out = &status->own;
    status->reader = vars->node;
    status->command = detached_describe(arena, vars->run);
    if (is_empty(status->store->leader)) status->lost_members = find_lost_members(o, arena);
    if (read_report(vars, ADDRESS_AWAITED_FILE, out))
        PROBLEMS_REPORT(out, PROBLEM_ADDRESS_AWAITED, .name = vars->node);
    check_next_start(arena, vars, out);
    find_in_key_files(arena, vars, out);
    if (!problems_have(out, PROBLEM_KEYS_MISSING, vars->node))
        find_foreign_key(arena, vars, status);
    read_backups(arena, vars, status);
    find_in_manifests(arena, vars, out);
    confinement_find_problems(vars, out);
    find_open_rotations(pki_dir, out);
    const char *ending = pki_warn_of_end(arena, pki_dir);
    if (ending) PROBLEMS_REPORT(out, PROBLEM_CA_ENDING, .name = vars->node, .report = ending);
}
