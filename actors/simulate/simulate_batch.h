// simulate_batch - a client of a simulated cluster that has work done: Jobs, and CronJobs that have
// just missed a start. It follows the pods of them all, and holds the cluster to two promises:
//
//     - A Job's completions are counted exactly once: when it is complete, it has counted just the
//       pods that succeeded.
//     - A CronJob never starts twice for one time.
#pragma once
#include "actors/simulate/simulate_client.h"

typedef struct {
    simulate_book_t *book; // what is broken goes there, and how much was done
    int64_t jobs;          // unfinished ones at a time
    // From here on its own.
    informers_t informers;
    informer_t *all_jobs, *pods;
    size_t number; // of the object that is being made
    enum { BATCH_IDLE, BATCH_JOB, BATCH_CRONJOB, BATCH_REWIND } making;
    bool is_asked;
    map_t tallies;         // uid of a Job -> what was seen of its pods; owned
    map_t starts;          // "uid of a CronJob, time" -> uid of its Job; owned
    suspicions_t complete; // until the watch of the pods has come as far
} simulate_batch_t;

extern const actor_def_t simulate_batch_actor; // "cli/batch"; args: a simulate_batch_t to write in
// While the book is quiet: what it still waits for; NULL: nothing.
const char *simulate_batch_missing(const simulate_batch_t *b);
