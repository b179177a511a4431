// cmd_import - makes this machine the first master of a cluster with the objects of another one.
//
//     read ─► report ─► copy files ─► read again until the source has stopped ─► store ─► init
//
// DATA/import has the last complete export, and then the id of the store. So the command can be
// typed again after each step.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/import/import_plan.h"
#include "actors/machine/import/import_settings.h"
#include "actors/machine/import/import_store.h"
#include "actors/machine/import/source_api.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/iptables_clean.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/topology/first_keyring.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/import_finish.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/ip.h"
#include "runtime/format/time_zone.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define STORE_ID  IMPORT_FOLDER "/store-id"
#define SNAPSHOT  IMPORT_FOLDER "/objects.snap"
#define STARTED   IMPORT_FOLDER "/started" // the imported cluster has served
#define NEXT_TEXT IMPORT_FOLDER "/next.txt"
enum {
    POLL_MS = 500,
    READ_AGAIN_MS = 2000, // between two reads
    EXPORT_FRESH_MS = 5 * 60 * 1000,
    EXPORT_MAX_BYTES = 1 << 30,
    KUBELET_PROBE_MS = 1000,
};

typedef struct {
    store_ops_t ops;
    const char *kubeconfig, *k3s_data;
    bool prepares, finishes, lists_all;
} import_args_t;

static const option_t options[] = {
    {"dry-run", 0, OPTION_FLAG, offsetof(import_args_t, ops.dry_run), NULL,
     "change nothing, and say what is lost and what changes"},
    {"all", 0, OPTION_FLAG, offsetof(import_args_t, lists_all), NULL,
     "give each object and each change a line in the report"},
    {"kubeconfig", 0, OPTION_STRING, offsetof(import_args_t, kubeconfig), "FILE",
     "of the cluster that is read [" K3S_KUBECONFIG "]"},
    {"prepare", 0, OPTION_FLAG, offsetof(import_args_t, prepares), NULL,
     "on each other machine of k3s: only copy its images and registries.yaml"},
    {"k3s-data", 0, OPTION_STRING, offsetof(import_args_t, k3s_data), "DIR",
     "with --prepare: the data folder of k3s [that of its containers, else " IMPORT_K3S_DATA "]"},
    {"finish", 0, OPTION_FLAG, offsetof(import_args_t, finishes), NULL,
     "move the volumes of all nodes into Troupe's folder; this ends the way back"},
    VARS_FOLDER_OPTIONS(import_args_t, ops.vars),
    {"yes", 'y', OPTION_FLAG, offsetof(import_args_t, ops.yes), NULL, "do not ask"},
    {"help", 'h', OPTION_FLAG, offsetof(import_args_t, ops.help), NULL, "this text"},
    {NULL},
};

static const char *data_path(arena_t *arena, const import_args_t *a, const char *name) {
    return arena_printf(arena, "%s/%s", a->ops.vars.data, name);
}

static void say(const char *text) {
    puts(text);
    fflush(stdout);
}

// ---- the export ---------------------------------------------------------------------------------
static err_t make_folder(arena_t *arena, const import_args_t *a, const char *k3s_data, why_t *why) {
    err_t err = former_k3s_check_data(a->ops.vars.data, k3s_data, why);
    if (!err) err = data_choice_check(&a->ops.vars, false, why);
    if (!err) err = fs_make_dirs(a->ops.vars.data, 0700, why);
    if (!err) err = fs_make_dirs(data_path(arena, a, IMPORT_FOLDER), 0700, why);
    if (err || !k3s_data) return err;
    return fs_replace(data_path(arena, a, IMPORT_K3S_RECORD), k3s_data, strlen(k3s_data), 0600,
                      why);
}

static err_t save_export(arena_t *arena, const import_args_t *a, const node_t *export, why_t *why) {
    CLEANUP(text_done) text_t json = TEXT_HEAP;
    node_write_json(export, &json);
    return fs_replace(data_path(arena, a, IMPORT_EXPORT), json.at, json.len, 0600, why);
}

static err_t load_export(arena_t *arena, const import_args_t *a, node_t **ret_export, why_t *why) {
    text_t json = {.arena = arena};
    const char *path = data_path(arena, a, IMPORT_EXPORT);
    err_t err = fs_read(path, EXPORT_MAX_BYTES, &json, why);
    if (!err) err = node_parse_json(arena, text_str(&json), json.len, SIZE_MAX, ret_export, why);
    if (!err && !import_first_at(*ret_export, "objects"))
        err = why_set(why, ERR_CORRUPT, "no objects");
    return err ? why_wrap(why, err, "read %s", path) : ERR_OK;
}

// Returns "" for UTC, and for a zone whose name is not known.
static const char *own_time_zone(arena_t *arena) {
    static const char folder[] = "zoneinfo/";
    char text[PATH_MAX] = "";
    const time_zone_t *zone;
    why_t why;
    if (readlink("/etc/localtime", text, sizeof text - 1) < 0)
        (void)fs_read_start("/etc/timezone", text, sizeof text);
    const char *name = strstr(text, folder) ? strstr(text, folder) + strlen(folder) : text;
    name = arena_strndup(arena, name, strcspn(name, "\n"));
    return strstr(name, "UTC") || time_zone_load(arena, name, &zone, &why) ? "" : name;
}

static err_t read_source(arena_t *arena, const import_args_t *a, const source_api_t *api,
                         node_t **ret_export, why_t *why) {
    CLEANUP(arena_done) arena_t scratch = {0};
    node_t *earlier = NULL;
    why_t ignored;
    const err_t err = source_api_read(arena, api, ret_export, why);
    if (!err) import_put(arena, *ret_export, "", "timeZone", own_time_zone(arena));
    if (!err && !load_export(&scratch, a, &earlier, &ignored))
        import_plan_keep_addresses(arena, *ret_export, earlier);
    return err;
}

// ---- before the source stops --------------------------------------------------------------------
static void print_report(const import_args_t *a, const import_plan_t *plan) {
    text_t report = {.arena = plan->all.arena};
    import_report(&plan->all, a->lists_all, &report);
    say(report.at);
}

static err_t check_plan(const import_plan_t *plan, why_t *why) {
    const import_object_t *node = plan->all.own_node;
    const char *tls = arena_printf(plan->all.arena, "%s/server/tls", or_empty(plan->k3s.data));
    if (plan->k3s.data && access(tls, R_OK) && errno == EACCES)
        return why_set(why, ERR_USAGE, "%s cannot be read; type the command with sudo", tls);
    if (plan->k3s.data && !import_node_is_master(node))
        return why_set(why, ERR_USAGE,
                       "%s is an agent. Type this on a server, and `troupe import --prepare` here",
                       node->name);
    return plan->k3s.data ? k3s_files_check_keys(&plan->k3s, why) : ERR_OK;
}

// A dry run has written nothing, so it tries the settings as flags.
static err_t check_start(arena_t *arena, const import_args_t *a, const import_plan_t *plan,
                         why_t *why) {
    topology_vars_t vars = {.data = a->ops.vars.data,
                            .run = a->ops.vars.run,
                            .config = a->ops.vars.config};
    pki_ca_t *ca = NULL;
    err_t err = vars_complete(arena, &vars, why);
    if (a->ops.dry_run) import_plan_add_flags(plan, &vars.flags);
    if (!err) err = machine_setup_check(&vars, why);
    if (!err) err = config_check_start("@cluster-master", &vars, 0, why);
    if (!err && plan->k3s.data && !a->ops.dry_run)
        err = pki_open(data_path(arena, a, "pki"), &ca, why);
    pki_close(&ca);
    return err ? why_wrap(why, err,
                          "Troupe would not start, so leave the cluster running. A key in "
                          "config.yaml wins over an option of k3s")
               : ERR_OK;
}

// The export is written first: it keeps `troupe up` from founding a cluster with these keys.
static err_t prepare(arena_t *arena, const import_args_t *a, const import_plan_t *plan,
                     const node_t *export, why_t *why) {
    err_t err = make_folder(arena, a, plan->k3s.data, why);
    if (!err) err = save_export(arena, a, export, why);
    if (!err) err = import_plan_write_settings(plan, why);
    if (!err && plan->k3s.data) err = k3s_files_copy_server(&plan->k3s, why);
    if (!err && plan->k3s.data) err = k3s_files_copy_node(&plan->k3s, why);
    return err ? err : check_start(arena, a, plan, why);
}

// ---- waiting ------------------------------------------------------------------------------------
// Returns true while the source answers. A read that fails leaves the last export in place.
static bool refresh_export(const import_args_t *a, const source_api_t *api, int64_t *next_read_ms) {
    CLEANUP(arena_done) arena_t arena = {0};
    https_answer_t answer;
    node_t *export = NULL;
    why_t why;
    int64_t start_ms = clock_monotonic_ms();
    err_t err = https_call(&api->client, "/version", NULL, &answer, NULL);
    https_answer_done(&answer);
    if (err || start_ms < *next_read_ms) return err != ERR_UNAVAILABLE;
    if (!read_source(&arena, a, api, &export, &why) && save_export(&arena, a, export, &why))
        say(why.text);
    *next_read_ms = clock_monotonic_ms() + READ_AGAIN_MS;
    return true;
}

// The report and the copy of the images may have taken minutes, so it reads the objects first. A
// change just after the start of a read is kept only when the next read has ended.
static void announce_stop(const import_args_t *a, const source_api_t *api,
                          const import_plan_t *plan) {
    arena_t *arena = plan->all.arena;
    const int64_t start_ms = clock_monotonic_ms();
    int64_t next_read_ms = 0;
    (void)refresh_export(a, api, &next_read_ms);
    const int64_t gap_ms = 2 * (clock_monotonic_ms() - start_ms) + READ_AGAIN_MS + POLL_MS;
    text_t steps = {.arena = arena};
    if (plan->k3s.data) {
        const char *reason, *own = former_k3s_own_stop_line(arena, plan->k3s.data, &reason);
        import_plan_print_stop(plan, &steps);
        if (plan->needs_reboots)
            own = arena_printf(arena, "%.*s; sudo reboot", (int)strcspn(own, ";"), own);
        if (!strstr(text_str(&steps), own))
            text_addf(&steps, "\n%sOn this machine instead:\n\n    %s\n", reason, own);
    } else {
        text_add(&steps, "Now stop the old cluster: its pods on all machines, and then its API.\n");
    }
    say(arena_printf(arena,
                     "%s\nThis command reads the objects again and again until then. What changes "
                     "in about the last %lld seconds is lost. It goes on by itself. You may also "
                     "end it or reboot, and type it again afterwards.",
                     text_str(&steps), (long long)gap_ms / 1000 + 1));
}

// A kubelet that still runs has pods, which may write to a volume on the network.
static const char *find_activity(arena_t *arena, const import_plan_t *plan) {
    const char *activity = plan->all.own_node ? former_k3s_activity(arena, true) : NULL;
    for (size_t i = 0; !activity && i < plan->other_addresses.len; i++) {
        const https_client_t kubelet = {.address =
                                            ip_with_port(arena, plan->other_addresses.at[i], 10250),
                                        .timeout_ms = KUBELET_PROBE_MS};
        https_answer_t answer;
        if (https_call(&kubelet, "/healthz", NULL, &answer, NULL) != ERR_UNAVAILABLE)
            activity = arena_printf(arena, "a kubelet still runs at %s", kubelet.address);
        https_answer_done(&answer);
    }
    return activity;
}

static void await_stop(const import_args_t *a, const source_api_t *api, const import_plan_t *plan) {
    CLEANUP(free_charp) char *told = NULL;
    for (int64_t next_read_ms = clock_monotonic_ms() + READ_AGAIN_MS;; wait_for(POLL_MS)) {
        CLEANUP(arena_done) arena_t arena = {0};
        if (refresh_export(a, api, &next_read_ms)) continue;
        const char *activity = find_activity(&arena, plan);
        if (!activity) return;
        // Older versions of k3s-killall.sh end no containers of another data folder.
        const char *cure = plan->k3s.data && plan->all.own_node && former_k3s_has_only_pods(&arena)
                               ? " If the printed line has not ended them, reboot this machine, "
                                 "and type this command again."
                               : "";
        if (!streq(activity, or_empty(told)))
            say(arena_printf(&arena, "Waiting: %s.%s", activity, cure));
        free(told);
        told = str_dup(activity);
    }
}

// ---- the new cluster ----------------------------------------------------------------------------
static const char *next_steps(arena_t *arena, const import_plan_t *plan) {
    text_t text = {.arena = arena};
    if (plan->others.len)
        text_addf(&text, "\nAdd to the line of `troupe join` on each machine:\n\n%s",
                  plan->others.at);
    if (plan->has_other_masters)
        text_add(&text, "\nMasters need the line of `sudo troupe token create --master`.\n");
    if (plan->k3s.data)
        text_add(&text,
                 "\nWhen all works:  sudo troupe import --finish; uninstall k3s only after that\n"
                 "To go back:      sudo troupe node stop; sudo troupe down; sudo troupe reset\n"
                 "                 on ALL machines, and only then enable k3s again\n");
    return text_str(&text);
}

static err_t write_snapshot(arena_t *arena, const import_args_t *a, const import_plan_t *plan,
                            why_t *why) {
    const char *pki = data_path(arena, a, "pki");
    Keys__Keyring *ring = nullptr;
    err_t err = first_keyring_make(pki, why);
    if (!err) err = keyring_read(arena, pki, &ring, why);
    if (err) return err;
    sealed_keys_t *sealing = sealed_keys_join(nullptr, ring);
    err = import_store_write(&plan->all, plan->cluster, plan->revision > 0 ? plan->revision : 1,
                             sealing, data_path(arena, a, SNAPSHOT), why);
    sealed_keys_destroy(&sealing);
    return err;
}

static err_t write_store(arena_t *arena, const import_args_t *a, const import_plan_t *plan,
                         why_t *why) {
    store_ops_t ops = {
        .gap = OFFLINE_REVISION_GAP,
        .vars = {.data = a->ops.vars.data, .run = a->ops.vars.run, .config = a->ops.vars.config}};
    const char *snapshot = data_path(arena, a, SNAPSHOT), *next = next_steps(arena, plan);
    offline_made_t made = {0};
    err_t err = vars_complete(arena, &ops.vars, why);
    if (err) return err;
    offline_anew_t anew = store_anew(&ops, store_dir(arena, &ops, NULL));
    anew.cluster_id = anew.cluster_id >> 1 | 1; // the file has it as a signed number
    anew.progress = NULL;
    const char *id = arena_printf(arena, "id %llu\n", (unsigned long long)anew.cluster_id);
    err = write_snapshot(arena, a, plan, why);
    if (!err) err = fs_replace(data_path(arena, a, NEXT_TEXT), next, strlen(next), 0600, why);
    (void)unlink(data_path(arena, a, STARTED));
    if (!err) err = fs_replace(data_path(arena, a, STORE_ID), id, strlen(id), 0600, why);
    if (!err) err = offline_restore(&anew, snapshot, &made, why);
    free(made.kept);
    return err;
}

static bool has_imported_store(arena_t *arena, const import_args_t *a) {
    uint64_t id = (uint64_t)fs_number_after(data_path(arena, a, STORE_ID), "id ");
    return id && id == offline_cluster_id(data_path(arena, a, "store"));
}

static err_t start(arena_t *arena, const import_args_t *a, why_t *why) {
    const topology_vars_t *vars = &a->ops.vars;
    const char *words[] = {"troupe",    "init",    "--workload",   "--data",     vars->data,
                           "--run-dir", vars->run, "--config-dir", vars->config, NULL};
    text_t next = {.arena = arena};
    (void)unlink(data_path(arena, a, SNAPSHOT));
    (void)unlink(data_path(arena, a, IMPORT_EXPORT));
    err_t err = cmd_init((int)LENGTH_OF(words) - 2, (char **)words + 1, why);
    if (err && strstr(why->text, "calling webhook"))
        say("Set this webhook's failurePolicy to Ignore, with `troupectl edit`, until all machines "
            "have joined.");
    if (err && strstr(why->text, "denied"))
        say("Machines join by this object. Exempt the namespaces kube-public and kube-system from "
            "the policy or webhook, with `troupectl edit`.");
    if (err) return why_wrap(why, err, "the objects are imported; type the command again");
    if (!fs_read(data_path(arena, a, NEXT_TEXT), EXPORT_MAX_BYTES, &next, NULL))
        fputs(text_str(&next), stdout);
    return fs_replace(data_path(arena, a, STARTED), "", 0, 0600, why);
}

// One loss may have been cured while another has come, so their number is not enough.
static bool has_new_loss(const import_plan_t *plan, const char *report_before) {
    text_t report = {.arena = plan->all.arena};
    import_report_notes(&plan->all, IMPORT_LOST, &report);
    for (char *rest = report.at; !is_empty(rest);)
        if (!strstr(report_before, strsep(&rest, "\n"))) return true;
    return false;
}

// The last export and the files of k3s may differ from those that the user has seen.
static err_t load(const import_args_t *a, const char *report_before, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    import_plan_t plan;
    node_t *export = NULL;
    err_t err = load_export(&arena, a, &export, why);
    if (err) return err;
    import_plan_init(&plan, &arena, &a->ops.vars, export);
    int64_t age_ms = clock_wall_ms() - plan.read_wall_ms;
    bool loses_more = has_new_loss(&plan, report_before);
    if (loses_more) print_report(a, &plan);
    if (loses_more || age_ms > EXPORT_FRESH_MS)
        err = store_confirm(&a->ops,
                            arena_printf(&arena,
                                         "The objects were read %s ago. Later changes are lost, "
                                         "unless you start the old cluster and type this again.",
                                         human_duration(&arena, age_ms)),
                            why);
    else
        say(arena_printf(&arena, "The objects were read %s ago. Later changes do not move.",
                         human_duration(&arena, age_ms)));
    if (!err) err = detached_phase("writing the store", why);
    if (!err) err = import_plan_write_settings(&plan, why);
    if (!err && plan.k3s.data) err = k3s_files_copy_server(&plan.k3s, why);
    if (!err && plan.k3s.data) err = k3s_files_copy_settings(&plan.k3s, why);
    if (!err && plan.k3s.data) err = iptables_clean_former_cluster(&arena, why);
    if (!err) err = write_store(&arena, a, &plan, why);
    import_plan_done(&plan);
    return err;
}

// ---- the verb -----------------------------------------------------------------------------------
static err_t check_empty(arena_t *arena, const import_args_t *a, why_t *why) {
    const topology_vars_t *vars = &a->ops.vars;
    bool has_keys = !fs_is_missing(data_path(arena, a, "pki/ca.key")) &&
                    fs_is_missing(data_path(arena, a, IMPORT_FOLDER));
    if (has_keys || machine_setup_is_done(vars) || !config_check_is_new(arena, vars->data))
        return why_set(
            why, ERR_CONFLICT,
            "this machine belongs to a cluster of Troupe, and an import founds a new one. "
            "To delete the present one: troupe down, then troupe reset --delete-data");
    const err_t err = data_record_check_disks(vars, why);
    return err ? err : data_record_check_stopped(vars, why);
}

// Any command of k3s, such as `k3s kubectl`, may leave its programs in the default folder.
static bool has_node_files(arena_t *arena, const char *k3s_data) {
    return fs_has_content(arena_printf(arena, "%s/agent", k3s_data));
}

static err_t move_in(arena_t *arena, const import_args_t *a, why_t *why) {
    source_api_t api;
    import_plan_t plan;
    node_t *export = NULL;
    err_t err = a->ops.dry_run ? ERR_OK : check_empty(arena, a, why);
    if (!err && fs_is_missing(a->kubeconfig) &&
        has_node_files(arena, former_k3s_find_data(arena, a->ops.vars.data)))
        return why_set(why, ERR_NOT_FOUND,
                       "%s is missing. On an agent, type `troupe import --prepare`", a->kubeconfig);
    if (!err) err = source_api_open(arena, a->kubeconfig, &api, why);
    if (!err) err = read_source(arena, a, &api, &export, why);
    bool is_stopped = err == ERR_UNAVAILABLE && !fs_is_missing(data_path(arena, a, IMPORT_EXPORT));
    if (is_stopped) err = load_export(arena, a, &export, why);
    if (err) return err;
    import_plan_init(&plan, arena, &a->ops.vars, node_dup(arena, export));
    text_t lost = {.arena = arena};
    import_report_notes(&plan.all, IMPORT_LOST, &lost);
    print_report(a, &plan);
    err = check_plan(&plan, why);
    if (!err && a->ops.dry_run) err = check_start(arena, a, &plan, why);
    if (!err && has_imported_store(arena, a)) err = check_empty(arena, a, why);
    if (!err && (lost.len || a->ops.dry_run))
        err = store_confirm(&a->ops, "The old cluster's files and objects stay as they are.", why);
    if (!err) err = detached_phase("copying keys, settings and images", why);
    if (!err) err = prepare(arena, a, &plan, export, why);
    if (!err && !is_stopped) announce_stop(a, &api, &plan);
    if (!err) err = detached_phase("waiting for the old cluster to stop", why);
    if (!err) await_stop(a, &api, &plan);
    import_plan_done(&plan);
    return err ? err : load(a, text_str(&lost), why);
}

// The dry run on a server cannot read the files of this machine.
static err_t confirm_other(const import_args_t *a, const k3s_files_t *k3s, why_t *why) {
    CLEANUP(import_objects_done) import_objects_t notes = {.arena = k3s->arena};
    text_t report = {.arena = k3s->arena};
    k3s_files_check_node(k3s, &notes);
    import_report_notes(&notes, IMPORT_CHANGES, &report);
    fputs(text_str(&report), stdout);
    return import_count_notes(&notes, IMPORT_LOST)
               ? store_confirm(&a->ops, "The files of k3s stay as they are.", why)
               : ERR_OK;
}

static err_t check_other_folder(arena_t *arena, const char *k3s_data, why_t *why) {
    const char *in_use = former_k3s_data_in_use(arena);
    struct stat named, used;
    if (!has_node_files(arena, k3s_data))
        return why_set(why, ERR_NOT_FOUND, "%s/agent is missing; name k3s' folder with --k3s-data",
                       k3s_data);
    if (in_use && !stat(k3s_data, &named) && !stat(in_use, &used) &&
        (named.st_dev != used.st_dev || named.st_ino != used.st_ino))
        return why_set(why, ERR_USAGE, "k3s runs with the folder %s, not %s; leave out --k3s-data",
                       in_use, k3s_data);
    return ERR_OK;
}

static err_t prepare_other(arena_t *arena, const import_args_t *a, why_t *why) {
    const char *in_use = former_k3s_data_in_use(arena);
    const char *folder = a->k3s_data ? a->k3s_data : former_k3s_find_data(arena, a->ops.vars.data);
    // The stop line needs the folder as k3s spells it, also if --k3s-data names a link to it.
    const k3s_files_t k3s = {.arena = arena,
                             .vars = &a->ops.vars,
                             .data = in_use ? in_use : folder,
                             .registries = K3S_REGISTRIES};
    err_t err = check_other_folder(arena, folder, why);
    if (!err) err = confirm_other(a, &k3s, why);
    if (!err) err = detached_phase("copying the images", why);
    if (!err) err = make_folder(arena, a, k3s.data, why);
    if (!err) err = k3s_files_copy_node(&k3s, why);
    const char *reason, *line = former_k3s_own_stop_line(arena, k3s.data, &reason);
    if (!err)
        say(arena_printf(
            arena, "This machine is prepared.\n%sWhen the server says so, type here:\n\n    %s",
            reason, line));
    return err;
}

static err_t finish(arena_t *arena, const import_args_t *a, why_t *why) {
    const err_t err = import_finish(arena, &a->ops, why);
    if (!err) (void)unlink(data_path(arena, a, NEXT_TEXT)); // it has the way back
    if (!err)
        say("The import is finished. k3s' uninstall script also ends the network of Troupe's pods, "
            "so "
            "type on each machine:\n\n    sudo troupe node stop; sudo troupe down\n"
            "    sudo k3s-uninstall.sh || sudo k3s-agent-uninstall.sh\n    sudo troupe up -d\n\n"
            "The script also deletes the link kubectl, so install kubectl or use troupectl. It "
            "withdraws the routes that Tailscale advertises.\nWithout it, delete k3s' unit, its "
            "program, its data folder and /etc/rancher/k3s. Troupe can go on running then.");
    return err;
}

// After the way back, k3s has newer objects than a store that was not reset.
static err_t check_resumable(arena_t *arena, const import_args_t *a, why_t *why) {
    const bool has_started = !fs_is_missing(data_path(arena, a, STARTED));
    const bool lacks_data = data_record_check_stopped(&a->ops.vars, NULL);
    if (lacks_data || (!has_started && !former_k3s_activity(arena, false))) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "this machine has the cluster of an earlier import, without what k3s has got "
                   "since. To import anew, first type `troupe reset`. To go on with the "
                   "earlier one, stop k3s and type: %s",
                   has_started ? "troupe up -d" : "troupe import");
}

static err_t run(arena_t *arena, const import_args_t *a, why_t *why) {
    if (a->finishes) return finish(arena, a, why);
    if (a->prepares) return prepare_other(arena, a, why);
    err_t err = has_imported_store(arena, a) && !a->ops.dry_run ? check_resumable(arena, a, why)
                                                                : move_in(arena, a, why);
    if (!err) err = detached_phase("starting Troupe", why);
    return err ? err : start(arena, a, why);
}

err_t cmd_import(int argc, char **argv, why_t *why) {
    import_args_t args = {.kubeconfig = K3S_KUBECONFIG};
    CLEANUP(arena_done) arena_t arena = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, NULL, 0, &len, why);
    if (err) return err;
    if (args.ops.help)
        return cmd_help(
            "troupe import [OPTIONS]",
            "Moves a running cluster to Troupe. Type it on a server of k3s: objects, keys, "
            "settings, images\nand volumes stay. It says when to stop k3s, and how to go "
            "back. After an interruption type it again.",
            options);
    if (args.prepares && (args.finishes || args.ops.dry_run))
        return why_set(why, ERR_USAGE, "--prepare goes with neither --finish nor --dry-run");
    err = admin_vars_complete(&arena, &args.ops.vars, why);
    if (!err && !args.ops.dry_run) err = detached_begin(args.ops.vars.run, argc, argv, why);
    return err ? err : store_result(&args.ops, run(&arena, &args, why), why);
}
