#include "actors/machine/status/status_query.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/admin_pods.h"
#include "actors/machine/admin/timeouts_ops.h"
#include "actors/machine/backup/backup_gaps.h"
#include "actors/machine/backup/other_masters.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/status/master_files.h"
#include "actors/machine/status/master_keys.h"
#include "actors/shared/liveness/allowances.h"
#include "actors/shared/network/api_address.h"
#include "actors/shared/problems/problem_table.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/base/clock.h"
#include "runtime/linux/dev_machine.h"
#include "troupe/machines.pb-c.h"

enum { STATUS_TIMEOUT_MS = 5000, KEYS_TIMEOUT_MS = 1000 };

// Returns true if the source was read. Otherwise it records the problem.
static bool was_read(cluster_status_t *status, const char *source, err_t err, const why_t *why) {
    if (err)
        PROBLEMS_REPORT(&status->own, PROBLEM_SOURCE_UNREADABLE, .name = source,
                        .report = why->text);
    return !err;
}

// ---- the store ----------------------------------------------------------------------------------
static err_t ask_member(client_t *client, arena_t *arena, const char *to, const char *member,
                        const Store__StatusReply **ret_reply, why_t *why) {
    Store__StatusRequest request = STORE__STATUS_REQUEST__INIT;
    void *reply;
    request.member = member;
    err_t err =
        store_ask(client, arena, to, &request.base, &store__status_reply__descriptor, &reply, why);
    if (!err) *ret_reply = reply;
    return err;
}

// Asks each member to which `first` has a link. The store at `to` passes the requests on.
static void ask_other_members(client_t *client, arena_t *arena, const char *to,
                              const Store__StatusReply *first, cluster_status_t *status) {
    const Store__StatusReply **replies =
        ARENA_ARRAY(arena, const Store__StatusReply *, first->n_peers + 1);
    const char *silent = NULL;
    size_t len = 0;
    why_t why;
    replies[len++] = first;
    for (size_t i = 0; i < first->n_peers; i++) {
        const Store__PeerStatus *p = first->peers[i];
        if (streq(p->member, first->member) || p->lacks_link) continue;
        if (!ask_member(client, arena, to, p->member, &replies[len], &why))
            len++;
        else if (!is_empty(first->leader) && status_member_is_up(first, p))
            silent = arena_printf(arena, "%s: %s", p->member, why.text);
    }
    status->links = member_links_of(arena, replies, len);
    if (silent && !status->links.missing.len) // which would be the cause
        PROBLEMS_REPORT(&status->own, PROBLEM_SOURCE_UNREADABLE, .name = "members",
                        .cause = silent);
}

// Only the leader knows how the others are. Where none leads, the member of this machine says who
// is missing.
static err_t ask_store(const store_ops_t *o, arena_t *arena, cluster_status_t *status, why_t *why) {
    const char *const to[] = {"store", arena_printf(arena, "store/%s", o->vars.node)};
    const Store__StatusReply *reply = NULL;
    why_t first;
    err_t err = ERR_UNAVAILABLE;
    for (size_t i = 0; i < LENGTH_OF(to) && err; i++) {
        client_t *client = NULL;
        why_t *failed = i ? NULL : &first;
        err = store_connect_to(o, to[i], &client, failed);
        if (!err) err = ask_member(client, arena, to[i], "", &reply, failed);
        if (!err && !is_empty(reply->leader) && !streq(reply->member, reply->leader))
            err = ask_member(client, arena, to[i], reply->leader, &reply, failed);
        if (!err) ask_other_members(client, arena, to[i], reply, status);
        client_destroy(&client);
    }
    if (err)
        (void)why_set(why, err, "%s", first.text);
    else
        status->store = reply;
    return err;
}

// ---- the API server -----------------------------------------------------------------------------
static void ask_about_keys(const store_ops_t *o, arena_t *arena, cluster_status_t *status) {
    // An API server that is not ready can be reached only by its address.
    const char *server =
        status->api_problem ? arena_printf(arena, "apiserver/%s", o->vars.node) : "apiserver";
    client_options_t to = {.socket = arena_printf(arena, "%s/troupe.sock", o->vars.run),
                           .peer = status->api_problem ? "store" : NULL,
                           .timeout_ms = KEYS_TIMEOUT_MS};
    client_t *client = NULL;
    size_t masters_len = 0;
    for (size_t i = 0; i < status->store->n_peers; i++)
        masters_len += !streq(status->store->peers[i]->role, "witness");
    if (is_empty(status->store->leader)) return;
    const Keys__MasterStates *states = NULL;
    why_t why;
    err_t err = client_new(&to, &client, &why);
    if (!err) err = master_keys_ask(client, arena, server, masters_len, &states, &why);
    client_destroy(&client);
    if (err && status->api_problem) return;
    if (!was_read(status, "keys of the masters", err, &why)) return;
    master_keys_find_problems(states, &status->own);
    const Keys__MasterState *own = states->masters[0];
    if (status->api_problem && own->keyring && *own->problem) status->api_problem = own->problem;
}

// The holder of a gateway's Lease is "ADDRESS:PORT".
static void ask_api_ports(client_t *client, arena_t *arena, cluster_status_t *status) {
    const Store__StatusReply *store = status->store;
    const char **ports = ARENA_ARRAY(arena, const char *, store->n_peers + 1);
    status->api_ports = ports;
    for (size_t i = 0; i < store->n_peers; i++) {
        const char *name = arena_printf(arena, GATEWAY_LEASE_PREFIX "%s", store->peers[i]->member);
        void *found;
        why_t why;
        const err_t err = admin_get(client, arena, &lease_kind, "kube-system", name, &found, &why);
        if (err == ERR_NOT_FOUND) continue;
        if (!was_read(status, "ports of the masters", err, &why)) return;
        const Coordination__LeaseSpec *spec = ((const Coordination__Lease *)found)->spec;
        const char *colon = spec ? strrchr(or_empty(spec->holderidentity), ':') : NULL;
        if (colon) ports[i] = colon + 1;
    }
}

static void ask_about_volumes(client_t *client, arena_t *arena, cluster_status_t *status) {
    admin_list_t volumes, claims, pods;
    why_t why;
    err_t err = admin_list(client, arena, &persistentvolume_kind, NULL, "", &volumes, &why);
    if (!was_read(status, "volumes", err, &why)) return;
    status->copies =
        copies_status(arena, volumes.at, volumes.len, status->nodes, status->nodes_len);
    err = admin_list(client, arena, &persistentvolumeclaim_kind, NULL, "", &claims, &why);
    if (was_read(status, "claims", err, &why))
        status->volumes = volume_coverage_of(arena, volumes.at, volumes.len, claims.at, claims.len);
    err = admin_list(client, arena, &pod_kind, NULL,
                     "spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed", &pods, &why);
    if (!was_read(status, "pods", err, &why)) return;
    status->pods = pods.at;
    status->pods_len = pods.len;
}

static void ask_about_operations(client_t *client, arena_t *arena, cluster_status_t *status) {
    const kind_t *const kinds[] = {&backup_kind, &volumemove_kind, &restore_kind, &upgrade_kind};
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        admin_list_t all;
        why_t why;
        const err_t err = admin_list(client, arena, kinds[i], NULL, "", &all, &why);
        if (was_read(status, kinds[i]->plural, err, &why))
            operations_status_add(&status->operations, arena, all.at, all.len);
    }
}

// The pod of a Job that has ended shows what the next one needs.
static void ask_about_gaps(client_t *client, arena_t *arena, cluster_status_t *status) {
    backup_gaps_view_t view = {
        .nodes = {.at = (ProtobufCMessage *const *)status->nodes, .len = status->nodes_len},
        .claims = {.at = status->volumes.claims, .len = status->volumes.claims_len}};
    const kind_t *const kinds[] = {&pod_kind, &namespace_kind, &persistentvolume_kind};
    backup_gaps_list_t *const lists[] = {&view.pods, &view.namespaces, &view.volumes};
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        admin_list_t all;
        why_t why;
        err_t err = admin_list(client, arena, kinds[i], NULL, "", &all, &why);
        if (!err && kinds[i] == &pod_kind)
            err = admin_pods_add_workloads(client, arena, &all, &why);
        if (!was_read(status, kinds[i]->plural, err, &why)) return;
        *lists[i] = (backup_gaps_list_t){.at = all.at, .len = all.len};
    }
    backup_gaps_report(backup_gaps_find(arena, &view), &status->own);
}

static void ask_about_policy(client_t *client, arena_t *arena, cluster_status_t *status) {
    void *policy;
    why_t why;
    const err_t err =
        admin_get(client, arena, &backuppolicy_kind, "", BACKUP_POLICY_NAME, &policy, &why);
    if (err != ERR_NOT_FOUND && was_read(status, "BackupPolicy", err, &why))
        status->policy = policy;
}

static void ask_about_backups(client_t *client, arena_t *arena, cluster_status_t *status) {
    void *map;
    why_t why;
    const err_t err = admin_get(client, arena, &configmap_kind, BACKUP_SUMMARY_NAMESPACE,
                                BACKUP_SUMMARY_NAME, &map, &why);
    const bool has_summary =
        err != ERR_NOT_FOUND && was_read(status, "state of the backup repository", err, &why);
    if (has_summary) status->repository = backup_summary_parse(arena, map);
    if (has_summary || status->policy) ask_about_gaps(client, arena, status);
}

static void ask_about_settings(client_t *client, arena_t *arena, cluster_status_t *status) {
    const Core__ConfigMap *timeouts = NULL;
    void *mark;
    why_t why;
    err_t err = admin_get(client, arena, &configmap_kind, "kube-system", IMPORT_UNFINISHED_NAME,
                          &mark, &why);
    status->is_importing = !err;
    if (err == ERR_NOT_FOUND) err = ERR_OK;
    if (!err && status->machines_len) err = timeouts_get_map(client, arena, &timeouts, &why);
    if (!was_read(status, "settings of the cluster", err, &why) || !status->machines_len) return;
    const bool is_lone = status->nodes_len == 1 && !(status->faults && status->faults->n_rules);
    status->timeouts = timeouts_describe(arena, allowances_setting(timeouts), is_lone);
    const allowances_t all = allowances_parse(arena, timeouts);
    status->allowances = ARENA_ARRAY(arena, const char *, all.len + 1);
    status->allowances_len = all.len;
    for (size_t i = 0; i < all.len; i++)
        status->allowances[i] = allowance_describe(arena, &all.at[i], clock_wall_ms());
}

void status_query_actors(client_t *client, arena_t *arena, cluster_status_t *status) {
    Actor__ListFaults faults = ACTOR__LIST_FAULTS__INIT;
    Actor__ListActors actors = ACTOR__LIST_ACTORS__INIT;
    void *reply;
    why_t why;
    err_t err = admin_ask(client, arena, &faults.base, &actor__faults__descriptor, &reply, &why);
    if (!err) status->faults = reply;
    if (!err)
        err = admin_ask(client, arena, &actors.base, &actor__actor_infos__descriptor, &reply, &why);
    if (was_read(status, STATUS_SOURCE_ACTORS, err, &why)) status->actors = reply;
}

static bool is_witness(const Store__StatusReply *store, const char *member) {
    for (size_t i = 0; i < store->n_peers; i++)
        if (streq(store->peers[i]->member, member)) return streq(store->peers[i]->role, "witness");
    return false;
}

// Without a majority the API server cannot answer: the status says so, and goes on.
static void ask_api_server(const store_ops_t *o, arena_t *arena, cluster_status_t *status) {
    if (is_empty(status->store->leader)) {
        const machine_entry_t *other = other_masters_find(arena, &o->vars, NULL, true);
        status->api_problem = "the store has no leader";
        status->serving_master = other ? other->name : NULL;
        return;
    }
    client_options_t to = {.socket = arena_printf(arena, "%s/troupe.sock", o->vars.run),
                           .timeout_ms = STATUS_TIMEOUT_MS};
    admin_list_t nodes, machines;
    CLEANUP(client_destroy) client_t *client = NULL;
    why_t why;
    err_t err = client_new(&to, &client, &why);
    if (!err) err = admin_list(client, arena, &node_kind, NULL, "", &nodes, &why);
    if (!err) err = admin_list(client, arena, &machine_kind, NULL, "", &machines, &why);
    if (err) {
        status->api_problem = is_witness(status->store, o->vars.node)
                                  ? "this is a witness; type `troupe status` on a master"
                                  : arena_strdup(arena, why.text);
        return;
    }
    status->nodes = (const ProtobufCMessage *const *)nodes.at;
    status->nodes_len = nodes.len;
    status->machines = (const ProtobufCMessage *const *)machines.at;
    status->machines_len = machines.len;
    status_query_actors(client, arena, status);
    ask_api_ports(client, arena, status);
    ask_about_volumes(client, arena, status);
    ask_about_operations(client, arena, status);
    ask_about_policy(client, arena, status);
    ask_about_backups(client, arena, status);
    ask_about_settings(client, arena, status);
}

static const char *find_lone_master(arena_t *arena, const topology_vars_t *vars,
                                    const cluster_status_t *status) {
    for (size_t i = 0; i < status->machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)status->machines[i];
        for (size_t k = 0; k < status->store->n_peers; k++) {
            const Store__PeerStatus *p = status->store->peers[k];
            if (streq(p->member, m->metadata->name) && !status_member_is_up(status->store, p) &&
                streq(p->role, "voter") && !is_empty(m->spec->address) &&
                other_masters_serves_at(arena, vars, m->spec->address))
                return p->member;
        }
    }
    return NULL;
}

// ---- all sources --------------------------------------------------------------------------------
err_t status_query(const store_ops_t *o, arena_t *arena, cluster_status_t *ret, why_t *why) {
    *ret = (cluster_status_t){.now_wall_ms = clock_wall_ms(), .own = {.arena = arena}};
    const err_t err = ask_store(o, arena, ret, why);
    if (err) {
        master_files_explain_refusal(arena, &o->vars, err, why);
        return err;
    }
    ask_api_server(o, arena, ret);
    ret->lone_master = find_lone_master(arena, &o->vars, ret);
    ask_about_keys(o, arena, ret);
    // A witness has no API server.
    const bool lacks_objects =
        ret->api_problem && !is_empty(ret->store->leader) && !is_witness(ret->store, o->vars.node);
    if (lacks_objects)
        PROBLEMS_REPORT(&ret->own, PROBLEM_SOURCE_UNREADABLE, .name = STATUS_SOURCE_NODES,
                        .report = ret->api_problem);
    if (lacks_objects || problems_have(&ret->own, PROBLEM_SOURCE_UNREADABLE, "volumes"))
        ret->copies.syncing = "the state of the volumes cannot be read";
    master_files_read(o, arena, ret);
    return ERR_OK;
}

err_t status_query_problems(store_ops_t *o, arena_t *arena, cluster_status_t *ret,
                            problems_t *ret_problems, why_t *why) {
    topology_vars_t *vars = &o->vars;
    *ret = (cluster_status_t){.own = {.arena = arena}};
    vars_follow_socket(arena, vars);
    const bool is_dev = vars->run && !vars->data && dev_mark_is_in(vars->run);
    if (is_dev) vars->data = vars->run;
    err_t err = store_vars_complete(arena, vars, why);
    if (!err) err = status_query(o, arena, ret, why);
    (void)was_read(ret, "store", err, why);
    if (is_dev) ret->backup = NULL; // it makes none
    *ret_problems = (problems_t){.arena = arena};
    status_find_problems(ret, ret_problems);
    return err;
}
