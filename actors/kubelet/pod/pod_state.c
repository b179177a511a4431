#include "actors/kubelet/pod/pod_state.h"
#include "actors/kubelet/pod/object_copies.h"
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/node_v1.pb-c.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/kinds.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/restart_rules.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/utf8.h"
#include "runtime/linux/dev_machine.h"
#include "troupe/api.pb-c.h"

// What the runtime and containers say becomes part of the pod's status, and the API server refuses
// a status with a string that is not UTF-8.
static char *dup_mended(const char *value) {
    char *mended = utf8_mend(value);
    return mended ? mended : str_dup(value);
}

static void set_own(char **field, const char *value) {
    char *old = *field;
    *field = value ? dup_mended(value) : NULL;
    free(old);
}

void pod_set_text(const char **field, const char *value) { set_own((char **)field, value); }

// ---- members ----------------------------------------------------------------------------------
size_t pod_member_at(const pod_t *self, const char *name) {
    for (size_t i = 0; i < self->more.len; i++)
        if (streq(self->more.at[i].name, name)) return i;
    return SIZE_MAX;
}

void pod_set_waiting(pod_t *self, size_t member, const char *reason, const char *message) {
    member_more_t *more = &self->more.at[member];
    set_own(&more->waiting_reason, reason);
    set_own(&more->waiting_message, message);
    self->members.at[member].waiting_reason = more->waiting_reason;
    self->members.at[member].waiting_message = more->waiting_message;
}

static void end_destroy(member_end_t **end_p) {
    member_end_t *end = x_steal(end_p);
    if (!end) return;
    free(end->reason);
    free(end->message);
    free(end->id);
    free(end->image);
    free(end->image_ref);
    free(end);
}

static void more_done(member_more_t *m) {
    free(m->name);
    free(m->image_ref);
    free(m->image_username);
    free(m->image_tag);
    free(m->image_digest);
    free(m->waiting_reason);
    free(m->waiting_message);
    free(m->unhealthy_id);
    free(m->pull_error);
    free(m->volume_spec);
    pod_env_files_forget(m);
    end_destroy(&m->end);
    for (int i = 0; i < PROBE_KINDS; i++) free(m->probes[i].container);
}

static const Core__ContainerStatus *status_of(const Core__Pod *pod, const char *name) {
    const Core__PodStatus *s = pod->status;
    if (!s) return NULL;
    const Core__ContainerStatus *found = REPEATED_NAMED(s, containerstatuses, name);
    if (!found) found = REPEATED_NAMED(s, initcontainerstatuses, name);
    return found ? found : REPEATED_NAMED(s, ephemeralcontainerstatuses, name);
}

// Has one of its containers run? One that was only made may be made again under the same number.
static bool has_begun(const Core__ContainerStatus *s) {
    return (s->state && (s->state->running || s->state->terminated)) ||
           (s->laststate && s->laststate->terminated);
}

const Core__ContainerStatus *pod_status_told(const pod_t *self, const char *name, const char *id) {
    const Core__ContainerStatus *known = status_of(self->pod, name);
    const char *known_id = known ? or_empty(known->containerid) : "";
    bool is_it =
        has_prefix(known_id, "containerd://") && streq(known_id + strlen("containerd://"), id);
    return is_it ? known : NULL;
}

void pod_adopt_health(pod_t *self, const char *name, const char *id) {
    size_t at = pod_member_at(self, name);
    const Core__ContainerStatus *known = at == SIZE_MAX ? NULL : pod_status_told(self, name, id);
    if (!known) return;
    self->members.at[at].ready |= known->ready;
    self->members.at[at].started |= known->started;
}

static void add_member(pod_t *self, const Core__Container *c, bool is_init) {
    size_t at = pod_member_at(self, or_empty(c->name));
    if (at == SIZE_MAX) {
        at = self->members.len - self->image_volumes_len;
        pod_member_t fresh = {.is_init = is_init,
                              .is_sidecar = is_init && streq(or_empty(c->restartpolicy), "Always")};
        // What the API remembers is a floor: containers may have been collected since.
        const Core__ContainerStatus *known = status_of(self->pod, or_empty(c->name));
        if (known) fresh.restarts = known->restartcount > 0 ? (uint32_t)known->restartcount : 0;
        if (known && has_begun(known)) fresh.attempt_next = fresh.restarts + 1;
        fresh.ready = !c->readinessprobe;
        fresh.started = !c->startupprobe;
        vec_insert(&self->members, at, fresh);
        vec_insert(&self->more, at, ((member_more_t){.name = str_dup(or_empty(c->name))}));
    }
    container_size_t size =
        container_size_within(container_size(c->resources), pod_level_enforced(self->pod));
    self->members.at[at].spec = c;
    uint32_t old_hash = self->members.at[at].hash;
    self->members.at[at].hash = container_hash(c);
    self->more.at[at].has_new_image |= old_hash && old_hash != self->members.at[at].hash;
    if (!container_size_equal(&self->members.at[at].size, &size)) pod_resize_begins_anew(self);
    self->members.at[at].size = size;
}

static void add_image_volume(pod_t *self, const char *volume,
                             const Core__ImageVolumeSource *source) {
    char *name CLEANUP(free_charp) = str_printf(IMAGE_VOLUME_PREFIX "%s", volume);
    if (pod_member_at(self, name) == SIZE_MAX) {
        member_more_t more = {.name = str_dup(name), .volume_spec = NEW(Core__Container)};
        vec_push(&self->members, ((pod_member_t){.spec = more.volume_spec}));
        vec_push(&self->more, more);
        self->image_volumes_len++;
    }
    member_more_t *more = &self->more.at[pod_member_at(self, name)];
    *more->volume_spec = (Core__Container){.base.descriptor = &core__container__descriptor,
                                           .name = more->name,
                                           .image = source->reference,
                                           .imagepullpolicy = source->pullpolicy};
}

void pod_image_volumes_recheck(pod_t *self) {
    for (size_t i = self->members.len - self->image_volumes_len; i < self->members.len; i++)
        if (self->members.at[i].image == IMAGE_READY) self->members.at[i].image = IMAGE_NEEDED;
}

void pod_take_spec(pod_t *self, const record_t *record) {
    record_ref(record); // first: it may be the one that is there
    record_unref((record_t **)&self->record);
    self->record = record;
    const Core__Pod *pod = self->pod = RECORD_AS(Core__Pod, record);
    cgroup_limits_t limits = pod_cgroup_limits(pod);
    if (!cgroup_limits_equal(&limits, &self->limits)) pod_resize_begins_anew(self);
    self->limits = limits;
    for (size_t i = 0; i < pod->spec->n_initcontainers; i++)
        add_member(self, pod->spec->initcontainers[i], true);
    for (size_t i = 0; i < pod->spec->n_containers; i++)
        add_member(self, pod->spec->containers[i], false);
    for (size_t i = 0; i < pod->spec->n_ephemeralcontainers; i++) {
        const Core__Container *c = ephemeral_as_container(pod->spec->ephemeralcontainers[i]);
        if (pod_member_at(self, or_empty(c->name)) == SIZE_MAX) self->objects_listed = false;
        add_member(self, c, false);
        self->members.at[pod_member_at(self, or_empty(c->name))].is_ephemeral = true;
    }
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const Core__Volume *volume = pod->spec->volumes[i];
        if (volume->volumesource && volume->volumesource->image)
            add_image_volume(self, or_empty(volume->name), volume->volumesource->image);
    }
}

// ---- containers, sandboxes --------------------------------------------------------------------
size_t pod_container_at(const pod_t *self, const char *id) {
    for (size_t i = 0; i < self->containers.len; i++)
        if (streq(self->containers.at[i].id, id)) return i;
    return SIZE_MAX;
}

size_t pod_sandbox_at(const pod_t *self, const char *id) {
    for (size_t i = 0; i < self->sandboxes.len; i++)
        if (streq(self->sandboxes.at[i].id, id)) return i;
    return SIZE_MAX;
}

pod_container_t *pod_add_container(pod_t *self, const char *id, const char *sandbox_id,
                                   const char *name, uint32_t attempt) {
    size_t at = pod_container_at(self, id);
    if (at != SIZE_MAX) return &self->containers.at[at];
    pod_container_t c = {.id = str_dup(id),
                         .sandbox_id = str_dup(sandbox_id),
                         .name = str_dup(name),
                         .attempt = attempt};
    vec_push(&self->containers, c);
    vec_push(&self->containers_more, ((container_more_t){.since = self->op_next}));
    return &self->containers.at[self->containers.len - 1];
}

pod_sandbox_t *pod_add_sandbox(pod_t *self, const char *id, uint32_t attempt) {
    size_t at = pod_sandbox_at(self, id);
    if (at != SIZE_MAX) return &self->sandboxes.at[at];
    vec_push(&self->sandboxes, ((pod_sandbox_t){.id = str_dup(id), .attempt = attempt}));
    return &self->sandboxes.at[self->sandboxes.len - 1];
}

static void container_done(pod_container_t *c) {
    const char **texts[] = {&c->id,      &c->sandbox_id, &c->name,     &c->reason,
                            &c->message, &c->image,      &c->image_ref};
    for (size_t i = 0; i < LENGTH_OF(texts); i++) pod_set_text(texts[i], NULL);
    free(c->user);
}

static Meta__Time time_of(int64_t wall_ms) {
    return (Meta__Time){.base.descriptor = &meta__time__descriptor,
                        .has_seconds = true,
                        .seconds = wall_ms / 1000,
                        .has_nanos = true};
}

// The end of a container that is going is kept with its member: lastState outlives it.
static void keep_end(pod_t *self, const pod_container_t *c, bool vanished, int64_t now_ms) {
    size_t at = pod_member_at(self, c->name);
    if (at == SIZE_MAX) return;
    member_more_t *more = &self->more.at[at];
    pod_member_t *m = &self->members.at[at];
    if (c->cut_off) { // as if it had never been
        if (c->failed_removals < REMOVE_TRIES) m->attempt_next = c->attempt;
        return;
    }
    if (c->attempt > m->restarts) m->restarts = c->attempt;
    if (c->attempt + 1 > m->attempt_next) m->attempt_next = c->attempt + 1;
    // A start without an answer may have worked.
    if (c->state == CONTAINER_CREATED && !c->orphaned && !c->busy) return;
    if (c->state != CONTAINER_EXITED && !vanished) return;
    if (more->end && more->end->attempt > c->attempt) return;
    bool was_running = c->state != CONTAINER_EXITED;
    if (!more->end) more->end = NEW(member_end_t);
    member_end_t *end = more->end;
    end->attempt = c->attempt;
    end->has_vanished = vanished;
    set_own(&end->image, c->image);
    set_own(&end->image_ref, c->image_ref);
    set_own(&end->reason, was_running            ? POD_REASON_UNKNOWN
                          : !is_empty(c->reason) ? c->reason
                          : c->exit_code         ? "Error"
                                                 : "Completed");
    set_own(&end->message, was_running
                               ? "The container could not be located when the pod was terminated"
                               : c->message);
    free(end->id);
    end->id = str_printf("containerd://%s", c->id);
    end->started = time_of(c->started_ms);
    end->finished = time_of(c->finished_ms ? c->finished_ms : now_ms);
    end->state = (Core__ContainerStateTerminated){.base.descriptor =
                                                      &core__container_state_terminated__descriptor,
                                                  .has_exitcode = true,
                                                  .exitcode = was_running ? POD_EXIT_KILLED : c->exit_code,
                                                  .reason = end->reason,
                                                  .message = end->message,
                                                  .containerid = end->id,
                                                  .startedat = c->started_ms ? &end->started : NULL,
                                                  .finishedat = &end->finished};
}

// Returns false if the stored status has no container that may have run. `ret` borrows its texts.
// A waiting one may have been started by an earlier actor; this actor knows its own starts.
static bool stored_container(const pod_t *self, size_t member, pod_container_t *ret) {
    const Core__ContainerStatus *known = status_of(self->pod, self->more.at[member].name);
    const char *id = known ? strrchr(or_empty(known->containerid), '/') : NULL;
    if (!id || !known->state) return false;
    const Core__ContainerStateRunning *running = known->state->running;
    const Core__ContainerStateTerminated *end = known->state->terminated;
    const char *policy = restart_policy_of(self->pod->spec, self->members.at[member].spec);
    if (!end && !running && (self->has_recalled || has_begun(known) || !streq(policy, "Never")))
        return false;
    *ret = (pod_container_t){
        .id = id + 1,
        .name = self->more.at[member].name,
        .attempt = known->restartcount > 0 ? (uint32_t)known->restartcount : 0,
        .state = end ? CONTAINER_EXITED : CONTAINER_RUNNING,
        .exit_code = end ? end->exitcode : 0,
        .reason = end ? end->reason : NULL,
        .message = end ? end->message : NULL,
        .image = known->image,
        .image_ref = known->imageid,
        .started_ms = end       ? time_wall_ms(end->startedat)
                      : running ? time_wall_ms(running->startedat)
                                : 0,
        .finished_ms = end ? time_wall_ms(end->finishedat) : 0};
    return true;
}

static bool lacks_attempt(const pod_t *self, size_t member, uint32_t attempt) {
    for (size_t i = 0; i < self->containers.len; i++) {
        const pod_container_t *c = &self->containers.at[i];
        if (c->attempt >= attempt && streq(c->name, self->more.at[member].name)) return false;
    }
    return true;
}

// Returns whether an earlier actor may have removed containers for a restart of all of them. The
// container that causes it is removed last, and the sandbox stays. The stored status may be older.
static bool may_have_restarted_all(const pod_t *self, const pod_view_t *view) {
    const Core__PodStatus *stored = self->pod->status;
    for (size_t i = 0; i < stored->n_conditions; i++)
        if (streq(or_empty(stored->conditions[i]->type), POD_ALL_RESTARTING) &&
            streq(or_empty(stored->conditions[i]->status), "True"))
            return true;
    for (size_t i = 0; i < view->members_len && view->sandboxes_len; i++) {
        const Core__Container *spec = view->members[i].spec;
        const Core__ContainerStatus *known = status_of(self->pod, spec->name);
        const char *id = known ? strrchr(or_empty(known->containerid), '/') : NULL;
        if (!id || !restart_all_has_rule(spec) || pod_container_at(self, id + 1) != SIZE_MAX)
            continue;
        const Core__ContainerStateTerminated *end = known->state ? known->state->terminated : NULL;
        if (!end ||
            pod_restarts(view, &view->members[i],
                         &(pod_container_t){.id = id + 1, .exit_code = end->exitcode}))
            return true;
    }
    return pod_restarts_all(view);
}

static void keep_stored_end(pod_t *self, size_t member, const pod_view_t *view) {
    const member_more_t *more = &self->more.at[member];
    pod_container_t stored;
    if (!stored_container(self, member, &stored) || !lacks_attempt(self, member, stored.attempt) ||
        (more->end && more->end->attempt >= stored.attempt))
        return;
    keep_end(self, &stored, true, view->now_ms);
    assert(more->end);
    more->end->has_vanished = !may_have_restarted_all(self, view);
}

static void recall_end(pod_t *self, size_t member, const pod_view_t *view) {
    const member_end_t *end = self->more.at[member].end;
    const pod_member_t *m = &self->members.at[member];
    if (!end || !end->has_vanished || !lacks_attempt(self, member, end->attempt)) return;
    const pod_container_t ended = {.id = strrchr(end->id, '/') + 1,
                                   .exit_code = end->state.exitcode};
    if (pod_restarts(view, m, &ended)) return;
    pod_container_t *c = pod_add_container(self, ended.id, "", m->spec->name, end->attempt);
    c->state = CONTAINER_EXITED;
    c->exit_code = ended.exit_code;
    c->created_ms = c->started_ms = time_wall_ms(&end->started);
    c->finished_ms = time_wall_ms(&end->finished);
    pod_set_text(&c->reason, end->reason);
    pod_set_text(&c->message, end->message);
    pod_set_text(&c->image, end->image);
    pod_set_text(&c->image_ref, end->image_ref);
    container_more_t *more = &self->containers_more.at[c - self->containers.at];
    more->noticed_end = true;
    more->remains = POD_REMAINS_NONE;
}

void pod_recall_runs(pod_t *self, actor_t *me) {
    const pod_view_t view = pod_view_of(self, me);
    for (size_t i = 0; i < view.members_len; i++)
        if (!self->members.at[i].busy) keep_stored_end(self, i, &view);
    for (size_t i = 0; i < view.members_len; i++) // this moves the containers of `view`
        if (!self->members.at[i].busy) recall_end(self, i, &view);
    self->has_recalled = true;
}

void pod_drop_container(pod_t *self, size_t at, bool vanished, int64_t now_ms) {
    assert(at < self->containers.len);
    keep_end(self, &self->containers.at[at], vanished, now_ms);
    container_done(&self->containers.at[at]);
    vec_remove(&self->containers, at);
    vec_remove(&self->containers_more, at);
}

void pod_drop_sandbox(pod_t *self, size_t at) {
    assert(at < self->sandboxes.len);
    pod_set_text(&self->sandboxes.at[at].id, NULL);
    pod_set_text(&self->sandboxes.at[at].ip, NULL);
    pod_set_text(&self->sandboxes.at[at].second_ip, NULL);
    vec_remove(&self->sandboxes, at);
    if (!self->leaving) self->is_searched = false;
}

// ---- views ------------------------------------------------------------------------------------
static bool lacks_objects(const pod_t *self) {
    for (size_t i = 0; i < self->objects.len; i++)
        if (!self->objects.at[i].known && !self->objects.at[i].was_fetched) return true;
    return !self->objects_listed;
}

pod_view_t pod_view_of(pod_t *self, actor_t *me) {
    for (size_t i = 0; i < self->members.len; i++) {
        member_more_t *more = &self->more.at[i];
        pod_member_t *m = &self->members.at[i];
        m->last_end = more->end ? &more->end->state : NULL;
        m->image_ref = more->image_ref;
        m->image_username = more->image_username;
        m->unhealthy_id = more->unhealthy_id;
        m->unhealthy_probe = more->unhealthy_probe;
    }
    pod_view_t view = {
        .pod = self->pod,
        .now_ms = actor_wall_ms(me),
        .looked = self->looked,
        .leaving = self->leaving || self->gone,
        .kill_at_ms = self->kill_at_ms,
        .prepared =
            self->prepared && (self->mounts == POD_MOUNTS_NONE || self->mounts == POD_MOUNTS_READY),
        .is_preparing = !self->prepared && !self->prepare_retry_ms,
        .lacks_objects = self->pod->spec->n_ephemeralcontainers && lacks_objects(self),
        .refresh_until_ms = self->refresh_until_ms,
        .may_start = self->network_ready || self->pod->spec->hostnetwork,
        .sandbox_busy = self->sandbox_busy,
        .sandbox_retry_ms = self->sandbox_retry_ms,
        .removed = self->removed,
        .volumes_removed = self->volumes_removed,
        .settle_ms = self->args->kubelet->simulated ? 0 : POD_SETTLE_MS,
        .final_ = self->final_,
        .resizing = self->resizing.is_busy,
        .resize_retry_ms = self->resizing.retry_ms,
        .limits = self->limits,
        .cgroup = self->cgroup,
        .is_evicted = self->fail_reason && streq(self->fail_reason, POD_EVICTED),
        .must_clear = self->must_clear,
        .may_hold_mounts = self->mounts != POD_MOUNTS_NONE && self->mounts != POD_MOUNTS_RELEASED,
        .is_halted = self->is_halted,
        .stop_at_ms = self->stop_at_ms,
        .members = self->members.at,
        .members_len = self->members.len - self->image_volumes_len,
        .image_volumes_len = self->image_volumes_len,
        .containers = self->containers.at,
        .containers_len = self->containers.len,
        .sandboxes = self->sandboxes.at,
        .sandboxes_len = self->sandboxes.len,
    };
    view.awaits_policies = pod_policies_hold(self, &view);
    return view;
}

typedef struct {
    pod_t *self;
    arena_t *arena;
    const void **unpacked; // by index of the object: each is unpacked only once
    size_t unpacked_len;
} finder_t;
static const void *find_object(void *arg, object_kind_t kind, const char *name) {
    static const ProtobufCMessageDescriptor *const types[] = {
        [OBJECT_CONFIG_MAP] = &core__config_map__descriptor,
        [OBJECT_SECRET] = &core__secret__descriptor,
        [OBJECT_MASTER] = &core__service__descriptor,
        [OBJECT_SERVICES] = &api__list_reply__descriptor,
        [OBJECT_TOKEN] = &authentication__token_request__descriptor,
        [OBJECT_CLAIM] = &core__persistent_volume_claim__descriptor,
        [OBJECT_VOLUME] = &core__persistent_volume__descriptor,
        [OBJECT_DNS] = &core__service__descriptor,
        [OBJECT_RUNTIME_CLASS] = &node__runtime_class__descriptor,
        [OBJECT_RUNTIME] = &cri__status_response__descriptor,
    };
    finder_t *f = arg;
    if (kind == OBJECT_FILE_VALUE) return pod_env_files_value(f->self, name);
    if (kind == OBJECT_IMAGE) {
        size_t at = pod_member_at(f->self, arena_printf(f->arena, IMAGE_VOLUME_PREFIX "%s", name));
        return at == SIZE_MAX ? NULL : f->self->more.at[at].image_ref;
    }
    for (size_t i = 0; i < f->self->objects.len; i++) {
        const object_t *o = &f->self->objects.at[i];
        if (o->kind != kind || !streq(o->name, name) || !o->packed) continue;
        if (i >= f->unpacked_len) {
            f->unpacked_len = f->self->objects.len;
            f->unpacked = ARENA_ARRAY(f->arena, const void *, f->unpacked_len);
        }
        if (!f->unpacked[i])
            f->unpacked[i] = msg_unpack_own(f->arena, types[kind], blob_bytes(o->packed));
        return f->unpacked[i];
    }
    return NULL;
}

pod_scene_t pod_scene_of(pod_t *self, actor_t *me) {
    const pod_view_t view = pod_view_of(self, me);
    const pod_sandbox_t *sandbox = pod_sandbox(&view);
    const kubelet_args_t *a = self->args->kubelet;
    finder_t *finder = ARENA_NEW(actor_arena(me), finder_t);
    *finder = (finder_t){self, actor_arena(me)};
    return (pod_scene_t){
        .args = a,
        .node = self->args->node,
        .pod = self->pod,
        .pod_ip = self->pod->spec->hostnetwork ? or_empty(a->node_ip)
                  : sandbox                    ? or_empty(sandbox->ip)
                                               : "",
        .host_ip = or_empty(a->node_ip),
        .second_pod_ip = self->pod->spec->hostnetwork ? self->host_ipv6
                         : sandbox                    ? sandbox->second_ip
                                                      : NULL,
        .second_host_ip = self->host_ipv6,
        .resolv_conf = self->resolv_conf,
        .has_other_resolv_conf = self->has_other_resolv_conf,
        .hosts = self->hosts,
        .last_dns_ip = self->last_dns_ip,
        .is_on_dev_machine = dev_machine_is(),
        .last_dev_id = dev_machine_last_id(),
        .first_user = self->first_user,
        .claims_in_use = self->claims_in_use,
        .claims_are_held = self->claims_are_held,
        .find = find_object,
        .find_arg = finder,
    };
}

void pod_fail(pod_t *self, const char *reason, const char *message) {
    self->fail_reason = reason;
    free(self->fail_message);
    self->fail_message = str_dup(message);
    self->final_ = true;
}

void pod_clear(pod_t *self) {
    while (self->containers.len) {
        container_done(&self->containers.at[self->containers.len - 1]);
        self->containers.len--;
    }
    vec_done(&self->containers);
    vec_done(&self->containers_more);
    while (self->sandboxes.len) pod_drop_sandbox(self, self->sandboxes.len - 1);
    vec_done(&self->sandboxes);
    for (size_t i = 0; i < self->more.len; i++) more_done(&self->more.at[i]);
    vec_done(&self->more);
    vec_done(&self->members);
    for (size_t i = 0; i < self->ops.len; i++) pod_op_done(&self->ops.at[i]);
    vec_done(&self->ops);
    for (size_t i = 0; i < self->objects.len; i++) {
        free(self->objects.at[i].name);
        object_copies_release(&self->objects.at[i].packed);
    }
    vec_done(&self->objects);
    pod_files_done(self);
    free(self->policies.error);
    record_unref((record_t **)&self->record);
    blob_unref(&self->layers);
    blob_unref(&self->status);
    free(self->resizing.error);
    free(self->pending_reason);
    free(self->pending_message);
    free(self->fail_message);
    free(self->sandbox_error);
    free(self->claims_in_use);
    free(self->host_ipv6);
    free(self->resolv_conf);
    free(self->hosts);
    free(self->kubelet);
    free(self->runtime);
    free(self->host);
}
