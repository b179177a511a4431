// Carries out the calls of the page: faults, logs, request traces, and the objects of experiments.
// Each call is one or two requests to an API server, the same that troupectl's verbs send.
#include "actors/shared/chaos/pod_strikes.h"
#include "cli/troupectl/ui/ui.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/scheme.h"
#include "runtime/base/map.h"
#include "runtime/client/api_client.h"
#include "runtime/client/records.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/number.h"

enum {
    OK = 200,
    BAD_REQUEST = 400,
    NOT_FOUND = 404,
    NEEDS_CONFIRMATION = 428,
    FAILED = OK, // in the cluster; with another code, browsers would log it as an error of the page
    LOG_LINES = 200,
    LOG_MAX_BYTES = 256 * 1024,
    DELAY_MAX_MS = 60 * 1000,
    DROPPED_PERCENT = 30,  // the page names it, too
    TRACE_SETTLE_MS = 100, // what a request sets off goes on after its answer
};

typedef struct {
    ui_call_t *call;
    uint64_t tag, trace_id;
    Actor__FaultRule rule; // of a fault
    char id[16];           // its name
    bool is_injected;
    size_t pods_left; // whose orders are not answered yet
    text_t log;       // for a fault of pods: the first error
} ui_work_t;

typedef struct {
    imap_t works; // tag -> ui_work_t
    uint64_t last_id;
} ui_calls_t;

static ui_calls_t *calls_of(actor_t *me) { return module_state(me, MODULE_CALLS); }

static void work_destroy(actor_t *me, ui_work_t *w) {
    imap_remove(&calls_of(me)->works, w->tag);
    text_done(&w->log);
    free(w);
}

static void answer(actor_t *me, ui_work_t *w, const char *json) {
    ui_call_answer(w->call, OK, json);
    work_destroy(me, w);
}

static void fail(actor_t *me, ui_work_t *w, unsigned code, const char *why) {
    ui_call_fail(w->call, code, why);
    work_destroy(me, w);
}

static void ask(actor_t *me, const ui_work_t *w, const ProtobufCMessage *request) {
    actor_ask(me, ui_probe_server(me), request, API_TIMEOUT_MS, w->tag);
}

// ---- faults -------------------------------------------------------------------------------------
static bool read_ms(const ui_work_t *w, const char *name, int64_t max_ms, uint32_t *ret_ms) {
    int64_t ms = 0;
    bool is_valid = number_parse(ui_call_query(w->call, name), 1, max_ms, &ms);
    *ret_ms = (uint32_t)ms;
    return is_valid;
}

static void strike_pods(actor_t *me, ui_work_t *w, const char *target) {
    records_t pods, services;
    pod_strikes_t strikes;
    why_t why;
    if (!ui_objects_read(me, &pod_kind, &pods) || !ui_objects_read(me, &service_kind, &services))
        return fail(me, w, FAILED, "the pods and Services are not listed yet");
    const pod_strikes_view_t view = {.rule = &w->rule,
                                     .target = target,
                                     .pods = records_objects(actor_arena(me), pods),
                                     .pods_len = pods.len,
                                     .services = records_objects(actor_arena(me), services),
                                     .services_len = services.len,
                                     .draw = rng_next(actor_rng(me))};
    if (pod_strikes_plan(actor_arena(me), &view, &strikes, &why))
        return fail(me, w, FAILED, why.text);
    w->pods_left = strikes.len;
    for (const pod_strike_t *one = strikes.at; one < strikes.at + strikes.len; one++) {
        const Meta__ObjectMeta *pod = one->pod->metadata;
        const api_delete_options_t options = {.uid = pod->uid,
                                              .has_grace = true,
                                              .grace_seconds = POD_STRIKES_GRACE_S};
        if (one->order)
            actor_open(me, ui_probe_server(me), &one->order->base, 1, w->tag);
        else
            api_delete(me, &pod_kind, pod->namespace_, pod->name, &options, w->tag);
    }
}

// `error` NULL: the pod has its fault.
static void finish_pod(actor_t *me, ui_work_t *w, const char *error) {
    if (error && !w->log.len) text_add(&w->log, error);
    if (--w->pods_left) return;
    if (w->log.len) return fail(me, w, FAILED, arena_strdup(actor_arena(me), w->log.at));
    answer(me, w, json_printf(actor_arena(me), "{'id':'%s'}", w->id));
}

// Returns true if machines have got the fault without the API. That ends the call.
static bool switch_directly(actor_t *me, ui_work_t *w) {
    const dev_switch_t machines = ui_machines(me);
    if (!fault_is_of_a_machine(w->rule.kind) ||
        !dev_switch_order(&machines, actor_arena(me), fault_kind_name(w->rule.kind),
                          ui_call_query(w->call, "target"), w->rule.for_ms))
        return false;
    answer(me, w, "{}");
    return true;
}

static void begin_fault(actor_t *me, ui_work_t *w) {
    Actor__FaultRule *r = &w->rule;
    Actor__ListActors list = ACTOR__LIST_ACTORS__INIT;
    *r = (Actor__FaultRule)ACTOR__FAULT_RULE__INIT;
    if (!fault_kind_parse(ui_call_query(w->call, "kind"), &r->kind))
        return fail(me, w, BAD_REQUEST, "kind: no such fault");
    bool delays =
        r->kind == ACTOR__FAULT_RULE__KIND__DELAY || r->kind == ACTOR__FAULT_RULE__KIND__DISK_SLOW;
    if (fault_lasts(r->kind) && !read_ms(w, "forMs", FAULT_FOR_MAX_MS, &r->for_ms))
        return fail(me, w, BAD_REQUEST, "forMs: want 1 ms to 1 h");
    if (delays && !read_ms(w, "delayMs", DELAY_MAX_MS, &r->delay_ms))
        return fail(me, w, BAD_REQUEST, "delayMs: want 1 ms to 1 min");
    snprintf(w->id, sizeof w->id, "f-%06x", (unsigned)(rng_next(actor_rng(me)) & 0xffffff));
    r->name = w->id;
    r->both_ways = true;
    if (r->kind == ACTOR__FAULT_RULE__KIND__DROP) r->probability = DROPPED_PERCENT / 100.0;
    ui_set_busy(me);
    const char *target = ui_call_query(w->call, "target");
    const dev_switch_t machines = ui_machines(me);
    if (has_prefix(target, EXPERIMENT_PODS)) return strike_pods(me, w, target);
    if (dev_switch_lacks_masters(&machines) && switch_directly(me, w)) return;
    ask(me, w, &list.base);
}

static void inject(actor_t *me, ui_work_t *w, const Actor__ActorInfos *actors) {
    const char *target = ui_call_query(w->call, "target");
    fault_wish_t wish = {&w->rule, NULL, 1};
    Chaos__Inject order;
    why_t why;
    if (!*target) return fail(me, w, BAD_REQUEST, "no target is named");
    if (targets_find_leaders(actor_arena(me), actors, &target, 1, &wish.targets, &why) ||
        targets_resolve(actor_arena(me), actors, &wish, &order, &why))
        return switch_directly(me, w) ? (void)0 : fail(me, w, BAD_REQUEST, why.text);
    w->is_injected = true;
    ui_set_busy(me);
    ask(me, w, &order.base);
}

static void finish_fault(actor_t *me, ui_work_t *w, const Chaos__Injected *done) {
    text_t json = {.arena = actor_arena(me)};
    json_addf(&json, "{'id':'%s','failed':[", w->id);
    for (size_t i = 0; i < done->n_failed; i++)
        json_addf(&json, ",'process %s: %s'", done->failed[i]->process, done->failed[i]->why);
    json_addf(&json, "]}");
    answer(me, w, json.at);
}

// Ends the fault `name`, starts the machine `target`, or without both does so for all.
static void begin_clear(actor_t *me, ui_work_t *w) {
    const char *name = ui_call_query(w->call, "name"), *target = ui_call_query(w->call, "target");
    const dev_switch_t machines = ui_machines(me);
    Actor__ClearFaults clear = ACTOR__CLEAR_FAULTS__INIT;
    (void)dev_switch_order(&machines, actor_arena(me), "start",
                           *name || *target ? target : "node/*", 0);
    if (dev_switch_lacks_masters(&machines) || (*target && !*name)) return answer(me, w, "{}");
    clear.names = &name;
    clear.n_names = *name != 0;
    ask(me, w, &clear.base);
}

// ---- logs ---------------------------------------------------------------------------------------
static void begin_logs(actor_t *me, ui_work_t *w) {
    Api__PodLogs logs = API__POD_LOGS__INIT;
    logs.namespace_ = ui_call_query(w->call, "namespace");
    logs.pod = ui_call_query(w->call, "name");
    logs.container = ui_call_query(w->call, "container");
    logs.previous = streq(ui_call_query(w->call, "previous"), "true");
    logs.has_tail = true;
    logs.tail_lines = LOG_LINES;
    logs.limit_bytes = LOG_MAX_BYTES;
    actor_open(me, ui_probe_server(me), &logs.base, STREAM_WINDOW_DEFAULT, w->tag);
}

// JSON's text would end at a NUL.
static void add_log(ui_work_t *w, const Api__LogChunk *chunk) {
    for (size_t i = 0; i < chunk->data.len; i++)
        text_addc(&w->log, chunk->data.data[i] ? (char)chunk->data.data[i] : ' ');
}

// ---- request traces -----------------------------------------------------------------------------
static void ask_for_hops(actor_t *me, const ui_work_t *w) {
    Actor__TraceQuery query = ACTOR__TRACE_QUERY__INIT;
    query.trace_id = w->trace_id;
    query.last = !w->trace_id;
    ask(me, w, &query.base);
}

static void begin_trace(actor_t *me, ui_work_t *w) {
    const char *of = ui_call_query(w->call, "of");
    if (streq(of, "last")) return ask_for_hops(me, w);
    if (!streq(of, "read") && !streq(of, "write"))
        return fail(me, w, BAD_REQUEST, "of: want read, write or last");
    w->trace_id = rng_next(actor_rng(me)) | 1;
    actor_set_trace(me, w->trace_id);
    ui_probe_ask(me, streq(of, "write"), w->tag);
    actor_set_trace(me, w->trace_id + 1); // later requests of this round are no part of it
}

static void finish_trace(actor_t *me, ui_work_t *w, const Actor__TraceHops *all) {
    if (!all->n_hops)
        return fail(me, w, FAILED, "no such request is remembered: run a command and try again");
    text_t json = {.arena = actor_arena(me)};
    json_addf(&json, "{'id':'%016llx','hops':[", (unsigned long long)all->hops[0]->trace_id);
    for (size_t i = 0; i < all->n_hops; i++) {
        const Actor__TraceHop *h = all->hops[i];
        json_addf(&json,
                  ",{'from':'%s','to':'%s','type':'%s','sentUs':%lld,'queuedUs':%lld,"
                  "'handledUs':%lld,'bytes':%u}",
                  h->from, h->to, h->type, (long long)(h->sent_us - all->hops[0]->sent_us),
                  (long long)h->queued_us, (long long)h->handled_us, h->body_bytes);
    }
    json_addf(&json, "]}");
    answer(me, w, json.at);
}

// ---- the objects of experiments -----------------------------------------------------------------
static void begin_create(actor_t *me, ui_work_t *w) {
    const char *json = ui_call_body(w->call);
    const kind_t *k;
    ProtobufCMessage *obj;
    why_t why;
    if (json_read_object(actor_arena(me), &scheme_compiled, json, strlen(json), true, &k, &obj,
                         &why))
        return fail(me, w, BAD_REQUEST, why.text);
    if (k != &experiment_kind && k != &deployment_kind)
        return fail(me, w, BAD_REQUEST, "the page creates only Experiments and Deployments");
    ui_set_busy(me);
    api_create(me, k, obj, w->tag);
}

static void begin_delete(actor_t *me, ui_work_t *w) {
    api_delete(me, &experiment_kind, "", ui_call_query(w->call, "name"), NULL, w->tag);
}

static void finish_object(actor_t *me, ui_work_t *w, const Api__Reply *reply) {
    void *made = NULL;
    if (api_reply_object(actor_arena(me), reply, &experiment_kind, &made)) made = NULL;
    answer(me, w,
           json_printf(actor_arena(me), "{'uid':'%s'}", made ? object_meta_read(made)->uid : ""));
}

static void set_probe(actor_t *me, ui_work_t *w) {
    ui_probe_set_writes(me, streq(ui_call_query(w->call, "writes"), "true"));
    answer(me, w, "{}");
}

static void set_url(actor_t *me, ui_work_t *w) {
    why_t why;
    if (ui_url_set(me, ui_call_query(w->call, "url"), &why)) return fail(me, w, FAILED, why.text);
    answer(me, w, "{}");
}

// ---- the module ---------------------------------------------------------------------------------
void ui_calls_begin(void *me, ui_call_t *call, const char *name) {
    static const struct {
        const char *name;
        void (*begin)(actor_t *me, ui_work_t *w);
        bool breaks; // it causes faults
    } calls[] = {{"fault", begin_fault, true}, {"create", begin_create, true},
                 {"clear", begin_clear},       {"delete", begin_delete},
                 {"logs", begin_logs},         {"trace", begin_trace},
                 {"probe", set_probe},         {"url", set_url}};
    size_t i = 0;
    while (i < LENGTH_OF(calls) && !streq(calls[i].name, name)) i++;
    if (i == LENGTH_OF(calls)) return ui_call_fail(call, NOT_FOUND, "no such call");
    if (calls[i].breaks && !streq(ui_call_query(call, "confirmed"), "true") &&
        ui_objects_may_have_real_nodes(me))
        return ui_call_fail(call, NEEDS_CONFIRMATION, "this cluster has real nodes");
    ui_work_t *w = NEW(ui_work_t);
    *w = (ui_work_t){.call = call, .tag = module_tag(MODULE_CALLS, ++calls_of(me)->last_id)};
    imap_put(&calls_of(me)->works, w->tag, w);
    calls[i].begin(me, w);
    actor_settle_again(me); // the other modules have settled already
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    ui_work_t *w = imap_get(&calls_of(me)->works, msg->tag);
    if (!w) return;
    if (w->pods_left) return finish_pod(me, w, NULL);
    if (type == &actor__actor_infos__descriptor) return inject(me, w, body);
    if (type == &chaos__injected__descriptor) return finish_fault(me, w, body);
    if (type == &api__log_chunk__descriptor) return add_log(w, body);
    if (type == &actor__trace_hops__descriptor) return finish_trace(me, w, body);
    if (w->trace_id) return actor_timer(me, w->tag, TRACE_SETTLE_MS);
    if (type == &api__reply__descriptor) return finish_object(me, w, body);
    answer(me, w, "{}");
}

static void on_timer(actor_t *me, uint64_t id) {
    ask_for_hops(me, imap_get(&calls_of(me)->works, module_tag(MODULE_CALLS, id)));
}

static void on_end(actor_t *me, const message_t *msg, const module_failure_t *end) {
    ui_work_t *w = imap_get(&calls_of(me)->works, msg->tag);
    if (!w) return;
    if (w->pods_left) return finish_pod(me, w, end->err ? or_empty(end->why) : NULL);
    if (!end->err) return answer(me, w, json_printf(actor_arena(me), "{'text':'%s'}", w->log.at));
    // A killed API server may end before it has answered.
    if (w->is_injected && w->rule.kind == ACTOR__FAULT_RULE__KIND__KILL &&
        end->err == ERR_UNAVAILABLE)
        return finish_fault(me, w, &(Chaos__Injected){0});
    Actor__Failure failure = {.err = (int32_t)end->err,
                              .why = end->why,
                              .status = {end->status.len, (uint8_t *)end->status.at}};
    fail(me, w, FAILED, api_failure(actor_arena(me), &failure).why);
}

static void stop(actor_t *me) {
    void *w;
    for (size_t at = 0; imap_next(&calls_of(me)->works, &at, NULL, &w);) work_destroy(me, w);
    imap_done(&calls_of(me)->works);
}

const module_t ui_calls_module = {.state_size = sizeof(ui_calls_t),
                                  .stop = stop,
                                  .on_timer = on_timer,
                                  .on_other_reply = on_reply,
                                  .on_failure = on_end,
                                  .on_stream_end = on_end};
