// Custom kinds whose versions are converted by a webhook. The program that answers is an actor in
// the place of the one that connects to real ones: what v1 calls `size` is `width` in v2.
#include "runtime/api/definitions.h"
#include "runtime/api/scheme.h"
#include "runtime/api/tree/node.h"
#include "support/api_rig.h"
#include "support/leaks.h"
#include "troupe/apply.pb-c.h"
#include "troupe/webhook.pb-c.h"

#define BOXES "boxes.example.com"
#define V1    "example.com/v1"
#define V2    "example.com/v2"

// ---- the webhook --------------------------------------------------------------------------------
static node_t *convert(arena_t *arena, const node_t *from, const char *version) {
    node_t *obj = node_dup(arena, from), *spec = node_get(obj, "spec");
    const char *was = streq(version, V2) ? "size" : "width",
               *is = streq(version, V2) ? "width" : "size";
    const node_t *value = spec ? node_get(spec, was) : NULL;
    node_put(arena, obj, "apiVersion", node_str(arena, version));
    if (!value) return obj;
    node_put(arena, spec, is, node_dup(arena, value));
    node_remove(spec, was);
    return obj;
}

// Writes down what it is asked: "v2 a b" for two objects that are to become v2.
static void on_call(actor_t *me, const message_t *msg, const void *body) {
    const Webhook__Call *call = body;
    arena_t *arena = actor_arena(me);
    text_t *story = *(text_t **)actor_state(me), json = {.arena = arena};
    node_t *root;
    cr_assert_eq(node_parse_json(arena, (const char *)call->body.data, call->body.len,
                                 CODEC_NODES_MAX, &root, NULL),
                 ERR_OK);
    const node_t *request = node_get(root, "request"), *objects = node_get(request, "objects");
    const char *wanted = node_get_str(request, "desiredAPIVersion");
    text_addf(story, "%s", strchr(wanted, '/') + 1);
    text_addf(&json, "{\"kind\":\"ConversionReview\",\"response\":{\"uid\":\"%s\",",
              node_get_str(request, "uid"));
    if (strstr(call->url, "/broken")) {
        text_add(&json, "\"result\":{\"status\":\"Failed\",\"message\":\"no idea\"}}}");
    } else {
        text_add(&json, "\"result\":{\"status\":\"Success\"},\"convertedObjects\":[");
        for (const node_t *one = objects->first; one; one = one->next) {
            text_addf(story, " %s", node_get_str(node_get(one, "metadata"), "name"));
            node_write_json_sorted(convert(arena, one, wanted), &json);
            if (one->next) text_addc(&json, ',');
        }
        text_add(&json, "]}}");
    }
    text_addc(story, '\n');
    Webhook__Answer answer = WEBHOOK__ANSWER__INIT;
    answer.code = 200;
    answer.body = (ProtobufCBinaryData){json.len, (uint8_t *)json.at};
    actor_reply(me, msg, &answer.base);
}
static err_t start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    return ERR_OK;
}
static const handler_t rows[] = {{&webhook__call__descriptor, on_call}, {NULL}};
static const actor_def_t program = {
    .role = "webhooks", .state_size = sizeof(void *), .start = start, .handlers = rows};

// ---- the cluster --------------------------------------------------------------------------------
#define SCHEMA(field, more)                                                                   \
    "schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: " \
    "{" field ": {type: integer, maximum: 9}" more "}}}}}"
#define VERSIONS(first, second, more)                     \
    "versions: [{name: v1, served: true, storage: " first \
    ", " SCHEMA("size", more) "}, {name: "                \
                              "v2, served: true, storage: " second ", " SCHEMA("width", more) "}]"
#define DEFINITION(versions, path)                                                             \
    "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: "         \
    "{name: " BOXES                                                                            \
    "}, spec: {group: example.com, scope: Namespaced, names: {plural: boxes, kind: Box}, "     \
    "conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: " \
    "{url: 'https://hooks.example.com" path "'}}}, " versions "}}"

typedef struct {
    api_rig_t *rig;
    const scheme_t *scheme;
    text_t story;
} boxes_t;

static void boxes_begin(boxes_t *b, const char *path) {
    *b = (boxes_t){.rig = rig_new(1)};
    why_t why;
    cr_assert_eq(sim_spawn(b->rig->sim, "m1", "api", &program, "m1", &b->story, &why), ERR_OK, "%s",
                 why.text);
    const char *text = streq(path, "/broken") ? DEFINITION(VERSIONS("true", "false", ""), "/broken")
                                              : DEFINITION(VERSIONS("true", "false", ""), "/ok");
    cr_assert_str_eq(rig_create(b->rig, text), "CREATED");
    rig_run(b->rig, 500);
    Api__ListKinds ask = API__LIST_KINDS__INIT;
    ask.custom_only = true;
    void *reply;
    cr_assert_eq(sim_ask(b->rig->sim, b->rig->as, "apiserver", &ask.base, 1000, &b->rig->arena,
                         &api__kinds__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    const Api__Kinds *told = reply;
    cr_assert_eq(scheme_with(&scheme_compiled, told->kinds, told->n_kinds, &b->scheme, &why),
                 ERR_OK);
    b->rig->args.scheme = b->scheme;
}

static void boxes_end(boxes_t *b) {
    rig_destroy(&b->rig);
    scheme_unref(&b->scheme);
    text_done(&b->story);
    ASSERT_NO_LEAKS();
}

static void expect_story(boxes_t *b, const char *wanted) {
    cr_expect_str_eq(text_str(&b->story), wanted);
    text_reset(&b->story);
}

static void store_v2(boxes_t *b) {
    cr_expect_str_eq(rig_patch(b->rig, "apiextensions.k8s.io/v1", "CustomResourceDefinition", "",
                               BOXES, "", API__PATCH__TYPE__JSON,
                               "[{\"op\":\"replace\",\"path\":\"/spec/versions/0/storage\","
                               "\"value\":false},{\"op\":\"replace\",\"path\":"
                               "\"/spec/versions/1/storage\",\"value\":true}]"),
                     "CONFIGURED");
    rig_run(b->rig, 100);
}

#define BOX_V1(name, size) \
    "{apiVersion: " V1 ", kind: Box, metadata: {name: " name "}, spec: {size: " size "}}"
#define BOX_V2(name, width) \
    "{apiVersion: " V2 ", kind: Box, metadata: {name: " name "}, spec: {width: " width "}}"

static const char *apply_box(boxes_t *b, const char *manager, const char *version,
                             const char *spec) {
    char *json = arena_printf(&b->rig->arena,
                              "{\"apiVersion\":\"%s\",\"kind\":\"Box\","
                              "\"metadata\":{\"name\":\"a\"},\"spec\":%s}",
                              version, spec);
    Api__Resource resource = rig_resource(b->rig, version, "Box", "default", "a");
    Apply__Manifest manifest = APPLY__MANIFEST__INIT;
    manifest.resource = &resource;
    manifest.field_manager = manager;
    manifest.json = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    return rig_ask(b->rig, &manifest.base);
}

// ---- tests --------------------------------------------------------------------------------------
Test(conversion, one_object_is_read_and_written_in_every_version)
{
    boxes_t b;
    boxes_begin(&b, "/ok");
    cr_expect_str_eq(rig_create(b.rig, BOX_V1("a", "3")), "CREATED");
    expect_story(&b, ""); // it is stored in that version
    cr_expect_str_eq(rig_get(b.rig, V2, "Box", "default", "a"), "UNCHANGED");
    cr_expect_str_eq(rig_field(b.rig, "spec.width"), "3");
    cr_expect_str_eq(rig_field(b.rig, "spec.size"), "");
    cr_expect_neq(*rig_field(b.rig, "metadata.resourceVersion"), 0);
    expect_story(&b, "v2 a\n");
    cr_expect_str_eq(rig_patch(b.rig, V2, "Box", "default", "a", "", API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"width\":5}}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(b.rig, "spec.width"), "5");
    rig_get(b.rig, V1, "Box", "default", "a");
    cr_expect_str_eq(rig_field(b.rig, "spec.size"), "5");
    cr_expect_str_eq(rig_field(b.rig, "metadata.generation"), "2");
    cr_expect_str_eq(rig_create(b.rig, BOX_V2("b", "4")), "CREATED");
    cr_expect_str_eq(rig_field(b.rig, "spec.width"), "4");
    cr_expect_str_eq(rig_create(b.rig, BOX_V2("c", "10")),
                     "Box.example.com \"c\" is invalid: spec.width: Invalid value: 10: spec.width "
                     "in body should be less than or equal to 9");
    cr_expect_str_eq(rig_delete(b.rig, V2, "Box", "default", "b"), "DELETED");
    boxes_end(&b);
}

Test(conversion, a_list_is_converted_in_one_call)
{
    boxes_t b;
    boxes_begin(&b, "/ok");
    rig_create(b.rig, BOX_V1("a", "1")), rig_create(b.rig, BOX_V1("b", "2"));
    store_v2(&b);
    rig_create(b.rig, BOX_V2("c", "3"));
    expect_story(&b, "");
    cr_expect_str_eq(rig_list(b.rig, V2, "Box", &(Api__List)API__LIST__INIT), "a b c");
    expect_story(&b, "v2 a b\n");
    for (size_t i = 0; i < b.rig->list->n_items; i++)
        cr_expect(memmem(b.rig->list->items[i].data, b.rig->list->items[i].len, "width", 5));
    cr_expect_str_eq(rig_list(b.rig, V1, "Box", &(Api__List)API__LIST__INIT), "a b c");
    expect_story(&b, "v1 c\n");
    cr_expect_str_eq(rig_list(b.rig, V2, "Box", &(Api__List)API__LIST__INIT), "a b c");
    expect_story(&b, ""); // they have not changed since
    // An update that changes nothing stores the object in the new version.
    cr_expect_str_eq(rig_patch(b.rig, V1, "Box", "default", "a", "", API__PATCH__TYPE__MERGE, "{}"),
                     "CONFIGURED");
    text_reset(&b.story);
    cr_expect_str_eq(rig_get(b.rig, V2, "Box", "default", "a"), "UNCHANGED");
    expect_story(&b, "");
    boxes_end(&b);
}

Test(conversion, a_watch_has_the_version_that_it_asks_for)
{
    boxes_t b;
    boxes_begin(&b, "/ok");
    rig_create(b.rig, BOX_V1("a", "1"));
    rig_watcher_t *w = rig_watch(b.rig, "w", &(rig_watch_t){V2, "Box", .shows = "spec.width"});
    rig_run(b.rig, 100);
    rig_create(b.rig, BOX_V1("b", "2"));
    rig_patch(b.rig, V1, "Box", "default", "a", "", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"size\":7}}");
    rig_delete(b.rig, V1, "Box", "default", "b");
    rig_run(b.rig, 100);
    cr_expect_str_eq(rig_seen(w), "ADDED default/a 1\nMARK\nADDED default/b 2\nMODIFIED default/a "
                                  "7\nDELETED default/b 2\n");
    rig_destroy(&b.rig);
    rig_watcher_free(&w);
    scheme_unref(&b.scheme);
    text_done(&b.story);
    ASSERT_NO_LEAKS();
}

Test(conversion, a_webhook_that_fails_leaves_the_stored_version)
{
    static const char why[] = "conversion webhook for example.com/v1, Kind=Box failed: no idea";
    boxes_t b;
    boxes_begin(&b, "/broken");
    cr_expect_str_eq(rig_create(b.rig, BOX_V1("a", "3")), "CREATED");
    cr_expect_str_eq(rig_get(b.rig, V2, "Box", "default", "a"), why);
    rig_list(b.rig, V2, "Box", &(Api__List)API__LIST__INIT);
    cr_expect_neq(b.rig->err, ERR_OK);
    cr_expect_str_eq(rig_create(b.rig, BOX_V2("b", "3")),
                     "conversion webhook for example.com/v2, Kind=Box failed: no idea");
    cr_expect_str_eq(rig_get(b.rig, V1, "Box", "default", "a"), "UNCHANGED");
    cr_expect_str_eq(rig_list(b.rig, V1, "Box", &(Api__List)API__LIST__INIT), "a");
    boxes_end(&b);
}

Test(conversion, apply_compares_the_fields_of_two_versions_through_the_webhook)
{
    boxes_t b;
    boxes_begin(&b, "/ok");
    cr_expect_str_eq(apply_box(&b, "first", V1, "{\"size\":3}"), "CREATED");
    cr_expect(strstr(apply_box(&b, "second", V1, "{\"size\":4}"), "conflict with \"first\""));
    cr_expect(strstr(apply_box(&b, "second", V2, "{\"width\":4}"), "conflict with \"first\""));
    cr_expect_str_eq(apply_box(&b, "second", V2, "{\"width\":3}"), "CONFIGURED");
    cr_expect_str_eq(apply_box(&b, "first", V1, "{}"), "CONFIGURED");
    cr_expect_str_eq(rig_field(b.rig, "spec.size"), "3");
    boxes_end(&b);
}
