// key_rotation - writes the Secrets again that are not stored under the first key (encryption.h).
#include "actors/apiserver/startup/startup.h"

enum { PAUSE_MS = 1000 }; // after a write that failed

typedef struct {
    size_t written;
    bool is_writing; // also during the pause
    bool is_done;
} key_rotation_t;

// The Secret as it is, if nothing has changed it meanwhile.
static Store__TxnRequest *write_again(actor_t *me, const cached_t *cached) {
    arena_t *arena = actor_arena(me);
    ProtobufCMessage *secret = cached_object(arena, cached);
    object_meta(arena, secret)->resourceversion = NULL;
    blob_t *value = object_encode_stored(&secret_kind, secret);
    const char *key = arena_printf(arena, KEYS_SECRETS "%s", cached->path);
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
    key_rotation_t *rotation = module_state(me, MODULE_KEY_ROTATION);
    encryption_t *x = &s->encryption;
    size_t at = 0;
    void *path;
    while (map_next(&x->old, &at, NULL, &path)) {
        const cached_t *cached = cache_get(&s->cache, &secret_kind, path);
        if (!cached) {
            free(map_remove(&x->old, path));
            continue;
        }
        const identity_t who = rights_identify(actor_arena(me), job->from, NULL);
        job->deadline_ms = actor_now_ms(me) + JOB_TIMEOUT_MS;
        job_send(me, job, &who, write_again(me, cached));
        return;
    }
    log_info("apiserver", "%zu Secrets are stored anew, with key \"%s\"", rotation->written,
             sealed_keys_first(x->keys));
    rotation->is_done = true;
    job_end(me, job);
}

// The watch event of this write, or of another client's, takes the Secret off the list.
static void on_txn(actor_t *me, job_t *job, const Store__TxnReply *reply) {
    key_rotation_t *rotation = module_state(me, MODULE_KEY_ROTATION);
    rotation->written += reply->succeeded;
    job_wait_cache(me, job, reply->revision);
}

static void destroy(actor_t *me, job_t *job) {
    key_rotation_t *rotation = module_state(me, MODULE_KEY_ROTATION);
    rotation->is_writing = !rotation->is_done;
    if (rotation->is_writing) actor_timer(me, module_tag(MODULE_KEY_ROTATION, 0), PAUSE_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    ((key_rotation_t *)module_state(me, MODULE_KEY_ROTATION))->is_writing = false;
}

static const job_type_t encryption_job = {.run = run, .on_txn = on_txn, .destroy = destroy};

static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    key_rotation_t *rotation = module_state(me, MODULE_KEY_ROTATION);
    if (!s->feed.is_ready || !map_len(&s->encryption.old) || rotation->is_writing) return;
    // A master with the keyring of another cluster would make all Secrets unreadable for the rest.
    if (!shared_keys_are_agreed(me)) return;
    Api__CurrentRevision none = API__CURRENT_REVISION__INIT;
    *rotation = (key_rotation_t){.is_writing = true};
    job_start(me, job_own(me, actor_address(me), &none.base, &encryption_job, NULL, 0));
}

const module_t key_rotation_module = {.state_size = sizeof(key_rotation_t),
                                      .settle = settle,
                                      .on_timer = on_timer};
