// Rights by objects: who has them after each change, and what is repaired at start.
#include "actors/apiserver/auth/bootstrap.h"
#include "actors/apiserver/auth/rights.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define API "apiVersion: rbac.authorization.k8s.io/v1\n"

static void put(rbac_index_t *x, const char *path, const char *yaml) {
    arena_t arena = {0};
    const ProtobufCMessage *obj = valid_object(&arena, yaml);
    rbac_index_put(x, kind_of(obj), path, msg_pack(&arena, obj));
    arena_done(&arena);
}

// "+": may get pods there.
static const char *who_reads_pods(arena_t *arena, const rbac_index_t *x) {
    static const char *const dev[] = {"dev"};
    const identity_t people[] = {{.user = "jane"},
                                 {.user = "joe", .groups = dev, .groups_len = 1},
                                 {.user = "system:serviceaccount:a:robot"}};
    const char *const places[] = {"a", "b", ""};
    const rights_t rights = {.rbac = x};
    text_t out = {.arena = arena};
    for (size_t i = 0; i < LENGTH_OF(people); i++)
        for (size_t p = 0; p < LENGTH_OF(places); p++) {
            const access_t what = {"get", "", "pods", "", places[p], "x"};
            text_addc(&out, rights_allow(&rights, &people[i], &what) ? '+' : '-');
        }
    return text_str(&out);
}

Test(rbac_index, follows_roles_and_bindings)
{
    static const char reader[] = "rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]\n";
    static const char all[] = "metadata: {name: b}\n"
                              "roleRef: {kind: ClusterRole, name: reader}\n"
                              "subjects: [{kind: User, name: jane}, {kind: User, name: jane}]\n";
    arena_t arena = {0};
    rbac_index_t x = {0};
    // The binding comes first: its role may be created later.
    put(&x, "a/b",
        API "kind: RoleBinding\n"
            "metadata: {name: b, namespace: a}\n"
            "roleRef: {kind: Role, name: reader}\n"
            "subjects:\n"
            "- {kind: Group, name: dev}\n"
            "- {kind: ServiceAccount, name: robot}\n");
    cr_expect_str_eq(who_reads_pods(&arena, &x), "---------");
    put(&x, "a/reader",
        arena_printf(&arena, API "kind: Role\nmetadata: {name: reader}\n%s", reader));
    cr_expect_str_eq(who_reads_pods(&arena, &x), "---+--+--");
    put(&x, "reader",
        arena_printf(&arena, API "kind: ClusterRole\nmetadata: {name: reader}\n%s", reader));
    put(&x, "b", arena_printf(&arena, API "kind: ClusterRoleBinding\n%s", all));
    cr_expect_str_eq(who_reads_pods(&arena, &x), "++++--+--");
    // The same subjects without the group.
    put(&x, "a/b",
        API "kind: RoleBinding\n"
            "metadata: {name: b, namespace: a}\n"
            "roleRef: {kind: Role, name: reader}\n"
            "subjects: [{kind: ServiceAccount, name: robot, namespace: a}]\n");
    cr_expect_str_eq(who_reads_pods(&arena, &x), "+++---+--");
    rbac_index_remove(&x, &clusterrole_kind, "reader");
    cr_expect_str_eq(who_reads_pods(&arena, &x), "------+--");
    rbac_index_remove(&x, &rolebinding_kind, "a/b");
    rbac_index_remove(&x, &rolebinding_kind, "a/b");
    cr_expect_str_eq(who_reads_pods(&arena, &x), "---------");
    rbac_index_done(&x);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(rbac_index, every_default_object_is_valid_and_needs_no_repair)
{
    arena_t arena = {0};
    const kind_t *k;
    ProtobufCMessage *obj;
    size_t count = 0;
    for (bootstrap_cursor_t at = {0}; (obj = bootstrap_next(&arena, &at, &k)); count++) {
        field_errors_t errors = {.arena = &arena};
        k->validate(obj, NULL, &errors);
        cr_expect_eq(errors.len, 0, "%s", object_meta_read(obj)->name);
        cr_expect_null(bootstrap_repair(&arena, k, obj, obj), "%s", object_meta_read(obj)->name);
    }
    cr_expect_gt(count, 120);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(rbac_index, a_default_role_gets_back_what_it_lacks)
{
    arena_t arena = {0};
    const char *yaml = API "kind: ClusterRole\n"
                           "metadata: {name: r}\n"
                           "rules: [{apiGroups: [''], resources: [pods, nodes], verbs: [get]}]\n";
    const ProtobufCMessage *wanted = valid_object(&arena, yaml);
    ProtobufCMessage *old =
        valid_object(&arena, API "kind: ClusterRole\n"
                                 "metadata: {name: r}\n"
                                 "rules: [{apiGroups: ['*'], resources: [pods], verbs: ['*']}]\n");
    const Rbac__ClusterRole *now =
        (const Rbac__ClusterRole *)bootstrap_repair(&arena, &clusterrole_kind, wanted, old);
    cr_assert_not_null(now);
    cr_assert_eq(now->n_rules, 2);
    cr_expect_str_eq(now->rules[1]->resources[0], "nodes");
    object_set_annotation(&arena, old, "rbac.authorization.kubernetes.io/autoupdate", "false");
    cr_expect_null(bootstrap_repair(&arena, &clusterrole_kind, wanted, old));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(rbac_index, edit_loses_the_right_to_write_endpoints)
{
    arena_t arena = {0};
    const kind_t *k;
    ProtobufCMessage *wanted;
    bootstrap_cursor_t at = {0};
    do wanted = bootstrap_next(&arena, &at, &k);
    while (!streq(object_meta_read(wanted)->name, "system:aggregate-to-edit"));
    ProtobufCMessage *old =
        valid_object(&arena, API
                     "kind: ClusterRole\n"
                     "metadata: {name: 'system:aggregate-to-edit'}\n"
                     "rules: [{apiGroups: [''], resources: [endpoints, own], verbs: [create]}]\n");
    const Rbac__ClusterRole *now =
        (const Rbac__ClusterRole *)bootstrap_repair(&arena, k, wanted, old);
    policy_right_t right = {.verb = "create", .group = "", .resource = "endpoints"};
    cr_expect_not(rights_cover(&arena, now->rules, now->n_rules, &right));
    right.resource = "own";
    cr_expect(rights_cover(&arena, now->rules, now->n_rules, &right));
    cr_expect_null(bootstrap_repair(&arena, k, wanted, &now->base));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
