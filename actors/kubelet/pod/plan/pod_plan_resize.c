// The sizes of a pod's containers: which differ from the spec, and what its cgroup must allow
// meanwhile (KEP-1287).
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "runtime/api/codec/codec.h"
#include "runtime/format/json_writer.h"

bool pod_size_differs(const pod_member_t *m, const pod_container_t *c) {
    if (!c || c->state != CONTAINER_RUNNING || !c->has_size) return false;
    if (m->is_ephemeral) return false;
    return !container_size_equal(&c->size, &m->size);
}

// The container with the larger of the size that it has and the one that it is to get.
static Core__Container *with_room(const pod_view_t *v, arena_t *arena, Core__Container *spec) {
    for (size_t i = 0; i < v->members_len; i++) {
        const pod_member_t *m = &v->members[i];
        const pod_container_t *c = m->spec == spec ? pod_newest(v, m) : NULL;
        if (!pod_size_differs(m, c)) continue;
        container_size_t size = container_size_max(&c->size, &m->size);
        Core__Container *copy = arena_dup(arena, spec, sizeof *spec);
        copy->resources = container_size_write(arena, &size, spec->resources);
        return copy;
    }
    return spec;
}

static Core__Container **all_with_room(const pod_view_t *v, arena_t *arena,
                                       Core__Container *const *at, size_t len) {
    Core__Container **all = ARENA_ARRAY(arena, Core__Container *, len + 1);
    for (size_t i = 0; i < len; i++) all[i] = with_room(v, arena, at[i]);
    return all;
}

static bool any_differs(const pod_view_t *v) {
    for (size_t i = 0; i < v->members_len; i++)
        if (pod_size_differs(&v->members[i], pod_newest(v, &v->members[i]))) return true;
    return false;
}

// A limit in the pod's own spec.resources falls only after those of its containers.
static cgroup_limits_t above_containers(const pod_view_t *v, cgroup_limits_t limits) {
    for (size_t i = 0; i < v->members_len; i++) {
        const pod_container_t *c = pod_newest(v, &v->members[i]);
        if (!pod_size_differs(&v->members[i], c)) continue;
        int64_t quota_us = cpu_quota_us_of(c->size.cpu_limit);
        if (limits.cpu_quota_us && limits.cpu_quota_us < quota_us) limits.cpu_quota_us = quota_us;
        if (limits.memory_bytes && limits.memory_bytes < c->size.memory_limit)
            limits.memory_bytes = c->size.memory_limit;
    }
    return limits;
}

cgroup_limits_t pod_cgroup_wanted(const pod_view_t *v, arena_t *arena) {
    if (!any_differs(v)) return v->limits;
    Core__PodSpec spec = *v->pod->spec;
    spec.containers = all_with_room(v, arena, spec.containers, spec.n_containers);
    spec.initcontainers = all_with_room(v, arena, spec.initcontainers, spec.n_initcontainers);
    Core__Pod pod = *v->pod;
    pod.spec = &spec;
    return above_containers(v, pod_cgroup_limits(&pod));
}

bool pod_resize_is_open(const pod_view_t *v) {
    return any_differs(v) || (v->cgroup.cpu_shares && !cgroup_limits_equal(&v->limits, &v->cgroup));
}

// ---- events -------------------------------------------------------------------------------------
static void add_containers(text_t *out, const char *list, Core__Container *const *at, size_t len) {
    if (!len) return;
    json_addf(out, "'%s':[", list);
    for (size_t i = 0; i < len; i++) {
        json_addf(out, ",{'name':'%s','resources':", at[i]->name);
        if (at[i]->resources)
            json_write_msg(&at[i]->resources->base, out);
        else
            text_add(out, "{}");
        text_addc(out, '}');
    }
    text_add(out, "],");
}

const char *pod_resize_text(arena_t *arena, const char *prefix, const Core__Pod *pod,
                            const char *error) {
    const Core__PodSpec *spec = pod->spec;
    text_t out = {.arena = arena};
    text_addf(&out, "%s: {", prefix);
    add_containers(&out, "initContainers", spec->initcontainers, spec->n_initcontainers);
    add_containers(&out, "containers", spec->containers, spec->n_containers);
    json_addf(&out, "'generation':%lld", (long long)object_meta_read(&pod->base)->generation);
    if (error) json_addf(&out, ",'error':'%s'", error);
    text_addc(&out, '}');
    return text_str(&out);
}
