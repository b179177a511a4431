// crash_loop - tells the node's agent about a process that crashes or hangs again and again.
// Between two ends such a process works, so nothing else would show in `troupe status`.
#pragma once
#include "runtime/base/check.h"

enum { CRASH_LOOP_ENDS = 5, CRASH_LOOP_CALM_MS = 120 * 1000 };

typedef struct {
    unsigned ends; // each within CRASH_LOOP_CALM_MS of the one before
    int64_t last_ms;
} crash_loop_t;

void crash_loop_add(crash_loop_t *loop, int64_t now_ms);
// Returns the time until which the process counts as failing, which may have passed.
int64_t crash_loop_until_ms(const crash_loop_t *loop);
// Makes or deletes CRASH_LOOP_FILE in the run folder.
void crash_loop_report(const char *run_dir, bool is_failing);
