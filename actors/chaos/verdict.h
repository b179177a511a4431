// verdict - decides whether a run has passed, from what it has recorded. Pure.
//
// Passed claims all of the following. A claim without evidence fails the run.
//
//     claim                                     evidence
//     the run was of this spec                  status.observedGeneration. The API server removes
//                                               the status with its spec, and stores none of
//                                               another generation (kinds/troupe/experiment.c)
//     the schedule has all strikes of the spec  the spec, planned without the limit
//     the run was not aborted                   `failed`
//     each invariant was checked, and holds     the ledger and the crowd
//     each demand is met, by 2xx answers only   the sums; url_monitor.h decides what is good
//     each strike was made, for its time        a hit with its number, and each hit's outcome
//     each request is counted                   a good result of a request after the recovery;
//                                               results come in order, so none before it is open
//
// Two outcomes other than Made pass. NoTarget passes if its fault has made another hit. Restarted
// passes because a probe that restarts a frozen container is a right reaction.
#pragma once
#include "actors/chaos/run.h"

// Each returns NULL if its claims hold, or else why the first one does not. It may be in the arena.
const char *verdict_find_failure(const run_t *r, arena_t *arena);  // all claims
const char *verdict_check_plan(const run_t *r, arena_t *arena);    // known before the first strike
const char *verdict_check_counted(const run_t *r, arena_t *arena); // the recovery waits for it
