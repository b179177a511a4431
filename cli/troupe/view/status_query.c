#include "cli/troupe/view/status_query.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/machines/key_files.h"
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/admin/timeouts_ops.h"
#include "cli/troupe/backup/backup_config.h"
#include "cli/troupe/backup/backup_folder.h"
#include "cli/troupe/backup/other_masters.h"
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/boot/start_wait.h"
#include "cli/troupe/check/config_check.h"
#include "cli/troupe/check/former_k3s.h"
#include "cli/troupe/manifests/manifest_folder.h"
#include "cli/troupe/supervisor/confinement.h"
#include "cli/troupe/supervisor/data_place.h"
#include "cli/troupe/topology/data_record.h"
#include "cli/troupe/topology/last_start.h"
#include "cli/troupe/topology/role.h"
#include "cli/troupe/topology/topology_machines.h"
#include "cli/troupe/view/master_keys.h"
#include "cli/troupe/view/stuck_pods.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/helpers/api_address.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki.h"
#include "runtime/crypto/sealed.h"
#include "runtime/io/path_probe.h"
#include "troupe/machines.pb-c.h"
#include <unistd.h>

enum { STATUS_TIMEOUT_MS = 5000, KEYS_TIMEOUT_MS = 1000, FAILURE_MAX_BYTES = 1 << 20 };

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
        if (!err) status->links = member_links_ask(arena, client, to[i], reply);
        client_destroy(&client);
    }
    if (err)
        (void)why_set(why, err, "%s", first.text);
    else
        status->store = reply;
    return err;
}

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
    if (is_empty(status->store->leader) || client_new(&to, &client, NULL)) return;
    const Keys__MasterStates *states = master_keys_ask(client, arena, server, masters_len);
    client_destroy(&client);
    if (!states) return;
    const char *others = master_keys_describe(arena, states), *files = status->key_problem;
    if (others) status->key_problem = files ? arena_printf(arena, "%s\n%s", files, others) : others;
    const Keys__MasterState *own = states->masters[0];
    if (status->api_problem && own->keyring && *own->problem) status->api_problem = own->problem;
}

// The holder of a gateway's Lease is "ADDRESS:PORT".
static const char **ask_api_ports(client_t *client, arena_t *arena,
                                  const Store__StatusReply *store) {
    const char **ports = ARENA_ARRAY(arena, const char *, store->n_peers + 1);
    for (size_t i = 0; i < store->n_peers; i++) {
        const char *name = arena_printf(arena, GATEWAY_LEASE_PREFIX "%s", store->peers[i]->member);
        void *found;
        ports[i] = NULL;
        if (admin_get(client, arena, &lease_kind, "kube-system", name, &found, NULL)) continue;
        const Coordination__LeaseSpec *spec = ((const Coordination__Lease *)found)->spec;
        const char *colon = spec ? strrchr(or_empty(spec->holderidentity), ':') : NULL;
        if (colon) ports[i] = colon + 1;
    }
    return ports;
}

// A witness has no keys, and makes no backups.
static bool makes_backups(arena_t *arena, const topology_vars_t *vars) {
    return !access(arena_printf(arena, "%s/pki", vars->data), F_OK);
}

static void ask_about_volumes(client_t *client, arena_t *arena, const topology_vars_t *vars,
                              cluster_status_t *status) {
    covered_volumes_t volumes;
    backup_config_t config;
    text_t failures = {.arena = arena};
    why_t why;
    admin_list_t all = {0}, pods;
    if (!admin_list(client, arena, &persistentvolume_kind, NULL, "", &all, &why))
        status->copies = copies_status(arena, all.at, all.len, status->nodes, status->nodes_len);
    if (volume_coverage_list(client, arena, &volumes, NULL)) return;
    const bool has_config = volume_coverage_has_copies(volumes) && makes_backups(arena, vars) &&
                            !backup_config_read(arena, vars, &config, &why);
    const char *place = has_config && !is_empty(config.location)
                            ? volume_coverage_place(arena, config.location)
                            : NULL;
    status->volumes = volume_coverage_describe(volumes, place, clock_wall_ms(), &failures);
    volume_coverage_add_stranded(volumes, status->nodes, status->nodes_len, &failures);
    volume_coverage_add_lost(volumes, &failures);
    if (all.len &&
        !admin_list(client, arena, &pod_kind, NULL,
                    "spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed", &pods, &why))
        stuck_pods_describe(pods.at, pods.len, status->nodes, status->nodes_len,
                            status->now_wall_ms, &failures);
    if (has_config && !config.location_file)
        text_add(&failures,
                 "Volumes have copies, but this master has no backupLocation. Copy backup.env and "
                 "the settings of backups to it, or set backupLocation: \"\"\n");
    status->volume_failures = failures.at;
}

static bool is_witness(const Store__StatusReply *store, const char *member) {
    for (size_t i = 0; i < store->n_peers; i++)
        if (streq(store->peers[i]->member, member)) return streq(store->peers[i]->role, "witness");
    return false;
}

// Without a majority the API server cannot answer: the status says so, and goes on.
static void ask_about_nodes(const store_ops_t *o, arena_t *arena, cluster_status_t *status) {
    if (is_empty(status->store->leader)) {
        const machine_entry_t *other = other_masters_find(arena, &o->vars, NULL, true);
        status->api_problem = "the store has no leader";
        status->serving_master = other ? other->name : NULL;
        return;
    }
    client_options_t to = {.socket = arena_printf(arena, "%s/troupe.sock", o->vars.run),
                           .timeout_ms = STATUS_TIMEOUT_MS};
    Actor__ListFaults faults = ACTOR__LIST_FAULTS__INIT;
    admin_list_t nodes = {0}, machines = {0};
    client_t *client = NULL;
    why_t why = {0};
    void *reply;
    err_t err = client_new(&to, &client, &why);
    if (!err) err = admin_list(client, arena, &node_kind, NULL, "", &nodes, &why);
    if (!err) err = admin_list(client, arena, &machine_kind, NULL, "", &machines, &why);
    if (!err)
        err = admin_ask(client, arena, &faults.base, &actor__faults__descriptor, &reply, &why);
    Actor__ListActors list = ACTOR__LIST_ACTORS__INIT;
    void *actors = NULL;
    if (!err &&
        !admin_ask(client, arena, &list.base, &actor__actor_infos__descriptor, &actors, NULL))
        status->actors = actors;
    status->nodes = (const ProtobufCMessage *const *)nodes.at;
    status->nodes_len = err ? 0 : nodes.len;
    if (!err) status->api_ports = ask_api_ports(client, arena, status->store);
    if (!err) ask_about_volumes(client, arena, &o->vars, status);
    void *mark;
    status->is_importing = !err && !admin_get(client, arena, &configmap_kind, "kube-system",
                                              IMPORT_UNFINISHED_NAME, &mark, NULL);
    const char *timeouts;
    if (!err && machines.len && !timeouts_get(client, arena, &timeouts, NULL))
        status->timeouts = timeouts_describe(arena, timeouts);
    client_destroy(&client);
    if (err) {
        status->api_problem = is_witness(status->store, o->vars.node)
                                  ? "this is a witness; type `troupe status` on a master"
                                  : arena_strdup(arena, why.text);
        return;
    }
    status->machines = (const ProtobufCMessage *const *)machines.at;
    status->machines_len = machines.len;
    status->faults = reply;
}

static const char *find_lone_master(arena_t *arena, const topology_vars_t *vars,
                                    const cluster_status_t *status) {
    for (size_t i = 0; i < status->machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)status->machines[i];
        for (size_t k = 0; k < status->store->n_peers; k++) {
            const Store__PeerStatus *p = status->store->peers[k];
            if (streq(p->member, m->metadata->name) && status_misses_voter(status->store, p) &&
                streq(p->role, "voter") && !is_empty(m->spec->address) &&
                other_masters_serves_at(arena, vars, m->spec->address))
                return p->member;
        }
    }
    return NULL;
}

// Returns NULL if there is no such file.
static const char *run_file(const topology_vars_t *vars, arena_t *arena, const char *name) {
    text_t text = {.arena = arena};
    const char *path = arena_printf(arena, "%s/%s", vars->run, name);
    return fs_read(path, FAILURE_MAX_BYTES, &text, NULL) ? NULL : text_str(&text);
}

static void look_at_backups(const topology_vars_t *vars, arena_t *arena, cluster_status_t *status) {
    backup_entry_t last = backup_last(arena, vars);
    int64_t age_ms = clock_wall_ms() - last.made_wall_ms;
    why_t hang;
    bool hangs = last.path && path_probe(last.path, &hang);
    if (last.path)
        status->backup =
            arena_printf(arena, "%s old, %s%s", human_duration(arena, age_ms > 0 ? age_ms : 0),
                         last.path,
                         !hangs && access(last.path, F_OK) ? " (the file is missing)" : "");
    else if (makes_backups(arena, vars))
        status->backup = "none yet";
    status->backup_failure =
        hangs ? arena_strdup(arena, hang.text) : run_file(vars, arena, BACKUP_FAILURE_FILE);
    backup_config_t config;
    why_t mistake;
    const err_t err = backup_config_read(arena, vars, &config, &mistake);
    if (!status->backup_failure && err == ERR_INVALID)
        status->backup_failure = arena_strdup(arena, mistake.text);
    if (!err && last.path &&
        backup_is_overdue(last.made_wall_ms, config.interval_ms, clock_wall_ms()))
        status->backup =
            arena_printf(arena, "%s (overdue; type: sudo troupe backup)", status->backup);
    const char *damage =
        !status->backup_failure && last.path ? backup_find_damage(vars, last.path) : NULL;
    if (damage)
        status->backup_failure =
            arena_printf(arena, "its file %s. Make a new one: sudo troupe backup", damage);
}

// Returns lines about the rotations that wait for a command, or NULL.
static const char *open_rotations(arena_t *arena, const char *pki_dir) {
    static const char *const words[] = {[KEYS__PURPOSE__CA] = "ca",
                                        [KEYS__PURPOSE__ACCOUNTS] = "service-accounts",
                                        [KEYS__PURPOSE__SECRETS] = "secrets"};
    text_t lines = {.arena = arena};
    Keys__Keyring *ring = NULL;
    if (keyring_read(arena, pki_dir, &ring, NULL)) return NULL;
    for (size_t i = 0; i < LENGTH_OF(words); i++) {
        if (keyring_find(ring, (Keys__Purpose)i, KEYS__STAGE__NEXT))
            text_addf(&lines, "A rotation is not complete. Continue it: sudo troupe rotate %s\n",
                      words[i]);
        if (keyring_find(ring, (Keys__Purpose)i, KEYS__STAGE__FORMER))
            text_addf(&lines,
                      "An old key is still accepted. End that: sudo troupe rotate %s --finish\n",
                      words[i]);
    }
    if (key_copies_kept_old_front(ring) &&
        !keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__FORMER))
        text_add(&lines, STATUS_OLD_FRONT_CA "\n");
    return lines.len ? text_str(&lines) : NULL;
}

static bool load_last_topology(arena_t *arena, const topology_vars_t *vars, topology_t *ret) {
    last_start_t last;
    return !last_start_load(arena, vars->data, &last, NULL) && last.topology &&
           !topology_load(arena, last.topology, &last.vars, ret, NULL);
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

// Returns what a person must do about this master's key files, or NULL. Only root can read them.
// The running API server still has the key of the Secrets in its memory.
static const char *rescue_of(const key_folder_t *keys) {
    const key_plan_t plan = key_folder_plan(keys, KEY_OCCASION_START_WITH_PEERS);
    return plan.is_refused && plan.lacking == KEY_PART_SECRETS
               ? "Before you stop this master, save the Secrets: `troupectl get secrets -A -o yaml "
                 "> secrets.yaml`. "
               : "";
}

static const char *key_problem(arena_t *arena, const topology_vars_t *vars) {
    key_folder_t keys;
    why_t why;
    err_t err = data_record_read_keys(arena, vars, &keys, &why);
    if (!err && key_folder_check_running(&keys, &why))
        return arena_printf(arena, "%s%s", rescue_of(&keys), why.text);
    if (!err) err = check_other_keys(arena, vars, &why);
    if (err) return err == ERR_PERMISSION ? NULL : arena_strdup(arena, why.text);
    const key_record_t record = key_folder_record(&keys);
    if (!key_folder_plan(&keys, KEY_OCCASION_START_ALONE).ignores_secrets ||
        *own_key_file(arena, vars))
        return key_record_advise(arena, &record);
    return arena_printf(arena,
                        "%s/secrets.keys is not in use, because there is no keyring. If Secrets "
                        "were encrypted with it, name it as `encryptionKeys` in apiserver.yaml and "
                        "restart Troupe. Otherwise move it away",
                        keys.dir);
}

// Returns NULL if this machine's Machine has its key, or if one of them cannot be read.
static const char *foreign_key_problem(arena_t *arena, const topology_vars_t *vars,
                                       const cluster_status_t *status) {
    char own[MACHINE_KEY_SIZE];
    key_files_public(arena_printf(arena, "%s/keys", vars->config), vars->node, own);
    for (size_t i = 0; *own && i < status->machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)status->machines[i];
        if (streq(m->metadata->name, vars->node) && !streq(m->spec->publickey, own) &&
            !streq(or_empty(m->spec->secondpublickey), own))
            return arena_printf(
                arena,
                "%s/keys/%s.cert_secret is not the key that the other machines accept. "
                "Move it away, and type `sudo troupe restore FILE --keys` with a recent backup",
                vars->config, vars->node);
    }
    return NULL;
}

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

static const char *manifest_problems(const topology_vars_t *vars, arena_t *arena) {
    const char *dir = arena_printf(arena, "%s/" MANIFEST_FOLDER, vars->config);
    const char *list = arena_printf(arena, "%s/" MANIFEST_OWN_LIST, vars->data);
    char first[2];
    why_t hang;
    if (path_probe(dir, &hang)) return arena_printf(arena, "%s\n", hang.text);
    if (!fs_read_start(list, first, sizeof first) || !*first || !fs_is_missing(dir))
        return run_file(vars, arena, MANIFEST_PROBLEMS_FILE);
    return arena_printf(
        arena,
        "%s is missing, and its objects stay. Put it back. To go on without it: sudo rm %s\n", dir,
        list);
}

static const char *file_problem(arena_t *arena, const topology_vars_t *vars) {
    topology_t topology;
    why_t why;
    if (path_probe(arena_printf(arena, "%s/volumes", vars->data), &why))
        return arena_printf(arena, "Pods cannot use their volumes: %s", why.text);
    // key_problem reports the machine's key.
    bool is_refused =
        load_last_topology(arena, vars, &topology)
            ? data_record_check_files(&topology, &why) || data_place_check(&topology.vars, &why) ||
                  (!topology_check_own_key(&topology, NULL) &&
                   (check_machines(&topology, &why) || check_settings(arena, &topology, &why)))
            : last_start_check(vars->data, &why) != ERR_OK;
    if (!is_refused) return NULL;
    // The running store still has its files open.
    const char *first =
        data_record_check_stopped(vars, NULL)
            ? "Before you stop this master, save the objects: `sudo troupe backup`. "
            : "";
    return arena_printf(arena, "%sThis machine would not start again: %s", first, why.text);
}

static const char *find_lost_members(const store_ops_t *o, arena_t *arena) {
    topology_t topology;
    why_t why;
    return load_last_topology(arena, &o->vars, &topology) &&
                   topology_check_members(&topology, store_count_voters(o, arena), &why)
               ? arena_strdup(arena, why.text)
               : NULL;
}

// A start that was refused for a lost file leaves no socket, and "start it" would be wrong advice.
static err_t explain_refusal(arena_t *arena, const topology_vars_t *vars, err_t err, why_t *why) {
    topology_t topology;
    why_t refusal;
    if (start_wait_reason(arena, vars)) return err;
    if (err != ERR_PERMISSION && data_record_check_disks(vars, why)) return err;
    if (data_place_check_restart(vars, why)) return err;
    if (data_record_check_stopped(vars, NULL)) return err;
    bool is_refused = load_last_topology(arena, vars, &topology)
                          ? data_record_check(&topology, &refusal) == ERR_NOT_FOUND ||
                                check_machines(&topology, &refusal)
                          : last_start_check(vars->data, &refusal) != ERR_OK;
    return is_refused ? why_set(why, err, "%s", refusal.text) : err;
}

err_t status_query(const store_ops_t *o, arena_t *arena, cluster_status_t *ret, why_t *why) {
    *ret = (cluster_status_t){.now_wall_ms = clock_wall_ms()};
    err_t err = ask_store(o, arena, ret, why);
    if (err) return explain_refusal(arena, &o->vars, err, why);
    ask_about_nodes(o, arena, ret);
    ret->lone_master = find_lone_master(arena, &o->vars, ret);
    if (is_empty(ret->store->leader)) ret->lost_members = find_lost_members(o, arena);
    ret->file_problem = file_problem(arena, &o->vars);
    ret->key_problem = key_problem(arena, &o->vars);
    if (!ret->key_problem) ret->key_problem = foreign_key_problem(arena, &o->vars, ret);
    ask_about_keys(o, arena, ret);
    look_at_backups(&o->vars, arena, ret);
    ret->manifest_problems = manifest_problems(&o->vars, arena);
    ret->confinement = confinement_describe(arena, &o->vars);
    ret->open_rotations = open_rotations(arena, arena_printf(arena, "%s/pki", o->vars.data));
    ret->ending_ca = pki_warn_of_end(arena, arena_printf(arena, "%s/pki", o->vars.data));
    return ERR_OK;
}
