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
            "{\"Rule\":\"1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,"
            "\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"},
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
        text_addf(&patterns, "%s{\"pattern\":\"%07000d\"}", i ? "," : "", i);
    const valid_row_t row = {
        arena_printf(&arena, FIELD_SCHEMA("{\"type\":\"string\",\"anyOf\":[%s]}"), patterns.at),
        AT ".properties[a].anyOf[3].pattern: Forbidden: the patterns of this definition are too "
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

// Returns a definition whose field `a` is a list of up to `max_items` objects with this rule.
static ProtobufCMessage *with_rule(arena_t *arena, const char *rule, int max_items,
                                   const char *type_of_i) {
    ProtobufCMessage *obj = valid_object(
        arena,
        arena_printf(
            arena,
            "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: "
            "{name: "
            "boxes.example.com, resourceVersion: '1'}, spec: {group: example.com, scope: Cluster, "
            "names: {plural: boxes, "
            "kind: Box}, versions: [{name: v1, served: true, storage: true, schema: "
            "{openAPIV3Schema: "
            "{type: object, properties: {a: {type: array, maxItems: %d, items: {type: object, "
            "x-kubernetes-validations: [{rule: \"%s\"}], properties: {i: {type: %s}, s: {type: "
            "string, "
            "maxLength: 100}, u: {type: string}, p: {x-kubernetes-int-or-string: true}, "
            "t: {type: string, format: date-time}, namespace: {type: integer}, a-b: {type: "
            "integer}, "
            "r: {type: object, x-kubernetes-embedded-resource: true, "
            "x-kubernetes-preserve-unknown-fields: true}, "
            "l: {type: array, maxItems: 10, items: {type: string, maxLength: 30}}, "
            "m: {type: object, maxProperties: 7, additionalProperties: {type: string, maxLength: "
            "40}}}}}}}}}]}}",
            max_items, rule, type_of_i));
    return obj;
}

static const char *errors_of(arena_t *arena, const ProtobufCMessage *obj,
                             const ProtobufCMessage *old) {
    field_errors_t errors = {.arena = arena};
    text_t out = {.arena = arena};
    kind_of(obj)->validate(obj, old, &errors);
    for (size_t i = 0; i < errors.len; i++) text_addf(&out, "%s\n", errors.at[i].message);
    return text_str(&out);
}

// The messages and the costs are those of kube-apiserver 1.34.
Test(definition_validate, rules_are_checked_for_types_and_costs)
{
    static const char *const wrong[][2] = {
        {"self.z == 1", "1:5: undefined field 'z'"},
        {"self.r.metadata.labels.size() > 0", "undefined field 'labels'"},
        {"self.s == 1", "1:8: found no matching overload for '_==_' applied to '(string, int)'"},
        {"self.t > '2020'", "'_>_' applied to '(timestamp, string)'"},
        {"self.i.all(x, true)", "cannot be range of a comprehension"},
        {"[1, 'a'].size() > 0", "expected type 'int' but found 'string'"},
        {"self.s.matches('[')", "invalid matches argument"},
        {"self.i", "cel expression must evaluate to a bool"},
        {"self.u.contains(self.u)",
         "estimated rule cost exceeds budget by factor of more than 100x"},
        {"self.u.contains(self.u)", "estimated rule cost total for entire OpenAPIv3 schema"},
    };
    static const struct {
        const char *rule;
        int cost;
    } right[] = {
        {"self.i > 0", 3},
        {"self.s == self.u", 44},
        {"self.s.matches('^a+$')", 43},
        {"self.s.replace('a', 'bb').contains('c')", 162},
        {"self.l.all(x, self.l.exists_one(y, x == y))", 1673},
        {"self.l.map(x, x + 'a').all(x, x.contains('b'))", 314},
        {"self.m.all(k, k.matches('a') && self.m[k].matches('a'))", 185},
        {"self.l.join(',').size() < 5", 125},
        {"has(self.s) ? self.s in ['a', 'b'] : self.p == 1", 15},
        {"sets.equivalent(self.l, self.l)", 205},
        {"isIP(self.s) && ip(self.s).family() == 4", 86},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(wrong); i++) {
        const char *got = errors_of(&arena, with_rule(&arena, wrong[i][0], 1, "integer"), NULL);
        cr_expect(strstr(got, wrong[i][1]), "%s: %s", wrong[i][0], got);
    }
    for (size_t i = 0; i < LENGTH_OF(right); i++) {
        int most = 10 * 1000 * 1000 / right[i].cost;
        cr_expect_str_eq(errors_of(&arena, with_rule(&arena, right[i].rule, most, "integer"), NULL),
                         "", "%s", right[i].rule);
        cr_expect(strstr(errors_of(&arena, with_rule(&arena, right[i].rule, most + 1, "integer"),
                                   NULL),
                         "exceeds budget by factor of 1.0"),
                  "%s", right[i].rule);
    }
    cr_expect_str_eq(errors_of(&arena,
                               with_rule(&arena,
                                         "self.namespace + self.__namespace__ > self.a__dash__b && "
                                         "self.r.metadata.name != ''",
                                         1, "integer"),
                               NULL),
                     "");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(definition_validate, an_update_may_keep_rules_that_were_stored_unchecked)
{
    static const struct {
        const char *stored, *rule, *type_of_i;
        bool is_accepted;
    } rows[] = {
        {"self.z == 1", "self.z == 1", "string", true},
        {"self.u.contains(self.u)", "self.u.contains(self.u)", "integer", true},
        {"self.z == 1", "self.z == 2", "integer", false},
        {"self.i == 1", "self.i == 1", "string", false}, // the update breaks it
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *got = errors_of(&arena, with_rule(&arena, rows[i].rule, 2, rows[i].type_of_i),
                                    with_rule(&arena, rows[i].stored, 1, "integer"));
        cr_expect_eq(!*got, rows[i].is_accepted, "row %zu: %s", i, got);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
