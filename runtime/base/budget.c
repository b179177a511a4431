#include "runtime/base/budget.h"

// In budget_unwind.cc. The first calls work(arg), and returns false if that called the second.
bool budget_catch(void (*work)(void *arg), void *arg);
[[noreturn]] void budget_unwind(void);

#define PLENTY (INT64_MAX / 2) // freeing adds to it
enum { BYTES_PER_STEP = 4 };   // new memory costs time, too

thread_local budget_t budget_left = {PLENTY, PLENTY};
static thread_local bool lacked_bytes;

budget_t budget_suspend(void) {
    budget_t suspended = budget_left;
    budget_left = (budget_t){PLENTY, PLENTY};
    return suspended;
}

void budget_resume(const budget_t *suspended) { budget_left = *suspended; }

void budget_abandon(void) {
    lacked_bytes = budget_suspend().bytes < 0; // cleanups must not be abandoned
    budget_unwind();
}

void budget_take_bytes(size_t bytes) {
    budget_left.bytes -= (int64_t)bytes;
    if (budget_left.bytes < 0) budget_abandon();
    budget_spend(bytes / BYTES_PER_STEP);
}

void budget_give_bytes(size_t bytes) { budget_left.bytes += (int64_t)bytes; }

void budget_sort(void *at, size_t len, size_t size, int (*order)(const void *, const void *)) {
    enum { COMPARISON_STEPS = 4 };
    if (len < 2) return;
    for (size_t part = len; part > 1; part /= 2) budget_spend(len * COMPARISON_STEPS);
    BUDGET_SUSPEND(); // qsort would not free its buffer
    size_t sorted = 1;
    for (const char *one = at; sorted < len && order(one, one + size) <= 0; one += size) sorted++;
    if (sorted < len) qsort(at, len, size, order);
}

err_t budget_run(budget_t limits, void (*work)(void *arg), void *arg, why_t *why) {
    budget_t outer = budget_left;
    budget_left = limits;
    bool is_done = budget_catch(work, arg);
    outer.steps -= limits.steps - (is_done ? budget_left.steps : 0);
    budget_left = outer;
    if (is_done) return ERR_OK;
    return lacked_bytes ? why_set(why, ERR_TOO_LARGE, "needs more than %lld MiB of memory",
                                  (long long)(limits.bytes >> 20))
                        : why_set(why, ERR_TOO_LARGE, "needs more than %lld steps of work",
                                  (long long)limits.steps);
}
