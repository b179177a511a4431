// deleted_requests - lists, reads and erases the copies of deleted objects (deleted.proto).
//
// No cache has them, so each request is one transaction of the store.
#include "actors/apiserver/verbs/verbs.h"
#include "actors/shared/restore/deleted.h"
#include "runtime/api/message/repeated.h"
#include "troupe/deleted.pb-c.h"

enum { PAGE_KEYS = 1024, ERASE_MAX = 256 };

static ProtobufCBinaryData binary(const char *text) {
    return (ProtobufCBinaryData){.len = strlen(text), .data = (uint8_t *)text};
}

// The key of a copy is its id, a '%' and the user. '&' follows '%'.
static ProtobufCBinaryData key_of(arena_t *arena, const char *id, char end) {
    return binary(arena_printf(arena, DELETED_KEYS "%s%c", id, end));
}

static Store__Op *add_op(arena_t *arena, Store__TxnRequest *txn, Store__Op__OpCase kind) {
    Store__Op *op = msg_new(arena, &store__op__descriptor);
    op->op_case = kind;
    REPEATED_ADD(arena, txn, then, op);
    return op;
}

static void add_read(arena_t *arena, Store__TxnRequest *txn, const ProtobufCMessage *body) {
    Store__RangeRequest *range = msg_new(arena, &store__range_request__descriptor);
    add_op(arena, txn, STORE__OP__OP_RANGE)->range = range;
    if (body->descriptor == &deleted__read_deleted__descriptor) {
        range->key = key_of(arena, ((const Deleted__ReadDeleted *)body)->id, '%');
        range->range_end = key_of(arena, ((const Deleted__ReadDeleted *)body)->id, '&');
        range->limit = 1;
        return;
    }
    const ProtobufCBinaryData after = ((const Deleted__ListDeleted *)body)->after;
    const char *from =
        arena_printf(arena, "%.*s\1", (int)after.len, after.len ? (const char *)after.data : "");
    range->key = binary(has_prefix(from, DELETED_KEYS) ? from : DELETED_KEYS);
    range->range_end = binary(DELETED_KEYS_END);
    range->limit = PAGE_KEYS;
    range->keys_only = true;
}

static void run(actor_t *me, job_t *job) {
    arena_t *arena = actor_arena(me);
    const identity_t who = rights_identify(arena, job->from, job->principal);
    const ProtobufCMessage *body = job_body(me, job);
    const Deleted__EraseDeleted *erase =
        body->descriptor == &deleted__erase_deleted__descriptor ? (const void *)body : NULL;
    Store__TxnRequest *txn = msg_new(arena, &store__txn_request__descriptor);
    if (!identity_is_in(&who, GROUP_MASTERS) && !identity_is_role(&who, "controllers"))
        return job_fail(me, job, ERR_FORBIDDEN, "only an administrator may use deleted objects");
    if (erase && erase->n_ids > ERASE_MAX)
        return job_fail(me, job, ERR_TOO_LARGE, "too many copies in one request");
    for (size_t i = 0; erase && i < erase->n_ids; i++) {
        Store__DeleteOp *op = msg_new(arena, &store__delete_op__descriptor);
        op->key = key_of(arena, erase->ids[i], '%');
        op->range_end = key_of(arena, erase->ids[i], '&');
        add_op(arena, txn, STORE__OP__OP_DELETE)->delete_ = op;
    }
    if (!erase) add_read(arena, txn, body);
    job_send(me, job, &who, txn);
}

static void on_txn(actor_t *me, job_t *job, const Store__TxnReply *txn) {
    Deleted__DeletedReply reply = DELETED__DELETED_REPLY__INIT;
    const Store__RangeReply *read =
        txn->n_replies && txn->replies[0]->reply_case == STORE__OP_REPLY__REPLY_RANGE
            ? txn->replies[0]->range
            : NULL;
    if (read && job->body_type == &deleted__read_deleted__descriptor) {
        if (!read->n_kvs) return job_fail(me, job, ERR_NOT_FOUND, "the copy is no longer kept");
        const bytes_t value = encryption_decrypt(me, read->kvs[0]);
        reply.value =
            (ProtobufCBinaryData){.len = value.at ? value.len : 0, .data = (uint8_t *)value.at};
    } else if (read) {
        reply.keys = ARENA_ARRAY(actor_arena(me), ProtobufCBinaryData, read->n_kvs + 1);
        for (; reply.n_keys < read->n_kvs; reply.n_keys++)
            reply.keys[reply.n_keys] = read->kvs[reply.n_keys]->key;
        reply.has_more = read->more && read->n_kvs;
    }
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

const job_type_t deleted_job = {.run = run, .on_txn = on_txn};
