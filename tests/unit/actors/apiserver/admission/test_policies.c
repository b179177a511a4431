// ValidatingAdmissionPolicy: conditions in CEL on what is written.
#include "support/api_rig.h"
#include "support/leaks.h"

#define META    "apiVersion: admissionregistration.k8s.io/v1, metadata: {name: p}"
#define BINDING "ValidatingAdmissionPolicyBinding"
#define REFUSED                                                                             \
    "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p' denied " \
    "request: "
#define MAP(k) "{kind: ConfigMap, apiVersion: v1, metadata: {name: a}, data: {k: " k "}}"

static void make_policy(api_rig_t *rig, const char *spec) {
    const char *text = arena_printf(
        &rig->arena,
        "{kind: ValidatingAdmissionPolicy, " META ", spec: {matchConstraints: {resourceRules: "
        "[{apiGroups: [''], apiVersions: [v1], resources: [configmaps], operations: [CREATE, "
        "UPDATE]}]}, %s}}",
        spec);
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
}

static void bind(api_rig_t *rig, const char *spec) {
    const char *text =
        arena_printf(&rig->arena, "{kind: " BINDING ", " META ", spec: {policyName: p, %s}}", spec);
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
}

static void done(api_rig_t **rig) {
    rig_destroy(rig);
    ASSERT_NO_LEAKS();
}

Test(policies, a_validation_that_does_not_hold_refuses_with_its_message)
{
    api_rig_t *rig = rig_new(1);
    make_policy(
        rig, "variables: [{name: k, expression: \"object.data.?k.orValue('')\"}], "
             "matchConditions: [{name: most, expression: \"object.metadata.name != 'free'\"}], "
             "validations: [{expression: \"variables.k != 'bad'\", message: k must not be bad}, "
             "{expression: 'variables.k.size() < 5', messageExpression: \"'k is ' + "
             "variables.k\", reason: Forbidden}, "
             "{expression: \"request.operation == 'CREATE' || oldObject.data == object.data\"}]");
    cr_expect_str_eq(rig_create(rig, MAP("bad")), "CREATED", "without a binding it does nothing");
    rig_delete(rig, "v1", "ConfigMap", "default", "a");
    bind(rig, "validationActions: [Deny]");
    cr_expect_str_eq(rig_create(rig, MAP("bad")), REFUSED "k must not be bad");
    cr_expect_str_eq(rig_create(rig, MAP("badly")), REFUSED "k is badly");
    cr_expect_str_eq(rig_create(rig, MAP("good")), "CREATED");
    cr_expect_str_eq(rig_patch(rig, "v1", "ConfigMap", "default", "a", "", API__PATCH__TYPE__MERGE,
                               "{\"data\":{\"k\":\"fine\"}}"),
                     REFUSED
                     "failed expression: request.operation == 'CREATE' || oldObject.data == "
                     "object.data");
    cr_expect_str_eq(rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: free}, "
                                     "data: {k: bad}}"),
                     "CREATED", "its condition leaves that one out");
    done(&rig);
}

Test(policies, no_policy_or_webhook_keeps_the_server_from_its_first_objects)
{
#define ON_SERVICES \
    "[{apiGroups: [''], apiVersions: [v1], resources: [services], operations: [CREATE]}]"
    static const char *const guards[] = {
        "{kind: ValidatingAdmissionPolicy, " META ", spec: {validations: [{expression: 'false'}], "
        "matchConstraints: {resourceRules: " ON_SERVICES "}}}",
        "{kind: ValidatingWebhookConfiguration, " META ", webhooks: [{name: a.b.test, sideEffects: "
        "None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: "
        "absent}}, rules: " ON_SERVICES "}]}"};
    for (size_t i = 0; i < LENGTH_OF(guards); i++) {
        api_rig_t *rig = rig_new(1);
        cr_assert_str_eq(rig_create(rig, guards[i]), "CREATED");
        bind(rig, "validationActions: [Deny]");
        cr_expect_str_neq(rig_create(rig, "{kind: Service, apiVersion: v1, metadata: {name: a}, "
                                          "spec: {ports: [{port: 1}]}}"),
                          "CREATED");
        cr_expect_str_eq(rig_delete(rig, "v1", "Service", "default", "kubernetes"), "DELETED");
        rig_run(rig, 200);
        rig_get(rig, "v1", "Service", "default", "kubernetes");
        cr_expect_str_eq(rig_field(rig, "spec.clusterIP"), "10.96.0.1");
        done(&rig);
    }
}

Test(policies, parameters_are_objects_of_the_cluster)
{
    api_rig_t *rig = rig_new(1);
    make_policy(rig, "paramKind: {apiVersion: v1, kind: Secret}, validations: "
                     "[{expression: 'object.data.k.size() <= int(params.metadata.labels.max)'}]");
    bind(rig, "validationActions: [Deny], paramRef: {name: limits, namespace: kube-system, "
              "parameterNotFoundAction: Deny}");
    cr_expect_str_eq(rig_create(rig, MAP("abc")),
                     REFUSED "failed to configure binding: no params found for policy binding with "
                             "`Deny` parameterNotFoundAction");
    cr_assert_str_eq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: limits, "
                                     "namespace: kube-system, labels: {max: '2'}}}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, MAP("abc")),
                     REFUSED "failed expression: object.data.k.size() <= "
                             "int(params.metadata.labels.max)");
    cr_expect_str_eq(rig_create(rig, MAP("ab")), "CREATED");
    done(&rig);
}

Test(policies, parameters_are_null_if_the_binding_names_none)
{
    api_rig_t *rig = rig_new(1);
    make_policy(rig, "paramKind: {apiVersion: v1, kind: Secret}, validations: "
                     "[{expression: \"params == null && object.data.k == 'good'\", message: bad}]");
    bind(rig, "validationActions: [Deny]");
    cr_expect_str_eq(rig_create(rig, MAP("bad")), REFUSED "bad");
    cr_expect_str_eq(rig_create(rig, MAP("good")), "CREATED");
    done(&rig);
}

Test(policies, an_error_in_a_condition_refuses_only_if_the_binding_denies)
{
    const char *const cases[][2] = {{"validationActions: [Deny]", REFUSED},
                                    {"validationActions: [Warn]", "CREATED"},
                                    {"validationActions: [Audit]", "CREATED"}};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        api_rig_t *rig = rig_new(1);
        make_policy(rig, "matchConditions: [{name: c, expression: \"object.data.absent == 'x'\"}], "
                         "validations: [{expression: 'true'}]");
        bind(rig, cases[i][0]);
        const char *answer = rig_create(rig, MAP("v"));
        cr_expect(has_prefix(answer, cases[i][1]), "%s: %s", cases[i][0], answer);
        done(&rig);
    }
}

Test(policies, an_expression_that_is_none_is_refused_when_it_is_written)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(
        rig_create(rig, "{kind: ValidatingAdmissionPolicy, " META ", spec: {matchConstraints: "
                        "{resourceRules: [{apiGroups: [''], apiVersions: [v1], resources: "
                        "[configmaps], operations: [CREATE]}]}, validations: [{expression: "
                        "object.}, {expression: '1'}]}}"),
        "ValidatingAdmissionPolicy.admissionregistration.k8s.io \"p\" is invalid: "
        "[spec.validations[0].expression: Invalid value: \"object.\": compilation failed: ERROR: "
        "<input>:1:8: Syntax error: no viable alternative at input '.'\n | object.\n | .......^, "
        "spec.validations[1].expression: Invalid value: \"1\": must evaluate to bool but got int]");
    done(&rig);
}

Test(policies, hold_for_pods_that_are_resized)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(
        rig_create(rig, "{kind: ValidatingAdmissionPolicy, " META ", spec: {matchConstraints: "
                        "{resourceRules: [{apiGroups: [''], apiVersions: [v1], resources: "
                        "[pods/resize], operations: [UPDATE]}]}, validations: [{expression: "
                        "'false', message: pods keep their size}]}}"),
        "CREATED");
    bind(rig, "validationActions: [Deny]");
    cr_assert_str_eq(rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: "
                                     "{containers: [{name: c, image: i, resources: {requests: "
                                     "{cpu: 1}}}]}}"),
                     "CREATED");
    cr_expect_str_eq(rig_patch(rig, "v1", "Pod", "default", "a", "resize",
                               API__PATCH__TYPE__STRATEGIC,
                               "{\"spec\":{\"containers\":[{\"name\":\"c\",\"resources\":{"
                               "\"requests\":{\"cpu\":\"2\"}}}]}}"),
                     "pods \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p' "
                     "denied request: pods keep their size");
    done(&rig);
}

Test(policies, can_ask_the_authorizer)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(
        rig_create(rig,
                   "{kind: Role, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: r}, "
                   "rules: [{apiGroups: [''], resources: [pods/log], resourceNames: [web], verbs: "
                   "[get]}]}"),
        "CREATED");
    cr_assert_str_eq(
        rig_create(
            rig,
            "{kind: RoleBinding, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: r}, "
            "roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, namespace: default, "
            "name: robot}]}"),
        "CREATED");
    make_policy(
        rig,
        "matchConditions: [{name: own, expression: "
        "\"authorizer.requestResource.check('create').allowed()\"}], "
        "variables: [{name: as, expression: \"authorizer.serviceAccount('default', "
        "object.data.k)\"}, "
        "{name: log, expression: "
        "\"variables.as.group('').resource('pods').subresource('log').namespace('default')\"}], "
        "validations: [{expression: "
        "\"variables.log.name('web').check('get').reason().contains('RoleBinding')\", message: no "
        "log}, "
        "{expression: \"!variables.log.name('db').check('get').allowed() && "
        "variables.as.path('/version').check('get').allowed() && "
        "!variables.as.path('/metrics').check('get').allowed()\"}]");
    bind(rig, "validationActions: [Deny]");
    cr_expect_str_eq(rig_create(rig, MAP("other")), REFUSED "no log");
    cr_expect_str_eq(rig_create(rig, MAP("robot")), "CREATED");
    done(&rig);
}

// The policy refuses everything that it matches, and says how the request looks.
static api_rig_t *rig_with_exact_policy(const char *groups) {
    api_rig_t *rig = rig_new(1);
    const char *text = arena_printf(
        &rig->arena,
        "{kind: ValidatingAdmissionPolicy, " META ", spec: {matchConstraints: {matchPolicy: Exact, "
        "resourceRules: [{apiGroups: [%s], apiVersions: ['*'], resources: ['*'], operations: "
        "[CREATE]}]}, validations: [{expression: 'false', messageExpression: \"object.apiVersion + "
        "' ' + request.kind.group + ' ' + request.requestKind.version + ' ' + "
        "request.requestResource.group\"}]}}",
        groups);
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
    bind(rig, "validationActions: [Deny], matchResources: {matchPolicy: Exact}");
    return rig;
}

static void expect_seen_as(api_rig_t *rig, const char *api_version, const char *wanted) {
    const char *text = arena_printf(
        &rig->arena,
        "{kind: Deployment, apiVersion: %s, metadata: {name: a}, spec: {selector: {matchLabels: "
        "{a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "
        "i}]}}}}",
        api_version);
    const char *answer = rig_create(rig, text);
    cr_expect(has_suffix(answer, wanted), "%s: %s", api_version, answer);
}

Test(policies, get_removed_versions_as_the_current_one)
{
    const char *const groups[] = {"'*'", "apps"};
    for (size_t i = 0; i < LENGTH_OF(groups); i++) {
        api_rig_t *rig = rig_with_exact_policy(groups[i]);
        expect_seen_as(rig, "extensions/v1beta1", "request: apps/v1 apps v1 apps");
        expect_seen_as(rig, "apps/v1beta1", "request: apps/v1 apps v1 apps");
        expect_seen_as(rig, "apps/v1beta2", "request: apps/v1 apps v1 apps");
        done(&rig);
    }
}

Test(policies, can_name_a_removed_version)
{
    api_rig_t *rig = rig_with_exact_policy("extensions");
    expect_seen_as(rig, "extensions/v1beta1", "extensions/v1beta1 extensions v1beta1 extensions");
    expect_seen_as(rig, "apps/v1", "CREATED");
    done(&rig);
}

Test(policies, annotate_a_request_that_is_audited)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, MAP("v"));
    make_policy(rig, "validations: [{expression: 'true'}, {expression: 'false', message: bad}], "
                     "auditAnnotations: [{key: k, valueExpression: 'string(object.data.k)'}]");
    bind(rig, "validationActions: [Audit]");
    Api__Resource resource = rig_resource(rig, "v1", "ConfigMap", "default", "a");
    Api__SentOptions sent = API__SENT_OPTIONS__INIT;
    Api__Patch patch = API__PATCH__INIT;
    patch.resource = &resource;
    patch.sent = &sent;
    patch.patch = (ProtobufCBinaryData){2, (uint8_t *)"[]"};
    rig_ask(rig, &patch.base);
    cr_expect_str_eq(rig->warnings, "");
    sent.is_audited = true;
    rig_ask(rig, &patch.base);
    cr_expect_str_eq(rig->warnings, AUDIT_MARK
                     "p/k=v\n" AUDIT_MARK "validation.policy.admission.k8s.io/validation_failure=[{"
                     "\"message\":\"bad\",\"policy\":\"p\",\"binding\":\"p\",\"expressionIndex\":1,"
                     "\"validationActions\":[\"Audit\"]}]\n");
    done(&rig);
}
