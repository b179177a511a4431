// wait - lets a command sleep between two checks of a condition. Actors use timers instead.
//
//     while (!is_done() && wait_until(deadline_ms, POLL_MS)) continue;
#pragma once
#include "runtime/base/check.h"

// Sleeps for `step_ms` and returns true. Returns false at once if clock_monotonic_ms has reached
// `deadline_ms`.
bool wait_until(int64_t deadline_ms, int64_t step_ms) MUST_USE;
// Sleeps. A signal that has a handler ends the sleep early.
void wait_for(int64_t duration_ms);
