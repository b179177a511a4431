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

static bool is_resizing(const Core__Container *c, const Core__ContainerStatus *s) {
    const Core__ResourceRequirements *wanted = c->resources, *has = s->resources;
    if (!wanted) return has->n_requests || has->n_limits;
    return !same_texts(wanted->requests, wanted->n_requests, has->requests, has->n_requests) ||
           !same_texts(wanted->limits, wanted->n_limits, has->limits, has->n_limits) ||
           !same_texts(wanted->requests, wanted->n_requests, s->allocatedresources,
                       s->n_allocatedresources);
}

static Core__ResourceRequirements *resources_in_use(arena_t *arena, const Core__Container *c,
                                                    const Core__ContainerStatus *s,
                                                    bool is_infeasible) {
    const Core__ResourceRequirements *wanted = is_infeasible ? NULL : c->resources;
    Core__ResourceRequirements *r = arena_dup(arena, s->resources, sizeof *r);
    quantities_t requests = quantities_read(arena, r->requests, r->n_requests);
    quantities_t limits = quantities_read(arena, r->limits, r->n_limits);
    quantities_t granted = quantities_read(arena, s->allocatedresources, s->n_allocatedresources);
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
        if (!s || !s->resources || !is_resizing(all[i], s)) continue;
        if (out == all) out = arena_dup(arena, all, len * sizeof *all);
        out[i] = arena_dup(arena, all[i], sizeof *all[i]);
        out[i]->resources = resources_in_use(arena, all[i], s, is_infeasible);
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
    if (containers == spec->containers && init == spec->initcontainers) return spec;
    Core__PodSpec *out = arena_dup(arena, spec, sizeof *spec);
    out->containers = containers;
    out->initcontainers = init;
    return out;
}

static bool any_is_resizing(Core__Container *const *all, size_t len,
                            Core__ContainerStatus *const *statuses, size_t statuses_len) {
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerStatus *s = FIND_NAMED(statuses, statuses_len, or_empty(all[i]->name));
        if (s && s->resources && is_resizing(all[i], s)) return true;
    }
    return false;
}

bool pod_is_resizing(const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    const Core__PodStatus *s = pod->status;
    return spec && s &&
           (any_is_resizing(spec->containers, spec->n_containers, s->containerstatuses,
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
