// Resources of a whole pod: defaults, class, totals, validation, and objects of earlier releases.
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/print/describe.h"
#include "support/leaks.h"
#include "support/valid.h"

#define SPEC(own, container) \
    "{resources: {" own "}, containers: [{name: c, image: i, resources: {" container "}}]}"
#define POD(spec) "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: ns}, spec: " spec "}"
#define DEPLOYMENT(spec)                                                             \
    "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {selector: " \
    "{matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: " spec "}}}"
#define TOO_SMALL SPEC("requests: {cpu: 1}", "requests: {cpu: 2}")
#define TOO_SMALL_TEXT                                                                      \
    "spec.resources.requests[cpu]: Invalid value: \"1\": must be greater than or equal to " \
    "aggregate container requests of 2"

static const char *list_text(quantities_t all) {
    text_t out = {.arena = all.arena};
    for (size_t i = 0; i < all.len; i++)
        text_addf(&out, "%s%s=%s", i ? " " : "", all.at[i].name,
                  quantities_text(all.arena, &all.at[i]));
    return text_str(&out);
}

Test(pod_level, decides_requests_limits_and_class)
{
    static const char *const rows[][4] = {
        {POD(SPEC("limits: {cpu: 1, memory: 1Gi}", "")), "cpu=1 memory=1Gi", "cpu=1 memory=1Gi",
         "Guaranteed"},
        {POD(SPEC("limits: {cpu: 1, memory: 1Gi}", "limits: {memory: 1Mi}")), "cpu=1 memory=1Mi",
         "cpu=1 memory=1Gi", "Burstable"},
        {POD(SPEC("requests: {cpu: 2}", "limits: {cpu: 1, memory: 1Mi}")), "cpu=2 memory=1Mi",
         "cpu=1 memory=1Mi", "Burstable"},
        {POD(SPEC("", "limits: {cpu: 1, memory: 1Mi}")), "cpu=1 memory=1Mi", "cpu=1 memory=1Mi",
         "Guaranteed"},
        {POD("{overhead: {cpu: 1}, resources: {limits: {cpu: 2}}, containers: [{name: c}]}"),
         "cpu=3", "cpu=3", "Burstable"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const Core__PodSpec *spec = ((Core__Pod *)valid_object(&arena, rows[i][0]))->spec;
        cr_expect_str_eq(list_text(pod_requests(&arena, spec)), rows[i][1]);
        cr_expect_str_eq(list_text(pod_limits(&arena, spec)), rows[i][2]);
        cr_expect_str_eq(pod_qos_class(spec), rows[i][3], "row %zu", i);
    }
    const Core__Pod *huge = (Core__Pod *)valid_object(
        &arena, POD(SPEC("requests: {cpu: 1}", "limits: {hugepages-2Mi: 4Mi, memory: 1Mi}")));
    const Core__ResourceRequirements *r = huge->spec->resources;
    cr_expect_str_eq(list_text(quantities_read(&arena, r->limits, r->n_limits)),
                     "hugepages-2Mi=4Mi");
    cr_expect_str_eq(list_text(quantities_read(&arena, r->requests, r->n_requests)),
                     "cpu=1 hugepages-2Mi=4Mi memory=1Mi");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_level, is_validated_in_pods_and_templates)
{
    static const char *const rows[][2] = {
        {POD(SPEC("limits: {cpu: 2}", "limits: {cpu: 2}")), ""},
        {POD(TOO_SMALL), TOO_SMALL_TEXT},
        {DEPLOYMENT(TOO_SMALL), "spec.template." TOO_SMALL_TEXT},
        {"{apiVersion: v1, kind: PodTemplate, metadata: {name: t}, template: {spec: " TOO_SMALL
         "}}",
         "template." TOO_SMALL_TEXT},
        {"{apiVersion: batch/v1, kind: CronJob, metadata: {name: j}, spec: {schedule: '@daily', "
         "jobTemplate: {spec: {template: {spec: {restartPolicy: Never, resources: {requests: "
         "{cpu: 1}}, containers: [{name: c, image: i, resources: {requests: {cpu: 2}}}]}}}}}}",
         "spec.jobTemplate.spec.template." TOO_SMALL_TEXT},
        {POD(SPEC("limits: {cpu: 1}", "requests: {cpu: 1}, limits: {cpu: 2}")),
         "spec.resources.containers[0][cpu].limits: Invalid value: \"2\": must be less than or "
         "equal to pod limits of 1"},
        {POD(SPEC("requests: {cpu: 2}, limits: {cpu: 1}", "")),
         "spec.resources.requests: Invalid value: \"2\": must be less than or equal to cpu limit "
         "of 1"},
        {POD(SPEC("limits: {ephemeral-storage: 1Gi}", "")),
         "spec.resources.limits[ephemeral-storage]: Unsupported value: \"ephemeral-storage\": "
         "supported values: \"cpu\", \"hugepages-\", \"memory\""},
        {POD(SPEC("claims: [{name: a}]", "")),
         "spec.resources.claims: Forbidden: claims may not be set for Resources at pod-level"},
        {POD("{os: {name: windows}, resources: {}, containers: [{name: c, image: i}]}"),
         "spec.resources: Forbidden: may not be set for a windows pod"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        valid_check_create(rows[i][0], &(valid_row_t){NULL, rows[i][1]}, 1);
    ASSERT_NO_LEAKS();
}

Test(pod_level, an_invalid_stored_object_stays_updatable)
{
    static const valid_row_t rows[] = {
        {"{\"spec\":{\"replicas\":3}}", ""},
        {"{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"j\"}]}}}}",
         ""},
        {"{\"spec\":{\"template\":{\"spec\":{\"resources\":{\"requests\":{\"memory\":\"1\"}}}}}}",
         "spec.template." TOO_SMALL_TEXT},
    };
    valid_check_update(DEPLOYMENT(TOO_SMALL), rows, LENGTH_OF(rows), false);
    valid_check_update(POD(TOO_SMALL), &(valid_row_t){NULL, ""}, 1, false);
    const valid_row_t breaks = {"{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":"
                                "\"c\",\"resources\":{\"requests\":{\"cpu\":\"2\"}}}]}}}}",
                                "spec.template." TOO_SMALL_TEXT};
    valid_check_update(DEPLOYMENT(SPEC("requests: {cpu: 1}", "")), &breaks, 1, false);
    ASSERT_NO_LEAKS();
}

Test(pod_level, an_update_adds_no_defaults_to_a_stored_pod)
{
    arena_t arena = {0};
    Core__Pod *old = (Core__Pod *)valid_object(&arena, POD(SPEC("limits: {cpu: 1}", "")));
    pod_kind.prepare_create(&arena, &old->base);
    old->metadata->resourceversion = "7";
    old->spec->resources->n_requests = 0;
    ProtobufCMessage *next = msg_dup(&arena, &old->base);
    field_errors_t errors = {.arena = &arena};
    pod_kind.defaults(&arena, next);
    pod_kind.prepare_update(&arena, next, &old->base);
    pod_kind.validate(next, &old->base, &errors);
    cr_expect_eq(errors.len, 0);
    cr_expect(msg_equal(next, &old->base));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_level, only_a_mirror_pod_may_take_the_class_of_its_containers_before_it_starts)
{
    for (int i = 0; i < 4; i++) {
        const bool is_mirror = i & 1, has_started = i & 2;
        CLEANUP(arena_done) arena_t arena = {0};
        Core__Pod *old =
            (Core__Pod *)valid_object(&arena, POD(SPEC("limits: {cpu: 1, memory: 1Gi}", "")));
        pod_kind.prepare_create(&arena, &old->base);
        old->metadata->resourceversion = "7";
        old->spec->nodename = "n";
        if (is_mirror)
            object_set_annotation(&arena, &old->base, "kubernetes.io/config.mirror", "a");
        if (has_started) old->status->starttime = time_new(&arena, 1000);
        Core__Pod *next = msg_dup(&arena, &old->base);
        next->status->qosclass = "BestEffort";
        field_errors_t errors = {.arena = &arena};
        pod_kind.validate_status(&next->base, &old->base, &errors);
        cr_expect_eq(errors.len, !is_mirror || has_started, "case %d", i);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_level, is_described)
{
    arena_t arena = {0};
    const ProtobufCMessage *pod = valid_object(&arena, POD(SPEC("limits: {cpu: 1}", "")));
    const ProtobufCMessage *node = valid_object(
        &arena, "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {capacity: {cpu: 4}}}");
    const describe_extra_t extra = {.pods = (const Core__Pod *[]){(const Core__Pod *)pod},
                                    .pods_len = 1};
    text_t out = {.arena = &arena};
    describe_print(&arena, &pod_kind, pod, NULL, 0, NULL, 0, &out);
    describe_print(&arena, kind_of(node), node, NULL, 0, &extra, 0, &out);
    cr_expect(strstr(out.at, "Resources:\n  Limits:\n    cpu:  1\n  Requests:\n    cpu:  1\n"),
              "%s", out.at);
    cr_expect(strstr(out.at, " 1 (25%) "), "%s", out.at);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
