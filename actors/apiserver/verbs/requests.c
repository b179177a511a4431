// requests - reads and writes of one object.
//
//     run ──► settle_unknown ──► request_decide ──► REPLY, FAIL ──► answer
//      ▲                               │
//      │ lost the race, or must be     ▼
//      │ sure before it refuses      WRITE ──► transaction ──► answer
//      └───────────────────────────────┘
//
// A transaction whose outcome is unknown (the store went away) is asked again, safely: if the
// object now holds exactly the bytes that were to be written, it was ours; if it has the uid that
// was to be created, too, even if it has been changed since. Else the changes since then tell
// (fate.h).
#include "actors/apiserver/cache/fate.h"
#include "actors/apiserver/cluster/leases.h"
#include "actors/apiserver/operator/unstored.h"
#include "actors/apiserver/server/commands.h"
#include "actors/apiserver/verbs/verbs.h"
#include "actors/apiserver/write/stages.h"
#include "actors/shared/restore/deleted.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/canary.h"

#define WRITE_MAY_BE_DONE "the store's answer was lost: the write may have been done"

// What the store said about the object and its namespace after the request came.
typedef struct {
    bool is_known, exists;
    char *key;
    blob_t *value;
    int64_t revision;      // of the object
    int64_t read_revision; // of the store when it was read
    bool ns_is_known;
    namespace_state_t ns;
} fresh_t;

typedef struct {
    bool removes_next;     // a pod that goes at once is marked first; `wrote` says that it is
    bool evicts_next;      // the transaction under way is the first one of an eviction
    char *evicted_uid;     // that one is done; NULL: it is not
    bool reads_ns;         // the second answer of the transaction under way is the namespace
    int64_t sent_after;    // the cache's revision when the last write was sent
    char *key;             // of the transaction under way
    blob_t *value;         // what it writes, stored form (a deletion: what goes)
    const kind_t *answers; // the answer is that, of this kind; NULL: it must be made from it
    blob_t *answer;        // … or is this, packed: a webhook converted it; NULL: none
    int64_t answers_as_of; // the revision that the answered object names; 0: of the transaction
    char **warnings;
    size_t warnings_len;
    Api__Outcome outcome;
    fresh_t fresh;
    bool rests_on_cache;  // the last decision looked at other cached objects
    char *turn;           // the namespace where it writes alone, or will
    int64_t wrote;        // revision of its write
    uint64_t conforms_to; // the id of the custom kind whose schema `value` fits; 0: not known
    char *name, *prefix;  // as admission has set them for a new object; NULL: as the client has
    unsigned renames;
} request_work_t;

// ---- life ---------------------------------------------------------------------------------------
static void fresh_reset(fresh_t *fresh) {
    free(fresh->key);
    blob_unref(&fresh->value);
    *fresh = (fresh_t){0};
}

static void forget_warnings(request_work_t *work) {
    for (size_t i = 0; i < work->warnings_len; i++) free(work->warnings[i]);
    free(work->warnings);
    work->warnings = NULL;
    work->warnings_len = 0;
}

// The answer is given after a transaction, when the decision is gone.
static void keep_warnings(request_work_t *work, const warnings_t *warnings) {
    forget_warnings(work);
    if (!warnings->len) return;
    work->warnings = mem_new(warnings->len * sizeof(char *));
    for (; work->warnings_len < warnings->len; work->warnings_len++)
        work->warnings[work->warnings_len] = str_dup(warnings->at[work->warnings_len]);
}

static void destroy(actor_t *me, job_t *job) {
    request_work_t *work = job->work;
    if (!work) return;
    turn_pass(me, job, work->turn, work->wrote);
    free(work->turn);
    free(work->name);
    free(work->prefix);
    free(work->key);
    free(work->evicted_uid);
    blob_unref(&work->value);
    blob_unref(&work->answer);
    fresh_reset(&work->fresh);
    forget_warnings(work);
    free(work);
}

// ---- answers ------------------------------------------------------------------------------------
static void reply_packed(actor_t *me, job_t *job, const kind_t *k, bytes_t packed, int64_t revision,
                         Api__Outcome outcome) {
    Api__Object object = API__OBJECT__INIT;
    object.api_version = kind_api_version(actor_arena(me), k);
    object.kind = k->name;
    object.raw = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    Api__Reply reply = API__REPLY__INIT;
    reply.object = &object;
    reply.revision = revision;
    reply.outcome = outcome;
    const request_work_t *work = job->work;
    reply.warnings = (const char **)work->warnings;
    reply.n_warnings = work->warnings_len;
    commands_reply(me, job, k, &reply);
    caller_reply(me, &job->caller, &reply.base);
}

// `refusal` may be NULL.
static void report_to_sweep(actor_t *me, const job_t *job, const Meta__Status *refusal) {
    const request_work_t *work = job->work;
    const job_t *whole = job->type == &swept_job ? job_of(actor_state(me), job->told_arg) : NULL;
    if (!whole) return;
    job_parts_t *parts = whole->parts;
    for (size_t i = 0; i < work->warnings_len; i++)
        warnings_add(&parts->warnings, "%s", work->warnings[i]);
    if (refusal && !parts->refusal && status_err(refusal) != ERR_NOT_FOUND)
        parts->refusal = msg_dup(parts->warnings.arena, &refusal->base);
}

static void reply(actor_t *me, job_t *job, const request_t *r, ProtobufCMessage *obj,
                  int64_t revision, Api__Outcome outcome) {
    if (job->told) {
        report_to_sweep(me, job, NULL);
        job->told(me, job->told_arg, ERR_OK, NULL, revision);
    } else {
        const kind_t *k;
        const ProtobufCMessage *answer = request_answer(actor_arena(me), r, obj, &k);
        reply_packed(me, job, k, msg_pack(actor_arena(me), answer), revision, outcome);
    }
    job_end(me, job);
}

// ---- what is known ------------------------------------------------------------------------------
static present_t present_fresh(arena_t *arena, const fresh_t *fresh, const request_t *r) {
    present_t present = {.exists = fresh->exists, .is_fresh = true, .revision = fresh->revision};
    if (!fresh->exists) return present;
    bytes_t version = object_stored_version(blob_bytes(fresh->value));
    present.obj = object_decode_stored(arena, r->stored, blob_bytes(fresh->value));
    present.version = arena_strndup(arena, (const char *)version.at, version.len);
    if (present.obj)
        object_meta(arena, present.obj)->resourceversion = revision_print(arena, fresh->revision);
    return present;
}

static present_t present_of(actor_t *me, job_t *job, const request_t *r) {
    request_work_t *work = job->work;
    const fresh_t *fresh = &work->fresh;
    bool is_known = fresh->is_known &&
                    streq(fresh->key, keys_object(actor_arena(me), r->stored, r->ns, r->name));
    return is_known ? present_fresh(actor_arena(me), fresh, r) : request_present(me, r);
}

static void add_answers(arena_t *arena, const webhook_calls_t *calls, world_t *world) {
    size_t len;
    const answer_t *more = webhook_calls_answers(arena, calls, &len);
    answer_t *all = ARENA_ARRAY(arena, answer_t, world->answers_len + len + 1);
    if (world->answers_len) memcpy(all, world->answers, world->answers_len * sizeof *all);
    memcpy(all + world->answers_len, more, len * sizeof *all);
    world->answers = all;
    world->answers_len += len;
}

static world_t world_of(actor_t *me, job_t *job, const request_t *r) {
    request_work_t *work = job->work;
    const fresh_t *fresh = &work->fresh;
    world_t world = request_world(me, r);
    if (fresh->ns_is_known) world.ns = fresh->ns;
    if (job->webhooks) {
        world.now_wall_ms = webhook_calls_since_ms(job->webhooks);
        add_answers(actor_arena(me), job->webhooks, &world);
    }
    return world;
}

// ---- transactions -------------------------------------------------------------------------------
static void set_key(job_t *job, const char *key) {
    request_work_t *work = job->work;
    char *copy = str_dup(key);
    free(work->key);
    work->key = copy;
}

// Ask the store itself what stands there (and in which namespace).
static void read_state(actor_t *me, job_t *job, const request_t *r, Store__TxnRequest *txn) {
    request_work_t *work = job->work;
    set_key(job, keys_object(actor_arena(me), r->stored, r->ns, r->name));
    work->reads_ns = txn->n_then > 1;
    job_send(me, job, &r->who, txn);
}

// A full disk refuses the transaction then, and the job deletes without a copy.
static void add_copy(actor_t *me, job_t *job, const decision_t *decision) {
    Store__TxnRequest *txn = decision->txn;
    job->has_copy = decision->copy && !job->lacks_room;
    if (!job->has_copy) return;
    REPEATED_ADD(actor_arena(me), txn, then, decision->copy);
    txn->frees_space = false;
    ((server_t *)actor_state(me))->copied_bytes +=
        decision->copy->put->value.len + DELETED_MIN_BYTES;
}

static void write_txn(actor_t *me, job_t *job, const request_t *r, decision_t *decision) {
    request_work_t *work = job->work;
    if (decision->changes_others && !work->turn) work->turn = str_dup(r->ns);
    if (decision->changes_others && !turn_take(me, job, work->turn)) {
        job->state = JOB_WAITS_OTHERS;
        blob_unref(&decision->value);
        return;
    }
    set_key(job, keys_object(actor_arena(me), r->stored, r->ns, r->name));
    work->reads_ns = decision->txn->n_else_ > 1 && decision->outcome == API__OUTCOME__CREATED &&
                     r->stored->namespaced;
    work->outcome = decision->outcome;
    work->removes_next = decision->removes_next;
    work->evicts_next = decision->evicts_next;
    // An update that ends a deletion writes nothing: its answer has the revision of before.
    bool is_end = decision->outcome == API__OUTCOME__DELETED && r->verb != VERB_DELETE;
    work->answers_as_of = is_end ? decision->revision : 0;
    bool is_value = r->asked == r->stored && !streq(r->sub, "scale");
    work->answers = is_value || decision->answer ? r->asked : NULL;
    if (decision->answer && streq(r->sub, "scale")) work->answers = &scale_kind;
    blob_unref(&work->answer);
    if (decision->answer) work->answer = msg_blob(decision->answer);
    blob_unref(&work->value);
    work->value = x_steal(&decision->value);
    work->conforms_to = decision->conforms ? ((const custom_kind_t *)r->stored)->id : 0;
    if (!job->is_unknown) work->sent_after = ((server_t *)actor_state(me))->cache.revision;
    add_copy(me, job, decision);
    job_send(me, job, &r->who, decision->txn);
}

// ---- reading the message ------------------------------------------------------------------------
// Returns false if the job waits, or is refused and gone.
static bool read_request(actor_t *me, job_t *job, request_t *r) {
    enum { LARGE_BYTES = 64 * 1024 };
    size_t used_before = actor_arena(me)->used;
    const server_t *s = actor_state(me);
    const ProtobufCMessage *body = msg_unpack_view(actor_arena(me), job->body_type,
                                                   blob_bytes(job->body)); // `r` needs the job
    assert(body); // it was unpacked when it came
    identity_t who;
    const Meta__Status *status = job_authenticate(me, job, body, &who);
    if (!status && job->state == JOB_RUNNABLE && job_wait_pause(me, job, &who)) return false;
    const rights_t *rights = job->type == &swept_job ? NULL : &s->rights;
    if (!status) status = request_read(actor_arena(me), job_scheme(me, job), rights, &who, body, r);
    if (!status) {
        r->seed = job->seed;
        r->attempt = job->attempt;
        r->is_first = job->is_first;
        r->is_large = job->body->len > LARGE_BYTES;
        status = request_name(actor_arena(me), r);
        const request_work_t *work = job->work;
        r->evicted_uid = work->evicted_uid;
        if (!status && work->name)
            request_rename(actor_arena(me), r, (new_name_t){work->name, work->prefix});
        r->read_bytes = actor_arena(me)->used - used_before;
    }
    if (status) {
        job_fail_status(me, job, status);
        return false;
    }
    if (who.is_elected && r->verb != VERB_GET && !job->epoch) {
        job_refuse_deposed(me, job, "a leader-elected role writes with its epoch only");
        return false;
    }
    return true;
}

// What was written is what is answered, but for its revision: nothing needs to be unpacked. False:
// the answer is something else.
static bool finish_packed(actor_t *me, job_t *job, int64_t revision) {
    request_work_t *work = job->work;
    if (!work->answers || !job->caller) return false;
    int64_t named = work->answers_as_of ? work->answers_as_of : revision;
    bytes_t written =
        work->answer ? blob_bytes(work->answer) : object_stored_packed(blob_bytes(work->value));
    blob_t *packed = packed_with_revision(written, named);
    assert(packed); // we packed it
    reply_packed(me, job, work->answers, blob_bytes(packed), revision, work->outcome);
    blob_unref(&packed);
    job_end(me, job);
    return true;
}

// The second write is decided as if the request had just come.
static void continue_eviction(actor_t *me, job_t *job, int64_t revision) {
    request_work_t *work = job->work;
    bytes_t uid = fate_uid(work->value);
    work->evicted_uid = str_printf("%.*s", (int)uid.len, (const char *)uid.at);
    work->evicts_next = job->is_unknown = false;
    work->wrote = 0;
    blob_unref(&work->value);
    fresh_reset(&work->fresh);
    job_wait_cache(me, job, revision);
}

static void finish_write(actor_t *me, job_t *job, const request_t *r, int64_t revision) {
    request_work_t *work = job->work;
    arena_t *arena = actor_arena(me);
    if (work->evicts_next) return continue_eviction(me, job, revision);
    if (work->answer && finish_packed(me, job, revision)) return;
    ProtobufCMessage *obj = object_decode_stored(arena, r->stored, blob_bytes(work->value));
    assert(obj);
    int64_t named = work->answers_as_of ? work->answers_as_of : revision;
    object_meta(arena, obj)->resourceversion = revision_print(arena, named);
    reply(me, job, r, obj, revision, work->outcome);
}

static bool has_our_uid(const job_t *job) {
    const request_work_t *work = job->work;
    bytes_t uid = fate_uid(work->value);
    return uid.len && bytes_eq(fate_uid(work->fresh.value), uid);
}

// By a fresh read: the store holds what we were writing, or what we deleted is gone.
static bool is_done_already(const job_t *job) {
    const request_work_t *work = job->work;
    const fresh_t *fresh = &work->fresh;
    if (work->outcome == API__OUTCOME__DELETED) return !fresh->exists;
    if (!fresh->exists) return false;
    // Ours, changed by others since or not.
    if (work->outcome == API__OUTCOME__CREATED && has_our_uid(job)) return true;
    return bytes_eq(blob_bytes(fresh->value), blob_bytes(work->value));
}

// A write that a fresh read does not show.
static bool settle_by_window(actor_t *me, job_t *job, const request_t *r) {
    request_work_t *work = job->work;
    server_t *s = actor_state(me);
    if (CANARY(API_REPEATS_CREATION)) return false;
    if (s->cache.revision < work->fresh.read_revision) {
        job_wait_cache(me, job, work->fresh.read_revision);
        return true;
    }
    int64_t revision;
    const char *path = keys_path(actor_arena(me), r->stored, r->ns, r->name);
    fate_t fate =
        fate_of_write(cache_of(&s->cache, r->stored), path, work->value,
                      work->outcome == API__OUTCOME__CREATED, work->sent_after, &revision);
    if (fate == FATE_DONE)
        finish_write(me, job, r, revision);
    else if (fate == FATE_UNKNOWN)
        job_fail(me, job, ERR_TIMEOUT, WRITE_MAY_BE_DONE);
    return fate != FATE_NOT_DONE;
}

// What was to be deleted is gone, and a new object has its name. Either we did it and it was made
// again, or our view was old and this is the one that was meant: only a uid says which.
static bool settle_replaced(actor_t *me, job_t *job, const request_t *r) {
    request_work_t *work = job->work;
    if (has_our_uid(job)) return false;
    if (r->verb == VERB_DELETE && !is_empty(r->delete_->uid))
        finish_write(me, job, r, work->fresh.read_revision);
    else
        job_fail(me, job, ERR_TIMEOUT, WRITE_MAY_BE_DONE);
    return true;
}

// After an unknown outcome: true, the job has been answered or waits for what tells; false, it is
// decided again on what the store holds.
static bool settle_unknown(actor_t *me, job_t *job, const request_t *r) {
    request_work_t *work = job->work;
    if (!job->is_unknown || !work->value) return false;
    if (!work->fresh.is_known) {
        read_state(me, job, r, request_state(actor_arena(me), r));
        return true;
    }
    if (CANARY(API_DENIES_OWN_WRITE)) return false;
    if (is_done_already(job)) {
        if (work->fresh.exists && work->outcome != API__OUTCOME__DELETED) { // as it is now
            blob_unref(&work->value);
            work->value = blob_ref(work->fresh.value);
        }
        finish_write(me, job, r, work->fresh.revision);
        return true;
    }
    return work->outcome == API__OUTCOME__DELETED ? settle_replaced(me, job, r)
                                                  : settle_by_window(me, job, r);
}

// The built-in stages ask one question at a time, of the store; webhooks are asked all at once.
static void perform(actor_t *me, job_t *job, const request_t *r, const decision_t *decision) {
    const call_t *call = decision->calls;
    if (has_prefix(call->name, CALL_WEBHOOK)) {
        job_ask_webhooks(me, job, decision);
        return;
    }
    assert(decision->calls_len == 1);
    if (streq(call->name, CALL_EVENT_LEASE))
        event_lease_ask(me, job, call);
    else
        read_state(me, job, r, (Store__TxnRequest *)call->request);
}

// Among ten thousand pods with one prefix, some generated names are taken. After an unknown outcome
// the name must stay: the object that has it may be this request's own.
static bool draws_name_again(job_t *job, const request_t *r, const present_t *present) {
    bool is_generated = r->made && !*r->naming.name;
    return is_generated && present->exists && !job->is_unknown &&
           ++job->attempt < REQUEST_ATTEMPTS_MAX;
}

// Most reads want the object just as the cache has it: nothing is unpacked for them. Custom objects
// may lack defaults that are newer than they are. False: it takes a decision.
static bool reply_cached(actor_t *me, job_t *job, const request_t *r) {
    const server_t *s = actor_state(me);
    if (r->verb != VERB_GET || *r->sub || r->asked != r->stored || kind_is_custom(r->stored) ||
        job->told)
        return false;
    const cached_t *cached =
        cache_get(&s->cache, r->stored, keys_path(actor_arena(me), r->stored, r->ns, r->name));
    if (!cached) return false;
    reply_packed(me, job, r->asked, blob_bytes(cached->blob), cached->revision,
                 API__OUTCOME__UNCHANGED);
    job_end(me, job);
    return true;
}

static void rename_object(actor_t *me, job_t *job, new_name_t naming) {
    request_work_t *work = job->work;
    if (job->is_unknown) return job_fail(me, job, ERR_TIMEOUT, WRITE_MAY_BE_DONE);
    if (++work->renames >= REQUEST_ATTEMPTS_MAX)
        return job_fail(me, job, ERR_CONFLICT, "admission gives the object another name each time");
    char *name = str_dup(naming.name), *prefix = str_dup(naming.prefix);
    free(work->name);
    free(work->prefix);
    work->name = name;
    work->prefix = prefix;
    fresh_reset(&work->fresh);
    job_wait_cache(me, job, 0);
}

static void on_decided(actor_t *me, job_t *job, const decision_input_t *input,
                       decision_t *decision) {
    const request_t *r = &input->request;
    actor_set_trace(me, job->trace_id);
    keep_warnings(job->work, &decision->warnings);
    ((request_work_t *)job->work)->rests_on_cache = world_was_searched(&input->world);
    switch (decision->kind) {
    case DECISION_FAIL:
        report_to_sweep(me, job, decision->status);
        job_fail_warned(me, job, decision->status, &decision->warnings);
        break;
    case DECISION_REPLY:
        reply(me, job, r, decision->obj, decision->revision, decision->outcome);
        break;
    case DECISION_WRITE: write_txn(me, job, r, decision); break;
    case DECISION_CALL: perform(me, job, r, decision); break;
    case DECISION_RENAME: rename_object(me, job, decision->naming); break;
    }
}

// The deletion has succeeded once its mark is stored, even if another request removes the pod.
static bool is_marked(const request_work_t *work) { return work->removes_next && work->wrote; }

static void run(actor_t *me, job_t *job) {
    if (!job->work) job->work = NEW(request_work_t);
    const request_work_t *work = job->work;
    request_t r;
    actor_set_trace(me, job->trace_id);
    int64_t began_ms = actor_boottime_ms(me);
    if (!read_request(me, job, &r)) return;
    if (is_marked(work))
        return job_send(me, job, &r.who, request_removal(actor_arena(me), &r, work->wrote));
    if (settle_unknown(me, job, &r)) return;
    if ((r.stored->strategy & STRATEGY_NOT_STORED)) {
        job_become(me, job, unstored_job(r.stored));
        return;
    }
    if (r.verb == VERB_GET && r.stored == &lease_kind && leases_delay_get(me, job, r.ns, r.name))
        return;
    if (reply_cached(me, job, &r)) return;
    present_t present = present_of(me, job, &r);
    while (draws_name_again(job, &r, &present)) {
        if (!read_request(me, job, &r)) return;
        present = present_of(me, job, &r);
    }
    job_charge(me, &r.who, actor_boottime_ms(me) - began_ms);
    if (present.exists && !present.obj) {
        job_fail(me, job, ERR_CORRUPT, "the stored object is unreadable");
        return;
    }
    decisions_add(me, job, &(decision_input_t){r, present, world_of(me, job, &r)}, on_decided);
}

// ---- answers of the store -----------------------------------------------------------------------
static const Store__KeyValue *first_kv(const Store__OpReply *reply) {
    if (reply->reply_case != STORE__OP_REPLY__REPLY_RANGE || reply->range->n_kvs == 0) return NULL;
    return reply->range->kvs[0];
}

static void learn_namespace(actor_t *me, job_t *job, const Store__KeyValue *kv) {
    request_work_t *work = job->work;
    work->fresh.ns_is_known = true;
    work->fresh.ns = (namespace_state_t){0};
    if (!kv) return;
    const kind_t *k = &namespace_kind;
    const ProtobufCMessage *obj =
        object_decode_stored(actor_arena(me), k, encryption_decrypt(me, kv));
    if (obj) work->fresh.ns = namespace_state_of(obj, kv->mod_revision);
}

// The object, its namespace, then addresses that were to be taken.
static void learn(actor_t *me, job_t *job, const Store__TxnReply *reply) {
    request_work_t *work = job->work;
    server_t *s = actor_state(me);
    fresh_reset(&work->fresh);
    work->fresh.is_known = true;
    work->fresh.read_revision = reply->revision;
    work->fresh.key = str_dup(work->key);
    for (size_t i = 0; i < reply->n_replies; i++) {
        const Store__KeyValue *kv = first_kv(reply->replies[i]);
        if (i == 0 && kv) {
            work->fresh.exists = true;
            bytes_t value = encryption_decrypt(me, kv);
            work->fresh.value = blob_from(value.at, value.len);
            work->fresh.revision = kv->mod_revision;
        } else if (i == 0) {
            work->fresh.revision = reply->revision;
        } else if (i == 1 && work->reads_ns) {
            learn_namespace(me, job, kv);
        } else if (kv) {
            allocs_set(&s->allocs, (bytes_t){kv->key.data, kv->key.len},
                       (bytes_t){kv->value.data, kv->value.len});
        }
    }
}

static void on_txn(actor_t *me, job_t *job, const Store__TxnReply *answer) {
    request_work_t *work = job->work;
    server_t *s = actor_state(me);
    bool was_marked = is_marked(work);
    if (was_marked || (answer->succeeded && !job->only_reads)) {
        request_t r;
        work->wrote = answer->revision;
        if (work->evicts_next) return continue_eviction(me, job, answer->revision);
        if (work->removes_next && !was_marked) return run(me, job);
        if (work->conforms_to && s->feed.is_ready && answer->revision > s->cache.revision)
            // NOLINTNEXTLINE(performance-no-int-to-ptr): the map holds numbers
            imap_put(&s->conforming, (uint64_t)answer->revision, (void *)work->conforms_to);
        if (finish_packed(me, job, answer->revision)) return;
        if (read_request(me, job, &r)) finish_write(me, job, &r, answer->revision);
        return;
    }
    // A Secret that does not open must not count as missing: a create would overwrite it.
    const char *problem =
        answer->n_replies ? encryption_problem(me, first_kv(answer->replies[0])) : NULL;
    if (problem) {
        job_fail(me, job, ERR_INTERNAL, problem);
        return;
    }
    learn(me, job, answer);
    // One of all writers of an object wins each round. The others try again until their deadline,
    // because a client does not expect a conflict for a patch.
    job->attempt += !job->only_reads;
    // Whatever else the decision looks at is then as new as the object.
    job_wait_cache(me, job, work->rests_on_cache ? answer->revision : 0);
}

static void on_txn_lost(job_t *job) {
    request_work_t *work = job->work;
    fresh_reset(&work->fresh);
}

const job_type_t request_job = {
    .run = run, .destroy = destroy, .on_txn = on_txn, .on_txn_lost = on_txn_lost};
const job_type_t swept_job = {
    .run = run, .destroy = destroy, .on_txn = on_txn, .on_txn_lost = on_txn_lost};

void request_start_part(actor_t *me, const job_t *whole, const ProtobufCMessage *body,
                        const job_type_t *type, job_told_fn told) {
    job_t *part = job_own(me, whole->from, body, type, told, whole->id);
    part->principal = str_dup(whole->principal);
    part->epoch = whole->epoch;
    part->trace_id = whole->trace_id;
    part->deadline_ms = whole->deadline_ms;
    job_start(me, part);
}
