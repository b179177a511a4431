#include "runtime/linux/thread_pool.h"
#include "runtime/linux/cpu_limit.h"
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <time.h>

enum {
    NAME_MAX_BYTES = 16, // as pthread_setname_np limits it
    // A thread is woken only for this much work. The wake-up costs a fifth of that.
    SHARE_MIN_NS = 50 * 1000,
    DEFAULT_THREADS_MAX = 8,
};

typedef struct {
    thread_pool_t *pool;
    pthread_t id;
} pool_thread_t;

struct thread_pool {
    char name[NAME_MAX_BYTES];
    size_t threads_max, threads; // both include the caller
    pool_thread_t others[THREAD_POOL_MAX];
    int64_t own_ns;

    pthread_mutex_t lock; // protects the next three
    size_t wanted;        // threads that may still join the loop
    size_t working;
    bool ends;
    pthread_cond_t asked, done;

    thread_pool_item_fn *run; // the present loop
    void *arg;
    size_t len;
    atomic_size_t next;
};

// ---- processors ---------------------------------------------------------------------------------
static atomic_size_t planned_processors = 1;

size_t thread_pool_count_processors(void) {
    cpu_set_t set;
    // The call fails on a machine with more processors than the set can hold.
    size_t count = sched_getaffinity(0, sizeof set, &set) ? CPU_SETSIZE : (size_t)CPU_COUNT(&set);
    return count < cpu_limit_own() ? count : cpu_limit_own();
}

void thread_pool_set_processors(size_t processors) {
    atomic_store(&planned_processors, processors);
}

// The dispatchers of a master keep three processors busy without any pool.
static size_t default_threads(void) {
    size_t half = atomic_load(&planned_processors) / 2;
    return half < DEFAULT_THREADS_MAX ? half : DEFAULT_THREADS_MAX;
}

// ---- threads ------------------------------------------------------------------------------------
// Returns how many items this thread has run.
static size_t run_items(thread_pool_t *pool, size_t thread) {
    size_t count = 0;
    for (size_t i; (i = atomic_fetch_add(&pool->next, 1)) < pool->len; count++)
        pool->run(pool->arg, i, thread);
    return count;
}

static void *serve_loops(void *arg) {
    const pool_thread_t *self = arg;
    thread_pool_t *pool = self->pool;
    pthread_setname_np(pthread_self(), pool->name);
    pthread_mutex_lock(&pool->lock);
    for (;;) {
        while (!pool->wanted && !pool->ends) pthread_cond_wait(&pool->asked, &pool->lock);
        if (pool->ends) break;
        pool->wanted--;
        pool->working++;
        pthread_mutex_unlock(&pool->lock);
        run_items(pool, (size_t)(self - pool->others));
        pthread_mutex_lock(&pool->lock);
        if (!--pool->working) pthread_cond_signal(&pool->done);
    }
    pthread_mutex_unlock(&pool->lock);
    return NULL;
}

// If the system refuses a thread, the pool goes on with those that it has.
static void start_threads(thread_pool_t *pool, size_t threads) {
    while (pool->threads < threads && pool->threads < pool->threads_max) {
        pool_thread_t *one = &pool->others[pool->threads];
        one->pool = pool;
        if (pthread_create(&one->id, NULL, serve_loops, one))
            pool->threads_max = pool->threads;
        else
            pool->threads++;
    }
}

thread_pool_t *thread_pool_new(const char *thread_name, size_t threads) {
    assert(threads <= THREAD_POOL_MAX);
    if (!threads) threads = default_threads();
    if (threads < 2) return NULL;
    thread_pool_t *pool = NEW(thread_pool_t);
    snprintf(pool->name, sizeof pool->name, "%s", thread_name);
    pool->threads_max = threads;
    pool->threads = 1;
    pthread_mutex_init(&pool->lock, NULL);
    pthread_cond_init(&pool->asked, NULL);
    pthread_cond_init(&pool->done, NULL);
    return pool;
}

void thread_pool_destroy(thread_pool_t **pool) {
    thread_pool_t *p = x_steal(pool);
    if (!p) return;
    pthread_mutex_lock(&p->lock);
    p->ends = true;
    pthread_cond_broadcast(&p->asked);
    pthread_mutex_unlock(&p->lock);
    for (size_t i = 1; i < p->threads; i++) pthread_join(p->others[i].id, NULL);
    pthread_cond_destroy(&p->done);
    pthread_cond_destroy(&p->asked);
    pthread_mutex_destroy(&p->lock);
    free(p);
}

size_t thread_pool_threads(const thread_pool_t *pool) { return pool ? pool->threads_max : 1; }

// ---- loops --------------------------------------------------------------------------------------
static int64_t own_cpu_ns(void) {
    struct timespec now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return now.tv_sec * 1000000000LL + now.tv_nsec;
}

static void wake_others(thread_pool_t *pool, size_t threads) {
    start_threads(pool, threads);
    size_t others = (threads < pool->threads ? threads : pool->threads) - 1;
    pthread_mutex_lock(&pool->lock);
    pool->wanted = others;
    pthread_mutex_unlock(&pool->lock);
    for (size_t i = 0; i < others; i++) pthread_cond_signal(&pool->asked);
}

static void await_others(thread_pool_t *pool) {
    pthread_mutex_lock(&pool->lock);
    pool->wanted = 0; // no item is left for a thread that comes now
    while (pool->working) pthread_cond_wait(&pool->done, &pool->lock);
    pthread_mutex_unlock(&pool->lock);
}

void thread_pool_run(thread_pool_t *pool, int64_t *item_ns, thread_pool_item_fn *run, void *arg,
                     size_t len) {
    if (!pool || !len) {
        for (size_t i = 0; i < len; i++) run(arg, i, 0);
        return;
    }
    pool->run = run;
    pool->arg = arg;
    pool->len = len;
    atomic_store(&pool->next, 0);
    size_t shares = len * (size_t)*item_ns / SHARE_MIN_NS, threads = shares < len ? shares : len;
    if (threads > 1) wake_others(pool, threads);
    int64_t began_ns = own_cpu_ns();
    size_t count = run_items(pool, 0);
    int64_t spent_ns = own_cpu_ns() - began_ns;
    if (threads > 1) await_others(pool);
    pool->own_ns += spent_ns;
    if (count) *item_ns = (*item_ns * 3 + spent_ns / (int64_t)count) / 4;
}

int64_t thread_pool_take_own_us(thread_pool_t *pool) {
    if (!pool) return 0;
    int64_t us = pool->own_ns / 1000;
    pool->own_ns %= 1000;
    return us;
}
