// pod - one pod on its node: pod/NS.NAME.UID, a child of the kubelet.
//
//     PodWish ─► spec ┐                      ┌─► questions to runtime/NODE
//     answers ─► view ┴─► pod_plan, pod_status┴─► PodReport, PodEvent, PodDone to kubelet/NODE
//
// It knows the runtime's present only by asking; after its own death it asks again and goes on with
// what runs. It never touches the machine: so it runs the same on a simulated node.
#include "actors/kubelet/pod/pod_state.h"
#include "cri/containerd_tasks.pb-c.h"
#include "cri/google.pb-c.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/suspect.h"
#include "runtime/base/log.h"
#include "runtime/base/utf8.h"
#include "runtime/client/api_client.h"
#include "runtime/format/number.h"
#include "troupe/devices.pb-c.h"
#include "troupe/mounts.pb-c.h"

// The kubelet is what leaves out a pod that is set aside.
static suspect_t pod_suspect(const record_t *pod) {
    return pod ? suspect_of("kubelet", &pod_kind, pod->object) : (suspect_t){0};
}

// ---- handlers ---------------------------------------------------------------------------------
static void set_kill_time(pod_t *self, int64_t kill_at_ms) {
    bool has_one = self->leaving || self->gone;
    if (has_one && kill_at_ms + POD_HOLD_MS >= self->kill_at_ms) return;
    // Grace has shrunk: those that are being stopped are told again.
    for (size_t i = 0; has_one && i < self->containers.len; i++)
        if (self->containers.at[i].stopping) self->containers.at[i].busy = false;
    self->kill_at_ms = kill_at_ms;
}

static void take_leave(actor_t *me, const Core__Pod *pod) {
    pod_t *self = actor_state(me);
    const Meta__ObjectMeta *meta = pod->metadata;
    int64_t grace_s = meta->has_deletiongraceperiodseconds ? meta->deletiongraceperiodseconds : 30;
    if (self->must_clear && grace_s > EVICTION_GRACE_S) grace_s = EVICTION_GRACE_S;
    // Counted from when we hear of it: the clocks of two hosts are not compared.
    set_kill_time(self, actor_wall_ms(me) + number_duration_ms(grace_s));
    self->leaving = true;
}

// A pod that has ended keeps its phase, and only loses its containers and logs.
static void take_eviction(actor_t *me, const char *message) {
    pod_t *self = actor_state(me);
    if (is_empty(message) || self->must_clear) return;
    self->must_clear = true;
    if (self->final_) return;
    pod_event(me, NULL, "Warning", POD_EVICTED, "%s", message);
    pod_fail(self, POD_EVICTED, message);
}

static void take_halt(actor_t *me, const Node__PodWish *wish) {
    pod_t *self = actor_state(me);
    int64_t grace_s = pod_grace_s(self->pod->spec);
    self->is_halted = wish->halts;
    if (!wish->stop_seconds) self->stop_at_ms = 0;
    if (!wish->stop_seconds || self->stop_at_ms) return;
    if (grace_s > wish->stop_seconds) grace_s = wish->stop_seconds;
    self->stop_at_ms = actor_wall_ms(me) + number_duration_ms(grace_s);
}

static void heard(actor_t *me, const message_t *msg) {
    ((pod_t *)actor_state(me))->stirred = true;
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
}

static void on_wish(actor_t *me, const message_t *msg, const void *body) {
    pod_t *self = actor_state(me);
    SUSPECT_MARK(pod_suspect(blob_attached(msg->body) ? blob_attached(msg->body) : self->record));
    heard(me, msg);
    const Node__PodWish *wish = body;
    bool first = !self->pod;
    self->network_ready = wish->network_ready;
    if (!first && wish->token_key != self->token_key) pod_tokens_renew(me);
    self->token_key = wish->token_key;
    pod_set_text((const char **)&self->host_ipv6,
                 is_empty(wish->host_ipv6) ? NULL : wish->host_ipv6);
    if (blob_attached(msg->body)) pod_set_pending(self, wish->resize_reason, wish->resize_message);
    if (blob_attached(msg->body))
        pod_set_text((const char **)&self->claims_in_use,
                     is_empty(wish->claims_in_use) ? NULL : wish->claims_in_use);
    const record_t *record = blob_attached(msg->body);
    if (record) self->claims_are_held = wish->claims_are_held;
    if (record && RECORD_AS(Core__Pod, record)->spec && RECORD_AS(Core__Pod, record)->metadata)
        pod_take_spec(self, record);
    else if (record)
        log_error(actor_address(me), "the pod says nothing of what it should be");
    if (!self->pod) return;
    const char *phase = self->pod->status ? or_empty(self->pod->status->phase) : "";
    if (first) self->final_ = streq(phase, "Succeeded") || streq(phase, "Failed");
    take_eviction(me, wish->eviction);
    take_halt(me, wish);
    if (self->pod->metadata->deletiontimestamp) take_leave(me, self->pod);
    if (wish->gone && !self->gone) {
        set_kill_time(self, actor_wall_ms(me) + number_duration_ms(wish->grace_seconds));
        self->gone = true;
    }
    if (!first) {
        pod_files_sync(me); // labels and annotations may stand in files
        return;
    }
    // The runtime may have lost a pod that has started before. A static pod has no status.
    const Core__PodStatus *stored = self->pod ? self->pod->status : NULL;
    self->looked = wish->fresh && (self->args->kubelet->simulated || (stored && !stored->starttime));
    self->is_searched = self->looked;
    if (!self->looked) pod_look(me);
}

static void on_look(actor_t *me, const message_t *msg, const void *body) {
    const pod_t *self = actor_state(me);
    heard(me, msg);
    if (self->pod) pod_look(me); // else the first wish is still to come, and looks
}

static void on_change(actor_t *me, const message_t *msg, const void *body) {
    pod_t *self = actor_state(me);
    SUSPECT_MARK(pod_suspect(self->record));
    const Node__ContainerChange *change = body;
    heard(me, msg);
    if (pod_sandbox_at(self, change->id) != SIZE_MAX) {
        // The runtime notices the end of a sandbox a little after it has told of it.
        pod_ask_sandbox(me, change->id);
        actor_timer(me, POD_TAG_LOOK_SOON, POD_SANDBOX_LOOK_MS);
        actor_timer(me, POD_TAG_LOOK, POD_EXIT_LOOK_MS);
        return;
    }
    size_t at = pod_container_at(self, change->id);
    if (at == SIZE_MAX) return;
    // The runtime deletes the task some time after its exit (once its output is drained), tells of
    // that, and only then writes EXITED down: no event says that it has. So it is looked for.
    if (change->what == NODE__CONTAINER_CHANGE__WHAT__DELETED) {
        self->containers_more.at[at].end_look_ms = POD_END_LOOK_MS;
        pod_ask_container(me, change->id);
    } else if (change->what == NODE__CONTAINER_CHANGE__WHAT__EXITED) {
        self->containers_more.at[at].end_look_ms = POD_EXIT_LOOK_MS;
        actor_timer(me, POD_TAG_LOOK, POD_EXIT_LOOK_MS);
    }
}

static void on_answer(actor_t *me, const message_t *msg, const void *body) {
    pod_t *self = actor_state(me);
    SUSPECT_MARK(pod_suspect(self->record));
    op_t op;
    if (!pod_take_op(self, msg->tag, &op)) return;
    self->stirred |= op.kind != OP_TELL;
    if (op.kind == OP_PROBE && streq(msg->type, node__probe_reply__descriptor.name)) {
        pod_probe_answered(me, &op, body);
    } else if (op.kind == OP_PROBE) {
        const Cri__ExecSyncResponse *reply = body;
        text_t output = {.arena = actor_arena(me)};
        utf8_add_mended(&output, (const char *)reply->stdout.data, reply->stdout.len);
        utf8_add_mended(&output, (const char *)reply->stderr.data, reply->stderr.len);
        pod_probe_heard(me, &op, reply->exit_code == 0, text_str(&output));
    } else {
        pod_heard(me, &op, body);
    }
    pod_op_done(&op);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    pod_t *self = actor_state(me);
    SUSPECT_MARK(pod_suspect(self->record));
    op_t op;
    if (!pod_take_op(self, msg->tag, &op)) return;
    self->stirred = true;
    api_failure_t failure = api_failure(actor_arena(me), body);
    pod_heard_failure(me, &op, failure.err, failure.why);
    pod_op_done(&op);
}

static void hook_slept(actor_t *me, uint64_t tag) {
    op_t op;
    if (!pod_take_op(actor_state(me), tag, &op)) return;
    pod_heard(me, &op, NULL);
    pod_op_done(&op);
}

static void on_timer(actor_t *me, uint64_t tag) {
    pod_t *self = actor_state(me);
    SUSPECT_MARK(pod_suspect(self->record));
    self->stirred = true;
    if ((tag == POD_TAG_LOOK || tag == POD_TAG_LOOK_SOON) && self->pod)
        pod_look(me);
    else if (tag == POD_TAG_DRAIN)
        pod_drain_again(me);
    else if (tag == POD_TAG_END)
        pod_seek_ends(me);
    else if (tag == POD_TAG_TELL)
        pod_tell_again(me);
    else if (tag == POD_TAG_TOKENS && self->pod)
        pod_tokens_renew(me);
    else if (tag == POD_TAG_FILES && self->pod)
        pod_files_fetch(me);
    else if (tag == POD_TAG_FETCH)
        self->is_fetch_paused = false;
    else if (tag == POD_TAG_POLICIES)
        self->policies.is_busy = false;
    else if (tag == POD_TAG_STORAGE && self->pod)
        pod_storage_measure(me);
    else if (tag >= POD_TAG_PROBE && tag < POD_TAG_OP)
        pod_probe_due(me, tag);
    else if (tag >= POD_TAG_OP)
        hook_slept(me, tag);
    // POD_TAG_WAKE has done its work by stirring the actor.
}

// ---- settle -----------------------------------------------------------------------------------
// A pull that failed a moment ago is now being waited for.
static void age_pull_failures(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->members.len; i++) {
        member_more_t *more = &self->more.at[i];
        if (!more->pull_failed_ms || self->members.at[i].image != IMAGE_FAILED) continue;
        if (actor_wall_ms(me) - more->pull_failed_ms < POD_HOLD_MS ||
            !streq(or_empty(more->waiting_reason), "ErrImagePull"))
            continue;
        const char *image = or_empty(self->members.at[i].spec->image);
        const char *text =
            arena_printf(actor_arena(me), "Back-off pulling image \"%s\": ErrImagePull: %s", image,
                         more->pull_error);
        pod_set_waiting(self, i, "ImagePullBackOff", text);
        pod_event(me, more->name, "Normal", "BackOff", "Back-off pulling image \"%s\"", image);
        pod_event(me, more->name, "Warning", "Failed", "Error: ImagePullBackOff");
    }
}

static void wake_for_pull_failures(actor_t *me, pod_plan_t *plan) {
    const pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->members.len; i++) {
        int64_t due_ms = self->more.at[i].pull_failed_ms + POD_HOLD_MS;
        if (due_ms > actor_wall_ms(me) && due_ms < plan->wake_ms) plan->wake_ms = due_ms;
    }
}

// A container with another image starts without the back-offs of the old one.
static void forget_old_images(pod_t *self) {
    for (size_t i = 0; i < self->members.len; i++) {
        pod_member_t *m = &self->members.at[i];
        member_more_t *more = &self->more.at[i];
        if (!more->has_new_image || m->busy || m->image == IMAGE_BUSY) continue;
        more->has_new_image = false;
        m->image = IMAGE_NEEDED;
        m->crash_delay_ms = m->retry_ms = 0;
        more->pull_delay_ms = more->pull_failed_ms = more->retry_delay_ms = 0;
        pod_set_waiting(self, i, NULL, NULL);
    }
}

static void tell_backoffs(actor_t *me, const pod_view_t *view) {
    pod_t *self = actor_state(me);
    const Meta__ObjectMeta *meta = self->pod->metadata;
    const pod_sandbox_t *sandbox = pod_sandbox(view);
    for (size_t i = 0; i < self->members.len && !view->leaving && !self->final_; i++) {
        const pod_member_t *m = &self->members.at[i];
        const pod_container_t *c = pod_newest(view, m);
        if (!c || c->state != CONTAINER_EXITED || !m->crash_delay_ms ||
            self->more.at[i].backoff_told)
            continue;
        // What ended with its sandbox is not punished for it.
        if (!sandbox || !streq(sandbox->id, c->sandbox_id)) continue;
        if (!pod_restarts(view, m, c) || pod_restart_at_ms(view, m, c) <= view->now_ms) continue;
        self->more.at[i].backoff_told = true;
        pod_event(me, m->spec->name, "Warning", "BackOff",
                  "Back-off restarting failed container %s in pod %s_%s(%s)", m->spec->name,
                  or_empty(meta->name), or_empty(meta->namespace_), or_empty(meta->uid));
    }
}

static void settle_again(actor_t *me) {
    ((pod_t *)actor_state(me))->stirred = true;
    actor_settle_again(me);
}

// activeDeadlineSeconds: a pod that has had its time is failed.
static void check_deadline(actor_t *me, const Core__PodStatus *told, pod_plan_t *plan) {
    pod_t *self = actor_state(me);
    const Core__PodSpec *spec = self->pod->spec;
    if (!spec->has_activedeadlineseconds || self->fail_reason || !told->starttime || self->final_)
        return;
    int64_t end_ms = time_wall_ms(told->starttime) / 1000 * 1000 +
                     number_duration_ms(spec->activedeadlineseconds);
    if (end_ms > actor_wall_ms(me)) {
        if (end_ms < plan->wake_ms) plan->wake_ms = end_ms;
        return;
    }
    pod_fail(self, "DeadlineExceeded",
             "Pod was active on the node longer than the specified deadline");
    pod_event(me, NULL, "Normal", self->fail_reason, "%s", self->fail_message);
    settle_again(me);
}

// Fails a pod that has lost its sandbox and gets no other one. Containers that still run are
// stopped first, because their exit codes may decide the phase.
static void fail_without_sandbox(actor_t *me) {
    pod_t *self = actor_state(me);
    const pod_view_t view = pod_view_of(self, me);
    if (pod_sandbox(&view) || self->sandbox_busy || self->looking || pod_may_get_sandbox(&view) ||
        pod_is_over(&view, NULL))
        return;
    for (size_t i = 0; i < view.containers_len; i++)
        if (view.containers[i].state == CONTAINER_RUNNING) return;
    pod_fail(self, POD_REASON_UNKNOWN,
             "The pod has lost its sandbox after a container ran, and its restartPolicy is Never");
    pod_event(me, NULL, "Warning", self->fail_reason, "%s", self->fail_message);
}

static void drop_blob(void *blob) { blob_unref(&(blob_t *){blob}); }

// What it has told by now.
static const Core__PodStatus *report(actor_t *me, const pod_view_t *view) {
    pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    pod_scene_t scene = pod_scene_of(self, me);
    pod_facts_t facts = {.host_ip = scene.host_ip,
                         .pod_ip = scene.pod_ip,
                         .second_host_ip = scene.second_host_ip,
                         .second_pod_ip = scene.second_pod_ip,
                         .old = self->status ? msg_unpack_own(arena, &core__pod_status__descriptor,
                                                              blob_bytes(self->status))
                                             : self->pod->status,
                         .stored = self->pod->status,
                         .reason = self->fail_reason,
                         .message = self->fail_message,
                         .failed = self->fail_reason != NULL,
                         .pending_reason = self->pending_reason,
                         .pending_message = self->pending_message,
                         .sandbox_error = self->sandbox_error,
                         .policy_message = pod_policies_message(self, view),
                         .has_recursive_mounts = pod_has_recursive_mounts(&scene),
                         .resize_error = self->resizing.error};
    Core__PodStatus *status = pod_status(view, &facts, arena);
    pod_resize_told(me, facts.old, status);
    bool is_over = streq(status->phase, "Succeeded") || streq(status->phase, "Failed");
    if (is_over && !self->final_) {
        self->final_ = true;
        pod_release_objects(self);
        settle_again(me);
    }
    bytes_t packed = msg_pack(arena, &status->base);
    if (self->status && !self->is_unheard && bytes_eq(blob_bytes(self->status), packed))
        return status;
    self->is_unheard = false;
    blob_unref(&self->status);
    self->status = blob_from(packed.at, packed.len);
    Node__PodReport tell = {.base.descriptor = &node__pod_report__descriptor,
                            .uid = self->args->uid};
    blob_t *blob = blob_with(msg_pack(arena, &tell.base), blob_ref(self->status), drop_blob);
    pod_tell_blob(me, tell.base.descriptor, blob);
    blob_unref(&blob);
    return status;
}

// When a container that has just begun will be ready.
static void wake_when_settled(const pod_view_t *view, pod_plan_t *plan) {
    for (size_t i = 0; i < view->members_len; i++) {
        const pod_container_t *c = pod_newest(view, &view->members[i]);
        if (!c || c->state != CONTAINER_RUNNING) continue;
        int64_t at_ms = pod_settled_at_ms(view, &view->members[i], c);
        if (at_ms > view->now_ms && at_ms < plan->wake_ms) plan->wake_ms = at_ms;
    }
}

// Clients take the first report of a container's end as final, so it must have the message.
static bool is_reading_termination_message(const pod_t *self) {
    for (size_t i = 0; i < self->ops.len; i++)
        if (self->ops.at[i].kind == OP_MESSAGE || self->ops.at[i].kind == OP_LOG_TAIL) return true;
    return false;
}

static void settle(actor_t *me) {
    pod_t *self = actor_state(me);
    SUSPECT_MARK(pod_suspect(self->record));
    if (!self->pod || !self->stirred) return;
    if (pod_remains_is_checking(self) || is_reading_termination_message(self)) return;
    if (!pod_remains_clear_unlisted(me)) return;
    self->stirred = false;
    int64_t now_ms = actor_wall_ms(me);
    if (self->looked && !self->final_ && !self->leaving && !self->gone) {
        pod_recall_runs(self, me);
        fail_without_sandbox(me);
    }
    pod_abandon_pulls(me);
    forget_old_images(self);
    age_pull_failures(me);
    bool held = now_ms < self->hold_until_ms;
    if (!held) {
        if (self->preparing && !self->prepared && !self->looking) {
            bool asked = false;
            for (size_t i = 0; i < self->ops.len; i++)
                asked |= self->ops.at[i].kind == OP_PREPARE || self->ops.at[i].kind == OP_GROUP ||
                         self->ops.at[i].kind == OP_NODE_FILE;
            self->preparing = asked; // the hold after a failure is over
        }
        bool wants_life = self->looked && !self->leaving && !self->gone && !self->final_;
        if (wants_life && now_ms >= self->prepare_retry_ms) {
            pod_fetch_objects(me);
            pod_prepare(me);
            pod_mounts_ask(me);
        }
    }
    pod_view_t view = pod_view_of(self, me);
    pod_plan_t plan = {.wake_ms = INT64_MAX};
    if (!held) pod_plan(&view, actor_arena(me), &plan);
    for (size_t i = 0; i < plan.actions_len; i++) pod_perform(me, &plan.actions[i]);
    view = pod_view_of(self, me);
    if (self->looked) {
        pod_policies_settle(me, &view);
        tell_backoffs(me, &view);
        pod_probes_arm(me);
        check_deadline(me, report(me, &view), &plan);
        wake_when_settled(&view, &plan);
    }
    if (self->prepare_retry_ms > now_ms && self->prepare_retry_ms < plan.wake_ms)
        plan.wake_ms = self->prepare_retry_ms;
    wake_for_pull_failures(me, &plan);
    if (held) plan.wake_ms = self->hold_until_ms;
    if (plan.wake_ms != INT64_MAX)
        actor_timer(me, POD_TAG_WAKE, plan.wake_ms > now_ms ? plan.wake_ms - now_ms : 1);
}

// ---- life -------------------------------------------------------------------------------------
static err_t start(actor_t *me, const void *args, why_t *why) {
    pod_t *self = actor_state(me);
    self->args = args;
    self->kubelet = str_printf("kubelet/%s", self->args->node);
    self->runtime = str_printf("runtime/%s", self->args->node);
    self->host =
        str_printf("%s/%s", self->args->kubelet->simulated ? "runtime" : "host", self->args->node);
    self->op_next = 1;
    return ERR_OK;
}

static void stop(actor_t *me) { pod_clear(actor_state(me)); }

#define ANSWER(response) \
    { &cri__##response##_response__descriptor, on_answer, NULL, false }
static const handler_t handlers[] = {
    {&node__pod_wish__descriptor, on_wish, "kubelet test", false},
    {&node__pod_look__descriptor, on_look, "kubelet test", false},
    {&node__container_change__descriptor, on_change, "kubelet test", false},
    ANSWER(status),
    ANSWER(run_pod_sandbox),
    ANSWER(stop_pod_sandbox),
    ANSWER(remove_pod_sandbox),
    ANSWER(pod_sandbox_status),
    ANSWER(list_pod_sandbox),
    ANSWER(create_container),
    ANSWER(start_container),
    ANSWER(stop_container),
    ANSWER(remove_container),
    ANSWER(list_containers),
    ANSWER(container_status),
    ANSWER(update_container_resources),
    ANSWER(list_container_stats),
    ANSWER(exec_sync),
    ANSWER(image_status),
    ANSWER(pull_image),
    {&node__host_prepare_reply__descriptor, on_answer, NULL, false},
    {&node__host_remove_reply__descriptor, on_answer, NULL, false},
    {&node__host_list_cgroups_reply__descriptor, on_answer, NULL, false},
    {&containerd__get_response__descriptor, on_answer, NULL, false},
    {&node__host_mount_reply__descriptor, on_answer, NULL, false},
    {&node__pod_mounts_reply__descriptor, on_answer, NULL, false},
    {&node__host_read_reply__descriptor, on_answer, NULL, false},
    {&node__host_measure_reply__descriptor, on_answer, NULL, false},
    {&node__host_count_reply__descriptor, on_answer, NULL, false},
    {&node__probe_reply__descriptor, on_answer, NULL, false},
    {&devices__granted__descriptor, on_answer, NULL, false},
    {&node__heard__descriptor, on_answer, NULL, false},
    {&api__reply__descriptor, on_answer, NULL, false},
    {&api__list_reply__descriptor, on_answer, NULL, false},
    {&api__await_drain_reply__descriptor, on_answer, NULL, false},
    {&actor__failure__descriptor, on_failure, NULL, false},
    {0},
};

const actor_def_t pod_actor = {
    .role = "pod",
    .is_private = true,
    .state_size = sizeof(pod_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .stop = stop,
};
