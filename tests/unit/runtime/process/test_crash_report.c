// Only a crash, or processor time, inside a mark is blamed on its object.
#include "runtime/process/crash_report.h"
#include "support/leaks.h"
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define LINE "suspect proxy u 7 Service - a_b\n"
static const suspect_t service = {
    .by = "proxy", .kind = "Service", .namespace_ = "", .name = "a\nb", .uid = "u", .revision = 7};
static crash_thread_t thread;

static void expect_report(void (*work)(void), const char *wanted) {
    int fds[2];
    char text[SUSPECT_LINE_MAX] = {0};
    cr_assert_eq(pipe(fds), 0);
    pid_t pid = fork();
    if (!pid) {
        prctl(PR_SET_DUMPABLE, 0);
        signal(SIGSEGV, SIG_DFL); // a sanitizer would write a report
        crash_report_start(fds[1]);
        crash_report_enter_thread(&thread);
        work();
        _exit(0);
    }
    close(fds[1]);
    cr_assert_geq(read(fds[0], text, sizeof text - 1), 0);
    cr_assert_eq(waitpid(pid, NULL, 0), pid);
    close(fds[0]);
    cr_expect_str_eq(text, wanted);
}

static void mark_another(void) {
    suspect_t other = service;
    other.name = "other";
    SUSPECT_MARK(other);
}

static void abort_inside(void) {
    SUSPECT_MARK(service);
    mark_another();
    abort();
}

static void abort_afterwards(void) {
    mark_another();
    abort();
}

static void overflow_stack(void) {
    SUSPECT_MARK(service);
    for (;;) *(volatile char *)__builtin_alloca(1024) = 0;
}

static void get_signal_from_outside(void) {
    SUSPECT_MARK(service);
    kill(getpid(), SIGSEGV);
}

Test(crash_report, a_crash_names_the_innermost_mark)
{
    expect_report(abort_inside, LINE);
    expect_report(overflow_stack, LINE);
    expect_report(abort_afterwards, "");
    expect_report(get_signal_from_outside, "");
}

static void hang_with(int64_t cpu_min_ms) {
    SUSPECT_MARK(service);
    crash_report_check_thread(&thread, false, cpu_min_ms);
    crash_report_check_thread(&thread, true, cpu_min_ms);
}
static void hang_busy(void) { hang_with(0); }
static void hang_idle(void) { hang_with(INT32_MAX); }

static void be_slow_over_many_marks(void) {
    for (int i = 0; i < 2; i++) {
        SUSPECT_MARK(service);
        crash_report_check_thread(&thread, true, 0);
    }
}

Test(crash_report, a_hang_needs_processor_time_in_one_mark)
{
    expect_report(hang_busy, LINE);
    expect_report(hang_idle, "");
    expect_report(be_slow_over_many_marks, "");
}
