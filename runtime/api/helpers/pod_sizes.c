#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"

// The kubelet copies the amounts of the spec: without a resize all texts are the same.
static bool same_texts(const void *a, size_t a_len, const void *b, size_t b_len) {
    quantity_entry_t *const *x = a, *const *y = b;
    if (a_len != b_len) return false;
    for (size_t i = 0; i < a_len; i++)
        if (!streq(or_empty(x[i]->key), or_empty(y[i]->key)) || !x[i]->value || !y[i]->value ||
            !streq(or_empty(x[i]->value->string), or_empty(y[i]->value->string)))
            return false;
    return true;
}

// The resources of a container, or of a pod as a whole.
typedef struct {
    const Core__ResourceRequirements *wanted, *has; // `has` NULL: the node has not reported them
    const void *granted;                            // entries of allocatedResources
    size_t granted_len;
} pod_sizes_state_t;
#define STATE_OF(spec, status)                                                                 \
    ((pod_sizes_state_t){(spec)->resources, (status)->resources, (status)->allocatedresources, \
                         (status)->n_allocatedresources})

static bool is_resizing(pod_sizes_state_t s) {
    const Core__ResourceRequirements *wanted = s.wanted, *has = s.has;
    if (!has) return false;
    if (!wanted) return has->n_requests || has->n_limits;
    return !same_texts(wanted->requests, wanted->n_requests, has->requests, has->n_requests) ||
           !same_texts(wanted->limits, wanted->n_limits, has->limits, has->n_limits) ||
           !same_texts(wanted->requests, wanted->n_requests, s.granted, s.granted_len);
}

// Kubernetes' kubelet reports totals also for a pod without resources of its own.
static bool pod_level_is_resizing(const Core__PodSpec *spec, const Core__PodStatus *status) {
    return spec->resources && is_resizing(STATE_OF(spec, status));
}

static Core__ResourceRequirements *resources_in_use(arena_t *arena, pod_sizes_state_t s,
                                                    bool is_infeasible) {
    const Core__ResourceRequirements *wanted = is_infeasible ? NULL : s.wanted;
    Core__ResourceRequirements *r = arena_dup(arena, s.has, sizeof *r);
    quantities_t requests = quantities_read(arena, r->requests, r->n_requests);
    quantities_t limits = quantities_read(arena, r->limits, r->n_limits);
    quantities_t granted = quantities_read(arena, s.granted, s.granted_len);
    quantities_raise_all(&requests, &granted);
    if (wanted) {
        quantities_t more = quantities_read(arena, wanted->requests, wanted->n_requests);
        quantities_raise_all(&requests, &more);
        more = quantities_read(arena, wanted->limits, wanted->n_limits);
        quantities_raise_all(&limits, &more);
    }
    r->requests =
        quantities_write(&requests, &core__resource_requirements__requests_entry__descriptor);
    r->n_requests = requests.len;
    r->limits = quantities_write(&limits, &core__resource_requirements__limits_entry__descriptor);
    r->n_limits = limits.len;
    return r;
}

// The containers; a new list if one of them is being resized.
static Core__Container **containers_in_use(arena_t *arena, Core__Container **all, size_t len,
                                           Core__ContainerStatus *const *statuses,
                                           size_t statuses_len, bool is_infeasible) {
    Core__Container **out = all;
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerStatus *s = FIND_NAMED(statuses, statuses_len, or_empty(all[i]->name));
        if (!s || !is_resizing(STATE_OF(all[i], s))) continue;
        if (out == all) out = arena_dup(arena, all, len * sizeof *all);
        out[i] = arena_dup(arena, all[i], sizeof *all[i]);
        out[i]->resources = resources_in_use(arena, STATE_OF(all[i], s), is_infeasible);
    }
    return out;
}

const Core__PodSpec *pod_spec_in_use(arena_t *arena, const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    const Core__PodStatus *status = pod->status;
    if (!spec || !status) return spec;
    const Core__PodCondition *pending = pod_condition(pod, POD_RESIZE_PENDING);
    bool is_infeasible = pending && streq(or_empty(pending->reason), POD_RESIZE_INFEASIBLE);
    Core__Container **containers =
        containers_in_use(arena, spec->containers, spec->n_containers, status->containerstatuses,
                          status->n_containerstatuses, is_infeasible);
    Core__Container **init = containers_in_use(arena, spec->initcontainers, spec->n_initcontainers,
                                               status->initcontainerstatuses,
                                               status->n_initcontainerstatuses, is_infeasible);
    bool as_whole = pod_level_is_resizing(spec, status);
    if (containers == spec->containers && init == spec->initcontainers && !as_whole) return spec;
    Core__PodSpec *out = arena_dup(arena, spec, sizeof *spec);
    if (as_whole) out->resources = resources_in_use(arena, STATE_OF(spec, status), is_infeasible);
    out->containers = containers;
    out->initcontainers = init;
    return out;
}

static bool any_is_resizing(Core__Container *const *all, size_t len,
                            Core__ContainerStatus *const *statuses, size_t statuses_len) {
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerStatus *s = FIND_NAMED(statuses, statuses_len, or_empty(all[i]->name));
        if (s && is_resizing(STATE_OF(all[i], s))) return true;
    }
    return false;
}

bool pod_is_resizing(const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    const Core__PodStatus *s = pod->status;
    return spec && s &&
           (pod_level_is_resizing(spec, s) ||
            any_is_resizing(spec->containers, spec->n_containers, s->containerstatuses,
                            s->n_containerstatuses) ||
            any_is_resizing(spec->initcontainers, spec->n_initcontainers, s->initcontainerstatuses,
                            s->n_initcontainerstatuses));
}

bool pod_is_resized(const Core__Pod *was, const Core__Pod *is) {
    const Meta__ObjectMeta *before = object_meta_read(&was->base),
                           *now = object_meta_read(&is->base);
    // A deletion raises the generation, too.
    bool has_new_spec = before->generation != now->generation && !now->deletiontimestamp;
    return has_new_spec || pod_is_resizing(was) || pod_is_resizing(is);
}
