// The pod actor's ears: what each answer changes in the view.
#include "actors/kubelet/logs/logs.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/kinds/podspec/restart_rules.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/canary.h"
#include "runtime/base/utf8.h"
#include "runtime/client/api_client.h"
#include "runtime/format/duration.h"
#include "runtime/format/ip.h"
#include "troupe/api.pb-c.h"

static const backoff_t crash_backoff = {.first_ms = CRASH_DELAY_FIRST_MS,
                                        .max_ms = CRASH_DELAY_MAX_MS};
static const backoff_t retry_backoff = {.first_ms = POD_RETRY_FIRST_MS, .max_ms = POD_RETRY_MAX_MS};
static const backoff_t relist_backoff = {.first_ms = POD_END_LOOK_MS, .max_ms = POD_HOLD_MS};

static int64_t ms_of(int64_t ns) { return ns / 1000000; }

static void hold(actor_t *me, int64_t ms) {
    pod_t *self = actor_state(me);
    self->hold_until_ms = actor_wall_ms(me) + ms;
    actor_timer(me, POD_TAG_WAKE, ms);
}

static void tell_owned(actor_t *me, const char *id) {
    const pod_t *self = actor_state(me);
    Node__PodOwns owns = {.base.descriptor = &node__pod_owns__descriptor,
                          .uid = self->args->uid,
                          .id = id};
    pod_tell(me, &owns.base);
}

void pod_tell_again(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->sandboxes.len; i++) tell_owned(me, self->sandboxes.at[i].id);
    for (size_t i = 0; i < self->containers.len; i++) tell_owned(me, self->containers.at[i].id);
    self->is_unheard = true;
    self->done_told = false;
    // The end of what nobody knew to be ours was told to nobody.
    actor_timer(me, POD_TAG_LOOK, POD_HOLD_MS);
}

// ---- containers -------------------------------------------------------------------------------
static void ask_message(actor_t *me, const pod_container_t *c, size_t member) {
    pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    pod_scene_t scene = pod_scene_of(self, me);
    op_t *op = pod_op(self, OP_MESSAGE, c->id, self->more.at[member].name);
    Node__HostRead request = {.base.descriptor = &node__host_read__descriptor,
                              .path = pod_message_path(&scene, c->name, c->attempt, arena),
                              .max_bytes = POD_MESSAGE_MAX_BYTES,
                              .tail = true};
    pod_ask_runtime(me, op, &request.base, POD_CALL_TIMEOUT_MS);
}

// An end is weighed once: how long it ran decides whether the next start is punished for it.
static void notice_end(actor_t *me, size_t at) {
    pod_t *self = actor_state(me);
    pod_container_t *c = &self->containers.at[at];
    if (self->containers_more.at[at].noticed_end) return;
    self->containers_more.at[at].noticed_end = true;
    size_t member = pod_member_at(self, c->name);
    if (member == SIZE_MAX) return;
    pod_member_t *m = &self->members.at[member];
    if (c->started_ms && c->finished_ms - c->started_ms >= CRASH_FORGIVEN_MS) m->crash_delay_ms = 0;
    self->more.at[member].backoff_told = false;
    const pod_view_t view = pod_view_of(self, me);
    if (m->is_init || pod_restarts(&view, m, c)) pod_refresh_objects(me);
    if (!self->args->kubelet->simulated) ask_message(me, c, member);
}

static container_state_t state_of(Cri__ContainerState s) {
    switch (s) {
    case CRI__CONTAINER_STATE__CONTAINER_CREATED: return CONTAINER_CREATED;
    case CRI__CONTAINER_STATE__CONTAINER_RUNNING: return CONTAINER_RUNNING;
    case CRI__CONTAINER_STATE__CONTAINER_EXITED: return CONTAINER_EXITED;
    default: return CONTAINER_UNKNOWN;
    }
}

// An end that was told and does not show yet; under load, or while its output is drained, for long.
static void seek_end(actor_t *me, size_t at) {
    pod_t *self = actor_state(me);
    container_more_t *more = &self->containers_more.at[at];
    if (!more->end_look_ms) return;
    actor_timer(me, POD_TAG_END, more->end_look_ms);
    more->end_look_ms = backoff_next_ms(relist_backoff, more->end_look_ms);
}

void pod_expect_end(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, id);
    if (at != SIZE_MAX) self->containers_more.at[at].end_look_ms = POD_END_LOOK_MS;
    pod_ask_container(me, id);
}

void pod_seek_ends(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->containers.len; i++)
        if (self->containers_more.at[i].end_look_ms &&
            self->containers.at[i].state != CONTAINER_EXITED)
            pod_ask_container(me, self->containers.at[i].id);
}

static container_user_t *user_new(const Cri__LinuxContainerUser *from) {
    size_t len = from->n_supplemental_groups;
    container_user_t *user = mem_new(sizeof *user + len * sizeof *user->groups);
    *user = (container_user_t){from->uid, from->gid, len};
    for (size_t i = 0; i < len; i++) user->groups[i] = from->supplemental_groups[i];
    return user;
}

// containerd loses the exit code of a task that it has deleted before it could store the end.
static void restore_exit_code(pod_t *self, pod_container_t *c) {
    const Core__ContainerStatus *stored = pod_status_told(self, c->name, c->id);
    const Core__ContainerStateTerminated *end =
        stored && stored->state ? stored->state->terminated : NULL;
    if (!end || !streq(or_empty(c->reason), POD_REASON_LOST)) return;
    c->exit_code = end->exitcode;
    c->finished_ms = time_wall_ms(end->finishedat);
    pod_set_text(&c->reason, end->reason);
}

static void heard_container(actor_t *me, const op_t *op, const Cri__ContainerStatusResponse *body) {
    pod_t *self = actor_state(me);
    const Cri__ContainerStatus *s = body->status;
    size_t at = pod_container_at(self, op->id);
    if (at == SIZE_MAX || !s || self->containers_more.at[at].remains == POD_REMAINS_FOUND) return;
    pod_container_t *c = &self->containers.at[at];
    // Answers overtake each other: an older one takes no end back.
    if (c->state == CONTAINER_EXITED && s->state != CRI__CONTAINER_STATE__CONTAINER_EXITED) return;
    bool had_ended = c->state == CONTAINER_EXITED;
    // Its exit may have come before this actor, and CRI shows that only later and without an event.
    if (c->adopted && !c->created_ms && s->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING)
        pod_remains_check_task(me, c->id);
    c->state = state_of(s->state);
    if (c->adopted && c->state == CONTAINER_CREATED) c->orphaned = true;
    if (CANARY(KUBELET_RESTARTS_ADOPTED) && c->adopted && c->state == CONTAINER_RUNNING)
        c->state = CONTAINER_UNKNOWN;
    c->created_ms = ms_of(s->created_at);
    c->started_ms = ms_of(s->started_at);
    if (!c->finished_ms || !streq(or_empty(s->reason), POD_REASON_LOST)) {
        c->finished_ms = ms_of(s->finished_at);
        c->exit_code = s->exit_code;
        if (!is_empty(s->reason)) pod_set_text(&c->reason, s->reason);
        restore_exit_code(self, c);
    }
    if (!is_empty(s->message)) pod_set_text(&c->message, s->message);
    if (s->image) pod_set_text(&c->image, s->image->image);
    pod_set_text(&c->image_ref, s->image_ref);
    if (!c->user && s->user && s->user->linux) c->user = user_new(s->user->linux);
    pod_read_marks(self, c, s);
    c->cut_off = pod_is_cut_off(c);
    if (pod_is_outcome_unknown(c)) {
        c->exit_code = POD_EXIT_KILLED;
        pod_set_text(&c->reason, POD_REASON_UNKNOWN);
    }
    if (c->state == CONTAINER_EXITED) {
        c->stopping = false;
        c->busy &= had_ended; // a removal goes on
        pod_remains_check(me, at);
        if (!c->cut_off) notice_end(me, at);
    } else {
        seek_end(me, at);
    }
}

static void container_gone(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, id);
    if (at == SIZE_MAX) return;
    self->containers_more.at[at].is_unlisted = true;
    pod_remains_check(me, at);
    if (self->containers_more.at[at].remains == POD_REMAINS_NONE)
        pod_drop_container(self, at, true, actor_wall_ms(me));
}

static void report_unloaded(actor_t *me, size_t at, const Cri__Container *seen) {
    container_more_t *more = &((pod_t *)actor_state(me))->containers_more.at[at];
    const bool was_unloaded = more->is_unloaded;
    more->is_unloaded = false;
    for (size_t i = 0; i < seen->n_labels; i++)
        more->is_unloaded |= streq(seen->labels[i]->key, POD_LABEL_UNLOADED);
    if (more->is_unloaded && !was_unloaded && state_of(seen->state) == CONTAINER_RUNNING)
        pod_event(me, seen->metadata->name, "Warning", "ContainerNotListed",
                  "containerd runs container %s but has not loaded it, as after a start on a full "
                  "disk. The container keeps running. containerd needs free disk space and a "
                  "restart",
                  seen->metadata->name);
}

static void heard_containers(actor_t *me, const op_t *op, const Cri__ListContainersResponse *body) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < body->n_containers; i++) {
        const Cri__Container *seen = body->containers[i];
        if (!seen->metadata) continue;
        bool is_new = pod_container_at(self, seen->id) == SIZE_MAX;
        pod_container_t *c = pod_add_container(self, seen->id, seen->pod_sandbox_id,
                                               seen->metadata->name, seen->metadata->attempt);
        if (pod_is_recalled(c)) pod_set_text(&c->sandbox_id, seen->pod_sandbox_id);
        if (is_new) {
            tell_owned(me, seen->id);
            c->adopted = true;
            c->state = state_of(seen->state);
            if (c->state == CONTAINER_RUNNING) pod_adopt_health(self, c->name, c->id);
        }
        bool is_known = !is_new && c->created_ms && c->state == state_of(seen->state);
        size_t at = pod_container_at(self, seen->id);
        self->containers_more.at[at].is_unlisted = false;
        report_unloaded(me, at, seen);
        bool end_is_due =
            c->state != CONTAINER_EXITED && self->containers_more.at[at].end_look_ms > 0;
        if (is_known && !end_is_due) continue;
        self->looking++;
        pod_ask_container(me, seen->id)->of_look = true;
    }
    // What we knew before we asked, and is not there any more, is gone.
    for (size_t i = self->containers.len; i-- > 0;) {
        bool seen = self->containers_more.at[i].since > op->number ||
                    pod_is_recalled(&self->containers.at[i]);
        for (size_t k = 0; k < body->n_containers && !seen; k++)
            seen = streq(body->containers[k]->id, self->containers.at[i].id);
        if (!seen) container_gone(me, self->containers.at[i].id);
    }
}

// ---- sandboxes --------------------------------------------------------------------------------
static void heard_sandbox(actor_t *me, const op_t *op, const Cri__PodSandboxStatusResponse *body) {
    pod_t *self = actor_state(me);
    const Cri__PodSandboxStatus *s = body->status;
    size_t at = pod_sandbox_at(self, op->id);
    if (at == SIZE_MAX || !s) return;
    pod_sandbox_t *sandbox = &self->sandboxes.at[at];
    sandbox->ready = s->state == CRI__POD_SANDBOX_STATE__SANDBOX_READY;
    sandbox->created_ms = ms_of(s->created_at);
    if (!s->network || is_empty(s->network->ip)) return;
    pod_set_text(&sandbox->ip, s->network->ip);
    // The API accepts one address of each family, and a plugin may give more.
    for (size_t i = 0; i < s->network->n_additional_ips && !sandbox->second_ip; i++) {
        const char *ip = s->network->additional_ips[i]->ip;
        ip_family_t family = ip_parse(ip).family;
        if (family != IP_NONE && family != ip_parse(sandbox->ip).family)
            pod_set_text(&sandbox->second_ip, ip);
    }
}

static void heard_sandboxes(actor_t *me, const op_t *op, const Cri__ListPodSandboxResponse *body) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < body->n_items; i++) {
        const Cri__PodSandbox *seen = body->items[i];
        if (!seen->metadata) continue;
        bool ready = seen->state == CRI__POD_SANDBOX_STATE__SANDBOX_READY;
        size_t at = pod_sandbox_at(self, seen->id);
        bool is_new = at == SIZE_MAX;
        if (is_new && !ready && self->sandbox_busy) continue; // the one that we are making
        pod_sandbox_t *s = pod_add_sandbox(self, seen->id, seen->metadata->attempt);
        if (is_new) tell_owned(me, seen->id);
        bool changed = is_new || !s->created_ms || s->ready != ready;
        s->ready = ready;
        if (!changed) continue;
        self->looking++;
        pod_ask_sandbox(me, seen->id)->of_look = true;
    }
    for (size_t i = self->sandboxes.len; i-- > 0;) {
        bool seen = self->sandbox_busy || self->sandboxes.at[i].busy;
        for (size_t k = 0; k < body->n_items && !seen; k++)
            seen = streq(body->items[k]->id, self->sandboxes.at[i].id);
        if (!seen) pod_drop_sandbox(self, i);
    }
}

// Half a look is none: what it did not show may well be there.
static void look_step_done(actor_t *me) {
    pod_t *self = actor_state(me);
    if (!self->looking || --self->looking) return;
    self->looked |= !self->look_failed;
    if (self->looks_again) actor_timer(me, POD_TAG_LOOK_SOON, POD_SANDBOX_LOOK_MS);
}

static void look_step_failed(actor_t *me) {
    pod_t *self = actor_state(me);
    self->look_failed = true;
    look_step_done(me);
    actor_timer(me, POD_TAG_LOOK, POD_EXIT_LOOK_MS);
}

static void heard_new_sandbox(actor_t *me, const op_t *op, const Cri__RunPodSandboxResponse *body) {
    pod_t *self = actor_state(me);
    pod_sandbox_t *s = pod_add_sandbox(self, body->pod_sandbox_id, op->attempt);
    s->ready = true;
    tell_owned(me, body->pod_sandbox_id);
    self->sandbox_delay_ms = self->sandbox_reserved_tries = 0;
    pod_set_text((const char **)&self->sandbox_error, NULL);
    // The sandbox counts once its address is known: sandbox_busy ends with the status.
    pod_ask_sandbox(me, body->pod_sandbox_id)->of_run = true;
}

static void sandbox_failed(actor_t *me, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    self->sandbox_busy = false;
    // The name is held by a call that outlived its caller: it ends in a moment.
    if (strstr(why, "reserved") && self->sandbox_reserved_tries++ < POD_RESERVED_TRIES) {
        self->sandbox_retry_ms = actor_wall_ms(me) + POD_EXIT_LOOK_MS;
        pod_look(me);
        return;
    }
    self->sandbox_delay_ms = backoff_next_ms(retry_backoff, self->sandbox_delay_ms);
    self->sandbox_retry_ms = actor_wall_ms(me) + self->sandbox_delay_ms;
    pod_event(me, NULL, "Warning", "FailedCreatePodSandBox", "Failed to create pod sandbox: %s",
              why);
    pod_set_text((const char **)&self->sandbox_error, why);
    for (size_t i = 0; i < self->objects.len; i++) // the class may be created or replaced
        if (self->objects.at[i].kind == OBJECT_RUNTIME_CLASS) self->objects.at[i].known = false;
    // It may stand all the same (a timeout says nothing).
    pod_look(me);
}

// ---- creating, starting -----------------------------------------------------------------------
static void retry_member(actor_t *me, size_t at, const char *reason, const char *why) {
    pod_t *self = actor_state(me);
    pod_member_t *m = &self->members.at[at];
    member_more_t *more = &self->more.at[at];
    m->busy = false;
    more->retry_delay_ms = backoff_next_ms(retry_backoff, more->retry_delay_ms);
    m->retry_ms = actor_wall_ms(me) + more->retry_delay_ms;
    pod_set_waiting(self, at, reason, why);
    pod_event(me, more->name, "Warning", "Failed", "Error: %s", why);
}

static void heard_create(actor_t *me, const op_t *op, const Cri__CreateContainerResponse *body) {
    pod_t *self = actor_state(me);
    size_t at = pod_member_at(self, op->member);
    if (at == SIZE_MAX) return;
    pod_member_t *m = &self->members.at[at];
    const pod_view_t view = pod_view_of(self, me);
    const pod_container_t *before = pod_newest(&view, m);
    // Each start after an end makes the next one wait longer.
    if (before && before->replaced)
        m->crash_delay_ms = 0;
    else if (before && before->state == CONTAINER_EXITED && !m->is_init)
        m->crash_delay_ms = backoff_next_ms(crash_backoff, m->crash_delay_ms);
    else if (before && before->state == CONTAINER_EXITED && before->exit_code != 0)
        m->crash_delay_ms = backoff_next_ms(crash_backoff, m->crash_delay_ms);
    else if (!before && m->last_end &&
             restart_action_of(self->pod->spec, m->spec, m->last_end->exitcode) ==
                 RESTART_ALL_CONTAINERS)
        m->crash_delay_ms = backoff_next_ms(crash_backoff, m->crash_delay_ms);
    pod_env_files_forget(&self->more.at[at]);
    pod_container_t *c =
        pod_add_container(self, body->container_id, op->id, op->member, op->attempt);
    c->state = CONTAINER_CREATED;
    c->adopted = c->orphaned = false; // a look may have seen it before this answer
    c->hash = m->hash;
    c->created_ms = actor_wall_ms(me);
    pod_set_text(&c->image, self->more.at[at].image_tag);
    pod_set_text(&c->image_ref, self->more.at[at].image_digest);
    m->busy = false;
    m->image = IMAGE_NEEDED;
    m->attempt_next = op->attempt + 1;
    m->retry_ms = 0;
    m->ready = !m->spec->readinessprobe;
    m->started = !m->spec->startupprobe;
    self->more.at[at].retry_delay_ms = 0;
    self->more.at[at].reserved_tries = 0;
    self->more.at[at].post_start_done = false;
    pod_set_waiting(self, at, NULL, NULL);
    tell_owned(me, body->container_id);
    pod_event(me, op->member, "Normal", "Created", "Created container: %s", op->member);
}

static void create_failed(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    size_t at = pod_member_at(self, op->member);
    if (at == SIZE_MAX) return;
    pod_env_files_forget(&self->more.at[at]);
    // Ours to fix in the spec or its objects (INVALID), or the runtime's failure.
    bool is_config = err == ERR_INVALID;
    pod_member_t *m = &self->members.at[at];
    // The name is held by a call that outlived its caller. Its container will show, or the name
    // will be free; only a name that stays taken costs a number.
    if (strstr(why, "reserved")) {
        if (self->more.at[at].reserved_tries++ < POD_RESERVED_TRIES) {
            m->busy = false;
            m->retry_ms = actor_wall_ms(me) + POD_EXIT_LOOK_MS;
            pod_look(me);
            return;
        }
        m->attempt_next = op->attempt + 1;
    }
    retry_member(me, at, is_config ? "CreateContainerConfigError" : "CreateContainerError", why);
    if (strstr(why, "error unpacking image")) {
        self->more.at[at].lacks_layers = true;
        m->image = IMAGE_NEEDED;
    }
    if (is_config)
        for (size_t i = 0; i < self->objects.len; i++) self->objects.at[i].known = false;
    if (!is_config) pod_look(me);
    if (op->kind == OP_STEPS) pod_image_volumes_recheck(self);
}

static void heard_start(actor_t *me, const op_t *op) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, op->id);
    if (at == SIZE_MAX) return;
    pod_container_t *c = &self->containers.at[at];
    c->busy = false;
    // It may have ended before its start was answered.
    if (c->state == CONTAINER_CREATED) {
        c->state = CONTAINER_RUNNING;
        c->started_ms = actor_wall_ms(me);
    }
    pod_event(me, op->member, "Normal", "Started", "Started container %s", op->member);
    pod_ask_container(me, op->id);
    size_t member = pod_member_at(self, op->member);
    const Core__Container *spec = member == SIZE_MAX ? NULL : self->members.at[member].spec;
    if (!spec || !spec->lifecycle || !spec->lifecycle->poststart) return;
    c->hooking = c->state == CONTAINER_RUNNING;
    const op_t *hook = pod_op(self, OP_POST_START, op->id, op->member);
    if (!pod_run_hook(me, hook, spec, spec->lifecycle->poststart, POD_HOOK_TIMEOUT_MS))
        pod_fail_op(me, hook, "invalid handler");
}

static void start_failed(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, op->id);
    if (at == SIZE_MAX) return;
    self->containers.at[at].busy = false;
    if (err == ERR_UNAVAILABLE || err == ERR_TIMEOUT) self->containers.at[at].orphaned = true;
    size_t member = pod_member_at(self, op->member);
    if (member != SIZE_MAX)
        self->members.at[member].retry_ms = actor_wall_ms(me) + POD_RETRY_FIRST_MS;
    // containerd refuses a second start when that of an earlier actor has gone on.
    if (!strstr(why, "failed to set starting state"))
        pod_event(me, op->member, "Warning", "Failed", "Error: %s", why);
    // A container that could not start has EXITED with a StartError: it crash-loops like others.
    pod_ask_container(me, op->id);
}

static void post_start_ended(actor_t *me, const op_t *op, bool failed) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, op->id), member = pod_member_at(self, op->member);
    if (!failed && at != SIZE_MAX) self->containers.at[at].hooking = false;
    if (!failed || member == SIZE_MAX) return;
    pod_event(me, op->member, "Warning", "FailedPostStartHook", "PostStartHook failed");
    // The plan stops it. Until then `hooking` stays: this container never counts as running.
    member_more_t *more = &self->more.at[member];
    free(more->unhealthy_id);
    more->unhealthy_id = str_dup(op->id);
    more->unhealthy_probe = NULL;
}

// With FallbackToLogsOnError the end of the log is the message of a container that wrote none.
static bool wants_log(const pod_t *self, const op_t *op, const pod_container_t *c) {
    size_t member = pod_member_at(self, op->member);
    return member != SIZE_MAX && c->exit_code != 0 &&
           streq(or_empty(self->members.at[member].spec->terminationmessagepolicy),
                 "FallbackToLogsOnError");
}

static void ask_log_tail(actor_t *me, const op_t *op, const pod_container_t *c) {
    pod_t *self = actor_state(me);
    const Meta__ObjectMeta *meta = self->pod->metadata;
    const char *dir = pod_log_dir(self->args->kubelet, or_empty(meta->namespace_),
                                  or_empty(meta->name), or_empty(meta->uid), actor_arena(me));
    op_t *tail = pod_op(self, OP_LOG_TAIL, op->id, op->member);
    Node__HostRead request = {.base.descriptor = &node__host_read__descriptor,
                              .path = arena_printf(actor_arena(me), "%s/%s/%u.log", dir, c->name,
                                                   c->attempt),
                              .max_bytes = POD_LOG_READ_BYTES,
                              .tail = true};
    pod_ask_runtime(me, tail, &request.base, POD_CALL_TIMEOUT_MS);
}

static void heard_message(actor_t *me, const op_t *op, const Node__HostReadReply *body) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, op->id);
    if (at == SIZE_MAX || self->containers_more.at[at].message_read) return;
    pod_container_t *c = &self->containers.at[at];
    const char *data = body->data.len ? (const char *)body->data.data : "";
    text_t text = {.arena = actor_arena(me)};
    if (op->kind == OP_LOG_TAIL) {
        text_t plain = {.arena = actor_arena(me)};
        logs_last_text(data, body->data.len, body->data.len == POD_LOG_READ_BYTES,
                       POD_LOG_TAIL_LINES, POD_LOG_TAIL_BYTES, &plain);
        utf8_add_mended(&text, text_str(&plain), plain.len);
    } else {
        utf8_add_mended(&text, data, body->data.len);
        if (!text.len && wants_log(self, op, c)) {
            ask_log_tail(me, op, c);
            return;
        }
    }
    self->containers_more.at[at].message_read = true;
    if (text.len) pod_set_text(&c->message, text_str(&text));
}

// ---- stopping ---------------------------------------------------------------------------------
static void heard_removed_sandbox(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    for (size_t i = self->containers.len; i-- > 0;)
        if (streq(self->containers.at[i].sandbox_id, id))
            pod_drop_container(self, i, false, actor_wall_ms(me));
    size_t at = pod_sandbox_at(self, id);
    if (at != SIZE_MAX) pod_drop_sandbox(self, at);
}

static void heard_stopped_sandbox(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    size_t at = pod_sandbox_at(self, id);
    if (at == SIZE_MAX) return;
    self->sandboxes.at[at].busy = self->sandboxes.at[at].ready = false;
    self->sandboxes.at[at].stopped = true;
    for (size_t i = 0; i < self->containers.len; i++)
        if (streq(self->containers.at[i].sandbox_id, id) &&
            self->containers.at[i].state != CONTAINER_EXITED)
            pod_ask_container(me, self->containers.at[i].id);
}

static void pre_stop_ended(actor_t *me, const op_t *op, bool failed) {
    if (failed) pod_event(me, op->member, "Warning", "FailedPreStopHook", "PreStopHook failed");
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, op->id);
    if (at != SIZE_MAX && self->containers.at[at].only_hook) {
        self->containers.at[at].pre_stopped = true;
        self->containers.at[at].busy = false;
        return;
    }
    int64_t left_s = op->grace_s - (actor_now_ms(me) - op->began_ms) / 1000;
    // A hook that used all of the grace leaves the container a moment all the same.
    pod_stop_now(me, op->id, left_s < LAST_GRACE_S ? LAST_GRACE_S : left_s);
}

static void heard_node_file(actor_t *me, const op_t *op, const Node__HostReadReply *body) {
    pod_t *self = actor_state(me);
    text_t text = TEXT_HEAP; // empty if there is no such file
    if (body) utf8_add_mended(&text, (const char *)body->data.data, body->data.len);
    bool is_hosts = streq(op->id, NODE_HOSTS);
    char **file = is_hosts ? &self->hosts : &self->resolv_conf;
    self->resolv_reads += !is_hosts;
    if (is_hosts || !*file || pod_can_reach_servers(text_str(&text), actor_arena(me))) {
        free(*file);
        *file = text_steal(&text);
        if (!is_hosts) self->has_other_resolv_conf = !streq(op->id, NODE_RESOLV_CONF);
    }
    text_done(&text);
    pod_read_node_files(me);
}

static void status_failed(actor_t *me, const op_t *op) {
    if (op->of_look)
        look_step_failed(me);
    else
        actor_timer(me, POD_TAG_LOOK, POD_HOLD_MS);
}

// ---- the two doors ----------------------------------------------------------------------------
void pod_heard(actor_t *me, const op_t *op, const void *body) {
    pod_t *self = actor_state(me);
    switch (op->kind) {
    case OP_LIST_SANDBOXES:
        heard_sandboxes(me, op, body);
        look_step_done(me);
        break;
    case OP_LIST_CONTAINERS:
        heard_containers(me, op, body);
        look_step_done(me);
        break;
    case OP_SANDBOX_STATUS:
        heard_sandbox(me, op, body);
        if (op->of_run) self->sandbox_busy = false;
        if (op->of_look) look_step_done(me);
        break;
    case OP_CONTAINER_STATUS:
        heard_container(me, op, body);
        if (op->of_look) look_step_done(me);
        break;
    case OP_OBJECT: pod_object_received(me, op, body); break;
    case OP_PREPARE:
        self->steps_done = op->steps_done;
        if (op->steps_done) {
            self->preparing = false;
            break;
        }
        self->first_user = ((const Node__HostPrepareReply *)body)->first_user;
        self->sandbox_delay_ms = 0;
        self->cgroup = self->resizing.limits;
        pod_report_mount_options(me);
        pod_change_group(me);
        pod_files_watch(me);
        pod_storage_watch(me, 0);
        break;
    case OP_GROUP: {
        const char *error = ((const Node__HostMeasureReply *)body)->group_error;
        if (*error)
            pod_event(me, NULL, "Warning", "VolumePermissionChangeFailed",
                      "not all files of its claims could be given to the fsGroup: %s", error);
        pod_read_node_files(me);
        break;
    }
    case OP_NODE_FILE: heard_node_file(me, op, body); break;
    case OP_FILES: pod_files_sync(me); break;
    case OP_LAYERS: pod_layers_measured(me, body); break;
    case OP_MEASURE: pod_folders_measured(me, body); break;
    case OP_RUN_SANDBOX: heard_new_sandbox(me, op, body); break;
    case OP_STOP_SANDBOX: heard_stopped_sandbox(me, op->id); break;
    case OP_REMOVE_SANDBOX: heard_removed_sandbox(me, op->id); break;
    case OP_IMAGE_STATUS:
    case OP_FOLDER:
    case OP_STAND_IN:
    case OP_PULL:
    case OP_PULLED_IMAGE:
    case OP_FALLBACK: pod_image_on_reply(me, op, body); break;
    case OP_STEPS: {
        size_t member = pod_member_at(self, op->member);
        if (member != SIZE_MAX && self->more.at[member].has_new_image)
            self->members.at[member].busy = false;
        else if (member != SIZE_MAX)
            pod_create_now(me, member, op->attempt, op->id);
        break;
    }
    case OP_ENV_FILE: pod_env_files_read(me, op, body); break;
    case OP_DEVICES: pod_grants_answered(me, op, body); break;
    case OP_CREATE: heard_create(me, op, body); break;
    case OP_START: heard_start(me, op); break;
    case OP_DRAIN: pod_stop_drained(me, op->id, op->grace_s); break;
    case OP_PRE_STOP: pre_stop_ended(me, op, !pod_hook_succeeded(body)); break;
    case OP_POST_START: post_start_ended(me, op, !pod_hook_succeeded(body)); break;
    case OP_STOP: pod_expect_end(me, op->id); break;
    case OP_REMOVE: {
        size_t at = pod_container_at(self, op->id);
        if (at != SIZE_MAX) pod_drop_container(self, at, false, actor_wall_ms(me));
        break;
    }
    case OP_MOUNTS:
    case OP_MOUNTS_GROUP: pod_mounts_answered(me, op, body); break;
    case OP_VOLUMES: pod_mounts_release(me); break;
    case OP_REMAINS_PAUSE: pod_remains_retry(me, op); break;
    case OP_REMAINS: pod_remains_removed(me, op); break;
    case OP_TASK: pod_remains_on_task(me, op, body, ERR_OK); break;
    case OP_SEARCH: pod_remains_on_cgroups(me, body); break;
    case OP_SEARCH_PAUSE: pod_remains_search_again(me); break;
    case OP_LOGS:
    case OP_RELEASE_MOUNTS: break;
    case OP_RESIZE_CGROUP:
    case OP_MEMORY:
    case OP_RESIZE: pod_resize_answered(me, op, body); break;
    case OP_TRACES:
        self->removing = false;
        self->removed = true;
        break;
    case OP_MESSAGE:
    case OP_LOG_TAIL: heard_message(me, op, body); break;
    case OP_PROBE_CHECK: pod_probe_checked(me, op); break;
    case OP_POLICIES:
    case OP_POLICY_SETTING:
    case OP_POLICY_RULES: pod_policies_answered(me, op, body); break;
    case OP_TELL:
    case OP_PROBE: break; // its two kinds of answers are told apart by the actor
    }
}

void pod_heard_failure(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    switch (op->kind) {
    case OP_LIST_SANDBOXES:
    case OP_LIST_CONTAINERS: look_step_failed(me); break;
    case OP_SANDBOX_STATUS: {
        size_t at = pod_sandbox_at(self, op->id);
        if (op->of_run) self->sandbox_busy = false;
        if (err != ERR_NOT_FOUND) {
            status_failed(me, op);
            break;
        }
        if (at != SIZE_MAX) pod_drop_sandbox(self, at);
        if (op->of_look)
            look_step_done(me);
        else
            pod_look(me); // its containers may have gone with it
        break;
    }
    case OP_CONTAINER_STATUS:
        if (err != ERR_NOT_FOUND) {
            status_failed(me, op);
            break;
        }
        container_gone(me, op->id);
        if (op->of_look) look_step_done(me);
        break;
    case OP_OBJECT: pod_object_failed(me, op, err); break;
    case OP_GROUP:
    case OP_PREPARE:
        pod_event(me, NULL, "Warning", "FailedMount", "error making pod data directories: %s", why);
        self->prepare_retry_ms = actor_wall_ms(me) + POD_HOLD_MS * 2;
        break;
    case OP_FILES: pod_files_not_written(me); break;
    case OP_LAYERS:
    case OP_MEASURE: pod_storage_watch(me, 0); break;
    case OP_NODE_FILE:
        if (err == ERR_NOT_FOUND)
            heard_node_file(me, op, NULL);
        else
            hold(me, POD_HOLD_MS);
        break;
    case OP_RUN_SANDBOX: sandbox_failed(me, err, why); break;
    case OP_STOP_SANDBOX:
    case OP_REMOVE_SANDBOX: {
        size_t at = pod_sandbox_at(self, op->id);
        if (err == ERR_NOT_FOUND)
            heard_removed_sandbox(me, op->id);
        else if (at != SIZE_MAX) {
            self->sandboxes.at[at].busy = false;
            pod_event(me, NULL, "Warning", "FailedKillPod", "error killing pod: %s", why);
            hold(me, POD_HOLD_MS);
        }
        break;
    }
    case OP_IMAGE_STATUS:
    case OP_FOLDER:
    case OP_STAND_IN:
    case OP_PULL:
    case OP_PULLED_IMAGE:
    case OP_FALLBACK: pod_image_on_failure(me, op, err, why); break;
    case OP_ENV_FILE:
        if (err == ERR_NOT_FOUND)
            pod_env_files_read(me, op, NULL);
        else
            create_failed(me, op, err, why);
        break;
    case OP_STEPS:
    case OP_CREATE: create_failed(me, op, err, why); break;
    case OP_DEVICES:
        if (op->member)
            create_failed(me, op, err, why);
        else
            pod_grants_refused(me, why);
        break;
    case OP_START: start_failed(me, op, err, why); break;
    case OP_DRAIN: {
        size_t at = pod_container_at(self, op->id);
        if (at != SIZE_MAX) self->containers_more.at[at].drain_grace_s = op->grace_s;
        actor_timer(me, POD_TAG_DRAIN, POD_DRAIN_AGAIN_MS);
        break;
    }
    case OP_PRE_STOP: pre_stop_ended(me, op, true); break;
    case OP_POST_START: post_start_ended(me, op, true); break;
    case OP_STOP:
    case OP_REMOVE: {
        size_t at = pod_container_at(self, op->id);
        if (err == ERR_NOT_FOUND)
            container_gone(me, op->id);
        else if (at != SIZE_MAX) {
            pod_container_t *c = &self->containers.at[at];
            bool removes = op->kind == OP_REMOVE;
            c->busy = c->stopping = false;
            c->failed_removals += removes && err != ERR_UNAVAILABLE && err != ERR_TIMEOUT;
            pod_event(me, c->name, "Warning", removes ? "FailedRemoveContainer" : "FailedKillPod",
                      "error %s container %s: %s", removes ? "removing" : "killing", c->name, why);
            pod_ask_container(me, op->id);
            hold(me, POD_HOLD_MS);
        }
        break;
    }
    case OP_RESIZE_CGROUP:
    case OP_MEMORY:
    case OP_RESIZE: pod_resize_failed(me, op, why); break;
    case OP_MOUNTS:
    case OP_MOUNTS_GROUP: pod_mounts_failed(me, op, err, why); break;
    case OP_RELEASE_MOUNTS:
    case OP_VOLUMES:
        self->volumes_removed = false;
        if (self->mounts == POD_MOUNTS_RELEASED) self->mounts = POD_MOUNTS_UNKNOWN;
        hold(me, POD_HOLD_MS);
        break;
    case OP_TRACES:
        self->removing = false;
        hold(me, POD_HOLD_MS);
        break;
    case OP_PROBE_CHECK:
    case OP_PROBE: pod_probe_failed(me, op, err, why); break;
    case OP_POLICIES:
    case OP_POLICY_SETTING:
    case OP_POLICY_RULES: pod_policies_failed(me, op, err, why); break;
    case OP_TELL: actor_timer(me, POD_TAG_TELL, POD_EXIT_LOOK_MS); break;
    case OP_REMAINS:
    case OP_REMAINS_PAUSE: pod_remains_failed(me, op, err); break;
    case OP_TASK: pod_remains_on_task(me, op, NULL, err); break;
    case OP_SEARCH:
    case OP_SEARCH_PAUSE: pod_remains_on_cgroups(me, NULL); break;
    case OP_LOGS: // they go with the pod then
    case OP_MESSAGE:
    case OP_LOG_TAIL: break;
    }
}
