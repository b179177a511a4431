// simulate_jobs - seeds of a simulated cluster, spread over child processes: a run is one thread,
// and a run that dies by an assert is a failed seed, not the end of all.
#pragma once
#include "actors/simulate/simulate.h"

enum { SIMULATE_JOBS_MAX = 64, SIMULATE_DIED = -2, SIMULATE_HANGS = -3 }; // simulate_verdict_t.promise

typedef struct {
    const scenario_t *scenario;
    const fault_plan_t *plan; // NULL: each seed's own
    uint64_t first_seed;
    int64_t seeds, jobs;
    // Past this time no seed begins beyond so many, and none may take so long: it hangs. 0: no such
    // time.
    int64_t within_ms, at_least;
} simulate_jobs_t;

// Told of each seed as it ends, in any order; false: enough, the others are broken off.
typedef bool (*simulate_told_fn)(void *arg, uint64_t seed, const simulate_verdict_t *verdict);
err_t simulate_jobs(const simulate_jobs_t *jobs, simulate_told_fn told, void *arg,
                    why_t *why) MUST_USE;
// One run in a process of its own.
err_t simulate_apart(const scenario_t *scenario, uint64_t seed, const fault_plan_t *plan,
                     int64_t within_ms, simulate_verdict_t *ret_verdict, why_t *why) MUST_USE;
