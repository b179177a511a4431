// backoff - computes the growing wait before a retry. It doubles with each failure. Pure.
#pragma once
#include <stdint.h>

typedef struct {
    int64_t first_ms, max_ms;
} backoff_t;

// Returns the wait that follows `last_ms`. A `last_ms` of 0 means that nothing has failed yet.
static inline int64_t backoff_next_ms(backoff_t backoff, int64_t last_ms) {
    int64_t wait_ms = last_ms ? 2 * last_ms : backoff.first_ms;
    return wait_ms < backoff.max_ms ? wait_ms : backoff.max_ms;
}

// Returns the wait after `failures` failures in a row; 0 without any.
static inline int64_t backoff_after_ms(backoff_t backoff, int64_t failures) {
    int64_t wait_ms = 0;
    for (; failures > 0 && wait_ms < backoff.max_ms; failures--)
        wait_ms = backoff_next_ms(backoff, wait_ms);
    return wait_ms;
}
