// run_verdict - compares a step of a run with the same step of the plain runs. Pure.
//
// A plain run has no faults. What differs between the plain runs is not compared.
#pragma once
#include "cli/dev/explore/run_summary.h"

// The most serious first.
typedef enum {
    SYMPTOM_RESTLESS,
    SYMPTOM_OVERWRITTEN, // a write has removed another client's change
    SYMPTOM_COMMAND,     // a step or the check has failed
    SYMPTOM_SURPLUS,
    SYMPTOM_MISSING,
    SYMPTOM_DIFFERENT,
    SYMPTOM_DELETED, // this one and the following are seen on the way
    SYMPTOM_SURPLUS_FOR_A_TIME,
    SYMPTOM_MISSING_FOR_A_TIME,
    SYMPTOM_CHANGED_FOR_A_TIME,
    SYMPTOM_SKIPPED, // a creation or a change that all plain runs have
} symptom_kind_t;

typedef struct {
    symptom_kind_t kind;
    const char *resource, *path; // "": none
    const char *text;
} symptom_t;

typedef VEC(symptom_t) symptoms_t;

typedef struct {
    const run_record_t *runs; // borrowed
    size_t runs_len, steps_len;
    run_names_t names;
    run_summary_t *summaries; // those of one step stand together
} run_reference_t;

// All plain runs have all steps.
void run_reference_init(run_reference_t *reference, const run_record_t *plain, size_t plain_len);
void run_reference_done(run_reference_t *reference);
// Returns the fewest watches that a plain run had at the end of the step.
size_t run_reference_watches(const run_reference_t *reference, size_t step);

// Adds the differences, the most serious first. Their texts are in the arena.
void run_verdict(arena_t *arena, const run_reference_t *reference, const run_record_t *run,
                 size_t step, symptoms_t *symptoms);
// Returns true if the objects at the end of the step are as in the plain runs, and no work is
// still to come.
bool run_has_arrived(const run_reference_t *reference, const run_record_t *run, size_t step);
