#include "actors/apiserver/server.h"

#define SECRETS KEYS_REGISTRY "secrets/"

static bool is_secret(ProtobufCBinaryData key) {
    return key.len > sizeof SECRETS - 1 && memcmp(key.data, SECRETS, sizeof SECRETS - 1) == 0;
}

static bytes_t bytes_in(ProtobufCBinaryData data) { return (bytes_t){data.data, data.len}; }

// ---- keys ---------------------------------------------------------------------------------------
err_t encryption_start(encryption_t *x, const char *path, why_t *why) {
    return is_empty(path) ? ERR_OK : sealed_keys_read(path, &x->keys, why);
}

void encryption_read_again(encryption_t *x, const char *path) {
    sealed_keys_t *keys = NULL;
    why_t why;
    if (is_empty(path) || sealed_keys_read(path, &keys, &why)) return;
    sealed_keys_destroy(&x->keys);
    x->keys = keys;
}

void encryption_forget(encryption_t *x) {
    size_t at = 0;
    void *path;
    while (map_next(&x->old, &at, NULL, &path)) free(path);
    map_done(&x->old);
    x->old = (map_t){0};
}

void encryption_stop(encryption_t *x) {
    encryption_forget(x);
    sealed_keys_destroy(&x->keys);
}

// ---- values -------------------------------------------------------------------------------------
void encryption_encrypt(actor_t *me, Store__TxnRequest *txn) {
    const server_t *s = actor_state(me);
    for (size_t i = 0; s->encryption.keys && i < txn->n_then; i++) {
        Store__PutOp *put = txn->then[i]->op_case == STORE__OP__OP_PUT ? txn->then[i]->put : NULL;
        if (!put || !is_secret(put->key)) continue;
        bytes_t value = sealed_close(actor_arena(me), s->encryption.keys, bytes_in(put->key),
                                     bytes_in(put->value));
        put->value = (ProtobufCBinaryData){value.len, (uint8_t *)value.at};
    }
}

bytes_t encryption_decrypt(actor_t *me, const Store__KeyValue *kv) {
    const server_t *s = actor_state(me);
    return is_secret(kv->key) ? sealed_open(actor_arena(me), s->encryption.keys, bytes_in(kv->key),
                                            bytes_in(kv->value))
                              : bytes_in(kv->value);
}

const char *encryption_problem(actor_t *me, const Store__KeyValue *kv) {
    const server_t *s = actor_state(me);
    if (!kv || !is_secret(kv->key)) return NULL;
    const char *problem =
        sealed_problem(actor_arena(me), s->encryption.keys, bytes_in(kv->key), bytes_in(kv->value));
    if (!problem) return NULL;
    return arena_printf(actor_arena(me), "%.*s %s", (int)kv->key.len, (const char *)kv->key.data,
                        problem);
}

// ---- the change to another key ------------------------------------------------------------------
void encryption_note(actor_t *me, const Store__KeyValue *kv) {
    server_t *s = actor_state(me);
    if (!s->encryption.keys || !is_secret(kv->key)) return;
    const char *text = (const char *)kv->key.data + sizeof SECRETS - 1;
    char *path = str_dup_n(text, kv->key.len - (sizeof SECRETS - 1));
    bool is_old = kv->value.len && !sealed_is_current(s->encryption.keys, bytes_in(kv->value));
    char *before =
        is_old ? map_put(&s->encryption.old, path, path) : map_remove(&s->encryption.old, path);
    free(before);
    if (!is_old) free(path);
}

// The Secret as it is, if nothing has changed it meanwhile.
static Store__TxnRequest *write_again(actor_t *me, const cached_t *cached) {
    arena_t *arena = actor_arena(me);
    ProtobufCMessage *secret = cached_object(arena, cached);
    object_meta(arena, secret)->resourceversion = NULL;
    blob_t *value = object_encode_stored(&secret_kind, secret);
    const char *key = arena_printf(arena, SECRETS "%s", cached->path);
    const ProtobufCBinaryData place = {strlen(key), (uint8_t *)key};
    Store__Compare *is_same = MSG_NEW(arena, Store__Compare, store__compare__descriptor);
    is_same->key = place;
    is_same->target = STORE__COMPARE__TARGET__MOD;
    is_same->number = cached->revision;
    Store__Op *op = MSG_NEW(arena, Store__Op, store__op__descriptor);
    op->op_case = STORE__OP__OP_PUT;
    op->put = MSG_NEW(arena, Store__PutOp, store__put_op__descriptor);
    op->put->key = place;
    op->put->value = (ProtobufCBinaryData){value->len, arena_dup(arena, value->at, value->len)};
    blob_unref(&value);
    Store__TxnRequest *txn = MSG_NEW(arena, Store__TxnRequest, store__txn_request__descriptor);
    txn->compares = arena_dup(arena, &is_same, sizeof(void *));
    txn->then = arena_dup(arena, &op, sizeof(void *));
    txn->n_compares = txn->n_then = 1;
    return txn;
}

static void run(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    encryption_t *x = &s->encryption;
    size_t at = 0;
    void *path;
    while (map_next(&x->old, &at, NULL, &path)) {
        const cached_t *cached = cache_get(&s->cache, &secret_kind, path);
        map_remove(&x->old, path);
        free(path);
        if (!cached) continue;
        const identity_t who = rights_identify(actor_arena(me), job->from, NULL);
        job->deadline_ms = actor_now_ms(me) + JOB_TIMEOUT_MS;
        job_send(me, job, &who, write_again(me, cached));
        return;
    }
    log_info("apiserver", "%zu Secrets are stored anew, with key \"%s\"", x->written,
             sealed_keys_first(x->keys));
    job_end(me, job);
}

// A compare that fails: another client has changed the Secret, and so used the new key already.
static void on_txn(actor_t *me, job_t *job, const Store__TxnReply *reply) {
    server_t *s = actor_state(me);
    s->encryption.written += reply->succeeded;
    job_set_runnable(s, job);
}

static void destroy(actor_t *me, job_t *job) {
    ((server_t *)actor_state(me))->encryption.is_writing = false;
}

static const job_type_t encryption_job = {.run = run, .on_txn = on_txn, .destroy = destroy};

void encryption_renew(actor_t *me) {
    server_t *s = actor_state(me);
    if (!s->feed.is_ready || !map_len(&s->encryption.old) || s->encryption.is_writing) return;
    Api__CurrentRevision none = API__CURRENT_REVISION__INIT;
    s->encryption.is_writing = true;
    s->encryption.written = 0;
    job_start(me, job_own(me, actor_address(me), &none.base, &encryption_job, NULL, 0));
}
