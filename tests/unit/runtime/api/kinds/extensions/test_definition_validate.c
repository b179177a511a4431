// CustomResourceDefinitions and APIServices that are refused, row by row.
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

static const char definition[] =
    "apiVersion: apiextensions.k8s.io/v1\n"
    "kind: CustomResourceDefinition\n"
    "metadata: {name: boxes.example.com}\n"
    "spec:\n"
    "  group: example.com\n"
    "  scope: Namespaced\n"
    "  names: {plural: boxes, kind: Box}\n"
    "  versions:\n"
    "  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}\n";
#define SPEC(body) "{\"spec\":{" body "}}"
#define VERSIONS(more, schema)                                                   \
    SPEC("\"versions\":[{\"name\":\"v1\",\"served\":true,\"storage\":true," more \
         "\"schema\":{\"openAPIV3Schema\":" schema "}}]")
#define FIELD_SCHEMA(schema) VERSIONS("", "{\"type\":\"object\",\"properties\":{\"a\":" schema "}}")
#define AT                   "spec.validation.openAPIV3Schema"
#define LABEL                                                                                    \
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an " \
    "alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or "         \
    "'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"

Test(definition_validate, created)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"metadata\":{\"name\":\"wrong\"}}",
         "metadata.name: Invalid value: \"wrong\": must be spec.names.plural+\".\"+spec.group"},
        {SPEC("\"scope\":\"X\""),
         "spec.scope: Unsupported value: \"X\": supported values: \"Cluster\", \"Namespaced\""},
        {SPEC("\"names\":{\"kind\":\"b x\",\"listKind\":\"BoxList\"}"),
         "spec.names.kind: Invalid value: \"b x\": may have mixed case, but should otherwise "
         "match: " LABEL},
        {VERSIONS("", "{\"type\":\"string\"}"),
         AT ".type: Invalid value: \"string\": must be object at the root"},
        {FIELD_SCHEMA("{}"),
         AT ".properties[a].type: Required value: must not be empty for specified object fields"},
        {FIELD_SCHEMA("{\"type\":\"array\"}"),
         AT ".properties[a].items: Required value: must be specified"},
        {FIELD_SCHEMA("{\"type\":\"array\",\"items\":{\"type\":\"object\",\"properties\":{\"k\":{"
                      "\"type\":\"string\"}}},\"x-kubernetes-list-type\":\"map\","
                      "\"x-kubernetes-list-map-keys\":[\"k\"]}"),
         AT ".properties[a].items.properties[k].default: Required value: this property is in "
            "x-kubernetes-list-map-keys, so it must have a default or be a required property"},
        {FIELD_SCHEMA("{\"type\":\"string\",\"anyOf\":[{\"type\":\"string\"}]}"),
         AT ".properties[a].anyOf[0].type: Forbidden: must be empty to be structural"},
        {FIELD_SCHEMA("{\"x-kubernetes-int-or-string\":true,\"anyOf\":[{\"type\":\"integer\"},{"
                      "\"type\":\"string\"}]}"),
         ""},
        {FIELD_SCHEMA("{\"type\":\"object\",\"additionalProperties\":{\"type\":\"string\"}}"), ""},
        {FIELD_SCHEMA("{\"type\":\"object\",\"additionalProperties\":true}"), ""},
        {FIELD_SCHEMA("{\"type\":\"integer\",\"maximum\":3,\"default\":4}"),
         AT ".properties[a].default: Invalid value: 4: " AT
            ".properties[a].default in body should be less than or equal to 3"},
        {FIELD_SCHEMA("{\"type\":\"integer\",\"x-kubernetes-validations\":[{\"rule\":\"self > "
                      "oldSelf\",\"messageExpression\":\"'now ' + string(self)\"}]}"),
         ""},
        {FIELD_SCHEMA("{\"type\":\"integer\",\"x-kubernetes-validations\":[{\"rule\":\"1\"}]}"),
         AT ".properties[a].x-kubernetes-validations[0].rule: Invalid value: "
            "apiextensions.ValidationRule{Rule:\"1\", Message:\"\", MessageExpression:\"\", "
            "Reason:(*apiextensions.FieldValueErrorReason)(nil), FieldPath:\"\", "
            "OptionalOldSelf:(*bool)(nil)}: cel expression must evaluate to a bool"},
        {FIELD_SCHEMA("{\"type\":\"array\",\"items\":{\"type\":\"integer\","
                      "\"x-kubernetes-validations\":[{\"rule\":\"self > oldSelf\"}]}}"),
         AT ".properties[a].items.x-kubernetes-validations[0].rule: Invalid value: \"self > "
            "oldSelf\": oldSelf cannot be used on the uncorrelatable portion of the schema "
            "within " AT ".properties[a]"},
        {VERSIONS("\"additionalPrinterColumns\":[{\"type\":\"x\",\"jsonPath\":\"a\"}],",
                  "{\"type\":\"object\"}"),
         "spec.additionalPrinterColumns[0].name: Required value\n"
         "spec.additionalPrinterColumns[0].type: Invalid value: \"x\": must be one of "
         "boolean,date,integer,number,string\n"
         "spec.additionalPrinterColumns[0].JSONPath: Invalid value: \"a\": must be a simple json "
         "path starting with ."},
        {SPEC("\"conversion\":{\"strategy\":\"Webhook\"}"),
         "spec.conversion.webhookClientConfig: Required value: required when strategy is set to "
         "Webhook\n"
         "spec.conversion.conversionReviewVersions: Required value"},
        {SPEC("\"group\":\"x.k8s.io\",\"names\":{\"plural\":\"boxes\"}"),
         "metadata.name: Invalid value: \"boxes.example.com\": must be "
         "spec.names.plural+\".\"+spec.group\n"
         "metadata.annotations[api-approved.kubernetes.io]: Required value: protected groups must "
         "have approval annotation \"api-approved.kubernetes.io\", see "
         "https://github.com/kubernetes/enhancements/pull/1111"},
    };
    valid_check_create(definition, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(definition_validate, updated)
{
    static const valid_row_t rows[] = {
        {SPEC("\"names\":{\"shortNames\":[\"bx\"]}"), ""},
        {SPEC("\"group\":\"example.org\""), "spec.group: Invalid value: \"example.org\": field is "
                                            "immutable"},
    };
    valid_check_update(definition, rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

Test(definition_validate, of_servers)
{
    static const char service[] = "apiVersion: apiregistration.k8s.io/v1\n"
                                  "kind: APIService\n"
                                  "metadata: {name: v1.example.com}\n"
                                  "spec:\n"
                                  "  group: example.com\n"
                                  "  version: v1\n"
                                  "  groupPriorityMinimum: 100\n"
                                  "  versionPriority: 15\n"
                                  "  service: {namespace: a, name: b}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {SPEC("\"versionPriority\":0"),
         "spec.versionPriority: Invalid value: 0: must be positive and less than 1000"},
        {SPEC("\"service\":{\"port\":0,\"name\":null}"),
         "spec.service.name: Required value\n"
         "spec.service.port: Invalid value: 0: port is not valid: must be between 1 and 65535, "
         "inclusive"},
        {SPEC("\"service\":null,\"insecureSkipTLSVerify\":true"),
         "spec.insecureSkipTLSVerify: Invalid value: true: local APIServices may not have "
         "insecureSkipTLSVerify"},
    };
    valid_check_create(service, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

#define WITH_PATTERN(pattern) FIELD_SCHEMA("{\"type\":\"string\",\"pattern\":\"" pattern "\"}")

Test(definition_validate, limits_the_work_of_compiling_its_patterns)
{
    arena_t arena = {0};
    text_t patterns = {.arena = &arena};
    for (int i = 0; i < 30; i++) // each is counted with its worst case, but compiles fast
        text_addf(&patterns, "%s{\"pattern\":\"%020000d\"}", i ? "," : "", i);
    const valid_row_t row = {
        arena_printf(&arena, FIELD_SCHEMA("{\"type\":\"string\",\"anyOf\":[%s]}"), patterns.at),
        AT ".properties[a].anyOf[8].pattern: Forbidden: the patterns of this definition are too "
           "large together; use maxLength instead of large repeat counts"};
    valid_check_create(definition, &row, 1);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(definition_validate, only_new_patterns_must_be_valid_in_go)
{
    static const char stored[] =
        "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: "
        "boxes.example.com}, spec: {group: example.com, scope: Cluster, names: {plural: boxes, "
        "kind: Box}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: "
        "{type: object, properties: {a: {type: string, pattern: 'a++'}, b: {type: string, "
        "pattern: 'a\\Kb'}}}}}]}}";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {WITH_PATTERN("a++"), ""},
        {WITH_PATTERN("^[\\\\w-.]+$"), ""},
        {WITH_PATTERN("b++"),
         AT ".properties[a].pattern: Invalid value: \"b++\": must be a valid regular expression, "
            "but isn't: error parsing regexp: invalid nested repetition operator: `++`"},
    };
    valid_check_update(stored, rows, LENGTH_OF(rows), false);
    arena_t arena = {0};
    const ProtobufCMessage *obj = valid_object(&arena, stored);
    warnings_t warnings = {.arena = &arena};
    kind_of(obj)->warn(obj, obj, &warnings);
    cr_assert_eq(warnings.len, 2);
    cr_expect(has_suffix(warnings.at[0], "a new definition cannot use it"));
    cr_expect(has_suffix(warnings.at[1], "values are not checked against it"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
