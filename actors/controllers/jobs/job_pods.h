// job_pods - what a Job has to know of its pods, and the pods that it makes. Pure.
//
// Each pod of a Job has a finalizer until the Job's status accounts for it: a pod that is deleted
// early would else be neither success nor failure.
#pragma once
#include "k8s/batch_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define JOB_FINALIZER "batch.kubernetes.io/job-tracking"
enum { JOB_INDEX_NONE = -1 };

bool job_is_indexed(const Batch__JobSpec *spec);                 // runtime/api/kinds/batch/job.c
bool job_has_condition(const Batch__Job *job, const char *type); // with status True
bool job_is_finished(const Batch__Job *job);
// spec.managedBy names another controller.
bool job_is_foreign(const Batch__Job *job);
// A pod that is being deleted counts as failed, and is replaced, only once it has ended.
bool job_waits_for_end(const Batch__JobSpec *spec);

bool job_pod_is_tracked(const Core__Pod *pod);          // has the finalizer
int32_t job_pod_index(const Core__Pod *pod);            // JOB_INDEX_NONE: none
int64_t job_pod_finished_wall_ms(const Core__Pod *pod); // or when its end began
// How many pods of this index failed before this one; `all`: the ignored ones, too.
int32_t job_pod_failures_before(const Core__Pod *pod, bool all);
int64_t job_pod_restarts(const Core__Pod *pod); // summed over all containers

// What the Job's pod failure policy says of a pod that has failed.
typedef enum {
    JOB_FAILURE_COUNTS,
    JOB_FAILURE_IGNORED,
    JOB_FAILURE_ENDS_INDEX,
    JOB_FAILURE_ENDS_JOB, // `message` says why
} job_failure_t;
job_failure_t job_judge_failure(arena_t *arena, const Batch__JobSpec *spec, const Core__Pod *pod,
                                const char **ret_message);

// "work-" or "work-3-": what the names of its pods begin with.
const char *job_pod_prefix(arena_t *arena, const Batch__Job *job, int32_t index);
// `replaces`: the failed pod of the same index, where failures are counted by index; or NULL.
Core__Pod *job_make_pod(arena_t *arena, const Batch__Job *job, int32_t index,
                        const Core__Pod *replaces, const char *name);

// Below 0: `a` is given up before `b`.
int job_compare_dispensability(const Core__Pod *a, const Core__Pod *b);
