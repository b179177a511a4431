#include "actors/kubelet/stats/usage.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum { NS_PER_S = 1000 * 1000 * 1000, NS_PER_MS = 1000 * 1000 };

// ---- the machine --------------------------------------------------------------------------------
static int64_t machine_cpu_ns(void) {
    char text[256];
    fs_read_start("/proc/stat", text, sizeof text);
    unsigned long long user = 0, nice = 0, system = 0, idle, waits, irq = 0, soft = 0, stolen;
    int found = sscanf(text, "cpu %llu %llu %llu %llu %llu %llu %llu %llu", &user, &nice, &system,
                       &idle, &waits, &irq, &soft, &stolen);
    return found < 7
               ? 0
               : (int64_t)(user + nice + system + irq + soft) * (NS_PER_S / sysconf(_SC_CLK_TCK));
}

// What programs could not get back from the caches, as `free` tells it.
static int64_t machine_memory_bytes(void) {
    return (fs_number_after("/proc/meminfo", "MemTotal:") -
            fs_number_after("/proc/meminfo", "MemAvailable:")) *
           1024;
}

machine_use_t machine_use(int64_t wall_ms) {
    return (machine_use_t){wall_ms, machine_cpu_ns(), machine_memory_bytes()};
}

// ---- containers ---------------------------------------------------------------------------------
static const Cri__ContainerStats *find(const Cri__ListContainerStatsResponse *all, const char *id) {
    for (size_t i = 0; i < all->n_stats; i++)
        if (all->stats[i]->attributes && streq(all->stats[i]->attributes->id, id))
            return all->stats[i];
    return NULL;
}

static int64_t cpu_total(const Cri__ContainerStats *s) {
    return s->cpu && s->cpu->usage_core_nano_seconds
               ? (int64_t)s->cpu->usage_core_nano_seconds->value
               : -1;
}

static int64_t rate(int64_t used_ns, int64_t window_ns) {
    return used_ns > 0 && window_ns > 0 ? (int64_t)((double)used_ns * NS_PER_S / (double)window_ns)
                                        : 0;
}

static const char *label_of(const Cri__ContainerAttributes *of, const char *key) {
    for (size_t i = 0; i < of->n_labels; i++)
        if (streq(of->labels[i]->key, key)) return of->labels[i]->value;
    return "";
}

static Usage__Amounts *amounts(arena_t *arena, int64_t cpu_nanocores, int64_t memory_bytes) {
    Usage__Amounts *a = MSG_NEW(arena, Usage__Amounts, usage__amounts__descriptor);
    a->cpu_nanocores = cpu_nanocores;
    a->memory_bytes = memory_bytes;
    return a;
}

// Returns NULL if the container does not run, did not at the first poll, or has no cgroup.
static Usage__ContainerUsage *container_usage(arena_t *arena, const Cri__ContainerStats *was,
                                              const Cri__ContainerStats *is) {
    const Cri__ContainerAttributes *of = is->attributes;
    if (!was || cpu_total(was) < 0 || cpu_total(is) < 0 || !is->memory || !of->metadata)
        return NULL;
    int64_t memory =
        is->memory->working_set_bytes ? (int64_t)is->memory->working_set_bytes->value : 0;
    if (!memory && !cpu_total(is)) return NULL;
    Usage__ContainerUsage *use =
        MSG_NEW(arena, Usage__ContainerUsage, usage__container_usage__descriptor);
    use->namespace_ = label_of(of, LABEL_POD_NAMESPACE);
    use->pod = label_of(of, LABEL_POD_NAME);
    use->pod_uid = label_of(of, LABEL_POD_UID);
    use->name = of->metadata->name;
    use->used =
        amounts(arena,
                rate(cpu_total(is) - cpu_total(was), is->cpu->timestamp - was->cpu->timestamp),
                memory);
    return use;
}

static int by_pod(const void *a, const void *b) {
    const Usage__ContainerUsage *x = *(Usage__ContainerUsage *const *)a,
                                *y = *(Usage__ContainerUsage *const *)b;
    int order = strcmp(x->namespace_, y->namespace_);
    if (!order) order = strcmp(x->pod, y->pod);
    if (!order) order = strcmp(x->pod_uid, y->pod_uid);
    return order ? order : strcmp(x->name, y->name);
}

Usage__NodeUsage *usage_between(arena_t *arena, const char *node, const usage_look_t *before,
                                const usage_look_t *after) {
    Usage__NodeUsage *use = MSG_NEW(arena, Usage__NodeUsage, usage__node_usage__descriptor);
    const machine_use_t *was = &before->machine, *is = &after->machine;
    use->node = node;
    use->wall_ms = is->wall_ms;
    use->window_ms = is->wall_ms - was->wall_ms;
    use->containers = ARENA_ARRAY(arena, Usage__ContainerUsage *, after->containers->n_stats + 1);
    int64_t cpu = 0, memory = 0;
    for (size_t i = 0; i < after->containers->n_stats; i++) {
        const Cri__ContainerStats *now = after->containers->stats[i];
        const Cri__ContainerStats *old =
            now->attributes ? find(before->containers, now->attributes->id) : NULL;
        Usage__ContainerUsage *one = old ? container_usage(arena, old, now) : NULL;
        if (!one) continue;
        use->containers[use->n_containers++] = one;
        cpu += one->used->cpu_nanocores;
        memory += one->used->memory_bytes;
    }
    qsort(use->containers, use->n_containers, sizeof *use->containers, by_pod);
    bool knows_machine = is->memory_bytes > 0;
    use->used =
        amounts(arena,
                knows_machine ? rate(is->cpu_ns - was->cpu_ns, use->window_ms * NS_PER_MS) : cpu,
                knows_machine ? is->memory_bytes : memory);
    return use;
}
