// scheme - kinds that are added while the program runs, and their objects.
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/patch/patch.h"
#include "runtime/api/scheme.h"
#include "runtime/api/selector.h"
#include "runtime/client/kinds_reply.h"
#include "support/custom_kinds.h"
#include "support/leaks.h"

Test(scheme, a_new_snapshot_has_a_kind_more_and_the_old_one_stays)
{
    const scheme_t *one = scheme_with_widgets(&scheme_compiled), *two;
    why_t why;
    const kind_t *widget = scheme_by_typed_name(one, "wd");
    cr_assert_str_eq(widget->name, "Widget");
    cr_assert_eq(scheme_by_plural(one, "example.com", "", "widgets"), widget);
    cr_assert_eq(scheme_by_api_version(one, "example.com/v1", "Widget"), widget);
    cr_assert_eq(scheme_by_reference(one, "example.com/v1alpha1", "Widget"), widget);
    cr_assert_null(scheme_by_reference(one, "example.org/v1", "Widget"));
    cr_assert_eq(scheme_by_reference(one, "example.com/v1", "widget"), widget);
    cr_assert_null(scheme_by_reference(one, "example.org/v1", "widget"));
    cr_assert_null(scheme_by_typed_name(&scheme_compiled, "widgets"));
    cr_assert_eq(scheme_by_typed_name(one, "deploy"), &deployment_kind);
    cr_assert_eq(scheme_by_api_version(one, "autoscaling/v1", "Scale"), &scale_kind);

    // The kind lives on in what was made from the first one; given again, it stays the same.
    arena_t arena = {0};
    Api__Kinds *told = scheme_message(&arena, one, true);
    cr_assert_eq(told->n_kinds, 2);
    cr_assert_eq(scheme_with(one, told->kinds, told->n_kinds, &two, &why), ERR_OK);
    scheme_unref(&one);
    cr_assert_eq(scheme_by_typed_name(two, "widgets"), widget);
    cr_assert_str_eq(widget->storage_prefix, "example.com/widgets");
    scheme_unref(&two);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(scheme, what_a_server_tells_makes_the_same_kinds_elsewhere)
{
    arena_t arena = {0};
    const scheme_t *server = scheme_with_widgets(&scheme_compiled), *client;
    Api__Kinds *told = scheme_message(&arena, server, true);
    why_t why;
    cr_assert_eq(scheme_with(&scheme_compiled, told->kinds, told->n_kinds, &client, &why), ERR_OK);
    Api__Kinds *again = scheme_message(&arena, client, true);
    told->state = again->state = NULL; // names what the kinds were made of
    cr_assert(msg_equal(&told->base, &again->base));
    Api__Kinds *all = scheme_message(&arena, server, false);
    cr_assert_gt(all->n_kinds, told->n_kinds + 10);
    scheme_unref(&server);
    scheme_unref(&client);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Schemas of a megabyte each: no answer is too large, and nothing is told twice.
Test(scheme, many_large_kinds_are_told_in_parts)
{
    enum { KINDS = 5, TEXT = 1 << 20 };
    arena_t arena = {0};
    char *text = arena_alloc(&arena, TEXT + 1);
    memset(text, 'x', TEXT);
    text[TEXT] = 0;
    Api__Kind kinds[KINDS], *all[KINDS];
    for (int i = 0; i < KINDS; i++) {
        kinds[i] = (Api__Kind)API__KIND__INIT;
        kinds[i].group = "example.com";
        kinds[i].version = "v1";
        kinds[i].kind = arena_printf(&arena, "Kind%d", i);
        kinds[i].plural = arena_printf(&arena, "kind%ds", i);
        kinds[i].schema =
            arena_printf(&arena, "{\"type\":\"object\",\"description\":\"%s\"}", text);
        all[i] = &kinds[i];
    }
    const scheme_t *server, *client;
    why_t why;
    cr_assert_eq(scheme_with(&scheme_compiled, all, KINDS, &server, &why), ERR_OK);
    kinds_reply_t told = {0};
    Api__ListKinds ask = API__LIST_KINDS__INIT;
    ask.custom_only = true;
    size_t answers = 0;
    bool has_more = true;
    for (; has_more; answers++) {
        ask.known = kinds_reply_state(&told);
        has_more = kinds_reply_add(&told, scheme_answer(&arena, server, &ask));
    }
    cr_expect_gt(answers, 1);
    cr_assert_eq(kinds_reply_scheme(&told, &scheme_compiled, &client, &why), ERR_OK);
    for (int i = 0; i < KINDS; i++)
        cr_expect(scheme_by_plural(client, "example.com", "v1", kinds[i].plural));
    ask.known = kinds_reply_state(&told);
    cr_expect(scheme_answer(&arena, server, &ask)->unchanged);
    cr_expect_not(kinds_reply_add(&told, scheme_answer(&arena, server, &ask)));
    cr_expect_not(told.is_changed);
    kinds_reply_done(&told);
    scheme_unref(&server);
    scheme_unref(&client);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(scheme, a_definition_that_cannot_be_is_refused)
{
    static const struct {
        const char *group, *version, *kind, *plural;
    } rows[] = {
        {"", "v1", "Widget", "widgets"},           {"example", "v1", "Widget", "widgets"},
        {"example.com", "", "Widget", "widgets"},  {"example.com", "v1", "wi dg", "widgets"},
        {"example.com", "v1", "", "widgets"},      {"example.com", "v1", "Widget", ""},
        {"example.com", "v1", "Widget", "wid/ge"}, {"exa/mple.com", "v1", "Widget", "widgets"},
        {"example.com", "v1", "Wid\"get", "w"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Api__Kind kind = API__KIND__INIT, *kinds[] = {&kind};
        kind.group = rows[i].group;
        kind.version = rows[i].version;
        kind.kind = rows[i].kind;
        kind.plural = rows[i].plural;
        const scheme_t *none = NULL;
        why_t why;
        cr_expect_eq(scheme_with(&scheme_compiled, kinds, 1, &none, &why), ERR_INVALID, "row %zu",
                     i);
        cr_expect_null(none);
    }
    ASSERT_NO_LEAKS();
}

// ---- objects ------------------------------------------------------------------------------------
#define WIDGET                                                                                 \
    "{\"spec\":{\"size\":3,\"color\":\"red\"},\"metadata\":{\"name\":\"a\",\"labels\":{\"x\":" \
    "\"y\"}},\"kind\":\"Widget\",\"apiVersion\":\"example.com/v1\"}"

static ProtobufCMessage *widget(arena_t *arena, const scheme_t *scheme, const kind_t **ret_k) {
    why_t why;
    ProtobufCMessage *obj;
    err_t err = json_read_object(arena, scheme, WIDGET, sizeof WIDGET - 1, true, ret_k, &obj, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    return obj;
}

Test(scheme, a_custom_object_is_typed_metadata_and_canonical_text)
{
    arena_t arena = {0};
    const scheme_t *scheme = scheme_with_widgets(&scheme_compiled);
    const kind_t *k;
    ProtobufCMessage *obj = widget(&arena, scheme, &k);
    cr_expect_str_eq(((Custom__Object *)obj)->content, "{\"spec\":{\"color\":\"red\",\"size\":3}}");
    cr_expect_str_eq(object_label(obj, "x"), "y");
    obj = msg_unpack_own(&arena, k->type, msg_pack(&arena, obj));
    text_t json = {.arena = &arena};
    json_write_object(k, obj, &json);
    cr_expect_str_eq(text_str(&json),
                     "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{"
                     "\"labels\":{\"x\":\"y\"},\"name\":\"a\"},"
                     "\"spec\":{\"color\":\"red\",\"size\":3}}");
    cr_expect_str_eq(msg_text_at(&arena, obj, ".spec.size"), "3");
    cr_expect_str_eq(msg_text_at(&arena, obj, "metadata.labels.x"), "y");
    cr_expect_null(msg_text_at(&arena, obj, "spec"));
    cr_expect_null(msg_text_at(&arena, obj, "spec.size.more"));
    cr_expect(msg_set_int_at(&arena, obj, ".status.replicas", 7));
    cr_expect_str_eq(msg_text_at(&arena, obj, "status.replicas"), "7");
    cr_expect_not(msg_set_int_at(&arena, obj, ".spec.color.deep", 7));
    scheme_unref(&scheme);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(scheme, a_key_that_stands_twice_in_a_custom_object_is_an_error)
{
    arena_t arena = {0};
    const scheme_t *scheme = scheme_with_widgets(&scheme_compiled);
    static const char json[] = "{\"kind\":\"Widget\",\"apiVersion\":\"example.com/v1\",\"spec\":{"
                               "\"list\":[{\"a\":1,\"a\":2}]}}";
    const kind_t *k;
    ProtobufCMessage *obj;
    why_t why;
    cr_expect_eq(json_read_object(&arena, scheme, json, sizeof json - 1, true, &k, &obj, &why),
                 ERR_BAD_REQUEST);
    cr_expect(strstr(why.text, "duplicate field \"spec.list[0].a\""), "%s", why.text);
    cr_assert_eq(json_read_object(&arena, scheme, json, sizeof json - 1, false, &k, &obj, &why),
                 ERR_OK);
    text_t out = {.arena = &arena};
    json_write_object(k, obj, &out);
    cr_expect(strstr(text_str(&out), "[{\"a\":2}]"), "%s", text_str(&out));
    scheme_unref(&scheme);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(scheme, custom_objects_take_the_patches_that_need_no_merge_keys)
{
    arena_t arena = {0};
    const scheme_t *scheme = scheme_with_widgets(&scheme_compiled);
    const kind_t *k;
    ProtobufCMessage *obj = widget(&arena, scheme, &k), *made;
    why_t why;
    cr_assert_eq(patch_merge(&arena, k, obj, bytes_of_str("{\"spec\":{\"color\":null,\"n\":[1]}}"),
                             PATCH_WORDS_WITH_FIELD, &made, &why),
                 ERR_OK, "%s", why.text);
    cr_expect_str_eq(((Custom__Object *)made)->content, "{\"spec\":{\"n\":[1],\"size\":3}}");
    cr_assert_eq(patch_json(&arena, k, obj,
                            bytes_of_str("[{\"op\":\"add\",\"path\":\"/spec/x\",\"value\":{}}]"),
                            PATCH_WORDS_WITH_FIELD, &made, &why),
                 ERR_OK, "%s", why.text);
    cr_expect_str_eq(msg_text_at(&arena, made, "spec.color"), "red");
    cr_expect_eq(patch_strategic(&arena, k, obj, bytes_of_str("{}"), PATCH_WORDS_WITH_FIELD, &made,
                                 &why),
                 ERR_UNSUPPORTED);
    cr_assert_eq(patch_apply(&arena, k, obj, bytes_of_str("{\"spec\":{\"size\":3}}"),
                             bytes_of_str("{\"metadata\":{\"name\":\"a\"},\"spec\":{}}"), &made,
                             &why),
                 ERR_OK, "%s", why.text);
    cr_expect_null(msg_text_at(&arena, made, "spec.size"));
    cr_expect_str_eq(msg_text_at(&arena, made, "spec.color"), "red");
    scheme_unref(&scheme);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(scheme, each_of_many_kinds_is_found_in_its_own_group)
{
    enum { KINDS = 300, GROUPS = 7 };
    arena_t arena = {0};
    const scheme_t *s = &scheme_compiled;
    for (int i = 0; i < KINDS; i++) {
        Api__Kind d = API__KIND__INIT, *versions = &d;
        d.group = arena_printf(&arena, "g%d.example.com", i % GROUPS);
        d.version = "v1";
        d.kind = arena_printf(&arena, "K%d", i / GROUPS);
        d.plural = arena_printf(&arena, "k%ds", i / GROUPS);
        const scheme_t *more;
        cr_assert_eq(scheme_set(s, d.group, d.plural, &versions, 1, &more, NULL), ERR_OK);
        scheme_unref(&s);
        s = more;
    }
    size_t found = 0;
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s, i)); i++)
        found += kind_is_custom(k) && scheme_by_plural(s, k->group, "", k->plural) == k &&
                 scheme_by_api_version(s, kind_api_version(&arena, k), k->name) == k;
    cr_expect_eq(found, KINDS);
    cr_expect_null(scheme_by_api_version(s, "g1.example.co/v1", "K1"));
    cr_expect_null(scheme_by_api_version(s, "g1.example.com/", "K1"));
    cr_expect_null(scheme_by_api_version(s, "g1.example.com/v1/", "K1"));
    scheme_unref(&s);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
