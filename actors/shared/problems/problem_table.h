// problem_table - makes problems from the rows of problem_rows.h. Pure.
//
//     PROBLEMS_REPORT(&list, PROBLEM_COPY_FAILED, .name = "default/db", .cause = error);
//
// Include it only in .c files: each change of a row compiles them again.
#pragma once
#include "actors/shared/problems/problem.h"

typedef enum {
#define PROBLEM_ROW(constant, ...) PROBLEM_##constant,
#include "actors/shared/problems/problem_rows.h"
#undef PROBLEM_ROW
    PROBLEM_ID_COUNT
} problem_id_t;

typedef struct {
    const char *id;
    problem_severity_t severity;
    const char *subject, *message, *next_step;
} problem_row_t;
extern const problem_row_t problem_rows[PROBLEM_ID_COUNT];

// Each of the first fields replaces its name in braces in the row's texts, after it is escaped.
typedef struct {
    const char *name; // of the subject
    const char *cause, *node, *object, *path, *value;
    const char *next_step; // a more exact one than the row's; NULL: none
    // A finished message of another module, such as a why_t. Its first sentence is the cause, or
    // the whole message if the row has no {cause}. Its further sentences, if any, are the next
    // step.
    const char *report;
} problem_values_t;

void problems_report(problems_t *list, problem_id_t id, problem_values_t values);
#define PROBLEMS_REPORT(list, id, ...) problems_report(list, id, (problem_values_t){__VA_ARGS__})
bool problems_have(const problems_t *list, problem_id_t id, const char *name); // as problems_find

// Returns the row of an id that arrives as text, or NULL.
const problem_row_t *problem_row_find(const char *id);
