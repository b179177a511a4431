#include "runtime/base/budget.h"
#include "runtime/base/budget_unwind.h"

#define PLENTY (INT64_MAX / 2) // freeing adds to it
enum { BYTES_PER_STEP = 4 };   // new memory costs time, too

_Thread_local budget_t budget_left = {PLENTY, PLENTY};
static _Thread_local bool lacked_bytes;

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
