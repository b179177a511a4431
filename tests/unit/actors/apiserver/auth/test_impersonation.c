// The verbs "impersonate:MODE" and "impersonate-on:MODE:VERB".
#include "actors/apiserver/auth/impersonation.h"
#include "actors/apiserver/auth/rule_words.h"
#include "tests/support/leaks.h"

#define AUTHENTICATION "authentication.k8s.io"
#define NAMED(...)     WORDS(n_resourcenames, resourcenames, __VA_ARGS__)
#define AGENT          "system:serviceaccount:ns:agent"

RULES(agent_rules) = {
    RULE(MAY("impersonate:user-info"), GROUP(AUTHENTICATION), ON("users"), NAMED("jane", "guest")),
    RULE(MAY("impersonate:user-info"), GROUP(AUTHENTICATION), ON("groups")),
    RULE(MAY("impersonate:serviceaccount"), GROUP(AUTHENTICATION), ON("serviceaccounts")),
    RULE(MAY("impersonate:associated-node"), GROUP(AUTHENTICATION), ON("nodes")),
    RULE(MAY("impersonate:arbitrary-node"), GROUP(AUTHENTICATION), ON("nodes"), NAMED("n3")),
    RULE(MAY("impersonate-on:user-info:list", "impersonate-on:associated-node:create",
             "impersonate-on:arbitrary-node:delete", "impersonate-on:serviceaccount:watch"),
         GROUP(""), ON("pods")),
};
RULES(pod_rules) = {RULE(MAY("*"), GROUP(""), ON("pods", "secrets"))};
static const binding_t bindings[] = {
    {AGENT, NULL, NULL, agent_rules, LENGTH_OF(agent_rules)},
    {NULL, "dev", NULL, pod_rules, LENGTH_OF(pod_rules)},
    {NULL, "system:serviceaccounts:ns", NULL, pod_rules, LENGTH_OF(pod_rules)},
};

// Returns "yes", or the verb and the resource that are missing.
static const char *outcome_of(arena_t *arena, const char *user, const char *group, const char *verb,
                              const char *plural) {
    const rights_t rights = {bindings, LENGTH_OF(bindings)};
    Api__Extra node = API__EXTRA__INIT;
    node.key = "authentication.kubernetes.io/node-name";
    node.n_values = 1, node.values = (const char *[]){"n1"};
    const identity_t agent = {.user = AGENT, .extra = (Api__Extra *[]){&node}, .extra_len = 1};
    Api__Identity as = API__IDENTITY__INIT;
    as.user = user, as.groups = &group, as.n_groups = group != NULL;
    identity_t who;
    const access_t what = {.verb = verb, .group = "", .plural = plural, .ns = "ns"};
    const Meta__Status *status = impersonation_check(arena, &rights, &agent, &as, &who);
    if (!status) status = rights_check(arena, &rights, &who, &what);
    if (!status) return "yes";
    const char *missing = strstr(status->message, "cannot ") + strlen("cannot ");
    return arena_strndup(arena, missing, (size_t)(strstr(missing, " in API group") - missing));
}

Test(impersonation, needs_the_identity_the_action_and_the_rights_of_the_user)
{
    static const char *const rows[][5] = {
        {"jane", "dev", "list", "pods", "yes"},
        {"jane", "dev", "delete", "pods", "impersonate-on:user-info:delete resource \"pods\""},
        {"jane", "dev", "list", "secrets", "impersonate-on:user-info:list resource \"secrets\""},
        {"guest", NULL, "list", "pods", "list resource \"pods\""},
        {"joe", "dev", "list", "pods", "impersonate resource \"users\""},
        {"jane", "system:masters", "list", "pods", "impersonate resource \"users\""},
        {"jane", "", "list", "pods", "impersonate resource \"users\""},
        {"system:serviceaccount:ns:robot", NULL, "watch", "pods", "yes"},
        {"system:serviceaccount:ns:robot", NULL, "list", "pods",
         "impersonate-on:serviceaccount:list resource \"pods\""},
        {"system:serviceaccount:ns:robot", "dev", "watch", "pods",
         "impersonate resource \"serviceaccounts\""},
        {"system:node:n1", NULL, "create", "pods", "yes"},
        {"system:node:n1", NULL, "delete", "pods",
         "impersonate-on:associated-node:delete resource \"pods\""},
        {"system:node:n1", "dev", "create", "pods", "impersonate resource \"users\""},
        {"system:node:n2", NULL, "create", "pods", "impersonate resource \"users\""},
        {"system:node:n3", NULL, "delete", "pods", "yes"},
        {"system:node:n3", NULL, "create", "pods",
         "impersonate-on:arbitrary-node:create resource \"pods\""},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *outcome = outcome_of(&arena, rows[i][0], rows[i][1], rows[i][2], rows[i][3]);
        cr_expect_str_eq(outcome, rows[i][4], "row %zu: %s", i, outcome);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
