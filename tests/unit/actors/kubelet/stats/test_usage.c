// What containers use, from two looks at their counters.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/stats/usage.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"

enum { SECOND_NS = 1000 * 1000 * 1000, MEBI = 1 << 20 };

typedef struct {
    const char *id, *pod, *name;
    int64_t at_s, cpu_ms, memory_mib; // cpu_ms -1: unknown
} usage_row_t;

static Cri__UInt64Value *number(arena_t *arena, int64_t value) {
    Cri__UInt64Value *n = MSG_NEW(arena, Cri__UInt64Value, cri__uint64_value__descriptor);
    n->value = (uint64_t)value;
    return n;
}

static Cri__ContainerAttributes__LabelsEntry *label(arena_t *arena, const char *key,
                                                    const char *value) {
    Cri__ContainerAttributes__LabelsEntry *one =
        MSG_NEW(arena, Cri__ContainerAttributes__LabelsEntry,
                cri__container_attributes__labels_entry__descriptor);
    one->key = key;
    one->value = value;
    return one;
}

static Cri__ContainerStats *stats(arena_t *arena, const usage_row_t *row) {
    Cri__ContainerStats *s = MSG_NEW(arena, Cri__ContainerStats, cri__container_stats__descriptor);
    s->attributes = MSG_NEW(arena, Cri__ContainerAttributes, cri__container_attributes__descriptor);
    s->attributes->id = row->id;
    s->attributes->metadata =
        MSG_NEW(arena, Cri__ContainerMetadata, cri__container_metadata__descriptor);
    s->attributes->metadata->name = row->name;
    s->attributes->labels = ARENA_ARRAY(arena, Cri__ContainerAttributes__LabelsEntry *, 2);
    s->attributes->labels[0] = label(arena, LABEL_POD_NAMESPACE, "default");
    s->attributes->labels[1] = label(arena, LABEL_POD_NAME, row->pod);
    s->attributes->n_labels = 2;
    s->cpu = MSG_NEW(arena, Cri__CpuUsage, cri__cpu_usage__descriptor);
    s->cpu->timestamp = row->at_s * SECOND_NS;
    if (row->cpu_ms >= 0)
        s->cpu->usage_core_nano_seconds = number(arena, row->cpu_ms * 1000 * 1000);
    s->memory = MSG_NEW(arena, Cri__MemoryUsage, cri__memory_usage__descriptor);
    s->memory->working_set_bytes = number(arena, row->memory_mib * MEBI);
    return s;
}

static usage_look_t look(arena_t *arena, const usage_row_t *rows, size_t len,
                         machine_use_t machine) {
    Cri__ListContainerStatsResponse *all = MSG_NEW(arena, Cri__ListContainerStatsResponse,
                                                   cri__list_container_stats_response__descriptor);
    all->stats = ARENA_ARRAY(arena, Cri__ContainerStats *, len);
    for (size_t i = 0; i < len; i++) all->stats[all->n_stats++] = stats(arena, &rows[i]);
    return (usage_look_t){all, machine};
}

static const char *printed(arena_t *arena, const Usage__NodeUsage *use) {
    text_t out = {.arena = arena};
    text_addf(&out, "%s %lldms cpu=%lldm memory=%lldMi\n", use->node, (long long)use->window_ms,
              (long long)use->used->cpu_nanocores / 1000000,
              (long long)use->used->memory_bytes >> 20);
    for (size_t i = 0; i < use->n_containers; i++) {
        const Usage__ContainerUsage *c = use->containers[i];
        text_addf(&out, "%s/%s/%s cpu=%lldm memory=%lldMi\n", c->namespace_, c->pod, c->name,
                  (long long)c->used->cpu_nanocores / 1000000,
                  (long long)c->used->memory_bytes >> 20);
    }
    return text_str(&out);
}

Test(usage, counts_what_was_used_between_two_looks)
{
    static const usage_row_t before[] = {
        {"1", "web", "b", 10, 1000, 5}, {"2", "web", "a", 10, 0, 5},
        {"3", "gone", "a", 10, 0, 5},   {"5", "odd", "a", 10, -1, 5},
        {"6", "reset", "a", 10, 99, 5},
    };
    static const usage_row_t after[] = {
        {"1", "web", "b", 12, 2500, 7}, {"2", "web", "a", 12, 20, 6},  {"4", "new", "a", 12, 9, 5},
        {"5", "odd", "a", 12, -1, 5},   {"6", "reset", "a", 12, 1, 5},
    };
    arena_t arena = {0};
    usage_look_t first = look(&arena, before, LENGTH_OF(before),
                              (machine_use_t){10000, 5ll * SECOND_NS, 100ll * MEBI});
    usage_look_t second = look(&arena, after, LENGTH_OF(after),
                               (machine_use_t){12000, 8ll * SECOND_NS, 120ll * MEBI});
    cr_expect_str_eq(printed(&arena, usage_between(&arena, "n1", &first, &second)),
                     "n1 2000ms cpu=1500m memory=120Mi\n"
                     "default/reset/a cpu=0m memory=5Mi\n"
                     "default/web/a cpu=10m memory=6Mi\n"
                     "default/web/b cpu=750m memory=7Mi\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(usage, a_simulated_machine_uses_what_its_containers_use)
{
    static const usage_row_t before[] = {{"1", "web", "a", 10, 0, 5}, {"2", "web", "b", 10, 0, 5}};
    static const usage_row_t after[] = {{"1", "web", "a", 11, 100, 5},
                                        {"2", "web", "b", 11, 50, 5}};
    arena_t arena = {0};
    usage_look_t first = look(&arena, before, LENGTH_OF(before), (machine_use_t){.wall_ms = 10000});
    usage_look_t second = look(&arena, after, LENGTH_OF(after), (machine_use_t){.wall_ms = 11000});
    cr_expect(has_prefix(printed(&arena, usage_between(&arena, "n1", &first, &second)),
                         "n1 1000ms cpu=150m memory=10Mi\n"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
