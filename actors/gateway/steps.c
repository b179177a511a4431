// steps - runs the pure steps of all requests of a round together, on several threads if there are
// any: the decoding of bodies and the encoding of answers.
#include "actors/gateway/tables.h"

typedef struct {
    uint64_t id;
    const gateway_step_t *step;
    void *arg;
    gateway_request_t *r; // set when the steps run
} queued_step_t;
typedef VEC(queued_step_t) queued_steps_t;

typedef struct {
    queued_steps_t queue, running;
    int64_t item_ns;
} gateway_steps_t;

static gateway_steps_t *state_of(actor_t *me) { return gateway_module_state(me, &steps_module); }

void gateway_add_step(actor_t *me, gateway_request_t *r, const gateway_step_t *step, void *arg) {
    vec_push(&state_of(me)->queue, ((queued_step_t){r->id, step, arg}));
}

static void compute(void *arg, size_t item, size_t thread) {
    const queued_step_t *one = (const queued_step_t *)arg + item;
    one->step->compute(one->r, one->arg);
}

// Returns true if a request has got its answer, or has begun a stream.
static bool run_queue(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    gateway_steps_t *steps = state_of(me);
    for (size_t i = 0; i < steps->queue.len; i++) {
        queued_step_t one = steps->queue.at[i];
        one.r = gateway_find(me, one.id);
        if (one.r && !one.r->http->code) vec_push(&steps->running, one);
    }
    vec_reset(&steps->queue);
    thread_pool_run(g->pool, &steps->item_ns, compute, steps->running.at, steps->running.len);
    bool has_answered = false;
    for (size_t i = 0; i < steps->running.len; i++) {
        const queued_step_t *one = &steps->running.at[i];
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
    int64_t us = thread_pool_take_own_us(g->pool);
    if (us) actor_count(me, "gateway_parallel_microseconds_total", us);
    return has_answered;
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
}

const gateway_module_t steps_module = {.state_size = sizeof(gateway_steps_t),
                                       .settle = settle,
                                       .after_http = after_http,
                                       .stop = stop};
