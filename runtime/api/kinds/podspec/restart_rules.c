#include "runtime/api/kinds/podspec/restart_rules.h"
#include "runtime/api/kinds/kind.h"

enum { RULES_MAX = 20, EXIT_CODES_MAX = 255 };

const char *restart_policy_of(const Core__PodSpec *spec, const Core__Container *c) {
    return or_empty(c->restartpolicy ? c->restartpolicy : spec->restartpolicy);
}

static bool restarts_all(const Core__ContainerRestartRule *rule) {
    return streq(or_empty(rule->action), "RestartAllContainers");
}

static bool rule_matches_code(const Core__ContainerRestartRule *rule, int exit_code) {
    const Core__ContainerRestartRuleOnExitCodes *codes = rule->exitcodes;
    bool is_listed = false;
    for (size_t i = 0; codes && i < codes->n_values; i++)
        is_listed |= codes->values[i] == exit_code;
    return codes && is_listed == streq(or_empty(codes->operator_), "In");
}

restart_action_t restart_action_of(const Core__PodSpec *spec, const Core__Container *c,
                                   int exit_code) {
    for (size_t i = 0; i < c->n_restartpolicyrules; i++) {
        const Core__ContainerRestartRule *rule = c->restartpolicyrules[i];
        if (rule_matches_code(rule, exit_code))
            return restarts_all(rule) ? RESTART_ALL_CONTAINERS : RESTART_CONTAINER;
    }
    const char *policy = restart_policy_of(spec, c);
    bool stays = streq(policy, "Never") || (streq(policy, "OnFailure") && !exit_code);
    return stays ? RESTART_NOTHING : RESTART_CONTAINER;
}

bool restart_all_has_rule(const Core__Container *c) {
    for (size_t i = 0; i < c->n_restartpolicyrules; i++)
        if (restarts_all(c->restartpolicyrules[i])) return true;
    return false;
}

static bool any_restarts_all(Core__Container *const *at, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (restart_all_has_rule(at[i])) return true;
    return false;
}

bool restart_all_is_possible(const Core__PodSpec *spec) {
    return any_restarts_all(spec->containers, spec->n_containers) ||
           any_restarts_all(spec->initcontainers, spec->n_initcontainers);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_restart_rule(field_errors_t *e, const path_t *path,
                               const Core__ContainerRestartRule *rule) {
    static const char *const actions[] = {"Restart", "RestartAllContainers", NULL};
    static const char *const operators[] = {"In", "NotIn", NULL};
    const Core__ContainerRestartRuleOnExitCodes *codes = rule->exitcodes;
    const path_t *at = PATH(path, "exitCodes");
    if (!is_one_of(rule->action, actions))
        tell_not_supported(e, PATH(path, "action"), or_empty(rule->action), actions);
    if (!codes) {
        tell_required(e, at, "must be specified");
        return;
    }
    if (!is_one_of(codes->operator_, operators))
        tell_not_supported(e, PATH(at, "operator"), or_empty(codes->operator_), operators);
    if (codes->n_values > EXIT_CODES_MAX)
        tell_too_many(e, PATH(at, "values"), codes->n_values, EXIT_CODES_MAX);
}

void check_restart_rules(field_errors_t *e, const path_t *path, const Core__Container *c) {
    static const char *const policies[] = {"Always", "Never", "OnFailure", NULL};
    const path_t *policy = PATH(path, "restartPolicy"), *rules = PATH(path, "restartPolicyRules");
    if (!c->restartpolicy && c->n_restartpolicyrules)
        tell_required(e, policy, "must specify restartPolicy when restart rules are used");
    if (c->restartpolicy && !is_one_of(c->restartpolicy, policies))
        tell_not_supported(e, policy, c->restartpolicy, policies);
    if (c->n_restartpolicyrules > RULES_MAX)
        tell_too_many(e, rules, c->n_restartpolicyrules, RULES_MAX);
    for (size_t i = 0; i < c->n_restartpolicyrules; i++)
        check_restart_rule(e, PATH_AT(rules, i), c->restartpolicyrules[i]);
}
