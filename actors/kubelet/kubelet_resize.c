// kubelet_resize - grants running pods other sizes, if the node has room for them (KEP-1287).
//
//     the spec wants another size ──fits──► granted: the pod's actor gets the spec as it is
//                     ├──no room now──► Deferred: tried again when something else has changed
//                     └──the node is too small──► Infeasible
//
// Until then the actor gets the spec with the granted sizes. After a restart of the kubelet these
// are read from the pod's status.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/message/msg.h"

// ---- sizes of a pod -----------------------------------------------------------------------------
static bool same_size(Core__Container *const *a, Core__Container *const *b, size_t len) {
    for (size_t i = 0; i < len; i++) {
        container_size_t x = container_size(a[i]->resources), y = container_size(b[i]->resources);
        if (!container_size_equal(&x, &y)) return false;
    }
    return true;
}

static bool same_sizes(const Core__PodSpec *a, const Core__PodSpec *b) {
    container_size_t x = container_size(a->resources), y = container_size(b->resources);
    return container_size_equal(&x, &y) &&
           same_size(a->containers, b->containers, a->n_containers) &&
           same_size(a->initcontainers, b->initcontainers, a->n_initcontainers);
}

static Core__Container **sized_as(arena_t *arena, Core__Container *const *at, size_t len,
                                  Core__Container *const *like) {
    Core__Container **all = ARENA_ARRAY(arena, Core__Container *, len + 1);
    for (size_t i = 0; i < len; i++) {
        all[i] = arena_dup(arena, at[i], sizeof *at[i]);
        all[i]->resources = like[i]->resources;
    }
    return all;
}

// The pod as it is, but with the sizes of `like`.
static record_t *with_sizes(arena_t *arena, const Core__Pod *pod, const Core__PodSpec *like) {
    Core__Pod *copy = arena_dup(arena, pod, sizeof *pod);
    copy->spec = arena_dup(arena, pod->spec, sizeof *pod->spec);
    copy->spec->resources = like->resources;
    copy->spec->containers =
        sized_as(arena, pod->spec->containers, pod->spec->n_containers, like->containers);
    copy->spec->initcontainers = sized_as(arena, pod->spec->initcontainers,
                                          pod->spec->n_initcontainers, like->initcontainers);
    return record_new(&copy->base);
}

static const Core__ContainerStatus *status_of(Core__ContainerStatus *const *at, size_t len,
                                              const char *name) {
    for (size_t i = 0; i < len; i++)
        if (streq(or_empty(at[i]->name), name)) return at[i];
    return NULL;
}

static Core__Container **sized_as_told(arena_t *arena, Core__Container *const *at, size_t len,
                                       Core__ContainerStatus *const *told, size_t told_len) {
    Core__Container **all = ARENA_ARRAY(arena, Core__Container *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerStatus *s = status_of(told, told_len, or_empty(at[i]->name));
        all[i] = at[i];
        if (!s || !s->resources) continue;
        all[i] = arena_dup(arena, at[i], sizeof *at[i]);
        all[i]->resources = s->resources;
    }
    return all;
}

// What was granted before this kubelet started: all, if the status answers this very spec.
static const Core__PodSpec *told_spec(arena_t *arena, const Core__Pod *pod) {
    const Core__PodStatus *s = pod->status;
    if (!s) return pod->spec;
    bool is_newest = s->observedgeneration == object_meta_read(&pod->base)->generation;
    if (is_newest && !pod_condition(pod, POD_RESIZE_PENDING)) return pod->spec;
    Core__PodSpec *spec = arena_dup(arena, pod->spec, sizeof *pod->spec);
    if (spec->resources && s->resources) spec->resources = s->resources;
    spec->containers = sized_as_told(arena, spec->containers, spec->n_containers,
                                     s->containerstatuses, s->n_containerstatuses);
    spec->initcontainers = sized_as_told(arena, spec->initcontainers, spec->n_initcontainers,
                                         s->initcontainerstatuses, s->n_initcontainerstatuses);
    return spec;
}

// ---- decisions ----------------------------------------------------------------------------------
static pod_refusal_t decide(actor_t *me, entry_t *e, const Core__Pod *pod) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    pod_on_node_t *others = ARENA_ARRAY(arena, pod_on_node_t, imap_len(&self->taken) + 1);
    if (!node) return (pod_refusal_t){POD_RESIZE_DEFERRED, "the node's resources are not known"};
    pod_admit_view_t view = {.node = RECORD_AS(Core__Node, node),
                             .pod = {pod->spec, pod_use(arena, pod->spec)},
                             .others = others,
                             .others_len = kubelet_others(self, e, others)};
    return pod_admit_resize(&view, &e->use, arena);
}

static void tell(actor_t *me, const Core__Pod *pod, const pod_refusal_t *refusal) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const char *reason = refusal->reason;
    if (!reason)
        recorder_event(&self->recorder, me, &pod_kind, &pod->base, NULL, EVENT_NORMAL,
                       "ResizeStarted", "%s",
                       pod_resize_text(arena, "Pod resize started", pod, NULL));
    else
        recorder_event(&self->recorder, me, &pod_kind, &pod->base, NULL, EVENT_WARNING,
                       arena_printf(arena, "Resize%s", reason), "%s",
                       pod_resize_text(arena, arena_printf(arena, "Pod resize %s", reason), pod,
                                       refusal->message));
}

static void set_refusal(kubelet_t *self, entry_t *e, const pod_refusal_t *refusal) {
    self->resizes_waiting += (refusal->reason != NULL) - (e->resize_reason != NULL);
    char *message = refusal->reason ? str_dup(or_empty(refusal->message)) : NULL;
    free(e->resize_message);
    e->resize_message = message;
    e->resize_reason = refusal->reason; // a constant
}

static void grant(actor_t *me, entry_t *e, record_t *record) {
    record_unref((record_t **)&e->granted);
    e->granted = record;
    e->use = pod_use(actor_arena(me), RECORD_AS(Core__Pod, record)->spec);
}

// The first time after a restart nothing is decided: all other pods must be counted before.
static void resume(actor_t *me, entry_t *e, const Core__Pod *pod, const Core__PodSpec *had) {
    kubelet_t *self = actor_state(me);
    const Core__PodCondition *told = pod_condition(pod, POD_RESIZE_PENDING);
    bool is_infeasible = told && streq(or_empty(told->reason), POD_RESIZE_INFEASIBLE);
    pod_refusal_t refusal = {is_infeasible ? POD_RESIZE_INFEASIBLE : POD_RESIZE_DEFERRED,
                             told ? told->message : NULL};
    if (told) set_refusal(self, e, &refusal);
    grant(me, e, with_sizes(actor_arena(me), pod, had));
    e->resize_generation = object_meta_read(&pod->base)->generation;
    e->dirty = self->stirred = true;
    actor_settle_again(me);
}

void kubelet_resize(actor_t *me, entry_t *e) {
    kubelet_t *self = actor_state(me);
    const Core__Pod *pod = e->record ? RECORD_AS(Core__Pod, e->record) : NULL;
    if (!pod || !pod->spec || e->is_static || e->gone) return;
    const Core__PodSpec *had =
        e->granted ? RECORD_AS(Core__Pod, e->granted)->spec : told_spec(actor_arena(me), pod);
    bool is_over = pod_has_ended(pod) || object_meta_read(&pod->base)->deletiontimestamp;
    pod_refusal_t refusal = {0};
    if (is_over || same_sizes(pod->spec, had)) {
        set_refusal(self, e, &refusal);
        grant(me, e, record_ref(e->record));
        return;
    }
    if (!e->granted) {
        resume(me, e, pod, had);
        return;
    }
    int64_t generation = object_meta_read(&pod->base)->generation;
    refusal = decide(me, e, pod);
    bool is_new = refusal.reason != e->resize_reason || generation != e->resize_generation;
    if (is_new || !refusal.reason) tell(me, pod, &refusal);
    e->resize_generation = generation;
    set_refusal(self, e, &refusal);
    grant(me, e, refusal.reason ? with_sizes(actor_arena(me), pod, had) : record_ref(e->record));
}

void kubelet_resizes_again(actor_t *me) {
    kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (entry_t *e; self->resizes_waiting && (e = kubelet_next_entry(self, &at));)
        if (e->resize_reason) e->dirty = self->stirred = true;
}

void kubelet_resize_done(kubelet_t *self, entry_t *e) {
    set_refusal(self, e, &(pod_refusal_t){0});
    record_unref((record_t **)&e->granted);
}
