#include "actors/simulate/simulate_experimenter.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"
#include "troupe/experiments.pb-c.h"

enum {
    TAG_EXPERIMENTS = 1,
    TAG_CREATE,
    TAG_TURN,
    TURN_MS = 200,
    DISTURBS_MS = 15 * 1000, // from its order until all that it struck has recovered
};

static simulate_experimenter_t *self_of(actor_t *me) {
    return *(simulate_experimenter_t **)actor_state(me);
}

static const char *one_of(actor_t *me, const char *const *list, size_t len) {
    return list[rng_below(actor_rng(me), len)];
}

static const char *name_of(arena_t *arena, const simulate_experimenter_t *e) {
    return arena_printf(arena, "x-%zu", e->number);
}

static void order(actor_t *me) {
    static const char *const mortals[] = {"scheduler", "controllers", "apiserver", "informers",
                                          "store",     "chaos",       "kubelet/*"};
    static const char *const sleepers[] = {"scheduler", "controllers", "kubelet/node-1"};
    simulate_experimenter_t *e = self_of(me);
    arena_t *arena = actor_arena(me);
    checks_disturb(&e->book->checks, false, actor_now_ms(me) + DISTURBS_MS);
    checks_disturb(&e->book->checks, true, actor_now_ms(me) + DISTURBS_MS);
    simulate_create(
        me,
        json_printf(arena,
                    "{'kind':'Experiment','apiVersion':'chaos.troupe.io/v1','metadata':"
                    "{'name':'%s'},'spec':{'duration':'3s','recoveryTimeout':'5s','faults':"
                    "[{'name':'a','action':'kill','targets':['%s'],'at':'300ms','every':"
                    "'1s'},{'name':'b','action':'pause','targets':['%s'],'at':'1s',"
                    "'for':'500ms'}]}}",
                    name_of(arena, e), one_of(me, mortals, LENGTH_OF(mortals)),
                    one_of(me, sleepers, LENGTH_OF(sleepers))),
        TAG_CREATE);
}

// That all is well in time it cannot promise: others strike, too.
static bool is_bound_by(const Experiments__ExperimentInvariant *i) {
    return !streq(or_empty(i->name), invariant_name(INVARIANT_WANTED));
}

static void judge(simulate_experimenter_t *e, const Experiments__ExperimentStatus *status) {
    e->book->operations++;
    for (size_t i = 0; i < status->n_invariants && !e->book->broken[0]; i++)
        if (!status->invariants[i]->holds && is_bound_by(status->invariants[i]))
            snprintf(e->book->broken, sizeof e->book->broken, "experiment x-%zu: %s: %s", e->number,
                     or_empty(status->invariants[i]->name),
                     or_empty(status->invariants[i]->message));
}

static bool is_over(const simulate_experimenter_t *e, arena_t *arena,
                    const Experiments__ExperimentStatus **ret_status) {
    const record_t *r = informer_get(e->experiments, "", name_of(arena, e));
    *ret_status = r ? RECORD_AS(Experiments__Experiment, r)->status : NULL;
    return *ret_status && streq(or_empty((*ret_status)->phase), "Completed");
}

static void on_timer(actor_t *me, uint64_t tag) {
    simulate_experimenter_t *e = self_of(me);
    const Experiments__ExperimentStatus *status;
    if (informers_timer(&e->informers, me, tag)) return;
    actor_timer(me, TAG_TURN, TURN_MS);
    if (e->is_made && is_over(e, actor_arena(me), &status)) {
        judge(e, status);
        e->number++;
        e->is_made = false;
    }
    if (!e->is_made && !e->book->quiet) order(me);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    self_of(me)->is_made = true;
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    simulate_experimenter_t *e = self_of(me);
    if (informers_handle(&e->informers, me, msg, body)) return;
    if (api_failure(actor_arena(me), body).err == ERR_EXISTS) e->is_made = true;
}

static void on_stream(actor_t *me, const message_t *msg, const void *body) {
    (void)informers_handle(&self_of(me)->informers, me, msg, body);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    simulate_experimenter_t *e = *(simulate_experimenter_t **)actor_state(me) =
        (simulate_experimenter_t *)args;
    *e = (simulate_experimenter_t){.book = e->book, .number = e->number + 1};
    informer_spec_t spec = {.kind = kind_find("chaos.troupe.io", "v1", "Experiment"),
                            .tag = TAG_EXPERIMENTS};
    e->experiments = informers_add(&e->informers, &spec);
    informers_start(&e->informers, me);
    actor_timer(me, TAG_TURN, TURN_MS);
    return ERR_OK;
}

static void stop(actor_t *me) { informers_done(&self_of(me)->informers); }

const char *simulate_experimenter_missing(const simulate_experimenter_t *e) {
    return e->is_made ? "an experiment is not over" : NULL;
}

static const handler_t rows[] = {{&api__reply__descriptor, on_reply},
                                 {&actor__failure__descriptor, on_failure},
                                 {&api__watch_events__descriptor, on_stream},
                                 {&actor__stream_end__descriptor, on_stream},
                                 {0}};
const actor_def_t simulate_experimenter_actor = {.role = "cli",
                                                 .state_size = sizeof(simulate_experimenter_t *),
                                                 .start = start,
                                                 .handlers = rows,
                                                 .on_timer = on_timer,
                                                 .stop = stop};
