// transaction - a decision as a transaction of the store, and as text.
#include "actors/apiserver/decision/addresses.h"
#include "actors/shared/restore/deleted.h"

static ProtobufCBinaryData binary(const char *text) {
    return (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
}

typedef struct {
    arena_t *arena;
    Store__TxnRequest *txn;
    Store__Compare **compares;
    Store__Op **then, **otherwise;
} txn_builder_t;

static void txn_begin(arena_t *arena, size_t max, txn_builder_t *b) {
    b->arena = arena;
    b->txn = MSG_NEW(arena, Store__TxnRequest, store__txn_request__descriptor);
    b->compares = b->txn->compares = ARENA_ARRAY(arena, Store__Compare *, max);
    b->then = b->txn->then = ARENA_ARRAY(arena, Store__Op *, max);
    b->otherwise = b->txn->else_ = ARENA_ARRAY(arena, Store__Op *, max);
}

static void txn_expect(txn_builder_t *b, const char *key, Store__Compare__Target target,
                       int64_t number) {
    Store__Compare *c = MSG_NEW(b->arena, Store__Compare, store__compare__descriptor);
    c->key = binary(key);
    c->target = target;
    c->number = number;
    b->compares[b->txn->n_compares++] = c;
}

static void txn_put(txn_builder_t *b, const char *key, bytes_t value, int64_t lease) {
    Store__Op *op = MSG_NEW(b->arena, Store__Op, store__op__descriptor);
    op->op_case = STORE__OP__OP_PUT;
    op->put = MSG_NEW(b->arena, Store__PutOp, store__put_op__descriptor);
    op->put->key = binary(key);
    op->put->value = (ProtobufCBinaryData){value.len, (uint8_t *)value.at};
    op->put->lease = lease;
    b->then[b->txn->n_then++] = op;
}

static void txn_delete(txn_builder_t *b, const char *key) {
    Store__Op *op = MSG_NEW(b->arena, Store__Op, store__op__descriptor);
    op->op_case = STORE__OP__OP_DELETE;
    op->delete_ = MSG_NEW(b->arena, Store__DeleteOp, store__delete_op__descriptor);
    op->delete_->key = binary(key);
    b->then[b->txn->n_then++] = op;
}

static Store__Op *read_op(arena_t *arena, const char *key) {
    Store__Op *op = MSG_NEW(arena, Store__Op, store__op__descriptor);
    op->op_case = STORE__OP__OP_RANGE;
    op->range = MSG_NEW(arena, Store__RangeRequest, store__range_request__descriptor);
    op->range->key = binary(key);
    return op;
}

// Lost: tell what stands there.
static void txn_else_read(txn_builder_t *b, const char *key) {
    b->otherwise[b->txn->n_else_++] = read_op(b->arena, key);
}

// The other objects are as they were when it was decided what becomes of them.
static void txn_add_others(deciding_t *d, txn_builder_t *b) {
    for (size_t i = 0; i < d->also_len; i++) {
        const also_t *also = &d->also[i];
        Meta__ObjectMeta *meta = object_meta(d->arena, also->obj);
        int64_t revision;
        err_t err = revision_parse(meta->resourceversion, &revision);
        assert(!err);
        meta->resourceversion = NULL;
        blob_t *value CLEANUP(blob_unref) = object_encode_stored(also->kind, also->obj);
        const char *key = keys_object(d->arena, also->kind, or_empty(meta->namespace_), meta->name);
        txn_expect(b, key, STORE__COMPARE__TARGET__MOD, revision);
        txn_put(b, key, (bytes_t){arena_dup(d->arena, value->at, value->len), value->len}, 0);
    }
}

// A compare and a read for each of many node ports would not fit into one transaction. Instead no
// node port may have been taken since the cache's revision. Otherwise the request is decided again.
enum { COMPARED_KEYS_MAX = 256 };

static void txn_expect_no_new_port(deciding_t *d, txn_builder_t *b) {
    char *end = arena_strdup(d->arena, KEYS_PORTS);
    end[strlen(end) - 1]++;
    txn_expect(b, KEYS_PORTS, STORE__COMPARE__TARGET__MOD, d->world->allocs_revision + 1);
    Store__Compare *all = b->compares[b->txn->n_compares - 1];
    all->range_end = binary(end);
    all->result = STORE__COMPARE__RESULT__LESS;
}

static void txn_take(deciding_t *d, txn_builder_t *b, const char *alloc_key, const char *owner) {
    txn_expect(b, alloc_key, STORE__COMPARE__TARGET__VERSION, 0);
    txn_put(b, alloc_key, bytes_of_str(owner), 0);
    txn_else_read(b, alloc_key);
    const char *ip = address_of_key(d->arena, alloc_key);
    if (!ip) return;
    blob_t *value CLEANUP(blob_unref) = address_stored(d, ip);
    txn_put(b, keys_object(d->arena, &ipaddress_kind, "", ip),
            (bytes_t){arena_dup(d->arena, value->at, value->len), value->len}, 0);
}

static void txn_give(deciding_t *d, txn_builder_t *b, const char *alloc_key) {
    const char *ip = address_of_key(d->arena, alloc_key);
    txn_delete(b, alloc_key);
    if (ip) txn_delete(b, keys_object(d->arena, &ipaddress_kind, "", ip));
}

// The compare and the read that every write begins with; and, when it creates, the namespace as it
// was judged: a namespace that begins to terminate meanwhile fails the compare.
static const char *txn_begin_write(deciding_t *d, const alloc_plan_t *allocs, txn_builder_t *b) {
    const char *name = object_meta_read(d->obj)->name;
    size_t keys = allocs ? allocs->take_len + allocs->give_len : 0;
    txn_begin(d->arena, 2 * keys + d->also_len + 4, b);
    const char *key = keys_object(d->arena, d->r->stored, d->r->ns, name);
    if (d->present->exists)
        txn_expect(b, key, STORE__COMPARE__TARGET__MOD, d->present->revision);
    else // sent late it must not come behind a life that began and ended meanwhile
        txn_expect(b, key, STORE__COMPARE__TARGET__UNCHANGED, d->present->revision);
    txn_else_read(b, key);
    if (!d->present->exists && d->r->stored->namespaced) {
        const char *ns = keys_object(d->arena, &namespace_kind, "", d->r->ns);
        txn_expect(b, ns, STORE__COMPARE__TARGET__MOD, d->world->ns.revision);
        txn_else_read(b, ns);
    }
    const char *owner = keys_path(d->arena, d->r->stored, d->r->ns, name);
    bool has_many = keys > COMPARED_KEYS_MAX && allocs->take_len;
    if (has_many) txn_expect_no_new_port(d, b);
    for (size_t i = 0; allocs && i < allocs->take_len; i++) {
        if (has_many && has_prefix(allocs->take[i], KEYS_PORTS))
            txn_put(b, allocs->take[i], bytes_of_str(owner), 0);
        else
            txn_take(d, b, allocs->take[i], owner);
    }
    for (size_t i = 0; allocs && i < allocs->give_len; i++) txn_give(d, b, allocs->give[i]);
    txn_add_others(d, b);
    return key;
}

static blob_t *stored_form(deciding_t *d) {
    object_meta(d->arena, d->obj)->resourceversion = NULL;
    return object_encode_stored(d->r->stored, d->obj);
}

// Events go by themselves: they are put under a lease of the store. One serves all events of a
// twelfth of the time that they are kept. NULL: it must be asked for first.
static const answer_t *expiry(deciding_t *d) {
    Store__LeaseGrant *grant = MSG_NEW(d->arena, Store__LeaseGrant, store__lease_grant__descriptor);
    grant->ttl_ms = d->world->event_ttl_ms + d->world->event_ttl_ms / 12;
    return decide_call(d, &(call_t){CALL_EVENT_LEASE, "store", &grant->base});
}

// Pods are deleted in several writes, and also by writes to the objects that own them. A volume is
// deleted only after its status has become Released.
static bool leads_to_deletions(const deciding_t *d) {
    const scale_paths_t *scale = d->r->stored->scale;
    int64_t before, after;
    if (!d->present->exists) return false;
    if (d->r->stored == &persistentvolume_kind && d->change == CHANGE_STATUS) return true;
    return object_meta_read(d->obj)->deletiontimestamp ||
           (scale && msg_int_at(d->present->obj, scale->spec_replicas, &before) &&
            msg_int_at(d->obj, scale->spec_replicas, &after) && after < before);
}

static bool is_known_to_conform(const deciding_t *d) {
    if (d->defaulted_kind != d->r->stored || !custom_schema(d->r->stored)) return false;
    return streq(d->defaulted_content, or_empty(((const Custom__Object *)d->obj)->content));
}

// Other writes leave room for a status, and a status leaves room for the marks of a deletion. A
// stored object that is larger may keep its size.
static size_t size_limit(const deciding_t *d, size_t wanted_bytes) {
    enum { RESERVE_BYTES = 4096 };
    size_t reserves = d->change == CHANGE_DELETE ? 0 : d->change == CHANGE_STATUS ? 1 : 2;
    size_t limit = OBJECT_MAX_BYTES - reserves * RESERVE_BYTES;
    if (wanted_bytes <= limit || !d->present->exists) return limit;
    deciding_t before = *d;
    before.obj = msg_dup(d->arena, d->present->obj);
    blob_t *stored CLEANUP(blob_unref) = stored_form(&before);
    return stored->len > limit && stored->len <= OBJECT_MAX_BYTES ? stored->len : limit;
}

// Returns NULL unless the object is worth keeping, and this is the first step of its deletion or a
// late last one.
static Store__Op *copy_of_deleted(const deciding_t *d, bool is_removal) {
    enum { SEAL_MAX_BYTES = 1024 };
    const kind_t *k = d->r->stored;
    const ProtobufCMessage *old = d->present->obj;
    bool is_due = (d->change == CHANGE_DELETE && !object_meta_read(old)->deletiontimestamp) ||
                  (is_removal && deleted_ends_late(k, old, d->world->now_wall_ms));
    if (!is_due || !d->world->keeps_deleted || !deleted_is_kept(k, old)) return NULL;
    blob_t *value CLEANUP(blob_unref) = object_encode_stored(k, old);
    if (value->len > OBJECT_MAX_BYTES - SEAL_MAX_BYTES) return NULL;
    txn_builder_t b;
    txn_begin(d->arena, 1, &b);
    txn_put(&b,
            deleted_key(d->arena, k, old, or_empty(d->r->who.user), d->world->now_wall_ms,
                        value->len),
            (bytes_t){arena_dup(d->arena, value->at, value->len), value->len}, 0);
    return b.then[0];
}

void decide_put(deciding_t *d, Api__Outcome outcome, const alloc_plan_t *allocs) {
    if (d->r->dry_run) {
        decide_reply(d, d->obj, outcome);
        return;
    }
    int64_t lease = 0;
    if (d->r->stored->strategy & STRATEGY_EXPIRES) {
        const answer_t *answer = expiry(d);
        if (!answer) return;
        lease = ((const Store__LeaseReply *)answer->reply)->id;
    }
    blob_t *value CLEANUP(blob_unref) = stored_form(d);
    size_t limit = size_limit(d, value->len);
    if (value->len > limit) {
        decide_fail_err(d, ERR_TOO_LARGE, arena_printf(d->arena, "limit is %zu", limit));
        return;
    }
    txn_builder_t b;
    const char *key = txn_begin_write(d, allocs, &b);
    txn_put(&b, key, blob_bytes(value), lease);
    b.txn->frees_space = leads_to_deletions(d);
    bool conforms = is_known_to_conform(d);
    *d->out = (decision_t){.kind = DECISION_WRITE,
                           .obj = d->obj,
                           .outcome = outcome,
                           .txn = b.txn,
                           .value = x_steal(&value),
                           .copy = copy_of_deleted(d, false),
                           .changes_others = d->also_len > 0,
                           .conforms = conforms};
}

void decide_remove(deciding_t *d) {
    if (d->r->dry_run) {
        decide_reply(d, d->obj, API__OUTCOME__DELETED);
        return;
    }
    alloc_plan_t allocs = {0};
    if (d->r->stored == &service_kind)
        service_release(d->arena, (const Core__Service *)d->obj, &allocs);
    if (d->r->stored == &machine_kind)
        machine_release(d->arena, (const Machines__Machine *)d->obj, &allocs);
    txn_builder_t b;
    const char *key = txn_begin_write(d, &allocs, &b);
    txn_delete(&b, key);
    b.txn->frees_space = d->also_len > 0; // an eviction also writes its disruption budget
    *d->out = (decision_t){.kind = DECISION_WRITE,
                           .obj = d->obj,
                           .outcome = API__OUTCOME__DELETED,
                           .revision = d->present->revision,
                           .txn = b.txn,
                           .value = stored_form(d),
                           .copy = copy_of_deleted(d, true),
                           .changes_others = d->also_len > 0};
}

Store__TxnRequest *request_removal(arena_t *arena, const request_t *r, int64_t revision) {
    const char *key = keys_object(arena, r->stored, r->ns, r->name);
    txn_builder_t b;
    txn_begin(arena, 1, &b);
    txn_expect(&b, key, STORE__COMPARE__TARGET__CREATE, revision + 1);
    b.compares[0]->result = STORE__COMPARE__RESULT__LESS;
    txn_delete(&b, key);
    return b.txn;
}

// ---- reading what stands there ------------------------------------------------------------------
namespace_state_t namespace_state_of(const ProtobufCMessage *ns, int64_t revision) {
    const Meta__ObjectMeta *meta = object_meta_read(ns);
    namespace_state_t state = {.exists = true,
                               .is_terminating = meta->deletiontimestamp,
                               .revision = revision};
    memcpy(state.uid, or_empty(meta->uid), strnlen(or_empty(meta->uid), sizeof state.uid - 1));
    return state;
}

bool request_may_create(const request_t *r) {
    return !*r->sub && r->verb != VERB_GET && r->verb != VERB_DELETE;
}

Store__TxnRequest *request_state(arena_t *arena, const request_t *r) {
    Store__TxnRequest *txn = MSG_NEW(arena, Store__TxnRequest, store__txn_request__descriptor);
    txn->then = ARENA_ARRAY(arena, Store__Op *, 2);
    txn->then[txn->n_then++] = read_op(arena, keys_object(arena, r->stored, r->ns, r->name));
    if (r->stored->namespaced && request_may_create(r))
        txn->then[txn->n_then++] = read_op(arena, keys_object(arena, &namespace_kind, "", r->ns));
    return txn;
}

// ---- printing -----------------------------------------------------------------------------------
static const char *outcome_name(Api__Outcome outcome) {
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value(&api__outcome__descriptor, outcome);
    return value ? value->name : "?";
}

static void print_key(ProtobufCBinaryData key, text_t *out) { text_addn(out, key.data, key.len); }

static void print_call(const call_t *call, text_t *out) {
    text_addf(out, "call %s: %s", call->to, call->name);
    bool reads = call->request->descriptor == &store__txn_request__descriptor;
    const Store__TxnRequest *txn = (const Store__TxnRequest *)call->request;
    for (size_t i = 0; reads && i < txn->n_then; i++) {
        text_addc(out, ' ');
        print_key(txn->then[i]->range->key, out);
    }
    text_addc(out, '\n');
}

void decision_print(const decision_t *d, text_t *out) {
    for (size_t i = 0; i < d->calls_len; i++) print_call(&d->calls[i], out);
    if (d->kind == DECISION_CALL) return;
    if (d->kind == DECISION_RENAME) {
        text_addf(out, "rename %s\n", *d->naming.name ? d->naming.name : d->naming.prefix);
        return;
    }
    if (d->kind == DECISION_FAIL) {
        text_addf(out, "fail %d %s\n", d->status->code, or_empty(d->status->message));
        return;
    }
    text_addf(out, "%s %s\n", d->kind == DECISION_REPLY ? "reply" : "write",
              outcome_name(d->outcome));
    for (size_t i = 0; d->txn && i < d->txn->n_compares; i++) {
        const Store__Compare *c = d->txn->compares[i];
        bool since = c->target == STORE__COMPARE__TARGET__UNCHANGED;
        text_addf(out, "  if %s",
                  c->target == STORE__COMPARE__TARGET__MOD ? "revision of "
                  : since                                  ? ""
                                                           : "version of ");
        print_key(c->key, out);
        text_addf(out, " is %s%lld\n", since ? "unchanged after " : "", (long long)c->number);
    }
    for (size_t i = 0; d->txn && i < d->txn->n_then; i++) {
        const Store__Op *op = d->txn->then[i];
        bool is_put = op->op_case == STORE__OP__OP_PUT;
        text_add(out, is_put ? "  put " : "  delete ");
        print_key(is_put ? op->put->key : op->delete_->key, out);
        if (is_put && op->put->lease) text_addf(out, " lease %lld", (long long)op->put->lease);
        text_addc(out, '\n');
    }
}
