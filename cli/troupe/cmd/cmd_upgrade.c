// cmd_upgrade - says what a restart of this machine with this program would do. It changes nothing.
#include "actors/machines/machine_files.h"
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/admin/token_ops.h"
#include "cli/troupe/check/config_check.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/topology/data_record.h"
#include "cli/troupe/topology/last_start.h"
#include "cli/troupe/topology/role.h"
#include "cli/troupe/topology/topology_machines.h"
#include "cli/troupe/view/status_query.h"
#include "runtime/base/version.h"
#include "runtime/net/https_client.h"

typedef struct {
    store_ops_t ops;
    bool checks;
} upgrade_flags_t;

static const option_t options[] = {
    {"check", 0, OPTION_FLAG, offsetof(upgrade_flags_t, checks), NULL, "say what would happen"},
    VARS_OPTIONS(upgrade_flags_t, ops.vars),
    {"help", 'h', OPTION_FLAG, offsetof(upgrade_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

static err_t check_member(const store_ops_t *o, arena_t *arena, why_t *why) {
    cluster_status_t status;
    text_t versions = {.arena = arena};
    err_t err = status_query(o, arena, &status, why);
    if (err) return err;
    if (status.nodes_len) (void)status_versions(arena, &status, &versions);
    printf("%s", text_str(&versions));
    if (status.backup) printf("Last backup: %s.\n", status.backup);
    const char *why_not = status_why_not_stop(arena, &status);
    if (why_not)
        return why_set(why, ERR_UNAVAILABLE, "do not restart this machine now: %s", why_not);
    puts(status_may_fail(status.store)
             ? "This machine may be restarted now. The other masters serve meanwhile."
             : "This machine may be restarted now. The API pauses meanwhile; containers go on.");
    return ERR_OK;
}

// Returns the version of the master at `address`; NULL: it does not answer. A worker has no CA, and
// needs none for this advice.
static const char *ask_version(arena_t *arena, const char *address) {
    enum { TIMEOUT_MS = 3000 };
    const https_client_t client = {.address = token_address(arena, NULL, address),
                                   .timeout_ms = TIMEOUT_MS};
    https_answer_t answer;
    if (https_call(&client, "/version", NULL, &answer, NULL)) return NULL;
    const char *found = strstr(text_str(&answer.body), "+troupe."), *version = NULL;
    if (found) found += strlen("+troupe.");
    if (found) version = arena_strndup(arena, found, strspn(found, "0123456789."));
    https_answer_done(&answer);
    return version;
}

static err_t check_worker(const topology_t *t, arena_t *arena, why_t *why) {
    known_machine_t *files = NULL;
    size_t len = 0;
    bool knows_all = t->machines && !machine_files_read(arena, t->machines, &files, &len, NULL);
    for (size_t i = 0; i < len; i++) {
        if (!streq(or_empty(files[i].role), "master")) continue;
        const char *version = ask_version(arena, files[i].address);
        knows_all &= version != NULL;
        if (!version) printf("The master %s does not report its version.\n", files[i].name);
        if (version && strverscmp(version, TROUPE_VERSION) < 0)
            return why_set(why, ERR_UNAVAILABLE,
                           "do not restart this machine now: upgrade the master %s first, which "
                           "runs %s",
                           files[i].name, version);
    }
    printf("This worker may be restarted %s. Its containers go on.\n",
           knows_all ? "now" : "after all masters are upgraded");
    return ERR_OK;
}

static err_t check(const store_ops_t *o, arena_t *arena, why_t *why) {
    last_start_t last;
    topology_t topology;
    err_t err = last_start_load(arena, o->vars.data, &last, why);
    if (!err && !last.topology)
        return why_set(why, ERR_NOT_FOUND, "Troupe has not been started on %s", o->vars.data);
    if (!err) err = topology_load(arena, last.topology, &o->vars, &topology, why);
    if (err) return err;
    printf("This program has the version %s.\n", version_build());
    config_findings_t found = config_check(arena, &topology);
    if (found.errors.len)
        return why_set(why, ERR_INVALID, "it would not start with this configuration:\n%.*s",
                       (int)found.errors.len - 1, found.errors.at);
    err = data_record_check(&topology, why);
    if (!err && topology.machines) err = topology_check_machines(&topology, why);
    if (err) return why_wrap(why, err, "it would not start");
    printf("It accepts the configuration%s\n%s", found.warnings.len ? ", with warnings:" : ".",
           text_str(&found.warnings));
    return role_is_in(&topology, "store") ? check_member(o, arena, why)
                                          : check_worker(&topology, arena, why);
}

err_t cmd_upgrade(int argc, char **argv, why_t *why) {
    upgrade_flags_t flags = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, NULL, 0, &len, why);
    if (err) return err;
    if (flags.ops.help)
        return cmd_help("troupe upgrade --check [OPTIONS]",
                        "Type it with the new program before you restart a machine. It checks the "
                        "configuration, shows\nall nodes' versions, and says whether the cluster "
                        "can do without this machine. Exit code 0: it can.",
                        options);
    if (!flags.checks)
        return why_set(why, ERR_USAGE, "add --check; the upgrade itself is done by the packages");
    CLEANUP(arena_done) arena_t arena = {0};
    err = admin_vars_complete(&arena, &flags.ops.vars, why);
    return err ? err : check(&flags.ops, &arena, why);
}
