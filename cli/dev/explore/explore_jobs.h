// explore_jobs - lets further processes, each with a cluster of its own, try the runs with faults.
//
// A job only sorts out the runs that pass. The first process repeats all others, so findings are
// confirmed, shrunk and numbered in one place. Faults travel as the texts of --fault.
#pragma once
#include "cli/dev/explore/fault_plan.h"

#define EXPLORE_JOB_VARIABLE "TROUPE_EXPLORE_JOB" // from 0; the program and the steps get it

enum { EXPLORE_JOBS_MAX = 64 };

typedef struct {
    size_t len; // further processes; 0 in these themselves
    int fd;     // -1: there are none
    bool is_job;
    pid_t pids[EXPLORE_JOBS_MAX];
} explore_jobs_t;

typedef struct {
    size_t run; // its place in the plan
    enum { JOB_PASSED, JOB_UNREACHED, JOB_WARNED, JOB_DIFFERS } result;
    int64_t duration_ms;
} explore_job_answer_t;

// Forks `count` - 1 jobs, and returns in each of them, too. Call it before this process has
// threads.
err_t explore_jobs_start(explore_jobs_t *jobs, size_t count, why_t *why) MUST_USE;
void explore_jobs_stop(explore_jobs_t *jobs); // waits for them

// ---- in the first process -----------------------------------------------------------------------
// Returns false if no job takes it now.
bool explore_jobs_offer(const explore_jobs_t *jobs, size_t run, const fault_set_t *faults);
// The jobs exit when they have answered all offers.
void explore_jobs_finish(const explore_jobs_t *jobs);
// Returns false if no answer is there. With a `signal_fd` other than -1 it first waits for one, for
// a signal, or for the exit of all jobs.
bool explore_jobs_read(const explore_jobs_t *jobs, int signal_fd, explore_job_answer_t *ret_answer);

// ---- in a job -----------------------------------------------------------------------------------
// Waits for an offer. Returns false at their end, and at a signal. The faults are in the arena.
bool explore_jobs_take(const explore_jobs_t *jobs, int signal_fd, arena_t *arena, size_t *ret_run,
                       fault_set_t *ret_faults);
void explore_jobs_answer(const explore_jobs_t *jobs, explore_job_answer_t answer);
