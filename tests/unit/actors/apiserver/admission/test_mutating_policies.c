// MutatingAdmissionPolicy: expressions in CEL change what is written.
#include "runtime/api/scheme.h"
#include "support/api_rig.h"
#include "support/leaks.h"

#define GROUP "apiVersion: admissionregistration.k8s.io/v1"
#define APPLY(expression) \
    "{patchType: ApplyConfiguration, applyConfiguration: {expression: \"" expression "\"}}"
#define PATCH(expression) "{patchType: JSONPatch, jsonPatch: {expression: \"" expression "\"}}"
#define LABELS(entries)   APPLY("Object{metadata: Object.metadata{labels: {" entries "}}}")
#define NEVER             "reinvocationPolicy: Never, "
#define POD \
    "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {containers: [{name: c, image: i}]}}"
#define REFUSED "policy 'p' with binding 'p' denied request: "

static const char *make_policy(api_rig_t *rig, const char *name, const char *spec) {
    return rig_create(
        rig,
        arena_printf(
            &rig->arena,
            "{kind: MutatingAdmissionPolicy, " GROUP
            ", metadata: {name: %s}, spec: {matchConstraints: "
            "{resourceRules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: "
            "[CREATE]}]}, %s}}",
            name, spec));
}

static void put_in_force(api_rig_t *rig, const char *name, const char *spec, const char *binding) {
    const char *answer = make_policy(rig, name, spec);
    cr_assert_str_eq(answer, "CREATED", "%s", answer);
    cr_assert_str_eq(rig_create(rig, arena_printf(&rig->arena,
                                                  "{kind: MutatingAdmissionPolicyBinding, " GROUP
                                                  ", metadata: {name: %s}, spec: "
                                                  "{policyName: %s, %s}}",
                                                  name, name, binding)),
                     "CREATED");
    rig_run(rig, 100); // admission reads the cache, which gets the binding a moment later
}

static void done(api_rig_t **rig) {
    rig_destroy(rig);
    ASSERT_NO_LEAKS();
}

Test(mutating_policies, each_mutation_sees_the_result_of_the_one_before)
{
    api_rig_t *rig = rig_new(1);
    put_in_force(
        rig, "p",
        NEVER
        "variables: [{name: count, expression: 'size(object.spec.containers)'}], mutations: "
        "[" APPLY(
            "Object{spec: Object.spec{containers: [Object.spec.containers{name: 'side', image: "
            "'s'}], ?hostname: optional.none()}}") ", " PATCH("[JSONPatch{op: 'add', path: "
                                                              "'/metadata/labels', value: {}}, "
                                                              "JSONPatch{op: 'add', "
                                                              "path: '/metadata/labels/' + "
                                                              "jsonpatch.escapeKey('a.io/n'), "
                                                              "value: "
                                                              "string(variables.count)}]") "]",
        "");
    cr_assert_str_eq(rig_create(rig, POD), "CREATED");
    const Core__Pod *pod = (const Core__Pod *)rig->obj;
    cr_assert_eq(pod->spec->n_containers, 2);
    for (size_t i = 0; i < 2; i++)
        cr_expect_str_eq(pod->spec->containers[i]->imagepullpolicy, "Always", "defaults follow");
    cr_expect_str_eq(object_label(rig->obj, "a.io/n"), "2");
    done(&rig);
}

Test(mutating_policies, a_fault_refuses_the_request_unless_it_is_ignored)
{
    static const char *const rows[][2] = {
        {PATCH("[JSONPatch{op: 'test', path: '/metadata/name', value: 'b'}, "
               "JSONPatch{op: 'remove', path: '/spec'}]"),
         "CREATED"},
        {APPLY("Object{spec: object.none}"),
         REFUSED "expression 'Object{spec: object.none}' resulted in error: no such key: none"},
        {APPLY("Object{spec: Object.spec{tolerations: []}}"),
         REFUSED "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
                 ".spec.tolerations"},
        {APPLY("Object{spec: Object.spec{colour: 1}}"), REFUSED "failed to convert patch object"},
        {APPLY("Object{spec: duration('1s')}"), REFUSED "a value of type"},
        {PATCH("[JSONPatch{op: 'remove', path: '/none'}]"), REFUSED},
    };
    for (size_t i = 0; i < 2 * LENGTH_OF(rows); i++) {
        api_rig_t *rig = rig_new(1);
        bool ignores = i % 2;
        put_in_force(rig, "p",
                     arena_printf(&rig->arena, NEVER "failurePolicy: %s, mutations: [%s]",
                                  ignores ? "Ignore" : "Fail", rows[i / 2][0]),
                     "");
        const char *answer = rig_create(rig, POD);
        cr_expect(has_prefix(answer, ignores ? "CREATED" : rows[i / 2][1]), "%zu: %s", i, answer);
        done(&rig);
    }
}

Test(mutating_policies, a_policy_runs_again_only_if_it_asks_for_that)
{
    api_rig_t *rig = rig_new(1);
#define COPY(key) LABELS("'" key "': object.metadata.?labels.late.orValue('none')")
    put_in_force(rig, "a", "reinvocationPolicy: IfNeeded, mutations: [" COPY("again") "]", "");
    put_in_force(rig, "b", NEVER "mutations: [" COPY("once") "]", "");
    put_in_force(rig, "c", NEVER "mutations: [" LABELS("'late': 'set'") "]", "");
    cr_assert_str_eq(rig_create(rig, POD), "CREATED");
    cr_expect_str_eq(object_label(rig->obj, "again"), "set");
    cr_expect_str_eq(object_label(rig->obj, "once"), "none");
    done(&rig);
}

Test(mutating_policies, parameters_may_be_custom_objects_and_conditions_read_them)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(
        rig_create(
            rig,
            "{kind: CustomResourceDefinition, apiVersion: apiextensions.k8s.io/v1, metadata: "
            "{name: "
            "marks.a.io}, spec: {group: a.io, scope: Cluster, names: {plural: marks, kind: Mark}, "
            "versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: "
            "object, x-kubernetes-preserve-unknown-fields: true}}}]}}"),
        "CREATED");
    rig_run(rig, 500);
    const scheme_t *scheme = NULL;
    rig_learn_kinds(rig, &scheme);
    put_in_force(
        rig, "p",
        NEVER "paramKind: {apiVersion: a.io/v1, kind: Mark}, matchConditions: [{name: used, "
              "expression: params.used}], mutations: [" LABELS("params.metadata.name: 'set'") "]",
        "paramRef: {selector: {}, parameterNotFoundAction: Deny}");
    cr_expect(has_prefix(rig_create(rig, POD), REFUSED "failed to configure binding"));
    cr_assert_str_eq(
        rig_create(rig, "{kind: Mark, apiVersion: a.io/v1, metadata: {name: one}, used: true}"),
        "CREATED");
    cr_assert_str_eq(
        rig_create(rig, "{kind: Mark, apiVersion: a.io/v1, metadata: {name: two}, used: false}"),
        "CREATED");
    cr_assert_str_eq(rig_create(rig, POD), "CREATED");
    cr_expect(object_label(rig->obj, "one") && !object_label(rig->obj, "two"));
    rig_destroy(&rig);
    scheme_unref(&scheme);
    ASSERT_NO_LEAKS();
}

Test(mutating_policies, a_wrong_policy_is_refused_when_it_is_written)
{
    static const char *const rows[][2] = {
        {NEVER "mutations: []", "spec.mutations: Required value"},
        {"mutations: [" APPLY("Object{}") "]", "spec.reinvocationPolicy: Required value"},
        {NEVER "mutations: [{patchType: JSONPatch}]",
         "jsonPatch: Required value: must be specified"},
        {NEVER "mutations: [" APPLY("[1]") "]", "must evaluate to Object but got list"},
        {NEVER "mutations: [" PATCH("[JSONPatch{to: 1}]") "]", "undefined field 'to'"},
        {NEVER "variables: [{name: a-b, expression: '1'}], mutations: [" APPLY("Object{}") "]",
         "must be a valid CEL identifier"},
    };
    api_rig_t *rig = rig_new(1);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *answer = make_policy(rig, "p", rows[i][0]);
        cr_expect(strstr(answer, rows[i][1]), "%s", answer);
    }
    done(&rig);
}
