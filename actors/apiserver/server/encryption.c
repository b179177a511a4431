#include "actors/apiserver/server/server.h"
#include "actors/shared/restore/deleted.h"

static bool is_secret(ProtobufCBinaryData key) {
    return key.len > sizeof KEYS_SECRETS - 1 &&
           memcmp(key.data, KEYS_SECRETS, sizeof KEYS_SECRETS - 1) == 0;
}

static bytes_t bytes_in(ProtobufCBinaryData data) { return (bytes_t){data.data, data.len}; }

// ---- keys ---------------------------------------------------------------------------------------
static void join_keys(encryption_t *x) {
    sealed_keys_destroy(&x->keys);
    x->keys = sealed_keys_join(x->of_file, x->ring);
}

// Another master may encrypt with a key of the cluster that this master's own file lacks.
static err_t read_files(const apiserver_args_t *args, sealed_keys_t **ret_keys, why_t *why) {
    sealed_keys_t *shared = NULL;
    if (is_empty(args->encryption_keys)) return ERR_OK;
    const err_t err = sealed_keys_read(args->encryption_keys, ret_keys, why);
    if (!err && !is_empty(args->shared_keys) && !sealed_keys_read(args->shared_keys, &shared, NULL))
        sealed_keys_add(*ret_keys, &shared);
    return err;
}

err_t encryption_start(encryption_t *x, const apiserver_args_t *args, why_t *why) {
    err_t err = read_files(args, &x->of_file, why);
    join_keys(x);
    x->changes++;
    return err;
}

void encryption_read_again(encryption_t *x, const apiserver_args_t *args) {
    sealed_keys_t *keys = NULL;
    why_t why;
    // The cluster may have begun to encrypt before this master could restart.
    if (is_empty(args->encryption_keys) && !is_empty(args->shared_keys))
        (void)!sealed_keys_read(args->shared_keys, &keys, &why);
    if (read_files(args, &keys, &why) || !keys) return;
    sealed_keys_destroy(&x->of_file);
    x->of_file = keys;
    x->changes++;
    join_keys(x);
}

static const char *active_id(const encryption_t *x, const Keys__Keyring *ring) {
    const Keys__Key *key = keyring_sealing_key(ring, x->of_file);
    return key ? key->id : "";
}

static void mark_old(encryption_t *x, char *path) { free(map_put(&x->old, path, path)); }

void encryption_set_keyring(actor_t *me, const Keys__Keyring *ring) {
    server_t *s = actor_state(me);
    encryption_t *x = &s->encryption;
    bool has_new_key = !streq(active_id(x, x->ring), active_id(x, ring));
    x->ring = ring;
    x->changes += has_new_key;
    join_keys(x);
    cached_list_t all = {0};
    if (!has_new_key || cache_snapshot(&s->cache, &secret_kind, "", NULL, 0, 0, &all)) return;
    for (size_t i = 0; i < all.len; i++) mark_old(x, str_dup(all.at[i]->path));
    cached_list_done(&all);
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
    sealed_keys_destroy(&x->of_file);
    sealed_keys_destroy(&x->keys);
}

// ---- values -------------------------------------------------------------------------------------
static bool is_sealed_at(actor_t *me, ProtobufCBinaryData key) {
    deleted_copy_t copy;
    return is_secret(key) ||
           (key.len > strlen(DELETED_KEYS) &&
            !memcmp(key.data, DELETED_KEYS, strlen(DELETED_KEYS)) &&
            deleted_parse(actor_arena(me), bytes_in(key), &copy) && deleted_is_secret(&copy));
}

void encryption_encrypt(actor_t *me, Store__TxnRequest *txn) {
    const server_t *s = actor_state(me);
    for (size_t i = 0; s->encryption.keys && i < txn->n_then; i++) {
        Store__PutOp *put = txn->then[i]->op_case == STORE__OP__OP_PUT ? txn->then[i]->put : NULL;
        if (!put || !is_sealed_at(me, put->key)) continue;
        bytes_t value = sealed_close(actor_arena(me), s->encryption.keys, bytes_in(put->key),
                                     bytes_in(put->value));
        put->value = (ProtobufCBinaryData){value.len, (uint8_t *)value.at};
    }
}

bytes_t encryption_decrypt(actor_t *me, const Store__KeyValue *kv) {
    const server_t *s = actor_state(me);
    if (!is_sealed_at(me, kv->key)) return bytes_in(kv->value);
    return sealed_open(actor_arena(me), s->encryption.keys, bytes_in(kv->key), bytes_in(kv->value));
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
    const char *text = (const char *)kv->key.data + sizeof KEYS_SECRETS - 1;
    char *path = str_dup_n(text, kv->key.len - (sizeof KEYS_SECRETS - 1));
    // Masters whose files begin with different keys would write a Secret by turns, without end. So
    // without a keyring only the values count that are read at the start.
    bool counts = !s->feed.is_ready || *active_id(&s->encryption, s->encryption.ring);
    if (counts && kv->value.len && !sealed_is_current(s->encryption.keys, bytes_in(kv->value))) {
        mark_old(&s->encryption, path);
        return;
    }
    free(map_remove(&s->encryption.old, path));
    free(path);
}
