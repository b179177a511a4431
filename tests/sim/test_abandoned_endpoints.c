// A Service that the controller no longer fills keeps no address that another pod may get.
#include "actors/controllers/controllers_actor.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

enum { SETTLE_MS = 10 * 1000 };

static void patch(api_rig_t *rig, const char *kind, const char *name, const char *subresource,
                  const char *json) {
    rig_patch(rig, "v1", kind, "default", name, subresource, API__PATCH__TYPE__MERGE, json);
    cr_assert_eq(rig->err, ERR_OK);
    rig_run(rig, SETTLE_MS);
}

static void set_address(api_rig_t *rig, const char *pod, const char *ip) {
    patch(rig, "Pod", pod, "status",
          arena_printf(&rig->arena,
                       "{\"status\": {\"phase\": \"Running\", \"podIP\": \"%s\", \"podIPs\": "
                       "[{\"ip\": \"%s\"}], \"conditions\": [{\"type\": \"Ready\", "
                       "\"status\": \"True\"}]}}",
                       ip, ip));
}

static api_rig_t *new_service(void) {
    api_rig_t *rig = rig_new(1);
    cr_assert_eq(sim_spawn(rig->sim, "m", "m", &controllers_actor, "m", &controllers_args_default,
                           NULL),
                 ERR_OK);
    rig_create(rig, "{kind: Service, apiVersion: v1, metadata: {name: web, finalizers: [a.b/c], "
                    "labels: {a: b}}, spec: {selector: {a: b}, ports: [{port: 80}]}}");
    for (int i = 1; i <= 3; i++) {
        const char name[] = {(char)('0' + i), 0};
        rig_create(rig, arena_printf(&rig->arena,
                                     "{kind: Pod, apiVersion: v1, metadata: {name: '%s', labels: "
                                     "{a: b}}, spec: {containers: [{name: c, image: i}]}}",
                                     name));
        set_address(rig, name, arena_printf(&rig->arena, "10.244.0.%d", i));
    }
    return rig;
}

static bool is_stored(api_rig_t *rig, const char *prefix, const char *ip) {
    const blob_t *then;
    const char *key;
    for (size_t i = 0; (key = fake_store_change(rig->store, i, &then)); i++) {
        const blob_t *now = has_prefix(key, prefix) ? fake_store_blob(rig->store, key) : NULL;
        if (now && memmem(blob_bytes(now).at, blob_bytes(now).len, ip, strlen(ip))) return true;
    }
    return false;
}

static void expect_only_third_pod(api_rig_t *rig) {
    static const char *const prefixes[] = {"/registry/endpoints/", "/registry/endpointslices/"};
    cr_expect(is_stored(rig, prefixes[1], "10.244.0.1"));
    rig_delete(rig, "v1", "Pod", "default", "1");
    set_address(rig, "2", "10.244.0.9");
    for (size_t i = 0; i < LENGTH_OF(prefixes); i++) {
        cr_expect_not(is_stored(rig, prefixes[i], "10.244.0.1"), "%s", prefixes[i]);
        cr_expect_not(is_stored(rig, prefixes[i], "10.244.0.2"), "%s", prefixes[i]);
        cr_expect(is_stored(rig, prefixes[i], "10.244.0.3"), "%s", prefixes[i]);
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(abandoned_endpoints, after_the_selector_is_removed)
{
    api_rig_t *rig = new_service();
    patch(rig, "Service", "web", NULL, "{\"spec\": {\"selector\": null}}");
    expect_only_third_pod(rig);
}

Test(abandoned_endpoints, while_a_finalizer_holds_the_service)
{
    api_rig_t *rig = new_service();
    rig_delete(rig, "v1", "Service", "default", "web");
    expect_only_third_pod(rig);
}

Test(abandoned_endpoints, after_the_garbage_collector_has_taken_the_slices)
{
    api_rig_t *rig = new_service();
    patch(rig, "Service", "web", NULL,
          "{\"metadata\": {\"finalizers\": [\"a.b/c\", \"foregroundDeletion\"]}, "
          "\"spec\": {\"selector\": null}}");
    rig_delete(rig, "v1", "Service", "default", "web");
    rig_run(rig, SETTLE_MS);
    expect_only_third_pod(rig);
}

Test(abandoned_endpoints, when_its_labels_leave_no_room_for_an_update)
{
    api_rig_t *rig = new_service();
    size_t labels = 0;
    for (size_t step = 4096; step; step = rig->err ? step / 2 : step) {
        text_t json = {.arena = &rig->arena};
        text_add(&json, "{\"metadata\": {\"managedFields\": [{}], \"labels\": {\"a\": \"b\"");
        for (size_t i = labels; i < labels + step; i++)
            text_addf(&json, ", \"k%05zu\": \"%063d\"", i, 0);
        text_add(&json, "}}}");
        rig_patch(rig, "v1", "Service", "default", "web", NULL, API__PATCH__TYPE__MERGE, json.at);
        if (!rig->err) labels += step;
    }
    cr_assert_gt(labels, 10000);
    rig_delete(rig, "v1", "Pod", "default", "1");
    rig_run(rig, SETTLE_MS);
    cr_expect_not(is_stored(rig, "/registry/endpoints", "10.244.0.1"));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
