#include "actors/apiserver/server/jobs.h"
#include "actors/apiserver/server/commands.h"
#include "actors/apiserver/server/server.h"
#include "runtime/base/budget.h"
#include "runtime/net/shares.h"
#include "runtime/net/user_pauses.h"

// The id of a transaction is that of its job, which is never 0.
enum { ASK_REVISION };
enum { TIMER_SWEEP, TIMER_READ_RETRY };

// ---- life ---------------------------------------------------------------------------------------
static job_t *job_new(actor_t *me, const job_type_t *type, const ProtobufCMessageDescriptor *body) {
    server_t *s = actor_state(me);
    job_t *job = NEW(job_t);
    job->id = ++s->last_job;
    job->type = type;
    job->body_type = body;
    job->seed = rng_next(actor_rng(me));
    job->deadline_ms = actor_now_ms(me) + JOB_TIMEOUT_MS;
    imap_put(&s->jobs, job->id, job);
    if (!s->sweep_is_set) actor_timer(me, module_tag(MODULE_JOBS, TIMER_SWEEP), 250);
    s->sweep_is_set = true;
    actor_gauge(me, "apiserver_jobs", (int64_t)imap_len(&s->jobs));
    return job;
}

static void job_destroy(actor_t *me, job_t **job) {
    job_t *one = x_steal(job);
    if (one->type->destroy) one->type->destroy(me, one);
    caller_drop(&one->caller);
    free(one->from);
    free(one->principal);
    blob_unref(&one->body);
    scheme_unref(&one->scheme);
    webhook_calls_destroy(&one->webhooks);
    free(one);
}

// Short deadlines keep most of their time.
static int64_t answer_by(actor_t *me, int64_t deadline_ms) {
    int64_t tenth = (deadline_ms - actor_now_ms(me)) / 10;
    return deadline_ms - (tenth > ANSWER_AHEAD_MS ? ANSWER_AHEAD_MS : tenth > 0 ? tenth : 0);
}

job_t *job_from_message(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                        const job_type_t *type) {
    server_t *s = actor_state(me);
    if ((int64_t)imap_len(&s->jobs) >= s->args.jobs_max) {
        actor_count(me, "apiserver_refused_total", 1);
        actor_fail(me, msg, ERR_OVERLOADED, "too many requests in flight");
        return NULL;
    }
    actor_count(me, "apiserver_requests_total", 1);
    job_t *job = job_new(me, type, body->descriptor);
    bool is_stream = msg->stream_window > 0;
    if (!is_stream) job->caller = actor_keep_caller(me, msg);
    if (!is_stream && msg->deadline_ms) job->deadline_ms = answer_by(me, msg->deadline_ms);
    job->from = str_dup(msg->from);
    job->principal = str_dup(msg->principal);
    job->epoch = msg->epoch;
    job->trace_id = msg->trace_id;
    job->body = blob_ref(msg->body);
    commands_begin(me, msg, body, job);
    return job;
}

job_t *job_own(actor_t *me, const char *from, const ProtobufCMessage *body, const job_type_t *type,
               job_told_fn told, uint64_t told_arg) {
    job_t *job = job_new(me, type, body->descriptor);
    job->from = str_dup(from);
    job->body = msg_blob(body);
    job->told = told;
    job->told_arg = told_arg;
    return job;
}

job_t *job_of(server_t *s, uint64_t id) { return imap_get(&s->jobs, id); }

void job_end(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    commands_end(me, job, NULL);
    imap_remove(&s->jobs, job->id);
    job_destroy(me, &job);
}

void job_become(actor_t *me, job_t *job, const job_type_t *type) {
    if (job->type->destroy) job->type->destroy(me, job);
    job->work = NULL;
    job->type = type;
    type->run(me, job);
}

static void jobs_stop(actor_t *me) {
    server_t *s = actor_state(me);
    size_t at = 0;
    void *value;
    gates_done(&s->gates); // none goes on when another ends
    while (imap_next(&s->jobs, &at, NULL, &value)) {
        job_t *job = value;
        job_destroy(me, &job);
    }
    imap_done(&s->jobs);
    user_pauses_done(module_state(me, MODULE_JOBS));
    vec_done(&s->runnable);
    vec_done(&s->wait_revision);
    vec_done(&s->reading);
    vec_done(&s->wait_cache);
}

const Meta__Status *job_authenticate(actor_t *me, const job_t *job, const ProtobufCMessage *body,
                                     identity_t *ret) {
    const server_t *s = actor_state(me);
    return request_authenticate(actor_arena(me), &s->rights, job->from, job->principal, body, ret);
}

const scheme_t *job_scheme(actor_t *me, job_t *job) {
    const server_t *s = actor_state(me);
    const scheme_t *now = scheme_ref(s->scheme);
    scheme_unref(&job->scheme);
    job->scheme = now;
    return now;
}

// Scanned when it came; every round unpacks it again, since an arena lives for a round.
void *job_body(actor_t *me, const job_t *job) {
    void *body = msg_unpack_own(actor_arena(me), job->body_type, blob_bytes(job->body));
    assert(body);
    return body;
}

// ---- refusals -----------------------------------------------------------------------------------
static void job_fail_with(actor_t *me, job_t *job, err_t err, const Meta__Status *refusal,
                          const warnings_t *warnings) {
    const char *why = or_empty(refusal->message);
    bytes_t status = msg_pack(actor_arena(me), &refusal->base);
    commands_end(me, job, refusal);
    if (job->caller)
        caller_fail_status(me, &job->caller, err, why, status, warnings->at, warnings->len);
    else if (job->told)
        job->told(me, job->told_arg, err, why, 0);
    else if (job->stream)
        actor_stream_end_status(me, job->stream, err, why, status);
    job_end(me, job);
}

void job_fail_warned(actor_t *me, job_t *job, const Meta__Status *status,
                     const warnings_t *warnings) {
    err_t err = status_err(status);
    job_fail_with(me, job, err ? err : ERR_INTERNAL, status, warnings);
}

void job_fail_status(actor_t *me, job_t *job, const Meta__Status *status) {
    job_fail_warned(me, job, status, &(warnings_t){0});
}

void job_fail(actor_t *me, job_t *job, err_t err, const char *why) {
    job_fail_with(me, job, err, status_from_err(actor_arena(me), err, why), &(warnings_t){0});
}

// A write of a leader that leads no more: refused, and counted by role.
void job_refuse_deposed(actor_t *me, job_t *job, const char *why) {
    identity_t who = rights_identify(actor_arena(me), job->from, job->principal);
    actor_count(
        me, arena_printf(actor_arena(me), "apiserver_deposed_refused_total{role=\"%s\"}", who.role),
        1);
    job_fail(me, job, ERR_DEPOSED, why);
}

// ---- waiting ------------------------------------------------------------------------------------
void job_set_runnable(server_t *s, job_t *job) {
    job->state = JOB_RUNNABLE;
    vec_push(&s->runnable, job->id);
}

void jobs_ask_progress(actor_t *me) {
    server_t *s = actor_state(me);
    if (!s->feed.stream || s->feed.progress_asked) return;
    Store__WatchProgress progress = STORE__WATCH_PROGRESS__INIT;
    s->feed.progress_asked = actor_push(me, s->feed.stream, &progress.base);
}

void job_wait_cache(actor_t *me, job_t *job, int64_t revision) {
    server_t *s = actor_state(me);
    job->need_revision = revision;
    if (s->cache.revision >= revision) {
        job_set_runnable(s, job);
        return;
    }
    job->state = JOB_WAITS_CACHE;
    job->cache_wait_until_ms = actor_now_ms(me) + CACHE_WAIT_MAX_MS;
    vec_push(&s->wait_cache, job->id);
    jobs_ask_progress(me);
}

void job_start(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    if (!s->feed.is_ready) {
        job->state = JOB_WAITS_READY;
    } else if (job->wants_revision) {
        job->state = JOB_WAITS_REVISION;
        vec_push(&s->wait_revision, job->id);
    } else {
        job_wait_cache(me, job, job->need_revision);
    }
}

void jobs_on_ready(actor_t *me) {
    server_t *s = actor_state(me);
    id_list_t ids = {0};
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&s->jobs, &at, &id, &value))
        if (((job_t *)value)->state == JOB_WAITS_READY) vec_push(&ids, id);
    for (size_t i = 0; i < ids.len; i++) job_start(me, job_of(s, ids.at[i]));
    vec_done(&ids);
}

void jobs_on_cache(actor_t *me) {
    server_t *s = actor_state(me);
    size_t kept = 0;
    for (size_t i = 0; i < s->wait_cache.len; i++) {
        job_t *job = job_of(s, s->wait_cache.at[i]);
        if (!job || job->state != JOB_WAITS_CACHE) continue;
        if (s->cache.revision >= job->need_revision)
            job_set_runnable(s, job);
        else
            s->wait_cache.at[kept++] = job->id;
    }
    s->wait_cache.len = kept;
    if (kept) jobs_ask_progress(me);
}

// ---- the store's revision -----------------------------------------------------------------------
static void jobs_read_revision(actor_t *me) {
    server_t *s = actor_state(me);
    if (s->is_reading || s->wait_revision.len == 0) return;
    id_list_t batch = s->reading;
    s->reading = s->wait_revision;
    s->wait_revision = batch;
    vec_reset(&s->wait_revision);
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    range.key = (ProtobufCBinaryData){sizeof KEYS_NOTHING - 1, (uint8_t *)KEYS_NOTHING};
    range.keys_only = true;
    actor_ask(me, "store", &range.base, STORE_TIMEOUT_MS, module_tag(MODULE_JOBS, ASK_REVISION));
    s->is_reading = true;
}

static void jobs_on_revision(actor_t *me, const message_t *msg, const void *body) {
    if (tag_id(msg->tag) != ASK_REVISION) return;
    int64_t revision = ((const Store__RangeReply *)body)->revision;
    server_t *s = actor_state(me);
    refusal_over(me);
    s->is_reading = false;
    for (size_t i = 0; i < s->reading.len; i++) {
        job_t *job = job_of(s, s->reading.at[i]);
        if (!job || job->state != JOB_WAITS_REVISION) continue;
        if (job->need_revision < revision) job->need_revision = revision;
        if (job->type->needs_no_cache)
            job_set_runnable(s, job);
        else
            job_wait_cache(me, job, job->need_revision);
    }
    vec_reset(&s->reading);
}

static void jobs_on_read_failed(actor_t *me) {
    server_t *s = actor_state(me);
    for (size_t i = 0; i < s->reading.len; i++) vec_push(&s->wait_revision, s->reading.at[i]);
    vec_reset(&s->reading);
    actor_timer(me, module_tag(MODULE_JOBS, TIMER_READ_RETRY),
                RETRY_MS); // is_reading stays until then
}

void job_retry(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    job->state = JOB_WAITS_RETRY;
    job->retry_at_ms = actor_now_ms(me) + RETRY_MS;
    if (!s->retry_is_set)
        actor_timer(me, module_tag(MODULE_JOBS, TIMER_SWEEP),
                    RETRY_MS); // sooner than the next sweep
    s->retry_is_set = true;
}

bool job_wait_pause(actor_t *me, job_t *job, const identity_t *who) {
    int64_t left_ms = user_pauses_left_ms(module_state(me, MODULE_JOBS), or_empty(who->user),
                                          actor_boottime_ms(me));
    if (!left_ms) return false;
    job_retry(me, job);
    job->retry_at_ms = actor_now_ms(me) + left_ms;
    return true;
}

void job_charge(actor_t *me, const identity_t *who, int64_t took_ms) {
    if (took_ms < USER_PAUSE_MIN_MS || !who->is_client) return;
    for (size_t i = 0; i < who->groups_len; i++)
        if (shares_rank_of_group(who->groups[i]) != SHARES_USER) return;
    user_pauses_add(module_state(me, MODULE_JOBS), or_empty(who->user), took_ms,
                    actor_boottime_ms(me));
}

// ---- deadlines ----------------------------------------------------------------------------------
static bool is_waiting(const job_t *job) {
    return job->state != JOB_WAITS_STORE && job->state != JOB_RUNNABLE;
}

static void fail_late(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    if (job->state != JOB_WAITS_CACHE || job->is_unknown) {
        const char *text = "request did not complete within the allotted timeout";
        if (*refusal_text(me))
            text = arena_printf(arena, "%s; the store refuses: %s", text, refusal_text(me));
        job_fail(me, job, ERR_TIMEOUT, text);
        return;
    }
    const char *text = arena_printf(arena, "Too large resource version: %lld, current: %lld",
                                    (long long)job->need_revision, (long long)s->cache.revision);
    Meta__Status *status = status_from_err(arena, ERR_FUTURE_REVISION, text);
    Meta__StatusCause *cause = MSG_NEW(arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->reason = "ResourceVersionTooLarge";
    cause->message = "Too large resource version";
    status->details->causes = ARENA_ARRAY(arena, Meta__StatusCause *, 1);
    status->details->causes[status->details->n_causes++] = cause;
    job_fail_status(me, job, status);
}

// While the store does not answer, one asks for all that wait: the one that has waited longest.
static void keep_first(server_t *s, id_list_t *ids) {
    uint64_t first = ids->at[0];
    for (size_t i = 1; i < ids->len; i++) {
        int64_t at_ms = job_of(s, ids->at[i])->retry_at_ms,
                first_ms = job_of(s, first)->retry_at_ms;
        if (at_ms < first_ms || (at_ms == first_ms && ids->at[i] < first)) first = ids->at[i];
    }
    ids->at[0] = first;
    ids->len = 1;
}

static void jobs_sweep(actor_t *me) {
    server_t *s = actor_state(me);
    int64_t now_ms = actor_now_ms(me);
    id_list_t late = {0}, again = {0};
    bool is_cache_behind = false;
    s->retry_is_set = false;
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&s->jobs, &at, &id, &value)) {
        const job_t *job = value;
        if (!is_waiting(job)) continue;
        bool waits_too_long = job->state == JOB_WAITS_CACHE && now_ms >= job->cache_wait_until_ms;
        if (now_ms >= job->deadline_ms || waits_too_long)
            vec_push(&late, id);
        else if (job->state == JOB_WAITS_RETRY && now_ms >= job->retry_at_ms)
            vec_push(&again, id);
        s->retry_is_set |= job->state == JOB_WAITS_RETRY && now_ms < job->retry_at_ms;
        int64_t waited_ms = now_ms - (job->cache_wait_until_ms - CACHE_WAIT_MAX_MS);
        is_cache_behind |= job->state == JOB_WAITS_CACHE && waited_ms >= PROGRESS_AGAIN_MS;
    }
    if (is_cache_behind) { // the request or its answer may be lost; the next message shows the gap
        s->feed.progress_asked = false;
        jobs_ask_progress(me);
    }
    if (s->store_is_away && again.len > 1) {
        keep_first(s, &again);
        s->retry_is_set = true;
    }
    for (size_t i = 0; i < late.len; i++)
        if (job_of(s, late.at[i])) fail_late(me, job_of(s, late.at[i]));
    for (size_t i = 0; i < again.len; i++)
        if (job_of(s, again.at[i])) job_set_runnable(s, job_of(s, again.at[i]));
    vec_done(&late);
    vec_done(&again);
    s->sweep_is_set = imap_len(&s->jobs) > 0;
    if (s->sweep_is_set)
        actor_timer(me, module_tag(MODULE_JOBS, TIMER_SWEEP), s->retry_is_set ? RETRY_MS : 100);
}

// ---- transactions -------------------------------------------------------------------------------
static int64_t store_timeout_ms(actor_t *me, const job_t *job) {
    int64_t left = job->deadline_ms - actor_now_ms(me);
    return left < 1 ? 1 : left > STORE_TIMEOUT_MS ? STORE_TIMEOUT_MS : left;
}

void job_send(actor_t *me, job_t *job, const identity_t *who, Store__TxnRequest *txn) {
    job->only_reads = !txn->n_compares; // a write always compares
    if (who->is_elected) {
        const char *key = keys_epoch(actor_arena(me), who->role);
        txn->epoch_key = (ProtobufCBinaryData){strlen(key), (uint8_t *)key};
        txn->epoch = job->epoch;
    }
    encryption_encrypt(me, txn);
    job->state = JOB_WAITS_STORE;
    actor_set_trace(me, job->trace_id);
    actor_ask(me, "store", &txn->base, store_timeout_ms(me, job), module_tag(MODULE_JOBS, job->id));
}

static void jobs_on_txn(actor_t *me, const message_t *msg, const void *body) {
    server_t *s = actor_state(me);
    job_t *job = job_of(s, tag_id(msg->tag));
    s->store_is_away = false;
    refusal_over(me);
    if (!job || job->state != JOB_WAITS_STORE) return;
    actor_set_trace(me, job->trace_id);
    job->type->on_txn(me, job, body);
}

// Refused without being carried out: certain. All else may have happened.
static bool is_certain(err_t err) {
    return err == ERR_NOT_LEADER || err == ERR_OVERLOADED || err == ERR_DISK_FULL;
}

static void jobs_on_txn_failed(actor_t *me, uint64_t id, err_t err, const char *why) {
    server_t *s = actor_state(me);
    job_t *job = job_of(s, id);
    if (!job || job->state != JOB_WAITS_STORE) return;
    if (err == ERR_DEPOSED) {
        job_refuse_deposed(me, job, why);
        return;
    }
    if (err == ERR_DISK_FULL && job->has_copy && !job->lacks_room) {
        job->lacks_room = true;
        job_set_runnable(s, job);
        return;
    }
    if (!err_is_retryable(err) || err == ERR_DISK_FULL) {
        job_fail(me, job, err, why);
        return;
    }
    if (!job->only_reads && !is_certain(err)) {
        job->is_unknown = true;
        if (job->type->on_txn_lost) job->type->on_txn_lost(job);
    }
    s->store_is_away = true;
    if (actor_now_ms(me) + RETRY_MS >= job->deadline_ms) {
        job_fail(me, job, err, why);
        return;
    }
    job_retry(me, job);
}

static void jobs_run(actor_t *me) {
    server_t *s = actor_state(me);
    if (!s->feed.is_ready) return;
    // A job that is queued again goes to the end of the queue, and waits for the next round.
    size_t due = s->runnable.len, count = 0, arena_bytes = actor_arena(me)->used;
    int64_t steps = budget_left.steps;
    for (size_t spent = 0; count < due && spent < SLICE_REQUESTS;) {
        job_t *job = job_of(s, s->runnable.at[count++]);
        spent += job && job->weight ? job->weight : 1;
        if (job && job->state == JOB_RUNNABLE) job->type->run(me, job);
        if (actor_arena(me)->used - arena_bytes > ROUND_MAX_BYTES ||
            steps - budget_left.steps > SLICE_STEPS)
            break;
    }
    vec_remove_first(&s->runnable, count);
    if (s->runnable.len > 0) actor_settle_again(me);
}

// ---- the module ---------------------------------------------------------------------------------
static void settle(actor_t *me) {
    jobs_run(me);
    jobs_read_revision(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    server_t *s = actor_state(me);
    if (id == TIMER_SWEEP)
        jobs_sweep(me);
    else
        s->is_reading = false; // settle reads again
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    uint64_t id = tag_id(msg->tag);
    refusal_learn(me, failure, id == ASK_REVISION);
    if (id == ASK_REVISION)
        jobs_on_read_failed(me);
    else
        jobs_on_txn_failed(me, id, failure->err, failure->why);
}

const module_t jobs_module = {.state_size = sizeof(user_pauses_t),
                              .stop = jobs_stop,
                              .settle = settle,
                              .on_timer = on_timer,
                              .on_failure = on_failure,
                              .replies = {{&store__txn_reply__descriptor, jobs_on_txn},
                                          {&store__range_reply__descriptor, jobs_on_revision}}};
