// deleted_upkeep - keeps the copies of deleted objects (deleted.h) within their age and size, and
// those of Secrets encrypted with the first key.
//
//     list the keys ─► delete the surplus ─► after a start or a new key: read each Secret, write it
//
// Each API server does this 24 times in undeletePeriod, and after it has written 8 MiB of copies.
// Without a surplus it only reads.
#include "actors/apiserver/startup/startup.h"
#include "actors/shared/restore/deleted.h"
#include "runtime/api/message/repeated.h"

enum {
    PASSES_PER_PERIOD = 24,
    PASS_AFTER_BYTES = DELETED_MAX_BYTES / 8,
    FIRST_PASS_MS = 5 * 60 * 1000, // after the start
    PAUSE_MS = 1000,               // the least between two passes
    PAGE_KEYS = 256,
};

enum { TIMER_DUE, TIMER_PAUSE };

typedef struct {
    bool is_due, is_busy; // busy: also during the pause
    uint64_t sealed_for;  // the `changes` of encryption_t that all copies follow
} deleted_upkeep_t;

typedef struct {
    arena_t arena;
    VEC(deleted_copy_t) all;
    enum { PASS_LISTS, PASS_DELETES, PASS_SEALS } phase;
    const char *from; // the next page begins here
    size_t surplus, done;
    uint64_t seals_for;
} deleted_pass_t;

// ---- requests -----------------------------------------------------------------------------------
static ProtobufCBinaryData binary(const char *text) {
    return (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
}

static Store__Op *add_op(arena_t *arena, Store__TxnRequest *txn, Store__Op__OpCase kind) {
    Store__Op *op = MSG_NEW(arena, Store__Op, store__op__descriptor);
    op->op_case = kind;
    REPEATED_ADD(arena, txn, then, op);
    return op;
}

static Store__RangeRequest *add_read(arena_t *arena, Store__TxnRequest *txn, const char *key) {
    Store__RangeRequest *range = msg_new(arena, &store__range_request__descriptor);
    range->key = binary(key);
    return add_op(arena, txn, STORE__OP__OP_RANGE)->range = range;
}

static void send_txn(actor_t *me, job_t *job, Store__TxnRequest *txn) {
    const identity_t who = rights_identify(actor_arena(me), job->from, NULL);
    job->deadline_ms = actor_now_ms(me) + JOB_TIMEOUT_MS;
    job_send(me, job, &who, txn);
}

// ---- a pass -------------------------------------------------------------------------------------
static size_t end_of_batch(const deleted_pass_t *pass) {
    return pass->surplus - pass->done > PAGE_KEYS ? pass->done + PAGE_KEYS : pass->surplus;
}

// Returns NULL when the pass is over.
static Store__TxnRequest *next_request(arena_t *arena, deleted_pass_t *pass, bool seals) {
    Store__TxnRequest *txn = msg_new(arena, &store__txn_request__descriptor);
    if (pass->phase == PASS_LISTS) {
        Store__RangeRequest *page = add_read(arena, txn, pass->from);
        page->range_end = binary(DELETED_KEYS_END);
        page->limit = PAGE_KEYS;
        page->keys_only = true;
        return txn;
    }
    for (size_t i = pass->done; pass->phase == PASS_DELETES && i < end_of_batch(pass); i++) {
        Store__DeleteOp *op = msg_new(arena, &store__delete_op__descriptor);
        op->key = binary(pass->all.at[i].key);
        add_op(arena, txn, STORE__OP__OP_DELETE)->delete_ = op;
    }
    if (txn->n_then) return txn;
    pass->phase = PASS_SEALS;
    while (pass->done < pass->all.len && !deleted_is_secret(&pass->all.at[pass->done]))
        pass->done++;
    if (!seals || pass->done == pass->all.len) return NULL;
    (void)add_read(arena, txn, pass->all.at[pass->done].key);
    return txn;
}

static void run(actor_t *me, job_t *job) {
    deleted_upkeep_t *upkeep = module_state(me, MODULE_DELETED_UPKEEP);
    deleted_pass_t *pass = job->work;
    Store__TxnRequest *txn =
        next_request(actor_arena(me), pass, pass->seals_for != upkeep->sealed_for);
    if (txn) return send_txn(me, job, txn);
    upkeep->sealed_for = pass->seals_for;
    job_end(me, job);
}

static void take_page(actor_t *me, deleted_pass_t *pass, const Store__RangeReply *page) {
    const server_t *s = actor_state(me);
    for (size_t i = 0; i < page->n_kvs; i++) {
        deleted_copy_t copy;
        const ProtobufCBinaryData key = page->kvs[i]->key;
        if (deleted_parse(&pass->arena, (bytes_t){key.data, key.len}, &copy))
            vec_push(&pass->all, copy);
        if (i + 1 == page->n_kvs) pass->from = arena_printf(&pass->arena, "%s\1", copy.key);
    }
    if (page->more && page->n_kvs) return;
    pass->phase = PASS_DELETES;
    pass->surplus =
        deleted_choose_surplus(pass->all.at, pass->all.len,
                               actor_wall_ms(me) - s->args.undelete_period_ms, DELETED_MAX_BYTES);
}

// Returns NULL if the copy stays as it is. One that no key opens expires as the others do.
static Store__TxnRequest *seal_again(actor_t *me, const Store__KeyValue *kv) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const bytes_t value = encryption_decrypt(me, kv);
    if (!value.at || !s->encryption.keys ||
        sealed_is_current(s->encryption.keys, (bytes_t){kv->value.data, kv->value.len}))
        return NULL;
    Store__TxnRequest *txn = msg_new(arena, &store__txn_request__descriptor);
    Store__Compare *is_same = msg_new(arena, &store__compare__descriptor);
    Store__PutOp *put = msg_new(arena, &store__put_op__descriptor);
    put->key = is_same->key = kv->key;
    put->value = (ProtobufCBinaryData){value.len, (uint8_t *)value.at};
    is_same->target = STORE__COMPARE__TARGET__MOD;
    is_same->number = kv->mod_revision;
    REPEATED_ADD(arena, txn, compares, is_same);
    add_op(arena, txn, STORE__OP__OP_PUT)->put = put;
    return txn;
}

static void on_txn(actor_t *me, job_t *job, const Store__TxnReply *reply) {
    deleted_pass_t *pass = job->work;
    const Store__OpReply *first = reply->n_replies ? reply->replies[0] : NULL;
    const Store__RangeReply *read =
        first && first->reply_case == STORE__OP_REPLY__REPLY_RANGE ? first->range : NULL;
    Store__TxnRequest *write =
        pass->phase == PASS_SEALS && read && read->n_kvs ? seal_again(me, read->kvs[0]) : NULL;
    if (write) return send_txn(me, job, write);
    if (pass->phase != PASS_LISTS)
        pass->done = pass->phase == PASS_DELETES ? end_of_batch(pass) : pass->done + 1;
    else if (read)
        take_page(me, pass, read);
    job_set_runnable(actor_state(me), job);
}

static void destroy(actor_t *me, job_t *job) {
    deleted_pass_t *pass = job->work;
    vec_done(&pass->all);
    arena_done(&pass->arena);
    free(pass);
    actor_timer(me, module_tag(MODULE_DELETED_UPKEEP, TIMER_PAUSE), PAUSE_MS);
}

static const job_type_t upkeep_job = {.run = run, .on_txn = on_txn, .destroy = destroy};

// ---- the module ---------------------------------------------------------------------------------
bool deleted_upkeep_must_seal(actor_t *me) {
    const server_t *s = actor_state(me);
    const deleted_upkeep_t *upkeep = module_state(me, MODULE_DELETED_UPKEEP);
    return s->encryption.keys && upkeep->sealed_for != s->encryption.changes;
}

static int64_t interval_ms(actor_t *me) {
    return ((const server_t *)actor_state(me))->args.undelete_period_ms / PASSES_PER_PERIOD;
}

// With a period of 0 the one pass deletes what an earlier setting has kept.
static void start(actor_t *me) {
    bool is_short = interval_ms(me) && interval_ms(me) < FIRST_PASS_MS;
    actor_timer(me, module_tag(MODULE_DELETED_UPKEEP, TIMER_DUE),
                is_short ? interval_ms(me) : FIRST_PASS_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    deleted_upkeep_t *upkeep = module_state(me, MODULE_DELETED_UPKEEP);
    if (id == TIMER_DUE)
        upkeep->is_due = true;
    else
        upkeep->is_busy = false;
}

static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    deleted_upkeep_t *upkeep = module_state(me, MODULE_DELETED_UPKEEP);
    if (!s->feed.is_ready || upkeep->is_busy) return;
    // The keyring may be that of another cluster, as in key_rotation.c.
    bool seals = deleted_upkeep_must_seal(me) && shared_keys_are_agreed(me);
    if (!seals && !upkeep->is_due && s->copied_bytes < PASS_AFTER_BYTES) return;
    s->copied_bytes = 0;
    Api__CurrentRevision none = API__CURRENT_REVISION__INIT;
    job_t *job = job_own(me, actor_address(me), &none.base, &upkeep_job, NULL, 0);
    deleted_pass_t *pass = job->work = NEW(deleted_pass_t);
    pass->from = DELETED_KEYS;
    pass->seals_for = seals ? s->encryption.changes : upkeep->sealed_for;
    *upkeep = (deleted_upkeep_t){.is_busy = true, .sealed_for = upkeep->sealed_for};
    if (interval_ms(me))
        actor_timer(me, module_tag(MODULE_DELETED_UPKEEP, TIMER_DUE), interval_ms(me));
    job_start(me, job);
}

const module_t deleted_upkeep_module = {
    .state_size = sizeof(deleted_upkeep_t), .start = start, .settle = settle, .on_timer = on_timer};
