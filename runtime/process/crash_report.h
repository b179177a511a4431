// crash_report - names the marked object (runtime/api/suspect.h) when a thread crashes or spins.
//
// The line "suspect SUSPECT" goes to a descriptor that was opened before, so it also works in a
// confined process. A signal from outside, such as that of the OOM killer, reports nothing.
#pragma once
#include "runtime/api/suspect.h"
#include <pthread.h>

#define CRASH_REPORT_WORD "suspect"

// Installs the handlers. After its report a signal has the effect that it had before.
void crash_report_start(int fd);

typedef struct {
    const suspect_thread_t *_Atomic marks; // NULL: the thread does not run
    clockid_t clock;
    void *signal_stack;
    uint64_t seen_number; // the watchdog's: the mark at its last check, and the processor time
    int64_t seen_cpu_ms;  // when it first saw that mark
} crash_thread_t;

// The thread itself calls these two. Its stack for signals lets it report a stack overflow.
void crash_report_enter_thread(crash_thread_t *thread);
void crash_report_leave_thread(crash_thread_t *thread);
// The watchdog calls this at each check. If `is_hung`, it reports a mark that has lasted since an
// earlier check and has used `cpu_min_ms` of processor time since.
void crash_report_check_thread(crash_thread_t *thread, bool is_hung, int64_t cpu_min_ms);
