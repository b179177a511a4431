// Kinds that limit or rank pods, row by row: LimitRange, ResourceQuota, PodDisruptionBudget,
// PriorityClass, RuntimeClass, HorizontalPodAutoscaler. Texts are those of the recorded answers.
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"
#include "support/valid.h"
#include <criterion/criterion.h>

Test(limits_validate, limit_ranges)
{
    static const char range[] = "apiVersion: v1\n"
                                "kind: LimitRange\n"
                                "metadata: {name: r}\n"
                                "spec: {limits: [{type: Container, max: {cpu: '2'}}]}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"limits\":[{\"type\":\"X\"}]}}",
         "spec.limits[0].type: Invalid value: \"X\": must be a standard limit type or fully "
         "qualified"},
        {"{\"spec\":{\"limits\":[{\"type\":\"Container\",\"min\":{\"cpu\":\"2\"},"
         "\"max\":{\"cpu\":\"1\"},\"default\":{\"cpu\":\"3\"}}]}}",
         "spec.limits[0].min[cpu]: Invalid value: \"2\": min value 2 is greater than max value 1\n"
         "spec.limits[0].defaultRequest[cpu]: Invalid value: \"3\": default request value 3 is "
         "greater than max value 1\n"
         "spec.limits[0].default[cpu]: Invalid value: \"3\": default value 3 is greater than max "
         "value 1"},
        {"{\"spec\":{\"limits\":[{\"type\":\"Pod\",\"default\":{\"cpu\":\"1\"}}]}}",
         "spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'"},
        {"{\"spec\":{\"limits\":[{\"type\":\"PersistentVolumeClaim\"}]}}",
         "spec.limits[0].limits: Required value: either minimum or maximum storage value is "
         "required, but neither was provided"},
        {"{\"spec\":{\"limits\":[{\"type\":\"Pod\",\"min\":{\"cpu\":\"1\"},\"max\":{\"cpu\":\"2\"},"
         "\"maxLimitRequestRatio\":{\"cpu\":\"3\"}}]}}",
         "spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: \"3\": ratio 3 is greater than "
         "max/min = 2.000000"},
    };
    valid_check_create(range, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(limits_validate, defaults_of_a_limit_range_follow_each_other)
{
    arena_t arena = {0};
    text_t json = {.arena = &arena};
    ProtobufCMessage *range =
        valid_object(&arena,
                     "apiVersion: v1\nkind: LimitRange\nmetadata: {name: r}\n"
                     "spec: {limits: [{type: Container, max: {cpu: '2'}, min: {memory: 1Mi}}]}\n");
    json_write_msg(range, &json);
    cr_assert(strstr(text_str(&json), "\"default\":{\"cpu\":\"2\"},\"defaultRequest\":{\"cpu\":"
                                      "\"2\",\"memory\":\"1Mi\"}"),
              "%s", text_str(&json));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(limits_validate, resource_quotas)
{
    static const char quota[] = "apiVersion: v1\n"
                                "kind: ResourceQuota\n"
                                "metadata: {name: q}\n"
                                "spec: {hard: {pods: '1', count/configmaps: '2'}}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"hard\":{\"none\":\"1\"}}}",
         "spec.hard[none]: Invalid value: \"none\": must be a standard resource type or fully "
         "qualified\n"
         "spec.hard[none]: Invalid value: \"none\": must be a standard resource for quota"},
        {"{\"spec\":{\"hard\":{\"pods\":\"-1\"}}}",
         "spec.hard[pods]: Invalid value: \"-1\": must be greater than or equal to 0"},
        {"{\"spec\":{\"hard\":{\"pods\":\"1500m\"}}}",
         "spec.hard[pods]: Invalid value: \"1500m\": must be an integer"},
        {"{\"spec\":{\"hard\":{\"services\":\"1\"},\"scopes\":[\"BestEffort\"]}}",
         "spec.scopes: Invalid value: [\"BestEffort\"]: unsupported scope "
         "applied to resource"},
        {"{\"spec\":{\"scopes\":[\"BestEffort\",\"NotBestEffort\"]}}",
         "spec.scopes: Invalid value: [\"BestEffort\","
         "\"NotBestEffort\"]: conflicting scopes"},
        {"{\"spec\":{\"scopeSelector\":{\"matchExpressions\":[{\"scopeName\":\"PriorityClass\","
         "\"operator\":\"In\"}]}}}",
         "spec.scopeSelector.matchExpressions.values: Required value: must be at least one value "
         "when `operator` is 'In' or 'NotIn' for scope selector"},
    };
    static const valid_row_t updates[] = {
        {"{\"spec\":{\"hard\":{\"pods\":\"2\"}}}", ""},
        {"{\"spec\":{\"scopes\":[\"NotBestEffort\"]}}",
         "spec.scopes: Invalid value: [\"NotBestEffort\"]: field is "
         "immutable"},
    };
    valid_check_create(quota, rows, LENGTH_OF(rows));
    valid_check_update(quota, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(limits_validate, disruption_budgets)
{
    static const char budget[] = "apiVersion: policy/v1\n"
                                 "kind: PodDisruptionBudget\n"
                                 "metadata: {name: b}\n"
                                 "spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"minAvailable\":-1}}",
         "spec.minAvailable: Invalid value: -1: must be greater than or equal to 0"},
        {"{\"spec\":{\"minAvailable\":\"101%\"}}",
         "spec.minAvailable: Invalid value: \"101%\": must not be greater than 100%"},
        {"{\"spec\":{\"maxUnavailable\":1}}",
         "spec: Invalid value: policy.PodDisruptionBudgetSpec{}: minAvailable and maxUnavailable "
         "cannot be both set"},
        {"{\"spec\":{\"unhealthyPodEvictionPolicy\":\"X\"}}",
         "spec.unhealthyPodEvictionPolicy: Unsupported value: \"X\": supported values: "
         "\"AlwaysAllow\", \"IfHealthyBudget\""},
    };
    valid_check_create(budget, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

// The JSON of an object of any version as `k` shows it.
static const char *shown_as(arena_t *arena, const char *yaml, const kind_t *k) {
    text_t json = {.arena = arena};
    ProtobufCMessage *obj = valid_object(arena, yaml);
    json_write_msg(k->from_stored ? k->from_stored(arena, obj) : obj, &json);
    return text_str(&json);
}

Test(limits_validate, an_empty_selector_of_a_beta_budget_matches_nothing)
{
    arena_t arena = {0};
    static const char beta[] = "apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\n"
                               "metadata: {name: b}\nspec: {minAvailable: 1, selector: {}}\n";
    static const char now[] = "apiVersion: policy/v1\nkind: PodDisruptionBudget\n"
                              "metadata: {name: b}\nspec: {minAvailable: 1, selector: {}}\n";
    cr_expect(strstr(shown_as(&arena, beta, &poddisruptionbudget_kind), "\"Exists\""));
    cr_expect(strstr(shown_as(&arena, beta, &poddisruptionbudget_v1beta1_kind), "\"selector\":{}"));
    cr_expect(strstr(shown_as(&arena, now, &poddisruptionbudget_v1beta1_kind), "\"DoesNotExist\""));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(limits_validate, priority_classes)
{
    static const char class[] = "apiVersion: scheduling.k8s.io/v1\n"
                                "kind: PriorityClass\n"
                                "metadata: {name: c}\n"
                                "value: 7\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"value\":2000000000}",
         "value: Forbidden: maximum allowed value of a user defined priority is 1000000000"},
        {"{\"metadata\":{\"name\":\"system-x\"}}",
         "metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for "
         "system use only. error: system-x is not a known system priority class"},
        {"{\"metadata\":{\"name\":\"system-node-critical\"},\"value\":2000001000}", ""},
    };
    static const valid_row_t updates[] = {
        {"{\"description\":\"x\"}", ""},
        {"{\"value\":8}", "value: Forbidden: may not be changed in an update."},
        {"{\"preemptionPolicy\":\"Never\"}",
         "preemptionPolicy: Invalid value: \"Never\": field is immutable"},
    };
    valid_check_create(class, rows, LENGTH_OF(rows));
    valid_check_update(class, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(limits_validate, runtime_classes)
{
    static const char class[] = "apiVersion: node.k8s.io/v1\n"
                                "kind: RuntimeClass\n"
                                "metadata: {name: c}\n"
                                "handler: kata\n"
                                "overhead: {podFixed: {cpu: 250m}}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"overhead\":{\"podFixed\":{\"cpu\":\"-1\"}}}",
         "overhead.limits[cpu]: Invalid value: \"-1\": must be greater than or equal to 0"},
        {"{\"scheduling\":{\"tolerations\":[{\"key\":\"a\",\"operator\":\"Exists\"},"
         "{\"key\":\"a\",\"operator\":\"Exists\"}]}}",
         "scheduling.tolerations[1]: Duplicate value: \"a\""},
    };
    static const valid_row_t updates[] = {
        {"{\"handler\":\"x\"}", "handler: Invalid value: \"x\": field is immutable"},
    };
    valid_check_create(class, rows, LENGTH_OF(rows));
    valid_check_update(class, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(limits_validate, autoscalers)
{
    static const char hpa[] =
        "apiVersion: autoscaling/v2\n"
        "kind: HorizontalPodAutoscaler\n"
        "metadata: {name: h}\n"
        "spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: a/v1, kind: D, name: d}}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"minReplicas\":4}}", "spec.maxReplicas: Invalid value: 3: must be greater "
                                           "than or equal to `minReplicas`"},
        {"{\"spec\":{\"metrics\":[{\"type\":\"Resource\"}]}}",
         "spec.metrics[0].resource: Required value: must populate information for the given metric "
         "source"},
        {"{\"spec\":{\"behavior\":{\"scaleUp\":{\"policies\":[{\"type\":\"X\",\"value\":1,"
         "\"periodSeconds\":1801}]}}}}",
         "spec.behavior.scaleUp.policies[0].type: Unsupported value: \"X\": supported values: "
         "\"Percent\", \"Pods\"\n"
         "spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 1801: must be less than "
         "or equal to 1800"},
    };
    valid_check_create(hpa, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(limits_validate, an_autoscaler_keeps_everything_on_its_way_through_v1)
{
    static const char yaml[] =
        "apiVersion: autoscaling/v2\n"
        "kind: HorizontalPodAutoscaler\n"
        "metadata: {name: h}\n"
        "spec:\n"
        "  maxReplicas: 3\n"
        "  scaleTargetRef: {apiVersion: a/v1, kind: D, name: d}\n"
        "  behavior: {scaleDown: {selectPolicy: Disabled}}\n"
        "  metrics:\n"
        "  - {type: Pods, pods: {metric: {name: m}, target: {type: AverageValue, averageValue: "
        "1k}}}\n"
        "  - type: Object\n"
        "    object:\n"
        "      describedObject: {kind: Ingress, name: i}\n"
        "      metric: {name: load, selector: {matchLabels: {a: b}}}\n"
        "      target: {type: AverageValue, averageValue: '2'}\n"
        "  - {type: Resource, resource: {name: cpu, target: {type: Utilization, "
        "averageUtilization: 60}}}\n";
    arena_t arena = {0};
    ProtobufCMessage *hpa = valid_object(&arena, yaml);
    const kind_t *v1 = &horizontalpodautoscaler_v1_kind;
    ProtobufCMessage *older = v1->from_stored(&arena, hpa);
    text_t json = {.arena = &arena};
    json_write_msg(older, &json);
    cr_expect(strstr(text_str(&json), "\"targetCPUUtilizationPercentage\":60"), "%s",
              text_str(&json));
    ProtobufCMessage *back = v1->to_stored(&arena, older);
    cr_expect(msg_equal(back, hpa));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
