#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/fill.h"

#define ANNOTATION_STATIC "kubernetes.io/config.hash"

static bool is_huge_pages(const char *resource) { return has_prefix(resource, "hugepages-"); }

bool pod_level_supports(const char *resource) {
    return streq(resource, "cpu") || streq(resource, "memory") || is_huge_pages(resource);
}

bool pod_level_is_set(const Core__PodSpec *spec) {
    const Core__ResourceRequirements *r = spec->resources;
    for (size_t i = 0; r && i < r->n_requests; i++)
        if (pod_level_supports(or_empty(r->requests[i]->key))) return true;
    for (size_t i = 0; r && i < r->n_limits; i++)
        if (pod_level_supports(or_empty(r->limits[i]->key))) return true;
    return false;
}

// ---- defaults -----------------------------------------------------------------------------------
static void add_if_missing(quantities_t *to, const quantities_item_t *amount) {
    if (!quantities_find(to, amount->name))
        quantities_add(to, amount->name, amount->q, amount->like);
}

Core__ResourceRequirements *pod_level_defaulted(arena_t *arena, const Core__PodSpec *spec) {
    Core__ResourceRequirements *r = spec->resources;
    if (!r || (!r->n_requests && !r->n_limits)) return r;
    quantities_t requests = quantities_read(arena, r->requests, r->n_requests);
    quantities_t limits = quantities_read(arena, r->limits, r->n_limits);
    quantities_t total = pod_containers_total(arena, spec, true);
    for (size_t i = 0; i < total.len; i++)
        if (is_huge_pages(total.at[i].name) && !quantities_find(&requests, total.at[i].name))
            add_if_missing(&limits, &total.at[i]);
    // A pod with limits requests what its containers request, or else its limit.
    total = pod_containers_total(arena, spec, false);
    for (size_t i = 0; limits.len && i < total.len; i++)
        if (pod_level_supports(total.at[i].name) && !is_huge_pages(total.at[i].name))
            add_if_missing(&requests, &total.at[i]);
    for (size_t i = 0; i < limits.len; i++)
        if (pod_level_supports(limits.at[i].name)) add_if_missing(&requests, &limits.at[i]);
    r = arena_dup(arena, r, sizeof *r);
    if (requests.len > r->n_requests) {
        r->requests =
            quantities_write(&requests, &core__resource_requirements__requests_entry__descriptor);
        r->n_requests = requests.len;
    }
    if (limits.len > r->n_limits) {
        r->limits =
            quantities_write(&limits, &core__resource_requirements__limits_entry__descriptor);
        r->n_limits = limits.len;
    }
    return r;
}

// ---- pods of earlier releases -------------------------------------------------------------------
const char *pod_running_qos_class(const Core__Pod *pod) {
    if (pod->status && !is_empty(pod->status->qosclass)) return pod->status->qosclass;
    return object_annotation(&pod->base, ANNOTATION_STATIC) ? pod_containers_qos_class(pod->spec)
                                                            : pod_qos_class(pod->spec);
}

const Core__ResourceRequirements *pod_level_enforced(const Core__Pod *pod) {
    if (!pod_level_is_set(pod->spec)) return NULL;
    const char *class = pod->status ? pod->status->qosclass : NULL;
    return is_empty(class) || streq(class, pod_qos_class(pod->spec)) ? pod->spec->resources : NULL;
}
