// ResourceClaims in a simulated cluster: the API server, the scheduler and the controllers.
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/helpers/pod.h"
#include "tests/support/cluster.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include <criterion/criterion.h>

#define V1           "resource.k8s.io/v1"
#define OBJECT(kind) "{apiVersion: " V1 ", kind: " kind ", metadata: "
#define ONE_GPU      "{devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}"
#define CLASS        OBJECT("DeviceClass") "{name: gpu}, spec: {extendedResourceName: a.com/gpu}}"
#define CLAIM        OBJECT("ResourceClaim") "{name: shared}, spec: " ONE_GPU "}"
#define TEMPLATE     OBJECT("ResourceClaimTemplate") "{name: t}, spec: {spec: " ONE_GPU "}}"
#define OWN          "resourceClaims: [{name: g, resourceClaimTemplateName: t}]"
#define SHARED       "resourceClaims: [{name: g, resourceClaimName: shared}]"
#define MESSAGE      "status.conditions[0].message"

static void create(api_rig_t *rig, const char *text) {
    const char *outcome = rig_create(rig, text);
    cr_assert_str_eq(outcome, "CREATED", "%s", outcome);
}

static const char *slice(api_rig_t *rig, int node, const char *devices) {
    return arena_printf(&rig->arena,
                        OBJECT(
                            "ResourceSlice") "{name: node-%d}, spec: {driver: a.com, nodeName: "
                                             "node-%d, pool: {name: node-%d, resourceSliceCount: "
                                             "1}, devices: [%s]}}",
                        node, node, node, devices);
}

static const char *pod_text(api_rig_t *rig, const char *name, const char *spec,
                            const char *limits) {
    return arena_printf(&rig->arena,
                        "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {containers: "
                        "[{name: c, image: i, resources: {limits: {%s}}}], %s}}",
                        name, limits, spec);
}

static void add_pod(api_rig_t *rig, const char *name, const char *spec) {
    create(rig, pod_text(rig, name, spec, ""));
}

// Returns a field after the cluster has had some seconds; "gone" if the object does not exist.
static const char *settled(api_rig_t *rig, const char *kind, const char *name, const char *path) {
    bool is_core = !has_prefix(kind, "ResourceClaim");
    sim_run_for(rig->sim, 12 * 1000);
    rig_get(rig, is_core ? "v1" : V1, kind, "default", name);
    return rig->err ? "gone" : arena_strdup(&rig->arena, rig_field(rig, path));
}

#define EXPECT_FIELD(kind, name, path, part)                            \
    do {                                                                \
        const char *got_ = settled(rig, kind, name, path);              \
        cr_expect(*(part) ? !!strstr(got_, part) : !*got_, "%s", got_); \
    } while (0)

static void patch(api_rig_t *rig, const char *kind, const char *name, const char *sub,
                  const char *json) {
    const char *outcome = rig_patch(rig, streq(kind, "Pod") ? "v1" : V1, kind, "default", name, sub,
                                    API__PATCH__TYPE__MERGE, json);
    cr_assert_str_eq(outcome, "CONFIGURED", "%s", outcome);
}

static size_t count_claims(api_rig_t *rig) {
    sim_run_for(rig->sim, 5000);
    return fake_store_count(rig->store, "/registry/resourceclaims/");
}

static void finish(api_rig_t **rig) {
    sim_run_for((*rig)->sim, 15 * 1000);
    int64_t before = fake_store_revision((*rig)->store);
    sim_run_for((*rig)->sim, 30 * 1000);
    cr_expect_eq(fake_store_revision((*rig)->store), before, "something keeps writing");
    rig_destroy(rig);
    ASSERT_NO_LEAKS();
}

Test(device_claims, a_pod_waits_for_its_template_class_and_device_and_frees_them)
{
    api_rig_t *rig = cluster_new(1, 2);
    add_pod(rig, "a", OWN);
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "");
    create(rig, TEMPLATE);
    EXPECT_FIELD("Pod", "a", MESSAGE, "available: request r: device class gpu does not exist.");
    create(rig, CLASS);
    EXPECT_FIELD("Pod", "a", MESSAGE, "0/2 nodes are available: 2 cannot allocate all claims.");
    create(rig, slice(rig, 2, "{name: d}"));
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "node-2");
    const char *claim =
        settled(rig, "Pod", "a", "status.resourceClaimStatuses[0].resourceClaimName");
    EXPECT_FIELD("ResourceClaim", claim, "status.reservedFor[0].name", "a");
    add_pod(rig, "b", OWN);
    EXPECT_FIELD("Pod", "b", MESSAGE, "cannot allocate all claims");
    Actor__FaultRule mute = ACTOR__FAULT_RULE__INIT; // the fake kubelet would run the pod again
    mute.name = "mute";
    mute.from = "kubelet/*";
    mute.to = "apiserver/*";
    mute.type = api__patch__descriptor.name;
    sim_set_fault(rig->sim, &mute);
    patch(rig, "Pod", "a", "status", "{\"status\":{\"phase\":\"Succeeded\"}}");
    EXPECT_FIELD("Pod", "b", "spec.nodeName", "node-2");
    EXPECT_FIELD("ResourceClaim", claim, "metadata.name", "gone");
    rig_delete(rig, "v1", "Pod", "default", "b");
    cr_expect_eq(count_claims(rig), 0);
    finish(&rig);
}

Test(device_claims, pods_follow_their_shared_claim_and_the_last_one_frees_it)
{
    api_rig_t *rig = cluster_new(2, 2);
    create(rig, CLASS);
    create(rig, slice(rig, 1, "{name: d}"));
    create(rig, slice(rig, 2, "{name: d}"));
    add_pod(rig, "a", SHARED);
    add_pod(rig, "b", SHARED);
    EXPECT_FIELD("Pod", "a", MESSAGE, "resourceclaim.resource.k8s.io \"shared\" not found");
    create(rig, CLAIM);
    const char *node = settled(rig, "Pod", "a", "spec.nodeName");
    cr_assert_str_not_empty(node);
    EXPECT_FIELD("Pod", "b", "spec.nodeName", node);
    add_pod(rig, "bound", arena_printf(&rig->arena, SHARED ", nodeName: %s", node));
    EXPECT_FIELD("ResourceClaim", "shared", "status.reservedFor[2].name", "bound");
    add_pod(rig, "far",
            arena_printf(&rig->arena,
                         SHARED ", affinity: {nodeAffinity: "
                                "{requiredDuringSchedulingIgnoredDuringExecution: "
                                "{nodeSelectorTerms: [{matchFields: [{key: metadata.name, "
                                "operator: NotIn, values: [%s]}]}]}}}",
                         node));
    EXPECT_FIELD("Pod", "far", MESSAGE, "1 resourceclaim not available on the node");
    rig_delete(rig, "v1", "Pod", "default", "far");
    rig_delete(rig, "v1", "Pod", "default", "a");
    rig_delete(rig, "v1", "Pod", "default", "bound");
    EXPECT_FIELD("ResourceClaim", "shared", "status.allocation.devices.results[0].pool", node);
    rig_delete(rig, "v1", "Pod", "default", "b");
    EXPECT_FIELD("ResourceClaim", "shared", "status.allocation.devices.results[0].pool", "");
    EXPECT_FIELD("ResourceClaim", "shared", "metadata.finalizers[0]", "");
    finish(&rig);
}

Test(device_claims, an_allocation_that_no_node_can_use_is_made_again)
{
    api_rig_t *rig = cluster_new(3, 1);
    create(rig, CLASS);
    create(rig, slice(rig, 1, "{name: d}"));
    create(rig, OBJECT("ResourceClaim") "{name: shared, finalizers: [" DEVICE_FINALIZER
                                        "]}, spec: " ONE_GPU "}");
    patch(rig, "ResourceClaim", "shared", "status",
          "{\"status\":{\"allocation\":{\"nodeSelector\":{\"nodeSelectorTerms\":[{\"matchFields\":"
          "[{\"key\":\"metadata.name\",\"operator\":\"In\",\"values\":[\"lost\"]}]}]}}}}");
    add_pod(rig, "a", SHARED);
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "node-1");
    finish(&rig);
}

Test(device_claims, the_node_of_the_first_alternative_wins_and_a_failing_selector_stops_the_pod)
{
    api_rig_t *rig = cluster_new(4, 3);
    create(rig, CLASS);
    create(rig, slice(rig, 1, "{name: d, attributes: {x: {bool: true}}}"));
    create(rig, slice(rig, 2, "{name: d}, {name: e}"));
    create(rig, slice(rig, 3, "{name: d}"));
    create(rig, OBJECT("ResourceClaim") "{name: shared}, spec: {devices: {requests: [{name: r, "
                                        "firstAvailable: [{name: two, deviceClassName: gpu, count: "
                                        "2}, {name: one, deviceClassName: gpu}]}]}}}");
    create(rig, OBJECT("ResourceClaimTemplate") "{name: t}, spec: {spec: {devices: {requests: "
                                                "[{name: r, exactly: {deviceClassName: gpu, "
                                                "selectors: [{cel: {expression: "
                                                "\"device.attributes['a.com'].x\"}}]}}]}}}}");
    sim_run_for(rig->sim, 3000);
    add_pod(rig, "a", SHARED);
    add_pod(rig, "b", OWN);
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "node-2");
    EXPECT_FIELD("Pod", "b", MESSAGE, "CEL runtime error: no such key: x");
    finish(&rig);
}

static void report(api_rig_t *rig, const char *condition) {
    patch(rig, "ResourceClaim", "shared", "status",
          arena_printf(&rig->arena,
                       "{\"status\":{\"devices\":[{\"driver\":\"a.com\",\"pool\":\"node-1\","
                       "\"device\":\"d\",\"conditions\":[{\"type\":\"%s\",\"status\":\"True\","
                       "\"reason\":\"R\",\"lastTransitionTime\":\"2020-01-01T00:00:00Z\"}]}]}}",
                       condition));
}

Test(device_claims, a_pod_is_bound_only_when_the_binding_conditions_are_true)
{
    static const char since[] = "status.allocation.allocationTimestamp";
    api_rig_t *rig = cluster_new(5, 1);
    create(rig, CLASS);
    create(rig, CLAIM);
    create(rig,
           slice(rig, 1, "{name: d, bindingConditions: [Up], bindingFailureConditions: [Down]}"));
    add_pod(rig, "a", SHARED);
    const char *first = settled(rig, "ResourceClaim", "shared", since);
    report(rig, "Down");
    EXPECT_FIELD("Pod", "a", MESSAGE, "device binding failed");
    const char *second = settled(rig, "ResourceClaim", "shared", since);
    cr_expect(*second && !streq(first, second), "it is allocated again");
    sim_run_for(rig->sim, 600 * 1000);
    EXPECT_FIELD("Pod", "a", MESSAGE, "device binding timeout");
    report(rig, "Up");
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "node-1");
    finish(&rig);
}

Test(device_claims, a_taint_evicts_pods_when_their_toleration_ends)
{
    api_rig_t *rig = cluster_new(6, 1);
    create(rig, CLASS);
    create(rig, TEMPLATE);
    create(rig, OBJECT("ResourceClaim") "{name: shared}, spec: {devices: {requests: [{name: r, "
                                        "exactly: {deviceClassName: gpu, tolerations: [{operator: "
                                        "Exists, tolerationSeconds: 60}]}}]}}}");
    create(rig, slice(rig, 1, "{name: d}, {name: e}"));
    add_pod(rig, "a", OWN);
    add_pod(rig, "b", SHARED);
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "node-1");
    rig_apply(rig, slice(rig, 1,
                         "{name: d, taints: [{key: t, effect: NoExecute}]}, "
                         "{name: e, taints: [{key: t, effect: NoExecute}]}"));
    EXPECT_FIELD("Pod", "a", "metadata.name", "gone");
    EXPECT_FIELD("Pod", "b", "spec.nodeName", "node-1");
    sim_run_for(rig->sim, 40 * 1000);
    EXPECT_FIELD("Pod", "b", "metadata.name", "gone");
    finish(&rig);
}

Test(device_claims, a_class_serves_an_extended_resource_and_quotas_count_it_once)
{
    api_rig_t *rig = cluster_new(7, 2);
    create(rig, "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: "
                "{requests.a.com/gpu: 4, gpu.deviceclass.resource.k8s.io/devices: 4}}}");
    create(rig, slice(rig, 2, "{name: d}, {name: e}, {name: f}"));
    sim_run_for(rig->sim, 3000);
    create(rig,
           pod_text(rig, "a",
                    "initContainers: [{name: i, image: i, resources: {limits: {a.com/gpu: 2}}}]",
                    "a.com/gpu: 1"));
    EXPECT_FIELD("Pod", "a", MESSAGE, "2 Insufficient a.com/gpu");
    create(rig, CLASS);
    EXPECT_FIELD("Pod", "a", "spec.nodeName", "node-2");
    EXPECT_FIELD("Pod", "a", "status.extendedResourceClaimStatus.requestMappings[2].requestName",
                 "container-0-request-0");
    cr_expect(strstr(rig_patch(rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__MERGE,
                               "{\"status\":{\"extendedResourceClaimStatus\":{\"requestMappings\":"
                               "[{\"containerName\":\"none\"}]}}}"),
                     "must match the name of an entry"));
    create(rig, pod_text(rig, "b", "", "deviceclass.resource.kubernetes.io/gpu: 1"));
    EXPECT_FIELD("Pod", "b", "spec.nodeName", "node-2");
    create(rig, CLAIM);
    EXPECT_FIELD("ResourceQuota", "q", "status.used['requests.a.com/gpu']", "4");
    EXPECT_FIELD("ResourceQuota", "q", "status.used['gpu.deviceclass.resource.k8s.io/devices']",
                 "4");
    cr_expect(strstr(rig_create(rig, OBJECT("ResourceClaim") "{name: more}, spec: " ONE_GPU "}"),
                     "exceeded quota"));
    rig_delete(rig, "v1", "Pod", "default", "a");
    rig_delete(rig, "v1", "Pod", "default", "b");
    cr_expect_eq(count_claims(rig), 1);
    finish(&rig);
}

// ---- faults -------------------------------------------------------------------------------------
enum { PODS = 8, DEVICES = 4 };

static const Resource__ResourceClaim *stored_claim(api_rig_t *rig, arena_t *arena,
                                                   const char *name) {
    return is_empty(name)
               ? NULL
               : cluster_stored(rig, arena, "resource.k8s.io", "v1", "ResourceClaim",
                                arena_printf(arena, "/registry/resourceclaims/default/%s", name));
}

// Checks that each bound pod has a device of its own on its node. Returns how many are bound.
static int check_devices(api_rig_t *rig, int pods_made, uint64_t seed) {
    arena_t arena CLEANUP(arena_done) = {0};
    text_t seen = {.arena = &arena};
    int bound = 0;
    for (int i = 0; i < pods_made; i++) {
        const Core__Pod *pod =
            cluster_stored(rig, &arena, "", "v1", "Pod",
                           arena_printf(&arena, "/registry/pods/default/p%d", i));
        if (!pod) continue;
        const Resource__ResourceClaim *claim =
            stored_claim(rig, &arena,
                         i % 2 ? extended_claim_name(&arena, pod)
                               : pod_device_claim_name(pod, pod->spec->resourceclaims[0]));
        const Resource__AllocationResult *has = claim ? claim_status(claim)->allocation : NULL;
        const char *id = has ? arena_printf(&arena, "(%s/%s)", has->devices->results[0]->pool,
                                            has->devices->results[0]->device)
                             : "none";
        cr_assert(!strstr(text_str(&seen), id), "seed %d: %s is given twice", (int)seed, id);
        if (has) text_add(&seen, id);
        if (is_empty(pod->spec->nodename) || pod_has_ended(pod)) continue;
        cr_assert(has && claim_is_reserved_for(claim, pod->metadata->uid), "seed %d", (int)seed);
        cr_assert_str_eq(allocation_node(has), pod->spec->nodename);
        bound++;
    }
    return bound;
}

static void disturb(api_rig_t *rig) {
    static const char *const actors[] = {"scheduler/m1",   "scheduler/m2", "controllers/m1",
                                         "controllers/m2", "informers/m1", "informers/m2"};
    rng_t *rng = sim_rng(rig->sim);
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    uint64_t choice = rng_below(rng, 16);
    rule.name = "fault";
    rule.from = choice % 2 ? "scheduler/*" : "apiserver/*";
    rule.to = choice % 2 ? "apiserver/*" : choice % 4 ? "scheduler/*" : "informers/*";
    rule.kind = choice < 12 ? ACTOR__FAULT_RULE__KIND__DELAY : ACTOR__FAULT_RULE__KIND__DROP;
    rule.delay_ms = 200;
    rule.probability = choice < 12 ? 1 : 0.3;
    sim_clear_faults(rig->sim);
    if (choice < LENGTH_OF(actors))
        sim_kill(rig->sim, actors[choice], "test");
    else
        sim_set_fault(rig->sim, &rule);
}

Test(device_claims, no_device_is_given_twice_or_lost_despite_kills_and_lost_messages)
{
    static const Api__Delete at_once = {.base.descriptor = &api__delete__descriptor,
                                        .has_grace = true,
                                        .propagation = ""};
    for (uint64_t seed = seed_first(1), n = seeds_count(10); n--; seed++) {
        api_rig_t *rig = cluster_new(seed, 2);
        int made = 0;
        cluster_add_master(rig, "m2", false);
        create(rig, CLASS);
        create(rig, TEMPLATE);
        create(rig, slice(rig, 1, "{name: d}, {name: e}"));
        create(rig, slice(rig, 2, "{name: d}, {name: e}"));
        sim_run_for(rig->sim, 3000);
        for (; made < 5 * PODS; made++) {
            create(rig, pod_text(rig, arena_printf(&rig->arena, "p%d", made), made % 2 ? "" : OWN,
                                 made % 2 ? "a.com/gpu: 1" : ""));
            if (made >= PODS)
                rig_delete_with(rig, "v1", "Pod", "default",
                                arena_printf(&rig->arena, "p%d", made - PODS), &at_once);
            for (uint64_t steps = rng_below(sim_rng(rig->sim), 150); steps--;) sim_step(rig->sim);
            disturb(rig);
            for (int i = 0; i < 20; i++) {
                sim_run_for(rig->sim, i < 10 ? 2 : 150);
                check_devices(rig, made + 1, seed);
            }
        }
        sim_clear_faults(rig->sim);
        sim_run_for(rig->sim, 60 * 1000);
        cr_assert_eq(check_devices(rig, made, seed), DEVICES, "seed %d", (int)seed);
        finish(&rig);
    }
}
