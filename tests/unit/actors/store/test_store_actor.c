// store_actor in the simulator: one member with a disk in memory and a sorted map.
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "runtime/sim/sim.h"
#include "support/leaks.h"
#include "troupe/store.pb-c.h"

typedef struct {
    sim_t *sim;
    files_t *files;
    kv_t *kv;
    disk_args_t disk;
    store_args_t store;
    arena_t arena;
} world_t;

static void crashed(void *arg) {
    world_t *w = arg;
    files_fake_crash(w->files);
    kv_map_crash(w->kv);
}

static void world_open(world_t *w, uint64_t seed) {
    *w = (world_t){.sim = sim_new(seed), .files = files_fake_new(seed), .kv = kv_map_new()};
    kv_map_flush_every(w->kv, 7);
    w->disk = (disk_args_t){
        .data_dir = "/data", .member = "m1", .files = w->files, .segment_bytes = 64 << 10};
    w->store = (store_args_t){.data_dir = "/data", .member = "m1", .kv = w->kv};
    why_t why;
    cr_assert_eq(sim_spawn(w->sim, "h1", "p1", &disk_actor, "m1", &w->disk, &why), ERR_OK, "%s",
                 why.text);
    cr_assert_eq(sim_spawn(w->sim, "h1", "p1", &store_actor, "m1", &w->store, &why), ERR_OK, "%s",
                 why.text);
    sim_on_crash(w->sim, "p1", crashed, w);
    sim_run_for(w->sim, 100);
}
static void world_close(world_t *w) {
    sim_destroy(&w->sim);
    kv_destroy(&w->kv);
    files_fake_destroy(&w->files);
    arena_done(&w->arena);
}

static ProtobufCBinaryData data(const char *s) {
    return (ProtobufCBinaryData){strlen(s), (uint8_t *)s};
}

static int64_t put(world_t *w, const char *key, const char *value) {
    Store__PutOp op = {.base = PROTOBUF_C_MESSAGE_INIT(&store__put_op__descriptor)};
    op.key = data(key);
    op.value = data(value);
    Store__Op then = {.base = PROTOBUF_C_MESSAGE_INIT(&store__op__descriptor)};
    then.op_case = STORE__OP__OP_PUT;
    then.put = &op;
    Store__Op *ops[] = {&then};
    Store__TxnRequest txn = {.base = PROTOBUF_C_MESSAGE_INIT(&store__txn_request__descriptor)};
    txn.then = ops;
    txn.n_then = 1;
    Store__TxnReply *reply = NULL;
    why_t why;
    err_t err = sim_ask(w->sim, "test/a", "store", &txn.base, 1000, &w->arena,
                        &store__txn_reply__descriptor, (void **)&reply, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    return reply->revision;
}

static const char *get(world_t *w, const char *key) {
    Store__RangeRequest range = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    range.key = data(key);
    Store__RangeReply *reply = NULL;
    why_t why;
    err_t err = sim_ask(w->sim, "test/a", "store", &range.base, 1000, &w->arena,
                        &store__range_reply__descriptor, (void **)&reply, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    if (reply->n_kvs == 0) return NULL;
    return arena_strndup(&w->arena, (char *)reply->kvs[0]->value.data, reply->kvs[0]->value.len);
}

Test(store_actor, alone_it_leads_at_once_and_keeps_what_it_is_given)
{
    world_t w;
    world_open(&w, 1);
    cr_assert_eq(put(&w, "a", "1"), 1);
    cr_assert_eq(put(&w, "a", "2"), 2);
    cr_assert_str_eq(get(&w, "a"), "2");
    cr_assert_null(get(&w, "b"));
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, what_was_acknowledged_survives_a_power_cut)
{
    world_t w;
    world_open(&w, 2);
    char key[16];
    for (int i = 0; i < 50; i++) {
        snprintf(key, sizeof key, "k%d", i);
        put(&w, key, key);
        if (i % 10 != 9) continue;
        sim_crash_process(w.sim, "p1");
        sim_restart_process(w.sim, "p1");
        sim_run_for(w.sim, 100);
    }
    for (int i = 0; i < 50; i++) {
        snprintf(key, sizeof key, "k%d", i);
        const char *value = get(&w, key);
        cr_assert(value && streq(value, key), "%s is lost", key);
    }
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// ---- more of what it promises -------------------------------------------------------------------
static err_t ask(world_t *w, const ProtobufCMessage *body, const ProtobufCMessageDescriptor *type,
                 void **ret_reply, why_t *why) {
    return sim_ask(w->sim, "test/a", "store", body, 1000, &w->arena, type, ret_reply, why);
}

static Store__StatusReply *status_of(world_t *w) {
    Store__StatusRequest request = {
        .base = PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor)};
    Store__StatusReply *status = NULL;
    why_t why;
    err_t err = ask(w, &request.base, &store__status_reply__descriptor, (void **)&status, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    return status;
}

static Store__TxnRequest *put_txn(arena_t *arena, const char *key, ProtobufCBinaryData value,
                                  int64_t lease) {
    Store__PutOp *op = MSG_NEW(arena, Store__PutOp, store__put_op__descriptor);
    op->key = data(key);
    op->value = value;
    op->lease = lease;
    Store__Op *then = MSG_NEW(arena, Store__Op, store__op__descriptor);
    then->op_case = STORE__OP__OP_PUT;
    then->put = op;
    Store__TxnRequest *txn = MSG_NEW(arena, Store__TxnRequest, store__txn_request__descriptor);
    txn->then = ARENA_ARRAY(arena, Store__Op *, 1);
    txn->then[txn->n_then++] = then;
    return txn;
}

Test(store_actor, a_round_larger_than_one_message_to_the_disk_goes_in_parts)
{
    world_t w;
    world_open(&w, 3);
    enum { BIG = 1200 * 1024, COUNT = 12 };
    uint8_t *big = mem_new(BIG);
    memset(big, 'b', BIG);
    for (int i = 0; i < COUNT; i++) {
        char key[16];
        snprintf(key, sizeof key, "big%02d", i);
        sim_tell(w.sim, "test/b", "store/m1",
                 &put_txn(&w.arena, key, (ProtobufCBinaryData){BIG, big}, 0)->base);
    }
    put(&w, "last", "1");
    for (int round = 0; round < 2; round++) {
        cr_assert_not_null(get(&w, "big00"));
        cr_assert_eq(strlen(get(&w, "big11")), BIG);
        sim_crash_process(w.sim, "p1");
        sim_restart_process(w.sim, "p1");
        sim_run_for(w.sim, 100);
    }
    free(big);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

static Store__Op *range_op(arena_t *arena, const char *key, const char *end) {
    Store__Op *op = MSG_NEW(arena, Store__Op, store__op__descriptor);
    op->op_case = STORE__OP__OP_RANGE;
    op->range = MSG_NEW(arena, Store__RangeRequest, store__range_request__descriptor);
    op->range->key = data(key);
    op->range->range_end = data(end);
    return op;
}

static Store__Op *delete_op(arena_t *arena, const char *key, const char *end, bool want_previous) {
    Store__Op *op = MSG_NEW(arena, Store__Op, store__op__descriptor);
    op->op_case = STORE__OP__OP_DELETE;
    op->delete_ = MSG_NEW(arena, Store__DeleteOp, store__delete_op__descriptor);
    op->delete_->key = data(key);
    op->delete_->range_end = data(end);
    op->delete_->want_previous = want_previous;
    return op;
}

static err_t run(world_t *w, Store__Op **ops, size_t len) {
    Store__TxnRequest txn = {.base = PROTOBUF_C_MESSAGE_INIT(&store__txn_request__descriptor)};
    txn.then = ops;
    txn.n_then = len;
    void *reply;
    why_t why;
    return ask(w, &txn.base, &store__txn_reply__descriptor, &reply, &why);
}

// What is told as refused must not have happened: also not for who replays the log.
Test(store_actor, a_write_whose_answer_no_message_bears_changes_nothing)
{
    enum { BIG = 1 << 20, COUNT = 9 };
    world_t w;
    world_open(&w, 12);
    ProtobufCBinaryData big = {BIG, arena_alloc(&w.arena, BIG)};
    memset(big.data, 'b', BIG);
    for (int i = 0; i < COUNT; i++) {
        Store__TxnRequest *txn = put_txn(&w.arena, arena_printf(&w.arena, "big%d", i), big, 0);
        cr_assert_eq(run(&w, txn->then, 1), ERR_OK);
    }
    Store__Op *all = delete_op(&w.arena, "big", "bih", true);
    Store__Op *put_and_ranges[] = {put_txn(&w.arena, "small", data("1"), 0)->then[0],
                                   range_op(&w.arena, "big", "bih"),
                                   range_op(&w.arena, "big", "bih"),
                                   range_op(&w.arena, "big", "bih")};
    kv_map_flush_every(w.kv, 0);
    cr_assert_eq(run(&w, &all, 1), ERR_TOO_LARGE);
    cr_assert_eq(run(&w, put_and_ranges, 4), ERR_TOO_LARGE);
    sim_crash_process(w.sim, "p1");
    sim_restart_process(w.sim, "p1");
    sim_run_for(w.sim, 100);
    cr_assert_null(get(&w, "small"));
    cr_assert_not_null(get(&w, "big8"));
    cr_assert_eq(status_of(&w)->revision, COUNT);
    cr_assert_eq(run(&w, put_and_ranges, 2), ERR_OK);
    all->delete_->want_previous = false;
    cr_assert_eq(run(&w, &all, 1), ERR_OK);
    cr_assert_null(get(&w, "big0"));
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, a_lease_that_is_not_kept_alive_takes_its_keys_with_it)
{
    world_t w;
    world_open(&w, 4);
    why_t why;
    Store__LeaseGrant grant = {.base = PROTOBUF_C_MESSAGE_INIT(&store__lease_grant__descriptor),
                               .ttl_ms = 300};
    Store__LeaseReply *lease = NULL;
    Store__TxnReply *put_reply = NULL;
    cr_assert_eq(ask(&w, &grant.base, &store__lease_reply__descriptor, (void **)&lease, &why),
                 ERR_OK, "%s", why.text);
    cr_assert_gt(lease->id, 0);
    cr_assert_eq(ask(&w, &put_txn(&w.arena, "held", data("1"), lease->id)->base,
                     &store__txn_reply__descriptor, (void **)&put_reply, &why),
                 ERR_OK);
    Store__LeaseKeepAlive keep = {.base =
                                      PROTOBUF_C_MESSAGE_INIT(&store__lease_keep_alive__descriptor),
                                  .id = lease->id};
    for (int i = 0; i < 5; i++) {
        sim_run_for(w.sim, 200);
        Store__LeaseReply *kept = NULL;
        cr_assert_eq(ask(&w, &keep.base, &store__lease_reply__descriptor, (void **)&kept, &why),
                     ERR_OK, "%s", why.text);
    }
    cr_assert_str_eq(get(&w, "held"), "1");
    // A new life of the store gives every lease its whole time again, and not more.
    sim_crash_process(w.sim, "p1");
    sim_restart_process(w.sim, "p1");
    sim_run_for(w.sim, 200);
    cr_assert_str_eq(get(&w, "held"), "1");
    sim_run_for(w.sim, 300);
    cr_assert_null(get(&w, "held"));
    Store__LeaseReply *kept = NULL;
    cr_assert_eq(ask(&w, &keep.base, &store__lease_reply__descriptor, (void **)&kept, &why),
                 ERR_NOT_FOUND);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, bad_requests_are_refused_and_change_nothing)
{
    world_t w;
    world_open(&w, 5);
    why_t why;
    void *reply = NULL;
    cr_assert_eq(ask(&w, &put_txn(&w.arena, "", data("x"), 0)->base, &store__txn_reply__descriptor,
                     &reply, &why),
                 ERR_INVALID);
    cr_assert_not_null(strstr(why.text, "the key is empty"), "%s", why.text);
    cr_assert_eq(ask(&w, &put_txn(&w.arena, "a", data("x"), 77)->base,
                     &store__txn_reply__descriptor, &reply, &why),
                 ERR_NOT_FOUND);
    uint8_t *big = mem_new(2 << 20);
    cr_assert_eq(ask(&w, &put_txn(&w.arena, "a", (ProtobufCBinaryData){2 << 20, big}, 0)->base,
                     &store__txn_reply__descriptor, &reply, &why),
                 ERR_TOO_LARGE);
    free(big);
    Store__RangeRequest range = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    range.key = data("a");
    range.revision = 99;
    cr_assert_eq(ask(&w, &range.base, &store__range_reply__descriptor, &reply, &why),
                 ERR_FUTURE_REVISION);
    Store__LeaseGrant grant = {.base = PROTOBUF_C_MESSAGE_INIT(&store__lease_grant__descriptor),
                               .ttl_ms = 0};
    cr_assert_eq(ask(&w, &grant.base, &store__lease_reply__descriptor, &reply, &why), ERR_INVALID);
    Store__CompactRequest compact = {
        .base = PROTOBUF_C_MESSAGE_INIT(&store__compact_request__descriptor), .revision = 5};
    cr_assert_eq(ask(&w, &compact.base, &store__compact_reply__descriptor, &reply, &why),
                 ERR_FUTURE_REVISION);
    cr_assert_eq(put(&w, "a", "1"), 1);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// With members named wrongly, or the log of another cluster: it does not serve, and serves again,
// with all it had, when that is put right.
Test(store_actor, a_member_that_is_set_up_wrongly_does_not_serve_and_changes_nothing)
{
    static const char *const twice[] = {"m1", "m2", "m1"}, *const others[] = {"m2", "m3"};
    for (int sort = 0; sort < 3; sort++) {
        world_t w;
        world_open(&w, 9);
        put(&w, "a", "1");
        uint64_t cluster_id = w.disk.cluster_id;
        if (sort == 0) w.disk.cluster_id = 77;
        if (sort == 1) w.store.members = (config_strings_t){twice, 3};
        if (sort == 2) w.store.members = (config_strings_t){others, 2};
        sim_crash_process(w.sim, "p1");
        sim_restart_process(w.sim, "p1");
        sim_run_for(w.sim, 100);
        uint64_t writes = files_fake_writes(w.files);
        Store__RangeRequest range = {
            .base = PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
        range.key = data("a");
        void *reply = NULL;
        why_t why;
        cr_assert_neq(ask(&w, &range.base, &store__range_reply__descriptor, &reply, &why), ERR_OK,
                      "%d", sort);
        cr_assert_eq(files_fake_writes(w.files), writes);
        w.disk.cluster_id = cluster_id;
        w.store.members = (config_strings_t){0};
        sim_crash_process(w.sim, "p1");
        sim_restart_process(w.sim, "p1");
        sim_run_for(w.sim, 6000); // it may be in back-off
        cr_assert_str_eq(get(&w, "a"), "1");
        world_close(&w);
    }
    ASSERT_NO_LEAKS();
}

Test(store_actor, its_status_says_where_it_stands)
{
    world_t w;
    world_open(&w, 6);
    put(&w, "a", "1");
    const Store__StatusReply *status = status_of(&w);
    cr_assert_str_eq(status->leader, "m1");
    cr_assert_eq(status->revision, 1);
    cr_assert_eq(status->commit_index, status->applied_index);
    cr_assert_neq(status->cluster_id, 0);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// Also when the state machine never flushes by itself: what it refuses fills only the log.
Test(store_actor, the_log_stays_short)
{
    world_t w;
    world_open(&w, 8);
    kv_map_flush_every(w.kv, 0);
    w.store.log_cut_bytes = 128 << 10;
    uint8_t value[1000] = {1};
    for (int i = 0; i < 4000; i++) {
        // Refused by the state machine: there is no such lease.
        sim_tell(w.sim, "test/b", "store/m1",
                 &put_txn(&w.arena, "a", (ProtobufCBinaryData){sizeof value, value}, 99)->base);
        if (i % 50 == 49) put(&w, "last", "1");
    }
    const Store__StatusReply *status = status_of(&w);
    cr_assert_gt(status->last_index, 4000);
    cr_assert_lt(status->log_bytes, 1200 << 10, "%llu", (unsigned long long)status->log_bytes);
    sim_crash_process(w.sim, "p1");
    sim_restart_process(w.sim, "p1");
    sim_run_for(w.sim, 100);
    cr_assert_str_eq(get(&w, "last"), "1");
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// ---- history ------------------------------------------------------------------------------------
Test(store_actor, old_history_is_forgotten_but_for_the_newest_revisions)
{
    enum { KEEP = 10, KEEP_MS = 500, WRITES = 1000 };
    world_t w;
    world_open(&w, 10);
    w.store.history_keep_ms = KEEP_MS;
    w.store.history_keep_revisions = KEEP;
    for (int i = 0; i < WRITES; i++) put(&w, "busy", "1");
    sim_run_for(w.sim, 2 * KEEP_MS);
    cr_assert_eq(status_of(&w)->compact_revision, WRITES - KEEP);
    // What was current there, the newest ones, each with its place in the index; the meta record
    // and the configuration.
    cr_assert_leq(kv_map_len(w.kv), 2 * (1 + KEEP) + 2);
    cr_assert_str_eq(get(&w, "busy"), "1");
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, rare_writes_are_compacted_many_at_once)
{
    enum { KEEP = 1000, KEEP_MS = 500, RARE = 30 };
    world_t w;
    world_open(&w, 10);
    w.store.history_keep_ms = KEEP_MS;
    w.store.history_keep_revisions = KEEP;
    for (int i = 0; i < KEEP; i++) put(&w, "busy", "1");
    uint64_t entries = status_of(&w)->last_index;
    for (int i = 0; i < RARE; i++) {
        put(&w, "busy", "1");
        sim_run_for(w.sim, 2 * KEEP_MS);
    }
    cr_expect_geq(status_of(&w)->compact_revision, RARE - KEEP / 100);
    cr_expect_leq(status_of(&w)->last_index - entries, RARE + 3);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, young_history_has_a_limit_too)
{
    enum { MAX = 100, WRITES = 1000 };
    world_t w;
    world_open(&w, 11);
    w.store.history_max_revisions = MAX;
    for (int i = 1; i <= WRITES; i++) {
        put(&w, "busy", "1");
        int64_t kept = i - status_of(&w)->compact_revision;
        cr_assert(kept <= MAX + 1 && (i < MAX || kept >= MAX / 2), "%d: %lld", i, (long long)kept);
    }
    uint64_t entries = status_of(&w)->last_index - WRITES;
    cr_assert_lt(entries, 2 * WRITES / (MAX / 4), "compacted by each write");
    world_close(&w);
    ASSERT_NO_LEAKS();
}

enum { LARGE_BYTES = 10 * 1000, HISTORY_BYTES = 100 * LARGE_BYTES };

static int64_t put_large(world_t *w, const char *key) {
    static char value[LARGE_BYTES + 1];
    return put(w, key, memset(value, 'x', LARGE_BYTES));
}

Test(store_actor, few_large_revisions_are_limited_by_their_size)
{
    world_t w;
    world_open(&w, 12);
    w.store.history_max_bytes = HISTORY_BYTES;
    for (int i = 1; i <= 500; i++) {
        put_large(&w, "busy");
        int64_t kept = i - status_of(&w)->compact_revision;
        cr_assert(kept <= 110 && (i < 100 || kept >= 70), "%d: %lld", i, (long long)kept);
    }
    cr_assert_lt(kv_disk_bytes(w.kv), HISTORY_BYTES * 12 / 10);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, a_reader_of_pages_keeps_its_revision_but_not_without_limit)
{
    world_t w;
    world_open(&w, 13);
    w.store.history_max_bytes = HISTORY_BYTES;
    Store__RangeRequest page = {.base = PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor),
                                .key = data("a"),
                                .revision = put(&w, "a", "1")};
    void *reply;
    why_t why;
    int writes = 0;
    while (writes < 1000 && !ask(&w, &page.base, &store__range_reply__descriptor, &reply, &why))
        put_large(&w, "busy"), writes++;
    cr_assert(writes > 350 && writes < 450, "%d", writes);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, deleted_large_values_expire_although_their_revisions_are_the_newest)
{
    enum { KEEP_MS = 60 * 1000, KEYS = 50 };
    world_t w;
    world_open(&w, 14);
    w.store.history_max_bytes = HISTORY_BYTES;
    w.store.history_keep_ms = KEEP_MS;
    for (int i = 0; i < KEYS; i++) put_large(&w, arena_printf(&w.arena, "k%d", i));
    for (int i = 0; i < KEYS; i++) put(&w, arena_printf(&w.arena, "k%d", i), "small");
    sim_run_for(w.sim, 3 * KEEP_MS);
    cr_assert_lt(kv_disk_bytes(w.kv), LARGE_BYTES);
    uint64_t last = status_of(&w)->last_index;
    sim_run_for(w.sim, 10 * KEEP_MS);
    cr_assert_eq(status_of(&w)->last_index, last, "an idle store writes nothing");
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// A watcher that writes down what it gets.
typedef struct {
    text_t said;
    Store__WatchRequest wish;
    bool asks; // for the status, as soon as the watch is there
} diary_t;
static void diary_status(actor_t *me, const message_t *msg, const void *body) {
    text_add(&(*(diary_t **)actor_state(me))->said, "status\n");
}
static void diary_events(actor_t *me, const message_t *msg, const void *body) {
    diary_t *diary = *(diary_t **)actor_state(me);
    text_t *said = &diary->said;
    const Store__WatchEvents *chunk = body;
    Store__StatusRequest status = {.base =
                                       PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor)};
    if (chunk->created) text_addf(said, "created; ");
    if (chunk->created && diary->asks) actor_ask(me, "store/m1", &status.base, 1000, 0);
    for (size_t i = 0; i < chunk->n_events; i++) {
        const Store__Event *e = chunk->events[i];
        text_addf(said, "%s %.*s@%lld", e->deleted ? "del" : "put", (int)e->kv->key.len,
                  (char *)e->kv->key.data, (long long)e->kv->mod_revision);
        if (e->previous && e->previous->value.len > 100)
            text_addf(said, " was large");
        else if (e->previous)
            text_addf(said, " was %.*s", (int)e->previous->value.len,
                      (char *)e->previous->value.data);
        text_add(said, "; ");
    }
    text_addf(said, "%s %lld\n", chunk->fragment ? "within" : "upto", (long long)chunk->revision);
}
static void diary_end(actor_t *me, const message_t *msg, const void *body) {
    text_addf(&(*(diary_t **)actor_state(me))->said, "end %s\n",
              err_name((err_t)((const Actor__StreamEnd *)body)->err));
}
static err_t diary_start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    actor_open(me, "store", &((const diary_t *)args)->wish.base, 8, 0);
    return ERR_OK;
}
static const handler_t diary_rows[] = {{&store__watch_events__descriptor, diary_events, NULL},
                                       {&store__status_reply__descriptor, diary_status, NULL},
                                       {&actor__stream_end__descriptor, diary_end, NULL},
                                       {&actor__failure__descriptor, diary_end, NULL},
                                       {0}};
static const actor_def_t diary_actor = {
    .role = "test", .state_size = sizeof(void *), .start = diary_start, .handlers = diary_rows};

static void keep_diary(world_t *w, diary_t *diary, const char *name) {
    why_t why;
    diary->wish.base = (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&store__watch_request__descriptor);
    cr_assert_eq(sim_spawn(w->sim, "h1", diary->asks ? "p1" : "p2", &diary_actor, name, diary,
                           &why),
                 ERR_OK, "%s", why.text);
    sim_run_for(w->sim, 50);
}

Test(store_actor, a_watch_tells_what_was_and_what_comes)
{
    world_t w;
    world_open(&w, 7);
    put(&w, "a", "1");
    put(&w, "b", "1");
    diary_t all = {.wish = {.from_revision = 1}}, later = {0}, one = {0}, old = {0};
    all.wish.key = data("a");
    all.wish.range_end = data("z");
    all.wish.want_previous = true;
    later.wish.key = data("a");
    later.wish.range_end = data("z");
    later.wish.progress_interval_ms = 200;
    one.wish.key = data("b");
    one.wish.from_revision = 1;
    keep_diary(&w, &all, "all");
    keep_diary(&w, &later, "later");
    keep_diary(&w, &one, "one");
    put(&w, "a", "2");
    sim_run_for(w.sim, 350);
    cr_assert_str_eq(all.said.at,
                     "created; upto 0\nput a@1; put b@2; upto 2\nput a@3 was 1; upto 3\n");
    cr_assert_str_eq(later.said.at, "created; upto 2\nput a@3; upto 3\nupto 3\n");
    cr_assert_str_eq(one.said.at, "created; upto 0\nput b@2; upto 2\n");
    Store__CompactRequest compact = {
        .base = PROTOBUF_C_MESSAGE_INIT(&store__compact_request__descriptor), .revision = 2};
    void *reply = NULL;
    why_t why;
    cr_assert_eq(ask(&w, &compact.base, &store__compact_reply__descriptor, &reply, &why), ERR_OK,
                 "%s", why.text);
    old.wish.key = data("a");
    old.wish.from_revision = 2;
    keep_diary(&w, &old, "old");
    cr_assert_str_eq(old.said.at, "created; upto 1\nend COMPACTED\n");
    text_done(&all.said);
    text_done(&later.said);
    text_done(&one.said);
    text_done(&old.said);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

Test(store_actor, a_watch_may_leave_out_writes_or_deletions)
{
    world_t w;
    world_open(&w, 13);
    diary_t writes = {.wish = {.from_revision = 1}}, deletions = writes;
    writes.wish.key = deletions.wish.key = data("a");
    writes.wish.range_end = deletions.wish.range_end = data("z");
    writes.wish.no_delete = deletions.wish.no_put = true;
    keep_diary(&w, &writes, "writes");
    keep_diary(&w, &deletions, "deletions");
    Store__Op *ops[] = {delete_op(&w.arena, "a", "", false)};
    put(&w, "a", "1");
    cr_assert_eq(run(&w, ops, 1), ERR_OK);
    put(&w, "b", "1");
    sim_run_for(w.sim, 50);
    cr_assert_str_eq(writes.said.at, "created; upto 0\nput a@1; upto 1\nput b@3; upto 3\n");
    cr_assert_str_eq(deletions.said.at, "created; upto 0\ndel a@2; upto 2\n");
    text_done(&writes.said);
    text_done(&deletions.said);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// The changes themselves are small: one deletion of three large values, then three of one each.
Test(store_actor, a_watch_with_large_previous_values_goes_on_in_parts)
{
    enum { BIG = 1 << 20, COUNT = 3 };
    world_t w;
    world_open(&w, 14);
    ProtobufCBinaryData big = {BIG, arena_alloc(&w.arena, BIG)};
    memset(big.data, 'b', BIG);
    for (int round = 0; round < 2; round++) {
        for (int i = 0; i < COUNT; i++) {
            const char *key = arena_printf(&w.arena, "big%d", i);
            cr_assert_eq(run(&w, put_txn(&w.arena, key, big, 0)->then, 1), ERR_OK);
        }
        for (int i = 0; i < (round ? COUNT : 1); i++) {
            const char *key = arena_printf(&w.arena, "big%d", i);
            Store__Op *op = delete_op(&w.arena, key, round ? "" : "bih", false);
            cr_assert_eq(run(&w, &op, 1), ERR_OK);
        }
    }
    diary_t diary = {.wish = {.from_revision = 1, .want_previous = true, .no_put = true}};
    diary.wish.key = data("big");
    diary.wish.range_end = data("bih");
    keep_diary(&w, &diary, "diary");
    sim_run_for(w.sim, 500);
    cr_assert_str_eq(diary.said.at, "created; upto 0\n"
                                    "del big0@4 was large; within 4\n"
                                    "del big1@4 was large; within 4\n"
                                    "del big2@4 was large; upto 5\n"
                                    "del big0@8 was large; upto 8\n"
                                    "del big1@9 was large; upto 9\n"
                                    "del big2@10 was large; upto 10\n");
    text_done(&diary.said);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// Ten revisions of 1 MiB lie before the one that it waits for.
Test(store_actor, a_watch_with_much_to_catch_up_keeps_nobody_waiting)
{
    enum { BIG = 1 << 20, COUNT = 10 };
    world_t w;
    world_open(&w, 16);
    ProtobufCBinaryData big = {BIG, arena_alloc(&w.arena, BIG)};
    for (int i = 0; i < COUNT; i++)
        cr_assert_eq(run(&w, put_txn(&w.arena, "big", big, 0)->then, 1), ERR_OK);
    put(&w, "rare", "1");
    diary_t diary = {.wish = {.from_revision = 1}, .asks = true};
    diary.wish.key = data("rare");
    keep_diary(&w, &diary, "diary");
    cr_assert_str_eq(diary.said.at, "created; upto 0\nstatus\nput rare@11; upto 11\n");
    text_done(&diary.said);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// Asks for many lists at once, and for the status as soon as it has the first one.
typedef struct {
    size_t lists, lists_before_status;
} reader_t;
enum { LISTS = 20 };
static void reader_list(actor_t *me, const message_t *msg, const void *body) {
    reader_t *reader = *(reader_t **)actor_state(me);
    Store__StatusRequest status = {.base =
                                       PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor)};
    if (reader->lists++ == 0) actor_ask(me, "store/m1", &status.base, 1000, 0);
}
static void reader_status(actor_t *me, const message_t *msg, const void *body) {
    reader_t *reader = *(reader_t **)actor_state(me);
    reader->lists_before_status = reader->lists;
}
static err_t reader_start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    Store__RangeRequest all = {.base = PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    all.key = data("big");
    all.range_end = data("bih");
    for (int i = 0; i < LISTS; i++) actor_ask(me, "store/m1", &all.base, 1000, 0);
    return ERR_OK;
}
static const handler_t reader_rows[] = {{&store__range_reply__descriptor, reader_list, NULL},
                                        {&store__status_reply__descriptor, reader_status, NULL},
                                        {0}};
static const actor_def_t reader_actor = {
    .role = "test", .state_size = sizeof(void *), .start = reader_start, .handlers = reader_rows};

Test(store_actor, many_large_lists_keep_nobody_waiting)
{
    enum { BIG = 1 << 20 };
    world_t w;
    world_open(&w, 15);
    ProtobufCBinaryData big = {BIG, arena_alloc(&w.arena, BIG)};
    cr_assert_eq(run(&w, put_txn(&w.arena, "big", big, 0)->then, 1), ERR_OK);
    reader_t reader = {0};
    why_t why;
    cr_assert_eq(sim_spawn(w.sim, "h1", "p1", &reader_actor, "reader", &reader, &why), ERR_OK);
    sim_run_for(w.sim, 100);
    cr_assert_eq(reader.lists, LISTS);
    cr_assert(reader.lists_before_status > 0 && reader.lists_before_status < LISTS / 2, "%zu",
              reader.lists_before_status);
    world_close(&w);
    ASSERT_NO_LEAKS();
}
