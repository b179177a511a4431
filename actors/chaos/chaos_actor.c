// A run, every TICK_MS:
//
//   PREPARE ──steady──► FAULTS ──duration──► RECOVER ──healed, steady──► OVER
//      │ too long          │ aborted             │ too long, aborted       ▲
//      └───────────────────┴─────────────────────┴──── failed ────────────┘
//
// All the while the witness is written, read and watched, the actors' leaders, the pods and the
// nodes are looked at, and the checks of the steady state are asked.
//
// A strike is announced in the status first and made when that is written: it may take this very
// actor with it, and its successor must neither forget nor repeat it.
#include "actors/chaos/chaos_actor.h"
#include "actors/chaos/client_route.h"
#include "actors/chaos/run.h"
#include "actors/chaos/verdict.h"
#include "actors/chaos/witness.h"
#include "actors/chaos/workloads.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "runtime/base/log.h"
#include "runtime/client/catch_up.h"
#include "runtime/client/election.h"
#include "runtime/client/records.h"

enum {
    TAG_ELECTION = 1,
    TAG_CATCH_UP,
    TAG_EXPERIMENTS,
    TAG_PODS,
    TAG_NODES,
    TAG_SERVICES,
    TAG_INGRESSES,
    TAG_DEPLOYMENTS,
    TAG_SETS,
    TAG_STATEFUL_SETS,
    TAG_DAEMON_SETS,
    TAG_WITNESS,
    TAG_STATUS = TAG_WITNESS + WITNESS_TAGS,
    TAG_ACTORS,
    TAG_FAULTS,
    TAG_CLEAR,
    TAG_STAMP,
    TAG_TICK,   // timer
    TAG_INJECT, // + index of the first hit
    TICK_MS = 50,
    STATUS_EVERY_MS = 1000,
    LOOK_EVERY_MS = 500,     // at actors and nodes
    FAULTS_EVERY_MS = 200,   // while a fault should be on
    STRIKE_WITHIN_MS = 5000, // its targets may be away just now
    ANNOUNCE_MS = 500,       // at most: the store may be what is struck already
    ASK_MS = 2000,
    SETTLE_MS = 1000,
    LAST_RESULT_MS = URL_MONITOR_TIMEOUT_MS + URL_MONITOR_SLOW_MS, // after the recovery
};

typedef struct {
    actor_t *me;
    const kind_t *kind;
    election_t election;
    catch_up_t catch_up;            // with what a predecessor wrote
    informers_t experiments, world; // world: while a run is under way
    informer_t *nodes, *services, *ingresses;
    workloads_t workloads;
    run_t *run;    // owned
    uint64_t runs; // so many were begun here
    bool has_stamped; // the finished Experiments of older versions
    witness_t witness;
    uint64_t watch;
    // what is asked
    blob_t *actors; // packed ActorInfos, owned
    bool asks_actors, asks_faults, status_asked, asked_clear, is_cleared;
    uint64_t reads_at_clear; // the witness'
    int64_t actors_ms, faults_ms, status_ms, looks_ms;
    int64_t steady_ms; // when all was well last, or begun
    // Of the last status that was sent:
    run_phase_t status_phase;
    size_t status_breaks, status_hits, status_outcomes;
    size_t announced; // hits of the last that was written
} chaos_t;

// What a run asks for bears its number: an answer may come so late that it finds the next run.
static uint64_t tag_of_run(const chaos_t *self, uint64_t tag) { return self->runs << 32 | tag; }

// The tag that it was asked with; 0: not by the run that is under way.
static uint64_t tag_in_run(const chaos_t *self, const message_t *msg) {
    return self->run && msg->tag >> 32 == self->runs ? (uint32_t)msg->tag : 0;
}

// ---- what is steady -----------------------------------------------------------------------------

static bool world_is_synced(const chaos_t *self) {
    for (size_t i = 0; i < self->world.all.len; i++)
        if (!informer_is_synced(self->world.all.at[i])) return false;
    return true;
}

static const Core__Pod *find_pod(void *arg, const char *key) {
    const record_t *pod = informer_get_key(arg, key);
    return pod ? RECORD_AS(Core__Pod, pod) : NULL;
}

// A pod that has come back may fail again, so the end of a run looks at all owners once more.
static void look_at_pods(chaos_t *self) {
    run_t *r = self->run;
    const int64_t now_ms = actor_now_ms(self->me);
    const holding_pods_t pods = {.find = find_pod, .arg = self->workloads.pods, .revision = INT64_MAX};
    for (hit_t *hit = r->hits.at; hit < r->hits.at + r->given; hit++) {
        holding_loss_t loss;
        if (hit->holdings && hit->outcome == HIT_MADE && now_ms < hit->end_ms &&
            pod_holdings_find_loss(actor_arena(self->me), hit->holdings, &pods, &loss))
            run_lost_holding(r, hit, &loss, now_ms);
        if (hit->owner_uid && (hit->recovered_ms < 0 || r->phase == RUN_RECOVER))
            hit->is_unready = !workloads_have_pods_of(&self->workloads, hit);
        if (hit->has_boot && hit->node && hit->recovered_ms < 0)
            hit->has_old_status = workloads_show_container_from(&self->workloads, hit->node,
                                                                r->started_wall_ms + hit->at_ms);
    }
}

// The statuses of workloads follow those of their pods a little later.
static bool has_settled(chaos_t *self, bool is_done) {
    run_t *r = self->run;
    bool has_boot = false;
    for (size_t i = 0; i < r->hits.len; i++) has_boot |= r->hits.at[i].has_boot;
    if (!is_done) r->unrecovered_ms = actor_now_ms(self->me);
    return is_done && (!has_boot || actor_now_ms(self->me) - r->unrecovered_ms >= SETTLE_MS);
}

#define LOOPBACK_HINT \
    "; that is the master's own loopback, so use the IP address of a Service or an Ingress"

static bool is_loopback(const url_monitor_t *monitor) {
    return monitor->ip && (has_prefix(monitor->ip, "127.") || streq(monitor->ip, "::1"));
}

// `ret_as_of_ms`: the time of the oldest of the answers that say so.
static bool is_steady(chaos_t *self, int64_t *ret_as_of_ms, const char **ret_what) {
    const run_t *r = self->run;
    int64_t as_of_ms = self->witness.answered_ms;
    int64_t now_ms = actor_now_ms(self->me);
    *ret_what = "the API does not answer";
    if (!self->witness.is_made || now_ms - as_of_ms > RUN_STEADY_WITHIN_MS) return false;
    *ret_what = "the caches are not filled yet";
    if (!world_is_synced(self)) return false;
    for (size_t i = 0; i < r->spec->spec->n_steadystate; i++) {
        const Experiments__ExperimentCheck *check = r->spec->spec->steadystate[i];
        if (streq(check->type, "Replicas") &&
            !workloads_are_steady(&self->workloads, actor_arena(self->me), check, ret_what))
            return false;
        if (!streq(check->type, "HTTP")) continue;
        *ret_what = arena_printf(actor_arena(self->me), "%s does not answer%s", check->address,
                                 is_loopback(&r->addresses[i].monitor) ? LOOPBACK_HINT : "");
        if (r->addresses[i].closed)
            *ret_what = arena_printf(actor_arena(self->me), "%s: %s", *ret_what, r->addresses[i].closed);
        if (!run_is_answering(r, i)) return false;
        if (r->addresses[i].answered_ms < as_of_ms) as_of_ms = r->addresses[i].answered_ms;
    }
    *ret_as_of_ms = as_of_ms;
    return true;
}

static url_route_t plan_route(const chaos_t *self, run_address_t *address) {
    arena_t *arena = actor_arena(self->me);
    const records_t services = informer_all(self->services), nodes = informer_all(self->nodes),
                    pods = informer_all(self->workloads.pods), ingresses = informer_all(self->ingresses);
    const client_route_view_t view = {.master = actor_name(self->me),
                                      .host = address->monitor.host,
                                      .path = address->monitor.address.url.target,
                                      .services = records_objects(arena, services),
                                      .services_len = services.len,
                                      .nodes = records_objects(arena, nodes),
                                      .nodes_len = nodes.len,
                                      .pods = records_objects(arena, pods),
                                      .pods_len = pods.len,
                                      .ingresses = records_objects(arena, ingresses),
                                      .ingresses_len = ingresses.len,
                                      .hits = self->run->hits.at,
                                      .hits_len = self->run->given,
                                      .now_ms = actor_now_ms(self->me)};
    const url_route_t direct = url_monitor_direct_route(&address->monitor);
    return client_route_plan(&view, direct.ip, direct.port, &address->announcer);
}

// A route needs the caches. The time without requests counts as failed.
static void request_addresses(chaos_t *self) {
    run_t *r = self->run;
    for (size_t i = 0; i < r->spec->spec->n_steadystate; i++) {
        url_monitor_t *monitor = &r->addresses[i].monitor;
        if (monitor->ip && world_is_synced(self))
            url_monitor_step(monitor, self->me, plan_route(self, &r->addresses[i]));
        for (url_result_t result; url_monitor_next(monitor, &result);) run_requested(r, i, &result);
    }
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    chaos_t *self = actor_state(me);
    for (size_t i = 0; self->run && i < self->run->spec->spec->n_steadystate; i++)
        url_monitor_on_fd(&self->run->addresses[i].monitor, me, fd);
}

// ---- striking -----------------------------------------------------------------------------------

// Those that answer: a strike at others waits for them.
static const Actor__ActorInfos *known_actors(chaos_t *self) {
    if (!self->actors) return NULL;
    Actor__ActorInfos *infos =
        msg_unpack_own(actor_arena(self->me), &actor__actor_infos__descriptor,
                       blob_bytes(self->actors));
    size_t len = 0;
    for (size_t i = 0; i < infos->n_actors; i++)
        if (!actor_info_is_silent(infos->actors[i])) infos->actors[len++] = infos->actors[i];
    infos->n_actors = len;
    return infos;
}

static void announce(chaos_t *self, const fault_wish_t *wish, const Chaos__Inject *order,
                     const Actor__ActorInfos *actors) {
    run_t *r = self->run;
    int64_t now_ms = actor_now_ms(self->me);
    size_t hit = r->hits.len;
    const Actor__FaultRule *first = order->orders[0]->rules[0];
    bool by_target = fault_is_of_the_bus(first->kind); // its rules are everywhere
    for (size_t i = 0; by_target && i < wish->targets_len; i++)
        run_announce(r, first, wish->targets[i], now_ms);
    for (size_t i = 0; !by_target && i < order->n_orders; i++)
        for (size_t k = 0; k < order->orders[i]->n_rules; k++) {
            const Actor__FaultRule *rule = order->orders[i]->rules[k];
            const char *target =
                is_empty(rule->target)
                    ? arena_printf(actor_arena(self->me), "process/%s", order->orders[i]->process)
                    : rule->target;
            run_announce(r, rule, target, now_ms)->process = str_dup(order->orders[i]->process);
        }
    for (; first->for_ms && hit < r->hits.len; hit++) hit_find_signs(&r->hits.at[hit], actors);
}

static err_t announce_actors(chaos_t *self, const Experiments__ExperimentFault *f,
                             const Actor__FaultRule *rule, why_t *why) {
    run_t *r = self->run;
    const Actor__ActorInfos *actors = known_actors(self);
    fault_wish_t wish = {rule, NULL, f->n_targets};
    Chaos__Inject order;
    if (!actors) return why_set(why, ERR_BAD_REQUEST, "cannot be set");
    err_t err = targets_find_leaders(actor_arena(self->me), actors, (const char *const *)f->targets,
                                     f->n_targets, &wish.targets, why);
    if (!err) err = targets_resolve(actor_arena(self->me), actors, &wish, &order, why);
    if (err) return err;
    size_t first = r->hits.len;
    announce(self, &wish, &order, actors);
    r->hits.at[first].order = msg_blob(&order.base);
    return ERR_OK;
}

static err_t announce_pods(chaos_t *self, const Experiments__ExperimentFault *f,
                           const Actor__FaultRule *rule, why_t *why) {
    run_t *r = self->run;
    arena_t *arena = actor_arena(self->me);
    const records_t pods = informer_all(self->workloads.pods), services = informer_all(self->services);
    const int64_t now_ms = actor_now_ms(self->me);
    pod_strikes_t *all = ARENA_ARRAY(arena, pod_strikes_t, f->n_targets);
    pod_strikes_view_t view = {.rule = rule,
                               .pods = records_objects(arena, pods),
                               .pods_len = pods.len,
                               .services = records_objects(arena, services),
                               .services_len = services.len,
                               .draw = (uint64_t)r->spec->spec->seed * EXPERIMENT_STRIKES_MAX + r->next};
    size_t hits = r->hits.len;
    for (; view.number < f->n_targets; view.number++) {
        view.target = f->targets[view.number];
        const err_t err = pod_strikes_plan(arena, &view, &all[view.number], why);
        if (err) return err;
        hits += all[view.number].len;
    }
    if (hits > RUN_HITS_MAX)
        return why_set(why, ERR_EXHAUSTED, "an experiment can hit pods %d times", RUN_HITS_MAX);
    for (size_t i = 0; i < f->n_targets; i++)
        for (const pod_strike_t *one = all[i].at; one < all[i].at + all[i].len; one++) {
            const record_t *pod = informer_get(self->workloads.pods, one->pod->metadata->namespace_,
                                               one->pod->metadata->name);
            hit_t *hit = run_announce(r, rule, arena_printf(arena, EXPERIMENT_PODS "%s", pod->key), now_ms);
            hit->order = one->order ? msg_blob(&one->order->base) : blob_from(pod->uid, strlen(pod->uid) + 1);
            if (one->order) hit->holdings = arena_strdup(&r->arena, or_empty(one->order->fault->holdings));
            workloads_note_owner(&self->workloads, pod, hit);
        }
    return ERR_OK;
}

// False: its targets are away just now; once more at the next tick.
static bool strike(chaos_t *self, const strike_t *s, int64_t late_ms) {
    run_t *r = self->run;
    const Experiments__ExperimentFault *f = r->spec->spec->faults[s->fault];
    Actor__FaultRule rule;
    why_t why = {"cannot be set"};
    if (run_rule(r, actor_arena(self->me), r->next, &rule) &&
        !(has_prefix(f->targets[0], EXPERIMENT_PODS) ? announce_pods(self, f, &rule, &why)
                                                     : announce_actors(self, f, &rule, &why)))
        return true;
    if (late_ms < STRIKE_WITHIN_MS) return false;
    run_announce(r, NULL, f->targets[0], actor_now_ms(self->me))->message = str_dup(why.text);
    run_fail(r, arena_printf(&r->arena, "fault %s: %s", f->name, why.text));
    return true;
}

static void kill_pod(chaos_t *self, const hit_t *hit, uint64_t tag) {
    char *name = arena_strdup(actor_arena(self->me), hit->target + strlen(EXPERIMENT_PODS));
    const char *ns = strsep(&name, "/");
    const api_delete_options_t options = {.uid = (const char *)blob_bytes(hit->order).at,
                                          .has_grace = true,
                                          .grace_seconds = POD_STRIKES_GRACE_S};
    api_delete(self->me, &pod_kind, ns, name, &options, tag);
}

static bool lasts_in_pod(const hit_t *hit) {
    return has_prefix(hit->target, EXPERIMENT_PODS) && !streq(hit->action, "kill");
}

// Makes the strikes that are announced.
static void give_orders(chaos_t *self) {
    run_t *r = self->run;
    int64_t now_ms = actor_now_ms(self->me);
    for (; r->phase == RUN_FAULTS && r->given < r->hits.len; r->given++) {
        hit_t *hit = &r->hits.at[r->given];
        bool is_late = now_ms - r->began_ms - hit->at_ms >= ANNOUNCE_MS;
        if (hit->order && r->given >= self->announced && !is_late) return;
        run_set(r, hit, now_ms);
        if (hit->watched) actor_monitor(self->me, hit->watched);
        if (!hit->order) continue;
        const uint64_t tag = tag_of_run(self, TAG_INJECT + r->given);
        if (lasts_in_pod(hit))
            hit->stream = actor_open(self->me, API_SERVER,
                                     msg_unpack_own(actor_arena(self->me), &api__pod_exec__descriptor,
                                                    blob_bytes(hit->order)),
                                     1, tag);
        else if (has_prefix(hit->target, EXPERIMENT_PODS))
            kill_pod(self, hit, tag);
        else
            actor_ask_blob(self->me, API_SERVER, &chaos__inject__descriptor, hit->order, ASK_MS,
                           tag);
        blob_unref(&hit->order);
    }
}

static void strike_due(chaos_t *self, int64_t elapsed_ms) {
    run_t *r = self->run;
    while (r->next < r->schedule.len && r->schedule.at[r->next].at_ms <= elapsed_ms) {
        const strike_t *s = &r->schedule.at[r->next];
        if (!strike(self, s, elapsed_ms - s->at_ms)) return;
        r->next++;
    }
}

static void on_down(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    const Actor__Down *down = body;
    // Without an incarnation it is the monitor's own first word: nobody was there.
    if (self->run && down->incarnation)
        run_heard(self->run, down->address, false, actor_now_ms(me));
}

static void on_up(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (self->run) run_heard(self->run, ((const Actor__Up *)body)->address, true, actor_now_ms(me));
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    chaos_t *self = arg;
    if (!self->run || !is) return;
    bool is_ready = node_is_ready(RECORD_AS(Core__Node, is)->status);
    if (!was || node_is_ready(RECORD_AS(Core__Node, was)->status) != is_ready)
        run_node(self->run, is->name, is_ready, actor_now_ms(self->me));
}

// ---- the run ------------------------------------------------------------------------------------

// A node that hangs would begin these faults after the experiment.
static void cancel_pod_orders(chaos_t *self) {
    run_t *r = self->run;
    for (size_t i = 0; i < r->hits.len; i++) {
        const hit_t *hit = &r->hits.at[i];
        if (!hit->stream || !hit->is_open) continue;
        actor_cancel(self->me, hit->stream);
        run_ended_for_pod(r, i, HIT_UNKNOWN, "its node has not begun the fault in time",
                          actor_now_ms(self->me));
    }
}

static void ask_clear(chaos_t *self) {
    run_t *r = self->run;
    cancel_pod_orders(self);
    Actor__ClearFaults clear = {PROTOBUF_C_MESSAGE_INIT(&actor__clear_faults__descriptor)};
    clear.names = ARENA_ARRAY(actor_arena(self->me), const char *, r->next + 1);
    for (size_t i = 1; i <= r->next; i++)
        clear.names[clear.n_names++] =
            arena_printf(actor_arena(self->me), "x-%s-%zu", r->id, i);
    self->asked_clear = true;
    self->is_cleared = !clear.n_names;
    if (clear.n_names)
        actor_ask(self->me, API_SERVER, &clear.base, ASK_MS, tag_of_run(self, TAG_CLEAR));
}

static void enter(chaos_t *self, run_phase_t phase) {
    self->run->phase = phase;
    self->run->phase_ms = actor_now_ms(self->me);
    if (phase == RUN_RECOVER) self->run->unrecovered_ms = self->run->phase_ms;
    if (phase >= RUN_RECOVER && !self->asked_clear) ask_clear(self);
    if (phase != RUN_OVER) return;
    run_drop_announced(self->run);
    witness_close(&self->witness);
    self->run->ended_wall_ms = actor_wall_ms(self->me);
    witness_remove(&self->witness, self->me);
    self->status_ms = 0;
}

static void prepare(chaos_t *self, bool steady, const char *what) {
    run_t *r = self->run;
    const char *refusal = verdict_check_plan(r, &r->arena);
    for (size_t i = 0; !refusal && i < r->spec->spec->n_steadystate; i++)
        refusal = r->addresses[i].redirect;
    if (refusal) {
        run_fail(r, refusal);
        enter(self, RUN_OVER);
    } else if (steady) {
        // With a full second, for startTime says no more: a successor counts from there.
        int64_t wall_ms = actor_wall_ms(self->me);
        r->started_wall_ms = (wall_ms + 999) / 1000 * 1000;
        r->began_ms = actor_now_ms(self->me) + r->started_wall_ms - wall_ms;
        enter(self, RUN_FAULTS);
    } else if (actor_now_ms(self->me) - r->phase_ms > r->schedule.recovery_ms) {
        const char *why = arena_printf(&r->arena, "before the first fault: %s", what);
        ledger_wanted(&r->ledger, false, why);
        run_fail(r, why);
        enter(self, RUN_OVER);
    }
}

static void recover(chaos_t *self, bool steady, const char *what) {
    run_t *r = self->run;
    if (!self->asked_clear) ask_clear(self); // once more
    bool has_read = self->is_cleared && self->witness.reads > self->reads_at_clear;
    bool done = steady && has_read &&
                workloads_are_steady(&self->workloads, actor_arena(self->me), NULL, &what);
    if (done && !run_has_healed(r, &what)) {
        what = arena_printf(actor_arena(self->me), "%s has not come back", what);
        done = false;
    }
    if (done && (!ledger_watch_is_there(&r->ledger) || crowd_waits(&r->crowd))) {
        what = "a watch lags behind";
        done = false;
    }
    const int64_t waited_ms = actor_now_ms(self->me) - r->phase_ms;
    const char *unmeasured = NULL;
    if (has_settled(self, done) && !(unmeasured = verdict_check_counted(r, actor_arena(self->me)))) {
        ledger_wanted(&r->ledger, true, "");
        enter(self, RUN_OVER);
    } else if (!done ? waited_ms > r->schedule.recovery_ms
                     : unmeasured && waited_ms > r->schedule.recovery_ms + LAST_RESULT_MS) {
        ledger_wanted(&r->ledger, false, unmeasured ? unmeasured : what ? what : "not steady");
        enter(self, RUN_OVER);
    }
}

static void look_around(chaos_t *self) {
    int64_t now_ms = actor_now_ms(self->me);
    if (now_ms - self->looks_ms < LOOK_EVERY_MS) return;
    self->looks_ms = now_ms;
    if (world_is_synced(self))
        ledger_capacity(&self->run->ledger, informer_all(self->nodes),
                        informer_all(self->workloads.pods));
    if (crowd_waits(&self->run->crowd)) informer_refresh(self->workloads.sets, self->me);
    if (self->asks_actors) return;
    Actor__ListActors list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_actors__descriptor)};
    actor_ask(self->me, API_SERVER, &list.base, ASK_MS, tag_of_run(self, TAG_ACTORS));
    self->asks_actors = true;
    self->actors_ms = now_ms;
}

static void ask_faults(chaos_t *self) {
    const int64_t now_ms = actor_now_ms(self->me);
    if (self->asks_faults || now_ms - self->faults_ms < FAULTS_EVERY_MS) return;
    Actor__ListFaults list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_faults__descriptor)};
    actor_ask(self->me, API_SERVER, &list.base, ASK_MS, tag_of_run(self, TAG_FAULTS));
    self->asks_faults = true;
    self->faults_ms = now_ms;
}

static void write_status(chaos_t *self) {
    int64_t now_ms = actor_now_ms(self->me);
    bool due = now_ms - self->status_ms >= STATUS_EVERY_MS ||
               self->run->phase != self->status_phase || self->run->hits.len != self->status_hits ||
               run_breaks(self->run) != self->status_breaks ||
               self->run->outcomes != self->status_outcomes;
    if (self->status_asked || !due) return;
    arena_t *arena = actor_arena(self->me);
    Experiments__Experiment *x =
        MSG_NEW(arena, Experiments__Experiment, experiments__experiment__descriptor);
    object_meta(arena, &x->base)->name = self->run->spec->metadata->name;
    x->metadata->uid = self->run->spec->metadata->uid;
    x->spec = self->run->spec->spec;
    x->status = run_status(self->run, arena);
    api_update(self->me, self->kind, "status", &x->base, tag_of_run(self, TAG_STATUS));
    self->status_asked = true;
    self->status_ms = now_ms;
    self->status_phase = self->run->phase;
    self->status_hits = self->run->hits.len;
    self->status_breaks = run_breaks(self->run);
    self->status_outcomes = self->run->outcomes;
}

static void end_run(chaos_t *self) {
    for (size_t i = 0; i < self->run->spec->spec->n_steadystate; i++)
        url_monitor_stop(&self->run->addresses[i].monitor, self->me);
    for (size_t i = 0; i < self->run->hits.len; i++)
        if (self->run->hits.at[i].watched) actor_demonitor(self->me, self->run->hits.at[i].watched);
    if (!self->asked_clear) ask_clear(self);
    witness_stop(&self->witness, self->me);
    for (size_t i = 0; i < self->world.all.len; i++) informer_stop(self->world.all.at[i], self->me);
    informers_done(&self->world);
    blob_unref(&self->actors);
    run_destroy(&self->run);
    actor_timer_cancel(self->me, TAG_TICK);
}

// Why the run is not to go on, as its spec says; NULL: it may. `missing`: NULL while it is steady.
static const char *abort_reason(chaos_t *self, const char *missing) {
    const run_t *r = self->run;
    const Experiments__ExperimentSpec *spec = r->spec->spec;
    arena_t *arena = actor_arena(self->me);
    int64_t unsteady_ms = duration_ms(spec->abortafterunsteady);
    if (spec->abortaftererrors && r->errors_total >= spec->abortaftererrors)
        return arena_printf(arena, "%lld errors", (long long)r->errors_total);
    if (unsteady_ms && missing && actor_now_ms(self->me) - self->steady_ms >= unsteady_ms)
        return arena_printf(arena, "not steady for %s: %s", spec->abortafterunsteady, missing);
    return spec->abortwhenbroken ? run_broken(r, arena) : NULL;
}

static void advance(chaos_t *self) {
    run_t *r = self->run;
    const char *what = NULL;
    int64_t elapsed_ms = actor_now_ms(self->me) - r->began_ms;
    witness_turn(&self->witness, self->me, true);
    look_around(self);
    request_addresses(self);
    bool steady = is_steady(self, &self->steady_ms, &what);
    if (r->phase == RUN_PREPARE) {
        prepare(self, steady, what);
        return;
    }
    look_at_pods(self);
    if (steady) run_steady(r, self->steady_ms, actor_now_ms(self->me));
    const char *abort = abort_reason(self, steady ? NULL : what);
    if (abort) {
        run_fail(r, arena_printf(&r->arena, "aborted: %s", abort));
        enter(self, RUN_OVER);
    } else if (r->phase == RUN_FAULTS) {
        strike_due(self, elapsed_ms);
        give_orders(self);
        const bool is_striking = run_is_striking(r, actor_now_ms(self->me));
        if (is_striking) ask_faults(self);
        bool done = r->next == r->schedule.len && r->given == r->hits.len && !is_striking;
        if (elapsed_ms >= r->schedule.duration_ms && done) enter(self, RUN_RECOVER);
    } else {
        recover(self, steady, what);
    }
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    chaos_t *self = arg;
    if (is && self->run) ledger_pod(&self->run->ledger, RECORD_AS(Core__Pod, is));
    if (was && self->run && (!is || RECORD_AS(Core__Pod, is)->metadata->deletiontimestamp))
        run_pod_deleted(self->run, was->key);
}

static informer_t *follow(chaos_t *self, const char *group, const char *kind, uint64_t tag) {
    informer_spec_t spec = {.kind = kind_find(group, "v1", kind), .tag = tag, .shared = true};
    if (tag == TAG_PODS) spec.indexes[0] = index_by_controller_uid; // for the crowd
    if (tag == TAG_PODS) spec.indexes[WORKLOADS_BY_OWNER] = workloads_index_by_owner;
    return informers_add(&self->world, &spec);
}

static void begin_run(chaos_t *self, const Experiments__Experiment *x) {
    run_t *r = self->run = run_new(x);
    self->runs++;
    r->phase_ms = r->began_ms = self->steady_ms = actor_now_ms(self->me);
    if (x->status && x->status->starttime) { // a predecessor has begun it
        r->started_wall_ms = time_wall_ms(x->status->starttime);
        r->began_ms -= actor_wall_ms(self->me) - r->started_wall_ms;
        r->phase = RUN_FAULTS;
        run_resume(r, x->status, r->phase_ms);
        for (size_t i = 0; i < r->hits.len; i++)
            if (r->hits.at[i].is_down && r->hits.at[i].watched)
                actor_monitor(self->me, r->hits.at[i].watched);
    }
    self->announced = r->given;
    self->witness = (witness_t){
        .ns = "kube-system",
        .name = arena_printf(&r->arena, "chaos-%s", r->id),
        .tag = tag_of_run(self, TAG_WITNESS),
        .ledger = &r->ledger,
    };
    self->actors_ms = self->status_ms = self->looks_ms = 0;
    self->asks_actors = self->status_asked = self->asked_clear = self->is_cleared = false;
    self->asks_faults = false;
    self->reads_at_clear = 0;
    self->status_phase = RUN_OVER;
    self->workloads.pods = follow(self, "", "Pod", TAG_PODS);
    self->nodes = follow(self, "", "Node", TAG_NODES);
    self->services = follow(self, "", "Service", TAG_SERVICES);
    self->ingresses = follow(self, "networking.k8s.io", "Ingress", TAG_INGRESSES);
    self->workloads.deployments = follow(self, "apps", "Deployment", TAG_DEPLOYMENTS);
    self->workloads.sets = follow(self, "apps", "ReplicaSet", TAG_SETS);
    self->workloads.stateful_sets = follow(self, "apps", "StatefulSet", TAG_STATEFUL_SETS);
    self->workloads.daemon_sets = follow(self, "apps", "DaemonSet", TAG_DAEMON_SETS);
    informer_subscribe(self->workloads.pods, on_pod, self);
    informer_subscribe(self->nodes, on_node, self);
    informers_start(&self->world, self->me);
    actor_timer(self->me, TAG_TICK, 0);
    log_info(actor_address(self->me), "runs experiment %s", x->metadata->name);
}

static void count_crowd(chaos_t *self) {
    run_t *r = self->run;
    if (!r->crowd.pods) {
        r->crowd = (crowd_t){
            .pods = self->workloads.pods, .sets = self->workloads.sets, .finding = &r->crowded};
        crowd_start(&r->crowd, actor_now_ms(self->me));
    }
    crowd_settle(&r->crowd, actor_now_ms(self->me));
}

static bool is_finished(const Experiments__Experiment *x) {
    return x->status && streq(or_empty(x->status->phase), "Completed");
}

static bool is_of_run(const chaos_t *self, const Experiments__Experiment *x) {
    return x->metadata->generation == self->run->spec->metadata->generation;
}

// Older versions left their Experiments without a stamp. If a write fails, the next leader retries.
static void stamp_finished(chaos_t *self, records_t records) {
    self->has_stamped = true;
    for (size_t i = 0; i < records.len; i++) {
        const Experiments__Experiment *x = RECORD_AS(Experiments__Experiment, records.at[i]);
        if (!is_finished(x) || object_annotation(&x->base, RUN_ONCE_ANNOTATION)) continue;
        ProtobufCMessage *stamped = msg_dup(actor_arena(self->me), &x->base);
        run_once_stamp(actor_arena(self->me), stamped, NULL);
        api_update(self->me, self->kind, "status", stamped, TAG_STAMP);
    }
}

static void settle(actor_t *me) {
    chaos_t *self = actor_state(me);
    if (!self->election.leads || !catch_up_is_done(&self->catch_up)) return;
    informer_t *all = self->experiments.all.at[0];
    if (self->run) { // deleted, made anew under the same name, or with a new spec
        const record_t *is = informer_get(all, "", self->run->spec->metadata->name);
        bool same = is && streq(is->uid, or_empty(self->run->spec->metadata->uid));
        const Experiments__Experiment *x = same ? RECORD_AS(Experiments__Experiment, is) : NULL;
        const bool is_changed = x && !is_of_run(self, x);
        if (is_changed && !self->witness.is_removed) witness_remove(&self->witness, me);
        if (!x || is_changed || is_finished(x)) end_run(self);
    }
    records_t records = informer_all(all);
    if (!self->has_stamped) stamp_finished(self, records);
    for (size_t i = 0; i < records.len && !self->run; i++) {
        const Experiments__Experiment *x = RECORD_AS(Experiments__Experiment, records.at[i]);
        if (!is_finished(x) && !x->metadata->deletiontimestamp) begin_run(self, x);
    }
    if (self->run && world_is_synced(self)) count_crowd(self);
}

// ---- rows ---------------------------------------------------------------------------------------

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (tag_in_run(self, msg) == TAG_STATUS) {
        void *x;
        self->status_asked = false;
        if (!api_reply_object(actor_arena(me), body, self->kind, &x)) {
            informer_learn(self->experiments.all.at[0], x);
            if (!is_of_run(self, x)) return; // the status was not stored
        }
        self->announced = self->status_hits;
        give_orders(self);
    }
    if (tag_in_run(self, msg) >= TAG_INJECT) // a pod is deleted
        run_ended_for_pod(self->run, tag_in_run(self, msg) - TAG_INJECT, HIT_MADE, NULL,
                          actor_now_ms(me));
    if (self->run && witness_has(&self->witness, msg->tag))
        witness_on_reply(&self->witness, me, msg->tag, body);
}

static hit_outcome_t outcome_for_pod(const api_failure_t *failure) {
    if (failure->err == ERR_NOT_FOUND || failure->err == ERR_CONFLICT) return HIT_NO_TARGET;
    return failure->is_unknown ? HIT_UNKNOWN : HIT_NOT_MADE;
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (informers_handle(&self->experiments, me, msg, body) ||
        informers_handle(&self->world, me, msg, body) ||
        election_handle(&self->election, me, msg, body) ||
        catch_up_handle(&self->catch_up, me, msg, body))
        return;
    api_failure_t failure = api_failure(actor_arena(me), body);
    if (failure.err == ERR_DEPOSED) {
        actor_exit(me, "deposed");
        return;
    }
    uint64_t tag = tag_in_run(self, msg);
    if (!tag) return;
    run_t *r = self->run;
    if (tag == TAG_STATUS) {
        self->status_asked = false;
        self->status_hits = self->announced; // once more at the next tick
    }
    if (tag == TAG_ACTORS) self->asks_actors = false;
    if (tag == TAG_FAULTS) self->asks_faults = false;
    if (tag == TAG_CLEAR) self->asked_clear = false; // each ends by itself, too
    if (witness_has(&self->witness, msg->tag)) {
        const char *what = witness_on_failure(&self->witness, me, msg->tag, failure.err);
        if (what) run_error(r, what, failure.why);
    }
    if (tag < TAG_INJECT) return;
    if (has_prefix(r->hits.at[tag - TAG_INJECT].target, EXPERIMENT_PODS))
        run_ended_for_pod(r, tag - TAG_INJECT, outcome_for_pod(&failure), failure.why,
                          actor_now_ms(me));
    else
        run_answered(r, tag - TAG_INJECT, failure.why);
}

static void on_watch_events(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (informers_handle(&self->experiments, me, msg, body) ||
        informers_handle(&self->world, me, msg, body))
        return;
    if (self->run) witness_on_events(&self->witness, me, body);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (informers_handle(&self->experiments, me, msg, body) ||
        informers_handle(&self->world, me, msg, body))
        return;
    const Actor__StreamEnd *end = body;
    const uint64_t tag = tag_in_run(self, msg);
    if (tag >= TAG_INJECT)
        run_ended_for_pod(self->run, tag - TAG_INJECT, end->err ? HIT_NOT_MADE : HIT_MADE,
                          end->err ? or_empty(end->why) : NULL, actor_now_ms(me));
    else
        witness_on_end(&self->witness, (err_t)end->err);
}

static void on_elect_reply(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    bool led = self->election.leads;
    election_handle(&self->election, me, msg, body);
    if (!led && self->election.leads)
        catch_up_start(&self->catch_up, me, &self->experiments, self->election.revision,
                       TAG_CATCH_UP);
}

static void on_current_revision(actor_t *me, const message_t *msg, const void *body) {
    catch_up_handle(&((chaos_t *)actor_state(me))->catch_up, me, msg, body);
}

static void on_actors(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (!tag_in_run(self, msg)) return;
    self->asks_actors = false;
    ledger_leaders(&self->run->ledger, body);
    run_listed(self->run, body, self->actors_ms, actor_now_ms(me));
    blob_unref(&self->actors);
    self->actors = blob_ref(msg->body);
}

static void on_faults(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (!tag_in_run(self, msg)) return;
    self->asks_faults = false;
    if (self->run->phase == RUN_FAULTS)
        run_faults_listed(self->run, body, self->faults_ms, actor_now_ms(me));
}

static void on_injected(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    const Chaos__Injected *done = body;
    uint64_t tag = tag_in_run(self, msg);
    if (!tag) return;
    run_answered(self->run, tag - TAG_INJECT, NULL);
    for (size_t i = 0; i < done->n_failed; i++)
        run_refused(self->run, tag - TAG_INJECT, done->failed[i]->process,
                    (err_t)done->failed[i]->err, done->failed[i]->why);
    write_status(self); // the fault may be about to reach this machine
}

static void on_cleared(actor_t *me, const message_t *msg, const void *body) {
    chaos_t *self = actor_state(me);
    if (!tag_in_run(self, msg) || !self->asked_clear) return;
    self->is_cleared = true;
    self->reads_at_clear = self->witness.reads;
    run_cleared(self->run, actor_now_ms(me));
}

static void on_timer(actor_t *me, uint64_t tag) {
    chaos_t *self = actor_state(me);
    if (informers_timer(&self->experiments, me, tag) || informers_timer(&self->world, me, tag) ||
        election_timer(&self->election, me, tag) || catch_up_timer(&self->catch_up, me, tag))
        return;
    assert(tag == TAG_TICK);
    if (!self->run) return;
    if (self->run->phase != RUN_OVER) advance(self);
    write_status(self);
    actor_timer(me, TAG_TICK, TICK_MS);
}

// ---- life ---------------------------------------------------------------------------------------

static err_t start(actor_t *me, const void *args, why_t *why) {
    chaos_t *self = actor_state(me);
    self->me = me;
    self->kind = kind_find("chaos.troupe.io", "v1", "Experiment");
    informer_spec_t spec = {.kind = self->kind, .tag = TAG_EXPERIMENTS};
    informers_add(&self->experiments, &spec);
    informers_start(&self->experiments, me);
    election_start(&self->election, me, "chaos", TAG_ELECTION);
    return ERR_OK;
}

static void stop(actor_t *me) {
    chaos_t *self = actor_state(me);
    run_destroy(&self->run);
    informers_done(&self->world);
    informers_done(&self->experiments);
    blob_unref(&self->actors);
}

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_watch_events},
    {&actor__stream_end__descriptor, on_stream_end},
    {&api__reply__descriptor, on_reply},
    {&api__elect_reply__descriptor, on_elect_reply},
    {&api__current_revision_reply__descriptor, on_current_revision, .from = "apiserver test"},
    {&actor__actor_infos__descriptor, on_actors, .from = "apiserver test"},
    {&actor__faults__descriptor, on_faults, .from = "apiserver test"},
    {&chaos__injected__descriptor, on_injected, .from = "apiserver test"},
    {&actor__done__descriptor, on_cleared, .from = "apiserver test"},
    {&actor__failure__descriptor, on_failure},
    {&actor__down__descriptor, on_down},
    {&actor__up__descriptor, on_up},
    {0},
};

const actor_def_t chaos_actor = {
    .role = "chaos",
    .state_size = sizeof(chaos_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
