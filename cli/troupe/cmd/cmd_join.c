// join - makes this machine a part of a cluster, by the line that a master has printed:
//
//     troupe join 10.0.0.11:6443 --token … --ca-hash sha256:…
//
//     requirements ──► the cluster's CA, checked by its hash ──► the request, by the token
//                  ──► the files (machine_setup.h) ──► start
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/check/settings_trial.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/membership/key_files.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/iptables_clean.h"
#include "actors/machine/setup/join_answer.h"
#include "actors/machine/setup/replacement.h"
#include "actors/machine/setup/requirements.h"
#include "actors/machine/setup/worker_move.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include "runtime/linux/own_address.h"
#include "runtime/net/https_client.h"
#include "store/offline.h"
#include <unistd.h>

enum { TIMEOUT_MS = 15 * 1000 };

typedef struct {
    topology_vars_t vars;
    const char *token, *ca_hash, *address, *replaced, *backup, *before;
    bool master, witness, workload, help;
} join_args_t;

static const option_t options[] = {
    {"token", 0, OPTION_STRING, offsetof(join_args_t, token), "TOKEN",
     "`troupe token create` on a master prints it"},
    {"ca-hash", 0, OPTION_STRING, offsetof(join_args_t, ca_hash), "sha256:…",
     "by which the master is known"},
    {"master", 0, OPTION_FLAG, offsetof(join_args_t, master), NULL,
     "it becomes a master: it stores the cluster's data and makes decisions"},
    {"witness", 0, OPTION_FLAG, offsetof(join_args_t, witness), NULL,
     "it becomes a witness: it only votes, between two masters"},
    {"workload", 0, OPTION_FLAG, offsetof(join_args_t, workload), NULL,
     "with --master: it runs ordinary pods, too"},
    {"address", 0, OPTION_STRING, offsetof(join_args_t, address), "HOST",
     "with --master or --witness: where others reach it [the node's address]"},
    {"replace", 0, OPTION_STRING, offsetof(join_args_t, replaced), "NAME",
     "it takes the place of this lost or damaged machine, and fetches its missing volumes"},
    {"backup", 0, OPTION_STRING, offsetof(join_args_t, backup), "NAME",
     "with --replace: take the volumes from this backup [the newest copies]"},
    {"before", 0, OPTION_STRING, offsetof(join_args_t, before), "TIME",
     "with --replace: take no later copy"},
    VARS_OPTIONS(join_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(join_args_t, help), NULL, "this text"},
    {NULL},
};

static machine_role_t role_of(const join_args_t *a) {
    return a->master ? MACHINE_MASTER : a->witness ? MACHINE_WITNESS : MACHINE_WORKER;
}

static err_t check_args(const join_args_t *a, const char *master, why_t *why) {
    if (!master || !a->token || !a->ca_hash)
        return why_set(why, ERR_USAGE,
                       "type the whole line that `troupe token create` prints on a master");
    if (a->master && a->witness)
        return why_set(why, ERR_USAGE, "--master and --witness: give one of them");
    if (a->workload && !a->master) return why_set(why, ERR_USAGE, "--workload needs --master");
    if ((a->backup || a->before) && !a->replaced)
        return why_set(why, ERR_USAGE, "--backup and --before need --replace");
    if (a->replaced && a->vars.node && !streq(a->replaced, a->vars.node))
        return why_set(why, ERR_USAGE, "--replace gives the name; leave out --node");
    if (!bootstrap_token_is(a->token))
        return why_set(why, ERR_USAGE,
                       "--token \"%s\": want 6 and 16 small letters or digits, with a dot between",
                       a->token);
    return replacement_check_choice(a->backup, a->before, why);
}

// A machine that is replaced may have lost its configuration.
static bool is_member(const join_args_t *a) {
    CLEANUP(arena_done) arena_t arena = {0};
    last_start_t last;
    return machine_setup_is_done(&a->vars) ||
           (a->replaced && !last_start_load(&arena, a->vars.data, &last, NULL) &&
            *or_empty(last.topology) == '/' && fs_is_missing(last.topology));
}

// The line has the cluster's apiPort or a forwarded one. Only the master can say which.
static const char *other_api_port(const char *master) {
    const char *port = strrchr(master, ':') + 1;
    return streq(port, REQUIREMENTS_API_PORT) ? NULL : port;
}

static err_t check_machine(const join_args_t *a, const char *master, why_t *why) {
    static const unsigned needs[] = {[MACHINE_MASTER] = NEEDED_BY_MASTER,
                                     [MACHINE_WITNESS] = NEEDED_BY_WITNESS,
                                     [MACHINE_WORKER] = NEEDED_BY_WORKER};
    err_t err = machine_setup_check(&a->vars, why);
    if (!err) err = data_choice_check(&a->vars, service_runs(&a->vars), why);
    if (!err)
        err = a->replaced ? data_record_check_places(&a->vars, why)
                          : data_record_check_disks(&a->vars, why);
    if (!err && !a->replaced && !service_runs(&a->vars))
        err = data_record_check_stopped(&a->vars, why);
    if (!err && a->replaced) err = replacement_check_name(&a->vars, why);
    if (!err && (is_member(a) || data_record_is_of_worker(&a->vars)))
        err = data_record_check_node(&a->vars, why);
    if (err) return err;
    if (service_runs(&a->vars) && !is_member(a))
        return why_set(why, ERR_CONFLICT,
                       "a cluster runs on this machine. To give it up: troupe down, then troupe "
                       "reset%s",
                       a->master || a->witness ? " --delete-data" : "");
    text_t missing = TEXT_HEAP;
    unsigned waived = config_check_has_own_cni(&a->vars) ? REQUIREMENTS_OWN_CNI : 0;
    if (other_api_port(master)) waived |= REQUIREMENTS_OTHER_API_PORT;
    if (!service_runs(&a->vars)) requirements_missing_here(&missing, needs[role_of(a)] | waived);
    if (missing.len) err = why_set(why, ERR_UNAVAILABLE, "%s", text_str(&missing));
    text_done(&missing);
    return err;
}

// ---- the master ---------------------------------------------------------------------------------
// The first answer comes from a server that is not known yet. Its CA is taken only if it is the one
// that the line names. The rest only decides about checks before the request.
static err_t fetch_info(arena_t *arena, const char *master, const char *hash, join_info_t *ret_info,
                        why_t *why) {
    const https_client_t anyone = {.address = master, .timeout_ms = TIMEOUT_MS};
    https_answer_t answer;
    char found[PKI_HASH_MAX];
    err_t err = https_call(&anyone, JOIN_INFO_PATH, NULL, &answer, why);
    if (err) return err;
    if (answer.code == 401)
        err = why_set(why, ERR_PERMISSION,
                      "%s does not tell its CA without credentials. In its authenticationConfig, "
                      "`anonymous` must allow the path " JOIN_INFO_PATH,
                      master);
    else if (answer.code != 200)
        err = why_set(why, ERR_UNAVAILABLE,
                      "%s does not tell its CA (%d). Is it a master of Troupe? `troupe token "
                      "create` there prints a new line",
                      master, answer.code);
    if (!err) err = join_answer_info(arena, text_str(&answer.body), ret_info, why);
    if (!err) err = pki_key_hash(ret_info->ca, strlen(ret_info->ca), found, why);
    if (!err && !streq(found, hash))
        err = why_set(why, ERR_PERMISSION,
                      "%s has another CA (%s) than --ca-hash names: it is not the master that "
                      "printed the line, or its CA was replaced since",
                      master, found);
    if (!err && answer.date_wall_ms)
        err = join_answer_clock(clock_wall_ms() - answer.date_wall_ms, master, why);
    https_answer_done(&answer);
    return err;
}

// Returns true if this machine's folder of machines has another master at that HOST:PORT.
static bool is_known_master(arena_t *arena, const topology_vars_t *vars, const char *master) {
    const int port = (int)strtol(strrchr(master, ':') + 1, NULL, 10);
    known_machine_t *files = NULL;
    size_t len = 0;
    (void)!machine_files_read(arena, arena_printf(arena, "%s/machines", vars->config), &files, &len,
                              NULL);
    for (size_t i = 0; i < len; i++)
        if (!streq(files[i].name, vars->node) && !is_empty(files[i].address) &&
            streq(ip_with_port(arena, files[i].address, port), master))
            return true;
    return false;
}

// A master of another cluster would lose its keys or its role. A worker leaves the files of a
// stopped cluster of `troupe up` as they are.
static err_t check_former_cluster(arena_t *arena, const join_args_t *a, const char *ca,
                                  why_t *why) {
    enum { CA_MAX_BYTES = 1 << 20 };
    const char *data = a->vars.data;
    bool is_set_up = machine_setup_is_done(&a->vars) && !worker_move_is_worker(arena, &a->vars);
    text_t own = {.arena = arena};
    char hash[PKI_HASH_MAX];
    if ((!is_set_up && role_of(a) == MACHINE_WORKER) ||
        !offline_has_log(arena_printf(arena, "%s/store", data)) ||
        fs_read(arena_printf(arena, "%s/pki/ca.crt", data), CA_MAX_BYTES, &own, NULL) ||
        pki_key_hash(text_str(&own), own.len, hash, NULL) || streq(hash, a->ca_hash) ||
        strstr(text_str(&own), ca) || strstr(ca, text_str(&own)))
        return ERR_OK;
    if (is_set_up)
        return why_set(why, ERR_CONFLICT,
                       "this machine is a master of a cluster with another CA. To delete its part "
                       "of that cluster: `sudo troupe down`, then `sudo troupe reset%s`",
                       closed_master_opened_data(arena, &a->vars) ? " --delete-data" : "");
    return why_set(
        why, ERR_CONFLICT,
        "%s has the store and the keys of another cluster. `sudo troupe reset --delete-data` "
        "deletes them. To keep a copy, type `sudo troupe reset --set-aside` instead",
        data);
}

static err_t refused(arena_t *arena, const https_answer_t *answer, why_t *why) {
    const char *message = join_answer_message(arena, text_str(&answer->body));
    if (answer->code == 401)
        return why_set(why, ERR_PERMISSION,
                       "the token is wrong or has expired; `troupe token create` on a master makes "
                       "a new one");
    if (answer->code == 403)
        return why_set(why, ERR_PERMISSION,
                       "this token is for workers only; `troupe token create --master` on a master "
                       "makes one for masters and witnesses");
    return why_set(why, answer->code == 409 ? ERR_CONFLICT : ERR_UNAVAILABLE, "%s",
                   *message ? message : text_str(&answer->body));
}

static err_t ask(arena_t *arena, const https_client_t *master, const machine_entry_t *self,
                 join_answer_t *ret, why_t *why) {
    text_t body = {.arena = arena};
    https_answer_t answer;
    json_addf(&body, "{'name':'%s','publicKey':'%s'", self->name, self->public_key);
    if (*self->address) json_addf(&body, ",'address':'%s'", self->address);
    text_addc(&body, '}');
    const char *path = arena_printf(arena, "/cluster/join/%s", machine_role_text(self->role));
    err_t err = https_call(master, path, text_str(&body), &answer, why);
    if (err) return err;
    err = answer.code == 200 ? join_answer_read(arena, text_str(&answer.body), ret, why)
                             : refused(arena, &answer, why);
    https_answer_done(&answer);
    return err;
}

// ---- this machine -------------------------------------------------------------------------------
static err_t try_settings(arena_t *arena, const join_args_t *a, const char *json, why_t *why) {
    topology_t topology;
    if (!a->master || !json) return ERR_OK;
    err_t err = topology_load(arena, "@cluster-master", &a->vars, &topology, why);
    if (!err) err = settings_trial_check(arena, &topology, json, why);
    if (err != ERR_CONFLICT) return err;
    return why_set(why, err,
                   "this master cannot start with a setting of the cluster: %s. Remove the cause, "
                   "and type the line again",
                   arena_strdup(arena, why->text));
}

static err_t set_up(arena_t *arena, const join_args_t *a, const machine_entry_t *self,
                    const join_answer_t *answer, bool *ret_is_new, why_t *why) {
    bool stores = self->role == MACHINE_MASTER || self->role == MACHINE_WITNESS;
    // The answer has masters and witnesses; a worker adds itself.
    machine_entry_t *all = ARENA_ARRAY(arena, machine_entry_t, answer->machines_len + 1);
    for (size_t i = 0; i < answer->machines_len; i++) all[i] = answer->machines[i];
    if (!stores) all[answer->machines_len] = *self;
    const machine_setup_t setup = {.vars = &a->vars,
                                   .role = self->role,
                                   .takes_workload = a->workload,
                                   .cluster = stores ? answer->cluster : NULL,
                                   .machines = all,
                                   .machines_len = answer->machines_len + !stores,
                                   .pki = answer->files,
                                   .pki_len = answer->files_len};
    // The settings of this machine's former life must end, too.
    const bool has_former = !fs_is_missing(settings_shared_file(arena, vars_settings(&a->vars)));
    const char *settings = answer->settings ? answer->settings : has_former ? "{}" : NULL;
    err_t err = settings ? fs_make_dirs(a->vars.data, 0700, why) : ERR_OK;
    if (!err && settings) err = shared_settings_store(&a->vars, settings, why);
    return err ? err : machine_setup(&setup, ret_is_new, why);
}

static err_t join(arena_t *arena, const join_args_t *a, const char *typed, why_t *why) {
    const char *master = token_address(arena, NULL, typed);
    join_info_t info = {0};
    machine_entry_t self = {.name = a->vars.node, .role = role_of(a), .address = ""};
    if (self.role != MACHINE_WORKER) self.address = a->address ? a->address : a->vars.node_ip;
    join_answer_t answer = {0};
    bool is_new = true;
    err_t err = a->replaced ? replacement_drop_damaged_files(&a->vars, why) : ERR_OK;
    if (!err) err = check_machine(a, master, why);
    const char *topology = arena_printf(arena, "@cluster-%s", machine_role_text(self.role));
    if (!err && a->replaced) err = shared_settings_sync(&a->vars, why); // it writes lost copies
    if (!err && a->replaced) err = replacement_check_settings(topology, &a->vars, why);
    if (!err) err = config_check_start(topology, &a->vars, 0, why);
    if (!err) err = fetch_info(arena, master, a->ca_hash, &info, why);
    if (!err)
        err = former_k3s_check_join(&a->vars, a->ca_hash, !machine_setup_is_done(&a->vars), why);
    // A master whose keys differ from those of its peers is replaced, too.
    if (!err && !(a->replaced && is_known_master(arena, &a->vars, master)))
        err = check_former_cluster(arena, a, info.ca, why);
    const bool moves = !err && worker_move_is_due(arena, &a->vars, info.cluster_uid);
    if (moves) err = worker_move_check(arena, &a->vars, master, why);
    if (!err && other_api_port(master) && *info.api_port)
        err = try_settings(arena, a,
                           json_printf(arena, "{'" SHARED_SETTINGS_PORT "':'%s'}", info.api_port),
                           why);
    if (!err && !machine_setup_is_done(&a->vars) && !service_runs(&a->vars) &&
        !fs_is_missing(arena_printf(arena, "%s/" IMPORT_FOLDER, a->vars.data)))
        err = iptables_clean_former_cluster(arena, why);
    if (!err && a->replaced) err = replacement_drop_damaged_key(&a->vars, why);
    if (!err)
        err = key_files_open(arena_printf(arena, "%s/keys", a->vars.config), self.name,
                             self.public_key, why);
    if (err) return err;
    const https_client_t client = {master, info.ca, a->token, TIMEOUT_MS};
    const replacement_t replacement = {.arena = arena,
                                       .vars = &a->vars,
                                       .master = &client,
                                       .self = &self,
                                       .backup = a->backup,
                                       .before = a->before};
    err = a->replaced ? replacement_begin(&replacement, &answer, why)
                      : ask(arena, &client, &self, &answer, why);
    if (!err) err = try_settings(arena, a, answer.settings, why);
    if (!err && a->replaced) err = replacement_set_aside(&replacement, answer.cluster, why);
    if (!err && moves) err = worker_move_leave(arena, &a->vars, why);
    if (!err) err = set_up(arena, a, &self, &answer, &is_new, why);
    if (!err && a->replaced) err = replacement_forget(&replacement, why);
    if (!err && (is_new || moves || a->replaced || !service_has_started(&a->vars))) {
        // The user has named this cluster, so the node may leave its former one.
        (void)unlink(arena_printf(arena, "%s/" KUBELET_CLUSTER_FILE, a->vars.data));
        err = service_start(&a->vars, why);
    }
    // A new master serves only when it has fetched the keys of Secrets from the others.
    if (!err && a->master)
        err = own_kubeconfig_admin(arena, &a->vars, api_address_or_own(arena, &a->vars, TIMEOUT_MS),
                                   why);
    if (!err && a->master && !a->workload && is_new && !a->replaced)
        printf("%1$s takes no ordinary pods. If it should, type\n"
               "    troupectl taint node %1$s node-role.kubernetes.io/control-plane-\n",
               self.name);
    if (!err) printf("%s is a %s of the cluster now\n", self.name, machine_role_text(self.role));
    return err || !a->replaced ? err : replacement_finish(&replacement, why);
}

// A restore prints the line without the flags of this machine's first join, so they are kept.
static err_t complete_args(arena_t *arena, join_args_t *a, why_t *why) {
    last_start_t last;
    if (!last_start_load(arena, vars_data(arena, &a->vars), &last, NULL) &&
        *or_empty(last.topology) == '/' && own_address_is_local(or_empty(last.vars.node_ip)))
        last_start_keep_node_ip(&last, &a->vars);
    err_t err = vars_complete(arena, &a->vars, why);
    if (err) return err;
    if (!a->address) a->address = machine_setup_given_address(arena, &a->vars);
    a->workload |= a->master && machine_setup_takes_workload(&a->vars);
    return ERR_OK;
}

err_t cmd_join(int argc, char **argv, why_t *why) {
    join_args_t args = {0};
    const char *master = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, &master, 1, &len, why);
    if (err) return err;
    if (args.help)
        return cmd_help("troupe join MASTER[:PORT] --token TOKEN --ca-hash sha256:… [OPTIONS]",
                        "Makes this machine a part of a cluster and starts Troupe on it. `troupe "
                        "init` and\n"
                        "`troupe token create` print the whole line. After an interruption type it "
                        "again.\n"
                        "A worker needs no open port. A master needs 6440, 6441 and 6443.",
                        options);
    arena_t arena = {0};
    err = check_args(&args, master, why);
    if (!err && *token_address(&arena, NULL, master) == '[') args.vars.family = IP_V6;
    if (args.replaced) args.vars.node = args.replaced;
    data_choice_follow(&arena, &args.vars);
    if (!err) err = complete_args(&arena, &args, why);
    if (!err) err = join(&arena, &args, master, why);
    arena_done(&arena);
    return err;
}
