// init - makes this machine the first master of a cluster. Data of a single-machine cluster stay.
#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/admin/timeouts_ops.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/setup/requirements.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/pki.h"
#include <unistd.h>

enum { TOKEN_MS = 24 * 3600 * 1000, READY_MS = 30 * 1000 };

typedef struct {
    topology_vars_t vars;
    const char *address, *api_address, *timeouts_name;
    const timeouts_t *timeouts; // NULL: they stay as they are
    bool workload, master_token, help;
} init_args_t;

static const option_t options[] = {
    {"workload", 0, OPTION_FLAG, offsetof(init_args_t, workload), NULL,
     "this master runs ordinary pods, too"},
    {"master-token", 0, OPTION_FLAG, offsetof(init_args_t, master_token), NULL,
     "the printed line also adds masters and witnesses"},
    {"address", 0, OPTION_STRING, offsetof(init_args_t, address), "HOST",
     "where other machines reach this one [the node's address]"},
    {"api-address", 0, OPTION_STRING, offsetof(init_args_t, api_address), "HOST",
     "one address for kubectl: a free one of this subnet, or a name; the setting apiAddress"},
    {"timeouts", 0, OPTION_STRING, offsetof(init_args_t, timeouts_name), "NAME",
     "fast, standard, fixed or patient; see `troupe config explain timeouts` [standard]"},
    VARS_OPTIONS(init_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(init_args_t, help), NULL, "this text"},
    {NULL},
};

// ---- before anything is changed -----------------------------------------------------------------
// The other machines know only the key that this master had.
static err_t check_key(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *key = arena_printf(&arena, "%s/keys/%s.cert_secret", vars->config, vars->node);
    last_start_t last;
    bool was_set_up = !last_start_load(&arena, vars->data, &last, NULL) &&
                      has_suffix(or_empty(last.topology), "/topology.yaml") &&
                      fs_has_content(arena_printf(&arena, "%s/store", vars->data));
    if (!was_set_up || !fs_is_missing(key)) return ERR_OK;
    return why_set(
        why, ERR_NOT_FOUND,
        "this master has lost %s. Put it back, or type `sudo troupe restore FILE --keys` "
        "with one of its backups. Without a backup, type `sudo troupe keys %s --force --dir "
        "%s/keys` and this command again; all other machines must then join again",
        key, vars->node, vars->config);
}

// This command writes only its own file, so the master would never reach a leader.
static err_t check_members(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const log_level_t level = log_level(); // a query lowers it, and warnings of settings follow
    const size_t voters = store_count_voters(&(store_ops_t){.vars = *vars}, &arena);
    log_set_level(level);
    topology_t topology;
    if (voters <= 1 || topology_load(&arena, "@cluster-master", vars, &topology, NULL))
        return ERR_OK;
    return topology_check_members(&topology, voters, why);
}

static err_t check_machine(const init_args_t *a, why_t *why) {
    err_t err = machine_setup_check(&a->vars, why);
    if (!err) err = data_choice_check(&a->vars, service_runs(&a->vars), why);
    if (!err) err = data_record_check_disks(&a->vars, why);
    if (!err) err = data_record_check_stopped(&a->vars, why);
    if (!err) err = data_record_check_node(&a->vars, why);
    if (!err) err = check_members(&a->vars, why);
    if (!err) err = check_key(&a->vars, why);
    CLEANUP(free_charp) char *join = str_printf("%s/pki/ca.crt", a->vars.data);
    if (!err && (machine_setup_is_done(&a->vars) || data_record_is_of_worker(&a->vars)) &&
        access(join, F_OK) < 0)
        return why_set(why, ERR_CONFLICT,
                       "this machine belongs to a cluster already, and is no master of it. To make "
                       "it the first master of a new one: troupe down, then troupe reset");
    text_t missing = TEXT_HEAP;
    unsigned waived = config_check_has_own_cni(&a->vars) ? REQUIREMENTS_OWN_CNI : 0;
    if (!err && !service_runs(&a->vars))
        requirements_missing_here(&missing, NEEDED_BY_MASTER | waived);
    if (missing.len) err = why_set(why, ERR_UNAVAILABLE, "%s", text_str(&missing));
    text_done(&missing);
    return err;
}

// ---- files --------------------------------------------------------------------------------------
static err_t make_ca(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    pki_ca_t *ca = NULL;
    err_t err = fs_make_dirs(vars->data, 0700, why);
    if (!err) err = pki_open_or_create(arena_printf(arena, "%s/pki", vars->data), &ca, why);
    pki_close(&ca);
    return err;
}

// A lost topology.yaml may have had the mark by which `troupe reset` keeps the data.
static bool may_be_of_up(arena_t *arena, const topology_vars_t *vars) {
    last_start_t last;
    if (closed_master_opened_data(arena, vars)) return true;
    return !last_start_load(arena, vars->data, &last, NULL) &&
           streq(or_empty(last.topology), arena_printf(arena, "%s/topology.yaml", vars->config)) &&
           fs_is_missing(last.topology);
}

static err_t set_up(arena_t *arena, const init_args_t *a, machine_entry_t *self, bool *ret_is_new,
                    why_t *why) {
    err_t err = make_ca(arena, &a->vars, why);
    if (!err) err = closed_master_hand_over(&a->vars, self->public_key, why);
    const machine_setup_t setup = {.vars = &a->vars,
                                   .role = MACHINE_MASTER,
                                   .takes_workload = a->workload,
                                   .is_of_up = may_be_of_up(arena, &a->vars),
                                   .machines = self,
                                   .machines_len = 1};
    return err ? err : machine_setup(&setup, ret_is_new, why);
}

// ---- objects ------------------------------------------------------------------------------------
static err_t add_self(client_t *client, arena_t *arena, const machine_entry_t *self, why_t *why) {
    bool has_new_key = false;
    err_t err = token_register_master(client, arena, self, &has_new_key, why);
    if (has_new_key)
        puts("This master has a new key. Type the line below on all machines of the cluster.");
    return err ? err : token_label_master(client, arena, self->name, why);
}

static err_t make_token(arena_t *arena, const init_args_t *a, const machine_entry_t *self,
                        api_address_t api, const char **ret_line, why_t *why) {
    client_t *client = NULL;
    join_token_t token;
    err_t err = join_token_new(&token, why);
    token.ends_wall_ms = clock_wall_ms() + TOKEN_MS;
    token.adds_masters = a->master_token;
    if (!err) err = admin_connect(&a->vars, READY_MS, &client, why);
    if (!err) err = add_self(client, arena, self, why);
    if (!err && *api.host) err = api_address_set(client, arena, api, why);
    if (!err && a->timeouts) err = timeouts_set(client, arena, a->timeouts, why);
    if (!err) err = token_create(client, arena, &a->vars, self->address, &token, ret_line, why);
    client_destroy(&client);
    return err;
}

static err_t init(arena_t *arena, const init_args_t *a, why_t *why) {
    machine_entry_t self = {.name = a->vars.node,
                            .role = MACHINE_MASTER,
                            .address = a->address ? a->address : a->vars.node_ip};
    const char *line = "";
    bool is_new = true;
    err_t err = check_machine(a, why);
    if (!err) err = config_check_start("@cluster-master", &a->vars, CONFIG_CHECK_ROUTES, why);
    api_address_t api = {""};
    if (!err && a->api_address) { // it is set already if the command is repeated
        const api_address_t present = {api_address_or_own(arena, &a->vars, 0), true};
        bool is_set = present.host != a->vars.node_ip;
        err = api_address_choose(arena, &a->vars, a->api_address, false, is_set ? &present : NULL,
                                 &api, why);
    }
    if (!err) err = set_up(arena, a, &self, &is_new, why);
    if (!err) err = own_kubeconfig_admin(arena, &a->vars, *api.host ? api.host : self.address, why);
    if (!err && (is_new || !service_has_started(&a->vars))) err = service_start(&a->vars, why);
    if (!err) closed_master_remove(&a->vars);
    if (!err) err = make_token(arena, a, &self, api, &line, why);
    if (err) return err;
    printf("%s is the first master of the cluster.\n\n"
           "%s:\n\n    sudo %s\n\n"
           "The token is valid for 24 hours; `troupe token create` makes another one.\n"
           "With --master, that command makes one that also adds masters.\n"
           "For kubectl: export KUBECONFIG=%s/admin.conf\n",
           self.name,
           a->master_token ? "On each further machine, with --master for a master"
                           : "On each worker",
           line, a->vars.config);
    if (!a->workload)
        printf("Without --workload, a new master takes no ordinary pods. To change that:\n"
               "troupectl taint node %s node-role.kubernetes.io/control-plane-\n",
               self.name);
    return ERR_OK;
}

err_t cmd_init(int argc, char **argv, why_t *why) {
    init_args_t args = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, NULL, 0, &len, why);
    if (err) return err;
    if (args.help)
        return cmd_help("troupe init [OPTIONS]",
                        "Makes this machine the first master of a cluster, starts it, and prints "
                        "the line that\n"
                        "further machines join with. The data of a cluster that `troupe up` "
                        "started here stay.\n"
                        "After an interruption type it again.",
                        options);
    arena_t arena = {0};
    if (args.timeouts_name) err = timeouts_find(args.timeouts_name, &args.timeouts, why);
    if (!err) err = admin_vars_complete(&arena, &args.vars, why);
    if (!err && !args.address) args.address = machine_setup_given_address(&arena, &args.vars);
    if (!err) args.workload |= machine_setup_takes_workload(&args.vars);
    if (!err) err = init(&arena, &args, why);
    arena_done(&arena);
    return err;
}
