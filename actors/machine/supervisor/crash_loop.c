#include "actors/machine/supervisor/crash_loop.h"
#include "actors/shared/host/run_reports.h"

void crash_loop_add(crash_loop_t *loop, int64_t now_ms) {
    loop->ends = now_ms - loop->last_ms < CRASH_LOOP_CALM_MS ? loop->ends + 1 : 1;
    loop->last_ms = now_ms;
}

int64_t crash_loop_until_ms(const crash_loop_t *loop) {
    return loop->ends >= CRASH_LOOP_ENDS ? loop->last_ms + CRASH_LOOP_CALM_MS : 0;
}

void crash_loop_report(const char *run_dir, bool is_failing) {
    run_reports_set(run_dir, CRASH_LOOP_FILE, is_failing);
}
