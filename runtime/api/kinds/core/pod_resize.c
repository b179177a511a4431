// pod_resize - cpu and memory of a running pod and its containers: subresource "resize" (KEP-1287).
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/values/quantity.h"

// ---- what may change ----------------------------------------------------------------------------
static bool same_names(Core__Container *const *now, Core__Container *const *was, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (!streq(or_empty(now[i]->name), or_empty(was[i]->name))) return false;
    return true;
}

static bool same_containers(const Core__PodSpec *now, const Core__PodSpec *was) {
    return now->n_containers == was->n_containers &&
           now->n_initcontainers == was->n_initcontainers &&
           same_names(now->containers, was->containers, was->n_containers) &&
           same_names(now->initcontainers, was->initcontainers, was->n_initcontainers);
}

static Core__Container **resized(arena_t *arena, Core__Container *const *was,
                                 Core__Container *const *wanted, size_t len) {
    Core__Container **all = ARENA_ARRAY(arena, Core__Container *, len + 1);
    for (size_t i = 0; i < len; i++) {
        all[i] = arena_dup(arena, was[i], sizeof *was[i]);
        all[i]->resources = wanted[i]->resources;
        all[i]->n_resizepolicy = wanted[i]->n_resizepolicy;
        all[i]->resizepolicy = wanted[i]->resizepolicy;
    }
    return all;
}

// Other containers than before stay in the object, so that the validation refuses them.
void resize_prepare(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Core__Pod *pod = (Core__Pod *)obj;
    const Core__PodSpec *before = ((const Core__Pod *)old)->spec;
    pod_defaults(arena, obj);
    const Core__PodSpec *wanted = pod->spec;
    if (same_containers(wanted, before)) {
        pod->spec = arena_dup(arena, before, sizeof *before);
        pod->spec->resources = wanted->resources;
        pod->spec->containers =
            resized(arena, before->containers, wanted->containers, before->n_containers);
        pod->spec->initcontainers = resized(arena, before->initcontainers, wanted->initcontainers,
                                            before->n_initcontainers);
    }
    pod->metadata = arena_dup(arena, object_meta_read(old), sizeof *pod->metadata);
    workload_prepare_update(arena, obj, old);
}

// ---- resources ----------------------------------------------------------------------------------
static const Core__ResourceRequirements *or_no_resources(const Core__ResourceRequirements *r) {
    static const Core__ResourceRequirements none = {.base.descriptor =
                                                        &core__resource_requirements__descriptor};
    return r ? r : &none;
}

static bool is_resizable(const char *resource) {
    return streq(resource, "cpu") || streq(resource, "memory");
}

static bool is_removed(const void *now, size_t now_len, const void *was, size_t was_len) {
    quantity_entry_t *const *at = was;
    for (size_t i = 0; i < was_len; i++)
        if (!quantity_entry_find(now, now_len, or_empty(at[i]->key))) return true;
    return false;
}

// Does `b` have the same amounts as `a`, apart from cpu and memory?
static bool has_rest_of(const void *a, size_t a_len, const void *b, size_t b_len) {
    quantity_entry_t *const *at = a;
    for (size_t i = 0; i < a_len; i++) {
        const char *key = or_empty(at[i]->key), *other = quantity_entry_find(b, b_len, key);
        quantity_t x, y;
        if (is_resizable(key)) continue;
        if (!other || !at[i]->value || quantity_parse(or_empty(at[i]->value->string), &x) ||
            quantity_parse(other, &y) || quantity_cmp(x, y))
            return false;
    }
    return true;
}

static bool same_rest(const void *a, size_t a_len, const void *b, size_t b_len) {
    return has_rest_of(a, a_len, b, b_len) && has_rest_of(b, b_len, a, a_len);
}

// Returns whether only cpu and memory differ. Both may be NULL.
static bool same_other_resources(const Core__ResourceRequirements *now,
                                 const Core__ResourceRequirements *was) {
    Core__ResourceRequirements x = *or_no_resources(now), y = *or_no_resources(was);
    if (!same_rest(x.requests, x.n_requests, y.requests, y.n_requests) ||
        !same_rest(x.limits, x.n_limits, y.limits, y.n_limits))
        return false;
    x.n_requests = x.n_limits = y.n_requests = y.n_limits = 0;
    return msg_equal(&x.base, &y.base);
}

// Is the container as it was, apart from cpu and memory?
static bool is_only_resized(const Core__Container *now, const Core__Container *was) {
    Core__Container a = *now, b = *was;
    a.resources = b.resources = NULL;
    return same_other_resources(now->resources, was->resources) && msg_equal(&a.base, &b.base);
}

// ---- checks -------------------------------------------------------------------------------------
// False: they differ, and nothing further is compared.
static bool check_order(field_errors_t *e, const path_t *path, const char *list,
                        Core__Container *const *now, size_t now_len, Core__Container *const *was,
                        size_t was_len) {
    size_t before = e->len;
    if (now_len != was_len)
        tell_forbidden(e, PATH(path, list),
                       arena_printf(e->arena, "%s may not be added or removed on resize", list));
    for (size_t i = 0; now_len == was_len && i < was_len; i++)
        if (!streq(or_empty(now[i]->name), or_empty(was[i]->name)))
            tell_forbidden(e, PATH(PATH_AT(PATH(path, list), i), "name"),
                           arena_printf(e->arena, "%s may not be renamed or reordered on resize",
                                        list));
    return e->len == before;
}

static void check_removed(field_errors_t *e, const path_t *path, const char *level,
                          const Core__ResourceRequirements *now,
                          const Core__ResourceRequirements *was) {
    const Core__ResourceRequirements *x = or_no_resources(now), *y = or_no_resources(was);
    const path_t *at = PATH(path, "resources");
    if (is_removed(x->requests, x->n_requests, y->requests, y->n_requests))
        tell_forbidden(e, PATH(at, "requests"),
                       arena_printf(e->arena, "%sresource requests cannot be removed", level));
    if (is_removed(x->limits, x->n_limits, y->limits, y->n_limits))
        tell_forbidden(e, PATH(at, "limits"),
                       arena_printf(e->arena, "%sresource limits cannot be removed", level));
}

static void check_sizes(field_errors_t *e, const path_t *path, const Core__PodSpec *now,
                        const Core__PodSpec *was) {
    const path_t *init = PATH(path, "initContainers");
    for (size_t i = 0; i < was->n_initcontainers; i++)
        check_removed(e, PATH_AT(init, i), "", now->initcontainers[i]->resources,
                      was->initcontainers[i]->resources);
    for (size_t i = 0; i < was->n_containers; i++)
        check_removed(e, PATH_AT(PATH(path, "containers"), i), "", now->containers[i]->resources,
                      was->containers[i]->resources);
    for (size_t i = 0; i < was->n_containers; i++)
        if (!is_only_resized(now->containers[i], was->containers[i]))
            tell_forbidden(e, path, "only cpu and memory resources are mutable");
    for (size_t i = 0; i < was->n_initcontainers; i++)
        if (!is_only_resized(now->initcontainers[i], was->initcontainers[i]))
            tell_forbidden(
                e, PATH_AT(init, i),
                "only cpu and memory resources for init or sidecar containers are mutable");
}

static void check_pod_size(field_errors_t *e, const path_t *path, const Core__PodSpec *now,
                           const Core__PodSpec *was) {
    if (!pod_level_is_set(now) && !pod_level_is_set(was)) return;
    if (!now->resources) {
        tell_forbidden(e, PATH(path, "resources"), "pod-level resources cannot be removed");
        return;
    }
    check_pod_level(e, path, now);
    check_removed(e, path, "pod-level ", now->resources, was->resources);
    if (!same_other_resources(now->resources, was->resources))
        tell_forbidden(e, path, "only cpu and memory resources are mutable at pod-level");
}

// A node that can resize tells the resources of what runs there.
static bool node_can_resize(const Core__PodStatus *status) {
    for (size_t i = 0; status && i < status->n_containerstatuses; i++) {
        const Core__ContainerStatus *s = status->containerstatuses[i];
        if (s->state && s->state->running) return s->resources;
    }
    return true;
}

// Of the pod as a whole. NULL: its containers decide.
static const char *refusal_of(const Core__Pod *was) {
    const Core__PodSpec *spec = was->spec;
    if (pod_is_mirror(&was->base)) return "static pods cannot be resized";
    if (spec->os && streq(or_empty(spec->os->name), "windows"))
        return "windows pods cannot be resized";
    return NULL;
}

void resize_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e) {
    const Core__Pod *pod = (const Core__Pod *)obj, *was = (const Core__Pod *)old;
    const path_t *path = PATH(ROOT, "spec");
    const char *refusal = refusal_of(was), *class = was->status ? was->status->qosclass : NULL;
    if (refusal) {
        tell_forbidden(e, ROOT, refusal);
        return;
    }
    check_podspec(e, path, pod->spec, true);
    if (!streq(pod_qos_class(pod->spec), is_empty(class) ? pod_qos_class(was->spec) : class))
        tell_invalid(e, path, or_empty(class),
                     "Pod QOS Class may not change as a result of resizing");
    if (!node_can_resize(was->status))
        tell_forbidden(e, path, "Pod running on node without support for resize");
    check_pod_size(e, path, pod->spec, was->spec);
    bool same = check_order(e, path, "containers", pod->spec->containers, pod->spec->n_containers,
                            was->spec->containers, was->spec->n_containers);
    same &= check_order(e, path, "initContainers", pod->spec->initcontainers,
                        pod->spec->n_initcontainers, was->spec->initcontainers,
                        was->spec->n_initcontainers);
    if (same) check_sizes(e, path, pod->spec, was->spec);
}
