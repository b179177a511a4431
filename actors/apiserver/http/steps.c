// steps - runs the pure steps of all requests of a round together, on several threads if there are
// any: the decoding of bodies and the encoding of answers.
#include "actors/apiserver/http/tables.h"
#include "runtime/net/user_pauses.h"
#include <stdatomic.h>

typedef struct {
    uint64_t id;
    const gateway_step_t *step;
    void *arg;
    gateway_request_t *r; // this and the rest are set when the steps run
    const char *user;     // NULL: it never has a pause
    bool is_computed;
    int64_t took_ms;
} queued_step_t;
typedef VEC(queued_step_t) queued_steps_t;

typedef struct {
    queued_steps_t queue, running, paused;
    user_pauses_t pauses;
    const actor_t *me;
    atomic_bool is_long; // a step has earned a pause, so no further step of a user begins
    bool has_timer;
    int64_t item_ns;
} gateway_steps_t;

static gateway_steps_t *state_of(actor_t *me) { return gateway_module_state(me, &steps_module); }

void gateway_add_step(actor_t *me, gateway_request_t *r, const gateway_step_t *step, void *arg) {
    vec_push(&state_of(me)->queue, ((queued_step_t){r->id, step, arg}));
}

static void compute(void *arg, size_t item, size_t thread) {
    gateway_steps_t *steps = arg;
    queued_step_t *one = &steps->running.at[item];
    if (steps->is_long && one->user) return;
    int64_t began_ms = actor_boottime_ms(steps->me);
    one->step->compute(one->r, one->arg);
    one->is_computed = true;
    one->took_ms = actor_boottime_ms(steps->me) - began_ms;
    if (one->user && one->took_ms >= USER_PAUSE_MIN_MS) steps->is_long = true;
}

// Returns true if a request has got its answer, or has begun a stream.
static bool run_queue(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    gateway_steps_t *steps = state_of(me);
    int64_t now_ms = actor_boottime_ms(me);
    for (size_t i = 0; i < steps->queue.len; i++) {
        queued_step_t one = steps->queue.at[i];
        one.r = gateway_find(me, one.id);
        if (!one.r || one.r->http->code) continue;
        one.user = one.r->rank == SHARES_USER ? one.r->sender.name : NULL;
        bool waits = one.user && user_pauses_left_ms(&steps->pauses, one.user, now_ms);
        vec_push(waits ? &steps->paused : &steps->running, one);
    }
    vec_reset(&steps->queue);
    steps->me = me;
    steps->is_long = false;
    thread_pool_run(g->pool, &steps->item_ns, compute, steps, steps->running.len);
    bool has_answered = false;
    now_ms = actor_boottime_ms(me);
    for (size_t i = 0; i < steps->running.len; i++) {
        const queued_step_t *one = &steps->running.at[i];
        if (!one->is_computed) {
            vec_push(&steps->queue, *one);
            continue;
        }
        if (one->user) user_pauses_add(&steps->pauses, one->user, one->took_ms, now_ms);
        one->step->finish(me, one->r, one->arg);
        has_answered |= one->r->http->code || one->r->is_stream;
    }
    vec_reset(&steps->running);
    return has_answered;
}

static bool run_all(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    bool has_answered = false;
    while (state_of(me)->queue.len) has_answered |= run_queue(me);
    if (state_of(me)->paused.len && !state_of(me)->has_timer) {
        state_of(me)->has_timer = true;
        actor_timer(me, gateway_tag(&steps_module, 0), USER_PAUSE_MIN_MS);
    }
    int64_t us = thread_pool_take_own_us(g->pool);
    if (us) actor_count(me, "gateway_parallel_microseconds_total", us);
    return has_answered;
}

static void on_timer(actor_t *me, uint64_t number) {
    gateway_steps_t *steps = state_of(me);
    for (size_t i = 0; i < steps->paused.len; i++) vec_push(&steps->queue, steps->paused.at[i]);
    vec_reset(&steps->paused);
    steps->has_timer = false;
}

static void settle(actor_t *me) { run_all(me); }

// The answers are sent in the next round: more requests could arrive without end in this one.
static bool after_http(actor_t *me) {
    if (run_all(me)) actor_settle_again(me);
    return false;
}

static void stop(actor_t *me) {
    vec_done(&state_of(me)->queue);
    vec_done(&state_of(me)->running);
    vec_done(&state_of(me)->paused);
    user_pauses_done(&state_of(me)->pauses);
}

const gateway_module_t steps_module = {.state_size = sizeof(gateway_steps_t),
                                       .on_timer = on_timer,
                                       .settle = settle,
                                       .after_http = after_http,
                                       .stop = stop};
