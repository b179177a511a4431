// policy_types_plan: a policy goes in, the warnings about its types come out.
#include "actors/controllers/api/policy_types_plan.h"
#include "support/leaks.h"
#include "support/valid.h"

// Returns the first line of the warning about the expression, or "".
static const char *warning_of(arena_t *arena, const char *resource, const char *expression) {
    const Admissionregistration__ValidatingAdmissionPolicy *policy = (void *)valid_object(
        arena, arena_printf(
                   arena,
                   "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, "
                   "metadata: {name: p}, spec: {paramKind: {apiVersion: v1, kind: ConfigMap}, "
                   "matchConstraints: {resourceRules: [{apiGroups: [apps, apiextensions.k8s.io], "
                   "apiVersions: [v1], resources: ['%s'], operations: [CREATE]}]}, "
                   "validations: [{expression: \"%s\"}]}}",
                   resource, expression));
    const Admissionregistration__TypeChecking *checked =
        policy_types_plan(arena, &scheme_compiled, policy->spec);
    if (!checked->n_expressionwarnings) return "";
    const char *text = checked->expressionwarnings[0]->warning;
    cr_expect_str_eq(checked->expressionwarnings[0]->fieldref, "spec.validations[0].expression");
    return arena_strndup(arena, text, strcspn(text, "\n"));
}

#define AT "apps/v1, Kind=Deployment: ERROR: <input>:1:"

Test(policy_types_plan, warns_of_wrong_types_and_unknown_fields)
{
    static const char *const rows[][3] = {
        {"deployments", "object.spec.replicas > 1", ""},
        {"deployments", "oldObject == null || object.spec == oldObject.spec", ""},
        {"deployments", "object.spec.template.spec.containers.all(c, c.image.startsWith('a'))", ""},
        {"deployments", "object.metadata.namespace == namespaceObject.metadata.name", ""},
        {"deployments", "int(params.data.max) > variables.n && request.operation == 'CREATE'", ""},
        {"deployments", "authorizer.requestResource.check('get').allowed()", ""},
        {"deployments", "object.spec.replicas > '1'",
         AT "22: found no matching overload for '_>_' applied to '(int, string)'"},
        {"deployments", "object.spec.replica > 1", AT "12: undefined field 'replica'"},
        {"deployments", "params.spec.max > 1", AT "7: undefined field 'spec'"},
        {"*", "object.spec.replica > 1", ""},
        {"customresourcedefinitions", "object.spec.versions[0].schema.openAPIV3Schema.any", ""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        cr_expect_str_eq(warning_of(&arena, rows[i][0], rows[i][1]), rows[i][2], "%s: %s",
                         rows[i][1], warning_of(&arena, rows[i][0], rows[i][1]));
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
