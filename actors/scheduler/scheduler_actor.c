#include "actors/scheduler/scheduler_actor.h"
#include "actors/scheduler/device_gate.h"
#include "actors/scheduler/sched_core.h"
#include "actors/scheduler/volume_gate.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/suspect.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"
#include "runtime/client/catch_up.h"
#include "runtime/client/election.h"
#include "runtime/client/recorder.h"
#include "runtime/client/workqueue.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum {
    TAG_ELECTION = 1,
    TAG_CATCH_UP,
    TAG_EVENT,
    TAG_BIND,
    TAG_CONDITION,
    TAG_VICTIM, // its condition, and then its deletion
    TAG_LOOK,   // a pod whose binding's outcome is unknown, read live
    TAG_WAKE,   // timer: a back-off ends
    TAG_NODES = 100,
    TAG_PODS,
    TAG_BUDGETS,
    TAG_NAMESPACES,
    TAG_VOLUMES,
    TAG_CLAIM = TAG_VOLUMES + VOLUME_GATE_TAGS, // a claim is told its node; timer: that failed
    TAG_DEVICES = 200,                          // DEVICE_GATE_TAGS of them
    ACTIONS_PER_SETTLE = 256,                   // keeps a round below its 5 ms
};

const scheduler_args_t scheduler_args_default = {
    .scheduler_name = "default-scheduler",
    .concurrent_binds_max = 1024,
};

#define FIELD(member) offsetof(scheduler_args_t, member)
const config_field_t scheduler_config[] = {
    {"schedulerName", CONFIG_STRING, FIELD(scheduler_name), 0, 0,
     "it schedules the pods with this spec.schedulerName"},
    {"concurrentBinds", CONFIG_INT, FIELD(concurrent_binds_max), 1, 65536, "bindings in progress"},
    {0},
};

// ---- state -------------------------------------------------------------------------------------

enum { ATTEMPT_SCHEDULED, ATTEMPT_UNSCHEDULABLE, ATTEMPT_ERROR, ATTEMPT_RESULTS };

// A binding whose outcome is not known yet.
typedef struct {
    char *namespace_, *name, *uid, *node;
    int64_t began_us; // of the round that chose the node
} binding_t;

typedef struct {
    const scheduler_args_t *args;
    actor_t *me;
    const kind_t *pod_kind;
    sched_t *core;
    election_t election;
    informers_t informers;
    catch_up_t catch_up;
    recorder_t recorder;
    imap_t bindings;     // ask id -> binding_t
    imap_t victims;      // ask id of the condition -> "NAMESPACE/NAME/UID", owned
    imap_t looks;        // ask id -> key of `unknown`, owned
    workqueue_t unknown; // "ns/name": bound or not? to be read live
    informer_t *namespaces;
    map_t relabelled; // names of namespaces whose pods the core must get again
    volume_gate_t gate;
    int64_t attempts[ATTEMPT_RESULTS];
    histogram_t durations; // of attempts that bound a pod
    device_gate_t devices;
} scheduler_t;

static void binding_free(binding_t *b) {
    free(b->namespace_);
    free(b->name);
    free(b->uid);
    free(b->node);
    free(b);
}

// ---- what the watches say ----------------------------------------------------------------------

static void on_node(void *arg, const record_t *was, const record_t *is) {
    scheduler_t *self = arg;
    if (is)
        sched_node_set(self->core, RECORD_AS(Core__Node, is));
    else
        sched_node_remove(self->core, was->name);
}

static void look_at_pod(void *arg, const record_t *pod) {
    scheduler_t *self = arg;
    SUSPECT_MARK(suspect_of("scheduler", &pod_kind, pod->object));
    if (suspect_leave_out(suspect_mark.suspect)) return;
    const Core__Pod *seen =
        device_gate_pass(&self->devices, pod, volume_gate_pass(&self->gate, pod));
    if (seen)
        sched_pod_set(self->core, seen, actor_now_ms(self->me));
    else
        sched_pod_remove(self->core, pod->namespace_, pod->name);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    scheduler_t *self = arg;
    if (is) {
        look_at_pod(self, is);
    } else {
        volume_gate_forget(&self->gate, was);
        device_gate_forget(&self->devices, was->key);
        sched_pod_remove(self->core, was->namespace_, was->name);
    }
    bool has_left =
        was && (!is || !streq(was->uid, is->uid) || pod_has_ended(RECORD_AS(Core__Pod, is)));
    if (has_left && pod_has_claims(RECORD_AS(Core__Pod, was)))
        volume_gate_release(&self->gate, was->key);
}

static const Meta__ObjectMeta *find_namespace(void *arg, const char *name) {
    const record_t *r = informer_get(((scheduler_t *)arg)->namespaces, "", name);
    return r ? object_meta_read(r->object) : NULL;
}

static void on_namespace(void *arg, const record_t *was, const record_t *is) {
    scheduler_t *self = arg;
    if (!is) return;
    const Meta__ObjectMeta *meta = object_meta_read(is->object);
    if (was ? !REPEATED_EQUAL(meta, object_meta_read(was->object), labels) : meta->n_labels > 1)
        map_put(&self->relabelled, is->name, self);
}

static void look_at_relabelled(scheduler_t *self) {
    if (!map_len(&self->relabelled)) return;
    records_t pods = informer_all(self->gate.pods);
    for (size_t i = 0; i < pods.len; i++)
        if (map_get(&self->relabelled, pods.at[i]->namespace_)) look_at_pod(self, pods.at[i]);
    map_done(&self->relabelled);
    self->relabelled = (map_t){0};
}

// Returns a budget of this name that selects all pods of its namespace, and allows no disruption.
static const Policy__PodDisruptionBudget *closed_budget(arena_t *arena, const record_t *record) {
    Policy__PodDisruptionBudget *budget = msg_new(arena, record->object->descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &budget->base);
    meta->namespace_ = record->namespace_;
    meta->name = record->name;
    budget->spec = msg_new(arena, &policy__pod_disruption_budget_spec__descriptor);
    budget->spec->selector = msg_new(arena, &meta__label_selector__descriptor);
    return budget;
}

static void on_budget(void *arg, const record_t *was, const record_t *is) {
    scheduler_t *self = arg;
    if (!is) return sched_budget_remove(self->core, was->namespace_, was->name);
    SUSPECT_MARK(suspect_of("scheduler", &poddisruptionbudget_kind, is->object));
    sched_budget_set(self->core, suspect_leave_out(suspect_mark.suspect)
                                     ? closed_budget(actor_arena(self->me), is)
                                     : RECORD_AS(Policy__PodDisruptionBudget, is));
}

static ProtobufCMessage *slim_pod(arena_t *arena, const ProtobufCMessage *pod) {
    Core__Pod *slim = sched_slim_pod(arena, (const Core__Pod *)pod);
    slim->metadata->generation = object_meta_read(pod)->generation;
    slim->metadata->has_generation = true;
    volume_gate_slim(arena, slim, (const Core__Pod *)pod);
    device_gate_slim(slim, (const Core__Pod *)pod);
    return &slim->base;
}
static ProtobufCMessage *slim_node(arena_t *arena, const ProtobufCMessage *node) {
    Core__Node *slim = sched_slim_node(arena, (const Core__Node *)node);
    const char *awaited = object_annotation(node, ANNOTATION_AWAITED);
    if (awaited) object_set_annotation(arena, &slim->base, ANNOTATION_AWAITED, awaited);
    return &slim->base;
}

static void on_watch_events(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    if (!device_gate_handle(&self->devices, msg, body))
        informers_handle(&self->informers, me, msg, body);
}

// ---- outcomes ----------------------------------------------------------------------------------

// Enough of a pod for an event about it.
static Core__Pod *pod_of(arena_t *arena, const char *ns, const char *name, const char *uid) {
    Core__Pod *pod = MSG_NEW(arena, Core__Pod, core__pod__descriptor);
    pod->metadata = MSG_NEW(arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    pod->metadata->namespace_ = ns;
    pod->metadata->name = name;
    pod->metadata->uid = uid;
    return pod;
}

static void on_bound(scheduler_t *self, const binding_t *b) {
    sched_bound(self->core, b->namespace_, b->name);
    actor_count(self->me, "scheduler_pods_bound_total", 1);
    self->attempts[ATTEMPT_SCHEDULED]++;
    histogram_add(&self->durations, actor_now_us(self->me) - b->began_us);
    Core__Pod *pod = pod_of(actor_arena(self->me), b->namespace_, b->name, b->uid);
    recorder_event(&self->recorder, self->me, self->pod_kind, &pod->base, NULL, EVENT_NORMAL,
                   "Scheduled", "Successfully assigned %s/%s to %s", b->namespace_, b->name,
                   b->node);
}

static void unbind(scheduler_t *self, const char *ns, const char *name) {
    sched_unbound(self->core, ns, name, actor_now_ms(self->me));
    const char *key = arena_printf(actor_arena(self->me), "%s/%s", ns, name);
    if (map_get(&self->gate.binding, key)) volume_gate_release(&self->gate, key);
    device_gate_release(&self->devices, key);
}

static void on_not_bound(scheduler_t *self, const binding_t *b, const api_failure_t *failure) {
    log_debug(actor_address(self->me), "bind %s/%s to %s: %s", b->namespace_, b->name, b->node,
              failure->why);
    if (failure->err == ERR_DEPOSED) {
        actor_exit(self->me, "deposed");
        return;
    }
    actor_count(self->me, "scheduler_bindings_failed_total", 1);
    self->attempts[ATTEMPT_ERROR]++;
    // It may be bound all the same: it goes on being counted on its node until it was looked at.
    if (failure->is_unknown)
        workqueue_add_limited(&self->unknown,
                              arena_printf(actor_arena(self->me), "%s/%s", b->namespace_, b->name),
                              actor_now_ms(self->me));
    else
        unbind(self, b->namespace_, b->name);
}

// The live answer about a pod whose binding's outcome was unknown. NULL: it is gone.
static void on_looked(scheduler_t *self, const char *key, const Core__Pod *pod) {
    const char *slash = strchr(key, '/');
    char *ns = arena_strndup(actor_arena(self->me), key, (size_t)(slash - key));
    if (pod && pod->spec && !is_empty(pod->spec->nodename))
        sched_pod_set(self->core, pod, actor_now_ms(self->me));
    else
        unbind(self, ns, slash + 1);
    workqueue_finish(&self->unknown, key);
    workqueue_forget(&self->unknown, key);
}

// A Job must find the condition when the pod ends. A victim is deleted also if that write failed.
static void delete_victim(scheduler_t *self, const message_t *msg) {
    CLEANUP(free_charp) char *victim = imap_remove(&self->victims, msg->in_reply_to);
    if (!victim) return;
    char *uid = victim;
    const char *ns = strsep(&uid, "/"), *name = strsep(&uid, "/");
    api_delete(self->me, self->pod_kind, ns, name, &(api_delete_options_t){.uid = uid}, TAG_VICTIM);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    if (recorder_handle(&self->recorder, me, msg, body)) return;
    if (device_gate_handle(&self->devices, msg, body)) return;
    if (msg->tag == TAG_BIND) {
        binding_t *b = imap_remove(&self->bindings, msg->in_reply_to);
        if (!b) return;
        on_bound(self, b);
        binding_free(b);
    } else if (msg->tag == TAG_LOOK) {
        char *key = imap_remove(&self->looks, msg->in_reply_to);
        void *pod = NULL;
        if (!key) return;
        if (api_reply_object(actor_arena(me), body, self->pod_kind, &pod)) pod = NULL;
        on_looked(self, key, pod);
        free(key);
    } else if (msg->tag == TAG_VICTIM) {
        delete_victim(self, msg);
    }
}

static void on_recorded(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    recorder_handle(&self->recorder, me, msg, body);
}

static void on_look_failed(scheduler_t *self, const message_t *msg, const api_failure_t *failure) {
    char *key = imap_remove(&self->looks, msg->in_reply_to);
    if (!key) return;
    if (failure->err == ERR_NOT_FOUND) {
        on_looked(self, key, NULL);
    } else {
        workqueue_add_limited(&self->unknown, key, actor_now_ms(self->me));
        workqueue_finish(&self->unknown, key);
    }
    free(key);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    if (informers_handle(&self->informers, me, msg, body) ||
        election_handle(&self->election, me, msg, body) ||
        catch_up_handle(&self->catch_up, me, msg, body) ||
        recorder_handle(&self->recorder, me, msg, body) ||
        device_gate_handle(&self->devices, msg, body))
        return;
    api_failure_t failure = api_failure(actor_arena(me), body);
    if (msg->tag == TAG_BIND) {
        binding_t *b = imap_remove(&self->bindings, msg->in_reply_to);
        if (!b) return;
        on_not_bound(self, b, &failure);
        binding_free(b);
    } else if (msg->tag == TAG_LOOK) {
        on_look_failed(self, msg, &failure);
    } else if (failure.err == ERR_DEPOSED) {
        actor_exit(me, "deposed");
    } else if (msg->tag == TAG_VICTIM) {
        delete_victim(self, msg);
    } else if (msg->tag == TAG_CLAIM) {
        actor_timer(me, TAG_CLAIM, SCHED_BACKOFF_FIRST_MS);
    }
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    if (!device_gate_handle(&self->devices, msg, body))
        informers_handle(&self->informers, me, msg, body);
}

static void on_elect_reply(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    bool led = self->election.leads;
    election_handle(&self->election, me, msg, body);
    if (!led && self->election.leads)
        catch_up_start(&self->catch_up, me, &self->informers, self->election.revision,
                       TAG_CATCH_UP);
}

static void on_current_revision(actor_t *me, const message_t *msg, const void *body) {
    scheduler_t *self = actor_state(me);
    if (!device_gate_handle(&self->devices, msg, body))
        catch_up_handle(&self->catch_up, me, msg, body);
}

static void on_timer(actor_t *me, uint64_t tag) {
    scheduler_t *self = actor_state(me);
    bool is_known =
        informers_timer(&self->informers, me, tag) || election_timer(&self->election, me, tag) ||
        catch_up_timer(&self->catch_up, me, tag) || recorder_timer(&self->recorder, me, tag) ||
        device_gate_timer(&self->devices, tag);
    if (tag == TAG_CLAIM) volume_gate_retry(&self->gate);
    assert(is_known || tag == TAG_WAKE || tag == TAG_CLAIM);
}

// ---- effects -----------------------------------------------------------------------------------

static void bind(scheduler_t *self, const sched_action_t *action) {
    arena_t *arena = actor_arena(self->me);
    Core__Binding *binding = MSG_NEW(arena, Core__Binding, core__binding__descriptor);
    binding->metadata = MSG_NEW(arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    binding->metadata->namespace_ = action->namespace_;
    binding->metadata->name = action->name;
    binding->metadata->uid = action->uid; // precondition: this pod, not another of its name
    binding->target = MSG_NEW(arena, Core__ObjectReference, core__object_reference__descriptor);
    binding->target->kind = "Node";
    binding->target->apiversion = "v1";
    binding->target->name = action->node;
    uint64_t id = api_create_sub(self->me, self->pod_kind, action->namespace_, action->name,
                                 "binding", &binding->base, TAG_BIND);
    binding_t *b = NEW(binding_t);
    *b = (binding_t){str_dup(action->namespace_), str_dup(action->name), str_dup(action->uid),
                     str_dup(action->node), actor_now_us(self->me)};
    imap_put(&self->bindings, id, b);
}

// Condition PodScheduled, and the node that others leave for it.
static void explain(scheduler_t *self, const sched_action_t *action) {
    arena_t *arena = actor_arena(self->me);
    const char *message =
        volume_gate_explain(&self->gate, action->namespace_, action->name, action->message);
    text_t json = {.arena = arena};
    json_addf(&json, "{'metadata':{'uid':'%s'},'status':{", action->uid);
    if (action->kind == SCHED_PREEMPT) json_addf(&json, "'nominatedNodeName':'%s',", action->node);
    json_addf(&json,
              "'conditions':[{'type':'PodScheduled','status':'False','reason':'%s',"
              "'message':'%s'",
              action->reason, message);
    const record_t *seen = informer_get(self->gate.pods, action->namespace_, action->name);
    int64_t generation = seen ? object_meta_read(seen->object)->generation : 0;
    if (generation) json_addf(&json, ",'observedGeneration':%lld", (long long)generation);
    char when[TIME_TEXT_MAX];
    if (action->is_first)
        json_addf(&json, ",'lastTransitionTime':'%s'",
                  rfc3339_of_ms(actor_wall_ms(self->me), when));
    text_add(&json, "}]}}");
    api_patch(self->me, self->pod_kind, action->namespace_, action->name, "status",
              API__PATCH__TYPE__STRATEGIC, text_str(&json), 0, TAG_CONDITION);
    if (streq(action->reason, "SchedulingGated")) return;
    self->attempts[ATTEMPT_UNSCHEDULABLE]++;
    Core__Pod *pod = pod_of(arena, action->namespace_, action->name, action->uid);
    recorder_event(&self->recorder, self->me, self->pod_kind, &pod->base, NULL, EVENT_WARNING,
                   "FailedScheduling", "%s", message);
}

// Pods that the core does not see, because their volumes are not there yet.
static void explain_waiting(scheduler_t *self) {
    size_t at = 0, nodes = sched_nodes_len(self->core);
    waiting_pod_t w;
    while (volume_gate_next(&self->gate, &at, &w))
        explain(self,
                &(sched_action_t){.namespace_ = w.pod->namespace_,
                                  .name = w.pod->name,
                                  .uid = w.pod->uid,
                                  .reason = "Unschedulable",
                                  .is_first = w.is_first,
                                  .message = arena_printf(
                                      actor_arena(self->me),
                                      "0/%zu nodes are available: %s. preemption: 0/%zu nodes "
                                      "are available: %zu Preemption is not helpful for "
                                      "scheduling.",
                                      nodes, w.why, nodes, nodes)});
}

static sched_action_t action_for(const record_t *pod) {
    return (sched_action_t){.namespace_ = pod->namespace_, .name = pod->name, .uid = pod->uid};
}

static void on_devices_reserved(void *arg, const record_t *pod, const char *node) {
    sched_action_t action = action_for(pod);
    action.node = node;
    bind(arg, &action);
}

static void on_devices_failed(void *arg, const record_t *pod, const char *why) {
    sched_action_t action = action_for(pod);
    action.kind = SCHED_EXPLAIN;
    action.reason = "SchedulerError";
    action.message = why;
    action.is_first = true;
    explain(arg, &action);
    unbind(arg, pod->namespace_, pod->name);
}

static void on_devices_wait(void *arg, const record_t *pod, const char *node) {
    scheduler_t *self = arg;
    recorder_event(&self->recorder, self->me, self->pod_kind, pod->object, NULL, EVENT_NORMAL,
                   "BindingConditionsPending",
                   "waiting for binding conditions for device on node %s", node);
}

static void evict(scheduler_t *self, const sched_victim_t *victim, const sched_action_t *action) {
    arena_t *arena = actor_arena(self->me);
    char when[TIME_TEXT_MAX];
    const char *json =
        json_printf(arena,
                    "{'metadata':{'uid':'%s'},'status':{'conditions':[{'type':"
                    "'DisruptionTarget','status':'True','reason':'PreemptionByScheduler',"
                    "'message':'%s: preempting to accommodate a higher priority pod',"
                    "'lastTransitionTime':'%s'}]}}",
                    victim->uid, sched_name(self->core),
                    rfc3339_of_ms(actor_wall_ms(self->me), when));
    uint64_t id = api_patch(self->me, self->pod_kind, victim->namespace_, victim->name, "status",
                            API__PATCH__TYPE__STRATEGIC, json, 0, TAG_VICTIM);
    imap_put(&self->victims, id,
             str_printf("%s/%s/%s", victim->namespace_, victim->name, victim->uid));
    Core__Pod *pod = pod_of(arena, victim->namespace_, victim->name, victim->uid);
    recorder_event(&self->recorder, self->me, self->pod_kind, &pod->base, NULL, EVENT_NORMAL,
                   "Preempted", "Preempted by pod %s on node %s", action->uid, action->node);
    actor_count(self->me, "scheduler_preemption_victims_total", 1);
}

static void look_at_unknown(scheduler_t *self) {
    for (const char *key; (key = workqueue_next(&self->unknown, actor_now_ms(self->me)));) {
        const char *slash = strchr(key, '/');
        char *ns = arena_strndup(actor_arena(self->me), key, (size_t)(slash - key));
        uint64_t id = api_get(self->me, self->pod_kind, ns, slash + 1, TAG_LOOK);
        imap_put(&self->looks, id, str_dup(key));
    }
}

static void settle(actor_t *me) {
    scheduler_t *self = actor_state(me);
    if (!self->election.leads || !catch_up_is_done(&self->catch_up)) return;
    look_at_unknown(self);
    look_at_relabelled(self);
    device_gate_settle(&self->devices);
    volume_gate_settle(&self->gate);
    explain_waiting(self);
    size_t under_way = imap_len(&self->bindings), max = (size_t)self->args->concurrent_binds_max;
    if (under_way >= max) return; // the next outcome settles again
    size_t actions_max =
        max - under_way < ACTIONS_PER_SETTLE ? max - under_way : ACTIONS_PER_SETTLE;
    sched_plan_t plan;
    sched_plan(self->core, actor_now_ms(me), actions_max, actor_arena(me), &plan);
    for (size_t i = 0; i < plan.actions_len; i++) {
        const sched_action_t *action = &plan.actions[i];
        const char *ns = arena_strdup(actor_arena(me), action->namespace_);
        const char *name = arena_strdup(actor_arena(me), action->name);
        const char *key =
            map_len(&self->devices.jobs) ? arena_printf(actor_arena(me), "%s/%s", ns, name) : "";
        if (action->kind != SCHED_BIND) {
            explain(self, action);
        } else if (volume_gate_holds(&self->gate, ns, name, action->node, TAG_CLAIM)) {
            sched_pod_remove(self->core, ns, name);
            device_gate_release(&self->devices, key);
        } else if (!device_gate_holds(&self->devices, key)) {
            bind(self, action);
        }
        if (action->kind == SCHED_EXPLAIN)
            device_gate_unschedulable(&self->devices, key, action->message);
        for (size_t k = 0; k < action->victims_len; k++) evict(self, &action->victims[k], action);
    }
    actor_gauge(me, "scheduler_pending_pods", (int64_t)sched_pending_len(self->core));
    if (plan.cut) actor_settle_again(me);
    int64_t wake_ms = workqueue_deadline_ms(&self->unknown);
    if (plan.wake_ms < wake_ms) wake_ms = plan.wake_ms;
    if (wake_ms < INT64_MAX) {
        int64_t delay_ms = wake_ms - actor_now_ms(me);
        actor_timer(me, TAG_WAKE, delay_ms > 0 ? delay_ms : 0);
    }
}

// ---- life --------------------------------------------------------------------------------------

static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    static const char *const results[ATTEMPT_RESULTS] = {"scheduled", "unschedulable", "error"};
    const scheduler_t *self = actor_state(me);
    const char *profile = metrics_escape(sink->arena, sched_name(self->core));
    metrics_add_gauge(sink, "leader_election_master_status", "name=\"kube-scheduler\"",
                      self->election.leads);
    for (size_t i = 0; i < ATTEMPT_RESULTS; i++) {
        const char *labels =
            arena_printf(sink->arena, "profile=\"%s\",result=\"%s\"", profile, results[i]);
        metrics_add_counter(sink, "scheduler_schedule_attempts_total", labels, self->attempts[i]);
        if (i == ATTEMPT_SCHEDULED)
            metrics_add_histogram(sink, "scheduler_scheduling_attempt_duration_seconds", labels,
                                  &self->durations);
    }
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    scheduler_t *self = actor_state(me);
    self->me = me;
    self->args = args ? args : &scheduler_args_default;
    self->core = sched_new(self->args->scheduler_name);
    self->pod_kind = kind_find("", "v1", "Pod");
    assert(self->pod_kind);
    recorder_init(&self->recorder, sched_name(self->core), NULL, TAG_EVENT);
    workqueue_init(&self->unknown, 200, 0);
    informer_spec_t nodes = {
        .kind = kind_find("", "v1", "Node"), .tag = TAG_NODES, .slim = slim_node, .shared = true};
    informer_spec_t pods = {.kind = self->pod_kind,
                            .tag = TAG_PODS,
                            .indexes = {index_by_claim_name, index_by_claim_node},
                            .slim = slim_pod,
                            .shared = true};
    informer_spec_t budgets = {.kind = &poddisruptionbudget_kind,
                               .tag = TAG_BUDGETS,
                               .shared = true};
    self->gate.me = me;
    self->gate.scheduler = sched_name(self->core);
    self->gate.again = look_at_pod;
    self->gate.arg = self;
    self->gate.nodes = informers_add(&self->informers, &nodes);
    self->gate.pods = informers_add(&self->informers, &pods);
    self->devices = (device_gate_t){.me = me,
                                    .core = self->core,
                                    .pods = self->gate.pods,
                                    .calls = {look_at_pod, on_devices_reserved, on_devices_failed,
                                              on_devices_wait, self},
                                    .first_tag = TAG_DEVICES};
    self->namespaces = informers_add(
        &self->informers,
        &(informer_spec_t){.kind = &namespace_kind, .tag = TAG_NAMESPACES, .shared = true});
    sched_use_namespaces(self->core, find_namespace, self);
    informer_subscribe(self->namespaces, on_namespace, self);
    informer_subscribe(self->gate.nodes, on_node, self);
    informer_subscribe(self->gate.pods, on_pod, self);
    informer_subscribe_to_all(informers_add(&self->informers, &budgets), on_budget, self);
    volume_gate_start(&self->gate, &self->informers, TAG_VOLUMES);
    informers_start(&self->informers, me);
    election_start(&self->election, me, "scheduler", TAG_ELECTION);
    metrics_set_collector(me, collect_metrics);
    return ERR_OK;
}

static void stop(actor_t *me) {
    scheduler_t *self = actor_state(me);
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&self->bindings, &at, &id, &value)) binding_free(value);
    imap_done(&self->bindings);
    at = 0;
    while (imap_next(&self->looks, &at, &id, &value)) free(value);
    imap_done(&self->looks);
    at = 0;
    while (imap_next(&self->victims, &at, &id, &value)) free(value);
    imap_done(&self->victims);
    workqueue_done_all(&self->unknown);
    map_done(&self->relabelled);
    recorder_done(&self->recorder);
    volume_gate_done(&self->gate);
    device_gate_done(&self->devices);
    informers_done(&self->informers);
    sched_destroy(&self->core);
}

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_watch_events, "apiserver informers"},
    {&actor__stream_end__descriptor, on_stream_end, NULL},
    {&api__reply__descriptor, on_reply, "apiserver"},
    {&api__recorded__descriptor, on_recorded, "apiserver"},
    {&api__elect_reply__descriptor, on_elect_reply, "apiserver"},
    {&api__current_revision_reply__descriptor, on_current_revision, "apiserver"},
    {&actor__failure__descriptor, on_failure, NULL},
    {0},
};

const actor_def_t scheduler_actor = {
    .role = "scheduler",
    .state_size = sizeof(scheduler_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .stop = stop,
};
