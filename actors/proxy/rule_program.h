// rule_program - runs the programs that read and write rules, one at a time, and keeps the back-off
// and the finding of their failures.
#pragma once
#include "actors/shared/host/host_check.h"
#include "runtime/actor/child.h"

enum { RULE_PROGRAM_TAGS = 2 };

typedef struct {
    uint64_t retry_tag; // rings when the owner shall try again after a failure
    child_t child;
    const char *package; // of Debian, for the finding
    int64_t retry_ms;
    int64_t timeout_ms; // of one run; each timeout doubles it
    unsigned failures;  // in a row
    size_t commits;     // transactions that it has begun; the proxy resets the count
    arena_t problem_arena;
    const host_finding_t *problem; // NULL: none
} rule_program_t;

// Uses RULE_PROGRAM_TAGS tags from `first_tag`.
void rule_program_init(rule_program_t *self, uint64_t first_tag, const char *package);
void rule_program_done(rule_program_t *self, actor_t *me);
// `input` may be NULL. Returns false if the program cannot be started.
bool rule_program_run(rule_program_t *self, actor_t *me, const char *const *argv,
                      const text_t *input) MUST_USE;
bool rule_program_has_worked(const rule_program_t *self);
// Logs the failure of the last run and sets the timer. With `has_rules` most services still work,
// so the finding is only a warning: one service that the kernel refuses must not take all nodes out
// of the cluster.
void rule_program_fail(rule_program_t *self, actor_t *me, const char *what, bool has_rules);
void rule_program_succeed(rule_program_t *self);
