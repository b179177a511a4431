// CustomResourceDefinitions: an API server serves what they say, from their creation to their end.
#include "actors/apiserver/apiserver_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "runtime/api/custom.h"
#include "runtime/api/definitions.h"
#include "runtime/api/scheme.h"
#include "support/api_rig.h"
#include "support/leaks.h"

#define CRD_VERSION "apiextensions.k8s.io/v1"
#define CRD_KIND    "CustomResourceDefinition"
#define V1          "example.com/v1"
#define BOXES       "boxes.example.com"

#define SCHEMA(size)                                                                          \
    "schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: " \
    "{size: {type: integer, maximum: " size "}, color: {type: string, default: red}}}, "      \
    "status: {type: object, properties: {phase: {type: string}}}}}}"
#define DEFINITION(versions)                                                                 \
    "{apiVersion: " CRD_VERSION ", kind: " CRD_KIND ", metadata: {name: " BOXES "}, spec: "  \
    "{group: example.com, scope: Namespaced, names: {plural: boxes, kind: Box, shortNames: " \
    "[bx]}, versions: [" versions "]}}"
#define VERSION_1 \
    "{name: v1, served: true, storage: true, subresources: {status: {}}, " SCHEMA("9") "}"
#define BOX(name, more) \
    "{apiVersion: " V1 ", kind: Box, metadata: {name: " name "}, spec: {size: 3" more "}}"

static bool is_served(api_rig_t *rig) {
    rig_get(rig, CRD_VERSION, CRD_KIND, "", BOXES);
    return !rig->err && definition_is((const definition_t *)rig->obj, "Established");
}

static api_rig_t *rig_with_boxes(const char *definition, const scheme_t **scheme) {
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, definition), "CREATED");
    rig_run(rig, 500);
    cr_expect(is_served(rig));
    *scheme = NULL;
    rig_learn_kinds(rig, scheme);
    return rig;
}

static void finish(api_rig_t **rig, const scheme_t **scheme) {
    rig_destroy(rig);
    scheme_unref(scheme);
}

Test(definitions, make_a_kind_that_is_served)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(DEFINITION(VERSION_1), &scheme);
    cr_expect_str_eq(rig_field(rig, "status.acceptedNames.singular"), "box");
    cr_expect_str_eq(rig_create(rig, BOX("a", "")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.color"), "red");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: " V1 ", kind: Box, metadata: {name: b}, spec: "
                                     "{size: 10}}"),
                     "Box.example.com \"b\" is invalid: spec.size: Invalid value: 10: spec.size in "
                     "body should be less than or equal to 9");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

static const char *stored_json(api_rig_t *rig) {
    text_t json = {.arena = &rig->arena};
    json_write_object(rig->kind, rig->obj, &json);
    return text_str(&json);
}

Test(definitions, keep_an_empty_schema_and_their_objects_keep_nul)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(
        DEFINITION("{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: "
                   "object, properties: {spec: {type: object, properties: {color: {type: string}, "
                   "sides: {type: array, items: {type: integer}, anyOf: [{items: {}}]}}}}}}}"),
        &scheme);
    cr_expect(strstr(stored_json(rig), "\"anyOf\":[{\"items\":{}}]"));
    cr_expect_str_eq(rig_create(rig, "{\"apiVersion\":\"" V1 "\",\"kind\":\"Box\",\"metadata\":"
                                     "{\"name\":\"a\"},\"spec\":{\"color\":\"r\\u0000ed\"}}"),
                     "CREATED");
    rig_get(rig, V1, "Box", "default", "a");
    cr_expect(strstr(stored_json(rig), "\"color\":\"r\\u0000ed\""), "%s", stored_json(rig));
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(definitions, are_found_again_after_a_restart)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(DEFINITION(VERSION_1), &scheme);
    rig_create(rig, BOX("a", ""));
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_wait_ready(rig);
    cr_expect_str_eq(rig_list(rig, V1, "Box", &(Api__List)API__LIST__INIT), "a");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

// A watcher is not disturbed, and the new schema counts at once.
Test(definitions, can_change_while_objects_are_watched)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(DEFINITION(VERSION_1), &scheme);
    rig_watcher_t *w = rig_watch(rig, "w", &(rig_watch_t){V1, "Box"});
    rig_create(rig, BOX("a", ""));
    rig_run(rig, 100);
    cr_expect_str_eq(rig_patch(rig, CRD_VERSION, CRD_KIND, "", BOXES, "", API__PATCH__TYPE__JSON,
                               "[{\"op\":\"replace\",\"path\":\"/spec/versions/0/schema/"
                               "openAPIV3Schema/properties/spec/properties/size/maximum\","
                               "\"value\":20}]"),
                     "CONFIGURED");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: " V1 ", kind: Box, metadata: {name: b}, spec: "
                                     "{size: 10}}"),
                     "CREATED");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_seen(w), "MARK\nADDED default/a\nADDED default/b\n");
    finish(&rig, &scheme);
    rig_watcher_free(&w);
    ASSERT_NO_LEAKS();
}

// Stored objects are read as if they had been written under the present definition.
Test(definitions, fill_new_defaults_into_old_objects)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(DEFINITION(VERSION_1), &scheme);
    rig_create(rig, BOX("a", ""));
    cr_expect_str_eq(rig_patch(rig, CRD_VERSION, CRD_KIND, "", BOXES, "", API__PATCH__TYPE__JSON,
                               "[{\"op\":\"add\",\"path\":\"/spec/versions/0/schema/"
                               "openAPIV3Schema/properties/spec/properties/lid\",\"value\":"
                               "{\"type\":\"string\",\"default\":\"flat\"}}]"),
                     "CONFIGURED");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_get(rig, V1, "Box", "default", "a"), "UNCHANGED");
    cr_expect_str_eq(rig_field(rig, "spec.lid"), "flat");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "1");
    cr_expect_str_eq(rig_list(rig, V1, "Box", &(Api__List)API__LIST__INIT), "a");
    cr_expect(memmem(rig->list->items[0].data, rig->list->items[0].len, "flat", 4));
    rig_watcher_t *w = rig_watch(rig, "w", &(rig_watch_t){V1, "Box", .shows = "spec.lid"});
    rig_run(rig, 100);
    cr_expect_str_eq(rig_seen(w), "ADDED default/a flat\nMARK\n");
    // The next update stores them, even if it changes nothing.
    cr_expect_str_eq(rig_patch(rig, V1, "Box", "default", "a", "", API__PATCH__TYPE__MERGE, "{}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_patch(rig, V1, "Box", "default", "a", "", API__PATCH__TYPE__MERGE, "{}"),
                     "UNCHANGED");
    finish(&rig, &scheme);
    rig_watcher_free(&w);
    ASSERT_NO_LEAKS();
}

// A create drops the status after the defaults are set, so the stored object lacks this default.
Test(definitions, fill_the_default_of_a_status_into_a_new_object)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(
        DEFINITION("{name: v1, served: true, storage: true, subresources: {status: {}}, schema: "
                   "{openAPIV3Schema: {type: object, properties: {status: {type: object, "
                   "default: {phase: new}, properties: {phase: {type: string}}}}}}}"),
        &scheme);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: " V1 ", kind: Box, metadata: {name: a}}"),
                     "CREATED");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_list(rig, V1, "Box", &(Api__List)API__LIST__INIT), "a");
    cr_expect(memmem(rig->list->items[0].data, rig->list->items[0].len, "\"new\"", 5));
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(definitions, serve_one_object_in_several_versions)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(
        DEFINITION("{name: v1, served: true, storage: false, " SCHEMA(
            "9") "}, "
                 "{name: v2, served: false, storage: true, " SCHEMA(
                     "8") "}, "
                          "{name: v1beta1, served: true, storage: false, deprecated: true, " SCHEMA(
                              "7") "}"),
        &scheme);
    cr_expect_str_eq(rig_create(rig, BOX("a", "")), "CREATED");
    cr_expect_str_eq(rig_get(rig, "example.com/v1beta1", "Box", "default", "a"), "UNCHANGED");
    cr_expect_str_eq(rig_field(rig, "spec.size"), "3");
    cr_expect_null(scheme_by_plural(scheme, "example.com", "v2", "boxes"));
    // The first one is preferred.
    cr_expect_str_eq(scheme_by_plural(scheme, "example.com", "", "boxes")->version, "v1");
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(definitions, take_their_objects_with_them)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(DEFINITION(VERSION_1), &scheme);
    rig_create(rig, BOX("a", ""));
    rig_create(rig, "{apiVersion: " V1 ", kind: Box, metadata: {name: held, finalizers: [a/b]}}");
    cr_expect_str_eq(rig_delete(rig, CRD_VERSION, CRD_KIND, "", BOXES), "DELETING");
    rig_run(rig, 500);
    cr_expect_str_eq(rig_list(rig, V1, "Box", &(Api__List)API__LIST__INIT), "held");
    cr_expect_str_eq(rig_create(rig, BOX("late", "")),
                     "create not allowed while custom resource definition is terminating");
    rig_patch(rig, V1, "Box", "default", "held", "", API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"finalizers\":null}}");
    rig_run(rig, 500);
    rig_get(rig, CRD_VERSION, CRD_KIND, "", BOXES);
    cr_expect_eq(rig->err, ERR_NOT_FOUND);
    cr_expect_str_eq(rig_create(rig, BOX("late", "")),
                     "the server could not find the requested resource");
    // Defined again it begins empty.
    cr_expect_str_eq(rig_create(rig, DEFINITION(VERSION_1)), "CREATED");
    rig_run(rig, 500);
    cr_expect_str_eq(rig_list(rig, V1, "Box", &(Api__List)API__LIST__INIT), "");
    cr_expect_eq(rig->err, ERR_OK);
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(definitions, cannot_take_the_names_of_others)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_with_boxes(DEFINITION(VERSION_1), &scheme);
    rig_create(rig, "{apiVersion: " CRD_VERSION ", kind: " CRD_KIND ", metadata: {name: "
                    "cartons.example.com}, spec: {group: example.com, scope: Cluster, names: "
                    "{plural: cartons, kind: Box}, versions: [" VERSION_1 "]}}");
    rig_run(rig, 500);
    rig_get(rig, CRD_VERSION, CRD_KIND, "", "cartons.example.com");
    const definition_t *second = (const definition_t *)rig->obj;
    cr_expect_not(definition_is(second, "Established"));
    cr_expect_str_eq(definition_condition(second, "NamesAccepted")->message,
                     "\"BoxList\" is already in use");
    rig_delete(rig, CRD_VERSION, CRD_KIND, "", BOXES);
    rig_run(rig, 1000);
    rig_get(rig, CRD_VERSION, CRD_KIND, "", "cartons.example.com");
    cr_expect(definition_is((const definition_t *)rig->obj, "Established"));
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

// The controllers hear of a new kind at once: its objects go with their namespace.
Test(definitions, are_known_to_the_controllers)
{
    const scheme_t *scheme;
    api_rig_t *rig = rig_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1", NULL, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 2000);
    rig_create(rig, DEFINITION(VERSION_1));
    rig_create(rig, "{kind: Namespace, apiVersion: v1, metadata: {name: gone}}");
    rig_run(rig, 500);
    scheme = NULL;
    rig_learn_kinds(rig, &scheme);
    rig_create(rig, "{apiVersion: " V1 ", kind: Box, metadata: {name: b, namespace: gone}}");
    rig_delete(rig, "v1", "Namespace", "", "gone");
    rig_run(rig, 3000);
    cr_expect_str_eq(rig_list(rig, V1, "Box", &(Api__List)API__LIST__INIT), "");
    // A kind that is gone does not hold a namespace.
    rig_create(rig, "{kind: Namespace, apiVersion: v1, metadata: {name: next}}");
    rig_delete(rig, CRD_VERSION, CRD_KIND, "", BOXES);
    rig_run(rig, 500);
    rig_delete(rig, "v1", "Namespace", "", "next");
    rig_run(rig, 3000);
    rig_get(rig, "v1", "Namespace", "", "next");
    cr_expect_eq(rig->err, ERR_NOT_FOUND);
    finish(&rig, &scheme);
    ASSERT_NO_LEAKS();
}

Test(definitions, order_versions_as_kubernetes_does)
{
    static const char *const versions[] = {"v10",     "v2",        "v1",   "v11beta2", "v10beta3",
                                           "v3beta1", "v12alpha1", "bar1", "foo10"};
    for (size_t i = 1; i < LENGTH_OF(versions); i++)
        cr_expect_lt(version_order(versions[i - 1], versions[i]), 0, "%s", versions[i]);
}
