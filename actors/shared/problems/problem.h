// problem - something that is wrong, as data: an id, a severity, a subject, one sentence and one
// next step. Pure.
//
//     problem_rows.h ─► problems_report ─► problems_t ─► lines, JSON, the metric
//     (the table)       (problem_table.h)
//
// All texts of a problem in a list are escaped, so every output may print them as they are.
#pragma once
#include "runtime/base/text.h"

typedef enum {
    PROBLEM_WARNING, // a part does not work, or will stop working
    PROBLEM_ERROR,   // the subject does not work, or data are at risk
} problem_severity_t;

typedef struct {
    const char *id; // "BackupFailed". A machine of a later version may report an unknown one
    problem_severity_t severity;
    const char *subject;   // the kind of thing that has the problem: "node", "claim", "cluster"
    const char *name;      // of that thing: "w1", "default/db"; "" if there is only one
    const char *message;   // what is wrong
    const char *next_step; // what a person should do
} problem_t;

// Begins as {.arena = …}, which gets the list and its texts.
typedef struct {
    arena_t *arena;
    problem_t *at;
    size_t len, cap;
} problems_t;

enum {
    PROBLEM_VALUE_BYTES_MAX = 1500, // a longer text is cut
    PROBLEM_LINES_PER_ID_MAX = 10,  // problems_print counts the further ones
};

// Returns the text as one line of valid UTF-8 that a terminal shows and does not obey. Use it for
// all text from pods, objects and other programs. Lines are joined by semicolons, and NULL is
// empty. A second call changes nothing.
const char *problem_escape(arena_t *arena, const char *text);

// Returns the first sentence of a finished message. If there are further ones, they replace
// *next_step.
const char *problem_split(arena_t *arena, const char *report, const char **next_step);

// Appends an escaped copy, unless the list has the same problem. This is for problems that arrive
// as data; problems_report makes new ones.
void problems_add(problems_t *list, problem_t problem);
void problems_add_all(problems_t *list, const problems_t *more);
// Returns the first problem with that id, or NULL. `name` NULL: of any subject.
const problem_t *problems_find(const problems_t *list, const char *id, const char *name);

const char *problem_severity_name(problem_severity_t severity); // "warning", "error"
// Returns the message and the next step as one line, without a line feed.
const char *problem_text(arena_t *arena, const problem_t *problem);
// Adds a line for each problem, errors first.
void problems_print(const problems_t *list, text_t *out);
// Adds an array of objects with id, severity, subject, name, message and nextStep.
void problems_print_json(const problems_t *list, text_t *out);
// Adds the gauge troupe_problems in Prometheus' text format, with the labels id, severity, subject
// and name.
void problems_print_metric(const problems_t *list, text_t *out);
