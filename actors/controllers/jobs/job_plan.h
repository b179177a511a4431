// job_plan - which pods a Job makes, gives up and counts; and its status. Pure.
//
// Each pod is counted exactly once, whatever is lost on the way:
//
//     1. The pod has ended.  The status names it in uncountedTerminatedPods, or has its index in
//                            completedIndexes.
//     2. That is stored.     The pod's finalizer is removed.
//     3. The finalizer is    The pod leaves the list, and the counter goes up: one write.
//        gone.
//
// Each step rests on what is stored, so it can be repeated. A pod that is given up goes the other
// way: it loses its finalizer first, then it is deleted, and is not counted.
#pragma once
#include "actors/controllers/common/held_events.h"
#include "actors/controllers/jobs/job_pods.h"
#include "runtime/base/text.h"

enum {
    JOB_BURST_MAX = 500,     // creations, deletions or finalizers in one plan
    JOB_UNCOUNTED_MAX = 500, // pods that a status names
};

// Failed pods since the last that succeeded: the more, the longer the next one waits.
typedef struct {
    int32_t failures;
    int64_t last_wall_ms;
} job_backoff_t;

typedef struct {
    const Batch__Job *job;
    const Core__Pod *const *pods; // of its namespace: controlled by it, or without a controller
    size_t pods_len;
    size_t own_len; // the first so many are known to be its own
    int64_t now_wall_ms;
    uint64_t seed;                 // of the names
    const char *const *names_kept; // of creations whose outcome is unknown
    size_t names_kept_len;
    size_t create_max;            // in this plan; 1 after a failure
    const job_backoff_t *backoff; // NULL: not known; made from the pods that are there
} job_view_t;

typedef enum {
    JOB_CREATE,  // `made`
    JOB_DELETE,  // `pod`, with its uid as precondition
    JOB_UNTRACK, // remove the finalizer
    JOB_ADOPT,   // … and add the finalizer
    JOB_RELEASE, // … and remove the finalizer
    JOB_EXPIRE,  // delete the Job itself: it has been kept long enough
} job_action_kind_t;
typedef struct {
    job_action_kind_t kind;
    const Core__Pod *pod;
    Core__Pod *made;
} job_action_t;
typedef struct {
    job_action_t *actions;
    size_t actions_len;
    Batch__JobStatus *status; // NULL: as it should be
    // Once the status is written: what to tell, and the back-off from then on.
    told_event_t events[2];
    size_t events_len;
    job_backoff_t backoff;
    bool cut;            // more is to be done than a plan may
    int64_t again_in_ms; // a back-off or a deadline ends then; INT64_MAX: never
} job_plan_t;

void job_plan(const job_view_t *view, arena_t *arena, job_plan_t *ret_plan);
void job_plan_print(const job_plan_t *plan, text_t *out);
