#include "actors/kubelet/pod/plan/container_size.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/fill.h"

static int64_t amount_of(const void *entries, size_t len, const char *resource, bool in_milli) {
    const char *text = quantity_entry_find(entries, len, resource);
    quantity_t q;
    if (!text || quantity_parse(text, &q)) return SIZE_UNSET;
    return in_milli ? quantity_milli(q) : quantity_value(q);
}

container_size_t container_size(const Core__ResourceRequirements *r) {
    if (!r) return (container_size_t){SIZE_UNSET, SIZE_UNSET, SIZE_UNSET, SIZE_UNSET};
    return (container_size_t){
        .cpu_request = amount_of(r->requests, r->n_requests, "cpu", true),
        .cpu_limit = amount_of(r->limits, r->n_limits, "cpu", true),
        .memory_request = amount_of(r->requests, r->n_requests, "memory", false),
        .memory_limit = amount_of(r->limits, r->n_limits, "memory", false),
    };
}

container_size_t container_size_within(container_size_t size,
                                       const Core__ResourceRequirements *of_pod) {
    container_size_t pod = container_size(of_pod);
    if (size.cpu_limit <= 0 && pod.cpu_limit > 0) size.cpu_limit = pod.cpu_limit;
    if (size.memory_limit <= 0 && pod.memory_limit > 0) size.memory_limit = pod.memory_limit;
    return size;
}

static bool same_cpu(const container_size_t *a, const container_size_t *b) {
    return a->cpu_request == b->cpu_request && a->cpu_limit == b->cpu_limit;
}

static bool same_memory(const container_size_t *a, const container_size_t *b) {
    return a->memory_request == b->memory_request && a->memory_limit == b->memory_limit;
}

bool container_size_equal(const container_size_t *a, const container_size_t *b) {
    return same_cpu(a, b) && same_memory(a, b);
}

static int64_t larger(int64_t a, int64_t b) { return a > b ? a : b; }
static int64_t larger_limit(int64_t a, int64_t b) {
    return a == SIZE_UNSET || b == SIZE_UNSET ? SIZE_UNSET : larger(a, b);
}

container_size_t container_size_max(const container_size_t *a, const container_size_t *b) {
    return (container_size_t){larger(a->cpu_request, b->cpu_request),
                              larger_limit(a->cpu_limit, b->cpu_limit),
                              larger(a->memory_request, b->memory_request),
                              larger_limit(a->memory_limit, b->memory_limit)};
}

const char *container_size_print(arena_t *arena, const container_size_t *s) {
    return arena_printf(arena, "cpu=%lld/%lld memory=%lld/%lld", (long long)s->cpu_request,
                        (long long)s->cpu_limit, (long long)s->memory_request,
                        (long long)s->memory_limit);
}

bool container_size_parse(const char *text, container_size_t *ret_size) {
    long long cpu_request, cpu_limit, memory_request, memory_limit;
    if (sscanf(text, "cpu=%lld/%lld memory=%lld/%lld", &cpu_request, &cpu_limit, &memory_request,
               &memory_limit) != 4)
        return false;
    *ret_size = (container_size_t){cpu_request, cpu_limit, memory_request, memory_limit};
    return true;
}

// ---- as resources of the API --------------------------------------------------------------------
static void set_amount(quantities_t *all, const char *name, int64_t amount, int64_t unit_nano) {
    const quantities_item_t *found = quantities_find(all, name);
    quantity_t q = {.nano = (__int128)amount * unit_nano};
    if (found && amount == SIZE_UNSET) {
        size_t at = (size_t)(found - all->at);
        memmove(&all->at[at], &all->at[at + 1], (--all->len - at) * sizeof *all->at);
    } else if (found) {
        all->at[found - all->at].q = q;
    } else if (amount != SIZE_UNSET) {
        quantities_add(all, name, q, streq(name, "memory") ? "1Mi" : "1");
    }
}

static void set_amounts(quantities_t *all, int64_t cpu, int64_t memory) {
    enum { MILLI_NANO = 1000 * 1000, ONE_NANO = 1000 * MILLI_NANO };
    set_amount(all, "cpu", cpu, MILLI_NANO);
    set_amount(all, "memory", memory, ONE_NANO);
}

Core__ResourceRequirements *container_size_write(arena_t *arena, const container_size_t *size,
                                                 const Core__ResourceRequirements *spec) {
    Core__ResourceRequirements *r =
        MSG_NEW(arena, Core__ResourceRequirements, core__resource_requirements__descriptor);
    if (spec) *r = *spec;
    quantities_t requests = quantities_read(arena, r->requests, r->n_requests);
    quantities_t limits = quantities_read(arena, r->limits, r->n_limits);
    set_amounts(&requests, size->cpu_request, size->memory_request);
    set_amounts(&limits, size->cpu_limit, size->memory_limit);
    r->requests =
        quantities_write(&requests, &core__resource_requirements__requests_entry__descriptor);
    r->n_requests = requests.len;
    r->limits = quantities_write(&limits, &core__resource_requirements__limits_entry__descriptor);
    r->n_limits = limits.len;
    return r;
}

// ---- restarts -----------------------------------------------------------------------------------
static bool restarts_for(const Core__Container *c, const char *resource) {
    for (size_t i = 0; i < c->n_resizepolicy; i++)
        if (streq(or_empty(c->resizepolicy[i]->resourcename), resource))
            return streq(or_empty(c->resizepolicy[i]->restartpolicy), "RestartContainer");
    return false;
}

bool container_size_needs_restart(const Core__Container *c, const container_size_t *from,
                                  const container_size_t *to) {
    return (!same_cpu(from, to) && restarts_for(c, "cpu")) ||
           (!same_memory(from, to) && restarts_for(c, "memory"));
}
