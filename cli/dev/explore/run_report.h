// run_report - writes the story of a run, and the results of all runs as JUnit XML. Pure.
#pragma once
#include "cli/dev/explore/run_verdict.h"

// Prints the steps and the faults, the writes and the program's output around each fault, and the
// writes that concern the first symptom. Other writes are counted.
void run_report_story(text_t *out, const run_record_t *run, const symptom_t *first);
// Prints the first symptoms, each in an indented line.
void run_report_symptoms(text_t *out, const symptoms_t *symptoms);

typedef struct {
    const char *name;
    int64_t duration_ms;
    const char *failure, *details; // NULL: it has passed
    bool is_skipped;               // its faults were not reached
} run_result_t;

void run_report_junit(text_t *out, const run_result_t *results, size_t len);
