// Pod specs, selectors and containers of objects of any kind.
#include "cli/troupectl/objects/workload.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"

static ProtobufCMessage *read(arena_t *a, const char *text) {
    manifests_t found;
    why_t why;
    err_t err = manifests_read(a, &scheme_compiled, "test", text, strlen(text), true, &found, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    return found.at[0].obj;
}

#define POD_SPEC "spec: {initContainers: [{name: i}], containers: [{name: a}, {name: b}]}"

Test(workload, finds_the_pod_spec_and_the_selector)
{
    static const char *const rows[][2] = {
        {"{kind: Pod, apiVersion: v1, " POD_SPEC "}", NULL},
        {"{kind: Deployment, apiVersion: apps/v1, spec: {selector: {matchLabels: {a: b}}, "
         "template: {" POD_SPEC "}}}",
         "a=b"},
        {"{kind: ReplicaSet, apiVersion: apps/v1, spec: {selector: {matchExpressions: [{key: a, "
         "operator: Exists}]}, template: {" POD_SPEC "}}}",
         "a"},
    };
    arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        ProtobufCMessage *obj = read(&a, rows[i][0]);
        const Core__PodSpec *spec = workload_pod_spec(obj);
        cr_assert(spec && spec->n_containers == 2);
        const char *selector = workload_selector(&a, obj);
        cr_assert_str_eq(or_empty(selector), or_empty(rows[i][1]));
    }
    ProtobufCMessage *service =
        read(&a, "{kind: Service, apiVersion: v1, spec: {selector: {a: b, c: d}}}");
    cr_assert_null(workload_pod_spec(service));
    cr_assert_str_eq(workload_selector(&a, service), "a=b,c=d");
    cr_assert_null(workload_pod_spec(read(&a, "{kind: ConfigMap, apiVersion: v1}")));
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(workload, the_default_container_is_the_annotated_or_the_first)
{
    static const char *const rows[][3] = {
        {"{kind: Pod, apiVersion: v1, " POD_SPEC "}", "a",
         "Defaulted container \"a\" out of: a, b, i (init)\n"},
        {"{kind: Pod, apiVersion: v1, metadata: {annotations: "
         "{kubectl.kubernetes.io/default-container: b}}, " POD_SPEC "}",
         "b", ""},
        {"{kind: Pod, apiVersion: v1, metadata: {annotations: "
         "{kubectl.kubernetes.io/default-container: x}}, " POD_SPEC "}",
         "a", "Defaulted container \"a\" out of: a, b, i (init)\n"},
        {"{kind: Pod, apiVersion: v1, spec: {containers: [{name: a}]}}", "a", ""},
    };
    arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *note;
        const Core__Pod *pod = (const Core__Pod *)read(&a, rows[i][0]);
        cr_expect_str_eq(pod_default_container(&a, pod, &note), rows[i][1]);
        cr_expect_str_eq(note, rows[i][2]);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

#define POD(metadata, phase, ready)                                                \
    "{kind: Pod, apiVersion: v1, metadata: {" metadata "}, status: {phase: " phase \
    ", conditions: [{type: Ready, status: '" ready "'}]}}"

Test(workload, the_best_pod_is_ready_and_not_being_deleted)
{
    static const char *const worst_first[] = {
        POD("", "Pending", "False"),
        POD("deletionTimestamp: '2026-01-01T00:00:00Z'", "Running", "True"),
        POD("", "Succeeded", "False"),
        POD("", "Running", "False"),
        POD("", "Running", "True"),
    };
    arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(worst_first); i++)
        for (size_t worse = 0; worse < i; worse++) {
            ProtobufCMessage *better = read(&a, worst_first[i]);
            ProtobufCMessage *pods[] = {better, read(&a, worst_first[worse]), better};
            cr_expect_eq(&workload_best_pod(pods, 2)->base, better, "%zu before %zu", i, worse);
            cr_expect_eq(&workload_best_pod(pods + 1, 2)->base, better, "%zu after %zu", i, worse);
        }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
