// jobs - requests under way: what each waits for, its deadline, its answer. Private to the API
// server.
//
//     job_new ──► WAITS_READY       the cache is not loaded yet
//                      │
//                      ▼
//                 WAITS_REVISION    consistent reads: how far is the store?
//                      │
//                      ▼
//                 WAITS_CACHE       the cache is behind that revision
//                      │
//                      ▼
//     job_end ◄── RUNNABLE ◄─────┐  type->run
//                      │         │
//                      ▼         │
//                 WAITS_STORE ───┤  its transaction; type->on_txn
//                 WAITS_RETRY ───┤  the store did not answer
//                 WAITS_OTHERS ──┘  a lease, other jobs, other processes
//
// A job's type says what it does, and what is freed with it. A job ends in one place, job_end,
// whether it was answered, refused, timed out or stopped with the server.
#pragma once
#include "actors/apiserver/auth/rights.h"
#include "actors/apiserver/server/webhook_calls.h"
#include "k8s/meta_v1.pb-c.h"
#include "runtime/actor/kit.h"
#include "runtime/api/scheme.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "troupe/store.pb-c.h"

typedef struct server server_t;
typedef struct job job_t;
typedef VEC(uint64_t) id_list_t;

typedef enum {
    JOB_WAITS_READY,
    JOB_WAITS_REVISION,
    JOB_WAITS_CACHE, // for need_revision
    JOB_WAITS_STORE,
    JOB_WAITS_RETRY, // until retry_at_ms
    JOB_WAITS_OTHERS,
    JOB_WAITS_DECISION, // until the end of the round (decisions.c)
    JOB_RUNNABLE,
} job_state_t;

typedef struct {
    void (*run)(actor_t *me, job_t *job); // what it waited for is there
    // Frees job->work, and takes back what was opened for the job and has not begun. NULL: nothing.
    void (*destroy)(actor_t *me, job_t *job);
    void (*on_txn)(actor_t *me, job_t *job, const Store__TxnReply *reply);
    // Its transaction may have been carried out, and may not: the job is run again. NULL: no
    // matter.
    void (*on_txn_lost)(job_t *job);
    bool needs_no_cache; // the store's revision is all it asks for
} job_type_t;

// Told the outcome of a job that this server gave itself. `revision`: of what was written.
typedef void (*job_told_fn)(actor_t *me, uint64_t arg, err_t err, const char *why,
                            int64_t revision);

// Collects the answers of the requests that a job has started as its parts.
typedef struct {
    warnings_t warnings;
    const Meta__Status *refusal; // the first one, in the arena of the warnings; NULL: none
} job_parts_t;

struct job {
    uint64_t id;
    const job_type_t *type;
    void *work; // of its type
    job_state_t state;
    // One of them gets the outcome.
    caller_t *caller;
    uint64_t stream; // of a job that opens one; 0 once that has begun and needs the job no more
    job_told_fn told;
    uint64_t told_arg;
    job_parts_t *parts; // in `work`; NULL: it collects none

    char *from, *principal;
    uint64_t epoch, trace_id;
    const scheme_t *scheme; // that its work refers to; one reference, NULL: none yet
    const ProtobufCMessageDescriptor *body_type;
    blob_t *body;
    webhook_calls_t *webhooks; // calls of admission and conversion webhooks; NULL: none
    uint64_t seed;
    unsigned attempt;
    size_t weight; // decisions that it takes to run it; 0: one
    int64_t deadline_ms, retry_at_ms;
    int64_t need_revision, cache_wait_until_ms;
    bool is_first;       // it writes one of the first objects, which the server needs to get ready
    bool wants_revision; // must see what the store holds when it came
    bool has_renewals;   // a read of Leases: it has waited for them (cluster/leases.h)
    bool only_reads;     // the transaction under way
    bool has_copy;       // the transaction under way keeps a deleted object (deleted.h)
    bool lacks_room;     // the store has refused such a one, because its disk is full
    bool is_unknown;     // a transaction may have been carried out, but its reply was lost
};

// ---- life ---------------------------------------------------------------------------------------
// NULL: too many; the message was failed.
job_t *job_from_message(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                        const job_type_t *type);
// Our own wish, or a part of the job of `from`.
job_t *job_own(actor_t *me, const char *from, const ProtobufCMessage *body, const job_type_t *type,
               job_told_fn told, uint64_t told_arg);
job_t *job_of(server_t *s, uint64_t id); // NULL: it has ended
void job_start(actor_t *me, job_t *job); // to where it must wait first
void job_end(actor_t *me, job_t *job);
void job_become(actor_t *me, job_t *job, const job_type_t *type); // and runs as that
// The kinds as they are now. They live until the job ends, or asks again.
const scheme_t *job_scheme(actor_t *me, job_t *job);
void *job_body(actor_t *me, const job_t *job); // unpacked into the round's arena
// Finds the user of the request. NULL: `ret` is filled, else the Status to fail with.
const Meta__Status *job_authenticate(actor_t *me, const job_t *job, const ProtobufCMessage *body,
                                     identity_t *ret);

// ---- refusals: each ends the job ----------------------------------------------------------------
void job_fail_status(actor_t *me, job_t *job, const Meta__Status *status);
void job_fail_warned(actor_t *me, job_t *job, const Meta__Status *status,
                     const warnings_t *warnings);
void job_fail(actor_t *me, job_t *job, err_t err, const char *why);
void job_refuse_deposed(actor_t *me, job_t *job, const char *why); // it leads no more

// ---- waiting ------------------------------------------------------------------------------------
void job_set_runnable(server_t *s, job_t *job);
void job_wait_cache(actor_t *me, job_t *job, int64_t revision);
void job_retry(actor_t *me, job_t *job); // soon
// Makes the job wait if its user has a pause (user_pauses.h), and returns whether it does.
bool job_wait_pause(actor_t *me, job_t *job, const identity_t *who);
void job_charge(actor_t *me, const identity_t *who, int64_t took_ms); // may begin such a pause
void job_send(actor_t *me, job_t *job, const identity_t *who, Store__TxnRequest *txn);

// ---- all of them --------------------------------------------------------------------------------
void jobs_on_cache(actor_t *me); // the cache went ahead
void jobs_on_ready(actor_t *me);
void jobs_ask_progress(actor_t *me); // asks the store's watch to report its revision
