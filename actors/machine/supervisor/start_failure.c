#include "actors/machine/supervisor/start_failure.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/install/handover.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/start_wait.h"
#include "actors/machine/supervisor/notify.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <signal.h>
#include <unistd.h>

// A version on trial must fail, so that the old one returns.
static bool may_pass(const topology_vars_t *folders, err_t err) {
    why_t why;
    if (handover_is_requested(folders->run, NULL)) return false;
    if (data_record_start_waits(folders)) return true;
    if (access(folders->data, W_OK) && errno == EROFS) return true;
    return err == ERR_UNAVAILABLE && !store_is_damaged(folders, &why);
}

// Returns false if a signal to stop has ended the pause.
static bool pause_for(int64_t pause_ms) {
    const int64_t end_ms = clock_monotonic_ms() + pause_ms, ping_ms = notify_watchdog_ms();
    sigset_t stops;
    sigemptyset(&stops);
    sigaddset(&stops, SIGTERM);
    sigaddset(&stops, SIGINT);
    sigprocmask(SIG_BLOCK, &stops, NULL);
    for (int64_t left_ms = pause_ms; left_ms > 0; left_ms = end_ms - clock_monotonic_ms()) {
        if (ping_ms && ping_ms < left_ms) left_ms = ping_ms;
        const struct timespec step = {left_ms / 1000, left_ms % 1000 * 1000000};
        if (ping_ms) notify_alive();
        if (sigtimedwait(&stops, NULL, &step) > 0) return false;
    }
    return true;
}

void start_failure_report(const topology_vars_t *folders, err_t err, const char *reason) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!streq(or_empty(start_wait_reason(&arena, folders)), reason))
        log_error("troupe", "%s", reason);
    notify_init();
    if (may_pass(folders, err)) {
        notify_send(arena_printf(&arena, "STATUS=waiting: %s", reason));
        if (!pause_for(start_wait_record(folders, reason))) start_wait_forget(folders);
    } else if (!start_wait_check(folders, NULL)) {
        start_wait_forget(folders);
    }
    notify_send(arena_printf(&arena, "STATUS=" NOTIFY_FAILED "%s", reason));
}
