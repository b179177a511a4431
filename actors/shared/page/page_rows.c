#include "actors/shared/page/page_rows.h"
#include "runtime/actor/targets.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/format/json_writer.h"
#include "runtime/linux/dev_machine.h"

enum { UNTIL_STEP_MS = 100 }; // a fault's end is rounded, so that its row rarely changes

// ---- reports ------------------------------------------------------------------------------------
static void add_actors(text_t *out, const Survey__Report *r) {
    json_addf(out, ",'actors':[");
    for (size_t i = 0; i < r->n_actors; i++) {
        const Survey__Actor *a = r->actors[i];
        json_addf(out,
                  ",{'address':'%s','state':'%s','leads':%s,'restarts':%u,'reason':'%s',"
                  "'mailbox':%u,'started':%lld,'recoveryUs':%lld}",
                  a->address, a->state, json_bool(a->leads), a->restarts, a->last_reason,
                  a->mailbox_depth, (long long)a->started_wall_ms, (long long)a->recovery_us);
    }
    json_addf(out, "],'groups':[");
    for (size_t i = 0; i < r->n_groups; i++)
        json_addf(out, ",{'role':'%s','count':%u}", r->groups[i]->role, r->groups[i]->count);
    json_addf(out, "]");
}

static void add_faults(text_t *out, const Survey__Report *r, int64_t now_ms) {
    json_addf(out, ",'faults':[");
    for (size_t i = 0; i < r->n_faults; i++) {
        const Actor__FaultRule *f = r->faults[i];
        int64_t until_ms = (now_ms + f->for_ms + UNTIL_STEP_MS / 2) / UNTIL_STEP_MS * UNTIL_STEP_MS;
        json_addf(out,
                  ",{'name':'%s','kind':'%s','from':'%s','to':'%s','target':'%s','until':%lld}",
                  f->name, fault_rule_action(f), f->from, f->to, f->target,
                  f->for_ms ? (long long)until_ms : 0);
    }
    json_addf(out, "]");
}

static void print_process(text_t *out, const Survey__Report *r, int64_t now_ms) {
    static const char *const states[] = {"running", "silent", "gone"};
    json_addf(out, "{'host':'%s','state':'%s'", r->host,
              (size_t)r->state < LENGTH_OF(states) ? states[r->state] : "silent");
    add_actors(out, r);
    add_faults(out, r, now_ms);
    json_addf(out, "}");
}

static void print_traffic(text_t *out, const Survey__Report *r) {
    json_addf(out, "[");
    for (size_t i = 0; i < r->n_flows; i++) {
        const Survey__Flow *f = r->flows[i];
        json_addf(out, ",{'from':'%s','to':'%s','rate':%.1f,'waitUs':%llu}", f->from, f->to,
                  __builtin_isfinite(f->per_second) ? f->per_second : 0,
                  (unsigned long long)f->wait_us);
    }
    json_addf(out, "]");
}

static void print_member(text_t *out, const char *process, const Survey__Member *m) {
    json_addf(out, "{'process':'%s','commit':%llu,'last':%llu,'syncUs':%u,'runs':[", process,
              (unsigned long long)m->commit_index, (unsigned long long)m->last_index, m->sync_us);
    for (size_t i = 0; i < m->n_runs; i++)
        json_addf(out, ",{'first':%llu,'term':%llu}", (unsigned long long)m->runs[i]->first_index,
                  (unsigned long long)m->runs[i]->term);
    json_addf(out, "],'peers':[");
    for (size_t i = 0; i < m->n_peers; i++)
        json_addf(out, ",{'name':'%s','kind':'%s','heardMs':%lld}", m->peers[i]->name,
                  m->peers[i]->kind, (long long)m->peers[i]->heard_ms);
    json_addf(out, "],'transitions':[");
    for (size_t i = 0; i < m->n_transitions; i++) {
        const Survey__Transition *t = m->transitions[i];
        json_addf(out, ",{'at':%lld,'term':%llu,'role':'%s','leader':'%s','vote':'%s'}",
                  (long long)t->wall_ms, (unsigned long long)t->term, t->role, t->leader, t->vote);
    }
    json_addf(out, "]}");
}

void page_rows_of_report(page_feed_t *feed, const Survey__Report *r) {
    text_t row = TEXT_HEAP;
    print_process(&row, r, feed->now_ms);
    page_feed_set(feed, "process", r->process, row.at);
    for (size_t i = 0; i < r->n_members; i++) {
        text_reset(&row);
        print_member(&row, r->process, r->members[i]);
        page_feed_set(feed, "member", r->members[i]->name, row.at);
    }
    text_done(&row);
}

void page_rows_of_flows(page_feed_t *feed, const Survey__Report *r) {
    text_t row = TEXT_HEAP;
    print_traffic(&row, r);
    page_feed_set(feed, "traffic", r->process, row.at);
    text_done(&row);
}

// ---- objects ------------------------------------------------------------------------------------
static const char *text_at(text_t *out, const ProtobufCMessage *obj, const char *path) {
    return or_empty(msg_text_at(out->arena, obj, path));
}

static long long number_at(const ProtobufCMessage *obj, const char *path) {
    int64_t number;
    return msg_int_at(obj, path, &number) ? number : 0;
}

static const char *waiting_message(Core__ContainerStatus *const *all, size_t len) {
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerStateWaiting *waiting = all[i]->state ? all[i]->state->waiting : NULL;
        if (waiting && !is_empty(waiting->message)) return waiting->message;
    }
    return NULL;
}

// Returns why the pod is not ready, from the most exact source; NULL: it is ready, or it is not
// known.
static const char *why_pod_waits(const Core__Pod *pod) {
    static const char *const steps[] = {"PodScheduled", "Initialized", "ContainersReady", "Ready"};
    const Core__PodStatus *s = pod->status;
    if (!s || streq(or_empty(s->phase), "Succeeded")) return NULL;
    const char *why = is_empty(s->message) ? NULL : s->message;
    if (!why) why = waiting_message(s->initcontainerstatuses, s->n_initcontainerstatuses);
    if (!why) why = waiting_message(s->containerstatuses, s->n_containerstatuses);
    for (size_t i = 0; !why && i < LENGTH_OF(steps); i++) {
        const Core__PodCondition *c = pod_condition(pod, steps[i]);
        if (c && !streq(or_empty(c->status), "True"))
            why = is_empty(c->message) ? c->reason : c->message;
    }
    return why;
}

// The deployment follows from the name of the pod's replica set, which ends with the hash.
static const char *deployment_of(arena_t *arena, const ProtobufCMessage *pod) {
    const Meta__OwnerReference *owner = object_controller(pod);
    const char *hash = object_label(pod, "pod-template-hash");
    if (!owner || !hash || !has_suffix(or_empty(owner->name), arena_printf(arena, "-%s", hash)))
        return NULL;
    return arena_strndup(arena, owner->name, strlen(owner->name) - strlen(hash) - 1);
}

static void print_pod(text_t *out, const ProtobufCMessage *obj) {
    const Core__Pod *pod = (const Core__Pod *)obj;
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    pod_summary_t sum = pod_summary(out->arena, pod);
    json_addf(out,
              "{'node':'%s','deployment':'%s','status':'%s','ready':%s,'restarts':%d,'why':'%s',"
              "'containers':[",
              text_at(out, obj, "spec.nodeName"), deployment_of(out->arena, obj), sum.status,
              json_bool(ready && streq(or_empty(ready->status), "True")), sum.restarts,
              why_pod_waits(pod));
    for (size_t i = 0; pod->spec && i < pod->spec->n_containers; i++)
        json_addf(out, ",'%s'", pod->spec->containers[i]->name);
    for (size_t i = 0; pod->spec && i < pod->spec->n_initcontainers; i++)
        json_addf(out, ",'%s'", pod->spec->initcontainers[i]->name);
    json_addf(out, "],'labels':[");
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    for (size_t i = 0; i < meta->n_labels; i++)
        json_addf(out, ",'%s=%s'", meta->labels[i]->key, meta->labels[i]->value);
    json_addf(out, "]}");
}

bool page_node_is_simulated(const Core__Node *node) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
    return info && has_prefix(or_empty(info->containerruntimeversion), "sim://");
}

static void print_node(text_t *out, const ProtobufCMessage *obj) {
    const Core__Node *node = (const Core__Node *)obj;
    const Core__NodeCondition *ready = node->status ? node_condition(node->status, "Ready") : NULL;
    bool is_ready = node_is_ready(node->status);
    json_addf(out, "{'ready':%s,'why':'%s','cordoned':%s,'simulated':%s,'isDevMachine':%s}",
              json_bool(is_ready), ready && !is_ready ? ready->message : "",
              json_bool(node->spec && node->spec->unschedulable),
              json_bool(page_node_is_simulated(node)),
              json_bool(object_label(obj, DEV_MACHINE_LABEL)));
}

static void print_deployment(text_t *out, const ProtobufCMessage *obj) {
    json_addf(out, "{'wanted':%lld,'ready':%lld,'updated':%lld}", number_at(obj, "spec.replicas"),
              number_at(obj, "status.readyReplicas"), number_at(obj, "status.updatedReplicas"));
}

static void print_event(text_t *out, const ProtobufCMessage *obj) {
    const Core__Event *e = (const Core__Event *)obj;
    int64_t at_ms = time_wall_ms(e->lasttimestamp);
    if (!at_ms) at_ms = microtime_wall_ms(e->series ? e->series->lastobservedtime : e->eventtime);
    json_addf(out,
              "{'at':%lld,'warns':%s,'kind':'%s','name':'%s','reason':'%s','message':'%s',"
              "'count':%d}",
              (long long)at_ms, json_bool(streq(or_empty(e->type), "Warning")),
              text_at(out, obj, "involvedObject.kind"), text_at(out, obj, "involvedObject.name"),
              e->reason, e->message, e->count);
}

static void print_whole(text_t *out, const ProtobufCMessage *obj) { json_write_msg(obj, out); }

void page_rows_of_object(void *feed, const record_t *was, const record_t *is) {
    static const struct {
        const kind_t *kind;
        void (*print)(text_t *out, const ProtobufCMessage *obj);
    } printers[] = {{&pod_kind, print_pod},
                    {&node_kind, print_node},
                    {&deployment_kind, print_deployment},
                    {&event_kind, print_event},
                    {&experiment_kind, print_whole}};
    const record_t *record = is ? is : was;
    for (size_t i = 0; i < LENGTH_OF(printers); i++) {
        if (printers[i].kind->type != record->object->descriptor) continue;
        arena_t arena = {0};
        text_t row = {.arena = &arena};
        if (is) printers[i].print(&row, is->object);
        page_feed_set(feed, printers[i].kind->singular, record->key, row.at);
        arena_done(&arena);
    }
}
