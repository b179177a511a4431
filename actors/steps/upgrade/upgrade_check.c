#include "actors/steps/upgrade/upgrade_check.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/status/status_query.h"
#include "actors/machine/supervisor/cluster_check.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/steps/upgrade/changed_defaults.h"
#include "actors/steps/upgrade/installed_release.h"
#include "runtime/base/version.h"
#include "runtime/net/https_client.h"

static err_t check_member(const store_ops_t *o, arena_t *arena, why_t *why) {
    cluster_status_t status;
    text_t versions = {.arena = arena};
    err_t err = status_query(o, arena, &status, why);
    if (err) return err;
    if (status.nodes_len) (void)status_versions(arena, &status, &versions);
    printf("%s", text_str(&versions));
    if (status.backup) printf("Last backup: %s.\n", status.backup);
    const char *why_not = status_why_not_stop(arena, &status);
    if (!why_not) why_not = status.copies.syncing;
    for (size_t i = 0; !why_not && i < status.operations.len; i++)
        if (status.operations.at[i]->base.descriptor == upgrade_kind.type ||
            status.operations.at[i]->base.descriptor == backup_kind.type)
            why_not = operations_status_describe(arena, status.operations.at[i]);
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
    const char *found = strstr(text_str(&answer.body), "+troupe-"), *version = NULL;
    if (found) found += strlen("+troupe-");
    if (found) version = arena_strndup(arena, found, strspn(found, "0123456789."));
    https_answer_done(&answer);
    return version;
}

err_t upgrade_check_worker(const topology_t *t, arena_t *arena, why_t *why) {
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

static err_t check_start(arena_t *arena, const topology_vars_t *vars, topology_t *ret_topology,
                         text_t *warnings, why_t *why) {
    last_start_t last;
    err_t err = last_start_load(arena, vars->data, &last, why);
    if (!err && !last.topology)
        return why_set(why, ERR_NOT_FOUND, "Troupe has not been started on %s", vars->data);
    if (!err) err = installed_release_check(arena, vars, why);
    if (!err) err = topology_load(arena, last.topology, vars, ret_topology, why);
    if (err) return err;
    config_findings_t found = config_check(arena, ret_topology);
    if (found.errors.len)
        return why_set(why, ERR_INVALID, "it would not start with this configuration:\n%.*s",
                       (int)found.errors.len - 1, found.errors.at);
    text_add(warnings, text_str(&found.warnings));
    err = data_record_check(ret_topology, why);
    if (!err && ret_topology->machines) err = topology_check_machines(ret_topology, why);
    if (!err) err = cluster_check_node_ip(ret_topology, why);
    return err ? why_wrap(why, err, "it would not start") : ERR_OK;
}

// A long reason is cut. So the next step comes first, and findings that may not fit go to `rest`.
static err_t check_defaults(arena_t *arena, const topology_t *t, text_t *rest, why_t *why) {
    constexpr size_t SHOWN_MAX_BYTES = WHY_TEXT_MAX / 2;
    text_t all = {.arena = arena};
    size_t count = 0;
    changed_defaults_find(arena, t, &all);
    if (!all.len) return ERR_OK;
    for (const char *c = all.at; *c; c++) count += *c == '\n';
    const bool is_long = all.len > SHOWN_MAX_BYTES;
    if (is_long) text_addf(rest, "All that would fail:\n%s", all.at);
    return why_set(why, ERR_CONFLICT,
                   "the safer defaults of " TROUPE_VERSION " may stop something that works now. "
                   "Change it, or accept that on this machine: sudo touch "
                   "%s/" CHANGED_DEFAULTS_ACCEPTED "\n%s%.*s",
                   t->vars.config,
                   is_long ? arena_printf(arena,
                                          "There are %zu findings. `upgrade --check` of the new "
                                          "program lists all. They begin with:\n",
                                          count)
                           : "",
                   (int)all.len - 1, all.at);
}

err_t upgrade_check_start(arena_t *arena, const topology_vars_t *vars, text_t *warnings,
                          why_t *why) {
    topology_t topology;
    const err_t err = check_start(arena, vars, &topology, warnings, why);
    return err ? err : check_defaults(arena, &topology, warnings, why);
}

err_t upgrade_check_machine(const store_ops_t *o, arena_t *arena, why_t *why) {
    topology_t topology = {0};
    text_t warnings = {.arena = arena};
    printf("This program has the version %s.\n", version_build());
    err_t err = check_start(arena, &o->vars, &topology, &warnings, why);
    if (err) return err;
    printf("It accepts the configuration%s\n%s", warnings.len ? ", with warnings:" : ".",
           text_str(&warnings));
    text_t findings = {.arena = arena};
    err = check_defaults(arena, &topology, &findings, why);
    fputs(text_str(&findings), stdout);
    if (err) return err;
    return role_is_in(&topology, "store") ? check_member(o, arena, why)
                                          : upgrade_check_worker(&topology, arena, why);
}
