// cronjob - starts Jobs by a schedule. A key is "ns/name".
#include "actors/controllers/jobs/cronjob_plan.h"
#include "actors/controllers/rows.h"

enum { CRONJOBS, JOBS };
static const follow_t follows[] = {
    [CRONJOBS] = {"batch", "v1", "CronJob", {0}},
    [JOBS] = {"batch", "v1", "Job", {index_by_controller_uid}},
    {0},
};

static void forget(void *memory) { held_events_done(memory); }

// ---- the schedule -------------------------------------------------------------------------------
// False: it cannot be read; the event says why.
static bool read_schedule(arena_t *arena, const Batch__CronJobSpec *spec, cron_t *ret_cron,
                          told_event_t *ret_event) {
    const char *schedule = or_empty(spec->schedule), *zone = or_empty(spec->timezone);
    const time_zone_t *at = NULL;
    why_t why;
    if (time_zone_load(arena, zone, &at, &why)) {
        *ret_event =
            (told_event_t){EVENT_WARNING, "UnknownTimeZone",
                           arena_printf(arena, "invalid timeZone: \"%s\": %s", zone, why.text)};
        return false;
    }
    if (cron_parse(arena, schedule, ret_cron, &why)) {
        *ret_event = (told_event_t){EVENT_WARNING, "UnparseableSchedule",
                                    arena_printf(arena, "unparseable schedule: \"%s\" : %s",
                                                 schedule, why.text)};
        return false;
    }
    if (at) ret_cron->zone = at;
    return true;
}

// ---- what touches a CronJob ---------------------------------------------------------------------
// A new schedule counts from now on: what it would have started before is not caught up.
static void on_cronjob(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    const Batch__CronJob *now = is ? RECORD_AS(Batch__CronJob, is) : NULL,
                         *old = was ? RECORD_AS(Batch__CronJob, was) : NULL;
    cron_t cron;
    told_event_t event;
    bool is_changed = now && old && now->spec && old->spec && streq(was->uid, is->uid) &&
                      (!streq(or_empty(now->spec->schedule), or_empty(old->spec->schedule)) ||
                       !streq(or_empty(now->spec->timezone), or_empty(old->spec->timezone)));
    if (!is_changed || !read_schedule(controller_arena(c), now->spec, &cron, &event)) {
        controller_touch_record(c, is ? is : was);
        return;
    }
    int64_t wait_ms = cronjob_wait_ms(now, &cron, actor_wall_ms(controller_actor(c)));
    if (wait_ms < INT64_MAX) controller_touch_after(c, is->key, wait_ms);
}

static void touch_owner(controller_t *c, const record_t *job) {
    const Meta__OwnerReference *ref = object_controller(job->object);
    if (!owner_is(ref, "batch", "CronJob")) return;
    const record_t *owner = informer_get(controller_cache(c, CRONJOBS), job->namespace_, ref->name);
    if (owner && streq(owner->uid, or_empty(ref->uid))) controller_touch_record(c, owner);
}

static void on_job(void *arg, const record_t *was, const record_t *is) {
    if (was) touch_owner(arg, was);
    if (is) touch_owner(arg, is);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, CRONJOBS), on_cronjob, c);
    informer_subscribe(controller_cache(c, JOBS), on_job, c);
}

// ---- sync ---------------------------------------------------------------------------------------
static void perform(controller_t *c, const Batch__CronJob *cronjob, const cronjob_plan_t *plan) {
    const kind_t *jobs = controller_kind(c, JOBS);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const ProtobufCMessage *job = &plan->actions[i].job->base;
        const Meta__ObjectMeta *meta = object_meta_read(job);
        // Another owner may have a Job of that name: it is in the way until it is gone.
        bool is_taken =
            informer_get(controller_cache(c, JOBS), or_empty(meta->namespace_), meta->name);
        if (plan->actions[i].kind == CRONJOB_CREATE && !is_taken)
            controller_create(c, jobs, job);
        else if (plan->actions[i].kind == CRONJOB_DELETE)
            controller_delete(c, jobs, meta->namespace_, meta->name,
                              &(api_delete_options_t){.uid = meta->uid,
                                                      .propagation = "Background"});
    }
    if (plan->status) controller_write_status(c, CRONJOBS, &cronjob->base, &plan->status->base);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, CRONJOBS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    const Batch__CronJob *cronjob = RECORD_AS(Batch__CronJob, r);
    if (!cronjob->spec) return;
    arena_t *arena = controller_arena(c);
    records_t own = controller_by(c, JOBS, index_by_controller_uid, r->uid);
    const Batch__Job **jobs = ARENA_ARRAY(arena, const Batch__Job *, own.len + 1);
    for (size_t i = 0; i < own.len; i++) jobs[i] = RECORD_AS(Batch__Job, own.at[i]);
    cron_t cron;
    told_event_t fault;
    bool is_readable = read_schedule(arena, cronjob->spec, &cron, &fault);
    if (!is_readable)
        controller_event(c, controller_kind(c, CRONJOBS), r->object, fault.type, fault.reason, "%s",
                         fault.message);
    cronjob_view_t view = {.cronjob = cronjob,
                           .jobs = jobs,
                           .jobs_len = own.len,
                           .now_wall_ms = actor_wall_ms(controller_actor(c)),
                           .cron = is_readable ? &cron : NULL};
    cronjob_plan_t plan;
    cronjob_plan(&view, arena, &plan);
    // Without a status to write there is nothing to wait for.
    if (plan.status) held_events_set(controller_memory(c, key), plan.events, plan.events_len);
    for (size_t i = 0; !plan.status && i < plan.events_len; i++)
        controller_event(c, controller_kind(c, CRONJOBS), r->object, plan.events[i].type,
                         plan.events[i].reason, "%s", plan.events[i].message);
    perform(c, cronjob, &plan);
    if (plan.again_in_ms < INT64_MAX) controller_touch_after(c, key, plan.again_in_ms);
}

// ---- outcomes -----------------------------------------------------------------------------------
static void tell_outcome(controller_t *c, const record_t *owner, const write_t *w,
                         const api_failure_t *failure) {
    const kind_t *k = controller_kind(c, CRONJOBS);
    bool is_creation = w->verb == WRITE_CREATE;
    // It was started by an earlier try.
    if (is_creation && failure && failure->err == ERR_EXISTS) {
        controller_look(c, w);
        return;
    }
    if (failure && failure->err == ERR_NOT_FOUND) return;
    if (failure && is_creation)
        controller_event(c, k, owner->object, EVENT_WARNING, "FailedCreate",
                         "Error creating job: %s", failure->why);
    else if (failure)
        controller_event(c, k, owner->object, EVENT_WARNING, "FailedDelete", "Deleted job: %s",
                         failure->why);
    else if (is_creation)
        controller_event(c, k, owner->object, EVENT_NORMAL, "SuccessfulCreate", "Created job %s",
                         w->name);
    else
        controller_event(c, k, owner->object, EVENT_NORMAL, "SuccessfulDelete", "Deleted job %s",
                         w->name);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    held_events_outcome(c, CRONJOBS, controller_memory(c, w->key), w, failure);
    const record_t *owner = informer_get_key(controller_cache(c, CRONJOBS), w->key);
    bool is_change = w->verb == WRITE_CREATE || w->verb == WRITE_DELETE;
    if (owner && is_change && w->kind == controller_kind(c, JOBS))
        tell_outcome(c, owner, w, failure);
}

const controller_def_t cronjob_controller = {
    .name = "cronjob-controller",
    .follows = follows,
    .memory_size = sizeof(held_events_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
