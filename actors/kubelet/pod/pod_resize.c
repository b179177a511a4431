// pod_resize - gives running containers, and the pod's cgroup, other sizes (pod_plan decides
// which).
//
//     memory limit falls? host: how much is in use ─┬─► the pod's cgroup: host
//                                                   └─► a container: UpdateContainerResources
//
// After a failure the old size stays, and the change is tried again later.
#include "actors/kubelet/images/registry.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"

static const backoff_t retry_backoff = {.first_ms = POD_RETRY_FIRST_MS, .max_ms = POD_RETRY_MAX_MS};

// ---- what a container was created with ----------------------------------------------------------
static const char *annotation(const Cri__ContainerStatus *s, const char *key) {
    for (size_t i = 0; i < s->n_annotations; i++)
        if (streq(s->annotations[i]->key, key)) return s->annotations[i]->value;
    return "";
}

// Earlier versions counted the size in the hash, and did not write it down.
static bool is_same_definition(const pod_member_t *m, const pod_container_t *c, uint32_t old_hash) {
    char *image CLEANUP(free_charp) = image_whole_name(or_empty(m->spec->image));
    return old_hash == container_hash_with_size(m->spec) ||
           (image && streq(image, or_empty(c->image)));
}

// Returns the resources of the whole pod that its running containers were given, or NULL.
static const Core__ResourceRequirements *applied_pod_level(const Core__Pod *pod) {
    const Core__PodStatus *s = pod->status;
    if (!s || !pod_level_enforced(pod)) return NULL;
    if (s->resources) return s->resources;
    // Earlier releases did not report them, and did not change them.
    bool is_settled = s->observedgeneration == pod->metadata->generation &&
                      !CONDITION_OF(s, POD_RESIZE_IN_PROGRESS);
    return is_settled ? pod->spec->resources : NULL;
}

void pod_read_marks(const pod_t *self, pod_container_t *c, const Cri__ContainerStatus *s) {
    size_t at = pod_member_at(self, c->name);
    const pod_member_t *m = at == SIZE_MAX ? NULL : &self->members.at[at];
    const char *size = annotation(s, ANNOTATION_SIZE);
    c->hash = (uint32_t)strtoul(annotation(s, ANNOTATION_HASH), NULL, 16);
    if (m && is_empty(size) && is_same_definition(m, c, c->hash)) c->hash = m->hash;
    if (!m || c->has_size) return;
    // What the API has of an adopted container is newer: it may have been resized.
    const Core__ContainerStatus *told = c->adopted ? pod_status_told(self, c->name, c->id) : NULL;
    c->has_size = true;
    if (told && told->resources)
        c->size = container_size(told->resources);
    else if (!container_size_parse(size, &c->size))
        c->size = m->size;
    if (c->adopted) c->size = container_size_within(c->size, applied_pod_level(self->pod));
    // It ran when its pod was seen last: the actor before this one has stopped it for a new size.
    if (c->state == CONTAINER_EXITED && told && told->state && told->state->running)
        c->replaced = container_size_needs_restart(m->spec, &c->size, &m->size);
}

// ---- outcomes -----------------------------------------------------------------------------------
void pod_resize_begins_anew(pod_t *self) {
    free(self->resizing.error);
    self->resizing.error = NULL;
    self->resizing.delay_ms = self->resizing.retry_ms = 0;
}

static void fail(actor_t *me, const char *why) {
    pod_t *self = actor_state(me);
    pod_resizing_t *r = &self->resizing;
    bool is_new = !r->error || !streq(r->error, why);
    char *error = str_dup(why);
    free(r->error);
    r->error = error;
    r->is_busy = false;
    r->delay_ms = backoff_next_ms(retry_backoff, r->delay_ms);
    r->retry_ms = actor_wall_ms(me) + r->delay_ms;
    if (is_new)
        pod_event(me, NULL, "Warning", "ResizeError", "%s",
                  pod_resize_text(actor_arena(me), "Pod resize error", self->pod, why));
}

void pod_resize_failed(actor_t *me, const op_t *op, const char *why) {
    pod_t *self = actor_state(me);
    size_t at = op->id ? pod_container_at(self, op->id) : SIZE_MAX;
    bool runs = at != SIZE_MAX && self->containers.at[at].state == CONTAINER_RUNNING;
    if (runs || !op->id)
        fail(me, why);
    else
        self->resizing.is_busy = false; // the next container gets the new size
}

// ---- asking -------------------------------------------------------------------------------------
static void update_cgroup(actor_t *me) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    scene.limits = &self->resizing.limits;
    pod_ask_runtime(me, pod_op(self, OP_RESIZE_CGROUP, NULL, NULL),
                    &pod_cgroup_steps(&scene, actor_arena(me))->base, POD_CALL_TIMEOUT_MS);
}

static void update(actor_t *me, const char *id, const char *member) {
    pod_t *self = actor_state(me);
    size_t at = pod_member_at(self, member);
    const pod_member_t *m = &self->members.at[at];
    pod_scene_t scene = pod_scene_of(self, me);
    self->resizing.size = m->size;
    op_t *op = pod_op(self, OP_RESIZE, id, member);
    Cri__UpdateContainerResourcesRequest request = {
        .base.descriptor = &cri__update_container_resources_request__descriptor,
        .container_id = op->id,
        .linux = container_resources(&scene, m->spec, actor_arena(me))};
    pod_ask_runtime(me, op, &request.base, POD_CALL_TIMEOUT_MS);
}

// Asks about the whole pod if `id` and `member` are NULL.
static void ask_memory(actor_t *me, const char *id, const char *member) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    arena_t *arena = actor_arena(me);
    const char *of_pod = pod_cgroup(&scene, arena);
    Node__CgroupRef of = {.base.descriptor = &node__cgroup_ref__descriptor,
                          .path = id ? arena_printf(arena, "%s/%s", of_pod, id) : of_pod};
    Node__CgroupRef *all[] = {&of};
    Node__HostCount request = {.base.descriptor = &node__host_count__descriptor,
                               .n_cgroups = 1,
                               .cgroups = all};
    pod_ask_runtime(me, pod_op(self, OP_MEMORY, id, member), &request.base, POD_CALL_TIMEOUT_MS);
}

static bool limit_falls(int64_t from, int64_t to) { return to > 0 && (from <= 0 || to < from); }

void pod_resize_cgroup(actor_t *me) {
    pod_t *self = actor_state(me);
    const pod_view_t view = pod_view_of(self, me);
    self->resizing.is_busy = true;
    self->resizing.limits = pod_cgroup_wanted(&view, actor_arena(me));
    if (limit_falls(self->cgroup.memory_bytes, self->resizing.limits.memory_bytes))
        ask_memory(me, NULL, NULL);
    else
        update_cgroup(me);
}

void pod_resize_container(actor_t *me, const pod_action_t *a) {
    pod_t *self = actor_state(me);
    const pod_container_t *c = &self->containers.at[pod_container_at(self, a->id)];
    self->resizing.is_busy = true;
    if (limit_falls(c->size.memory_limit, self->members.at[a->member].size.memory_limit))
        ask_memory(me, a->id, self->more.at[a->member].name);
    else
        update(me, a->id, self->more.at[a->member].name);
}

// ---- answers ------------------------------------------------------------------------------------
// Below what a container holds, the kernel would end its processes. Cached files do not count: it
// gives them up.
static void memory_counted(actor_t *me, const op_t *op, const Node__HostCountReply *reply) {
    pod_t *self = actor_state(me);
    const Node__CgroupCounts *is = reply->n_cgroups ? reply->cgroups[0] : NULL;
    int64_t limit = op->id ? self->members.at[pod_member_at(self, op->member)].size.memory_limit
                           : self->resizing.limits.memory_bytes;
    int64_t used = is && is->is_found ? is->memory_usage - is->memory_inactive_file : 0;
    arena_t *arena = actor_arena(me);
    if (limit > 0 && used >= limit)
        fail(me, arena_printf(arena,
                              "cannot decrease memory limits: attempting to set %s memory limit "
                              "(%lld) below current usage (%lld)",
                              op->id ? arena_printf(arena, "container \"%s\"", op->member) : "pod",
                              (long long)limit, (long long)used));
    else if (op->id)
        update(me, op->id, op->member);
    else
        update_cgroup(me);
}

void pod_resize_answered(actor_t *me, const op_t *op, const void *body) {
    pod_t *self = actor_state(me);
    if (op->kind == OP_MEMORY) {
        memory_counted(me, op, body);
        return;
    }
    size_t at = op->kind == OP_RESIZE ? pod_container_at(self, op->id) : SIZE_MAX;
    if (op->kind == OP_RESIZE_CGROUP) self->cgroup = self->resizing.limits;
    if (at != SIZE_MAX) self->containers.at[at].size = self->resizing.size;
    self->resizing.is_busy = false;
    if (op->kind == OP_RESIZE || cgroup_limits_equal(&self->cgroup, &self->limits))
        pod_resize_begins_anew(self);
}

// ---- what the node does not grant ---------------------------------------------------------------
void pod_set_pending(pod_t *self, const char *reason, const char *message) {
    free(self->pending_reason);
    free(self->pending_message);
    self->pending_reason = is_empty(reason) ? NULL : str_dup(reason);
    self->pending_message = is_empty(reason) ? NULL : str_dup(message);
}

// ---- telling ------------------------------------------------------------------------------------
void pod_resize_told(actor_t *me, const Core__PodStatus *was, const Core__PodStatus *is) {
    pod_t *self = actor_state(me);
    if (!CONDITION_OF(was, POD_RESIZE_IN_PROGRESS) || CONDITION_OF(is, POD_RESIZE_IN_PROGRESS) ||
        self->final_ || self->leaving)
        return;
    pod_event(me, NULL, "Normal", "ResizeCompleted", "%s",
              pod_resize_text(actor_arena(me), "Pod resize completed", self->pod, NULL));
}
