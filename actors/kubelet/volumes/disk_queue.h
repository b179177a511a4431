// disk_queue - measures the folders of several requests in turns. May block.
//
// A pod can make the walk through its volume endless, by moving folders ahead of it. That must not
// keep the limits of other pods from being checked.
#pragma once
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/held_files.h"

enum { DISK_QUEUE_WAIT_MS = 10 * 60 * 1000 }; // no caller waits longer

typedef struct {
    void *owner;
    VEC(char *) paths;
    VEC(int64_t) bytes; // one for each path that is done
    VEC(int64_t) files;
    int64_t busy_us, deadline_ms;
    disk_use_t use;
    held_files_t held;
    bool is_walking; // `use` or `held` has begun
    bool is_held;    // it is `held`
} disk_job_t;

typedef VEC(disk_job_t *) disk_queue_t;

void disk_queue_add(disk_queue_t *queue, void *owner, const char *const *paths, size_t len,
                    int64_t now_ms);
// Works on the next job for about `budget_us`. Returns the job if it has ended, else NULL; the
// caller destroys it. A job that has passed its deadline ends with fewer results than paths.
disk_job_t *disk_queue_step(disk_queue_t *queue, int64_t budget_us, int64_t now_ms);
void disk_job_destroy(disk_job_t **job);
