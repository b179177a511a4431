// fault_plan - chooses the faults of each run from the writes of the plain runs. Pure.
//
// As a text, a fault is KIND:STEP:VERB:RESOURCE:NTH, with :NAME for the writes of one object.
// KIND:STEP is a fault at the step itself, and KIND:STEP-NEXT one that lasts over two steps.
#pragma once
#include "cli/dev/explore/run_verdict.h"

enum { FAULT_SET_MAX = 4 };

// The faults of one run.
typedef struct {
    Explore__Fault *at[FAULT_SET_MAX];
    size_t len;
} fault_set_t;

typedef struct {
    VEC(fault_set_t) runs;
    size_t basic_len; // the first runs: one fault, or two at the same write
} planned_runs_t;

// Adds all basic runs, and then `pairs` runs with faults at two places of a step, drawn by a fixed
// seed. Early writes of each sort come first, so a short plan covers all sorts. Faults are in the
// arena.
void fault_plan(arena_t *arena, const run_reference_t *reference, size_t pairs,
                planned_runs_t *plan);

const char *fault_print(arena_t *arena, const Explore__Fault *fault);
// `steps` is the number of the user's steps. ERR_USAGE.
err_t fault_parse(arena_t *arena, const char *text, size_t steps, Explore__Fault **ret_fault,
                  why_t *why) MUST_USE;
