// The changes of the last commit come from memory, and transactions share one write of the kv.
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "store/mvcc/mvcc.h"
#include "tests/support/leaks.h"

typedef struct {
    kv_t *kv;
    mvcc_t *m;
    arena_t arena;
    uint64_t index;
} changes_rig_t;

static const kv_ops_t *map_ops;
static int writes, seeks;

static err_t count_write(kv_t *kv, const kv_op_t *ops, size_t len, why_t *why) {
    writes++;
    return map_ops->write(kv, ops, len, why);
}

static err_t count_seek(kv_t *kv, bytes_t key, why_t *why) {
    seeks++;
    return map_ops->seek(kv, key, why);
}

static void rig_open(changes_rig_t *rig) {
    static kv_ops_t counting;
    *rig = (changes_rig_t){.kv = kv_map_new()};
    map_ops = rig->kv->ops;
    counting = *map_ops;
    counting.write = count_write;
    counting.seek = count_seek;
    rig->kv->ops = &counting;
    cr_assert_eq(mvcc_open(rig->kv, &rig->m, NULL), ERR_OK);
    writes = seeks = 0;
}

static void rig_close(changes_rig_t *rig) {
    mvcc_destroy(&rig->m);
    kv_destroy(&rig->kv);
    arena_done(&rig->arena);
    ASSERT_NO_LEAKS();
}

static ProtobufCBinaryData data_of(const char *text) {
    return (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
}

// As the API server creates: puts `key` and KEY2 if `key` is free, else reads it.
// Returns the value that was read, or NULL.
static const char *create(changes_rig_t *rig, const char *key, const char *value) {
    Store__Compare is_free = STORE__COMPARE__INIT, *compares[] = {&is_free};
    Store__PutOp puts[] = {STORE__PUT_OP__INIT, STORE__PUT_OP__INIT};
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    Store__Op ops[] = {STORE__OP__INIT, STORE__OP__INIT, STORE__OP__INIT};
    Store__Op *list[] = {&ops[0], &ops[1], &ops[2]};
    is_free.target = STORE__COMPARE__TARGET__VERSION;
    is_free.key = range.key = puts[0].key = data_of(key);
    puts[1].key = data_of(arena_printf(&rig->arena, "%s2", key));
    for (size_t i = 0; i < LENGTH_OF(puts); i++) {
        puts[i].value = data_of(value);
        ops[i].op_case = STORE__OP__OP_PUT;
        ops[i].put = &puts[i];
    }
    ops[2].op_case = STORE__OP__OP_RANGE;
    ops[2].range = &range;
    Store__TxnRequest txn = STORE__TXN_REQUEST__INIT;
    txn.compares = compares, txn.n_compares = 1;
    txn.then = list, txn.n_then = 2;
    txn.else_ = list + 2, txn.n_else_ = 1;
    Store__TxnReply *reply;
    cr_assert_eq(mvcc_txn(rig->m, &rig->arena, &txn, &reply, NULL), ERR_OK);
    mvcc_entry_done(rig->m, ++rig->index, 1);
    if (reply->succeeded) return NULL;
    cr_assert_eq(reply->replies[0]->range->n_kvs, 1);
    ProtobufCBinaryData read = reply->replies[0]->range->kvs[0]->value;
    return arena_strndup(&rig->arena, (const char *)read.data, read.len);
}

static const char *changes(changes_rig_t *rig, revision_t from, uint32_t sub, size_t bytes_max) {
    changes_t found;
    cr_assert_eq(mvcc_changes(rig->m, &rig->arena, from, sub, bytes_max, &found, NULL), ERR_OK);
    text_t out = {.arena = &rig->arena};
    for (const change_t *c = found.changes; c < found.changes + found.len; c++)
        text_addf(&out, "%.*s=%.*s ", (int)c->key.len, c->key.at, (int)c->value.len, c->value.at);
    text_addf(&out, "next %lld.%u", (long long)found.next, found.next_sub);
    return text_str(&out);
}

Test(changes, creates_share_one_write_until_one_must_read)
{
    changes_rig_t rig;
    rig_open(&rig);
    cr_expect_null(create(&rig, "a", "1"));
    cr_expect_null(create(&rig, "b", "2"));
    cr_expect_eq(writes, 0);
    cr_expect_str_eq(create(&rig, "b", "3"), "2", "the loser of a race sees the winner");
    cr_expect_null(create(&rig, "c", "4"));
    cr_assert_eq(mvcc_commit(rig.m, NULL), ERR_OK);
    cr_expect_eq(writes, 2);
    cr_expect_str_eq(changes(&rig, 1, 0, 1000), "a=1 a2=1 b=2 b2=2 c=4 c2=4 next 4.0");
    rig_close(&rig);
}

Test(changes, of_the_last_commit_need_no_seek_and_are_those_of_the_kv)
{
    static const struct {
        revision_t from;
        uint32_t sub;
        size_t bytes_max;
    } rows[] = {{2, 0, 1000}, {2, 1, 1000}, {3, 0, 1000}, {2, 0, 1}, {2, 0, 40}, {4, 0, 1000}};
    const char *from_memory[LENGTH_OF(rows)];
    changes_rig_t rig;
    rig_open(&rig);
    create(&rig, "a", "1");
    cr_assert_eq(mvcc_commit(rig.m, NULL), ERR_OK);
    create(&rig, "b", "2");
    create(&rig, "c", "3");
    cr_assert_eq(mvcc_commit(rig.m, NULL), ERR_OK);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        from_memory[i] = changes(&rig, rows[i].from, rows[i].sub, rows[i].bytes_max);
    cr_expect_eq(seeks, 0);
    cr_expect_str_eq(from_memory[1], "b2=2 c=3 c2=3 next 4.0");
    cr_expect_str_eq(changes(&rig, 1, 1, 1000), "a2=1 b=2 b2=2 c=3 c2=3 next 4.0");
    mvcc_drop_recent(rig.m);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(changes(&rig, rows[i].from, rows[i].sub, rows[i].bytes_max),
                         from_memory[i]);
    rig_close(&rig);
}
