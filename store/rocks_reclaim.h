// rocks_reclaim - gives the disk space of deleted changes back. Only rocks.c uses it.
//
// RocksDB rewrites its tables when new data arrives, so an idle database keeps all that was
// deleted. This module estimates the deleted bytes. When they are a third of the database, a thread
// rewrites the tables and ends.
#pragma once
#include "store/mvcc/kv.h"
#include <pthread.h>
#include <rocksdb/c.h>
#include <stdatomic.h>

typedef struct {
    rocksdb_t *db;
    rocksdb_column_family_handle_t *handle;
} rocks_family_t;

typedef struct {
    uint64_t deleted_bytes; // since the last rewrite began
    rocks_family_t family;  // being rewritten by `thread`; db NULL: there is no thread
    pthread_t thread;
    atomic_bool has_ended;
} rocks_reclaim_t;

// Returns the bytes of the keys [from, end) in the tables. It reads only their indexes.
uint64_t rocks_family_bytes(rocks_family_t family, bytes_t from, bytes_t end);
// Counts the deletions of changes among operations that were written.
void rocks_reclaim_count(rocks_reclaim_t *r, rocks_family_t family, const kv_op_t *ops, size_t len);
// Begins a rewrite if one is due and the disk of `path` has room. Returns whether one is under way.
bool rocks_reclaim_step(rocks_reclaim_t *r, rocks_family_t family, uint64_t table_bytes,
                        const char *path);
// Stops a rewrite. The database must be closed next.
void rocks_reclaim_cancel(rocks_reclaim_t *r);
