#include "runtime/base/wait.h"
#include "runtime/base/clock.h"
#include <time.h>

bool wait_until(int64_t deadline_ms, int64_t step_ms) {
    if (clock_monotonic_ms() >= deadline_ms) return false;
    wait_for(step_ms);
    return true;
}

void wait_for(int64_t duration_ms) {
    const struct timespec time = {.tv_sec = duration_ms / 1000,
                                  .tv_nsec = duration_ms % 1000 * 1000 * 1000};
    nanosleep(&time, NULL);
}
