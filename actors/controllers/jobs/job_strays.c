// job_strays - lets pods go that wait for a Job to count them, and that no Job will count any more:
// it is gone, it is being deleted, or it has ended. Without this their finalizer would keep them
// for ever. A key is a pod's "ns/name".
#include "actors/controllers/common/adoption.h"
#include "actors/controllers/jobs/job_pods.h"
#include "actors/controllers/rows.h"
#include "runtime/format/json_writer.h"

enum { JOBS, PODS };
static const follow_t follows[] = {
    [JOBS] = {"batch", "v1", "Job", {0}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    {0},
};

static bool is_counting(const record_t *job) {
    const Batch__Job *j = RECORD_AS(Batch__Job, job);
    if (job_is_foreign(j)) return true; // its own controller takes care
    return !job_is_finished(j) && !object_meta_read(job->object)->deletiontimestamp;
}

static bool is_stray(controller_t *c, const record_t *pod) {
    if (!job_pod_is_tracked(RECORD_AS(Core__Pod, pod))) return false;
    const Meta__OwnerReference *ref = object_controller(pod->object);
    if (!ref) return true; // a Job that adopts it gives it a new finalizer
    if (!owner_is(ref, "batch", "Job")) return false;
    const record_t *job = informer_get(controller_cache(c, JOBS), pod->namespace_, ref->name);
    return !job || !streq(job->uid, or_empty(ref->uid)) || !is_counting(job);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (is && job_pod_is_tracked(RECORD_AS(Core__Pod, is)) && is_stray(arg, is))
        controller_touch_record(arg, is);
}

static void on_job(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    if (!was || (is && is_counting(is) && streq(was->uid, is->uid))) return;
    records_t pods = controller_by(c, PODS, index_by_controller_uid, was->uid);
    for (size_t i = 0; i < pods.len; i++)
        if (job_pod_is_tracked(RECORD_AS(Core__Pod, pods.at[i])))
            controller_touch_record(c, pods.at[i]);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, JOBS), on_job, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

static void sync(controller_t *c, const char *key) {
    const record_t *pod = informer_get_key(controller_cache(c, PODS), key);
    if (!pod || !is_stray(c, pod)) return;
    arena_t *arena = controller_arena(c);
    controller_patch(c, controller_kind(c, PODS), pod->namespace_,
                     object_meta_read(pod->object)->name, NULL,
                     json_printf(arena, "{'metadata':{'finalizers':%s}}",
                                 finalizers_json(arena, pod->object, JOB_FINALIZER, false)),
                     object_revision(pod->object));
}

const controller_def_t job_strays_controller = {
    .name = "job-controller",
    .follows = follows,
    .start = start,
    .sync = sync,
};
