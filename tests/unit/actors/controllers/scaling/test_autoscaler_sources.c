// The paths at which an autoscaler asks for metrics, and the answers that it reads.
#include "actors/controllers/scaling/autoscaler_sources.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

Test(autoscaler_sources, a_metric_has_a_path_in_the_namespace_of_its_autoscaler)
{
    static const char *const rows[][2] = {
        {"type=External; external.metric.name=queue; external.metric.selector.matchLabels[a]=b",
         "/namespaces/n/queue?labelSelector=a%3Db"},
        {"type=Pods; pods.metric.name=load; pods.metric.selector.matchLabels[a]=b",
         "/namespaces/n/pods/*/load?labelSelector=app%3Dweb&metricLabelSelector=a%3Db"},
        {"type=Object; object.metric.name=hits; object.describedObject.kind=Ingress; "
         "object.describedObject.apiVersion=networking.k8s.io/v1; object.describedObject.name=site",
         "/namespaces/n/ingresses.networking.k8s.io/site/hits"},
        {"type=Object; object.metric.name=hits; object.describedObject.kind=Namespace; "
         "object.describedObject.name=other",
         "/namespaces/n/metrics/hits"},
        {"type=External; external.metric.name=a?b c", "/namespaces/n/a%3Fb%20c"},
        {"type=External; external.metric.name=QueueLength", "/namespaces/n/queuelength"},
        {"type=External; external.metric.name=..", ""},
        {"type=External; external.metric.name=queue; external.metric.selector.matchLabels[a]=b,c",
         ""},
        {"type=Pods; pods.metric.name=load; pods.metric.selector.matchExpressions[0].key=a; "
         "pods.metric.selector.matchExpressions[0].operator=in",
         ""},
        {"type=External; external.metric.name=../other/queue", ""},
        {"type=Object; object.metric.name=hits; object.describedObject.kind=None", ""},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const metric_source_t source =
            metric_source_of(&arena, &scheme_compiled, "n", "app=web",
                             build(&arena, &autoscaling_v2__metric_spec__descriptor, rows[i][0]));
        cr_expect_str_eq(or_empty(source.path), rows[i][1]);
        cr_expect_eq(source.failure != NULL, !*rows[i][1], "row %zu", i);
    }
}

Test(autoscaler_sources, an_answer_has_values_or_a_reason)
{
    static const char *const useless[] = {
        "", "[]", "{}", "{\"items\":[]}", "{\"items\":[1]}", "{\"items\":[{\"value\":\"many\"}]}"};
    CLEANUP(arena_done) arena_t arena = {0};
    metric_values_t values = metric_values_parse(
        &arena, &arena, 200,
        bytes_of_str("{\"items\":[{\"describedObject\":{\"name\":\"b\"},\"value\":\"1500m\"},"
                     "{\"describedObject\":{\"name\":\"a\"},\"value\":2}]}"));
    cr_assert_eq(values.len, 2);
    cr_expect_eq(metric_values_find(&values, "a")->milli, 2000);
    cr_expect_eq(metric_values_find(&values, "b")->milli, 1500);
    cr_expect_null(metric_values_find(&values, "c"));
    for (size_t i = 0; i < LENGTH_OF(useless); i++)
        cr_expect_not_null(
            metric_values_parse(&arena, &arena, 200, bytes_of_str(useless[i])).failure, "%zu", i);
    values =
        metric_values_parse(&arena, &arena, 404, bytes_of_str("{\"message\":\"no such queue\"}"));
    cr_expect_str_eq(values.failure, "the server answers with code 404: no such queue");
}
