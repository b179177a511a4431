// Which devices containers get, and what that adds to their configuration.
#include "actors/kubelet/pod/plan/pod_devices.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"
#include <criterion/criterion.h>

#define POD "{apiVersion: v1, kind: Pod, metadata: {name: p}, "

static const char *joined(arena_t *arena, const char *const *at, size_t len) {
    text_t out = {.arena = arena};
    for (size_t i = 0; at && i < len; i++) text_add(&out, at[i]);
    return at ? text_str(&out) : "none";
}

Test(pod_devices, a_container_reuses_the_devices_of_ended_init_containers_only)
{
    static const struct {
        const char *container;
        int32_t count;
        const char *want;
    } turns[] = {{"init", 2, "ea"}, {"side", 1, "a"}, {"app", 2, "ed"}, {"late", 1, "none"}};
    static const char *preferences[] = {"b", "unknown", "c", "e"};
    arena_t arena CLEANUP(arena_done) = {0};
    const Core__Pod *pod = (const void *)valid_object(
        &arena, POD "spec: {initContainers: [{name: init}, {name: side, restartPolicy: Always}], "
                    "containers: [{name: app}, {name: late}]}}");
    Devices__Pod *saved = msg_new(&arena, &devices__pod__descriptor);
    Deviceplugin__ListAndWatchResponse *list =
        msg_new(&arena, &deviceplugin__list_and_watch_response__descriptor);
    map_t taken = {0};
    for (const char *id = "abcde"; *id; id++) {
        Deviceplugin__Device *device = msg_new(&arena, &deviceplugin__device__descriptor);
        device->id = arena_strndup(&arena, id, 1);
        device->health = *id == 'c' ? "Unhealthy" : "Healthy";
        REPEATED_ADD(&arena, list, devices, device);
    }
    map_put(&taken, "b", list); // by another pod
    for (size_t i = 0; i < LENGTH_OF(turns); i++) {
        Devices__Assignment *one = msg_new(&arena, &devices__assignment__descriptor);
        one->container = turns[i].container;
        one->resource = "a.com/r";
        one->ids = device_choose(
            &arena,
            device_options(&arena, pod->spec, saved, "a.com/r", turns[i].count, list, &taken),
            &(Deviceplugin__DeviceIds){.n_ids = LENGTH_OF(preferences), .ids = preferences});
        one->n_ids = one->ids ? (size_t)turns[i].count : 0;
        cr_expect_str_eq(joined(&arena, one->ids, one->n_ids), turns[i].want);
        for (size_t k = 0; k < one->n_ids; k++) map_put(&taken, one->ids[k], one);
        REPEATED_ADD(&arena, saved, assignments, one);
    }
    map_done(&taken);
}

static void add_prepared(arena_t *arena, Devices__Pod *saved, const char *claim,
                         const char *request, const char *cdi) {
    Devices__Prepared *part = msg_new(arena, &devices__prepared__descriptor);
    Dra__Device *device = msg_new(arena, &dra__device__descriptor);
    part->claim = claim;
    if (request) REPEATED_ADD(arena, device, request_names, request);
    REPEATED_ADD(arena, device, cdi_device_ids, cdi);
    REPEATED_ADD(arena, part, devices, device);
    REPEATED_ADD(arena, saved, claims, part);
}

Test(pod_devices, a_container_gets_the_devices_of_the_requests_that_it_names)
{
    static const char *const wanted[] = {"abc", "ac", "x", ""};
    arena_t arena CLEANUP(arena_done) = {0};
    const Core__Pod *pod = (const void *)valid_object(
        &arena, POD "spec: {resourceClaims: [{name: g, resourceClaimTemplateName: t}], containers: "
                    "[{name: all, resources: {claims: [{name: g}, {name: g, request: one}]}}, "
                    "{name: one, resources: {claims: [{name: g, request: one}]}}, {name: ext}, "
                    "{name: none}]}, status: {resourceClaimStatuses: [{name: g, resourceClaimName: "
                    "made}], extendedResourceClaimStatus: {resourceClaimName: e, requestMappings: "
                    "[{containerName: ext, resourceName: a.com/r, requestName: r0}]}}}");
    Devices__Pod *saved = msg_new(&arena, &devices__pod__descriptor);
    add_prepared(&arena, saved, "made", "one/small", "a");
    add_prepared(&arena, saved, "made", "one2", "b");
    add_prepared(&arena, saved, "made", NULL, "c");
    add_prepared(&arena, saved, "e", "r0", "x");
    add_prepared(&arena, saved, "e", "r1", "y");
    for (size_t i = 0; i < LENGTH_OF(wanted); i++) {
        const Devices__Granted *granted =
            container_grant(&arena, pod, saved, pod->spec->containers[i]);
        Cri__ContainerConfig *config = msg_new(&arena, &cri__container_config__descriptor);
        text_t got = {.arena = &arena};
        grant_apply(&arena, granted, config);
        for (size_t k = 0; k < config->n_cdi_devices; k++)
            text_add(&got, config->cdi_devices[k]->name);
        cr_expect_str_eq(text_str(&got), wanted[i]);
        cr_expect_eq(grant_refusal(&arena, granted, "containerd", "1.6.20~ds1") != NULL,
                     got.len > 0);
        cr_expect_null(grant_refusal(&arena, granted, "containerd", "1.7.24"));
        cr_expect_null(grant_refusal(&arena, granted, "containerd", "v2.0.0"));
    }
}

Test(pod_devices, a_plugin_replaces_no_variable_and_no_annotation)
{
    arena_t arena CLEANUP(arena_done) = {0};
    Cri__ContainerConfig *config = msg_new(&arena, &cri__container_config__descriptor);
    for (const char *value = "12"; *value; value++) {
        Deviceplugin__ContainerAllocateResponse__EnvsEntry variable = {.key = "A", .value = value},
                                                           *variables = &variable;
        Deviceplugin__ContainerAllocateResponse__AnnotationsEntry note = {.key = "a",
                                                                          .value = value},
                                                                  *notes = &note;
        Deviceplugin__ContainerAllocateResponse edits = {.n_envs = 1,
                                                         .envs = &variables,
                                                         .n_annotations = 1,
                                                         .annotations = &notes},
                                                *all = &edits;
        grant_apply(&arena, &(Devices__Granted){.n_edits = 1, .edits = &all}, config);
    }
    cr_assert(config->n_envs == 1 && config->n_annotations == 1);
    cr_expect_str_eq(config->envs[0]->value, "12");
    cr_expect_str_eq(config->annotations[0]->value, "12");
}
