// Schemas of custom kinds: what goes, what comes, and what is said of wrong objects (texts:
// recorded answers of an API server to the same schema).
#include "runtime/api/apply/merge.h"
#include "runtime/api/custom.h"
#include "runtime/api/schema/openapi_shared.h"
#include "support/leaks.h"
#include "troupe/custom.pb-c.h"

static const char SCHEMA[] =
    "{'type':'object','properties':{'spec':{'type':'object','required':['size'],'properties':{"
    "'size':{'type':'integer','minimum':1,'maximum':9},"
    "'color':{'type':'string','default':'red','enum':['red','blue']},"
    "'tags':{'type':'array','items':{'type':'string'},'x-kubernetes-list-type':'set'},"
    "'parts':{'type':'array','x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['id'],"
    "'items':{'type':'object','required':['id'],'properties':{'id':{'type':'string'},"
    "'n':{'type':'integer','default':1}}}},"
    "'free':{'type':'object','x-kubernetes-preserve-unknown-fields':true},"
    "'inner':{'type':'object','x-kubernetes-embedded-resource':true,"
    "'x-kubernetes-preserve-unknown-fields':true},"
    "'port':{'x-kubernetes-int-or-string':true},"
    "'when':{'type':'string','format':'date-time'},"
    "'maybe':{'type':'string','nullable':true},"
    "'code':{'type':'string','pattern':'^[a-z]\\\\d(?:x|y)$','minLength':2,'maxLength':4},"
    "'half':{'type':'number','multipleOf':0.5,'exclusiveMaximum':true,'maximum':3},"
    "'few':{'type':'array','items':{'type':'integer'},'minItems':1,'maxItems':2,'uniqueItems':true}"
    ","
    "'limits':{'type':'object','additionalProperties':{'type':'string'},'maxProperties':1},"
    "'either':{'oneOf':[{'type':'string'},{'type':'integer'}]}"
    "}},'status':{'type':'object','properties':{'phase':{'type':'string'}}}}}";

static void validate(const openapi_t *schema, const node_t *object, const node_t *old,
                     field_errors_t *errors) {
    openapi_validate_values(schema, object, old, errors);
    openapi_validate_rules(schema, object, old, openapi_allows_rules(errors, 0), errors,
                           &(field_errors_t){.arena = errors->arena});
}

static node_t *tree_of(arena_t *a, const char *text) {
    char *json = arena_strdup(a, text);
    for (char *c = json; *c; c++)
        if (*c == '\'') *c = '"';
    node_t *tree = NULL;
    why_t why = {0};
    cr_assert_eq(node_parse_json(a, json, strlen(json), SIZE_MAX, &tree, &why), ERR_OK, "%s: %s",
                 json, why.text);
    return tree;
}

static const openapi_t *schema_of(arena_t *a, const char *text) {
    const openapi_t *schema = NULL;
    why_t why = {0};
    cr_assert_eq(openapi_parse(a, tree_of(a, text), &schema, &why), ERR_OK, "%s", why.text);
    return schema;
}

static const char *text_of(arena_t *a, const node_t *tree) {
    text_t out = {.arena = a};
    node_write_json_sorted(tree, &out);
    for (size_t i = 0; i < out.len; i++)
        if (out.at[i] == '"') out.at[i] = '\'';
    return text_str(&out);
}

static void note_unknown(void *arg, const node_t *field, const char *path) {
    text_addf(arg, "%s ", path);
}

Test(openapi_schema, removes_unknown_fields_and_fills_in_defaults)
{
    static const struct {
        const char *given, *wanted, *unknown;
    } rows[] = {
        {"{'spec':{'size':3,'unknown':1,'parts':[{'id':'a','x':2}],'free':{'any':{'thing':[1]}}}}",
         "{'spec':{'color':'red','free':{'any':{'thing':[1]}},'parts':[{'id':'a','n':1}],'size':3}"
         "}",
         "spec.unknown spec.parts[0].x "},
        {"{'kind':'Box','apiVersion':'v1','metadata':{'name':'a'},'other':{}}",
         "{'apiVersion':'v1','kind':'Box','metadata':{'name':'a'}}", "other "},
        {"{'spec':{'inner':{'any':1,'metadata':{'name':'a','colour':'red'}}}}",
         "{'spec':{'color':'red','inner':{'any':1,'metadata':{'name':'a'}}}}",
         "spec.inner.metadata.colour "},
        {"{'spec':{'maybe':null,'color':null}}", "{'spec':{'color':'red','maybe':null}}", ""},
        {"{'spec':{'color':'blue','limits':{'any':'1'}}}",
         "{'spec':{'color':'blue','limits':{'any':'1'}}}", ""},
    };
    arena_t a = {0};
    const openapi_t *schema = schema_of(&a, SCHEMA);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        node_t *tree = tree_of(&a, rows[i].given);
        text_t unknown = {.arena = &a};
        openapi_prune(&a, schema, tree, note_unknown, &unknown);
        openapi_default(&a, schema, tree);
        cr_expect_str_eq(text_of(&a, tree), rows[i].wanted);
        cr_expect_str_eq(text_str(&unknown), rows[i].unknown);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(openapi_schema, says_what_is_wrong_as_kubernetes_does)
{
    static const struct {
        const char *spec, *wanted; // errors, one a line
    } rows[] = {
        {"{'size':3,'port':'http','when':'2024-01-02T03:04:05Z','maybe':null}", ""},
        {"{}", "spec.size: Required value\n"},
        {"{'size':0}",
         "spec.size: Invalid value: 0: spec.size in body should be greater than or equal to 1\n"},
        {"{'size':10}",
         "spec.size: Invalid value: 10: spec.size in body should be less than or equal to 9\n"},
        {"{'size':1,'color':'green'}",
         "spec.color: Unsupported value: \"green\": supported values: \"red\", \"blue\"\n"},
        {"{'size':1,'color':7}",
         "spec.color: Invalid value: \"integer\": spec.color in body must be of type string: "
         "\"integer\"\nspec.color: Unsupported value: 7: supported values: \"red\", \"blue\"\n"},
        {"{'size':1,'tags':['a','a']}", "spec.tags[1]: Duplicate value: \"a\"\n"},
        {"{'size':1,'parts':[{'id':'a'},{'id':'a'}]}",
         "spec.parts[1]: Duplicate value: {\"id\":\"a\"}\n"},
        {"{'size':1,'parts':[{}]}", "spec.parts[0].id: Required value\n"},
        {"{'size':1,'when':'x'}",
         "spec.when: Invalid value: \"x\": spec.when in body must be of type date-time: \"x\"\n"},
        {"{'size':1,'port':1.5}", "spec.port: Invalid value: \"number\": spec.port in body must be "
                                  "of type integer,string: \"number\"\n"},
        {"{'size':'3'}", "spec.size: Invalid value: \"string\": spec.size in body must be of type "
                         "integer: \"string\"\n"},
        {"{'size':1,'code':'a1x'}", ""},
        {"{'size':1,'code':'a1z'}",
         "spec.code: Invalid value: \"a1z\": spec.code in body should match "
         "'^[a-z]\\d(?:x|y)$'\n"},
        {"{'size':1,'half':1.25}",
         "spec.half: Invalid value: 1.25: spec.half in body should be a multiple of 0.5\n"},
        {"{'size':1,'half':3}",
         "spec.half: Invalid value: 3: spec.half in body should be less than 3\n"},
        {"{'size':1,'few':[]}",
         "spec.few: Invalid value: []: spec.few in body should have at least 1 items\n"},
        {"{'size':1,'few':[1,2,3]}", "spec.few: Too many: 3: must have at most 2 items\n"},
        {"{'size':1,'few':[1,1]}",
         "spec.few: Invalid value: [1,1]: spec.few in body shouldn't contain duplicates\n"},
        {"{'size':1,'either':true}",
         "spec.either: Invalid value: true: \"spec.either\" must validate one and only one schema "
         "(oneOf). Found none valid\n"
         "spec.either: Invalid value: \"boolean\": spec.either in body must be of type string: "
         "\"boolean\"\n"},
    };
    arena_t a = {0};
    const openapi_t *schema = schema_of(&a, SCHEMA);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        field_errors_t errors = {.arena = &a};
        text_t got = {.arena = &a};
        validate(schema, tree_of(&a, arena_printf(&a, "{'spec':%s}", rows[i].spec)), NULL, &errors);
        for (size_t e = 0; e < errors.len; e++)
            text_addf(&got, "%s\n", field_error_text(&a, &errors.at[e]));
        cr_expect_str_eq(text_str(&got), rows[i].wanted, "%s: %s", rows[i].spec, text_str(&got));
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(openapi_schema, names_rules_that_were_not_checked)
{
    arena_t a = {0};
    const openapi_t *schema =
        schema_of(&a, "{'type':'object','required':['x'],'properties':{'y':{'type':'integer',"
                      "'x-kubernetes-validations':[{'rule':'self>1'}]}}}");
    field_errors_t errors = {.arena = &a};
    validate(schema, tree_of(&a, "{}"), NULL, &errors);
    cr_assert_eq(errors.len, 2);
    cr_expect_str_eq(
        field_error_text(&a, &errors.at[1]),
        "<nil>: Invalid value: null: some validation rules were not checked because the object "
        "was invalid; correct the existing errors to complete validation");
    arena_done(&a);
}

Test(openapi_schema, lets_be_what_was_as_wrong_before)
{
    static const struct {
        const char *old, *now, *wanted;
    } rows[] = {
        {"{'size':10,'color':'green'}", "{'size':10,'color':'green','port':1}", ""},
        {"{'size':10,'color':'green'}", "{'size':11,'color':'green'}",
         "spec.size: Invalid value: 11: spec.size in body should be less than or equal to 9"},
        {"{}", "{'port':1}", "spec.size: Required value"}, // the spec did change
        {"{'size':1,'parts':[{'id':'a','n':'x'},{'id':'b'}]}",
         "{'size':1,'parts':[{'id':'b'},{'id':'a','n':'x'}]}", ""},
        {"{'size':1,'tags':['a','a']}", "{'size':1,'tags':['a','a','b']}", ""},
        {"{'size':1,'few':[1,'x']}", "{'size':1,'few':['x',1]}",
         "spec.few[0]: Invalid value: \"string\": spec.few[0] in body must be of type integer: "
         "\"string\""},
    };
    arena_t a = {0};
    const openapi_t *schema = schema_of(&a, SCHEMA);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        field_errors_t errors = {.arena = &a};
        validate(schema, tree_of(&a, arena_printf(&a, "{'spec':%s}", rows[i].now)),
                 tree_of(&a, arena_printf(&a, "{'spec':%s}", rows[i].old)), &errors);
        const char *got = errors.len ? field_error_text(&a, &errors.at[0]) : "";
        cr_expect_str_eq(got, rows[i].wanted, "%s: %s", rows[i].now, got);
        cr_expect_leq(errors.len, 1);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

static const char RULES[] =
    "{'type':'object','x-kubernetes-validations':[{'rule':'self.metadata.name != \\'bad\\'',"
    "'message':'not bad'}],'properties':{'spec':{'type':'object','x-kubernetes-validations':["
    "{'rule':'!has(self.min) || self.min <= self.max','messageExpression':"
    "'string(self.min) + \\' is more than \\' + string(self.max)','fieldPath':'.min'}],"
    "'properties':{'min':{'type':'integer'},'max':{'type':'integer'},"
    "'even':{'type':'integer','x-kubernetes-validations':[{'rule':'self % 2 == 0','message':"
    "'must be even'},{'rule':'self >= oldSelf'}]},"
    "'once':{'type':'string','x-kubernetes-validations':[{'rule':"
    "'!oldSelf.hasValue() || oldSelf.value() == self','optionalOldSelf':true,"
    "'reason':'FieldValueForbidden','message':'stays'}]},"
    "'times':{'type':'object','x-kubernetes-validations':[{'rule':"
    "'self.__namespace__ < self.not__dash__after && self.half * 2.0 == 1.0'}],"
    "'properties':{'namespace':{'type':'string','format':'date-time'},'not-after':{'type':'string',"
    "'format':'date-time'},'half':{'type':'number'}}},"
    "'parts':{'type':'array','x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['id'],"
    "'items':{'type':'object','properties':{'id':{'type':'string'},'n':{'type':'integer',"
    "'x-kubernetes-validations':[{'rule':'self > oldSelf'}]}}}},"
    "'limits':{'type':'object','additionalProperties':{'type':'string','x-kubernetes-validations':"
    "[{'rule':'self[0] == 1'}]}}}}}}";

Test(openapi_schema, evaluates_rules)
{
    static const struct {
        const char *old, *now, *wanted; // old: NULL: the object is new
    } rows[] = {
        {NULL, "{'min':1,'max':2,'even':4,'once':'a','parts':[{'id':'a','n':1}]}", ""},
        {NULL, "{'min':3,'max':2}", "spec.min: Invalid value: \"object\": 3 is more than 2\n"},
        {NULL, "{'min':3}",
         "spec: Invalid value: \"object\": no such key: max evaluating rule: !has(self.min) || "
         "self.min <= self.max\n"},
        {NULL, "{'even':3}", "spec.even: Invalid value: \"integer\": must be even\n"},
        {"{'even':4}", "{'even':2}",
         "spec.even: Invalid value: \"integer\": failed rule: self >= oldSelf\n"},
        {"{'even':3}", "{'even':3,'max':1}", ""}, // as wrong as before
        {"{'once':'a'}", "{'once':'b'}", "spec.once: Forbidden: stays\n"},
        {"{}", "{'once':'b'}", ""},
        {"{'parts':[{'id':'a','n':1},{'id':'b','n':5}]}",
         "{'parts':[{'id':'b','n':6},{'id':'c','n':1},{'id':'a','n':1}]}",
         "spec.parts[2].n: Invalid value: \"integer\": failed rule: self > oldSelf\n"},
        {NULL,
         "{'times':{'namespace':'2024-01-02T03:04:05+02:00','not-after':'2024-01-02T02:00:00Z',"
         "'half':0.5}}",
         ""},
        {NULL, "{'limits':{'cpu':'1'}}",
         "spec.limits[cpu]: Invalid value: \"string\": 'no such overload': call arguments did not "
         "match a supported operator, function or macro signature for rule: self[0] == 1\n"},
    };
    arena_t a = {0};
    const openapi_t *schema = schema_of(&a, RULES);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        static const char object[] = "{'metadata':{'name':'a'},'spec':%s}";
        field_errors_t errors = {.arena = &a};
        text_t got = {.arena = &a};
        const node_t *old = rows[i].old ? tree_of(&a, arena_printf(&a, object, rows[i].old)) : NULL;
        validate(schema, tree_of(&a, arena_printf(&a, object, rows[i].now)), old, &errors);
        for (size_t e = 0; e < errors.len; e++)
            text_addf(&got, "%s\n", field_error_text(&a, &errors.at[e]));
        cr_expect_str_eq(text_str(&got), rows[i].wanted, "%s: %s", rows[i].now, text_str(&got));
    }
    field_errors_t errors = {.arena = &a};
    validate(schema, tree_of(&a, "{'metadata':{'name':'bad'}}"), NULL, &errors);
    cr_assert_eq(errors.len, 1);
    cr_expect_str_eq(field_error_text(&a, &errors.at[0]),
                     "<nil>: Invalid value: \"object\": not bad");
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

// The same questions to both sources.
Test(schema, tells_how_lists_merge_and_who_may_own_them)
{
    arena_t a = {0};
    schema_t pod = schema_of_kind(&pod_kind), spec = schema_field(&pod, "spec", 4);
    schema_t containers = schema_field(&spec, "containers", 10), one = schema_item(&containers);
    schema_t ports = schema_field(&one, "ports", 5), command = schema_field(&one, "command", 7);
    cr_expect(schema_merges(&containers) && !containers.is_atomic && command.is_atomic);
    cr_expect_str_eq(schema_merge_key(&ports), "containerPort");
    cr_expect_str_eq(schema_list_keys(&ports)[0], "containerPort");
    cr_expect_str_eq(schema_list_keys(&ports)[1], "protocol");
    cr_expect_null(schema_list_keys(&ports)[2]);
    cr_expect_str_eq(schema_key_default(&ports, "protocol"), "\"TCP\"");
    cr_expect_eq(schema_field(&spec, "nodeName", 8).form, SCHEMA_STRING);
    cr_expect_eq(schema_field(&spec, "nodename", 8).form, SCHEMA_UNKNOWN);
    schema_t volumes = schema_field(&spec, "volumes", 7), volume = schema_item(&volumes);
    cr_expect(schema_retains(&volumes) && schema_retains(&volume));

    custom_kind_t box CLEANUP(custom_kind_done) = {.row.type = &custom__object__descriptor};
    text_t json = {.arena = &a};
    node_write_json(tree_of(&a, SCHEMA), &json);
    cr_assert_eq(openapi_shared_open(json.at, &box.schema, NULL), ERR_OK);
    schema_t root = schema_of_kind(&box.row), box_spec = schema_field(&root, "spec", 4);
    schema_t parts = schema_field(&box_spec, "parts", 5), tags = schema_field(&box_spec, "tags", 4);
    schema_t few = schema_field(&box_spec, "few", 3), free = schema_field(&box_spec, "free", 4);
    cr_expect_str_eq(schema_list_keys(&parts)[0], "id");
    cr_expect(!parts.is_atomic && !tags.is_atomic && few.is_atomic);
    cr_expect_null(schema_list_keys(&tags));
    cr_expect_eq(schema_field(&box_spec, "none", 4).form, SCHEMA_UNKNOWN);
    cr_expect_eq(schema_field(&free, "any", 3).form, SCHEMA_ANY);
    schema_t metadata = schema_field(&root, "metadata", 8);
    cr_expect_eq(schema_field(&metadata, "labels", 6).form, SCHEMA_MAP);
    arena_done(&a);
}

Test(openapi_schema, serves_stored_patterns_that_go_refuses)
{
    arena_t a = {0};
    const openapi_t *schema =
        schema_of(&a, "{'type':'object','properties':{'known':{'type':'string','pattern':'^a++$'},"
                      "'unknown':{'type':'string','pattern':'a\\\\Kb'}}}");
    field_errors_t errors = {.arena = &a};
    validate(schema, tree_of(&a, "{'known':'aa','unknown':'ab'}"), NULL, &errors);
    cr_expect_eq(errors.len, 0);
    validate(schema, tree_of(&a, "{'known':'b'}"), NULL, &errors);
    cr_expect_eq(errors.len, 1);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

// Returns {"a": [item, item, …]}.
static node_t *list_object(arena_t *a, const char *item, size_t len) {
    text_t json = {.arena = a};
    for (size_t i = 0; i < len; i++) text_addf(&json, "%s%s", i ? "," : "", item);
    return tree_of(a, arena_printf(a, "{'a':[%s]}", json.at));
}
#define LIST_OF(item) "{'type':'object','properties':{'a':{'type':'array','items':" item "}}}"

Test(openapi_schema, memory_and_work_do_not_grow_with_the_schema_times_the_object)
{
    arena_t a = {0};
    const char *text = arena_printf(&a, "%02000d", 0);
    const char *schemas[] = {
        arena_printf(&a, LIST_OF("{'type':'string','enum':['%s','b']}"), text),
        arena_printf(&a, LIST_OF("{'type':'string','anyOf':[{'enum':['%s']},{'minLength':1}]}"),
                     text)};
    const node_t *valid = list_object(&a, "'b'", 2000);
    for (size_t i = 0; i < LENGTH_OF(schemas); i++) {
        const openapi_t *schema = schema_of(&a, schemas[i]);
        field_errors_t errors = {.arena = &a};
        size_t before = a.used;
        validate(schema, valid, NULL, &errors);
        cr_expect_eq(errors.len, 0);
        cr_expect_lt(a.used - before, 1000, "no text is built for a valid object");
    }

    node_t *object = list_object(&a, "{}", 2000);
    text_t json = {.arena = &a};
    openapi_default(
        &a, schema_of(&a, arena_printf(&a, LIST_OF("{'properties':{'b':{'default':'%s'}}}"), text)),
        object);
    node_write_json(object, &json);
    cr_expect(json.len > OBJECT_MAX_BYTES && json.len < OPENAPI_DEFAULTS_MAX_BYTES + 10 * 1000,
              "%zu", json.len);

    field_errors_t errors = {.arena = &a};
    validate(
        schema_of(&a,
                  "{'x-kubernetes-validations':[{'rule':'self.a.all(x, self.a.all(y, x == y))'}]}"),
        list_object(&a, "20", 725), NULL, &errors);
    cr_expect(errors.len == 1 && strstr(errors.at[0].message, "call cost exceeds limit"));
    arena_done(&a);
}

Test(openapi_schema, a_reserved_word_has_both_names_in_rules)
{
    arena_t a = {0};
    field_errors_t errors = {.arena = &a};
    validate(schema_of(&a,
                       "{'properties':{'namespace':{'type':'integer'}},'x-kubernetes-validations':"
                       "[{'rule':'self.namespace + self.__namespace__ == 2'}]}"),
             tree_of(&a, "{'namespace':1}"), NULL, &errors);
    cr_expect_eq(errors.len, 0, "%s", errors.len ? errors.at[0].message : "");
    arena_done(&a);
}

Test(openapi_schema, rules_compare_sets_in_any_order)
{
    static const struct {
        const char *type, *now;
        size_t errors;
    } rows[] = {{"set", "[3,1,2]", 0}, {"set", "[3,1,4]", 1}, {"atomic", "[3,1,2]", 1}};
    CLEANUP(arena_done) arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        field_errors_t errors = {.arena = &a};
        const char *schema =
            arena_printf(&a,
                         "{'properties':{'l':{'type':'array','items':{'type':'integer'},"
                         "'x-kubernetes-list-type':'%s','x-kubernetes-validations':[{'rule':'self "
                         "== oldSelf'}]}}}",
                         rows[i].type);
        validate(schema_of(&a, schema), tree_of(&a, arena_printf(&a, "{'l':%s}", rows[i].now)),
                 tree_of(&a, "{'l':[1,2,3]}"), &errors);
        cr_expect_eq(errors.len, rows[i].errors, "%s %s", rows[i].type, rows[i].now);
    }
}

#define ROOT_OF(schema) "{'type':'object','properties':{'v':" schema "}}"
#define PRESERVES       "'x-kubernetes-preserve-unknown-fields':true"
#define WITH_A          "'type':'object','properties':{'a':{'type':'object'}}"

Test(openapi_schema, keeps_preserved_and_embedded_fields_in_lists)
{
    static const char *const rows[][3] = {
        {ROOT_OF("{'type':'array'," PRESERVES ",'items':{" WITH_A "}}"),
         "{'v':[{'a':{'x':1},'b':{'x':1}}]}", "{'v':[{'a':{},'b':{'x':1}}]}"},
        {ROOT_OF("{'type':'array'," PRESERVES ",'items':{'type':'array','items':{" WITH_A "}}}"),
         "{'v':[[{'b':1}]]}", "{'v':[[{'b':1}]]}"},
        {ROOT_OF("{'type':'array','items':{'x-kubernetes-embedded-resource':true," WITH_A "}}"),
         "{'v':[{'b':1,'kind':'A','metadata':{'name':'a','x':1}}]}",
         "{'v':[{'kind':'A','metadata':{'name':'a'}}]}"},
    };
    CLEANUP(arena_done) arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        node_t *object = tree_of(&a, rows[i][1]);
        openapi_prune(&a, schema_of(&a, rows[i][0]), object, NULL, NULL);
        cr_expect_str_eq(text_of(&a, object), rows[i][2]);
    }
}

Test(openapi_schema, lets_an_apply_have_unknown_fields_in_open_objects)
{
    static const char *const rows[][2] = {
        {ROOT_OF("{'type':'object'}"), ""},
        {ROOT_OF("{'type':'object'," PRESERVES ",'properties':{'b':{" WITH_A "}}}"), ""},
        {ROOT_OF("{" WITH_A "}"), ".v.b: field not declared in schema"},
    };
    CLEANUP(arena_done) arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const schema_t root = {.form = SCHEMA_STRUCT, .open = schema_of(&a, rows[i][0])};
        const char *refusal = merge_refusal(&a, &root, tree_of(&a, "{'v':{'b':{'x':1}}}"));
        cr_expect_str_eq(or_empty(refusal), rows[i][1]);
    }
}

Test(openapi_schema, checks_null_properties_and_fractions_as_kubernetes)
{
    static const char has_a[] =
        ROOT_OF("{'type':'object','properties':{'a':{'type':'integer','nullable':true}},"
                "'x-kubernetes-validations':[{'rule':'has(self.a)'}]}");
    static const char tenths[] = ROOT_OF("{'type':'number','multipleOf':0.1}");
    static const struct {
        const char *schema, *object;
        size_t errors;
    } rows[] = {{has_a, "{'v':{'a':1}}", 0},
                {has_a, "{'v':{'a':null}}", 1},
                {tenths, "{'v':0.3}", 0},
                {tenths, "{'v':0.31}", 1}};
    CLEANUP(arena_done) arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        field_errors_t errors = {.arena = &a};
        validate(schema_of(&a, rows[i].schema), tree_of(&a, rows[i].object), NULL, &errors);
        cr_expect_eq(errors.len, rows[i].errors, "%s", rows[i].object);
    }
}

static const char LIST_BY_ID[] =
    "{'type':'array','x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['id'],"
    "'maxItems':2,'items':{'type':'object','properties':{'id':{'type':'integer'},"
    "'n':{'type':'integer'}}}}";

Test(openapi_schema, takes_what_kubernetes_takes_and_keeps_strict_errors_apart)
{
    static const struct {
        const char *now, *old;
        size_t errors, strict;
    } rows[] = {
        {"{'period':'1d12h','host':'a.example.com','sevens':[null]}"},
        {"{'period':'36 hours','inner':{'apiVersion':'v1','kind':'Pod'}}"},
        {"{'period':'1 year'}", NULL, 2},
        {"{'host':'a_b','inner':{'metadata':{'name':'a/b'}}}", NULL, 0, 4},
        {"{'host':'a_b','sevens':[]}", "{'host':'a_b'}"},
        {"{'parts':[{'id':3},{'id':2},{'id':1}]}", "{'parts':[{'id':1},{'id':2},{'id':3}]}"},
        {"{'parts':[{'id':4},{'id':2},{'id':1}]}", "{'parts':[{'id':1},{'id':2},{'id':3}]}", 2},
        {"{'parts':[{'id':1,'n':1},{'id':2,'n':2}],'more':[{'id':1,'n':3}]}"},
    };
    arena_t a = {0};
    const openapi_t *schema = schema_of(
        &a, arena_printf(
                &a,
                "{'type':'object','properties':{'parts':%s,'more':%s,"
                "'period':{'type':'string','format':'duration','x-kubernetes-validations':"
                "[{'rule':'self.getHours() == 36'}]},'host':{'type':'string','format':'hostname'},"
                "'sevens':{'type':'array','items':{'type':'integer','default':7}},"
                "'inner':{'type':'object','x-kubernetes-embedded-resource':true}},"
                "'x-kubernetes-validations':[{'rule':"
                "'!has(self.more) || (self.parts + self.more).map(p, p.n) == [3, 2]'}]}",
                LIST_BY_ID, LIST_BY_ID));
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        node_t *now = tree_of(&a, rows[i].now);
        const node_t *old = rows[i].old ? tree_of(&a, rows[i].old) : NULL;
        field_errors_t errors = {.arena = &a}, found = {.arena = &a};
        openapi_default(&a, schema, now);
        validate(schema, now, old, &errors);
        openapi_check_strictly(schema, now, old, &found);
        cr_expect_eq(errors.len, rows[i].errors, "%zu: %zu", i, errors.len);
        cr_expect_eq(found.len, rows[i].strict, "%zu: %zu", i, found.len);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
