// Every child writes to a pipe of its own: a record when a seed begins, one when it ends. A record
// fits into what a pipe takes in one piece. The end of a pipe is the end of its child.
#include "actors/simulate/simulate_jobs.h"
#include "runtime/base/clock.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <limits.h>
#include <malloc.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

typedef struct {
    uint64_t seed;
    bool ended;
    simulate_verdict_t verdict;
} record_out_t;
static_assert(sizeof(record_out_t) <= PIPE_BUF, "written in one piece");

typedef struct {
    pid_t pid; // 0: it has ended, or was never started
    int fd;
    bool at_work;
    uint64_t seed;
    int64_t begun_us; // the seed
} child_job_t;

enum { HEAP_BYTES = 1 << 30 };

// A run lets go of and takes the same memory again all the time: the kernel need not hear of that.
// What it will need is one piece of the heap, asked for in large pages and given back to malloc; it
// is there once it is touched.
static void keep_memory(void) {
    mallopt(M_MMAP_THRESHOLD, INT_MAX);
    mallopt(M_TRIM_THRESHOLD, INT_MAX);
    uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    char *heap = malloc(HEAP_BYTES);
    if (!heap) return;
    uintptr_t from = ((uintptr_t)heap + page - 1) / page * page;
    (void)madvise((void *)from, HEAP_BYTES - page, MADV_HUGEPAGE); // where the kernel has them
    free(heap);
}

static void work(const simulate_jobs_t *jobs, int64_t child, int fd) {
    if (jobs->seeds > jobs->jobs) keep_memory(); // for one run it costs more than it saves
    int64_t until_us = clock_monotonic_us() + jobs->within_ms * 1000;
    for (int64_t i = child; i < jobs->seeds; i += jobs->jobs) {
        if (jobs->within_ms && i >= jobs->at_least && clock_monotonic_us() > until_us) break;
        record_out_t r = {.seed = jobs->first_seed + (uint64_t)i};
        if (write(fd, &r, sizeof r) != sizeof r) break;
        simulate(jobs->scenario, r.seed, jobs->plan, NULL, &r.verdict);
        r.ended = true;
        if (write(fd, &r, sizeof r) != sizeof r) break;
    }
}

static err_t start_child(const simulate_jobs_t *jobs, int64_t number, child_job_t *child,
                         why_t *why) {
    int fds[2];
    if (pipe(fds)) return why_set(why, ERR_EXHAUSTED, "pipe: %s", strerror(errno));
    pid_t pid = spawn_fork(&(spawn_copy_t){0}, why);
    if (pid == 0) {
        close(fds[0]);
        work(jobs, number, fds[1]);
        _exit(0);
    }
    err_t err = pid < 0 ? ERR_EXHAUSTED : ERR_OK;
    close(fds[1]);
    if (err)
        close(fds[0]);
    else
        *child = (child_job_t){.pid = pid, .fd = fds[0]};
    return err;
}

// Returns its status.
static int bury(child_job_t *child) {
    int status = spawn_wait_status(child->pid);
    close(child->fd);
    child->pid = 0;
    child->at_work = false;
    return status;
}

// The one that has been at its seed for longest; NULL: none is at work.
static const child_job_t *slowest(const simulate_jobs_t *jobs, const child_job_t *children) {
    const child_job_t *first = NULL;
    for (int64_t i = 0; i < jobs->jobs; i++)
        if (children[i].at_work && (!first || children[i].begun_us < first->begun_us))
            first = &children[i];
    return first;
}

// How long it may go on; -1: for ever.
static int ms_left(const simulate_jobs_t *jobs, const child_job_t *child) {
    if (!child || !jobs->within_ms) return -1;
    int64_t ms = jobs->within_ms - (clock_monotonic_us() - child->begun_us) / 1000;
    return ms < 0 ? 0 : ms > INT_MAX ? INT_MAX : (int)ms;
}

// False: enough. A child that has died says by that what became of its seed.
static bool hear_child(child_job_t *child, simulate_told_fn told, void *arg) {
    record_out_t r;
    ssize_t len = read(child->fd, &r, sizeof r);
    if (len < 0 && errno == EINTR) return true;
    if (len == sizeof r) {
        child->at_work = !r.ended;
        child->seed = r.seed;
        child->begun_us = clock_monotonic_us();
        return !r.ended || told(arg, r.seed, &r.verdict);
    }
    bool was_at_work = child->at_work;
    int status = bury(child);
    if (!was_at_work && !status) return true;
    simulate_verdict_t died = {.promise = SIMULATE_DIED};
    snprintf(died.broken, sizeof died.broken, "the run crashed: %s %d",
             WIFSIGNALED(status) ? "signal" : "exit status",
             WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status));
    return told(arg, child->seed, &died);
}

// Waits for the next words. False: all have ended, a seed hangs, or it is enough.
static bool hear(const simulate_jobs_t *jobs, child_job_t *children, simulate_told_fn told,
                 void *arg) {
    struct pollfd in[SIMULATE_JOBS_MAX];
    bool any_lives = false;
    for (int64_t i = 0; i < jobs->jobs; i++) {
        in[i] = (struct pollfd){.fd = children[i].pid ? children[i].fd : -1, .events = POLLIN};
        any_lives = any_lives || children[i].pid;
    }
    if (!any_lives) return false;
    const child_job_t *slow = slowest(jobs, children);
    int ready = poll(in, (nfds_t)jobs->jobs, ms_left(jobs, slow));
    if (ready == 0 && ms_left(jobs, slow) == 0) {
        simulate_verdict_t hangs = {.promise = SIMULATE_HANGS};
        snprintf(hangs.broken, sizeof hangs.broken, "the run has not ended within %lld ms",
                 (long long)jobs->within_ms);
        told(arg, slow->seed, &hangs);
        return false;
    }
    for (int64_t i = 0; ready > 0 && i < jobs->jobs; i++)
        if (in[i].revents && !hear_child(&children[i], told, arg)) return false;
    return true;
}

err_t simulate_jobs(const simulate_jobs_t *jobs, simulate_told_fn told, void *arg, why_t *why) {
    assert(jobs->jobs >= 1 && jobs->jobs <= SIMULATE_JOBS_MAX);
    child_job_t children[SIMULATE_JOBS_MAX] = {0};
    err_t err = ERR_OK;
    for (int64_t i = 0; !err && i < jobs->jobs; i++) err = start_child(jobs, i, &children[i], why);
    while (!err && hear(jobs, children, told, arg)) continue;
    for (int64_t i = 0; i < jobs->jobs; i++) {
        if (!children[i].pid) continue;
        kill(children[i].pid, SIGKILL);
        (void)bury(&children[i]);
    }
    return err;
}

static bool keep(void *arg, uint64_t seed, const simulate_verdict_t *verdict) {
    *(simulate_verdict_t *)arg = *verdict;
    return true;
}

err_t simulate_apart(const scenario_t *scenario, uint64_t seed, const fault_plan_t *plan,
                     int64_t within_ms, simulate_verdict_t *ret_verdict, why_t *why) {
    simulate_jobs_t one = {.scenario = scenario,
                           .plan = plan,
                           .first_seed = seed,
                           .seeds = 1,
                           .jobs = 1,
                           .within_ms = within_ms,
                           .at_least = 1};
    return simulate_jobs(&one, keep, ret_verdict, why);
}
