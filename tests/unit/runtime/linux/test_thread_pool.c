// Loops that several threads share.
#include "runtime/linux/thread_pool.h"
#include "tests/support/leaks.h"
#include <pthread.h>
#include <stdatomic.h>
#include <time.h>

enum { THREADS = 4, ITEMS = 500, LOOPS = 200, WAIT_S = 60, LONG_ITEM_NS = 1000 * 1000 };

static void count(void *arg, size_t item, size_t thread) {
    assert(thread < THREADS);
    ((int *)arg)[item]++;
}

Test(thread_pool, each_item_runs_once_in_each_loop)
{
    for (size_t threads = 1; threads <= THREADS; threads++) {
        thread_pool_t *pool = thread_pool_new("pool", threads);
        cr_expect_eq(thread_pool_threads(pool), threads);
        int done[ITEMS] = {0};
        for (int loop = 1; loop <= LOOPS; loop++) {
            thread_pool_run(pool, &(int64_t){LONG_ITEM_NS}, count, done, ITEMS);
            for (size_t i = 0; i < ITEMS; i++) cr_assert_eq(done[i], loop, "item %zu", i);
        }
        thread_pool_run(pool, &(int64_t){LONG_ITEM_NS}, count, NULL, 0);
        thread_pool_destroy(&pool);
        cr_expect_null(pool);
    }
    ASSERT_NO_LEAKS();
}

typedef struct {
    pthread_mutex_t lock;
    pthread_cond_t changed;
    unsigned threads; // a bit for each that has begun an item
    bool has_timed_out;
    atomic_int ended; // items
} meeting_t;

static void await_all_threads(void *arg, size_t item, size_t thread) {
    meeting_t *m = arg;
    struct timespec until;
    clock_gettime(CLOCK_REALTIME, &until);
    until.tv_sec += WAIT_S;
    pthread_mutex_lock(&m->lock);
    m->threads |= 1U << thread;
    pthread_cond_broadcast(&m->changed);
    while (m->threads != (1U << THREADS) - 1 && !m->has_timed_out)
        m->has_timed_out = pthread_cond_timedwait(&m->changed, &m->lock, &until) != 0;
    pthread_mutex_unlock(&m->lock);
    if (thread) nanosleep(&(struct timespec){.tv_nsec = 50L * LONG_ITEM_NS}, NULL);
    atomic_fetch_add(&m->ended, 1);
}

Test(thread_pool, long_items_run_at_the_same_time_and_are_awaited, .timeout = 120)
{
    thread_pool_t *pool = thread_pool_new("pool", THREADS);
    meeting_t m = {PTHREAD_MUTEX_INITIALIZER, PTHREAD_COND_INITIALIZER};
    thread_pool_run(pool, &(int64_t){LONG_ITEM_NS}, await_all_threads, &m, THREADS);
    cr_expect_not(m.has_timed_out, "only the threads %x came", m.threads);
    cr_expect_eq(atomic_load(&m.ended), THREADS);
    thread_pool_destroy(&pool);
    ASSERT_NO_LEAKS();
}

// Uses a millisecond of CPU time.
static void note_thread(void *arg, size_t item, size_t thread) {
    atomic_fetch_or((atomic_uint *)arg, 1U << thread);
    struct timespec began, now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &began);
    do clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    while ((now.tv_sec - began.tv_sec) * 1000000000 + now.tv_nsec - began.tv_nsec < LONG_ITEM_NS);
}

Test(thread_pool, a_loop_that_is_not_known_to_be_long_runs_on_the_caller_and_is_measured)
{
    thread_pool_t *pool = thread_pool_new("pool", THREADS);
    atomic_uint threads = 0;
    int64_t item_ns = 0;
    thread_pool_run(pool, &item_ns, note_thread, &threads, 20);
    cr_expect_eq(atomic_load(&threads), 1);
    cr_expect_geq(item_ns, LONG_ITEM_NS / 4);
    cr_expect_geq(thread_pool_take_own_us(pool), 20 * LONG_ITEM_NS / 1000);
    cr_expect_eq(thread_pool_take_own_us(pool), 0);
    thread_pool_destroy(&pool);
    ASSERT_NO_LEAKS();
}

Test(thread_pool, the_default_is_half_of_the_processors)
{
    static const size_t rows[][2] = {{1, 1}, {3, 1}, {4, 2}, {12, 6}, {256, 8}};
    cr_expect_null(thread_pool_new("pool", 0), "as in the simulator");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        thread_pool_set_processors(rows[i][0]);
        thread_pool_t *pool = thread_pool_new("pool", 0);
        cr_expect_eq(thread_pool_threads(pool), rows[i][1], "%zu processors", rows[i][0]);
        thread_pool_destroy(&pool);
    }
    thread_pool_set_processors(1);
    ASSERT_NO_LEAKS();
}
