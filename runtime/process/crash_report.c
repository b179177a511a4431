#include "runtime/process/crash_report.h"
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

enum { SIGNAL_STACK_BYTES = 64 << 10, PREFIX_LEN = sizeof CRASH_REPORT_WORD };

static const int signals[] = {SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL};
static struct sigaction former_actions[LENGTH_OF(signals)];
static int report_fd = -1;

typedef struct {
    char text[PREFIX_LEN + SUSPECT_LINE_MAX];
    size_t len;
} crash_line_t;

static crash_line_t line_of(const suspect_mark_t *mark) {
    crash_line_t line = {.text = CRASH_REPORT_WORD " "};
    suspect_print(&mark->suspect, line.text + PREFIX_LEN);
    line.len = strlen(line.text);
    line.text[line.len++] = '\n';
    return line;
}

// ---- crashes ------------------------------------------------------------------------------------
static void on_signal(int number, siginfo_t *info, void *context) {
    const suspect_mark_t *mark = suspect_thread.mark;
    bool is_fault = info->si_code > 0;
    for (size_t i = 0; i < LENGTH_OF(signals); i++) sigaction(signals[i], &former_actions[i], NULL);
    if (mark && (is_fault || (info->si_code == SI_TKILL && info->si_pid == getpid()))) {
        const crash_line_t line = line_of(mark);
        (void)!write(report_fd, line.text, line.len);
    }
    if (!is_fault) (void)raise(number); // a fault happens again after the return
}

void crash_report_start(int fd) {
    const struct sigaction action = {.sa_sigaction = on_signal,
                                     .sa_flags = SA_SIGINFO | SA_ONSTACK};
    report_fd = fd;
    for (size_t i = 0; i < LENGTH_OF(signals); i++)
        sigaction(signals[i], &action, &former_actions[i]);
}

// ---- threads ------------------------------------------------------------------------------------
// A sanitizer has set a stack already.
void crash_report_enter_thread(crash_thread_t *thread) {
    stack_t stack;
    if (report_fd < 0 || pthread_getcpuclockid(pthread_self(), &thread->clock)) return;
    thread->marks = &suspect_thread;
    if (sigaltstack(NULL, &stack) || !(stack.ss_flags & SS_DISABLE)) return;
    void *at =
        mmap(NULL, SIGNAL_STACK_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (at == MAP_FAILED) return;
    thread->signal_stack = at;
    sigaltstack(&(stack_t){.ss_sp = at, .ss_size = SIGNAL_STACK_BYTES}, NULL);
}

void crash_report_leave_thread(crash_thread_t *thread) {
    thread->marks = NULL;
    if (!thread->signal_stack) return;
    sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL);
    munmap(x_steal(&thread->signal_stack), SIGNAL_STACK_BYTES);
}

void crash_report_check_thread(crash_thread_t *thread, bool is_hung, int64_t cpu_min_ms) {
    const suspect_thread_t *marks = thread->marks;
    uint64_t number = marks ? marks->number : 0;
    struct timespec used;
    if (!number || clock_gettime(thread->clock, &used)) return;
    int64_t cpu_ms = used.tv_sec * 1000 + used.tv_nsec / 1000000;
    if (number != thread->seen_number) {
        thread->seen_number = number;
        thread->seen_cpu_ms = cpu_ms;
        return;
    }
    const suspect_mark_t *mark = marks->mark;
    if (!is_hung || !mark || cpu_ms - thread->seen_cpu_ms < cpu_min_ms) return;
    const crash_line_t line = line_of(mark);
    if (marks->number == number) (void)!write(report_fd, line.text, line.len); // else it is stale
}
