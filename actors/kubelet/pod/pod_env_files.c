// pod_env_files - reads the values of a container's fileKeyRefs before it is created.
//
// The host reads one file at a time, and only the values are kept.
#include "actors/kubelet/pod/plan/env_file.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/message/repeated.h"

enum {
    ENV_FILE_MAX_BYTES = 256 << 10,
    ENV_SEARCHED_MAX_BYTES = 32 << 20, // each key of a file costs one search of it
    ENV_VALUES_MAX_BYTES = 6 << 20,    // Linux accepts no larger environment
};

static const Core__FileKeySelector *selector_at(const Core__Container *c, size_t index) {
    return c->env[index]->valuefrom ? c->env[index]->valuefrom->filekeyref : NULL;
}

bool pod_env_files_ask(actor_t *me, size_t member, uint32_t attempt, const char *sandbox_id) {
    pod_t *self = actor_state(me);
    const Core__Container *c = self->members.at[member].spec;
    member_more_t *more = &self->more.at[member];
    for (size_t i = 0; i < c->n_env; i++) {
        const Core__FileKeySelector *ref = selector_at(c, i);
        if (!ref || (more->file_values && more->file_values[i])) continue;
        const Core__Volume *volume =
            REPEATED_NAMED(self->pod->spec, volumes, or_empty(ref->volumename));
        if (!volume) continue;
        pod_scene_t scene = pod_scene_of(self, me);
        op_t *op = pod_op(self, OP_ENV_FILE, sandbox_id, more->name);
        op->attempt = attempt;
        op->object = i;
        Node__HostRead request = {.base.descriptor = &node__host_read__descriptor,
                                  .volume =
                                      or_empty(pod_volume_path(&scene, volume, actor_arena(me))),
                                  .path = or_empty(ref->path),
                                  .max_bytes = ENV_FILE_MAX_BYTES + 1};
        pod_ask_runtime(me, op, &request.base, POD_CALL_TIMEOUT_MS);
        return true;
    }
    return false;
}

static bool is_of_same_file(const Core__FileKeySelector *a, const Core__FileKeySelector *b) {
    return a && streq(or_empty(a->volumename), or_empty(b->volumename)) &&
           streq(or_empty(a->path), or_empty(b->path));
}

// Keeps the values of all variables that name the same file as `read`.
static err_t take_values(member_more_t *more, const Core__Container *c,
                         const Core__FileKeySelector *read, bytes_t file, size_t share_bytes,
                         why_t *why) {
    size_t searched_bytes = 0, kept_bytes = 0;
    if (file.len > ENV_FILE_MAX_BYTES)
        return why_set(why, ERR_INVALID, "it has more than %d KiB", ENV_FILE_MAX_BYTES >> 10);
    if (!more->file_values) more->file_values = mem_new(c->n_env * sizeof(char *));
    more->file_values_len = c->n_env;
    for (size_t i = 0; i < c->n_env; i++) {
        const Core__FileKeySelector *ref = selector_at(c, i);
        bytes_t value;
        if (is_of_same_file(ref, read) && !more->file_values[i]) {
            if (env_file_find(file, or_empty(ref->key), &value, why)) return ERR_INVALID;
            more->file_values[i] = str_dup_n(value.len ? (const char *)value.at : "", value.len);
            searched_bytes += file.len;
        }
        kept_bytes += strlen(or_empty(more->file_values[i]));
        if (searched_bytes > ENV_SEARCHED_MAX_BYTES || kept_bytes > ENV_VALUES_MAX_BYTES ||
            kept_bytes > share_bytes)
            return why_set(why, ERR_INVALID, "too many variables are read from it");
    }
    return ERR_OK;
}

void pod_env_files_read(actor_t *me, const op_t *op, const Node__HostReadReply *file) {
    pod_t *self = actor_state(me);
    size_t member = pod_member_at(self, op->member);
    const Core__Container *c = self->members.at[member].spec;
    const Core__FileKeySelector *ref = selector_at(c, op->object);
    bytes_t text = file ? (bytes_t){file->data.data, file->data.len} : (bytes_t){0};
    why_t why;
    if (!take_values(&self->more.at[member], c, ref, text, pod_env_share_bytes(self->pod->spec),
                     &why)) {
        pod_create_next(me, member, op->attempt, op->id);
        return;
    }
    pod_env_files_forget(&self->more.at[member]);
    pod_heard_failure(me, op, ERR_INVALID,
                      arena_printf(actor_arena(me),
                                   "couldn't parse env file \"%s\" of volume \"%s\": %s",
                                   or_empty(ref->path), or_empty(ref->volumename), why.text));
}

const char *pod_env_files_value(const pod_t *self, const char *name) {
    const char *slash = strrchr(name, '/');
    char *container CLEANUP(free_charp) = str_dup_n(name, (size_t)(slash - name));
    const member_more_t *more = &self->more.at[pod_member_at(self, container)];
    size_t index = strtoul(slash + 1, NULL, 10);
    return index < more->file_values_len ? more->file_values[index] : NULL;
}

void pod_env_files_forget(member_more_t *more) {
    for (size_t i = 0; i < more->file_values_len; i++) free(more->file_values[i]);
    free((void *)more->file_values);
    more->file_values = NULL;
    more->file_values_len = 0;
}
