// pod_resize, pod_sizes - what a resize may change, and how much a pod takes meanwhile.
#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/helpers/quantities.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"
#include <criterion/criterion.h>

static const char pod[] =
    "apiVersion: v1\n"
    "kind: Pod\n"
    "metadata: {name: p, labels: {a: b}}\n"
    "spec:\n"
    "  initContainers:\n"
    "  - {name: setup, image: i, resources: {requests: {cpu: 100m}}}\n"
    "  - {name: side, image: i, restartPolicy: Always, resources: {requests: {cpu: 100m}}}\n"
    "  containers:\n"
    "  - name: c\n"
    "    image: i\n"
    "    resources:\n"
    "      requests: {cpu: 100m, memory: 64Mi, ephemeral-storage: 1Gi}\n"
    "      limits: {cpu: 200m}\n"
    "  - {name: d, image: i}\n";
#define SPEC(body)        "{\"spec\":{" body "}}"
#define C(body)           SPEC("\"containers\":[{\"name\":\"c\"," body "}]")
#define INIT(name_, body) SPEC("\"initContainers\":[{\"name\":\"" name_ "\"," body "}]")
#define REQUESTS(body)    "\"resources\":{\"requests\":{" body "}}"
#define LIMITS(body)      "\"resources\":{\"limits\":{" body "}}"

Test(pod_resize, changes_cpu_and_memory_only)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {C(REQUESTS("\"cpu\":\"150m\",\"memory\":\"1Gi\"")), ""},
        {C(LIMITS("\"cpu\":\"150m\",\"memory\":\"1Gi\"")), ""},
        {SPEC("\"containers\":[{\"name\":\"d\"," REQUESTS("\"cpu\":\"1\"") "}]"), ""},
        {INIT("side", REQUESTS("\"cpu\":\"1\"")), ""},
        {C("\"image\":\"other\"," REQUESTS("\"cpu\":\"150m\"")), ""}, // the image stays
        {C(REQUESTS("\"cpu\":\"300m\"")),
         "spec.containers[0].resources.requests: Invalid value: \"300m\": must be less than or "
         "equal to cpu limit of 200m"},
        {C(REQUESTS("\"memory\":null")),
         "spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed"},
        {C("\"resources\":{\"limits\":null}"),
         "spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed"},
        {C(REQUESTS("\"ephemeral-storage\":\"2Gi\"")),
         "spec: Forbidden: only cpu and memory resources are mutable"},
        {C("\"resizePolicy\":[{\"resourceName\":\"cpu\",\"restartPolicy\":\"NotRequired\"}]"),
         "spec: Forbidden: only cpu and memory resources are mutable"},
        {INIT("setup", REQUESTS("\"cpu\":\"1\"")), ""},
        {INIT("side", REQUESTS("\"ephemeral-storage\":\"2Gi\"")),
         "spec.initContainers[1]: Forbidden: only cpu and memory resources for init or sidecar "
         "containers are mutable"},
        {SPEC("\"containers\":[{\"name\":\"e\",\"image\":\"i\"}]"),
         "spec.containers: Forbidden: containers may not be added or removed on resize"},
        {SPEC("\"$setElementOrder/containers\":[{\"name\":\"d\"},{\"name\":\"c\"}]"),
         "spec.containers[0].name: Forbidden: containers may not be renamed or reordered on "
         "resize\n"
         "spec.containers[1].name: Forbidden: containers may not be renamed or reordered on "
         "resize"},
    };
    valid_check_subresource(pod, "resize", rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(pod_resize, the_qos_class_stays)
{
    static const char best_effort[] = "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: "
                                      "{containers: [{name: c, image: i}]}}";
    static const char guaranteed[] =
        "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i, "
        "resources: {limits: {cpu: 100m, memory: 64Mi}}}]}}";
    static const valid_row_t of_best_effort[] = {
        {C(REQUESTS("\"cpu\":\"1\"")), "spec: Invalid value: \"BestEffort\": Pod QOS Class may not "
                                       "change as a result of resizing"},
    };
    static const valid_row_t of_guaranteed[] = {
        {C("\"resources\":{\"requests\":{\"cpu\":\"1\"},\"limits\":{\"cpu\":\"1\"}}"), ""},
        {C(LIMITS("\"cpu\":\"1\"")), "spec: Invalid value: \"Guaranteed\": Pod QOS Class may not "
                                     "change as a result of resizing"},
    };
    valid_check_subresource(best_effort, "resize", of_best_effort, LENGTH_OF(of_best_effort));
    valid_check_subresource(guaranteed, "resize", of_guaranteed, LENGTH_OF(of_guaranteed));
    ASSERT_NO_LEAKS();
}

Test(pod_resize, some_pods_cannot_be_resized)
{
#define POD(meta, spec)                                                                     \
    "{apiVersion: v1, kind: Pod, metadata: {name: p" meta "}, spec: {nodeName: node, " spec \
    "containers: [{name: c, image: i}]}}"
    static const valid_row_t is_static = {NULL, "<nil>: Forbidden: static pods cannot be resized"};
    static const valid_row_t windows = {NULL, "<nil>: Forbidden: windows pods cannot be resized"};
    valid_check_subresource(POD(", annotations: {kubernetes.io/config.mirror: x}", ""), "resize",
                            &is_static, 1);
    valid_check_subresource(POD("", "os: {name: windows}, "), "resize", &windows, 1);
#undef POD
    ASSERT_NO_LEAKS();
}

Test(pod_resize, the_resources_of_a_whole_pod_can_change)
{
    static const char whole[] =
        "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {resources: {requests: {cpu: 200m},"
        " limits: {cpu: 1}}, containers: [{name: c, image: i, resources: {limits: {cpu: 200m}}}]}}";
    static const valid_row_t rows[] = {
        {SPEC(LIMITS("\"cpu\":\"2\"")), ""},
        {SPEC("\"resources\":null"),
         "spec.resources: Forbidden: pod-level resources cannot be removed"},
        {SPEC("\"resources\":{\"limits\":null}"),
         "spec.resources.limits: Forbidden: pod-level resource limits cannot be removed"},
    };
    valid_check_subresource(whole, "resize", rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

// ---- how much a pod takes -----------------------------------------------------------------------
#define SIZED(wanted, granted, has, condition)                                                  \
    "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i, " \
    "resources: {requests: {cpu: " wanted "}}}]}, status: {conditions: [" condition             \
    "], containerStatuses: [{name: c, image: i, imageID: '', ready: true, restartCount: 0, "    \
    "allocatedResources: {cpu: " granted "}, resources: {requests: {cpu: " has "}}}]}}"

static const char *cpu_of(arena_t *arena, const char *text, bool *ret_is_resizing) {
    const Core__Pod *obj = (const Core__Pod *)valid_object(arena, text);
    const quantities_t all = pod_requests(arena, pod_spec_in_use(arena, obj));
    *ret_is_resizing = pod_is_resizing(obj);
    return quantities_text(arena, quantities_find(&all, "cpu"));
}

Test(pod_resize, a_pod_takes_the_larger_of_wanted_and_actual)
{
    static const struct {
        const char *pod, *cpu;
        bool is_resizing;
    } rows[] = {
        {SIZED("100m", "100m", "100m", ""), "100m", false},
        {SIZED("200m", "100m", "100m", ""), "200m", true},
        {SIZED("50m", "50m", "100m", ""), "100m", true},
        {SIZED("50m", "150m", "100m", ""), "150m", true},
        {SIZED("9", "100m", "100m", "{type: PodResizePending, status: 'True', reason: Deferred}"),
         "9", true},
        {SIZED("9", "100m", "100m", "{type: PodResizePending, status: 'True', reason: Infeasible}"),
         "100m", true},
        {"{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {resources: {requests: {cpu: 1}}, "
         "containers: [{name: c, image: i}]}, status: {allocatedResources: {cpu: 1}, resources: "
         "{requests: {cpu: 2}}}}",
         "2", true},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        bool is_resizing;
        cr_expect_str_eq(cpu_of(&arena, rows[i].pod, &is_resizing), rows[i].cpu, "row %zu", i);
        cr_expect_eq(is_resizing, rows[i].is_resizing, "row %zu", i);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_resize, a_quota_counts_again_when_a_size_may_have_changed)
{
    arena_t arena = {0};
#define OBJECT(text) ((Core__Pod *)valid_object(&arena, text))
    const Core__Pod *small = OBJECT(SIZED("1", "1", "1", ""));
    const Core__Pod *shrinks = OBJECT(SIZED("1", "1", "2", ""));
    Core__Pod *changed = OBJECT(SIZED("1", "1", "1", ""));
    cr_expect(!pod_is_resized(small, small));
    cr_expect(pod_is_resized(small, shrinks));
    cr_expect(pod_is_resized(shrinks, small));
    changed->metadata->generation = 2;
    cr_expect(pod_is_resized(small, changed));
    Meta__Time now = {.base.descriptor = &meta__time__descriptor};
    changed->metadata->deletiontimestamp = &now;
    cr_expect(!pod_is_resized(small, changed));
#undef OBJECT
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
