// FlowSchema and PriorityLevelConfiguration: their rules, and the objects that every cluster has.
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/flowcontrol.h"
#include "support/leaks.h"
#include "support/valid.h"
#include <criterion/criterion.h>

#define API "apiVersion: flowcontrol.apiserver.k8s.io/v1\n"

Test(flowcontrol, flow_schemas)
{
    static const char schema[] =
        API "kind: FlowSchema\n"
            "metadata: {name: a}\n"
            "spec:\n"
            "  priorityLevelConfiguration: {name: global-default}\n"
            "  rules:\n"
            "  - subjects: [{kind: User, user: {name: u}}]\n"
            "    nonResourceRules: [{verbs: [get], nonResourceURLs: [/healthz]}]\n";
#define RULES(text) "{\"spec\":{\"rules\":[" text "]}}"
#define USER        "\"subjects\":[{\"kind\":\"Group\",\"group\":{\"name\":\"g\"}}]"
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"matchingPrecedence\":1}}",
         "spec.matchingPrecedence: Invalid value: 1: only the schema named 'exempt' may have "
         "matchingPrecedence 1"},
        {"{\"spec\":{\"matchingPrecedence\":10001,\"distinguisherMethod\":{\"type\":\"x\"},"
         "\"priorityLevelConfiguration\":{\"name\":\"\"}}}",
         "spec.matchingPrecedence: Invalid value: 10001: must not be greater than 10000\n"
         "spec.distinguisherMethod.type: Unsupported value: \"x\": supported values: "
         "\"ByNamespace\", \"ByUser\"\n"
         "spec.priorityLevelConfiguration.name: Required value: must reference a priority level"},
        {RULES("{}"), "spec.rules[0].subjects: Required value: subjects must contain at least one "
                      "value\n"
                      "spec.rules[0]: Required value: at least one of resourceRules and "
                      "nonResourceRules has to be non-empty"},
        {RULES("{\"subjects\":[{\"kind\":\"ServiceAccount\",\"user\":{\"name\":\"a\"}},{\"kind\":"
               "\"Robot\"}],\"nonResourceRules\":[{\"verbs\":[\"*\"],\"nonResourceURLs\":[\"a\","
               "\"/a*\",\"/a/*\"]}]}"),
         "spec.rules[0].subjects[0].serviceAccount: Required value: serviceAccount is required "
         "when subject kind is 'ServiceAccount'\n"
         "spec.rules[0].subjects[0].user: Forbidden: user is forbidden when subject kind is not "
         "'User'\n"
         "spec.rules[0].subjects[1].kind: Unsupported value: \"Robot\": supported values: "
         "\"Group\", \"ServiceAccount\", \"User\"\n"
         "spec.rules[0].nonResourceRules[0].nonResourceURLs[0]: Invalid value: \"a\": must start "
         "with slash\n"
         "spec.rules[0].nonResourceRules[0].nonResourceURLs[1]: Invalid value: \"/a*\": wildcard "
         "can only do suffix matching"},
        {RULES("{" USER ",\"resourceRules\":[{\"verbs\":[\"*\",\"get\"],\"apiGroups\":[],"
               "\"resources\":[\"pods\"]}]}"),
         "spec.rules[0].resourceRules[0].verbs: Invalid value: [\"*\",\"get\"]: if '*' is "
         "present, must not specify other verbs\n"
         "spec.rules[0].resourceRules[0].apiGroups: Required value: resource rules must supply at "
         "least one api group\n"
         "spec.rules[0].resourceRules[0].namespaces: Required value: resource rules that are not "
         "cluster scoped must supply at least one namespace"},
        {"{\"metadata\":{\"name\":\"catch-all\"}}",
         "spec: Invalid value: {}: spec of 'catch-all' must equal the fixed value"},
    };
    valid_check_create(schema, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(flowcontrol, priority_levels)
{
    static const char level[] = API "kind: PriorityLevelConfiguration\n"
                                    "metadata: {name: a}\n"
                                    "spec: {type: Limited, limited: {limitResponse: {type: Queue, "
                                    "queuing: {}}}}\n";
#define LIMITED(text) "{\"spec\":{\"limited\":{" text "}}}"
#define AT            "spec.limited."
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"type\":\"Exempt\"}}",
         "spec.type: Invalid value: \"Exempt\": type must be 'Exempt' if and only if name is "
         "'exempt'\n"
         "spec.limited: Forbidden: must be nil if the type is not Limited"},
        {LIMITED("\"nominalConcurrencyShares\":-1,\"lendablePercent\":101,"
                 "\"limitResponse\":{\"type\":\"Reject\"}"),
         AT "nominalConcurrencyShares: Invalid value: -1: must be a non-negative integer\n" AT
            "limitResponse.queuing: Forbidden: must be nil if limited.limitResponse.type is not "
            "Limited\n" AT
            "lendablePercent: Invalid value: 101: must be between 0 and 100, inclusive"},
        {LIMITED("\"limitResponse\":{\"queuing\":{\"queues\":4,\"queueLengthLimit\":-1}}"),
         AT "limitResponse.queuing.queueLengthLimit: Invalid value: -1: must be positive\n" AT
            "limitResponse.queuing.handSize: Invalid value: 8: should not be greater than queues "
            "(4)"},
        {LIMITED("\"limitResponse\":{\"queuing\":{\"handSize\":11}}"),
         AT "limitResponse.queuing.handSize: Invalid value: 11: required entropy bits of deckSize "
            "64 and handSize 11 should not be greater than 60"},
    };
    valid_check_create(level, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

// As they are stored, they are valid and have nothing that defaults would add.
static size_t check_defaults(const kind_t *k) {
    size_t len = 0;
    for (; flowcontrol_name(k, len); len++) {
        arena_t arena = {0};
        field_errors_t errors = {.arena = &arena};
        text_t before = {.arena = &arena}, after = {.arena = &arena};
        ProtobufCMessage *obj = flowcontrol_default(&arena, k, len);
        json_write_object(k, obj, &before);
        k->defaults(&arena, obj);
        json_write_object(k, obj, &after);
        k->validate(obj, NULL, &errors);
        cr_expect_str_eq(text_str(&before), text_str(&after));
        cr_expect_eq(errors.len, 0, "%s %s is invalid", k->name, flowcontrol_name(k, len));
        arena_done(&arena);
    }
    return len;
}

Test(flowcontrol, the_objects_of_every_cluster_are_valid)
{
    cr_expect_eq(check_defaults(&flowschema_kind), 13);
    cr_expect_eq(check_defaults(&prioritylevelconfiguration_kind), 8);
    ASSERT_NO_LEAKS();
}
