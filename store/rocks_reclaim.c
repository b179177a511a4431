#include "store/rocks_reclaim.h"
#include "runtime/base/hash.h"
#include <sys/statvfs.h>

enum {
    RECLAIM_BYTES_MIN = 8 << 20,
    RECLAIM_SAMPLES = 32,              // deletions of one write whose size is looked up
    RECLAIM_STEP_BYTES = 200 << 20,    // RocksDB rewrites so much before it deletes the old tables
    RECLAIM_FLUSH_ROOM_BYTES = 8 << 20 // stays free meanwhile
};
enum { SUB_BYTES = 4, CHANGE_KEY_BYTES = 1 + 8 + SUB_BYTES }; // store/mvcc/keys.h

uint64_t rocks_family_bytes(rocks_family_t family, bytes_t from, bytes_t end) {
    const char *from_at = (const char *)from.at, *end_at = (const char *)end.at;
    uint64_t bytes = 0;
    char *error = NULL; // then the size counts as 0; a read reports what is wrong
    rocksdb_approximate_sizes_cf(family.db, family.handle, 1, &from_at, &from.len, &end_at,
                                 &end.len, &bytes, &error);
    rocksdb_free(error);
    return bytes;
}

// The tables' indexes do not separate the changes of one revision, so its first change stands for
// all. A block of several revisions counts for one of them, so a sum over many is right.
static bool deletes_revision(const kv_op_t *op) {
    static const uint8_t first[SUB_BYTES];
    return op->is_delete && op->key.len == CHANGE_KEY_BYTES && op->key.at[0] == KV_GROWING &&
           memcmp(op->key.at + CHANGE_KEY_BYTES - SUB_BYTES, first, SUB_BYTES) == 0;
}

static uint64_t revision_bytes(rocks_family_t family, bytes_t key) {
    uint8_t next[CHANGE_KEY_BYTES];
    memcpy(next, key.at, sizeof next);
    size_t digit = CHANGE_KEY_BYTES - SUB_BYTES - 1;
    while (++next[digit] == 0 && digit > 1) digit--;
    return rocks_family_bytes(family, key, (bytes_t){next, sizeof next});
}

void rocks_reclaim_count(rocks_reclaim_t *r, rocks_family_t family, const kv_op_t *ops,
                         size_t len) {
    size_t deletions = 0;
    for (size_t i = 0; i < len; i++) deletions += deletes_revision(&ops[i]);
    uint64_t every = deletions / RECLAIM_SAMPLES + 1;
    // A hash chooses the samples: large and small values may alternate in a fixed rhythm.
    for (size_t i = 0; deletions && i < len; i++)
        if (deletes_revision(&ops[i]) && hash_crc32c(0, ops[i].key.at, ops[i].key.len) % every == 0)
            r->deleted_bytes += every * revision_bytes(family, ops[i].key);
}

static void *rewrite(void *arg) {
    rocks_reclaim_t *r = arg;
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0);
    rocksdb_compact_range_cf_opt(r->family.db, r->family.handle, options, NULL, 0, NULL, 0);
    rocksdb_compactoptions_destroy(options);
    atomic_store(&r->has_ended, true);
    return NULL;
}

static void join(rocks_reclaim_t *r) {
    pthread_join(r->thread, NULL);
    r->family.db = NULL;
}

static bool has_room(const char *path, uint64_t live_bytes) {
    struct statvfs disk;
    uint64_t needed = live_bytes < RECLAIM_STEP_BYTES ? live_bytes : RECLAIM_STEP_BYTES;
    return statvfs(path, &disk) == 0 &&
           (uint64_t)disk.f_bavail * disk.f_frsize >= needed + RECLAIM_FLUSH_ROOM_BYTES;
}

bool rocks_reclaim_step(rocks_reclaim_t *r, rocks_family_t family, uint64_t table_bytes,
                        const char *path) {
    if (r->family.db && !atomic_load(&r->has_ended)) return true;
    if (r->family.db) join(r);
    if (r->deleted_bytes < RECLAIM_BYTES_MIN || r->deleted_bytes < table_bytes / 3) return false;
    if (!has_room(path, table_bytes > r->deleted_bytes ? table_bytes - r->deleted_bytes : 0))
        return false;
    r->family = family;
    atomic_store(&r->has_ended, false);
    if (pthread_create(&r->thread, NULL, rewrite, r) == 0)
        r->deleted_bytes = 0;
    else
        r->family.db = NULL;
    return r->family.db != NULL;
}

void rocks_reclaim_cancel(rocks_reclaim_t *r) {
    r->deleted_bytes = 0;
    if (!r->family.db) return;
    rocksdb_disable_manual_compaction(r->family.db);
    join(r);
}
