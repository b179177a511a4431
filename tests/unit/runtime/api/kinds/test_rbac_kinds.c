// Roles and bindings: validation row by row, and their texts.
#include "runtime/api/helpers/policy_rules.h"
#include "runtime/api/print/describe.h"
#include "support/leaks.h"
#include "support/valid.h"

#define API "apiVersion: rbac.authorization.k8s.io/v1\n"

Test(rbac_kinds, rules_name_verbs_and_resources)
{
    static const char role[] = API "kind: Role\n"
                                   "metadata: {name: 'a:b'}\n"
                                   "rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"rules\":null}", ""},
        {"{\"rules\":[{}]}", "rules[0].verbs: Required value: verbs must contain at least one "
                             "value\n"
                             "rules[0].apiGroups: Required value: resource rules must supply at "
                             "least one api group\n"
                             "rules[0].resources: Required value: resource rules must supply at "
                             "least one resource"},
        {"{\"rules\":[{\"verbs\":[\"get\"],\"nonResourceURLs\":[\"/x\"]}]}",
         "rules[0].nonResourceURLs: Invalid value: [\"/x\"]: namespaced rules cannot apply "
         "to non-resource URLs"},
        {"{\"metadata\":{\"name\":\"a/b\"}}",
         "metadata.name: Invalid value: \"a/b\": may not contain '/'"},
    };
    valid_check_create(role, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(rbac_kinds, cluster_roles_may_select_others)
{
    static const char role[] = API "kind: ClusterRole\n"
                                   "metadata: {name: r}\n"
                                   "rules: [{nonResourceURLs: [/x], verbs: [get]}]\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"aggregationRule\":{\"clusterRoleSelectors\":[{\"matchLabels\":{\"a\":\"b\"}}]}}", ""},
        {"{\"aggregationRule\":{}}",
         "aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector "
         "required if aggregationRule is non-nil"},
        {"{\"rules\":[{\"verbs\":[\"get\"],\"apiGroups\":[\"\"],\"nonResourceURLs\":[\"/x\"]}]}",
         "rules[0].nonResourceURLs: Invalid value: [\"/x\"]: rules cannot apply to both "
         "regular resources and non-resource URLs"},
    };
    valid_check_create(role, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(rbac_kinds, a_binding_names_a_role_and_subjects)
{
    static const char binding[] = API "kind: RoleBinding\n"
                                      "metadata: {name: b}\n"
                                      "roleRef: {kind: Role, name: r}\n"
                                      "subjects: [{kind: User, name: jane}]\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"roleRef\":{\"kind\":\"X\",\"name\":\"\"}}",
         "roleRef.kind: Unsupported value: \"X\": supported values: \"Role\", \"ClusterRole\"\n"
         "roleRef.name: Required value"},
        {"{\"subjects\":[{\"kind\":\"X\",\"name\":\"x\"},{\"kind\":\"ServiceAccount\",\"name\":"
         "\"x\"},{\"kind\":\"User\",\"name\":\"\"}]}",
         "subjects[0].kind: Unsupported value: \"X\": supported values: \"ServiceAccount\", "
         "\"User\", \"Group\"\n"
         "subjects[2].name: Required value"},
    };
    static const valid_row_t updates[] = {
        {"{\"subjects\":null}", ""},
        {"{\"roleRef\":{\"name\":\"s\"}}",
         "roleRef: Invalid value: rbac.RoleRef{APIGroup:\"rbac.authorization.k8s.io\", "
         "Kind:\"Role\", Name:\"s\"}: cannot change roleRef"},
    };
    static const char in_cluster[] = API "kind: ClusterRoleBinding\n"
                                         "metadata: {name: b}\n"
                                         "roleRef: {kind: Role, name: r}\n"
                                         "subjects: [{kind: ServiceAccount, name: robot}]\n";
    static const valid_row_t cluster_rows[] = {
        {NULL, "roleRef.kind: Unsupported value: \"Role\": supported values: \"ClusterRole\"\n"
               "subjects[0].namespace: Required value"},
    };
    valid_check_create(binding, rows, LENGTH_OF(rows));
    valid_check_update(binding, updates, LENGTH_OF(updates), false);
    valid_check_create(in_cluster, cluster_rows, LENGTH_OF(cluster_rows));
    ASSERT_NO_LEAKS();
}

static const char *described(arena_t *arena, const char *yaml) {
    const ProtobufCMessage *obj = valid_object(arena, yaml);
    text_t out = {.arena = arena};
    describe_print(arena, kind_of(obj), obj, NULL, 0, NULL, 0, &out);
    return text_str(&out);
}

Test(rbac_kinds, a_description_has_one_line_for_each_resource)
{
    arena_t arena = {0};
    cr_expect_str_eq(described(&arena, API "kind: ClusterRole\n"
                                           "metadata: {name: r}\n"
                                           "rules:\n"
                                           "- {nonResourceURLs: [/x], verbs: [get]}\n"
                                           "- {apiGroups: [apps], resources: [deployments/scale, "
                                           "deployments], verbs: [get, list]}\n"
                                           "- {apiGroups: [apps], resources: [deployments], "
                                           "verbs: [list, watch]}\n"),
                     "Name:         r\n"
                     "Labels:       <none>\n"
                     "Annotations:  <none>\n"
                     "PolicyRule:\n"
                     "  Resources               Non-Resource URLs  Resource Names  Verbs\n"
                     "  ---------               -----------------  --------------  -----\n"
                     "  deployments.apps        []                 []              [get list "
                     "watch]\n"
                     "  deployments.apps/scale  []                 []              [get list]\n"
                     "                          [/x]               []              [get]\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(rbac_kinds, a_role_that_is_a_huge_product_is_not_taken_apart)
{
    enum { MANY = 1000 };
    arena_t arena = {0};
    const char **words = ARENA_ARRAY(&arena, const char *, MANY);
    for (size_t i = 0; i < MANY; i++) words[i] = "x";
    Rbac__PolicyRule rule = RBAC__POLICY_RULE__INIT, *rules[] = {&rule, &rule};
    rule.verbs = rule.apigroups = rule.resources = rule.resourcenames = words;
    rule.n_verbs = rule.n_apigroups = rule.n_resources = rule.n_resourcenames = MANY;
    cr_expect_eq(policy_rights_count(rules, 2), POLICY_RIGHTS_MAX + 1);
    rule.n_verbs = 0;
    cr_expect_eq(policy_rights_count(rules, 2), 0);
    rule.n_verbs = rule.n_apigroups = rule.n_resources = rule.n_resourcenames = 3;
    cr_expect_eq(policy_rights_count(rules, 2), 162);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
