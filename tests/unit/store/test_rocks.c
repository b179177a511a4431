// The kv port on RocksDB, and that forgetting history gives its space back.
#include "runtime/base/rng.h"
#include "store/mvcc/backlog.h"
#include "store/mvcc/keys.h"
#include "store/mvcc/mvcc.h"
#include "store/rocks.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <poll.h>
#include <rocksdb/c.h>
#include <signal.h>
#include <unistd.h>

enum { KEYS = 64, VALUE_BYTES = 1024, ROUND_PUTS = 1000, ROUNDS = 40 };

static void apply(mvcc_t *m, uint64_t index, Store__Op *op) {
    Store__Op *ops[] = {op};
    Store__TxnRequest txn = {.base = PROTOBUF_C_MESSAGE_INIT(&store__txn_request__descriptor)};
    txn.then = ops;
    txn.n_then = 1;
    Store__TxnReply *reply = NULL;
    arena_t arena = {0};
    why_t why;
    cr_assert_eq(mvcc_txn(m, &arena, &txn, &reply, &why), ERR_OK, "%s", why.text);
    mvcc_entry_done(m, index, 1);
    arena_done(&arena);
}

static void put(mvcc_t *m, rng_t *rng, uint64_t index, uint64_t number) {
    char key[16];
    uint8_t value[VALUE_BYTES]; // nothing that could be compressed
    int len = snprintf(key, sizeof key, "k%05d", (int)number);
    for (size_t i = 0; i < sizeof value; i++) value[i] = (uint8_t)rng_next(rng);
    Store__PutOp put = {.base = PROTOBUF_C_MESSAGE_INIT(&store__put_op__descriptor)};
    put.key = (ProtobufCBinaryData){(size_t)len, (uint8_t *)key};
    put.value = (ProtobufCBinaryData){sizeof value, value};
    Store__Op op = {.base = PROTOBUF_C_MESSAGE_INIT(&store__op__descriptor)};
    op.op_case = STORE__OP__OP_PUT;
    op.put = &put;
    apply(m, index, &op);
}

static void delete_all(mvcc_t *m, uint64_t index) {
    Store__DeleteOp delete = {.base = PROTOBUF_C_MESSAGE_INIT(&store__delete_op__descriptor)};
    delete.key = (ProtobufCBinaryData){1, (uint8_t *)"k"};
    delete.range_end = (ProtobufCBinaryData){1, (uint8_t *)"l"};
    Store__Op op = {.base = PROTOBUF_C_MESSAGE_INIT(&store__op__descriptor)};
    op.op_case = STORE__OP__OP_DELETE;
    op.delete_ = &delete;
    apply(m, index, &op);
}

static void forget_all_but(mvcc_t *m, revision_t keep) {
    why_t why;
    bool more = true;
    cr_assert_eq(mvcc_compact(m, mvcc_meta(m)->revision - keep, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(mvcc_commit(m, &why), ERR_OK);
    while (more) cr_assert_eq(mvcc_prune(m, 128, &more, &why), ERR_OK, "%s", why.text);
}

// 40 MiB go through 64 keys of 1 KiB; 500 revisions of history are kept.
Test(rocks, forgotten_history_gives_its_space_back, .timeout = 60)
{
    scratch_db_t db;
    why_t why;
    rng_t rng;
    rng_init(&rng, 1);
    scratch_db_open(&db);
    kv_t *kv = db.kv;
    mvcc_t *m = db.mvcc;
    uint64_t index = 0, most = 0;
    for (int round = 0; round < ROUNDS; round++) {
        for (int i = 0; i < ROUND_PUTS; i++) put(m, &rng, ++index, rng_below(&rng, KEYS));
        cr_assert_eq(mvcc_commit(m, &why), ERR_OK);
        forget_all_but(m, 500);
        if (kv_disk_bytes(kv) > most) most = kv_disk_bytes(kv);
    }
    cr_assert_eq(kv_flush(kv, &why), ERR_OK);
    cr_assert_lt(most, 24u << 20, "%llu", (unsigned long long)most);
    cr_assert_eq(mvcc_verify(m, NULL, &why), ERR_OK, "%s", why.text);
    scratch_db_close(&db);
    ASSERT_NO_LEAKS();
}

// Too few deletions for RocksDB to notice, and no later write.
Test(rocks, an_idle_database_gives_back_the_space_of_large_values, .timeout = 120)
{
    enum { CHANGES = 200, KEPT = 20, LARGE_BYTES = 200 * 1000 };
    scratch_db_t db;
    scratch_db_open(&db);
    why_t why;
    arena_t arena = {0};
    rng_t rng;
    rng_init(&rng, 1);
    uint64_t *value = ARENA_ARRAY(&arena, uint64_t, LARGE_BYTES / sizeof *value);
    for (size_t i = 0; i < LARGE_BYTES / sizeof *value; i++) value[i] = rng_next(&rng);
    kv_op_t ops[CHANGES];
    for (int i = 0; i < CHANGES; i++) {
        ops[i] = (kv_op_t){keys_change(&arena, i + 1, 0), {(uint8_t *)value, LARGE_BYTES}};
        cr_assert_eq(kv_write(db.kv, &ops[i], 1, &why), ERR_OK, "%s", why.text);
        ops[i].is_delete = true;
    }
    cr_assert_eq(kv_flush(db.kv, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(kv_range_bytes(db.kv, ops[10].key, ops[60].key) / LARGE_BYTES, 50);
    cr_assert_eq(kv_write(db.kv, ops, KEPT, &why), ERR_OK, "%s", why.text);
    cr_assert_not(kv_reclaim(db.kv), "a tenth is not worth a rewrite");
    cr_assert_eq(kv_write(db.kv, ops + KEPT, CHANGES - 2 * KEPT, &why), ERR_OK, "%s", why.text);
    while (kv_reclaim(db.kv)) {
        cr_assert_eq(kv_seek(db.kv, ops[0].key, &why), ERR_OK); // a cursor holds the old tables
        poll(NULL, 0, 10);
    }
    cr_assert_eq(kv_disk_bytes(db.kv) / LARGE_BYTES, KEPT);
    arena_done(&arena);
    scratch_db_close(&db);
    ASSERT_NO_LEAKS();
}

// Whatever their order, wherever they lie (tables, memtable, nowhere), and with the helper's help.
Test(rocks, many_values_at_once_are_those_read_one_by_one, .timeout = 60)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    kv_t *kv = NULL;
    why_t why;
    arena_t arena = {0};
    rng_t rng;
    rng_init(&rng, 1);
    cr_assert_eq(rocks_open(dir, &kv, &why), ERR_OK, "%s", why.text);
    for (int64_t i = 1; i <= 1000; i++) {
        size_t len = rng_below(&rng, 3000);
        kv_op_t op = {.key = keys_change(&arena, i, 0),
                      .value = {arena_alloc(&arena, len + 1), len}};
        if (len) memset((uint8_t *)op.value.at, (int)i, len);
        cr_assert_eq(kv_write(kv, &op, 1, &why), ERR_OK, "%s", why.text);
        if (i == 400) cr_assert_eq(kv_flush(kv, &why), ERR_OK, "%s", why.text);
    }
    size_t lens[] = {0, 1, 31, 33, KV_GET_MANY_MAX};
    for (size_t round = 0; round < 100; round++) {
        bytes_t keys[KV_GET_MANY_MAX] = {0}, values[KV_GET_MANY_MAX];
        size_t len = lens[round % LENGTH_OF(lens)], missing = 0;
        for (size_t i = 0; i < len; i++)
            keys[i] = keys_change(&arena, 1 + (int64_t)rng_below(&rng, 1100), 0);
        cr_assert_eq(kv_get_many(kv, keys, len, &arena, values, &why), ERR_OK, "%s", why.text);
        for (size_t i = 0; i < len; i++) {
            bytes_t value = {0};
            cr_assert_eq(kv_get(kv, keys[i], &arena, &value, &why), ERR_OK, "%s", why.text);
            cr_assert_eq(value.at == NULL, values[i].at == NULL);
            cr_assert(bytes_eq(value, values[i]));
            missing += value.at == NULL;
        }
        if (len == KV_GET_MANY_MAX) cr_assert(missing > 0 && missing < len);
    }
    arena_done(&arena);
    kv_destroy(&kv);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

// A crash at any time leaves what one of RocksDB's own flushes left: changes, index and applied
// index of one and the same moment. A second look at the folder, read only, sees just that.
Test(rocks, changes_and_index_are_flushed_together_or_not_at_all, .timeout = 60)
{
    scratch_db_t db;
    why_t why;
    rng_t rng;
    rng_init(&rng, 1);
    scratch_db_open(&db);
    kv_t *kv = db.kv;
    mvcc_t *m = db.mvcc;
    uint64_t index = 0;
    for (int look = 0; look < 3; look++) {
        meta_t flushed = {0}, before = {0};
        cr_assert_eq(mvcc_flushed(m, &before, &why), ERR_OK);
        do {
            for (int i = 0; i < 100; i++) put(m, &rng, ++index, rng_below(&rng, KEYS));
            cr_assert_eq(mvcc_commit(m, &why), ERR_OK);
            if (look == 2) cr_assert_eq(kv_flush(kv, &why), ERR_OK); // asked for, too
            cr_assert_eq(mvcc_flushed(m, &flushed, &why), ERR_OK);
        } while (flushed.applied_index == before.applied_index);
        kv_t *as_crashed = NULL;
        mvcc_t *found = NULL;
        cr_assert_eq(rocks_open_read_only(db.dir, &as_crashed, &why), ERR_OK, "%s", why.text);
        cr_assert_eq(mvcc_open(as_crashed, &found, &why), ERR_OK, "%s", why.text);
        cr_assert_geq(mvcc_meta(found)->applied_index, flushed.applied_index);
        mvcc_tally_t tally = {0};
        cr_assert_eq(mvcc_verify(found, &tally, &why), ERR_OK, "%s", why.text);
        cr_assert_eq(tally.changes, mvcc_meta(found)->applied_index);
        mvcc_destroy(&found);
        kv_destroy(&as_crashed);
    }
    scratch_db_close(&db);
    ASSERT_NO_LEAKS();
}

// ---- a disk that hangs --------------------------------------------------------------------------
// Whoever opens a file that is leased waits until the lease is given back: so does RocksDB with the
// next tables it wants to write, as if its disk hung.
typedef struct {
    int fds[40];
} hang_t;

static uint64_t newest_file(const char *dir) {
    DIR *in = opendir(dir);
    uint64_t newest = 0;
    for (const struct dirent *e; (e = readdir(in));) {
        const char *number = has_prefix(e->d_name, "MANIFEST-") ? e->d_name + 9 : e->d_name;
        uint64_t n = strtoull(number, NULL, 10);
        if (n > newest) newest = n;
    }
    closedir(in);
    return newest;
}

static void hang(hang_t *h, const char *dir) {
    uint64_t newest = newest_file(dir);
    signal(SIGIO, SIG_IGN); // tells that somebody waits
    for (size_t i = 0; i < LENGTH_OF(h->fds); i++) {
        CLEANUP(free_charp)
        char *path = str_printf("%s/%06llu.sst", dir, (unsigned long long)(newest + 1 + i));
        h->fds[i] = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        cr_assert_geq(h->fds[i], 0, "%s", path);
        cr_assert_eq(fcntl(h->fds[i], F_SETLEASE, F_WRLCK), 0, "%s", strerror(errno));
    }
}

static void go_on(hang_t *h) {
    for (size_t i = 0; i < LENGTH_OF(h->fds); i++) close(h->fds[i]); // and the lease goes
}

static void check_values(kv_t *kv, int len, uint8_t *expected, size_t expected_len) {
    arena_t arena = {0};
    why_t why;
    for (int i = 0; i < len; i++) {
        bytes_t value = {0};
        memcpy(expected, &i, sizeof i);
        cr_assert_eq(kv_get(kv, keys_change(&arena, i + 1, 0), &arena, &value, &why), ERR_OK, "%s",
                     why.text);
        cr_assert(bytes_eq(value, (bytes_t){expected, expected_len}), "%d", i);
        arena_clear(&arena);
    }
    arena_done(&arena);
}

Test(rocks, a_disk_that_hangs_holds_up_no_write, .timeout = 30)
{
    enum { VALUE = 256 << 10, VALUES = 2 * ROCKS_MEMTABLES_MAX * ROCKS_MEMTABLE_BYTES / VALUE };
    static uint8_t bytes[VALUE];
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    kv_t *kv = NULL;
    why_t why;
    arena_t arena = {0};
    hang_t h;
    cr_assert_eq(rocks_open(dir, &kv, &why), ERR_OK, "%s", why.text);
    rocks_never_wait(kv);
    kv_t *backlog = backlog_new(kv);
    hang(&h, dir);
    for (int i = 0; i < VALUES; i++) {
        memcpy(bytes, &i, sizeof i);
        kv_op_t op = {.key = keys_change(&arena, i + 1, 0), .value = {bytes, sizeof bytes}};
        cr_assert_eq(kv_write(backlog, &op, 1, &why), ERR_OK, "%s", why.text);
    }
    cr_assert_gt(backlog_bytes(backlog), 0);
    check_values(backlog, VALUES, bytes, sizeof bytes);
    go_on(&h);
    err_t err = ERR_OVERLOADED;
    while (err == ERR_OVERLOADED) { // until the test's time is over
        err = backlog_drain(backlog, &why);
        poll(NULL, 0, 10);
    }
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    check_values(kv, VALUES, bytes, sizeof bytes);
    arena_done(&arena);
    kv_destroy(&backlog);
    kv_destroy(&kv);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

// A bit flips in a table while nobody looks. Opened it is; but once the block has been read, no
// more: its member would go on voting.
Test(rocks, damage_that_was_found_is_not_served_again)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    CLEANUP(free_charp) char *path = str_printf("%s/db", dir);
    kv_t *kv = NULL;
    why_t why;
    arena_t arena = {0};
    bytes_t value;
    kv_op_t op = {.key = keys_change(&arena, 1, 0), .value = bytes_of_str("sound")};
    cr_assert_eq(rocks_open(path, &kv, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(kv_write(kv, &op, 1, &why), ERR_OK);
    cr_assert_eq(kv_flush(kv, &why), ERR_OK, "%s", why.text);
    kv_destroy(&kv);
    glob_t tables = {0};
    CLEANUP(free_charp) char *pattern = str_printf("%s/*.sst", path);
    cr_assert_eq(glob(pattern, 0, NULL, &tables), 0);
    cr_assert_eq(tables.gl_pathc, 1);
    int fd = open(tables.gl_pathv[0], O_WRONLY | O_CLOEXEC);
    cr_assert_eq(pwrite(fd, "x", 1, 5), 1); // in the first block of data
    close(fd);
    cr_assert_eq(rocks_open(path, &kv, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(kv_get(kv, op.key, &arena, &value, &why), ERR_CORRUPT);
    kv_destroy(&kv);
    cr_assert_eq(rocks_open(path, &kv, &why), ERR_CORRUPT);
    const char *table = strrchr(tables.gl_pathv[0], '/') + 1;
    cr_assert(strstr(why.text, table) && strstr(why.text, "damage was found"), "%s", why.text);
    cr_assert_eq(rocks_open_read_only(path, &kv, &why), ERR_OK, "%s", why.text); // to look at
    kv_destroy(&kv);
    globfree(&tables);
    arena_done(&arena);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

// A database of one column family, as older programs made it, is refused and stays as it is.
Test(rocks, a_database_of_the_older_format_is_refused_unchanged)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *error = NULL;
    kv_t *kv = NULL;
    why_t why;
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_options_set_create_if_missing(options, 1);
    rocksdb_writeoptions_t *write = rocksdb_writeoptions_create();
    rocksdb_t *db = rocksdb_open(options, dir, &error);
    cr_assert_null(error, "%s", error);
    rocksdb_put(db, write, "m", 1, "\2", 1, &error);
    cr_assert_null(error, "%s", error);
    rocksdb_close(db);
    for (int i = 0; i < 2; i++) {
        cr_assert_eq(rocks_open(dir, &kv, &why), ERR_UNSUPPORTED, "%s", why.text);
        cr_assert_not_null(strstr(why.text, "format"), "%s", why.text);
    }
    db = rocksdb_open(options, dir, &error); // which would fail with another family in it
    cr_assert_null(error, "%s", error);
    rocksdb_close(db);
    rocksdb_writeoptions_destroy(write);
    rocksdb_options_destroy(options);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

// And without a write after it: nobody waits for the next flood to get the space of the last one.
Test(rocks, what_was_deleted_gives_its_space_back_by_itself, .timeout = 60)
{
    scratch_db_t db;
    why_t why;
    rng_t rng;
    rng_init(&rng, 1);
    scratch_db_open(&db);
    kv_t *kv = db.kv;
    mvcc_t *m = db.mvcc;
    uint64_t index = 0;
    for (index = 1; index <= 20000; index++) put(m, &rng, index, index);
    cr_assert_eq(mvcc_commit(m, &why), ERR_OK);
    cr_assert_eq(kv_flush(kv, &why), ERR_OK);
    uint64_t full = kv_disk_bytes(kv);
    cr_assert_gt(full, 20u << 20);
    delete_all(m, index++);
    put(m, &rng, index, 0);
    cr_assert_eq(mvcc_commit(m, &why), ERR_OK);
    forget_all_but(m, 1);
    cr_assert_eq(kv_flush(kv, &why), ERR_OK);
    for (int i = 0; i < 200 && kv_disk_bytes(kv) > full / 4; i++) poll(NULL, 0, 50);
    cr_assert_lt(kv_disk_bytes(kv), full / 4, "%llu of %llu bytes are left",
                 (unsigned long long)kv_disk_bytes(kv), (unsigned long long)full);
    scratch_db_close(&db);
    ASSERT_NO_LEAKS();
}
