// thread_pool - runs the items of a loop on several threads, and returns when all are done.
//
// The calling thread takes items, too, and never waits for a thread that has not begun. So a busy
// machine loses little. Threads start at the first loop that is long enough for them.
// A pool belongs to one thread. Its items must not block, and must not change what others read.
#pragma once
#include "runtime/base/check.h"

enum { THREAD_POOL_MAX = 16 }; // threads of one pool, with the caller

typedef struct thread_pool thread_pool_t;

// `threads` includes the caller. With 0 the number follows from thread_pool_set_processors.
// Returns NULL for one thread. All other functions accept that.
thread_pool_t *thread_pool_new(const char *thread_name, size_t threads) MUST_USE;
void thread_pool_destroy(thread_pool_t **pool);
size_t thread_pool_threads(const thread_pool_t *pool);

// `thread` is 0 for the caller, and below thread_pool_threads.
typedef void thread_pool_item_fn(void *arg, size_t item, size_t thread);
// Calls `run` once for each item below `len`. Items begin in their order.
// *item_ns is the usual CPU time of one item, and decides how many threads are woken. Keep it
// between the loops of one kind: the pool corrects it. It may be 0 at first.
void thread_pool_run(thread_pool_t *pool, int64_t *item_ns, thread_pool_item_fn *run, void *arg,
                     size_t len);
// Returns the CPU time that the caller itself has spent on items since the last call.
int64_t thread_pool_take_own_us(thread_pool_t *pool);

// Returns how many processors this process may run on, or the quota of its cgroup if that is less.
size_t thread_pool_count_processors(void);
// Sets the processors that pools with 0 threads plan for. The simulator leaves it at 1.
void thread_pool_set_processors(size_t processors);
