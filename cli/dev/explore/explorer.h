// explorer - makes all runs of `troupe dev explore`, and prints their progress and findings.
#pragma once
#include "cli/dev/explore/explore_jobs.h"
#include "cli/dev/explore/explore_run.h"

typedef struct {
    explore_scenario_t scenario;
    fault_set_t only;    // len 0: the faults follow from the plain runs
    int64_t runs_max;    // with faults; -1: all basic ones, and some pairs
    bool stops_at_first; // after one finding
    explore_jobs_t jobs;
    const char *junit;   // a file; NULL: none
    const char *command; // the words for a shell that repeat a finding, before its faults
    const char *program; // and after them
} explorer_options_t;

// Also writes the summary and the JUnit file after an error.
err_t explorer_run(const explorer_options_t *options, size_t *ret_findings, why_t *why) MUST_USE;
// In a further job: makes the plain runs, and then those that it is offered. It prints nothing.
err_t explorer_serve(const explorer_options_t *options, why_t *why) MUST_USE;
