#include "cli/dev/dev_state.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/snapshot_ops.h"
#include "runtime/actor/targets.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"

enum {
    TIMEOUT_MS = 10 * 1000,
    PAUSE_MS = 30 * 1000, // ends the controllers' pause if this command is killed
    TXN_OPS_MAX = MVCC_TXN_OPS_MAX / 2,
    TXN_BYTES_MAX = 1 << 20, // one more object may follow
};

typedef VEC(Store__KeyValue *) key_values_t;

err_t dev_state_save(const char *folder, const char *file, why_t *why) {
    CLEANUP(free_charp) char *socket = str_printf("%s/troupe.sock", folder);
    snapshot_content_t saved;
    const store_ops_t store = {.socket = socket, .is_quiet = true};
    return snapshot_save(&store, file, NULL, &saved, why);
}

// ---- reading ------------------------------------------------------------------------------------
static err_t read_saved(arena_t *arena, const char *file, key_values_t *all, why_t *why) {
    CLEANUP(snapshot_reader_destroy) snapshot_reader_t *reader = NULL;
    Store__SnapshotChunk *chunk = NULL;
    err_t err = snapshot_open(files_real(), file, &reader, why);
    while (!err && !(err = snapshot_next(reader, arena, &chunk, why)) && chunk)
        for (size_t i = 0; i < chunk->n_kvs; i++) {
            const Store__KeyValue *kv = chunk->kvs[i];
            if (!state_is_readable(kv))
                return why_set(why, ERR_UNSUPPORTED, "%s: %.*s is encrypted", file,
                               (int)kv->key.len, (const char *)kv->key.data);
            vec_push(all, msg_dup(arena, &kv->base));
        }
    return err;
}

static err_t read_pages(client_t *store, arena_t *arena, key_values_t *all, int64_t *ret_revision,
                        why_t *why) {
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    range.key = range.range_end = (ProtobufCBinaryData){1, (uint8_t *)""};
    for (;;) {
        Store__RangeReply *page;
        err_t err = store_ask(store, arena, "store", &range.base, &store__range_reply__descriptor,
                              (void **)&page, why);
        if (err) return err;
        for (size_t i = 0; i < page->n_kvs; i++) vec_push(all, page->kvs[i]);
        if (!range.revision) *ret_revision = range.revision = page->revision;
        if (!page->more || !page->n_kvs) return ERR_OK;
        const ProtobufCBinaryData *last = &page->kvs[page->n_kvs - 1]->key;
        char *next = arena_strndup(arena, (const char *)last->data, last->len);
        range.key = (ProtobufCBinaryData){last->len + 1, (uint8_t *)next};
    }
}

err_t dev_state_read(client_t *store, arena_t *arena, state_keys_t *ret_keys, int64_t *ret_revision,
                     why_t *why) {
    key_values_t all = {0};
    const err_t err = read_pages(store, arena, &all, ret_revision, why);
    *ret_keys = (state_keys_t){ARENA_ARRAY(arena, Store__KeyValue *, all.len + 1), all.len};
    for (size_t i = 0; i < all.len; i++) ret_keys->at[i] = all.at[i];
    vec_done(&all);
    return err;
}

// ---- writing ------------------------------------------------------------------------------------
static err_t write_ops(client_t *store, arena_t *arena, Store__Op **ops, size_t len, why_t *why) {
    err_t err = ERR_OK;
    while (len && !err) {
        Store__TxnRequest txn = STORE__TXN_REQUEST__INIT;
        txn.then = ops;
        for (size_t bytes = 0;
             txn.n_then < len && txn.n_then < TXN_OPS_MAX && bytes < TXN_BYTES_MAX;)
            bytes += protobuf_c_message_get_packed_size(&ops[txn.n_then++]->base);
        void *reply;
        err =
            store_ask(store, arena, "store", &txn.base, &store__txn_reply__descriptor, &reply, why);
        ops += txn.n_then;
        len -= txn.n_then;
    }
    return err;
}

static err_t write_difference(client_t *store, arena_t *arena, state_keys_t saved, why_t *why) {
    state_keys_t present;
    int64_t revision;
    err_t err = dev_state_read(store, arena, &present, &revision, why);
    state_plan_t plan = state_plan(arena, present, saved);
    for (size_t i = 0; i < STATE_STEPS && !err; i++)
        err = write_ops(store, arena, plan.steps[i].at, plan.steps[i].len, why);
    return err;
}

// ---- controllers --------------------------------------------------------------------------------
static err_t clear_faults(client_t *client, arena_t *arena, why_t *why) {
    Actor__ClearFaults all = ACTOR__CLEAR_FAULTS__INIT;
    void *reply;
    return admin_ask(client, arena, &all.base, &actor__done__descriptor, &reply, why);
}

static err_t hit_controllers(client_t *client, arena_t *arena, const Actor__ActorInfos *actors,
                             Actor__FaultRule__Kind kind, why_t *why) {
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = "restore";
    rule.kind = kind;
    rule.for_ms = kind == ACTOR__FAULT_RULE__KIND__PAUSE ? PAUSE_MS : 0;
    const fault_wish_t wish = {&rule, (const char *const[]){"controllers"}, 1};
    Chaos__Inject order;
    void *reply;
    err_t err = targets_resolve(arena, actors, &wish, &order, why);
    return err ? err
               : admin_ask(client, arena, &order.base, &chaos__injected__descriptor, &reply, why);
}

// Controllers would act on a state that is half put back, so they are paused. Afterwards they are
// restarted: only a new leader waits until the caches of all kinds have the writes.
static err_t write_without_controllers(client_t *client, arena_t *arena, state_keys_t saved,
                                       why_t *why) {
    Actor__ListActors list = ACTOR__LIST_ACTORS__INIT;
    void *actors;
    err_t err = admin_ask(client, arena, &list.base, &actor__actor_infos__descriptor, &actors, why);
    if (!err) err = hit_controllers(client, arena, actors, ACTOR__FAULT_RULE__KIND__PAUSE, why);
    if (!err) err = write_difference(client, arena, saved, why);
    return err ? err : hit_controllers(client, arena, actors, ACTOR__FAULT_RULE__KIND__KILL, why);
}

static err_t restore(const char *folder, arena_t *arena, state_keys_t saved, why_t *why) {
    static const ProtobufCMessageDescriptor *const replies[] = {
        &store__range_reply__descriptor, &store__txn_reply__descriptor, &actor__done__descriptor,
        &actor__actor_infos__descriptor, &chaos__injected__descriptor,  NULL};
    const client_options_t to = {.socket = arena_printf(arena, "%s/troupe.sock", folder),
                                 .timeout_ms = TIMEOUT_MS,
                                 .peer = "store",
                                 .role = "admin",
                                 .replies = replies};
    CLEANUP(client_destroy) client_t *client = NULL;
    err_t err = client_new(&to, &client, why);
    if (!err) err = clear_faults(client, arena, why);
    if (err) return err;
    err = write_without_controllers(client, arena, saved, why);
    err_t resumed = clear_faults(client, arena, err ? NULL : why);
    return err ? err : resumed;
}

err_t dev_state_put(const char *folder, state_keys_t keys, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR);
    return restore(folder, &arena, keys, why);
}

err_t dev_state_restore(const char *folder, const char *file, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    key_values_t saved = {0};
    err_t err = read_saved(&arena, file, &saved, why);
    if (!err) err = dev_state_put(folder, (state_keys_t){saved.at, saved.len}, why);
    vec_done(&saved);
    return err;
}
