// job - runs a Job's pods until enough of them have succeeded. A key is "ns/name".
#include "actors/controllers/common/adoption.h"
#include "actors/controllers/common/pod_control.h"
#include "actors/controllers/jobs/job_plan.h"
#include "actors/controllers/rows.h"
#include "runtime/format/json_writer.h"

enum { JOBS, PODS };
static const follow_t follows[] = {
    [JOBS] = {"batch", "v1", "Job", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    {0},
};

// What is remembered of a Job between two syncs.
typedef struct {
    pod_control_t pods;
    adopter_t adopter;
    held_events_t events;
    // The back-off counts, once the status that it was made with is written.
    bool has_backoff;
    job_backoff_t backoff, next_backoff;
} job_memory_t;

static void forget(void *memory) {
    job_memory_t *m = memory;
    pod_control_done(&m->pods);
    adopter_done(&m->adopter);
    held_events_done(&m->events);
}

// ---- what touches a Job -------------------------------------------------------------------------
static const Meta__LabelSelector *selector_of(arena_t *arena, const ProtobufCMessage *job) {
    const Batch__Job *j = (const Batch__Job *)job;
    return j->spec && !job_is_finished(j) ? j->spec->selector : NULL;
}
static const adoption_t pods_of_jobs = {JOBS, PODS, selector_of, JOB_FINALIZER};

// Would a Job see no difference between these two states of a pod?
static bool is_alike(const record_t *was, const record_t *is) {
    const Core__Pod *a = RECORD_AS(Core__Pod, was), *b = RECORD_AS(Core__Pod, is);
    const Meta__ObjectMeta *ma = object_meta_read(was->object), *mb = object_meta_read(is->object);
    return streq(was->uid, is->uid) && pod_is_ready(a) == pod_is_ready(b) &&
           pod_has_ended(a) == pod_has_ended(b) && job_pod_restarts(a) == job_pod_restarts(b) &&
           job_pod_is_tracked(a) == job_pod_is_tracked(b) &&
           !ma->deletiontimestamp == !mb->deletiontimestamp && object_labels_equal(ma, mb) &&
           object_owners_equal(ma, mb);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was && is && is_alike(was, is)) return;
    if (was) adoption_touch(arg, &pods_of_jobs, was);
    if (is) adoption_touch(arg, &pods_of_jobs, is);
}

static void start(controller_t *c) {
    controller_touch_each(c, JOBS);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

// ---- sync ---------------------------------------------------------------------------------------
static void untrack(controller_t *c, const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    arena_t *arena = controller_arena(c);
    controller_patch(c, controller_kind(c, PODS), meta->namespace_, meta->name, NULL,
                     json_printf(arena, "{'metadata':{'finalizers':%s}}",
                                 finalizers_json(arena, &pod->base, JOB_FINALIZER, false)),
                     object_revision(&pod->base));
}

static void delete_object(controller_t *c, size_t what, const ProtobufCMessage *obj,
                          const char *propagation) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    controller_delete(c, controller_kind(c, what), meta->namespace_, meta->name,
                      &(api_delete_options_t){.uid = meta->uid, .propagation = propagation});
}

static void perform(controller_t *c, const Batch__Job *job, job_memory_t *m,
                    const job_plan_t *plan) {
    adoption_begin(&m->adopter);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const job_action_t *a = &plan->actions[i];
        switch (a->kind) {
        case JOB_CREATE: controller_create(c, controller_kind(c, PODS), &a->made->base); break;
        case JOB_DELETE: delete_object(c, PODS, &a->pod->base, NULL); break;
        case JOB_UNTRACK: untrack(c, a->pod); break;
        case JOB_ADOPT:
            adoption_take(c, &pods_of_jobs, &m->adopter, &job->base, &a->pod->base);
            break;
        case JOB_RELEASE: adoption_release(c, &pods_of_jobs, &job->base, &a->pod->base); break;
        case JOB_EXPIRE: delete_object(c, JOBS, &job->base, "Foreground"); break;
        }
    }
    if (!plan->status) return;
    m->next_backoff = plan->backoff;
    held_events_set(&m->events, plan->events, plan->events_len);
    controller_write_status(c, JOBS, &job->base, &plan->status->base);
}

static void add_pods(records_t pods, const char *ns, const Core__Pod **list, size_t *len) {
    for (size_t i = 0; i < pods.len; i++)
        if (streq(pods.at[i]->namespace_, ns)) list[(*len)++] = RECORD_AS(Core__Pod, pods.at[i]);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, JOBS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    const Batch__Job *job = RECORD_AS(Batch__Job, r);
    if (!job->spec) return;
    arena_t *arena = controller_arena(c);
    job_memory_t *m = controller_memory(c, key);
    pod_control_refresh(c, PODS, &m->pods, r->namespace_);
    records_t own = controller_by(c, PODS, index_by_controller_uid, r->uid);
    records_t orphans = controller_by(c, PODS, index_by_controller_uid, "");
    const Core__Pod **pods = ARENA_ARRAY(arena, const Core__Pod *, own.len + orphans.len + 1);
    job_view_t view = {
        .job = job,
        .pods = pods,
        .now_wall_ms = actor_wall_ms(controller_actor(c)),
        .seed = rng_next(actor_rng(controller_actor(c))),
        .names_kept = (const char *const *)m->pods.names_kept.at,
        .names_kept_len = m->pods.names_kept.len,
        .create_max = m->pods.create_failure ? 1 : JOB_BURST_MAX,
        .backoff = m->has_backoff ? &m->backoff : NULL,
    };
    add_pods(own, r->namespace_, pods, &view.pods_len);
    view.own_len = view.pods_len;
    add_pods(orphans, r->namespace_, pods, &view.pods_len);
    job_plan_t plan;
    job_plan(&view, arena, &plan);
    perform(c, job, m, &plan);
    if (plan.cut) controller_touch(c, key);
    if (plan.again_in_ms < INT64_MAX) controller_touch_after(c, key, plan.again_in_ms);
}

// ---- outcomes -----------------------------------------------------------------------------------
static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    job_memory_t *m = controller_memory(c, w->key);
    if (w->kind == controller_kind(c, JOBS) && w->verb == WRITE_UPDATE && !failure) {
        m->has_backoff = true;
        m->backoff = m->next_backoff;
    }
    held_events_outcome(c, JOBS, &m->events, w, failure);
    pod_control_outcome(c, JOBS, PODS, &m->pods, w, failure);
    adoption_heard(c, &pods_of_jobs, &m->adopter, w, failure ? NULL : obj);
}

const controller_def_t job_controller = {
    .name = "job-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .memory_size = sizeof(job_memory_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
