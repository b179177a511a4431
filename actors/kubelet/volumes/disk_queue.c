#include "actors/kubelet/volumes/disk_queue.h"
#include "runtime/base/clock.h"
#include "runtime/base/text.h"

void disk_queue_add(disk_queue_t *queue, void *owner, const char *const *paths, size_t len,
                    int64_t now_ms) {
    disk_job_t *job = NEW(disk_job_t);
    job->owner = owner;
    job->deadline_ms = now_ms + DISK_QUEUE_WAIT_MS;
    for (size_t i = 0; i < len; i++) vec_push(&job->paths, str_dup(paths[i]));
    vec_push(queue, job);
}

static bool is_done(const disk_job_t *job) { return job->bytes.len == job->paths.len; }

static void walk(disk_job_t *job, int64_t budget_us) {
    const char *path = job->paths.at[job->bytes.len];
    if (!job->is_walking) job->is_held = held_files_begin(&job->held, path);
    if (!job->is_walking && !job->is_held) disk_use_begin(&job->use, path);
    job->is_walking =
        job->is_held ? held_files_step(&job->held, budget_us) : disk_use_step(&job->use, budget_us);
    if (job->is_walking) return;
    vec_push(&job->bytes, job->is_held ? job->held.bytes : job->use.bytes);
    vec_push(&job->files, job->is_held ? job->held.files : job->use.files);
    held_files_done(&job->held);
    disk_use_done(&job->use);
}

disk_job_t *disk_queue_step(disk_queue_t *queue, int64_t budget_us, int64_t now_ms) {
    assert(queue->len);
    disk_job_t *job = queue->at[0];
    vec_remove(queue, 0);
    if (now_ms >= job->deadline_ms || is_done(job)) return job;
    int64_t begin_us = clock_monotonic_us(), used_us = 0;
    do {
        walk(job, budget_us - used_us);
        used_us = clock_monotonic_us() - begin_us;
    } while (!is_done(job) && used_us < budget_us);
    job->busy_us += used_us;
    if (is_done(job)) return job;
    vec_push(queue, job);
    return NULL;
}

void disk_job_destroy(disk_job_t **job) {
    disk_job_t *j = x_steal(job);
    if (!j) return;
    for (size_t i = 0; i < j->paths.len; i++) free(j->paths.at[i]);
    vec_done(&j->paths);
    vec_done(&j->bytes);
    vec_done(&j->files);
    disk_use_done(&j->use);
    held_files_done(&j->held);
    free(j);
}
