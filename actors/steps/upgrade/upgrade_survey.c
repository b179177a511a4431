#include "actors/steps/upgrade/upgrade_survey.h"
#include "actors/machine/status/status_query.h"
#include "actors/steps/call/upgrade_call.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/message/msg.h"

#define RELEASE_MARK "+troupe-"

static err_t read_status(const store_ops_t *o, arena_t *arena, cluster_status_t *ret, why_t *why) {
    err_t err = status_query(o, arena, ret, why);
    if (err) return err;
    const char *problem = status_why_not_stop(arena, ret);
    if (!problem) problem = ret->api_problem;
    return problem ? why_set(why, ERR_UNAVAILABLE, "%s", problem) : ERR_OK;
}

static const char *why_not_ready(arena_t *arena, const Core__Node *node) {
    for (size_t i = 0; node->status && i < node->status->n_conditions; i++) {
        const Core__NodeCondition *c = node->status->conditions[i];
        if (!streq(or_empty(c->type), "Ready")) continue;
        if (streq(or_empty(c->status), "True")) return NULL;
        return arena_printf(arena, "its node is not Ready: %s", or_empty(c->message));
    }
    return "its node is not Ready";
}

err_t upgrade_survey_copies(const store_ops_t *o, bool *ret_has_progress, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    cluster_status_t status;
    const err_t err = status_query(o, &arena, &status, why);
    *ret_has_progress = !err && status.copies.has_progress;
    return err || !status.copies.syncing
               ? err
               : why_set(why, ERR_UNAVAILABLE, "%s", status.copies.syncing);
}

err_t upgrade_survey_check(const store_ops_t *o, const char *node, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    cluster_status_t status;
    err_t err = read_status(o, &arena, &status, why);
    if (err) return err;
    const Store__StatusReply *witness = status_witness(&status);
    const char *problem = witness && streq(witness->member, node) ? NULL : "it has no node";
    for (size_t i = 0; i < status.nodes_len; i++) {
        const Core__Node *one = (const Core__Node *)status.nodes[i];
        if (streq(one->metadata->name, node)) problem = why_not_ready(&arena, one);
    }
    return problem ? why_set(why, ERR_UNAVAILABLE, "%s", problem) : ERR_OK;
}

err_t upgrade_survey_state(const topology_vars_t *vars, arena_t *arena, const char *node,
                           upgrade_state_t *ret_state, why_t *why) {
    const char *answer = "";
    err_t err = upgrade_call(vars, arena, node, (const char *const[]){"state", NULL}, (bytes_t){0},
                             &answer, why);
    *ret_state = upgrade_state_parse(arena, err ? "" : answer);
    return err;
}

// A build is like "0.3.0.g1a2b3c4d".
static const char *release_of_build(arena_t *arena, const char *build) {
    size_t len = strspn(build, "0123456789.");
    return arena_strndup(arena, build, len && build[len - 1] == '.' ? len - 1 : len);
}

// The kubelet's version is like "v1.36.0+troupe-0.3.0.g1a2b3c4d".
static const char *release_of(arena_t *arena, const char *version) {
    const char *at = strstr(or_empty(version), RELEASE_MARK);
    return at ? release_of_build(arena, at + strlen(RELEASE_MARK)) : "";
}

static void examine(const store_ops_t *o, arena_t *arena, const Core__Node *node,
                    Operations__UpgradeMachine *m) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
    upgrade_state_t state;
    why_t why;
    m->architecture = info ? info->architecture : NULL;
    m->release = release_of(arena, info ? info->kubeletversion : NULL);
    m->problem = why_not_ready(arena, node);
    if (m->problem) return;
    const err_t err = upgrade_survey_state(&o->vars, arena, m->name, &state, &why);
    if (err && err != ERR_UNSUPPORTED) m->problem = problem_escape(arena, why.text);
    m->running = state.running;
    m->installed = state.installed;
}

// One that takes no steps is upgraded by hand.
static void examine_witness(const store_ops_t *o, arena_t *arena, const Store__StatusReply *witness,
                            Operations__UpgradeMachine *m) {
    upgrade_state_t state;
    why_t why;
    m->release = release_of_build(arena, or_empty(witness->version));
    if (upgrade_survey_state(&o->vars, arena, m->name, &state, &why)) return;
    m->architecture = state.architecture;
    m->running = state.running;
    m->installed = state.installed;
}

// A new one is a worker with that problem.
static Operations__UpgradeMachine *find_or_add(arena_t *arena, Operations__SurveyResult *r,
                                               const char *name, const char *problem) {
    for (size_t i = 0; i < r->n_machines; i++)
        if (streq(r->machines[i]->name, name)) return r->machines[i];
    Operations__UpgradeMachine *m = msg_new(arena, &operations__upgrade_machine__descriptor);
    m->name = name;
    m->role = MACHINE_ROLE_WORKER;
    m->problem = problem;
    return r->machines[r->n_machines++] = m;
}

err_t upgrade_survey(const store_ops_t *o, arena_t *arena, Operations__SurveyResult *result,
                     why_t *why) {
    cluster_status_t status;
    const err_t err = read_status(o, arena, &status, why);
    if (err) return err;
    const size_t max = status.nodes_len + status.store->n_peers + status.machines_len;
    result->machines = ARENA_ARRAY(arena, Operations__UpgradeMachine *, max + 1);
    result->n_machines = 0;
    for (size_t i = 0; i < status.nodes_len; i++) {
        const Core__Node *node = (const Core__Node *)status.nodes[i];
        examine(o, arena, node, find_or_add(arena, result, node->metadata->name, NULL));
    }
    for (size_t i = 0; i < status.store->n_peers; i++) {
        const Store__PeerStatus *member = status.store->peers[i];
        find_or_add(arena, result, member->member, NULL)->role =
            streq(member->role, "witness") ? MACHINE_ROLE_WITNESS : MACHINE_ROLE_MASTER;
    }
    const Store__StatusReply *witness = status_witness(&status);
    if (witness)
        examine_witness(o, arena, witness, find_or_add(arena, result, witness->member, NULL));
    for (size_t i = 0; i < status.machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)status.machines[i];
        if (streq(or_empty(m->spec->role), MACHINE_ROLE_WORKER))
            (void)find_or_add(arena, result, m->metadata->name, "it has no node");
    }
    return ERR_OK;
}
