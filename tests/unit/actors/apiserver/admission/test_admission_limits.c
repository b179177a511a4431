// Admission that limits and ranks pods, and evictions, with a real API server in the simulator.
#include "k8s/policy_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

#define POD(name, spec)                                                                      \
    "{apiVersion: v1, kind: Pod, metadata: {name: " name ", labels: {app: a}}, spec: {" spec \
    "containers: [{name: c, image: i}]}}"
#define POD_WITH(name, resources)                                                            \
    "{apiVersion: v1, kind: Pod, metadata: {name: " name "}, spec: {containers: [{name: c, " \
    "image: i, resources: " resources "}]}}"

static const char *set_status(api_rig_t *rig, const char *api_version, const char *kind,
                              const char *name, const char *json) {
    return rig_patch(rig, api_version, kind, "default", name, "status", API__PATCH__TYPE__MERGE,
                     json);
}

static const char *used(api_rig_t *rig, const char *quota, const char *resource) {
    rig_get(rig, "v1", "ResourceQuota", "default", quota);
    const Core__ResourceQuotaStatus *s = ((Core__ResourceQuota *)rig->obj)->status;
    for (size_t i = 0; s && i < s->n_used; i++)
        if (streq(s->used[i]->key, resource)) return s->used[i]->value->string;
    return "";
}

Test(admission_limits, priority)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, POD("a", "")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.priority"), "0");
    cr_expect_str_eq(rig_field(rig, "spec.preemptionPolicy"), "PreemptLowerPriority");
    cr_expect_str_eq(rig_create(rig, POD("b", "priorityClassName: high, ")),
                     "pods \"b\" is forbidden: no PriorityClass with name high was found");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, "
                                     "metadata: {name: high}, value: 70, globalDefault: true}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, POD("b", "")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.priority"), "70");
    cr_expect_str_eq(rig_field(rig, "spec.priorityClassName"), "high");
    cr_expect_str_eq(rig_create(rig, POD("c", "priority: 5, ")),
                     "pods \"c\" is forbidden: the integer value of priority (5) must not be "
                     "provided in pod spec; priority admission controller computed 70 from the "
                     "given PriorityClass name");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, "
                                     "metadata: {name: other}, value: 7, globalDefault: true}"),
                     "priorityclasses.scheduling.k8s.io \"other\" is forbidden: PriorityClass high "
                     "is already marked as default. Only one default can exist");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, limit_range)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: LimitRange, metadata: {name: l}, "
                                     "spec: {limits: [{type: Container, default: {cpu: 500m}, "
                                     "defaultRequest: {cpu: 100m}, max: {cpu: '1'}}]}}"),
                     "CREATED");
    rig_run(rig, 50); // the cache has it then
    cr_expect_str_eq(rig_create(rig, POD("a", "")), "CREATED");
    const Core__Container *c = ((Core__Pod *)rig->obj)->spec->containers[0];
    cr_assert_eq(c->resources->n_requests, 1);
    cr_expect_str_eq(c->resources->requests[0]->value->string, "100m");
    cr_expect_str_eq(c->resources->limits[0]->value->string, "500m");
    cr_expect_str_eq(object_annotation(rig->obj, "kubernetes.io/limit-ranger"),
                     "LimitRanger plugin set: cpu request for container c; cpu limit for container "
                     "c");
    cr_expect_str_eq(rig_create(rig, POD_WITH("b", "{limits: {cpu: '2'}}")),
                     "pods \"b\" is forbidden: maximum cpu usage per Container is 1, but limit is "
                     "2");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, quota)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, "
                                     "spec: {hard: {pods: '2', requests.cpu: '1'}}}"),
                     "CREATED");
    cr_expect_str_eq(set_status(rig, "v1", "ResourceQuota", "q",
                                "{\"status\":{\"hard\":{\"pods\":\"2\",\"requests.cpu\":\"1\"}}}"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_create(rig, POD("a", "")),
                     "pods \"a\" is forbidden: failed quota: q: must specify requests.cpu for: c");
    const char *half = POD_WITH("a", "{requests: {cpu: 600m}}");
    cr_expect_str_eq(rig_create(rig, half),
                     "pods \"a\" is forbidden: status unknown for quota: q, resources: "
                     "pods,requests.cpu");
    set_status(rig, "v1", "ResourceQuota", "q",
               "{\"status\":{\"used\":{\"pods\":\"0\",\"requests.cpu\":\"0\"}}}");
    cr_expect_str_eq(rig_create(rig, half), "CREATED");
    cr_expect_str_eq(used(rig, "q", "pods"), "1");
    cr_expect_str_eq(used(rig, "q", "requests.cpu"), "600m");
    cr_expect_str_eq(rig_create(rig, POD_WITH("b", "{requests: {cpu: 600m}}")),
                     "pods \"b\" is forbidden: exceeded quota: q, requested: requests.cpu=600m, "
                     "used: requests.cpu=600m, limited: requests.cpu=1");
    cr_expect_str_eq(used(rig, "q", "pods"), "1");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, count_the_resources_of_the_whole_pod)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: LimitRange, metadata: {name: l}, "
                                     "spec: {limits: [{type: Pod, max: {cpu: '1'}}]}}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, "
                                     "spec: {hard: {requests.cpu: '1'}}}"),
                     "CREATED");
    set_status(
        rig, "v1", "ResourceQuota", "q",
        "{\"status\":{\"hard\":{\"requests.cpu\":\"1\"},\"used\":{\"requests.cpu\":\"0\"}}}");
    rig_run(rig, 50);
    cr_expect_str_eq(rig_create(rig, POD("a", "resources: {limits: {cpu: 2}}, ")),
                     "pods \"a\" is forbidden: maximum cpu usage per Pod is 1, but limit is 2");
    cr_expect_str_eq(rig_create(rig, POD("a", "resources: {limits: {cpu: 600m}}, ")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "status.qosClass"), "Burstable");
    cr_expect_str_eq(rig_create(rig, POD("b", "resources: {limits: {cpu: 600m}}, ")),
                     "pods \"b\" is forbidden: exceeded quota: q, requested: requests.cpu=600m, "
                     "used: requests.cpu=600m, limited: requests.cpu=1");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, runtime_class)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, POD("a", "runtimeClassName: vm, ")),
                     "pods \"a\" is forbidden: pod rejected: RuntimeClass \"vm\" not found");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: "
                                     "{name: vm}, handler: kata, overhead: {podFixed: {memory: "
                                     "64Mi}}, scheduling: {nodeSelector: {vm: 'yes'}}}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, POD("a", "runtimeClassName: vm, ")), "CREATED");
    const Core__PodSpec *spec = ((Core__Pod *)rig->obj)->spec;
    cr_assert_eq(spec->n_overhead, 1);
    cr_expect_str_eq(spec->overhead[0]->value->string, "64Mi");
    cr_expect_str_eq(spec->nodeselector[0]->key, "vm");
    cr_expect_str_eq(rig_create(rig, POD("b", "runtimeClassName: vm, nodeSelector: {vm: 'no'}, ")),
                     "pods \"b\" is forbidden: conflict: runtimeClass.scheduling.nodeSelector[vm] "
                     "= yes; pod.spec.nodeSelector[vm] = no");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, pod_security)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: Namespace, metadata: {name: s, "
                                     "labels: {pod-security.kubernetes.io/enforce: baseline}}}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: "
                                     "s}, spec: {hostNetwork: true, containers: [{name: c, image: "
                                     "i}]}}"),
                     "pods \"a\" is forbidden: violates PodSecurity \"baseline:latest\": host "
                     "namespaces (hostNetwork=true)");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, only_some_namespaces_may_use_devices_of_others)
{
#define CLAIM(name, ns)                                                                       \
    "{apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: " name            \
    ", namespace: " ns "}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: " \
    "c, adminAccess: true}}]}}}"
#define REFUSED(path)                                                                           \
    "ResourceClaim.resource.k8s.io \"a\" is invalid: " path ": Forbidden: admin access to "     \
    "devices requires the `resource.kubernetes.io/admin-access: true` label on the containing " \
    "namespace"
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, CLAIM("a", "default")),
                     REFUSED("spec.devices.requests[0].adminAccess"));
    cr_expect_str_eq(rig_create(rig, "{apiVersion: v1, kind: Namespace, metadata: {name: s, "
                                     "labels: {resource.kubernetes.io/admin-access: 'true'}}}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, CLAIM("a", "s")), "CREATED");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: resource.k8s.io/v1, kind: ResourceClaim, "
                                     "metadata: {name: a}, spec: {devices: {requests: [{name: r, "
                                     "exactly: {deviceClassName: c}}]}}}"),
                     "CREATED");
    cr_expect_str_eq(
        set_status(rig, "resource.k8s.io/v1", "ResourceClaim", "a",
                   "{\"status\":{\"allocation\":{\"devices\":{\"results\":[{\"request\":"
                   "\"r\",\"driver\":\"d\",\"pool\":\"p\",\"device\":\"x\","
                   "\"adminAccess\":true}]}}}}"),
        REFUSED("status.allocation.devices.results[0].adminAccess"));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- evictions ----------------------------------------------------------------------------------
static const char *evict(api_rig_t *rig, const char *pod) {
    Policy__Eviction eviction = POLICY__EVICTION__INIT;
    Api__Resource resource = rig_resource(rig, "v1", "Pod", "default", pod);
    resource.subresource = "eviction";
    Api__Create create = API__CREATE__INIT;
    create.resource = &resource;
    bytes_t packed = msg_pack(&rig->arena, &eviction.base);
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    return rig_ask(rig, &create.base);
}

static void run_pod(api_rig_t *rig, const char *text, const char *name) {
    cr_expect_str_eq(rig_create(rig, text), "CREATED");
    cr_expect_str_eq(rig_bind(rig, "default", name, "n1"), "CONFIGURED");
    cr_expect_str_eq(set_status(rig, "v1", "Pod", name,
                                "{\"status\":{\"phase\":\"Running\",\"conditions\":[{\"type\":"
                                "\"Ready\",\"status\":\"True\"}]}}"),
                     "CONFIGURED");
}

Test(admission_limits, evictions_obey_budgets)
{
    api_rig_t *rig = rig_new(1);
    run_pod(rig, POD("a", ""), "a");
    run_pod(rig, POD("b", ""), "b");
    cr_expect_str_eq(rig_create(rig, "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: "
                                     "{name: p}, spec: {minAvailable: 1, selector: {matchLabels: "
                                     "{app: a}}}}"),
                     "CREATED");
    const char *busy = "Cannot evict pod as it would violate the pod's disruption budget.";
    cr_expect_str_eq(evict(rig, "a"), busy); // the budget has no status yet
    set_status(rig, "policy/v1", "PodDisruptionBudget", "p",
               "{\"status\":{\"disruptionsAllowed\":1}}");
    cr_expect_str_eq(evict(rig, "a"), busy); // nor one for its generation
    set_status(rig, "policy/v1", "PodDisruptionBudget", "p",
               "{\"status\":{\"observedGeneration\":1,\"disruptionsAllowed\":1,\"currentHealthy\":"
               "2,\"desiredHealthy\":1,\"expectedPods\":2}}");
    evict(rig, "a");
    cr_expect_eq(rig->err, ERR_OK);
    cr_expect_str_eq(evict(rig, "b"), busy);
    rig_get(rig, "policy/v1", "PodDisruptionBudget", "default", "p");
    const Policy__PodDisruptionBudgetStatus *s = ((Policy__PodDisruptionBudget *)rig->obj)->status;
    cr_expect_eq(s->disruptionsallowed, 0);
    cr_assert_eq(s->n_disruptedpods, 1);
    cr_expect_str_eq(s->disruptedpods[0]->key, "a");
    rig_get(rig, "v1", "Pod", "default", "a");
    const Core__PodCondition *target = pod_condition((Core__Pod *)rig->obj, "DisruptionTarget");
    cr_assert_not_null(target);
    cr_expect_str_eq(target->reason, "EvictionByEvictionAPI");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, an_eviction_has_the_options_of_a_deletion)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: "
                                     "{nodeName: n1, containers: [{name: c, image: i}]}}"),
                     "CREATED");
#define EVICT(options)                            \
    rig_create_below(rig, "Pod", "a", "eviction", \
                     "{metadata: {name: a}, deleteOptions: " options "}")
    cr_expect(strstr(EVICT("{propagationPolicy: Soon}"), "propagationPolicy: Unsupported value"));
    EVICT("{dryRun: [All]}");
    rig_get(rig, "v1", "Pod", "default", "a");
    cr_expect_str_eq(rig_field(rig, "metadata.deletionTimestamp"), "");
    EVICT("{gracePeriodSeconds: 77}");
    rig_get(rig, "v1", "Pod", "default", "a");
    cr_expect_str_eq(rig_field(rig, "metadata.deletionGracePeriodSeconds"), "77");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, an_eviction_sees_a_budget_that_the_cache_does_not_have_yet)
{
    api_rig_t *rig = rig_new(1);
    run_pod(rig, POD("a", ""), "a");
    rig_run(rig, 100);
    Actor__FaultRule lag = ACTOR__FAULT_RULE__INIT;
    lag.type = "troupe.store.WatchEvents";
    lag.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    lag.delay_ms = 300;
    sim_set_fault(rig->sim, &lag);
    cr_expect_str_eq(rig_create(rig, "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: "
                                     "{name: p}, spec: {minAvailable: 1, selector: {}}}"),
                     "CREATED");
    cr_expect_str_eq(evict(rig, "a"),
                     "Cannot evict pod as it would violate the pod's disruption budget.");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static const char *resize(api_rig_t *rig, const char *requests) {
    return rig_patch(rig, "v1", "Pod", "default", "a", "resize", API__PATCH__TYPE__STRATEGIC,
                     arena_printf(&rig->arena,
                                  "{\"spec\":{\"containers\":[{\"name\":\"c\",\"resources\":{"
                                  "\"requests\":{\"cpu\":\"%s\"}}}]}}",
                                  requests));
}

Test(admission_limits, hold_for_a_pod_that_is_resized)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, "
                    "spec: {hard: {requests.cpu: '1'}}}");
    set_status(
        rig, "v1", "ResourceQuota", "q",
        "{\"status\":{\"hard\":{\"requests.cpu\":\"1\"},\"used\":{\"requests.cpu\":\"0\"}}}");
    cr_expect_str_eq(rig_create(rig, POD_WITH("a", "{requests: {cpu: 600m}}")), "CREATED");
    cr_expect_str_eq(resize(rig, "1100m"),
                     "pods \"a\" is forbidden: exceeded quota: q, requested: requests.cpu=500m, "
                     "used: requests.cpu=600m, limited: requests.cpu=1");
    cr_expect_str_eq(resize(rig, "900m"), "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "2");
    cr_expect_str_eq(used(rig, "q", "requests.cpu"), "900m");
    rig_create(rig, "{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: "
                    "[{type: Container, min: {cpu: 500m}}]}}");
    rig_run(rig, 50); // the cache has it then
    cr_expect_str_eq(resize(rig, "400m"),
                     "pods \"a\" is forbidden: minimum cpu usage per Container "
                     "is 500m, but request is 400m");
    cr_expect_str_eq(resize(rig, "900m"), "UNCHANGED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, a_quota_prints_amounts_beyond_64_bits)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: "
                    "{requests.memory: '1'}}}");
    set_status(
        rig, "v1", "ResourceQuota", "q",
        "{\"status\":{\"hard\":{\"requests.memory\":\"1\"},\"used\":{\"requests.memory\":\"0\"}}}");
    cr_expect_str_eq(
        rig_create(rig,
                   "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: "
                   "a, image: i, resources: {requests: {memory: 9E}}}, {name: b, image: i, "
                   "resources: {requests: {memory: 9E}}}]}}"),
        "pods \"a\" is forbidden: exceeded quota: q, requested: requests.memory=18E, used: "
        "requests.memory=0, limited: requests.memory=1");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(admission_limits, a_claim_beyond_a_newer_range_can_be_deleted)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: "
                    "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}}");
    rig_create(rig, "{apiVersion: v1, kind: LimitRange, metadata: {name: l}, "
                    "spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Gi}}]}}");
    rig_run(rig, 50);
    cr_expect_str_eq(rig_delete(rig, "v1", "PersistentVolumeClaim", "default", "c"), "DELETING");
    cr_expect_str_eq(rig_patch(rig, "v1", "PersistentVolumeClaim", "default", "c", "",
                               API__PATCH__TYPE__MERGE, "{\"metadata\":{\"finalizers\":null}}"),
                     "DELETED");
    rig_destroy(&rig);
}

Test(admission_limits, a_range_does_not_count_the_overhead)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: r}, "
                    "handler: r, overhead: {podFixed: {cpu: 500m}}}");
    rig_create(rig, "{apiVersion: v1, kind: LimitRange, metadata: {name: l}, "
                    "spec: {limits: [{type: Pod, max: {cpu: '1'}}]}}");
    rig_run(rig, 50);
    const char *pod = POD("a", "runtimeClassName: r, resources: {limits: {cpu: '1'}}, ");
    cr_expect_str_eq(rig_create(rig, pod), "CREATED");
    rig_destroy(&rig);
}

// Returns the number of events of 1 MB that the namespace may still create, at most `wanted`.
static int fill_with_events(api_rig_t *rig, const char *ns, int wanted) {
    enum { MESSAGE_BYTES = 1000 * 1000 };
    CLEANUP(free_charp) char *message = mem_new(MESSAGE_BYTES + 1);
    memset(message, 'x', MESSAGE_BYTES);
    Meta__ObjectMeta meta = META__OBJECT_META__INIT;
    Core__ObjectReference about = CORE__OBJECT_REFERENCE__INIT;
    Core__Event event = CORE__EVENT__INIT;
    meta.generatename = "e";
    about.namespace_ = ns;
    event.metadata = &meta;
    event.involvedobject = &about;
    event.message = message;
    CLEANUP(blob_unref) blob_t *packed = msg_blob(&event.base);
    int made = 0;
    for (; made < wanted; made++) {
        Api__Resource resource = rig_resource(rig, "v1", "Event", ns, "");
        Api__Create create = API__CREATE__INIT;
        create.resource = &resource;
        create.object = (ProtobufCBinaryData){packed->len, (uint8_t *)blob_bytes(packed).at};
        if (!streq(rig_ask(rig, &create.base), "CREATED")) break;
        rig_run(rig, 50);
    }
    return made;
}

Test(admission_limits, the_events_of_a_namespace_have_a_share)
{
    static const char small[] = "{apiVersion: v1, kind: Event, metadata: {name: small}, "
                                "involvedObject: {namespace: default}}";
    apiserver_args_t args = apiserver_args_default;
    args.event_ttl_ms = 60 * 1000;
    api_rig_t *rig = rig_new_with(1, &args);
    cr_expect_str_eq(rig_create(rig, small), "CREATED");
    rig_create(rig, "{apiVersion: v1, kind: Event, metadata: {name: held, finalizers: [a.b/c]}, "
                    "involvedObject: {namespace: default}}");
    cr_assert_eq(fill_with_events(rig, "default", 70), 68);
    rig_delete(rig, "v1", "Event", "default", "held");
    rig_patch(rig, "v1", "Event", "default", "held", "", API__PATCH__TYPE__MERGE,
              "{\"metadata\": {\"finalizers\": null}}");
    cr_expect_eq(rig->err, ERR_OK);
    cr_expect_str_eq(rig_patch(rig, "v1", "Event", "default", "small", "", API__PATCH__TYPE__MERGE,
                               "{\"message\": \"more\"}"),
                     "events \"small\" is forbidden: namespace default exceeds its share of the "
                     "128 MiB for events; delete some, or wait until they expire");
    cr_expect_str_eq(rig_delete(rig, "v1", "Event", "default", "small"), "DELETED");
    // kube-system has no share, and leaves nothing free.
    cr_expect_eq(fill_with_events(rig, "kube-system", 70), 70);
    cr_expect_eq(fill_with_events(rig, "kube-public", 70), 2);
    rig_run(rig, 70 * 1000);
    cr_expect_str_eq(rig_create(rig, small), "CREATED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
