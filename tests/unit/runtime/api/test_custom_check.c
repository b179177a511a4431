// Updates of custom objects give the same results whether unchanged fields stay text or not.
#include "runtime/api/apply/managed.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom_check.h"
#include "runtime/api/patch/patch.h"
#include "runtime/api/tree/node_outline.h"
#include "runtime/base/rng.h"
#include "runtime/format/json_writer.h"
#include "support/leaks.h"

#define PART                                                                        \
    "{'type':'object','x-kubernetes-validations':[{'rule':'self.size < 5'},"        \
    "{'rule':'self.size >= oldSelf.size'}],'properties':{'size':{'type':'integer'," \
    "'maximum':7,'default':1},'color':{'type':'string','default':'red','maxLength':3}}}"

static arena_t arena;
static custom_kind_t widget;

static void make_kind(void) {
    Api__Kind d = API__KIND__INIT;
    d.group = "example.com";
    d.version = "v1";
    d.kind = "Widget";
    d.plural = "widgets";
    d.schema =
        json_printf(&arena, "{'type':'object','properties':{'spec':" PART ",'status':" PART
                            ",'macs':{'type':'array','items':{'type':'string','format':'mac'}}}}");
    why_t why = {0};
    cr_assert_eq(custom_kind(&arena, &d, &widget, &why), ERR_OK, "%s", why.text);
}

static void free_kind(void) {
    custom_kind_done(&widget);
    arena_done(&arena);
}

TestSuite(custom_check, .init = make_kind, .fini = free_kind);

static ProtobufCMessage *object_of(const char *content) {
    Custom__Object *obj = msg_new(&arena, &custom__object__descriptor);
    obj->content = content;
    return &obj->base;
}

static const char *content_of(const ProtobufCMessage *obj) {
    return ((const Custom__Object *)obj)->content;
}

static const char *findings_of(const custom_write_t *write) {
    field_errors_t errors = {.arena = &arena};
    warnings_t warnings = {.arena = &arena};
    text_t out = {.arena = &arena};
    custom_validate(&widget.row, write, &errors, &warnings);
    for (size_t i = 0; i < errors.len; i++)
        text_addf(&out, "%s\n", field_error_text(&arena, &errors.at[i]));
    for (size_t i = 0; i < warnings.len; i++) text_addf(&out, "Warning: %s\n", warnings.at[i]);
    return text_str(&out);
}

static const char *random_part(rng_t *rng) {
    static const char *const parts[] = {"{}",
                                        "null",
                                        "{\"color\":\"red\",\"size\":2}",
                                        "{\"color\":\"red\",\"size\":6}",
                                        "{\"size\":8, \"color\":\"green\"}",
                                        "{\"color\":\"red\",\"size\":2,\"unknown\":[]}",
                                        "[]"};
    return parts[rng_below(rng, LENGTH_OF(parts))];
}

static const char *random_content(rng_t *rng) {
    const char *spec = random_part(rng), *status = random_part(rng);
    return rng_below(rng, 2) ? json_printf(&arena, "{'spec':%s,'status':%s}", spec, status)
                             : json_printf(&arena, "{'status':%s,'x':{},'spec':%s}", status, spec);
}

Test(custom_check, the_old_object_changes_neither_the_defaults_nor_the_errors)
{
    rng_t rng;
    rng_init(&rng, 1);
    size_t kept = 0;
    for (int round = 0; round < 2000; round++) {
        ProtobufCMessage *old = object_of(random_content(&rng));
        custom_conform(&arena, &widget.row, old, NULL);
        const char *sent = random_content(&rng);
        ProtobufCMessage *plain = object_of(sent), *obj = object_of(sent);
        node_t *whole = custom_conform(&arena, &widget.row, plain, NULL);
        node_t *changed = custom_conform(&arena, &widget.row, obj, old);
        for (const node_t *c = changed->first; c; c = c->next) kept += node_is_text(c);
        cr_assert_str_eq(content_of(obj), content_of(plain));
        const char *wanted = findings_of(&(custom_write_t){plain, old, whole});
        cr_assert_str_eq(findings_of(&(custom_write_t){obj, old, changed}), wanted);
        cr_assert_str_eq(findings_of(&(custom_write_t){obj, old}), wanted);
    }
    cr_expect_gt(kept, 100);
}

// The texts are those of Kubernetes 1.34.
Test(custom_check, an_unchanged_value_that_breaks_a_rule_gives_a_warning)
{
    const ProtobufCMessage *old = object_of("{\"spec\":{\"size\":6}}");
    const ProtobufCMessage *same = object_of("{\"spec\":{\"size\":6},\"status\":{\"size\":1}}");
    const ProtobufCMessage *other = object_of("{\"spec\":{\"size\":7}}");
    cr_expect_str_eq(findings_of(&(custom_write_t){same, old}),
                     "Warning: spec: Invalid value: \"object\": failed rule: self.size < 5\n");
    cr_expect_str_eq(findings_of(&(custom_write_t){other, old}),
                     "spec: Invalid value: \"object\": failed rule: self.size < 5\n");
}

// Go cannot decode such a number, so kubectl and operators could not list the kind.
Test(custom_check, a_number_beyond_64_bit_floats_is_refused_unless_it_is_stored)
{
    const char *digits =
        json_printf(&arena, "{'x':[1,{'y':1%s}]}", arena_printf(&arena, "%0309d", 0));
    const ProtobufCMessage *huge = object_of("{\"x\":[1,{\"y\":-1e309}]}");
    const ProtobufCMessage *good = object_of("{\"x\":[1e308,1e-400,18446744073709551616]}");
    const char *refusal = "x[1].y: Invalid value: \"<value omitted>\": must fit into a 64-bit "
                          "floating-point number\n";
    cr_expect_str_eq(findings_of(&(custom_write_t){good}), "");
    cr_expect_str_eq(findings_of(&(custom_write_t){huge}), refusal);
    cr_expect_str_eq(findings_of(&(custom_write_t){object_of(digits), good}), refusal);
    cr_expect_str_eq(findings_of(&(custom_write_t){huge, huge}), "");
}

Test(custom_check, a_merge_patch_changes_only_the_fields_that_it_names)
{
    const ProtobufCMessage *old = object_of("{\"spec\":{\"size\":2},\"status\":{\"size\":3}}");
    ProtobufCMessage *obj;
    cr_assert_eq(patch_merge(&arena, &widget.row, old,
                             bytes_of_str("{\"status\":{\"color\":\"\"}}"), PATCH_WORDS_KUBERNETES,
                             &obj, NULL),
                 ERR_OK);
    cr_expect_str_eq(content_of(obj),
                     "{\"spec\":{\"size\":2},\"status\":{\"color\":\"\",\"size\":3}}");
}

// The audit log has the bodies of requests that no API server has checked.
Test(custom_check, a_content_that_is_no_json_is_not_written)
{
    text_t out = {.arena = &arena};
    json_write_object(&widget.row, object_of("{\"spec\":{\n not JSON ]}"), &out);
    cr_expect_null(strstr(out.at, "not JSON"), "%s", out.at);
}

Test(custom_check, an_update_owns_only_the_fields_that_it_changes)
{
    const field_writer_t a = {&widget.row, "a", ""}, b = {&widget.row, "b", ""};
    ProtobufCMessage *old = object_of("{\"spec\":{\"size\":2},\"status\":{\"size\":3}}");
    ProtobufCMessage *obj = object_of("{\"spec\":{\"size\":2},\"status\":{\"size\":4}}");
    managed_update(&arena, &a, NULL, old);
    managed_update(&arena, &b, old, obj);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    cr_assert_eq(meta->n_managedfields, 2);
    cr_expect_str_eq((const char *)meta->managedfields[1]->fieldsv1->raw.data,
                     "{\"f:status\":{\"f:size\":{}}}");
}

// Java's Gson reads 3 as a double, and writes it back as 3.0.
Test(custom_check, equal_numbers_are_stored_in_one_spelling)
{
    static const char *const rows[][2] = {
        {"3.0", "3"},
        {"1.0E7", "10000000"},
        {"0.50", "0.5"},
        {"0.0", "0"},
        {"0.0000001", "1e-7"},
        {"5e-324", "5e-324"},
        {"1e999", "1e999"},
        {"9007199254740993", "9007199254740993"},
        {"0.1234567890123456789", "0.12345678901234568"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        ProtobufCMessage *obj = object_of(json_printf(&arena, "{'spec':{'size':%s}}", rows[i][0]));
        custom_conform(&arena, &widget.row, obj, NULL);
        cr_expect_str_eq(content_of(obj),
                         json_printf(&arena, "{'spec':{'color':'red','size':%s}}", rows[i][1]));
    }
}

Test(custom_check, an_enum_matches_a_number_in_any_spelling)
{
    Api__Kind d = API__KIND__INIT;
    d.group = "example.com", d.version = "v1", d.kind = "Widget", d.plural = "widgets";
    d.schema =
        json_printf(&arena, "{'type':'object','properties':{'n':{'type':'number','enum':[1.0]}}}");
    custom_kind_done(&widget);
    cr_assert_eq(custom_kind(&arena, &d, &widget, &(why_t){0}), ERR_OK);
    ProtobufCMessage *obj = object_of("{\"n\":1.00}");
    custom_conform(&arena, &widget.row, obj, NULL);
    cr_expect_str_empty(findings_of(&(custom_write_t){.obj = obj}));
}

Test(custom_check, a_wrong_format_is_refused_unless_it_is_stored_or_restored)
{
    const ProtobufCMessage *old = object_of("{\"macs\":[\"x\"]}");
    const ProtobufCMessage *longer = object_of("{\"macs\":[\"02:00:5e:10:00:01\",\"x\"]}");
    cr_expect(has_prefix(findings_of(&(custom_write_t){.obj = old}),
                         "macs[0]: Invalid value: \"x\": macs[0] in body must be of type mac: "));
    cr_expect_str_eq(findings_of(&(custom_write_t){.obj = longer, .old = old}), "");
    cr_expect_str_eq(findings_of(&(custom_write_t){.obj = old, .skips_strict_checks = true}), "");
}
