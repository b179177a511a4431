#include "cli/troupe/upgrade/upgrade_survey.h"
#include "cli/troupe/steps/upgrade_call.h"
#include "cli/troupe/view/status_query.h"

#define RELEASE_MARK "+troupe-"
#define STEPS_SINCE  "0.3.0"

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
    const char *problem = "it has no node";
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

// The kubelet's version is like "v1.36.0+troupe-0.3.0.g1a2b3c4d".
static const char *release_of(arena_t *arena, const char *version) {
    const char *at = strstr(or_empty(version), RELEASE_MARK);
    if (!at) return "";
    at += strlen(RELEASE_MARK);
    size_t len = strspn(at, "0123456789.");
    return arena_strndup(arena, at, len && at[len - 1] == '.' ? len - 1 : len);
}

static upgrade_machine_t machine_of(const store_ops_t *o, arena_t *arena, const Core__Node *node) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
    upgrade_machine_t m = {.name = node->metadata->name,
                           .arch = or_empty(info ? info->architecture : NULL),
                           .release = release_of(arena, info ? info->kubeletversion : NULL),
                           .problem = why_not_ready(arena, node)};
    why_t why;
    if (m.problem || strverscmp(m.release, STEPS_SINCE) < 0) return m;
    err_t err = upgrade_survey_state(&o->vars, arena, m.name, &m.state, &why);
    if (err && err != ERR_UNSUPPORTED) m.problem = arena_strdup(arena, why.text);
    return m;
}

static upgrade_machine_t *find_or_add(upgrade_machine_t *all, size_t *len, upgrade_machine_t m) {
    for (size_t i = 0; i < *len; i++)
        if (streq(all[i].name, m.name)) return &all[i];
    m.release = "";
    all[*len] = m;
    return &all[(*len)++];
}

err_t upgrade_survey(const store_ops_t *o, arena_t *arena, upgrade_machine_t **ret_machines,
                     size_t *ret_len, why_t *why) {
    cluster_status_t status;
    err_t err = read_status(o, arena, &status, why);
    if (err) return err;
    size_t len = 0, max = status.nodes_len + status.store->n_peers + status.machines_len;
    upgrade_machine_t *all = ARENA_ARRAY(arena, upgrade_machine_t, max + 1);
    for (; len < status.nodes_len; len++)
        all[len] = machine_of(o, arena, (const Core__Node *)status.nodes[len]);
    for (size_t i = 0; i < status.store->n_peers; i++) {
        const Store__PeerStatus *member = status.store->peers[i];
        upgrade_machine_t *m = find_or_add(all, &len, (upgrade_machine_t){.name = member->member});
        m->is_witness = streq(member->role, "witness");
        m->is_master = !m->is_witness;
    }
    for (size_t i = 0; i < status.machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)status.machines[i];
        if (streq(or_empty(m->spec->role), "worker"))
            (void)find_or_add(all, &len,
                              (upgrade_machine_t){.name = m->metadata->name,
                                                  .problem = "it has no node"});
    }
    *ret_machines = all;
    *ret_len = len;
    return ERR_OK;
}
