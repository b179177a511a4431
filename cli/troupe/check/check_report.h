// check_report - collects and formats the results of `troupe check`. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/text.h"

typedef enum { CHECK_OK, CHECK_WARNING, CHECK_FAILED } check_level_t;
typedef struct {
    text_t lines; // not printed yet
    size_t failures;
} check_report_t;

// Adds the line "LEVEL SUBJECT: TEXT" for each line of `text`.
void check_report_add(check_report_t *report, check_level_t level, const char *subject,
                      const char *text);
// Adds whether the node is Ready, and what it has found on its machine. Returns true if it is
// Ready.
bool check_report_node(check_report_t *report, arena_t *arena, const Core__Node *node);
