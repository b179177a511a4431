// Who may do what.
#include "actors/apiserver/auth/impersonation.h"
#include "actors/apiserver/auth/rights.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"

Test(rights, each_part_has_those_of_its_role)
{
    static const struct {
        const char *from, *verb, *group, *plural, *sub, *name;
        bool may;
    } rows[] = {
        {"cli/x", "delete", "", "nodes", "", "n1", true},
        {"controllers/m1", "create", "apps", "replicasets", "", "", true},
        {"scheduler/m1", "create", "", "pods", "binding", "a", true},
        {"scheduler/m1", "list", "apps", "deployments", "", "", true},
        {"scheduler/m1", "update", "", "pods", "", "a", false},
        {"scheduler/m1", "update", "", "pods", "status", "a", true},
        {"kubelet/n1", "update", "", "pods", "status", "a", true},
        {"kubelet/n1", "update", "", "pods", "", "a", false},
        {"kubelet/n1", "create", "", "pods", "binding", "a", false},
        {"kubelet/n1", "update", "", "nodes", "status", "n1", true},
        {"kubelet/n1", "update", "", "nodes", "status", "n2", false},
        {"kubelet/n1/pods", "update", "", "nodes", "status", "n1", true},
        {"kubelet/n1", "update", "coordination.k8s.io", "leases", "", "n1", true},
        {"kubelet/n1", "update", "coordination.k8s.io", "leases", "", "scheduler", false},
        {"proxy/n1", "watch", "discovery.k8s.io", "endpointslices", "", "", true},
        {"proxy/n1", "get", "", "secrets", "", "s", false},
        {"dns/n1", "watch", "", "services", "", "", true},
        {"dns/n1", "create", "", "services", "", "", false}, // in kube-system only
        {"machines/m1", "create", "cluster.troupe.io", "machines", "", "m1", true},
        {"machines/m1", "delete", "cluster.troupe.io", "machines", "", "m1", false},
        {"machines/m1", "get", "", "secrets", "", "s", false},
        {"stranger/x", "get", "", "pods", "", "a", false},
        {"gateway/m1", "get", "", "pods", "", "a", false}, // for its clients only
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        identity_t who = rights_identify(&arena, rows[i].from, NULL);
        access_t what = {rows[i].verb, rows[i].group,     rows[i].plural,
                         rows[i].sub,  "kube-node-lease", rows[i].name};
        cr_expect_eq(rights_allow(&rights_builtin, &who, &what), rows[i].may, "row %zu: %s %s %s",
                     i, rows[i].from, rows[i].verb, rows[i].plural);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const char *groups_of(arena_t *arena, const identity_t *who) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < who->groups_len; i++)
        text_addf(&out, "%s%s", i ? " " : "", who->groups[i]);
    return text_str(&out);
}

Test(rights, a_part_is_shown_as_kubernetes_names_its_user)
{
    static const struct {
        const char *from, *principal, *user, *groups;
        bool is_elected;
    } rows[] = {
        {"kubelet/n1", "part", "system:node:n1", "system:nodes system:authenticated", false},
        {"scheduler/m1", NULL, "system:kube-scheduler", "system:authenticated", true},
        {"controllers/m1", "part", "system:kube-controller-manager", "system:authenticated", true},
        {"cli/17-ab", "admin", "kubernetes-admin", "system:masters system:authenticated", false},
        {"cli/17-ab", "alice", "alice", "system:masters system:authenticated", false},
        {"machines/m1", "part", "system:machines:master", "system:authenticated", false},
        {"machines/n1", "n1", "system:machines", "system:authenticated", false},
        {"test/t", "part", "system:anonymous", "system:unauthenticated", false},
        {"what/x", NULL, "system:anonymous", "system:unauthenticated", false},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        identity_t who = rights_identify(&arena, rows[i].from, rows[i].principal);
        cr_expect_str_eq(who.user, rows[i].user);
        cr_expect_str_eq(groups_of(&arena, &who), rows[i].groups);
        cr_expect_eq(who.is_elected, rows[i].is_elected);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- rules as RBAC objects have them ------------------------------------------------------------
#define WORDS(...) \
    (const char *[]) { __VA_ARGS__ }

Test(rights, rules_are_matched_as_rbac_matches_them)
{
    Rbac__PolicyRule config = RBAC__POLICY_RULE__INIT, status = config, paths = config;
    config.n_verbs = config.n_apigroups = config.n_resources = config.n_resourcenames = 1;
    config.verbs = WORDS("update"), config.apigroups = WORDS("");
    config.resources = WORDS("configmaps"), config.resourcenames = WORDS("mine");
    status.n_verbs = status.n_apigroups = 1, status.n_resources = 2;
    status.verbs = WORDS("get"), status.apigroups = WORDS("*");
    status.resources = WORDS("*/status", "pods/log");
    paths.n_verbs = 1, paths.n_nonresourceurls = 2;
    paths.verbs = WORDS("get"), paths.nonresourceurls = WORDS("/metrics", "/logs/*");
    const Rbac__PolicyRule *const rules[] = {&config, &status, &paths};
    const binding_t bindings[] = {{"jane", NULL, "dev", rules, 1},
                                  {NULL, "watchers", NULL, rules, 3}};
    const rights_t rights = {bindings, LENGTH_OF(bindings)};
    const identity_t jane = {.user = "jane", .uid = "", .role = "gateway"};
    const char *const group = "watchers";
    const identity_t joe = {
        .user = "joe", .uid = "", .role = "gateway", .groups = &group, .groups_len = 1};
    const struct {
        const identity_t *who;
        access_t what;
        bool may;
    } rows[] = {
        {&jane, {"update", "", "configmaps", "", "dev", "mine"}, true},
        {&jane, {"update", "", "configmaps", "", "prod", "mine"}, false},
        {&jane, {"update", "", "configmaps", "", "dev", "other"}, false},
        {&jane, {"update", "", "configmaps", "status", "dev", "mine"}, false},
        {&jane, {"update", "apps", "configmaps", "", "dev", "mine"}, false},
        {&jane, {"get", "apps", "deployments", "status", "dev", "d"}, false},
        {&joe, {"update", "", "configmaps", "", "prod", "mine"}, true},
        {&joe, {"get", "apps", "deployments", "status", "dev", "d"}, true},
        {&joe, {"get", "apps", "deployments", "", "dev", "d"}, false},
        {&joe, {"get", "", "pods", "log", "dev", "p"}, true},
        {&joe, {"get", "", "pods", "exec", "dev", "p"}, false},
        {&joe, {"get", .path = "/metrics"}, true},
        {&joe, {"get", .path = "/metrics/x"}, false},
        {&joe, {"get", .path = "/logs/a/b"}, true},
        {&joe, {"post", .path = "/metrics"}, false},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(rights_allow(&rights, rows[i].who, &rows[i].what), rows[i].may, "row %zu", i);
}

Test(rights, only_a_peer_that_may_impersonate_asks_for_others)
{
    Api__Extra scopes = API__EXTRA__INIT;
    scopes.key = "scopes", scopes.n_values = 1, scopes.values = WORDS("view");
    Api__Identity jane = API__IDENTITY__INIT, node = jane, account = jane, nobody = jane;
    jane.user = "jane", jane.uid = "u1", jane.n_groups = 1, jane.groups = WORDS("dev");
    jane.n_extra = 1, jane.extra = (Api__Extra *[]){&scopes};
    node.user = "system:node:n1", node.n_groups = 2;
    node.groups = WORDS("system:nodes", "system:authenticated");
    account.user = "system:serviceaccount:ns:robot";
    Api__Identity odd = account;
    odd.user = "system:serviceaccount:ns:x:y";
    const struct {
        const char *from;
        const Api__Identity *as;
        const char *outcome; // user, groups, node; or the refusal
    } rows[] = {
        {"gateway/m1", &jane, "jane (dev system:authenticated) -"},
        {"gateway/m1", &node, "system:node:n1 (system:nodes system:authenticated) n1"},
        {"gateway/m1", &account,
         "system:serviceaccount:ns:robot (system:serviceaccounts "
         "system:serviceaccounts:ns system:authenticated) -"},
        {"gateway/m1", &odd, "system:serviceaccount:ns:x:y (system:authenticated) -"},
        {"scheduler/m1", &odd,
         "users \"system:serviceaccount:ns:x:y\" is forbidden: User \"system:kube-scheduler\" "
         "cannot impersonate resource \"users\" in API group \"\" at the cluster scope"},
        {"gateway/m1", &nobody, "an identity without a user cannot be impersonated"},
        {"gateway/m1", NULL, "system:gateway (system:authenticated) -"},
        {"cli/x", &jane, "jane (dev system:authenticated) -"},
        {"kubelet/n1", &jane,
         "users \"jane\" is forbidden: User \"system:node:n1\" cannot impersonate resource "
         "\"users\" in API group \"\" at the cluster scope"},
        {"scheduler/m1", &account,
         "serviceaccounts \"robot\" is forbidden: User \"system:kube-scheduler\" cannot "
         "impersonate resource \"serviceaccounts\" in API group \"\" in the namespace \"ns\""},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        identity_t peer = rights_identify(&arena, rows[i].from, NULL), who;
        const Meta__Status *status =
            impersonation_check(&arena, &rights_builtin, &peer, rows[i].as, &who);
        const char *outcome =
            status ? status->message
                   : arena_printf(&arena, "%s (%s) %s", who.user, groups_of(&arena, &who),
                                  who.node ? who.node : "-");
        cr_expect_str_eq(outcome, rows[i].outcome, "row %zu: %s", i, outcome);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
