// The counters of every actor of the cluster, as Prometheus reads them: for a textfile collector,
// or a socket unit that runs this per scrape.
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/status/status_query.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/command/client.h"
#include "actors/shared/host/run_reports.h"
#include "cli/troupe/cmd.h"
#include "runtime/actor/metrics.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <libgen.h>

enum { TIMEOUT_MS = 5000 };

typedef struct {
    const char *run, *socket, *data;
    bool help;
} metrics_t;

static const option_t options[] = {
    {"data", 0, OPTION_STRING, offsetof(metrics_t, data), "DIR", "data folder [/var/lib/troupe]"},
    {"run-dir", 0, OPTION_STRING, offsetof(metrics_t, run), "DIR", "sockets [/run/troupe]"},
    {"socket", 0, OPTION_STRING, offsetof(metrics_t, socket), "PATH",
     "the cluster's command socket [RUN-DIR/troupe.sock]"},
    {"help", 'h', OPTION_FLAG, offsetof(metrics_t, help), NULL, "this text"},
    {NULL},
};

static err_t print(client_t *client, arena_t *arena, why_t *why) {
    Actor__ListActors list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_actors__descriptor)};
    Actor__GetMetrics get = {PROTOBUF_C_MESSAGE_INIT(&actor__get_metrics__descriptor)};
    void *infos, *metrics;
    failure_t failure;
    err_t e = client_call(client, arena, "apiserver", &list.base, &actor__actor_infos__descriptor,
                          &infos, &failure);
    if (!e)
        e = client_call(client, arena, "apiserver", &get.base, &actor__metrics__descriptor,
                        &metrics, &failure);
    if (e) return why_set(why, e, "%s", failure.message);
    text_t text = {.arena = arena};
    metrics_print(infos, metrics, &text);
    fwrite(text_str(&text), 1, text.len, stdout);
    return ERR_OK;
}

// With a repository, each master shows the outcome of the cluster's backups.
static void print_backup(arena_t *arena, const char *data, const Operations__BackupPolicy *policy) {
    last_start_t last;
    if (last_start_load(arena, data, &last, NULL) || !last.topology) return;
    int64_t made_ms = backup_last(arena, &last.vars).made_wall_ms;
    bool has_failed = !fs_is_missing(arena_printf(arena, "%s/" BACKUP_FAILURE_FILE, last.vars.run));
    if (policy && policy->status && policy->status->lastsenttime)
        made_ms = time_wall_ms(policy->status->lastsenttime);
    if (policy) has_failed |= backup_policy_status_has_failed(policy);
    if (made_ms)
        printf("# TYPE troupe_backup_timestamp_seconds gauge\n"
               "troupe_backup_timestamp_seconds{node=\"%s\"} %lld\n",
               last.vars.node, (long long)(made_ms / 1000));
    printf("# TYPE troupe_backup_failed gauge\ntroupe_backup_failed{node=\"%s\"} %d\n", last.vars.node,
           has_failed);
}

// A master that cannot be asked has a problem, too.
static void print_status(arena_t *arena, const metrics_t *m, bool has_api) {
    store_ops_t ops = {.vars = {.data = m->data, .run = m->run}};
    if (m->socket) ops.vars.run = dirname(arena_strdup(arena, m->socket));
    cluster_status_t status = {0};
    problems_t problems;
    why_t why;
    text_t text = {.arena = arena};
    (void)!status_query_problems(&ops, arena, &status, &problems, &why);
    if (has_api) print_backup(arena, m->data ? m->data : "/var/lib/troupe", status.policy);
    problems_print_metric(&problems, &text);
    fputs(text_str(&text), stdout);
}

err_t cmd_metrics(int argc, char **argv, why_t *why) {
    metrics_t m = {0};
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &m, NULL, 0, &positional_len, why);
    if (e) return e;
    if (m.help)
        return cmd_help("troupe metrics [OPTIONS]",
                        "Prints the counters of every actor and the problems of `troupe status` in\n"
                        "Prometheus' text format.",
                        options);
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR);
    arena_t arena = {0};
    client_options_t to = {.socket = vars_socket(&arena, m.socket, m.run),
                           .timeout_ms = TIMEOUT_MS};
    client_t *client;
    e = client_new(&to, &client, why);
    if (!e) {
        e = print(client, &arena, why);
        client_destroy(&client);
    }
    print_status(&arena, &m, !e);
    arena_done(&arena);
    return e;
}
