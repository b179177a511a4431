// check_report - collects and formats the results of `troupe check`. Pure.
#pragma once
#include "actors/shared/status/cluster_status.h"

// Begins as {.problems = {.arena = a}, .lines = {.arena = a}}.
typedef struct {
    problems_t problems; // the checks append to it
    size_t shown;        // problems that have got their line
    size_t failures;     // errors among those
    text_t lines;        // not printed yet
} check_report_t;

// Adds the line "LEVEL SUBJECT: TEXT" for each new problem.
void check_report_flush(check_report_t *report);
// Does that, and adds a line for a check that has passed. `name` may be "".
void check_report_ok(check_report_t *report, const char *subject, const char *name,
                     const char *text);
// Adds whether the node is Ready, and what it has found on its machine. Returns true if it is
// Ready.
bool check_report_node(check_report_t *report, const Core__Node *node);
