// availability - sums up the requests to one address of an Experiment, and judges them. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/experiments.pb-c.h"

typedef struct {
    int64_t requests, failures, longest_gap_ms;
    int64_t unmeasured_ms;
    int64_t redirects, client_errors; // among the good ones
    int64_t last_ms;                  // when the last request was sent
    int64_t gap_since_ms;             // when the first of the present failures was sent
    int64_t last_answer_ms;           // when the latest good answer came
    int64_t silent_since_ms;          // no good answer has come from then on
    int64_t silent_until_ms;          // the earliest one after a gap, so far; 0: that is settled
    bool is_in_gap;
    bool is_resumed; // results after `last_ms` were lost with a predecessor
} availability_t;

// Call it in the order in which the requests were sent; times count from the start of the faults. A
// gap lasts from the first failed request until a later one has a good answer. Requests that were
// not sent count as failed: a fault that stops the measuring master may have stopped the service.
void availability_add(availability_t *self, int64_t sent_ms, int64_t ended_ms, bool is_good);
// Returns which demand of the check is missed, in the arena; NULL: none.
const char *availability_judge(const availability_t *self,
                               const Experiments__ExperimentCheck *check, arena_t *arena);
