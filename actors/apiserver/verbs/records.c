// records - events told by one actor, made together.
//
// Most writes of a cluster that starts pods are events. Each is decided like a creation of its own;
// what is allowed goes to the store as one transaction, so that a node's news of a moment costs one
// question, one log entry and one answer. What is refused is counted: events are hints.
// If a webhook must be asked about one of them, each becomes a request of its own.
#include "actors/apiserver/verbs/verbs.h"
#include "actors/apiserver/write/stages.h"

enum { RECORD_ATTEMPTS_MAX = 4 };

// A transaction of several; the namespace that all of them expect is compared once.
static void merge(Store__TxnRequest *all, const Store__TxnRequest *one) {
    for (size_t i = 0; i < one->n_compares; i++) {
        Store__Compare *compare = one->compares[i];
        bool is_known = false;
        for (size_t k = 0; k < all->n_compares && compare->target == STORE__COMPARE__TARGET__MOD;
             k++)
            is_known |= all->compares[k]->target == compare->target &&
                        bytes_eq((bytes_t){all->compares[k]->key.data, all->compares[k]->key.len},
                                 (bytes_t){compare->key.data, compare->key.len});
        if (!is_known) all->compares[all->n_compares++] = compare;
    }
    for (size_t i = 0; i < one->n_then; i++) all->then[all->n_then++] = one->then[i];
}

// False: refused, or something must be asked first (ret->kind).
static bool decide_one(actor_t *me, job_t *job, const identity_t *who, size_t at,
                       const Api__Create *create, decision_t *ret) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    request_t r;
    if (request_read(arena, s->scheme, &s->rights, who, &create->base, &r) || r.dry_run || *r.sub ||
        !streq(r.stored->plural, "events"))
        return false;
    r.seed = job->seed + at;
    if (request_name(arena, &r)) return false;
    present_t present = request_present(me, &r);
    world_t world = request_world(me, &r);
    *ret = request_decide_within_budget(arena, &r, &present, &world);
    return ret->kind == DECISION_WRITE;
}

static bool wants_lease(const decision_t *d) {
    return d->kind == DECISION_CALL && streq(d->calls->name, CALL_EVENT_LEASE);
}

static bool needs_own_request(const decision_t *d) {
    return d->kind == DECISION_RENAME ||
           (d->kind == DECISION_CALL && has_prefix(d->calls->name, CALL_WEBHOOK));
}

typedef struct {
    uint32_t refused; // events that are not made
    bool is_split;    // into requests
    size_t writing;   // how many of those are being written
} record_work_t;

static void destroy(actor_t *me, job_t *job) { free(job->work); }

static void answer(actor_t *me, job_t *job) {
    const record_work_t *work = job->work;
    actor_count(me, "apiserver_events_refused_total", work->refused);
    Api__Recorded reply = API__RECORDED__INIT;
    reply.refused = work->refused;
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

static void on_told(actor_t *me, uint64_t id, err_t err, const char *why, int64_t revision) {
    server_t *s = actor_state(me);
    job_t *job = job_of(s, id);
    if (!job) return; // it was given up meanwhile
    record_work_t *work = job->work;
    work->refused += err != ERR_OK;
    if (--work->writing == 0) job_set_runnable(s, job);
}

static void split(actor_t *me, job_t *job, const Api__Record *record, const decision_t *decisions) {
    record_work_t *work = job->work;
    *work = (record_work_t){.is_split = true, .writing = record->n_events};
    job->state = JOB_WAITS_OTHERS;
    for (size_t i = 0; i < record->n_events; i++) {
        if (decisions[i].kind != DECISION_WRITE && !needs_own_request(&decisions[i])) {
            on_told(me, job->id, ERR_FORBIDDEN, NULL, 0);
            continue;
        }
        Api__Create create = *record->events[i];
        create.as = record->as;
        request_start_part(me, job, &create.base, &request_job, on_told);
    }
}

static void run(actor_t *me, job_t *job) {
    if (!job->work) job->work = NEW(record_work_t);
    record_work_t *work = job->work;
    if (work->is_split) {
        if (!work->writing) answer(me, job);
        return;
    }
    arena_t *arena = actor_arena(me);
    const Api__Record *record = job_body(me, job);
    identity_t who;
    const Meta__Status *status = job_authenticate(me, job, &record->base, &who);
    if (status) {
        job_fail_status(me, job, status);
        return;
    }
    if (who.is_elected && !job->epoch) {
        job_refuse_deposed(me, job, "a leader-elected role writes with its epoch only");
        return;
    }
    Store__TxnRequest *txn = MSG_NEW(arena, Store__TxnRequest, store__txn_request__descriptor);
    txn->compares = ARENA_ARRAY(arena, Store__Compare *, 2 * record->n_events);
    txn->then = ARENA_ARRAY(arena, Store__Op *, record->n_events);
    decision_t *decisions = ARENA_ARRAY(arena, decision_t, record->n_events);
    work->refused = 0;
    bool asks_webhook = false;
    const call_t *lease = NULL;
    for (size_t i = 0; i < record->n_events && !lease; i++) {
        if (decide_one(me, job, &who, i, record->events[i], &decisions[i]))
            merge(txn, decisions[i].txn);
        else if (wants_lease(&decisions[i]))
            lease = decisions[i].calls;
        else if (needs_own_request(&decisions[i]))
            asks_webhook = true;
        else
            work->refused++;
    }
    if (lease) // one answer serves all of them
        event_lease_ask(me, job, lease);
    else if (asks_webhook)
        split(me, job, record, decisions);
    else if (txn->n_then)
        job_send(me, job, &who, txn);
    for (size_t i = 0; i < record->n_events; i++) blob_unref(&decisions[i].value);
    if (!lease && !asks_webhook && !txn->n_then) answer(me, job);
}

// Lost: a namespace has changed, or an answer was lost and the events stand.
static void on_txn(actor_t *me, job_t *job, const Store__TxnReply *reply) {
    if (reply->succeeded) {
        answer(me, job);
        return;
    }
    if (++job->attempt >= RECORD_ATTEMPTS_MAX)
        job_fail(me, job, ERR_CONFLICT, "the events' namespace goes on changing");
    else
        job_wait_cache(me, job, reply->revision);
}

const job_type_t record_job = {.run = run, .destroy = destroy, .on_txn = on_txn};

void record_open(actor_t *me, const message_t *msg, const void *body) {
    const Api__Record *record = body;
    if (record->n_events == 0 || record->n_events > API_RECORD_MAX) {
        actor_fail(me, msg, ERR_TOO_LARGE, "too many events at once, or none");
        return;
    }
    job_t *job = job_from_message(me, msg, &record->base, &record_job);
    if (!job) return;
    job->weight = record->n_events;
    job_start(me, job);
}
