// pod_files - keeps the files of volumes up to date that are made from ConfigMaps, Secrets, tokens
// and the pod itself: the objects are fetched again now and then, and files that differ are
// written.
#include "actors/kubelet/pod/plan/pod_build.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/hash.h"
#include <stdlib.h>

enum { FETCH_MS = 30 * 1000, WRITE_AGAIN_MS = 10 * 1000 };

static uint64_t hash_of(const Node__HostStep *step) {
    arena_t arena = {0};
    bytes_t packed = msg_pack(&arena, &step->base);
    uint64_t hash = hash_fnv64a(packed.at, packed.len);
    arena_done(&arena);
    return hash;
}

void pod_files_done(pod_t *self) {
    for (size_t i = 0; i < self->files.len; i++) free(self->files.at[i].path);
    vec_done(&self->files);
}

static pod_files_t *written(const pod_t *self, const char *path) {
    for (size_t i = 0; i < self->files.len; i++)
        if (streq(self->files.at[i].path, path)) return &self->files.at[i];
    return NULL;
}

void pod_files_written(pod_t *self, const Node__HostPrepare *wanted) {
    if (self->args->kubelet->simulated) return; // it has no files
    for (size_t i = 0; i < wanted->n_steps; i++) {
        const char *path = wanted->steps[i]->path;
        pod_files_t *old = written(self, path);
        if (old)
            old->hash = hash_of(wanted->steps[i]);
        else
            vec_push(&self->files,
                     ((pod_files_t){.path = str_dup(path), .hash = hash_of(wanted->steps[i])}));
    }
}

Node__HostPrepare pod_steps_from(const Node__HostPrepare *all, size_t first) {
    Node__HostPrepare part = *all;
    part.steps += first;
    part.n_steps = 0;
    for (size_t bytes = 0; first + part.n_steps < all->n_steps; part.n_steps++) {
        bytes += protobuf_c_message_get_packed_size(&part.steps[part.n_steps]->base);
        if (part.n_steps && bytes > MESSAGE_MAX_BYTES / 2) break;
    }
    return part;
}

// The volumes whose files are not as wanted. Files of a deleted object stay.
static Node__HostPrepare *difference(const pod_t *self, const Node__HostPrepare *wanted,
                                     arena_t *arena) {
    Node__HostPrepare *out = MSG_NEW(arena, Node__HostPrepare, node__host_prepare__descriptor);
    out->steps = ARENA_ARRAY(arena, Node__HostStep *, wanted->n_steps + 1);
    for (size_t i = 0; i < wanted->n_steps; i++) {
        const pod_files_t *old = written(self, wanted->steps[i]->path);
        if (!old || old->hash != hash_of(wanted->steps[i]))
            out->steps[out->n_steps++] = wanted->steps[i];
    }
    return out;
}

void pod_files_sync(actor_t *me) {
    pod_t *self = actor_state(me);
    if (!self->prepared || self->leaving || self->gone || self->final_) return;
    if (self->args->kubelet->simulated) return;
    for (size_t i = 0; i < self->ops.len; i++)
        if (self->ops.at[i].kind == OP_FILES) return; // its answer begins anew
    for (size_t i = 0; i < self->objects.len; i++)
        if (!self->objects.at[i].known) return;
    pod_scene_t scene = pod_scene_of(self, me);
    pod_build_t build = {POD_PART_FILE_STEPS, &scene};
    why_t why;
    if (pod_build(&build, actor_arena(me), &why)) {
        pod_event(me, NULL, "Warning", "FailedMount", "files are not updated: %s", why.text);
        return;
    }
    const Node__HostPrepare part =
        pod_steps_from(difference(self, build.steps, actor_arena(me)), 0);
    if (!part.n_steps) return;
    pod_files_written(self, &part);
    pod_ask_runtime(me, pod_op(self, OP_FILES, NULL, NULL), &part.base, POD_CALL_TIMEOUT_MS);
}

void pod_files_not_written(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->files.len; i++) self->files.at[i].hash = 0;
    actor_timer(me, POD_TAG_FILES, WRITE_AGAIN_MS);
}

// ---- the objects ------------------------------------------------------------------------------
void pod_files_watch(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->args->kubelet->simulated) return;
    for (size_t i = 0; i < self->objects.len; i++) {
        if (!object_is_in_files(&self->objects.at[i])) continue;
        actor_timer(me, POD_TAG_FILES, FETCH_MS);
        return;
    }
}

void pod_files_fetch(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->leaving || self->gone || self->final_) return;
    for (size_t i = 0; i < self->objects.len; i++)
        if (object_is_in_files(&self->objects.at[i])) self->objects.at[i].known = false;
    pod_files_watch(me);
}
