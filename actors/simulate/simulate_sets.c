#include "actors/simulate/simulate_sets.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"

enum { TAG_STATEFUL = 1, TAG_DAEMONS, TAG_NODES, TAG_TURN, TAG_ASK, REPLICAS_MAX = 4 };
static const char *const ns = "default";

static simulate_sets_t *self_of(actor_t *me) { return *(simulate_sets_t **)actor_state(me); }

// ---- as they are wanted -------------------------------------------------------------------------
static const char *template_json(arena_t *arena, const char *app, int image) {
    return json_printf(arena,
                       "'template':{'metadata':{'labels':{'set':'%s'}},'spec':"
                       "{'containers':[{'name':'c','image':'nginx:%d'}]}}",
                       app, image);
}

static const char *image_of(const Core__PodTemplateSpec *template) {
    const Core__PodSpec *spec = template ? template->spec : NULL;
    return spec && spec->n_containers ? or_empty(spec->containers[0]->image) : "";
}

// Makes the object, or puts right what differs from what is wanted. True: something was asked.
static bool put_right(actor_t *me, informer_t *cache, const char *name, const char *image_now,
                      int replicas_now) {
    simulate_sets_t *s = self_of(me);
    arena_t *arena = actor_arena(me);
    const kind_t *kind = informer_kind(cache);
    const char *template = template_json(arena, name, s->image);
    bool has_replicas = kind == &statefulset_kind;
    const char *replicas = has_replicas ? json_printf(arena, "'replicas':%d,", s->replicas) : "";
    if (!informer_get(cache, ns, name)) {
        simulate_create(me,
                        json_printf(arena,
                                    "{'kind':'%s','apiVersion':'apps/v1','metadata':"
                                    "{'name':'%s','namespace':'%s'},'spec':{%s"
                                    "'selector':{'matchLabels':{'set':'%s'}},%s}}",
                                    kind->name, name, ns, replicas, name, template),
                        TAG_ASK);
        return true;
    }
    if (streq(image_now, arena_printf(arena, "nginx:%d", s->image)) &&
        (!has_replicas || replicas_now == s->replicas))
        return false;
    api_patch(me, kind, ns, name, NULL, API__PATCH__TYPE__STRATEGIC,
              json_printf(arena, "{'spec':{%s%s}}", replicas, template), 0, TAG_ASK);
    return true;
}

static const Apps__StatefulSet *stateful_of(const simulate_sets_t *s) {
    const record_t *r = informer_get(s->stateful, ns, "db");
    return r ? RECORD_AS(Apps__StatefulSet, r) : NULL;
}

static const Apps__DaemonSet *daemon_of(const simulate_sets_t *s) {
    const record_t *r = informer_get(s->daemons, ns, "agent");
    return r ? RECORD_AS(Apps__DaemonSet, r) : NULL;
}

// ---- operations ---------------------------------------------------------------------------------
static void wish(actor_t *me) {
    simulate_sets_t *s = self_of(me);
    rng_t *rng = actor_rng(me);
    uint64_t choice = rng_below(rng, 8);
    if (choice < 2) s->replicas = (int)rng_between(rng, 0, REPLICAS_MAX);
    if (choice == 2) s->image++;
    if (choice != 3) return;
    const char *pod =
        arena_printf(actor_arena(me), "db-%llu", (unsigned long long)rng_below(rng, REPLICAS_MAX));
    s->is_asked = true;
    api_delete(me, &pod_kind, ns, pod, NULL, TAG_ASK);
}

static void turn(actor_t *me) {
    simulate_sets_t *s = self_of(me);
    actor_timer(me, TAG_TURN, s->every_ms);
    if (s->is_asked || !informer_is_synced(s->stateful) || !informer_is_synced(s->daemons)) return;
    if (!s->book->quiet) wish(me);
    if (s->is_asked) return;
    const Apps__StatefulSet *db = stateful_of(s);
    const Apps__DaemonSet *agent = daemon_of(s);
    s->is_asked =
        put_right(me, s->stateful, "db", db ? image_of(db->spec->template_) : "",
                  db ? db->spec->replicas : 0) ||
        put_right(me, s->daemons, "agent", agent ? image_of(agent->spec->template_) : "", 0);
}

const char *simulate_sets_missing(const simulate_sets_t *s) {
    const Apps__StatefulSet *db = stateful_of(s);
    const Apps__DaemonSet *agent = daemon_of(s);
    const Apps__StatefulSetStatus *has = db ? db->status : NULL;
    const Apps__DaemonSetStatus *runs = agent ? agent->status : NULL;
    if (s->is_asked || !has || !runs) return "a set is not made";
    if (db->spec->replicas != s->replicas || has->observedgeneration != db->metadata->generation ||
        has->replicas != s->replicas || has->readyreplicas != s->replicas ||
        has->updatedreplicas != s->replicas ||
        !streq(or_empty(has->currentrevision), or_empty(has->updaterevision)))
        return "stateful set db is not as wanted";
    int32_t nodes = (int32_t)informer_len(s->nodes);
    if (runs->observedgeneration != agent->metadata->generation ||
        runs->desirednumberscheduled != nodes || runs->numberavailable != nodes ||
        runs->updatednumberscheduled != nodes)
        return "daemon set agent is not on every node";
    return NULL;
}

// ---- rows ---------------------------------------------------------------------------------------
static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    self_of(me)->book->operations++;
    self_of(me)->is_asked = false;
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    if (!informers_handle(&self_of(me)->informers, me, msg, body)) self_of(me)->is_asked = false;
}

static void on_stream(actor_t *me, const message_t *msg, const void *body) {
    (void)informers_handle(&self_of(me)->informers, me, msg, body);
}

static void on_timer(actor_t *me, uint64_t tag) {
    if (!informers_timer(&self_of(me)->informers, me, tag)) turn(me);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    simulate_sets_t *s = *(simulate_sets_t **)actor_state(me) = (simulate_sets_t *)args;
    *s = (simulate_sets_t){.book = s->book, .every_ms = s->every_ms, .replicas = 2};
    s->stateful = informers_add(&s->informers,
                                &(informer_spec_t){.kind = &statefulset_kind, .tag = TAG_STATEFUL});
    s->daemons = informers_add(&s->informers,
                               &(informer_spec_t){.kind = &daemonset_kind, .tag = TAG_DAEMONS});
    s->nodes =
        informers_add(&s->informers, &(informer_spec_t){.kind = &node_kind, .tag = TAG_NODES});
    informers_start(&s->informers, me);
    actor_timer(me, TAG_TURN, s->every_ms);
    return ERR_OK;
}

static void stop(actor_t *me) { informers_done(&self_of(me)->informers); }

static const handler_t rows[] = {{&api__reply__descriptor, on_reply},
                                 {&actor__failure__descriptor, on_failure},
                                 {&api__watch_events__descriptor, on_stream},
                                 {&actor__stream_end__descriptor, on_stream},
                                 {0}};
const actor_def_t simulate_sets_actor = {.role = "cli",
                                         .state_size = sizeof(simulate_sets_t *),
                                         .start = start,
                                         .handlers = rows,
                                         .on_timer = on_timer,
                                         .stop = stop};
