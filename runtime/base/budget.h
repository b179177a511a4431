// budget - limits the memory and the work of one pure computation, such as a request.
//
//     err_t err = budget_run(BUDGET_OF_REQUEST, decode, &args, &why);
//
// The code below budget_run checks nothing. Arenas count their bytes. Each streq counts as a step,
// and so do the other functions that search, so a loop that searches a list for each item of
// another one is counted. The same input always gives the same count.
//
// When the budget is used up, the computation is abandoned: the stack is unwound to budget_run. So
// code that can run under a budget follows these rules:
//   - What it has on the heap, scratch arenas included, is freed by a CLEANUP attribute.
//   - While it changes something that outlives it, such as a cache, it uses BUDGET_SUSPEND().
//   - It sorts with budget_sort.
#pragma once
#include "runtime/base/why.h"

typedef struct {
    int64_t bytes; // in arenas at one time
    int64_t steps; // a step takes 5 to 10 ns
} budget_t;
#define BUDGET_OF_REQUEST ((budget_t){.bytes = 40 << 20, .steps = 20 * 1000 * 1000})

// Calls work(arg). Returns ERR_TOO_LARGE if it was abandoned; `why` then says "needs more than …".
// Afterwards its steps count for the caller, too.
err_t budget_run(budget_t limits, void (*work)(void *arg), void *arg, why_t *why) MUST_USE;

// The rest for this thread. Outside of budget_run it never runs out, and the difference of two
// readings of `steps` tells how much work was done between them.
extern thread_local budget_t budget_left;
[[noreturn]] void budget_abandon(void);

static inline void budget_spend(size_t steps) {
    if (__builtin_expect((budget_left.steps -= (int64_t)steps) < 0, 0)) budget_abandon();
}
// For arenas: call the first before an allocation, and the second after freeing it.
void budget_take_bytes(size_t bytes);
void budget_give_bytes(size_t bytes);

// qsort that counts its steps. `at` may be NULL if `len` is 0.
void budget_sort(void *at, size_t len, size_t size, int (*order)(const void *, const void *));

// Nothing is counted from here to the end of the block.
#define BUDGET_SUSPEND() \
    budget_t suspended_budget CLEANUP(budget_resume) __attribute__((unused)) = budget_suspend()
budget_t budget_suspend(void);
void budget_resume(const budget_t *suspended);
