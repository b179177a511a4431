// job_inner - what the parts of a Job's plan share: job_plan.c begins and ends it, job_end.c
// decides whether the Job ends, job_manage.c chooses pods, job_count.c counts them and writes the
// status.
#pragma once
#include "actors/controllers/jobs/job_plan.h"
#include "runtime/api/values/index_set.h"
#include "runtime/base/map.h"

typedef enum {
    JOB_POD_ACTIVE,   // works, or will
    JOB_POD_GIVEN_UP, // has lost its finalizer, and is to be deleted
    JOB_POD_LEAVING,  // is being deleted and has not ended
    JOB_POD_ENDED,
} job_pod_state_t;
typedef struct {
    const Core__Pod *pod;
    job_pod_state_t state;
    bool is_tracked, has_succeeded, has_failed;
    bool is_named;         // in the stored list of uncounted pods
    bool is_held;          // failed, and kept until another pod of its index is there
    int32_t index;         // JOB_INDEX_NONE: none, or none that counts
    job_failure_t failure; // has_failed
    const char *message;
} job_pod_t;

typedef struct {
    bool is_reached, is_success;
    const char *reason, *message;
} job_end_t;

typedef struct {
    const job_view_t *view;
    arena_t *arena;
    job_plan_t *plan;
    const Batch__JobSpec *spec;
    const Batch__JobStatus *was;
    Batch__JobStatus *status; // what it becomes
    bool is_indexed, is_leaving;
    job_pod_t *pods;
    size_t pods_len;
    size_t active, ready, leaving, made; // active: those that are made now, too
    int64_t succeeded, failed;           // with those that are not counted yet
    index_set_t completed, failed_indexes;
    imap_t held; // index + 1 -> the pod that is held for it
    job_end_t end;
} job_planning_t;

void job_add_action(job_planning_t *p, job_action_kind_t kind, const Core__Pod *pod,
                    Core__Pod *made);
void job_come_back_in(job_planning_t *p, int64_t delay_ms);
// Has ended, and the status does not tell of it yet.
bool job_pod_is_news(const job_planning_t *p, const job_pod_t *one);
const Batch__JobCondition *job_condition(const Batch__JobStatus *status, const char *type);

// The indexes of the pods for which the test holds.
typedef bool job_pod_test_fn(const job_planning_t *p, const job_pod_t *one);
index_set_t job_indexes_of(const job_planning_t *p, job_pod_test_fn *test);
job_pod_test_fn job_pod_is_active;

// job_end.c: sums up what has succeeded and failed, then sets p->end if the Job ends by that.
void job_sum_up(job_planning_t *p);
void job_decide_end(job_planning_t *p);
void job_end_with(job_planning_t *p, bool success, const char *reason, const char *message);

// job_manage.c
void job_update_backoff(job_planning_t *p);
void job_manage_pods(job_planning_t *p); // makes what is missing, gives up what is too much
void job_end_pods(job_planning_t *p);    // of a Job that ends

// job_count.c
void job_count_pods(job_planning_t *p);
void job_set_suspended(job_planning_t *p);
void job_set_end(job_planning_t *p);
