#include "actors/kubelet/pod/plan/pod_resources.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/values/quantity.h"
#include "runtime/format/number.h"

enum { SHARES_MIN = 2, SHARES_PER_CPU = 1024, QUOTA_MIN_US = 1000 }; // the kernel's least

int64_t cpu_shares_of(int64_t cpu_milli) {
    int64_t shares = number_product(cpu_milli, SHARES_PER_CPU) / 1000;
    return shares < SHARES_MIN ? SHARES_MIN : shares;
}

int64_t cpu_quota_us_of(int64_t cpu_milli) {
    int64_t quota_us = number_product(cpu_milli, CFS_PERIOD_US) / 1000;
    if (cpu_milli <= 0) return 0;
    return quota_us < QUOTA_MIN_US ? QUOTA_MIN_US : quota_us;
}

typedef struct {
    const Core__PodSpec *spec;
    const char *resource;
    bool of_limits, in_milli;
} pod_resources_amount_t;

// A request that is not set is the limit.
static int64_t amount_of(const pod_resources_amount_t *a, const Core__Container *c) {
    int64_t limit = container_amount(c, true, a->resource, a->in_milli, 0);
    return a->of_limits ? limit : container_amount(c, false, a->resource, a->in_milli, limit);
}

static int64_t overhead_of(const pod_resources_amount_t *a) {
    quantity_t q;
    const char *text = quantity_entry_find(a->spec->overhead, a->spec->n_overhead, a->resource);
    if (!text || quantity_parse(text, &q)) return 0;
    return a->in_milli ? quantity_milli(q) : quantity_value(q);
}

static int64_t containers_amount(const pod_resources_amount_t *a) {
    int64_t running = 0, sidecars = 0, starting = 0;
    for (size_t i = 0; i < a->spec->n_containers; i++)
        running = number_sum(running, amount_of(a, a->spec->containers[i]));
    for (size_t i = 0; i < a->spec->n_initcontainers; i++) {
        const Core__Container *c = a->spec->initcontainers[i];
        int64_t step = number_sum(sidecars, amount_of(a, c));
        if (container_is_sidecar(c)) sidecars = step;
        if (step > starting) starting = step;
    }
    running = number_sum(running, sidecars);
    return running > starting ? running : starting;
}

// 0: a container is without one.
static int64_t pod_limit(const Core__Pod *pod, const char *resource, bool in_milli) {
    const Core__PodSpec *spec = pod->spec;
    const pod_resources_amount_t a = {spec, resource, true, in_milli};
    int64_t own = resources_amount(pod_level_enforced(pod), true, resource, in_milli, 0);
    if (own > 0) return number_sum(own, overhead_of(&a));
    for (size_t i = 0; i < spec->n_containers; i++)
        if (amount_of(&a, spec->containers[i]) <= 0) return 0;
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        if (amount_of(&a, spec->initcontainers[i]) <= 0) return 0;
    return number_sum(containers_amount(&a), overhead_of(&a));
}

// Returns the request without overhead.
static int64_t pod_request(const Core__Pod *pod, const pod_resources_amount_t *a) {
    return resources_amount(pod_level_enforced(pod), false, a->resource, a->in_milli,
                            containers_amount(a));
}

cgroup_limits_t pod_cgroup_limits(const Core__Pod *pod) {
    const pod_resources_amount_t cpu = {pod->spec, "cpu", false, true};
    int64_t cpu_request = number_sum(pod_request(pod, &cpu), overhead_of(&cpu));
    return (cgroup_limits_t){.cpu_shares = cpu_shares_of(cpu_request),
                             .cpu_quota_us = cpu_quota_us_of(pod_limit(pod, "cpu", true)),
                             .memory_bytes = pod_limit(pod, "memory", false)};
}

int64_t pod_memory_share(const Core__Pod *pod) {
    const pod_resources_amount_t memory = {pod->spec, "memory", false, false};
    int64_t containers = (int64_t)(pod->spec->n_containers + pod->spec->n_initcontainers);
    if (!containers || !pod_level_enforced(pod)) return 0;
    int64_t rest = pod_request(pod, &memory) - containers_amount(&memory);
    return rest > 0 ? rest / containers : 0;
}

bool cgroup_limits_equal(const cgroup_limits_t *a, const cgroup_limits_t *b) {
    return a->cpu_shares == b->cpu_shares && a->cpu_quota_us == b->cpu_quota_us &&
           a->memory_bytes == b->memory_bytes;
}
