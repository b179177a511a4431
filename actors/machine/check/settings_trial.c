#include "actors/machine/check/settings_trial.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/masters/settings_choice.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/topology/role.h"
#include "runtime/base/fs.h"
#include "runtime/io/path_probe.h"
#include "runtime/io/tree_remove.h"
#include "runtime/link/machine_links.h"
#include "runtime/linux/own_address.h"
#include <sys/stat.h>
#include <unistd.h>

#define TRIAL_FOLDER SETTINGS_SHARED_FOLDER "/trial"

typedef struct {
    arena_t *arena;
    topology_t topology; // reads the trial's folder
    err_t err;
    why_t *why;
} settings_trial_t;

// Before a start, Troupe's other ports are still free.
const char *settings_trial_check_port(arena_t *arena, const topology_t *t, int64_t port) {
    topology_vars_t running = t->vars;
    running.shared_folder = NULL;
    const kubelet_args_t *node = role_first_args("kubelet", t, arena);
    const char *in_use = shared_settings_port(shared_settings_published(arena, &running));
    const char *text = arena_printf(arena, "%lld", (long long)port);
    if (port <= 0) return SHARED_SETTINGS_PORT ": choose a number from 1 to 65535";
    if ((streq(text, in_use) || own_address_has_free_port((uint16_t)port)) &&
        port != MACHINES_PORT && port != MASTERS_PORT &&
        !(node && port == kubelet_args_filled(arena, node, t->vars.node).port))
        return NULL;
    return arena_printf(arena, SHARED_SETTINGS_PORT ": Troupe or another program has the port %s",
                        text);
}

static bool can_have_file(arena_t *arena, const char *path) {
    const char *name = strrchr(path, '/');
    struct stat st;
    if (!stat(path, &st)) return !S_ISDIR(st.st_mode);
    return !name || !access(arena_strndup(arena, path, (size_t)(name + 1 - path)), W_OK);
}

static settings_trial_t trial_of(arena_t *arena, const topology_t *t, why_t *why) {
    settings_trial_t trial = {.arena = arena, .topology = *t, .why = why};
    trial.topology.vars.shared_folder = TRIAL_FOLDER;
    return trial;
}

static void fill_folder(settings_trial_t *trial, const node_t *values) {
    text_t json = {.arena = trial->arena};
    node_write_json(values, &json);
    if (!trial->err)
        trial->err = shared_settings_store(&trial->topology.vars, text_str(&json), trial->why);
}

static void remove_folder(const settings_trial_t *trial) {
    (void)!tree_remove(arena_printf(trial->arena, "%s/" TRIAL_FOLDER, trial->topology.vars.data),
                       TREE_MOUNTS_STAY, NULL);
}

static const char *find_obstacles(void *arg, const node_t *values) {
    settings_trial_t *trial = arg;
    const topology_t *t = &trial->topology;
    fill_folder(trial, values);
    config_findings_t found = config_check(trial->arena, t);
    const gateway_args_t *api = role_first_args("gateway", t, trial->arena);
    if (api && !is_empty(api->audit_policy) && !is_empty(api->audit_log) &&
        !path_probe(api->audit_log, NULL) && !can_have_file(trial->arena, api->audit_log))
        text_addf(&found.errors, "auditLog: %s cannot be written\n", api->audit_log);
    if (api && api->port)
        text_add(&found.errors, or_empty(settings_trial_check_port(trial->arena, t, api->port)));
    remove_folder(trial);
    return text_str(&found.errors);
}

err_t settings_trial_take(arena_t *arena, const topology_t *t, const char **ret_refusal,
                          why_t *why) {
    settings_trial_t trial = trial_of(arena, t, why);
    text_t json = {.arena = arena};
    node_t *former, *wanted;
    *ret_refusal = NULL;
    if (!shared_settings_are_new(&t->vars)) return shared_settings_sync(&t->vars, why);
    CLEANUP(close_fdp) int lock = shared_settings_lock(&t->vars);
    (void)lock;
    if (!shared_settings_read_change(arena, &t->vars, &former, &wanted))
        return shared_settings_sync(&t->vars, why);
    const settings_choice_t choice = settings_choose(arena, former, wanted, find_obstacles, &trial);
    *ret_refusal = trial.err ? arena_strdup(arena, why->text) : choice.refusal;
    if (trial.err) return ERR_OK; // a full disk must not stop a start
    node_write_json(choice.values, &json);
    return shared_settings_store(&t->vars, text_str(&json), why);
}

err_t settings_trial_preview(arena_t *arena, const topology_t *t, node_t **ret_values, why_t *why) {
    settings_trial_t trial = trial_of(arena, t, why);
    node_t *former, *wanted;
    CLEANUP(close_fdp) int lock = shared_settings_lock(&t->vars);
    (void)lock;
    if (!shared_settings_read_change(arena, &t->vars, &former, &wanted))
        return shared_settings_in_use(arena, t, ret_values, why);
    fill_folder(&trial, settings_choose(arena, former, wanted, find_obstacles, &trial).values);
    if (!trial.err) trial.err = shared_settings_in_use(arena, &trial.topology, ret_values, why);
    remove_folder(&trial);
    return trial.err;
}

err_t settings_trial_check(arena_t *arena, const topology_t *t, const char *json, why_t *why) {
    settings_trial_t trial = trial_of(arena, t, why);
    node_t *wanted;
    const err_t err = node_parse_json(arena, json, strlen(json), SIZE_MAX, &wanted, why);
    if (err) return err;
    CLEANUP(close_fdp) int lock = shared_settings_lock(&t->vars);
    (void)lock;
    const char *refusal =
        settings_choose(arena, node_new(arena, NODE_MAP), wanted, find_obstacles, &trial).refusal;
    return trial.err || !refusal ? trial.err : why_set(why, ERR_CONFLICT, "%s", refusal);
}
