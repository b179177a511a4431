// Objects of a custom kind through a whole API server: what it does with any object it does with
// them.
#include "actors/apiserver/cache/cache.h"
#include "actors/controllers/controllers_actor.h"
#include "tests/support/api_rig.h"
#include "tests/support/custom_kinds.h"
#include "tests/support/leaks.h"

#define V1 "example.com/v1"
#define WIDGET(name, color)                                                            \
    "{kind: Widget, apiVersion: " V1 ", metadata: {name: " name ", labels: {c: " color \
    "}}, spec: {color: " color ", list: [1, 2]}}"

static api_rig_t *rig_with_widgets(const scheme_t **ret_scheme) {
    apiserver_args_t args = apiserver_args_default;
    *ret_scheme = args.scheme = scheme_with_widgets(&scheme_compiled);
    return rig_new_with(1, &args);
}

static void finish(api_rig_t **rig, const scheme_t **scheme) {
    rig_destroy(rig);
    scheme_unref(scheme);
}

Test(custom_kinds, are_created_read_changed_and_deleted)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    cr_expect_str_eq(rig_create(rig, WIDGET("a", "red")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "1");
    cr_expect_neq(*rig_field(rig, "metadata.uid"), 0);
    cr_expect_str_eq(rig_create(rig, WIDGET("a", "red")),
                     "widgets.example.com \"a\" already exists");
    cr_expect_str_eq(rig_get(rig, V1, "Widget", "default", "a"), "UNCHANGED");
    cr_expect_str_eq(rig_field(rig, "spec.color"), "red");
    // The content moves the generation, a label does not.
    cr_expect_str_eq(rig_patch(rig, V1, "Widget", "default", "a", "", API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"color\":\"blue\",\"list\":null}}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "2");
    cr_expect_str_eq(rig_patch(rig, V1, "Widget", "default", "a", "", API__PATCH__TYPE__MERGE,
                               "{\"metadata\":{\"labels\":{\"new\":\"1\"}}}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "2");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.new"), "1");
    cr_expect_str_eq(rig_field(rig, "spec.color"), "blue");
    cr_expect_str_eq(rig_apply(rig, WIDGET("b", "green")), "CREATED");
    cr_expect_str_eq(rig_apply(rig, WIDGET("b", "green")), "UNCHANGED");
    cr_expect_str_eq(rig_delete(rig, V1, "Widget", "default", "a"), "DELETED");
    cr_expect_str_eq(rig_get(rig, V1, "Widget", "default", "a"),
                     "widgets.example.com \"a\" not found");
    cr_expect_str_eq(rig_create(rig, "{kind: Factory, apiVersion: " V1 ", metadata: {name: f}}"),
                     "CREATED");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(custom_kinds, hold_what_their_schema_allows)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
#define FACTORY(name, spec) \
    "{kind: Factory, apiVersion: " V1 ", metadata: {name: " name "}, spec: {" spec "}}"
    cr_expect_str_eq(rig_create(rig, FACTORY("f", "place: here, color: red")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.size"), "1");
    cr_expect_str_eq(rig_field(rig, "spec.place"), "here");
    cr_expect_str_eq(rig_field(rig, "spec.color"), "");
    cr_expect_str_eq(
        rig_create(rig, FACTORY("g", "size: 10")),
        "Factory.example.com \"g\" is invalid: spec.size: Invalid value: 10: spec.size "
        "in body should be less than or equal to 9");
    cr_expect_str_eq(rig_patch(rig, V1, "Factory", "", "f", "", API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"size\":\"2\"}}"),
                     "Factory.example.com \"f\" is invalid: spec.size: Invalid value: \"string\": "
                     "spec.size in body must be of type integer: \"string\"");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(custom_kinds, have_a_status_of_its_own)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    rig_create(rig, "{kind: Widget, apiVersion: " V1 ", metadata: {name: a}, spec: {color: red}, "
                    "status: {'n': 1}}"); // without quotes, YAML reads n as false
    cr_expect_str_eq(rig_field(rig, "status.n"), "");
    cr_expect_str_eq(rig_patch(rig, V1, "Widget", "default", "a", "", API__PATCH__TYPE__MERGE,
                               "{\"status\":{\"n\":1}}"),
                     "UNCHANGED");
    cr_expect_str_eq(rig_patch(rig, V1, "Widget", "default", "a", "status", API__PATCH__TYPE__MERGE,
                               "{\"metadata\":{\"labels\":{\"x\":\"y\"}},\"spec\":{\"color\":"
                               "\"no\"},\"status\":{\"n\":2}}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "status.n"), "2");
    cr_expect_str_eq(rig_field(rig, "spec.color"), "red");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.x"), "");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "1");
    cr_expect_str_eq(rig_patch(rig, V1, "Widget", "default", "a", "", API__PATCH__TYPE__MERGE,
                               "{\"status\":null}"),
                     "UNCHANGED");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(custom_kinds, are_scaled_by_the_paths_of_their_definition)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    rig_create(rig, "{kind: Widget, apiVersion: " V1 ", metadata: {name: a}, spec: {replicas: 2}}");
    cr_expect_str_eq(rig_patch(rig, V1, "Widget", "default", "a", "scale", API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"replicas\":5}}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "spec.replicas"), "5");
    cr_expect_eq(rig->kind, &scale_kind);
    rig_get(rig, V1, "Widget", "default", "a");
    cr_expect_str_eq(rig_field(rig, "spec.replicas"), "5");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "2");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(custom_kinds, are_listed_in_pages_and_selected)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    rig_create(rig, WIDGET("a", "red")), rig_create(rig, WIDGET("b", "blue"));
    rig_create(rig, WIDGET("c", "red")), rig_create(rig, WIDGET("d", "red"));
    Api__List list = API__LIST__INIT;
    list.limit = 2;
    cr_expect_str_eq(rig_list(rig, V1, "Widget", &list), "a b");
    list.continue_ = rig->list->continue_;
    rig_delete(rig, V1, "Widget", "default", "c");
    cr_expect_str_eq(rig_list(rig, V1, "Widget", &list), "c d");
    static const struct {
        const char *labels, *fields, *names;
    } rows[] = {{"c=red", "", "a d"},
                {"", "spec.color=red", "a d"},
                {"", "spec.color!=red", "b"},
                {"", "metadata.name=b", "b"},
                {"", "spec.list=1", NULL}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Api__List chosen = API__LIST__INIT;
        chosen.label_selector = rows[i].labels;
        chosen.field_selector = rows[i].fields;
        const char *names = rig_list(rig, V1, "Widget", &chosen);
        if (rows[i].names)
            cr_expect_str_eq(names, rows[i].names, "row %zu: %s", i, names);
        else
            cr_expect_eq(rig->err, ERR_BAD_REQUEST, "row %zu: %s", i, names);
    }
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(custom_kinds, are_watched)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    rig_create(rig, WIDGET("a", "red"));
    rig_watcher_t *red = rig_watch(rig, "red",
                                   &(rig_watch_t){.api_version = V1,
                                                  .kind = "Widget",
                                                  .field_selector = "spec.color=red",
                                                  .shows = "spec.color"});
    rig_run(rig, 100);
    rig_seen(red);
    rig_create(rig, WIDGET("b", "red"));
    rig_create(rig, WIDGET("c", "blue"));
    rig_patch(rig, V1, "Widget", "default", "a", "", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"color\":\"blue\"}}");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_seen(red), "ADDED default/b red\nDELETED default/a red\n");
    finish(&rig, &scheme);
    rig_watcher_free(&red);
    ASSERT_NO_LEAKS();
}

// Killed, the server reads them from the store again; who asks is told which kinds there are.
Test(custom_kinds, are_there_after_a_restart_and_told_to_clients)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    rig_create(rig, WIDGET("a", "red"));
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_wait_ready(rig);
    cr_expect_str_eq(rig_list(rig, V1, "Widget", &(Api__List)API__LIST__INIT), "a");
    Api__ListKinds ask = API__LIST_KINDS__INIT;
    ask.custom_only = true;
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, rig->as, "apiserver", &ask.base, 1000, &rig->arena,
                         &api__kinds__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    const Api__Kinds *kinds = reply;
    cr_assert_eq(kinds->n_kinds, 2);
    cr_expect_str_eq(kinds->kinds[0]->kind, "Widget");
    cr_expect(kinds->kinds[0]->custom);
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

// The controllers are told of the kinds, and handle their objects like all others.
Test(custom_kinds, are_collected_with_their_owner_and_their_namespace)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_widgets(&scheme);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1", NULL, &why),
                 ERR_OK, "%s", why.text);
    rig_create(rig, "{kind: Factory, apiVersion: " V1 ", metadata: {name: f}}");
    const char *owned = arena_printf(&rig->arena,
                                     "{kind: Widget, apiVersion: " V1
                                     ", metadata: {name: a, ownerReferences: [{kind: Factory, "
                                     "apiVersion: " V1 ", name: f, uid: %s}]}}",
                                     rig_field(rig, "metadata.uid"));
    cr_expect_str_eq(rig_create(rig, owned), "CREATED");
    rig_create(rig, WIDGET("free", "red"));
    const char *owned_by_widget = arena_printf(
        &rig->arena,
        "{kind: ConfigMap, apiVersion: v1, metadata: {name: c, ownerReferences: [{kind: Widget, "
        "apiVersion: " V1 ", name: free, uid: %s}]}}",
        rig_field(rig, "metadata.uid"));
    cr_expect_str_eq(rig_create(rig, owned_by_widget), "CREATED");
    rig_create(rig, "{kind: Namespace, apiVersion: v1, metadata: {name: gone}}");
    rig_create(rig, "{kind: Widget, apiVersion: " V1 ", metadata: {name: b, namespace: gone}}");
    rig_run(rig, 5000);
    cr_expect_str_eq(rig_list(rig, V1, "Widget", &(Api__List)API__LIST__INIT), "a free b");
    rig_delete(rig, V1, "Factory", "", "f");
    rig_delete(rig, "v1", "Namespace", "", "gone");
    rig_run(rig, 5000);
    cr_expect_str_eq(rig_list(rig, V1, "Widget", &(Api__List)API__LIST__INIT), "free");
    rig_get(rig, "v1", "Namespace", "", "gone");
    cr_expect_eq(rig->err, ERR_NOT_FOUND);
    rig_delete(rig, V1, "Widget", "default", "free");
    rig_run(rig, 5000);
    rig_get(rig, "v1", "ConfigMap", "default", "c");
    cr_expect_eq(rig->err, ERR_NOT_FOUND);
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

static err_t tell_kinds(api_rig_t *rig, const Api__Kinds *kinds) {
    void *reply;
    why_t why;
    return sim_ask(rig->sim, rig->as, "apiserver", &kinds->base, 1000, &rig->arena,
                   &api__kinds__descriptor, &reply, &why);
}

Test(custom_kinds, are_added_while_the_server_runs)
{
    const scheme_t *scheme = scheme_with_widgets(&scheme_compiled);
    api_rig_t *rig = rig_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1", NULL, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 2000);
    rig->args.scheme = scheme; // what the requests are written by
    cr_expect_str_eq(rig_create(rig, WIDGET("a", "red")),
                     "the server could not find the requested resource");
    cr_expect_eq(tell_kinds(rig, scheme_message(&rig->arena, scheme, true)), ERR_OK);
    Api__Kind bad = API__KIND__INIT, *bads[] = {&bad};
    Api__Kinds broken = API__KINDS__INIT;
    broken.kinds = bads, broken.n_kinds = 1;
    cr_expect_eq(tell_kinds(rig, &broken), ERR_INVALID);
    rig_create(rig, "{kind: Factory, apiVersion: " V1 ", metadata: {name: f}}");
    const char *owned = arena_printf(&rig->arena,
                                     "{kind: Widget, apiVersion: " V1
                                     ", metadata: {name: a, ownerReferences: [{kind: Factory, "
                                     "apiVersion: " V1 ", name: f, uid: %s}]}}",
                                     rig_field(rig, "metadata.uid"));
    cr_expect_str_eq(rig_create(rig, owned), "CREATED");
    // The controllers ask again now and then.
    rig_delete(rig, V1, "Factory", "", "f");
    rig_run(rig, 40 * 1000);
    cr_expect_str_eq(rig_list(rig, V1, "Widget", &(Api__List)API__LIST__INIT), "");
    cr_expect_eq(rig->err, ERR_OK);
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(custom_kinds, begin_empty_in_a_cache_that_runs)
{
    const scheme_t *scheme = scheme_with_widgets(&scheme_compiled);
    const kind_t *widget = scheme_by_typed_name(scheme, "widgets");
    cache_t c;
    cache_init(&c, &scheme_compiled);
    cache_reset(&c, 5);
    cr_expect_null(cache_of(&c, widget));
    cache_set_kinds(&c, scheme);
    cr_assert_not_null(cache_of(&c, widget));
    cr_expect_eq(cache_of(&c, widget)->window_after, 5);
    size_t kinds = c.kinds_len;
    cache_set_kinds(&c, scheme);
    cr_expect_eq(c.kinds_len, kinds);
    cache_done(&c);
    scheme_unref(&scheme);
    ASSERT_NO_LEAKS();
}
