#include "tests/support/load_wire.h"
#include "runtime/api/message/msg.h"

// ---- requests -----------------------------------------------------------------------------------
ProtobufCBinaryData load_data(bytes_t b) { return (ProtobufCBinaryData){b.len, (uint8_t *)b.at}; }
static bytes_t keep(arena_t *arena, ProtobufCBinaryData data) {
    return (bytes_t){arena_dup(arena, data.data, data.len), data.len};
}

static Store__RangeRequest *range_of(arena_t *arena, const history_op_t *op) {
    Store__RangeRequest *range =
        MSG_NEW(arena, Store__RangeRequest, store__range_request__descriptor);
    range->key = load_data(op->key);
    range->range_end = load_data(op->end);
    range->limit = op->limit;
    range->revision = op->at;
    return range;
}

static Store__TxnRequest *txn_of(arena_t *arena, const history_txn_t *from);

static Store__Op **ops_of(arena_t *arena, const history_op_t *from, size_t len) {
    Store__Op **ops = ARENA_ARRAY(arena, Store__Op *, len + 1);
    for (size_t i = 0; i < len; i++) {
        Store__Op *op = ops[i] = MSG_NEW(arena, Store__Op, store__op__descriptor);
        if (from[i].kind == HISTORY_OP_PUT) {
            op->op_case = STORE__OP__OP_PUT;
            op->put = MSG_NEW(arena, Store__PutOp, store__put_op__descriptor);
            op->put->key = load_data(from[i].key);
            op->put->value = load_data(from[i].value);
            op->put->lease = from[i].lease;
        } else if (from[i].kind == HISTORY_OP_DELETE) {
            op->op_case = STORE__OP__OP_DELETE;
            op->delete_ = MSG_NEW(arena, Store__DeleteOp, store__delete_op__descriptor);
            op->delete_->key = load_data(from[i].key);
            op->delete_->range_end = load_data(from[i].end);
        } else if (from[i].kind == HISTORY_OP_GET) {
            op->op_case = STORE__OP__OP_RANGE;
            op->range = range_of(arena, &from[i]);
        } else {
            op->op_case = STORE__OP__OP_TXN;
            op->txn = txn_of(arena, &from[i].txn);
        }
    }
    return ops;
}

static Store__TxnRequest *txn_of(arena_t *arena, const history_txn_t *from) {
    static const Store__Compare__Target targets[] = {
        STORE__COMPARE__TARGET__VALUE, STORE__COMPARE__TARGET__VERSION,
        STORE__COMPARE__TARGET__CREATE, STORE__COMPARE__TARGET__MOD, STORE__COMPARE__TARGET__LEASE};
    static const Store__Compare__Result results[] = {STORE__COMPARE__RESULT__EQUAL,
                                                     STORE__COMPARE__RESULT__NOT_EQUAL,
                                                     STORE__COMPARE__RESULT__LESS,
                                                     STORE__COMPARE__RESULT__GREATER};
    Store__TxnRequest *txn = MSG_NEW(arena, Store__TxnRequest, store__txn_request__descriptor);
    txn->compares = ARENA_ARRAY(arena, Store__Compare *, from->compares_len + 1);
    for (size_t i = 0; i < from->compares_len; i++) {
        Store__Compare *c = MSG_NEW(arena, Store__Compare, store__compare__descriptor);
        c->key = load_data(from->compares[i].key);
        c->range_end = load_data(from->compares[i].end);
        c->target = targets[from->compares[i].target];
        c->result = results[from->compares[i].relation];
        c->number = from->compares[i].number;
        c->value = load_data(from->compares[i].value);
        txn->compares[txn->n_compares++] = c;
    }
    txn->then = ops_of(arena, from->then, from->then_len);
    txn->n_then = from->then_len;
    txn->else_ = ops_of(arena, from->otherwise, from->otherwise_len);
    txn->n_else_ = from->otherwise_len;
    return txn;
}

ProtobufCMessage *load_request(arena_t *arena, const history_entry_t *e) {
    switch (e->kind) {
    case HISTORY_TXN: return &txn_of(arena, &e->txn)->base;
    case HISTORY_GET: return &range_of(arena, e->txn.then)->base;
    case HISTORY_GRANT: {
        Store__LeaseGrant *m = MSG_NEW(arena, Store__LeaseGrant, store__lease_grant__descriptor);
        m->id = e->lease;
        m->ttl_ms = e->ttl_ms;
        return &m->base;
    }
    case HISTORY_KEEP: {
        Store__LeaseKeepAlive *m =
            MSG_NEW(arena, Store__LeaseKeepAlive, store__lease_keep_alive__descriptor);
        m->id = e->lease;
        return &m->base;
    }
    default: {
        Store__LeaseRevoke *m = MSG_NEW(arena, Store__LeaseRevoke, store__lease_revoke__descriptor);
        m->id = e->lease;
        return &m->base;
    }
    }
}

// ---- answers ------------------------------------------------------------------------------------
static history_kv_t kv_of(arena_t *arena, const Store__KeyValue *kv) {
    return (history_kv_t){keep(arena, kv->key), keep(arena, kv->value),
                          kv->create_revision,  kv->mod_revision,
                          kv->version,          kv->lease};
}

static void take_range(arena_t *arena, const Store__RangeReply *range, history_reply_t *to) {
    to->more = range->more;
    to->kvs = ARENA_ARRAY(arena, history_kv_t, range->n_kvs + 1);
    for (size_t i = 0; i < range->n_kvs; i++) to->kvs[to->kvs_len++] = kv_of(arena, range->kvs[i]);
}

static void take_txn(arena_t *arena, const Store__TxnReply *txn, history_answer_t *answer) {
    answer->succeeded = txn->succeeded;
    answer->replies = ARENA_ARRAY(arena, history_reply_t, txn->n_replies + 1);
    for (size_t i = 0; i < txn->n_replies; i++) {
        const Store__OpReply *from = txn->replies[i];
        history_reply_t *to = &answer->replies[answer->replies_len++];
        if (from->reply_case == STORE__OP_REPLY__REPLY_DELETE) to->deleted = from->delete_->deleted;
        if (from->reply_case == STORE__OP_REPLY__REPLY_RANGE) take_range(arena, from->range, to);
        if (from->reply_case == STORE__OP_REPLY__REPLY_TXN) take_txn(arena, from->txn, &to->answer);
    }
}

void load_take_answer(arena_t *arena, const ProtobufCMessage *body, history_entry_t *e) {
    if (body->descriptor == &store__txn_reply__descriptor) {
        const Store__TxnReply *txn = (const Store__TxnReply *)body;
        e->revision = txn->revision;
        take_txn(arena, txn, &e->answer);
    } else if (body->descriptor == &store__range_reply__descriptor) {
        const Store__RangeReply *range = (const Store__RangeReply *)body;
        e->revision = range->revision;
        e->answer.succeeded = true;
        e->answer.replies = ARENA_NEW(arena, history_reply_t);
        e->answer.replies_len = 1;
        take_range(arena, range, e->answer.replies);
    } else {
        const Store__LeaseReply *lease = (const Store__LeaseReply *)body;
        e->revision = lease->revision;
        if (e->kind == HISTORY_KEEP) e->ttl_ms = lease->granted_ttl_ms;
    }
}

void load_take_event(arena_t *arena, const Store__Event *from, history_watch_t *to) {
    history_event_t event = {.revision = from->kv->mod_revision, .deleted = from->deleted};
    event.kv = kv_of(arena, from->kv);
    vec_push(&to->events, event);
}

// What surely left nothing behind. Everything else may have happened, or may yet.
history_outcome_t load_outcome(err_t err) {
    switch (err) {
    case ERR_NOT_FOUND: return HISTORY_MISSING;
    case ERR_NOT_LEADER:
    case ERR_OVERLOADED:
    case ERR_INVALID:
    case ERR_EXISTS:
    case ERR_COMPACTED:
    case ERR_FUTURE_REVISION:
    case ERR_TOO_LARGE:
    case ERR_DISK_FULL:
    case ERR_DEPOSED: return HISTORY_FAILED;
    default: return HISTORY_UNKNOWN;
    }
}
