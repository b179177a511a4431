#include "actors/simulate/simulate_batch.h"
#include "actors/controllers/jobs/job_pods.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum {
    TAG_JOBS = 1,
    TAG_PODS,
    TAG_TURN,
    TAG_MAKE,
    TURN_MS = 300,
    CRONJOB_EVERY = 4, // objects that are made
    MISSED_MS = 90 * 1000,
};
#define ANNOTATION_TIME "batch.kubernetes.io/cronjob-scheduled-timestamp"
static const char *const ns = "default";

typedef struct {
    int64_t succeeded;
    bool is_unsure; // the watch had a gap, or the pod was leaving when it ended
} simulate_batch_tally_t;

static simulate_batch_t *self_of(actor_t *me) { return *(simulate_batch_t **)actor_state(me); }

static void say(simulate_batch_t *b, const char *fmt, ...) PRINTF_LIKE(2, 3);
static void say(simulate_batch_t *b, const char *fmt, ...) {
    va_list args;
    if (b->book->broken[0]) return;
    va_start(args, fmt);
    vsnprintf(b->book->broken, sizeof b->book->broken, fmt, args);
    va_end(args);
}

// ---- making objects -----------------------------------------------------------------------------
#define POD_TEMPLATE                                                         \
    "'template':{'spec':{'restartPolicy':'Never','containers':[{'name':'c'," \
    "'image':'busybox','command':['sleep','%d']}]}}"

static void make(actor_t *me) {
    simulate_batch_t *b = self_of(me);
    arena_t *arena = actor_arena(me);
    int number = (int)b->number;
    b->is_asked = true;
    if (b->making == BATCH_JOB) {
        simulate_create(me,
                        json_printf(arena,
                                    "{'kind':'Job','apiVersion':'batch/v1','metadata':"
                                    "{'name':'job-%d','namespace':'%s'},'spec':"
                                    "{'completions':%d,'parallelism':%d," POD_TEMPLATE "}}",
                                    number, ns, 1 + number % 4, 1 + number % 3, number % 2),
                        TAG_MAKE);
    } else if (b->making == BATCH_CRONJOB) {
        simulate_create(me,
                        json_printf(arena,
                                    "{'kind':'CronJob','apiVersion':'batch/v1',"
                                    "'metadata':{'name':'cron-%d','namespace':'%s'},"
                                    "'spec':{'schedule':'* * * * *','jobTemplate':"
                                    "{'spec':{" POD_TEMPLATE "}}}}",
                                    number, ns, 1),
                        TAG_MAKE);
    } else {
        // It has not been looked after for a while: the last time that it missed is due.
        char time[TIME_TEXT_MAX];
        rfc3339_print((actor_wall_ms(me) - MISSED_MS) / 1000, 0, 0, time);
        api_patch(me, kind_find("batch", "v1", "CronJob"), ns,
                  arena_printf(arena, "cron-%d", number), "status", API__PATCH__TYPE__MERGE,
                  json_printf(arena, "{'status':{'lastScheduleTime':'%s'}}", time), 0, TAG_MAKE);
    }
}

static void made(simulate_batch_t *b) {
    b->book->operations++;
    b->making = b->making == BATCH_CRONJOB ? BATCH_REWIND : BATCH_IDLE;
}

static int64_t unfinished(const simulate_batch_t *b) {
    records_t all = informer_all(b->all_jobs);
    int64_t count = 0;
    for (size_t i = 0; i < all.len; i++)
        count += !job_is_finished(RECORD_AS(Batch__Job, all.at[i]));
    return count;
}

static void turn(actor_t *me) {
    simulate_batch_t *b = self_of(me);
    actor_timer(me, TAG_TURN, TURN_MS);
    if (b->is_asked) return;
    if (b->making == BATCH_IDLE && !b->book->quiet && unfinished(b) < b->jobs) {
        b->number++;
        b->making = b->number % CRONJOB_EVERY ? BATCH_JOB : BATCH_CRONJOB;
    }
    if (b->making != BATCH_IDLE) make(me);
}

// ---- the promises -------------------------------------------------------------------------------
static simulate_batch_tally_t *tally_of(simulate_batch_t *b, const char *uid) {
    simulate_batch_tally_t *tally = map_get(&b->tallies, uid);
    if (tally) return tally;
    tally = NEW(simulate_batch_tally_t);
    map_put(&b->tallies, uid, tally);
    return tally;
}

// A pod that ends while it has its finalizer must be counted. One that is being deleted counts as
// failed, or as succeeded, by what the controller saw first.
static void on_pod(void *arg, const record_t *was, const record_t *is) {
    simulate_batch_t *b = arg;
    const Meta__OwnerReference *owner = object_controller(is ? is->object : was->object);
    if (!owner) return;
    simulate_batch_tally_t *tally = tally_of(b, or_empty(owner->uid));
    bool had_ended = was && pod_has_ended(RECORD_AS(Core__Pod, was));
    bool has_ended = is && pod_has_ended(RECORD_AS(Core__Pod, is));
    if (!is) tally->is_unsure |= !had_ended && informer_is_listing(b->pods);
    if (!has_ended || had_ended) return;
    const Core__Pod *pod = RECORD_AS(Core__Pod, is);
    // A pod that is first seen as failed and counted may have been counted as a success before.
    tally->is_unsure |= !was && !job_pod_is_tracked(pod);
    if (!pod->status || !streq(pod->status->phase, "Succeeded")) return;
    tally->is_unsure |=
        !was || informer_is_listing(b->pods) || object_meta_read(is->object)->deletiontimestamp;
    tally->succeeded += job_pod_is_tracked(pod);
}

static void judge_complete(void *arg, const suspicion_t *s) {
    simulate_batch_t *b = arg;
    const simulate_batch_tally_t *tally = tally_of(b, s->uid);
    b->book->operations++;
    if (!tally->is_unsure && tally->succeeded != s->count)
        say(b, "%s counted %lld completions, and %lld of its pods succeeded", s->name,
            (long long)s->count, (long long)tally->succeeded);
}

static void check_start(simulate_batch_t *b, const record_t *job) {
    const Meta__OwnerReference *owner = object_controller(job->object);
    const char *time = object_annotation(job->object, ANNOTATION_TIME);
    if (!owner || !time) return;
    char *start = str_printf("%s %s", or_empty(owner->uid), time);
    const char *known = map_get(&b->starts, start);
    if (!known)
        map_put(&b->starts, start, str_dup(job->uid));
    else if (!streq(known, job->uid))
        say(b, "%s started twice for %s", owner->name, time);
    free(start);
}

static void on_job(void *arg, const record_t *was, const record_t *is) {
    simulate_batch_t *b = arg;
    if (!is) return;
    const Batch__Job *job = RECORD_AS(Batch__Job, is);
    if (!was) check_start(b, is);
    if (job_has_condition(job, "Complete") &&
        !(was && job_has_condition(RECORD_AS(Batch__Job, was), "Complete")))
        suspicions_add(&b->complete, is->uid, is->name, is->revision, job->status->succeeded);
}

// Pods that fail are replaced after ten seconds and more: that is not waited for.
const char *simulate_batch_missing(const simulate_batch_t *b) {
    if (!b->all_jobs) return NULL;
    if (b->making != BATCH_IDLE) return "a job is not made";
    records_t all = informer_all(b->all_jobs);
    for (size_t i = 0; i < all.len; i++) {
        const Batch__Job *job = RECORD_AS(Batch__Job, all.at[i]);
        const Batch__JobStatus *s = job->status;
        bool fails = s && (s->failed ||
                           (s->uncountedterminatedpods && s->uncountedterminatedpods->n_failed));
        if (!fails && !job_is_finished(job)) return "a job is not complete";
    }
    return NULL;
}

// ---- rows ---------------------------------------------------------------------------------------
static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    self_of(me)->is_asked = false;
    made(self_of(me));
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    simulate_batch_t *b = self_of(me);
    if (informers_handle(&b->informers, me, msg, body)) return;
    b->is_asked = false;
    if (api_failure(actor_arena(me), body).err == ERR_EXISTS) made(b); // by an earlier try
}

static void on_stream(actor_t *me, const message_t *msg, const void *body) {
    (void)informers_handle(&self_of(me)->informers, me, msg, body);
}

static void on_timer(actor_t *me, uint64_t tag) {
    if (!informers_timer(&self_of(me)->informers, me, tag)) turn(me);
}

static void settle(actor_t *me) {
    simulate_batch_t *b = self_of(me);
    suspicions_judge(&b->complete, b->pods, judge_complete, b);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    simulate_batch_t *b = *(simulate_batch_t **)actor_state(me) = (simulate_batch_t *)args;
    *b = (simulate_batch_t){.book = b->book, .jobs = b->jobs, .number = b->number};
    informer_spec_t jobs = {.kind = kind_find("batch", "v1", "Job"), .tag = TAG_JOBS};
    informer_spec_t pods = {.kind = &pod_kind, .tag = TAG_PODS, .label_selector = "job-name"};
    b->all_jobs = informers_add(&b->informers, &jobs);
    b->pods = informers_add(&b->informers, &pods);
    informer_subscribe(b->all_jobs, on_job, b);
    informer_subscribe(b->pods, on_pod, b);
    informers_start(&b->informers, me);
    actor_timer(me, TAG_TURN, TURN_MS);
    return ERR_OK;
}

static void free_all(map_t *m) {
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(m, &at, &key, &value)) free(value);
    map_done(m);
}

static void stop(actor_t *me) {
    simulate_batch_t *b = self_of(me);
    informers_done(&b->informers);
    suspicions_done(&b->complete);
    free_all(&b->tallies);
    free_all(&b->starts);
}

static const handler_t rows[] = {{&api__reply__descriptor, on_reply},
                                 {&actor__failure__descriptor, on_failure},
                                 {&api__watch_events__descriptor, on_stream},
                                 {&actor__stream_end__descriptor, on_stream},
                                 {0}};
const actor_def_t simulate_batch_actor = {.role = "cli",
                                          .state_size = sizeof(simulate_batch_t *),
                                          .start = start,
                                          .handlers = rows,
                                          .settle = settle,
                                          .on_timer = on_timer,
                                          .stop = stop};
