// rocks - the kv port on RocksDB: a column family for what grows and one for the rest, flushed
// together or not at all; no write-ahead log of its own (the member's log is that), little memory.
//
// For each a memtable of ROCKS_MEMTABLE_BYTES, its successor while it is flushed (while flushes are
// slow, more of them: past ROCKS_MEMTABLES_MAX a write waits, or is refused), and a block cache are
// all it holds; index and filter blocks stay outside the cache (in a tiny cache they push each
// other out, and reads crawl at a million keys).
#pragma once
#include "store/mvcc/kv.h"

enum {
    ROCKS_MEMTABLE_BYTES = 4 << 20,
    ROCKS_MEMTABLES_MAX = 4,
    ROCKS_CACHE_BYTES = 4 << 20,
};

// Opens or makes the database in the folder `path`. ERR_CORRUPT (also when damage was found before:
// `path`.damaged says so), ERR_IO, ERR_EXISTS (held by
// another process), ERR_DISK_FULL, ERR_UNSUPPORTED (another format; nothing is changed).
err_t rocks_open(const char *path, kv_t **ret_kv, why_t *why) MUST_USE;
// From now on a write that would have to wait for RocksDB (its disk hangs, or is slower than what
// comes) is refused instead: ERR_OVERLOADED, nothing is changed. For an owner who must go on.
void rocks_never_wait(kv_t *kv);
void rocks_uncache(kv_t *kv); // empties the block cache
// Returns the path of a file that the open database needs and that was deleted, or NULL.
const char *rocks_find_deleted(kv_t *kv, arena_t *arena);
// To look at only; changes nothing, takes no lock. ERR_NOT_FOUND: there is no database.
err_t rocks_open_read_only(const char *path, kv_t **ret_kv, why_t *why) MUST_USE;
// A copy in the folder `path`, which is made: files are shared (hard links) where both are on one
// file system. What was not flushed is flushed first.
err_t rocks_checkpoint(kv_t *kv, const char *path, why_t *why) MUST_USE;
