// decisions - decides the requests of one round together, on several threads if there are any.
//
//     job runs ──► decisions_add ──► settle: request_decide, in a thread pool ──► on_decided
//
// The dispatcher waits for the pool, so no message changes the cache meanwhile. A decision gets an
// arena of its thread, and reads other objects under a lock (present.c).
#include "actors/apiserver/server/server.h"
#include "actors/apiserver/write/stages.h"
#include "runtime/base/budget.h"
#include "runtime/linux/thread_pool.h"

typedef struct {
    uint64_t job;
    decision_input_t input;
    decided_fn *on_decided;
    bool is_decided;
    decision_t decision;
    int64_t took_ms;
} queued_decision_t;

typedef struct {
    VEC(queued_decision_t *) queue; // in the round's arena
    const actor_t *me;
    thread_pool_t *pool;
    int64_t item_ns;
    arena_t *own_arena;              // thread 0, the dispatcher, uses the round's arena
    arena_t arenas[THREAD_POOL_MAX]; // each other thread has its own
    // What each thread has spent in this round. Above the limits it begins no further decision.
    struct {
        int64_t steps;
        size_t bytes;
    } spent[THREAD_POOL_MAX];
} decisions_t;

// Reviews and token requests use the cache of verified tokens, which has no lock.
static bool needs_dispatcher(const request_t *r) {
    return r->stored->strategy & STRATEGY_ANSWERED || streq(r->sub, "token");
}

static decision_t decide(arena_t *arena, decision_input_t *input) {
    world_set_arena(&input->world, arena);
    return request_decide_within_budget(arena, &input->request, &input->present, &input->world);
}

void decisions_add(actor_t *me, job_t *job, decision_input_t *input, decided_fn *on_decided) {
    if (needs_dispatcher(&input->request)) {
        int64_t began_ms = actor_boottime_ms(me);
        decision_t decision = decide(actor_arena(me), input);
        job_charge(me, &input->request.who, actor_boottime_ms(me) - began_ms);
        on_decided(me, job, input, &decision);
        return;
    }
    decisions_t *all = module_state(me, MODULE_DECISIONS);
    queued_decision_t *one = ARENA_NEW(actor_arena(me), queued_decision_t);
    *one = (queued_decision_t){job->id, *input, on_decided};
    job->state = JOB_WAITS_DECISION;
    vec_push(&all->queue, one);
}

static void decide_item(void *arg, size_t item, size_t thread) {
    decisions_t *all = arg;
    if (all->spent[thread].steps > SLICE_STEPS || all->spent[thread].bytes > ROUND_MAX_BYTES)
        return;
    queued_decision_t *one = all->queue.at[item];
    arena_t *arena = thread ? &all->arenas[thread] : all->own_arena;
    int64_t steps = budget_left.steps;
    size_t bytes = arena->used;
    int64_t began_ms = actor_boottime_ms(all->me);
    one->decision = decide(arena, &one->input);
    one->took_ms = actor_boottime_ms(all->me) - began_ms;
    one->is_decided = true;
    all->spent[thread].steps += steps - budget_left.steps;
    all->spent[thread].bytes += arena->used - bytes;
}

// The input of a decision points into its job, and one job can end another.
static void drop_ended(server_t *s, decisions_t *all) {
    size_t kept = 0;
    for (size_t i = 0; i < all->queue.len; i++)
        if (job_of(s, all->queue.at[i]->job)) all->queue.at[kept++] = all->queue.at[i];
    all->queue.len = kept;
}

// Jobs without a decision are the first of the next round. Later jobs follow them, also if another
// thread has decided one, so that the order of writes does not depend on the threads.
static void deliver(actor_t *me, decisions_t *all) {
    server_t *s = actor_state(me);
    size_t postponed = 0;
    for (size_t i = 0; i < all->queue.len; i++) {
        queued_decision_t *one = all->queue.at[i];
        job_t *job = job_of(s, one->job);
        if (job) job_charge(me, &one->input.request.who, one->took_ms);
        if (!job) {
            blob_unref(&one->decision.value);
        } else if (one->is_decided && !postponed) {
            job->state = JOB_RUNNABLE;
            one->on_decided(me, job, &one->input, &one->decision);
        } else {
            blob_unref(&one->decision.value);
            job->state = JOB_RUNNABLE;
            vec_insert(&s->runnable, postponed, job->id);
            postponed++;
        }
    }
}

static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    decisions_t *all = module_state(me, MODULE_DECISIONS);
    if (!all->queue.len) return;
    drop_ended(s, all);
    all->own_arena = actor_arena(me);
    memset(all->spent, 0, sizeof all->spent);
    thread_pool_run(all->pool, &all->item_ns, decide_item, all, all->queue.len);
    deliver(me, all);
    vec_reset(&all->queue);
    for (size_t i = 1; i < thread_pool_threads(all->pool); i++) arena_clear(&all->arenas[i]);
    if (all->pool)
        actor_count(me, "apiserver_parallel_microseconds_total",
                    thread_pool_take_own_us(all->pool));
    // The answer of a job can start other jobs.
    if (s->runnable.len || (s->wait_revision.len && !s->is_reading)) actor_settle_again(me);
}

static void start(actor_t *me) {
    const server_t *s = actor_state(me);
    decisions_t *all = module_state(me, MODULE_DECISIONS);
    all->me = me;
    all->pool = thread_pool_new("api-pool", (size_t)s->args.threads);
}

static void stop(actor_t *me) {
    decisions_t *all = module_state(me, MODULE_DECISIONS);
    thread_pool_destroy(&all->pool);
    for (size_t i = 0; i < THREAD_POOL_MAX; i++) arena_done(&all->arenas[i]);
    vec_done(&all->queue);
}

const module_t decisions_module = {
    .state_size = sizeof(decisions_t), .start = start, .settle = settle, .stop = stop};
