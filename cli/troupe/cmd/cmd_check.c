// check - checks this machine before a start. In a running cluster it compares the nodes with the
// API, and sends real traffic.
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/node_images.h"
#include "actors/machine/admin/runtime_client.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/check/check_host.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/requirements.h"
#include "actors/machine/status/status_query.h"
#include "actors/machine/supervisor/cluster_check.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/node_problems.h"
#include "actors/steps/backup/location_files.h"
#include "cli/troupe/check/check_traffic.h"
#include "cli/troupe/check/compare_nodes.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/base/str_list.h"
#include <unistd.h>

enum { RETRY_S = 30, RETRY_MAX_S = 600, CONNECT_MS = 10 * 1000, NODES_MAX = 256 };

typedef struct {
    topology_vars_t vars;
    const char *image;
    int64_t retry_s;
    bool master, worker, witness, no_traffic, help;
    const char *nodes[NODES_MAX]; // none: all
    size_t nodes_len;
} check_args_t;

static const option_t options[] = {
    {"master", 0, OPTION_FLAG, offsetof(check_args_t, master), NULL,
     "before `init` or `join --master`: check what a master needs"},
    {"worker", 0, OPTION_FLAG, offsetof(check_args_t, worker), NULL,
     "before `join`: check what a worker needs"},
    {"witness", 0, OPTION_FLAG, offsetof(check_args_t, witness), NULL,
     "before `join --witness`: check what a witness needs"},
    {"image", 0, OPTION_STRING, offsetof(check_args_t, image), "IMAGE",
     "the image of the test pods [Troupe's own busybox]"},
    {"wait", 0, OPTION_COUNT, offsetof(check_args_t, retry_s), "SECONDS",
     "how long a difference may last, and a test pod retries a request [30]"},
    {"no-traffic", 0, OPTION_FLAG, offsetof(check_args_t, no_traffic), NULL,
     "start no test pods; the check then changes nothing"},
    VARS_FOLDER_OPTIONS(check_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(check_args_t, help), NULL, "this text"},
    {NULL},
};

static void print_report(check_report_t *report) {
    check_report_flush(report);
    fputs(text_str(&report->lines), stdout);
    fflush(stdout);
    text_reset(&report->lines);
}

// ---- this machine -------------------------------------------------------------------------------
// Returns the topology of the role that the options name, else the one that `troupe up` starts.
static const char *topology_of(arena_t *arena, const check_args_t *a, bool is_running) {
    const char *prepared = arena_printf(arena, "%s/topology.yaml", a->vars.config);
    last_start_t last;
    if (!is_running && (a->master || a->worker || a->witness))
        return a->master ? "@cluster-master" : a->worker ? "@cluster-worker" : "@cluster-witness";
    if (!last_start_load(arena, a->vars.data, &last, NULL) && last.topology) return last.topology;
    return access(prepared, R_OK) == 0 ? prepared : "@all-in-one";
}

// Each of these lines says what is allowed, or what to type.
static void report_lines(check_report_t *report, problem_id_t id, text_t lines) {
    for (char *rest = lines.at; !is_empty(rest);)
        PROBLEMS_REPORT(&report->problems, id, .report = strsep(&rest, "\n"), .next_step = "");
}

static void report_files(check_report_t *report, arena_t *arena, const topology_t *t,
                         bool is_set_up) {
    problems_t *out = &report->problems;
    why_t why;
    if (data_record_check_files(t, &why) || last_start_check(t->vars.data, &why))
        return PROBLEMS_REPORT(out, PROBLEM_DATA_UNUSABLE, .report = why.text);
    // A role that is not set up yet has no folder of machines. Only root can read the key.
    err_t err = t->machines && is_set_up ? topology_check_machines(t, &why) : ERR_OK;
    if (err && err != ERR_PERMISSION)
        PROBLEMS_REPORT(out, PROBLEM_CONFIG_REFUSED, .report = why.text);
    if (cluster_check_node_ip(t, &why))
        PROBLEMS_REPORT(out, PROBLEM_CONFIG_REFUSED, .report = why.text);
    const config_findings_t found = config_check(arena, t);
    const bool is_new = config_check_is_new(arena, t->vars.data);
    report_lines(report, PROBLEM_CONFIG_REFUSED, found.errors);
    report_lines(report, is_new ? PROBLEM_CONFIG_REFUSED : PROBLEM_CONFIG_IGNORED, found.warnings);
    report_lines(report, PROBLEM_CONFIG_IGNORED, found.notes);
    if (!out->len) check_report_ok(report, "configuration", "", "no mistakes");
}

static unsigned needs_of(const topology_t *t) {
    bool has_links = false;
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t i = 0; i < t->processes[p].listens_len; i++)
            has_links |= has_suffix(t->processes[p].listens[i].endpoint, ":6440");
    if (role_is_in(t, "apiserver") && has_links) return NEEDED_BY_MASTER;
    return role_is_in(t, "kubelet") ? NEEDED_BY_WORKER : NEEDED_BY_WITNESS;
}

static void report_requirements(check_report_t *report, arena_t *arena, const topology_t *t) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    text_t missing = {.arena = arena};
    unsigned role = needs_of(t);
    unsigned waived = config_check_has_own_cni(&t->vars) ? REQUIREMENTS_OWN_CNI : 0;
    requirements_missing_here(&missing, role | waived);
    if (gateway && gateway->port && role != NEEDED_BY_MASTER)
        requirements_port_here(&missing, arena_printf(arena, "%d", (int)gateway->port));
    report_lines(report, PROBLEM_REQUIREMENT_MISSING, missing);
    if (!missing.len) check_report_ok(report, "machine", "", "programs and ports");
}

static void report_host(check_report_t *report, arena_t *arena, const topology_t *t) {
    host_findings_t found = {0};
    if (!role_first_args("kubelet", t, arena)) return;
    check_host(arena, t, &found);
    for (size_t i = 0; i < found.len; i++)
        problems_add(&report->problems,
                     (problem_t){.id = found.at[i].name,
                                 .severity = found.at[i].severity == HOST_ERROR ? PROBLEM_ERROR
                                                                                : PROBLEM_WARNING,
                                 .subject = "machine",
                                 .message = host_finding_text(arena, &found.at[i])});
    if (!found.len)
        check_report_ok(report, "machine", "",
                        "kernel, cgroups, routes, firewall, resolver, disk and clock");
}

static void report_runtime(check_report_t *report, arena_t *arena, const topology_t *t) {
    const kubelet_args_t *kubelet = role_first_args("kubelet", t, arena);
    if (!kubelet || kubelet->simulated) return;
    runtime_client_t client = {0};
    const Cri__ListContainersResponse *containers;
    why_t why;
    const char *socket = is_empty(kubelet->socket) ? NULL : kubelet->socket;
    err_t err = runtime_client_open(&client, arena, socket, t->vars.run, &why);
    if (!err) err = runtime_client_containers(&client, &containers, &why);
    runtime_client_close(&client);
    if (!err) return check_report_ok(report, "runtime", "", "containerd answers");
    PROBLEMS_REPORT(&report->problems, PROBLEM_RUNTIME_UNREACHABLE, .cause = why.text,
                    .path = t->vars.data);
}

// ---- the cluster --------------------------------------------------------------------------------
static err_t report_traffic(check_report_t *report, arena_t *arena, client_t *client,
                            const check_args_t *a, const char **nodes, size_t len, why_t *why) {
    CLEANUP(close_fdp) int lock = -1;
    err_t err = lock_take(arena_printf(arena, "%s/check.lock", a->vars.run), 0, &lock, why);
    if (err) return why_wrap(why, err, "another check runs, or sudo is missing");
    check_plan_t plan = {.image = a->image ? a->image : node_images_for_check(arena),
                         .retry_s = a->retry_s,
                         .targets = ARENA_ARRAY(arena, check_target_t, len),
                         .len = len};
    for (size_t i = 0; i < len; i++) plan.targets[i].node = nodes[i];
    return check_traffic(client, arena, &plan, report, why);
}

static err_t report_nodes(check_report_t *report, arena_t *arena, client_t *client,
                          const check_args_t *a, why_t *why) {
    admin_list_t nodes;
    err_t err = admin_list(client, arena, &node_kind, NULL, "", &nodes, why);
    if (err) return why_wrap(why, err, "list the nodes (see `troupe status`)");
    const char **names = ARENA_ARRAY(arena, const char *, nodes.len + 1);
    size_t ready = 0;
    for (size_t i = 0; i < nodes.len; i++) names[i] = object_meta_read(nodes.at[i])->name;
    for (size_t i = 0; i < a->nodes_len; i++)
        if (!str_list_has(names, nodes.len, a->nodes[i]))
            return why_set(why, ERR_NOT_FOUND, "no node is called \"%s\"", a->nodes[i]);
    if (!nodes.len) PROBLEMS_REPORT(&report->problems, PROBLEM_NO_NODES);
    for (size_t i = 0; i < nodes.len; i++)
        if ((!a->nodes_len || str_list_has(a->nodes, a->nodes_len, names[i])) &&
            check_report_node(report, (const Core__Node *)nodes.at[i]))
            names[ready++] = names[i];
    print_report(report);
    if (!ready) return ERR_OK;
    err = compare_nodes(client, names, ready, a->retry_s * 1000, report, why);
    print_report(report);
    return err || a->no_traffic ? err : report_traffic(report, arena, client, a, names, ready, why);
}

static void report_actors(check_report_t *report, arena_t *arena, client_t *client) {
    cluster_status_t status = {.own = {.arena = arena}};
    status_query_actors(client, arena, &status);
    problems_add_all(&report->problems, &status.own);
    node_problems_find_in_actors(&status, &report->problems);
}

// report_files has the mistakes of the address. Only root can read the password.
static void report_location(check_report_t *report, arena_t *arena, const topology_vars_t *vars) {
    backup_config_t config;
    location_t location;
    why_t why;
    if (geteuid() || backup_config_read(arena, vars, &config, NULL) || is_empty(config.location) ||
        location_url_mistake(config.location))
        return;
    if (location_open(arena, vars, config.location, &location, &why) ||
        location_files_try(&location, &why))
        return PROBLEMS_REPORT(&report->problems, PROBLEM_CONFIG_IGNORED, .next_step = "",
                               .report = arena_printf(arena, "backupLocation: %s", why.text));
    check_report_ok(report, "configuration", "", "this master can read backupLocation");
}

static err_t report_cluster(check_report_t *report, arena_t *arena, const check_args_t *a,
                            why_t *why) {
    client_t *client = NULL;
    err_t err = admin_connect(&a->vars, CONNECT_MS, &client, why);
    if (!err) report_actors(report, arena, client);
    if (!err) report_location(report, arena, &a->vars);
    if (!err) err = report_nodes(report, arena, client, a, why);
    client_destroy(&client);
    return err;
}

static err_t check(check_report_t *report, arena_t *arena, const check_args_t *a, why_t *why) {
    bool is_running = service_runs(&a->vars);
    topology_t t;
    err_t err = topology_load(arena, topology_of(arena, a, is_running), &a->vars, &t, why);
    if (err) return err;
    report_files(report, arena, &t, is_running || !(a->master || a->worker || a->witness));
    if (is_running && role_is_in(&t, "apiserver")) return report_cluster(report, arena, a, why);
    if (a->nodes_len)
        return why_set(why, ERR_USAGE, "%s: nodes can be named only on a running master",
                       a->nodes[0]);
    if (!is_running) report_requirements(report, arena, &t);
    report_host(report, arena, &t);
    if (is_running) report_runtime(report, arena, &t);
    PROBLEMS_REPORT(&report->problems, PROBLEM_NOT_TESTED,
                    .cause = is_running ? "this machine is no master"
                                        : "Troupe does not run on this machine");
    return ERR_OK;
}

err_t cmd_check(int argc, char **argv, why_t *why) {
    check_args_t args = {.retry_s = RETRY_S};
    err_t err = options_parse(options, argc - 1, argv + 1, &args, args.nodes, NODES_MAX,
                              &args.nodes_len, why);
    if (err) return err;
    if (args.help)
        return cmd_help("troupe check [NODE...] [OPTIONS]",
                        "Before a start it checks the configuration files and this machine, and "
                        "changes nothing.\n"
                        "On a running master it checks all nodes, or the named ones. It compares "
                        "the containers,\n"
                        "rules, routes, names and mounts of each with the API. Then it sends "
                        "traffic from test\n"
                        "pods, and removes these. The exit status is 1 if a check fails.",
                        options);
    if (args.master + args.worker + args.witness > 1)
        return why_set(why, ERR_USAGE, "--master, --worker and --witness: give one of them");
    if (args.retry_s < 1 || args.retry_s > RETRY_MAX_S)
        return why_set(why, ERR_USAGE, "--wait: must be 1 to %d", RETRY_MAX_S);
    arena_t arena = {0};
    check_report_t report = {.problems = {.arena = &arena}, .lines = {.arena = &arena}};
    err = admin_vars_complete(&arena, &args.vars, why);
    if (!err) err = check(&report, &arena, &args, why);
    print_report(&report);
    if (!err && report.failures)
        err = why_set(why, ERR_UNAVAILABLE, "%zu check%s failed", report.failures,
                      report.failures == 1 ? "" : "s");
    arena_done(&arena);
    return err;
}
