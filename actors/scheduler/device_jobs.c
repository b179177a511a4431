#include "actors/scheduler/device_jobs.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/backoff.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"

enum { RETRY_MS = 50, UNSURE_RETRY_MS = 500 };
static const backoff_t retry_backoff = {.first_ms = SCHED_BACKOFF_FIRST_MS,
                                        .max_ms = SCHED_BACKOFF_MAX_MS};

// ---- planned allocations ------------------------------------------------------------------------
typedef struct {
    const device_job_t *job;
    const Resource__AllocationResult *allocation; // in the job's arena
} planned_claim_t;

static const char *key_of(device_gate_t *g, const Resource__ResourceClaim *claim) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    return arena_printf(actor_arena(g->me), "%s/%s", meta->namespace_, meta->name);
}

const Resource__AllocationResult *device_planned(const device_gate_t *g, const char *claim_key) {
    const planned_claim_t *planned = map_get(&g->planned, claim_key);
    return planned ? planned->allocation : NULL;
}

void device_unplan(device_gate_t *g, const char *claim_key) {
    planned_claim_t *planned = map_remove(&g->planned, claim_key);
    if (planned) device_use_add(&g->use, planned->allocation, -1);
    free(planned);
}

static void end_attempt(device_gate_t *g, device_job_t *job) {
    for (size_t i = 0; i < job->claims_len; i++) {
        const char *key = key_of(g, job->claims[i]);
        const planned_claim_t *planned = map_get(&g->planned, key);
        if (!planned || planned->job != job) continue;
        device_unplan(g, key);
        sched_devices_changed(g->core);
    }
    arena_done(&job->arena);
    job->arena = (arena_t){0};
    job->claims_len = 0;
    job->node = NULL;
    job->why = NULL;
    job->extended = NULL;
    job->is_noted = job->is_waiting = false;
}

// ---- states -------------------------------------------------------------------------------------
device_job_t *device_job_of(device_gate_t *g, const record_t *pod) {
    device_job_t *job = map_get(&g->jobs, pod->key);
    if (job && streq(job->uid, pod->uid)) return job;
    device_gate_forget(g, pod->key);
    job = NEW(device_job_t);
    job->key = str_dup(pod->key);
    job->uid = str_dup(pod->uid);
    const Core__PodSpec *spec = RECORD_AS(Core__Pod, pod)->spec;
    for (size_t i = 0; i < spec->n_resourceclaims; i++)
        job->names_claims |= spec->resourceclaims[i]->resourceclaimname != NULL;
    map_put(&g->jobs, pod->key, job);
    return job;
}

static void job_free(device_job_t *job) {
    arena_done(&job->arena);
    free(job->key);
    free(job->uid);
    free(job);
}

static void enter(device_gate_t *g, device_job_t *job, device_job_state_t state) {
    if (job->state == JOB_IDLE) vec_push(&g->busy, job);
    job->state = state;
    g->has_work = true;
    actor_settle_again(g->me);
}

void device_gate_forget(device_gate_t *g, const char *key) {
    device_job_t *job = map_len(&g->jobs) ? map_remove(&g->jobs, key) : NULL;
    if (!job) return;
    job->is_gone = g->has_work = true;
    if (job->state == JOB_IDLE) job_free(job);
}

void device_job_reserve(device_gate_t *g, device_job_t *job, const Core__Node *node,
                        const device_placement_t *placement) {
    arena_t *arena = &job->arena;
    assert(job->state == JOB_IDLE);
    enter(g, job, JOB_RESERVING);
    job->node = msg_dup(arena, &node->base);
    if (placement->verdict) {
        job->why =
            arena_strdup(arena, placement->why ? placement->why : "the devices have changed");
        return;
    }
    job->extended = placement->extended ? msg_dup(arena, &placement->extended->base) : NULL;
    job->claims = ARENA_ARRAY(arena, const Resource__ResourceClaim *, placement->len + 1);
    for (size_t i = 0; i < placement->len; i++) {
        job->claims[job->claims_len++] = msg_dup(arena, &placement->claims[i]->base);
        if (!placement->allocations[i]) continue;
        planned_claim_t *planned = NEW(planned_claim_t);
        *planned = (planned_claim_t){job, msg_dup(arena, &placement->allocations[i]->base)};
        device_unplan(g, key_of(g, job->claims[i]));
        map_put(&g->planned, key_of(g, job->claims[i]), planned);
        device_use_add(&g->use, planned->allocation, 1);
    }
}

static const Resource__ResourceClaim *find_cached(void *arg, const char *ns, const char *name) {
    const record_t *r = informer_get(((device_gate_t *)arg)->claims, ns, name);
    return r ? RECORD_AS(Resource__ResourceClaim, r) : NULL;
}

bool device_job_release(device_gate_t *g, device_job_t *job) {
    const record_t *pod = informer_get_key(g->pods, job->key);
    if (job->state >= JOB_RELEASING) return true;
    if (job->state == JOB_IDLE &&
        (!pod ||
         device_release_next(actor_arena(g->me), RECORD_AS(Core__Pod, pod), find_cached, g).kind ==
             DEVICE_DONE))
        return false;
    enter(g, job, JOB_RELEASING);
    return true;
}

static void rest(device_gate_t *g, device_job_t *job) {
    job->failures++;
    job->state = JOB_RESTING;
    job->not_before_ms = actor_now_ms(g->me) + backoff_after_ms(retry_backoff, job->failures);
}

// ---- writes -------------------------------------------------------------------------------------
static uint64_t write_tag(const device_gate_t *g) { return g->first_tag + DEVICE_TAG_WRITE; }

static void send_write(device_gate_t *g, device_job_t *job, const device_write_t *w) {
    const kind_t *k = &resourceclaim_kind;
    const Meta__ObjectMeta *meta = object_meta_read(&w->claim->base);
    if (w->kind == DEVICE_CREATE)
        job->ask_id = api_create(g->me, k, &w->claim->base, write_tag(g));
    else if (w->kind == DEVICE_DELETE)
        job->ask_id = api_delete(g->me, k, meta->namespace_, meta->name,
                                 &(api_delete_options_t){.uid = meta->uid}, write_tag(g));
    else
        job->ask_id = api_update(g->me, k, w->kind == DEVICE_UPDATE ? NULL : "status",
                                 &w->claim->base, write_tag(g));
}

// Also removes what an earlier attempt on another node has written.
static bool note_extended(device_gate_t *g, device_job_t *job, const record_t *r) {
    if (job->is_noted || (!job->extended && !pod_extended_claim_name(RECORD_AS(Core__Pod, r))))
        return false;
    text_t value = {.arena = actor_arena(g->me)};
    if (job->extended) json_write_msg(&job->extended->base, &value);
    const char *json =
        json_printf(actor_arena(g->me),
                    "{'metadata':{'uid':'%s'},'status':{'extendedResourceClaimStatus':%s}}", r->uid,
                    job->extended ? text_str(&value) : "null");
    job->ask_id = api_patch(g->me, &pod_kind, r->namespace_, r->name, "status",
                            API__PATCH__TYPE__MERGE, json, 0, write_tag(g));
    return true;
}

static device_write_t next_of(device_gate_t *g, const device_job_t *job, const Core__Pod *pod) {
    arena_t *arena = actor_arena(g->me);
    if (job->why) return (device_write_t){DEVICE_FAIL, .why = job->why};
    device_claim_view_t *claims = ARENA_ARRAY(arena, device_claim_view_t, job->claims_len + 1);
    for (size_t i = 0; i < job->claims_len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(&job->claims[i]->base);
        const planned_claim_t *planned = map_get(&g->planned, key_of(g, job->claims[i]));
        claims[i] = (device_claim_view_t){find_cached(g, meta->namespace_, meta->name),
                                          job->claims[i], planned ? planned->allocation : NULL};
        if (planned && planned->job != job) return (device_write_t){DEVICE_WAIT};
    }
    return device_reserve_next(arena, pod, job->node, claims, job->claims_len,
                               actor_wall_ms(g->me));
}

// Returns when time alone changes the job; INT64_MAX: never.
static int64_t reserve(device_gate_t *g, device_job_t *job, const record_t *pod) {
    const char *node = object_meta_read(&job->node->base)->name;
    device_write_t w = next_of(g, job, RECORD_AS(Core__Pod, pod));
    if (w.kind == DEVICE_UPDATE_STATUS) job->sent = msg_dup(&job->arena, &w.claim->base);
    if (w.claim) send_write(g, job, &w);
    if (w.kind == DEVICE_FAIL) g->calls.fail(g->calls.arg, pod, w.why); // releases the job
    if (w.kind == DEVICE_DONE && !note_extended(g, job, pod)) {
        job->state = JOB_BOUND;
        g->calls.bind(g->calls.arg, pod, node);
    }
    if (w.kind != DEVICE_CONDITIONS) return INT64_MAX;
    if (!job->is_waiting) g->calls.waits(g->calls.arg, pod, node);
    job->is_waiting = true;
    return w.deadline_wall_ms == INT64_MAX
               ? INT64_MAX
               : actor_now_ms(g->me) + w.deadline_wall_ms - actor_wall_ms(g->me);
}

static void release(device_gate_t *g, device_job_t *job, const record_t *pod) {
    if (job->node) {
        end_attempt(g, job);
        g->has_work = true; // other jobs may wait for its planned allocations
    }
    device_write_t w =
        device_release_next(actor_arena(g->me), RECORD_AS(Core__Pod, pod), find_cached, g);
    if (w.claim) send_write(g, job, &w);
    if (w.kind == DEVICE_DONE) rest(g, job);
}

// A write that timed out may still be carried out, until the claim has another revision. Its
// devices stay planned for that long. Sending it again ends the doubt.
static bool is_unsure(device_gate_t *g, device_job_t *job) {
    if (!job->sent) return false;
    const record_t *cached = informer_get_key(g->claims, key_of(g, job->sent));
    if (!cached || cached->revision != object_revision(&job->sent->base)) job->sent = NULL;
    return job->sent != NULL;
}

static int64_t advance(device_gate_t *g, device_job_t *job) {
    if (job->ask_id) return INT64_MAX;
    if (job->not_before_ms > actor_now_ms(g->me)) return job->not_before_ms;
    const record_t *pod = job->is_gone ? NULL : informer_get_key(g->pods, job->key);
    if (is_unsure(g, job)) {
        send_write(g, job, &(device_write_t){DEVICE_UPDATE_STATUS, job->sent});
    } else if (!pod || job->state == JOB_RESTING) {
        g->has_work |= job->node != NULL;
        end_attempt(g, job);
        job->state = JOB_IDLE;
    } else if (job->state == JOB_RESERVING) {
        return reserve(g, job, pod);
    } else if (job->state == JOB_RELEASING) {
        release(g, job, pod);
    }
    return job->state == JOB_RESTING ? job->not_before_ms : INT64_MAX;
}

void device_jobs_settle(device_gate_t *g) {
    int64_t wake_ms = INT64_MAX;
    g->has_work = false;
    for (size_t i = 0; i < g->busy.len;) {
        device_job_t *job = g->busy.at[i];
        int64_t at_ms = advance(g, job);
        if (at_ms < wake_ms) wake_ms = at_ms;
        if (job->state != JOB_IDLE) {
            i++;
            continue;
        }
        vec_swap_remove(&g->busy, i);
        const record_t *pod = informer_get_key(g->pods, job->key);
        if (job->is_gone)
            job_free(job);
        else if (pod)
            g->calls.again(g->calls.arg, pod);
    }
    if (g->has_work) actor_settle_again(g->me);
    if (wake_ms < INT64_MAX)
        actor_timer(g->me, g->first_tag + DEVICE_TAG_WAKE, wake_ms - actor_now_ms(g->me));
}

// ---- outcomes -----------------------------------------------------------------------------------
static void on_written(device_gate_t *g, device_job_t *job, const Api__Reply *reply) {
    void *obj;
    job->sent = NULL;
    if (!api_reply_object(actor_arena(g->me), reply, &pod_kind, &obj))
        job->is_noted = true;
    else if (reply->outcome == API__OUTCOME__DELETED)
        job->not_before_ms = actor_now_ms(g->me) + RETRY_MS; // the watch reports it
    else if (!api_reply_object(actor_arena(g->me), reply, &resourceclaim_kind, &obj))
        informer_learn(g->claims, obj);
}

static void on_not_written(device_gate_t *g, device_job_t *job, const api_failure_t *failure) {
    bool is_stale =
        failure->err == ERR_CONFLICT || failure->err == ERR_EXISTS || failure->err == ERR_NOT_FOUND;
    if (failure->err == ERR_DEPOSED) {
        actor_exit(g->me, "deposed");
    } else if (is_stale || failure->is_unknown || err_is_retryable(failure->err)) {
        job->not_before_ms = actor_now_ms(g->me) + (is_stale ? RETRY_MS : UNSURE_RETRY_MS);
    } else {
        job->sent = NULL;
        if (job->state == JOB_RESERVING) job->why = arena_strdup(&job->arena, failure->why);
        if (job->state == JOB_RELEASING) rest(g, job);
    }
}

void device_jobs_outcome(device_gate_t *g, const message_t *msg, const ProtobufCMessage *body) {
    for (size_t i = 0; i < g->busy.len; i++) {
        device_job_t *job = g->busy.at[i];
        if (job->ask_id != msg->in_reply_to) continue;
        job->ask_id = 0;
        g->has_work = true;
        if (body->descriptor == &api__reply__descriptor) {
            on_written(g, job, (const Api__Reply *)body);
        } else {
            api_failure_t failure = api_failure(actor_arena(g->me), (const Actor__Failure *)body);
            on_not_written(g, job, &failure);
        }
        return;
    }
}

void device_jobs_done(device_gate_t *g) {
    size_t at = 0;
    void *value;
    for (size_t i = 0; i < g->busy.len; i++)
        if (g->busy.at[i]->is_gone) job_free(g->busy.at[i]);
    while (map_next(&g->jobs, &at, NULL, &value)) job_free(value);
    for (at = 0; map_next(&g->planned, &at, NULL, &value);) free(value);
    map_done(&g->jobs);
    map_done(&g->planned);
    vec_done(&g->busy);
}
