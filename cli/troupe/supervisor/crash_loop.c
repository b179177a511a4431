#include "cli/troupe/supervisor/crash_loop.h"
#include "runtime/base/fs.h"
#include "runtime/io/run_reports.h"
#include <unistd.h>

void crash_loop_add(crash_loop_t *loop, int64_t now_ms) {
    loop->ends = now_ms - loop->last_ms < CRASH_LOOP_CALM_MS ? loop->ends + 1 : 1;
    loop->last_ms = now_ms;
}

int64_t crash_loop_until_ms(const crash_loop_t *loop) {
    return loop->ends >= CRASH_LOOP_ENDS ? loop->last_ms + CRASH_LOOP_CALM_MS : 0;
}

void crash_loop_report(const char *run_dir, bool is_failing) {
    CLEANUP(free_charp) char *path = str_printf("%s/" CRASH_LOOP_FILE, run_dir);
    if (is_failing)
        (void)!fs_replace_unsynced(path, "", 0, 0644, NULL);
    else
        (void)unlink(path);
}
