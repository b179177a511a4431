// A later release has stored fields that this one does not know. No rewrite loses them.
#include "runtime/api/message/unknown_fields.h"
#include "tests/support/cluster.h"
#include "tests/support/leaks.h"
#include "troupe/apply.pb-c.h"
#include "troupe/store.pb-c.h"
#include <criterion/criterion.h>

#define DEPLOYMENT_KEY "/registry/deployments/default/web"
#define MAP            "{kind: ConfigMap, apiVersion: v1, metadata: {name: m}, data: {a: b}}"
#define MAP_KEY        "/registry/configmaps/default/m"

static void add_unknown(arena_t *arena, ProtobufCMessage *msg, const char *text) {
    char *data = arena_printf(arena, "%c%s", (int)strlen(text), text);
    msg->unknown_fields = ARENA_NEW(arena, ProtobufCMessageUnknownField);
    *msg->unknown_fields =
        (ProtobufCMessageUnknownField){1000, PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED, strlen(data),
                                       (uint8_t *)data};
    msg->n_unknown_fields = 1;
}

static const char *unknown_at(const void *obj, const char *path) {
    static char text[64];
    const ProtobufCMessage *msg = *path ? msg_message_at(obj, path) : obj;
    if (!msg || msg->n_unknown_fields != 1) return "";
    const ProtobufCMessageUnknownField *field = msg->unknown_fields;
    snprintf(text, sizeof text, "%.*s", (int)field->len - 1, (const char *)field->data + 1);
    return text;
}

// Writes as the API server of a later release would.
static void store_object(api_rig_t *rig, const kind_t *k, const char *key, void *obj) {
    blob_t *value CLEANUP(blob_unref) = object_encode_stored(k, obj);
    Store__PutOp put = {.base.descriptor = &store__put_op__descriptor,
                        .key = {strlen(key), (uint8_t *)key},
                        .value = {value->len, value->at}};
    Store__Op op = {.base.descriptor = &store__op__descriptor,
                    .op_case = STORE__OP__OP_PUT,
                    .put = &put};
    Store__TxnRequest txn = {.base.descriptor = &store__txn_request__descriptor,
                             .n_then = 1,
                             .then = (Store__Op *[]){&op}};
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, "test/later", "store", &txn.base, 1000, &rig->arena,
                         &store__txn_reply__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 100);
}

static Apps__Deployment *stored_web(api_rig_t *rig) {
    return cluster_stored(rig, &rig->arena, "apps", "v1", "Deployment", DEPLOYMENT_KEY);
}

static api_rig_t *cluster_with_later_fields(void) {
    api_rig_t *rig = cluster_new(1, 2);
    cr_assert_str_eq(rig_create(rig, CLUSTER_WEB("nginx", "2")), "CREATED");
    cluster_expect_ready(rig, "web", 2);
    Apps__Deployment *web = stored_web(rig);
    add_unknown(&rig->arena, &web->base, "top");
    add_unknown(&rig->arena, &web->metadata->base, "metadata");
    add_unknown(&rig->arena, &web->status->base, "status");
    add_unknown(&rig->arena, &web->spec->template_->spec->base, "pod");
    add_unknown(&rig->arena, &web->spec->template_->spec->containers[0]->base, "container");
    store_object(rig, &deployment_kind, DEPLOYMENT_KEY, web);
    return rig;
}

static void expect_kept(api_rig_t *rig, const char *after, const char *outcome) {
    cr_assert_str_eq(outcome, "CONFIGURED", "%s: %s", after, outcome);
    cluster_expect_ready(rig, "web", 2);
    const Apps__Deployment *web = stored_web(rig);
    cr_expect_str_eq(unknown_at(web, ""), "top", "%s", after);
    cr_expect_str_eq(unknown_at(web, "metadata"), "metadata", "%s", after);
    cr_expect_str_eq(unknown_at(web, "status"), "status", "%s", after);
    const Core__PodSpec *pod = web->spec->template_->spec;
    cr_expect_str_eq(unknown_at(pod, ""), "pod", "%s", after);
    for (size_t i = 0; i < pod->n_containers; i++)
        cr_expect_str_eq(unknown_at(pod->containers[i], ""),
                         streq(pod->containers[i]->name, "c") ? "container" : "", "%s", after);
}

static const char *patch_web(api_rig_t *rig, Api__Patch__Type type, const char *json) {
    return rig_patch(rig, "apps/v1", "Deployment", "default", "web", "", type, json);
}

Test(unknown_fields, every_kind_of_write_keeps_them)
{
    api_rig_t *rig = cluster_with_later_fields();
    expect_kept(rig, "update", rig_update(rig, CLUSTER_WEB("nginx:2", "2"), ""));
    expect_kept(rig, "apply", rig_apply(rig, CLUSTER_WEB("nginx:3", "2")));
    expect_kept(rig, "merge patch",
                patch_web(rig, API__PATCH__TYPE__MERGE, "{\"spec\": {\"minReadySeconds\": 1}}"));
    expect_kept(rig, "JSON patch that moves the container",
                patch_web(rig, API__PATCH__TYPE__JSON,
                          "[{\"op\": \"add\", \"path\": \"/spec/template/spec/containers/0\", "
                          "\"value\": {\"name\": \"first\", \"image\": \"nginx\"}}]"));
    Api__Resource resource = rig_resource(rig, "apps/v1", "Deployment", "default", "web");
    char json[] = "{\"kind\": \"Deployment\", \"apiVersion\": \"apps/v1\", \"metadata\": "
                  "{\"name\": \"web\", \"labels\": {\"a\": \"b\"}}}";
    Apply__Manifest apply = {.base.descriptor = &apply__manifest__descriptor,
                             .resource = &resource,
                             .json = {strlen(json), (uint8_t *)json},
                             .field_manager = "test"};
    expect_kept(rig, "server-side apply", rig_ask(rig, &apply.base));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(unknown_fields, those_of_a_template_reach_its_pods_and_stay_while_they_run)
{
    api_rig_t *rig = cluster_with_later_fields();
    expect_kept(rig, "update", rig_update(rig, CLUSTER_WEB("nginx:2", "2"), ""));
    rig_run(rig, 60 * 1000); // the old pods are gone
    rig_list(rig, "v1", "Pod", &(Api__List)API__LIST__INIT);
    cr_assert_eq(rig->list->n_items, 2);
    for (size_t i = 0; i < rig->list->n_items; i++) {
        bytes_t packed = {rig->list->items[i].data, rig->list->items[i].len};
        const Core__Pod *pod = msg_unpack_own(&rig->arena, pod_kind.type, packed);
        cr_expect_str_eq(pod->status->phase, "Running");
        cr_expect_str_eq(unknown_at(pod, "spec"), "pod");
        cr_expect_str_eq(unknown_at(pod->spec->containers[0], ""), "container");
    }
    int64_t revision = fake_store_revision(rig->store);
    rig_run(rig, 1000);
    cr_expect_leq(fake_store_revision(rig->store), revision + 2, "only two leases are renewed");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// They would pass no validation and no admission, and take effect after the next upgrade.
Test(unknown_fields, a_client_cannot_add_them)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, MAP), "CREATED");
    Core__ConfigMap *map = (Core__ConfigMap *)rig->obj;
    map->data[0]->value = "c";
    add_unknown(&rig->arena, &map->base, "of a client");
    bytes_t packed = msg_pack(&rig->arena, &map->base);
    Api__Resource resource = rig_resource(rig, "v1", "ConfigMap", "default", "m");
    Api__Update update = {.base.descriptor = &api__update__descriptor,
                          .resource = &resource,
                          .object = {packed.len, (uint8_t *)packed.at}};
    cr_assert_str_eq(rig_ask(rig, &update.base), "CONFIGURED");
    map = cluster_stored(rig, &rig->arena, "", "v1", "ConfigMap", MAP_KEY);
    cr_expect_str_eq(unknown_at(map, ""), "");

    add_unknown(&rig->arena, &map->base, "stored");
    store_object(rig, &configmap_kind, MAP_KEY, map);
    cr_assert_str_eq(rig_update(rig, MAP, ""), "CONFIGURED");
    map = cluster_stored(rig, &rig->arena, "", "v1", "ConfigMap", MAP_KEY);
    cr_expect_str_eq(unknown_at(map, ""), "stored");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static Core__Pod *pod_with(arena_t *arena, const char *spec) {
    const char *text =
        arena_printf(arena, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {%s}}", spec);
    manifests_t all;
    why_t why;
    cr_assert_eq(manifests_read(arena, &scheme_compiled, "test", text, strlen(text), false, &all,
                                &why),
                 ERR_OK, "%s", why.text);
    return (Core__Pod *)all.at[0].obj;
}

Test(unknown_fields, they_go_with_a_removed_part_and_that_is_reported)
{
    static const struct {
        const char *spec, *toleration, *resources, *security; // the changed pod, and what it keeps
        bool has_dropped;
    } rows[] = {
        {"tolerations: [{key: x}, {key: t}], securityContext: {}, containers: [{name: c}]",
         "toleration", "resources", "security", false},
        {"tolerations: [{key: x}], securityContext: {}, containers: [{name: c}]", "", "resources",
         "security", true},
        {"tolerations: [{key: t}], containers: [{name: c}]", "toleration", "resources", "", true},
        {"tolerations: [{key: t}], securityContext: {}, containers: [{name: d, resources: {}}]",
         "toleration", "", "security", true},
    };
    arena_t arena = {0};
    Core__Pod *before = pod_with(
        &arena,
        "tolerations: [{key: t}], securityContext: {}, containers: [{name: c, resources: {}}]");
    add_unknown(&arena, &before->spec->tolerations[0]->base, "toleration");
    add_unknown(&arena, &before->spec->securitycontext->base, "security");
    add_unknown(&arena, &before->spec->containers[0]->resources->base, "resources");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        bool has_dropped = false;
        const Core__Pod *pod = unknown_fields_restore(&arena, &pod_with(&arena, rows[i].spec)->base,
                                                      &before->base, &has_dropped);
        const Core__PodSpec *spec = pod->spec;
        cr_expect_str_eq(unknown_at(spec->tolerations[spec->n_tolerations - 1], ""),
                         rows[i].toleration, "row %zu", i);
        cr_expect_str_eq(unknown_at(spec->containers[0], "resources"), rows[i].resources, "row %zu",
                         i);
        cr_expect_str_eq(unknown_at(spec, "securityContext"), rows[i].security, "row %zu", i);
        cr_expect_eq(has_dropped, rows[i].has_dropped, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(unknown_fields, a_client_can_tell_that_it_would_drop_one)
{
    arena_t arena = {};
    ProtobufCMessage *map = msg_new(&arena, &core__config_map__descriptor);
    object_set_label(&arena, map, "a", "b");
    cr_expect_not(unknown_fields_exist(&arena, map->descriptor, msg_pack(&arena, map)));
    add_unknown(&arena, &object_meta(&arena, map)->base, "later");
    cr_expect(unknown_fields_exist(&arena, map->descriptor, msg_pack(&arena, map)));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
