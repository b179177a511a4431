// A container's cpu and memory as numbers, as text, and as resources of the API.
#include "actors/kubelet/pod/plan/container_size.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

static const Core__Container *container(arena_t *arena, const char *fields) {
    const char *text = arena_printf(arena,
                                    "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: "
                                    "{containers: [{name: c, image: i, %s}]}}",
                                    fields);
    return ((const Core__Pod *)valid_object(arena, text))->spec->containers[0];
}

static const char *json_of(arena_t *arena, const Core__ResourceRequirements *r) {
    text_t out = {.arena = arena};
    json_write_msg(&r->base, &out);
    return text_str(&out);
}

Test(container_size, is_written_down_and_read_again)
{
    static const struct {
        const char *resources, *text;
    } rows[] = {
        {"resources: {}", "cpu=-1/-1 memory=-1/-1"},
        {"resources: {requests: {cpu: 1500u, memory: 1Ki}}", "cpu=2/-1 memory=1024/-1"},
        {"resources: {limits: {cpu: '2', memory: 1M}}", "cpu=2000/2000 memory=1000000/1000000"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        container_size_t size = container_size(container(&arena, rows[i].resources)->resources);
        container_size_t again;
        cr_expect_str_eq(container_size_print(&arena, &size), rows[i].text);
        cr_expect(container_size_parse(rows[i].text, &again));
        cr_expect(container_size_equal(&size, &again), "%s", rows[i].text);
        cr_expect(!container_size_parse("", &again));
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(container_size, takes_the_place_of_cpu_and_memory_in_the_spec)
{
    static const struct {
        const char *size, *want;
    } rows[] = {
        {"cpu=100/100 memory=67108864/-1",
         "{\"limits\":{\"cpu\":\"100m\",\"example.com/gpu\":\"1\"},\"requests\":{\"cpu\":\"100m\","
         "\"example.com/gpu\":\"1\",\"memory\":\"64Mi\"}}"},
        {"cpu=50/2000 memory=1048576/3145728",
         "{\"limits\":{\"cpu\":\"2\",\"example.com/gpu\":\"1\",\"memory\":\"3Mi\"},\"requests\":{"
         "\"cpu\":\"50m\",\"example.com/gpu\":\"1\",\"memory\":\"1Mi\"}}"},
        {"cpu=-1/-1 memory=-1/-1",
         "{\"limits\":{\"example.com/gpu\":\"1\"},\"requests\":{\"example.com/gpu\":\"1\"}}"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const Core__Container *c =
            container(&arena, "resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: "
                              "100m, example.com/gpu: 1}}");
        container_size_t size;
        cr_assert(container_size_parse(rows[i].size, &size));
        cr_expect_str_eq(json_of(&arena, container_size_write(&arena, &size, c->resources)),
                         rows[i].want);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(container_size, may_need_a_restart)
{
    arena_t arena = {0};
    const Core__Container *c =
        container(&arena,
                  "resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: "
                  "memory, restartPolicy: RestartContainer}]");
    container_size_t small = {100, 100, 1024, 1024}, faster = {200, 200, 1024, 1024},
                     larger = {100, 100, 2048, 1024};
    cr_expect(!container_size_needs_restart(c, &small, &small));
    cr_expect(!container_size_needs_restart(c, &small, &faster));
    cr_expect(container_size_needs_restart(c, &small, &larger));
    cr_expect(!container_size_needs_restart(container(&arena, "stdin: true"), &small, &larger));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
