// encode_cache - objects that were written lately, in JSON or protobuf, for the next client that
// asks for the same state of an object. So a change is written once for all its watchers, and a
// list that is asked for again is only copied (runs.h). Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"
#include "runtime/linux/thread_pool.h"

// Reads may use three quarters. A list that is larger keeps its beginning: to make room for its end
// would drop just what the next list asks for first, and what watchers wait for.
enum {
    ENCODE_CACHE_MAX_BYTES = 64 << 20,
    ENCODE_CACHE_READS_MAX_BYTES = ENCODE_CACHE_MAX_BYTES / 4 * 3
};
typedef enum { ENCODE_CACHE_FOR_READ, ENCODE_CACHE_FOR_WATCH } encode_cache_use_t;

typedef struct {
    imap_t young, old; // hash -> encode_cache_one_t *
    size_t young_bytes, old_bytes;
    size_t yielded_bytes; // see encode_cache_yield
    blob_t *unkept;       // the last result, if there was no room for it
    arena_t scratch;
    thread_pool_t *pool;       // *borrowed*; NULL: one thread encodes
    int64_t object_ns, run_ns; // see thread_pool_run
} encode_cache_t;

// Returns a packed object as JSON, borrowed until the next call. NULL: the object cannot be read.
blob_t *encode_cache_json(encode_cache_t *w, const kind_t *k, bytes_t packed,
                          encode_cache_use_t use);
// The same as Kubernetes packs it (protobuf_defaults.h).
blob_t *encode_cache_protobuf(encode_cache_t *w, const kind_t *k, bytes_t packed,
                              encode_cache_use_t use);

// Returns an object that is encoded already, or NULL. Several threads may call it at once.
blob_t *encode_cache_peek(const encode_cache_t *w, const kind_t *k, bool is_json, bytes_t packed);
// Encodes those objects that are missing in the pool, and keeps them for watchers.
void encode_cache_prepare(encode_cache_t *w, arena_t *arena, const kind_t *k, bool is_json,
                          const bytes_t *packed, size_t len);

// What a text was written from, and how. Users can make objects with equal hashes, so their
// identities (packed.h) are compared too, which the API server gives.
enum { ENCODE_CACHE_JSON = 1, ENCODE_CACHE_RUN = 2, ENCODE_CACHE_FIRST = 4, ENCODE_CACHE_GZIP = 8 };
typedef struct {
    const kind_t *kind;
    unsigned how; // ENCODE_CACHE_JSON | …
    uint64_t hash;
    bytes_t identity;
} encode_cache_key_t;
// Both results are borrowed until the next call. NULL: it is not there.
blob_t *encode_cache_find(encode_cache_t *w, const encode_cache_key_t *key);
blob_t *encode_cache_keep(encode_cache_t *w, const encode_cache_key_t *key, blob_t *text,
                          encode_cache_use_t use); // takes `text`

// Leaves so much of ENCODE_CACHE_MAX_BYTES to others, until the next call.
void encode_cache_yield(encode_cache_t *w, size_t bytes);
// Forgets what was not asked for since the call before.
void encode_cache_age(encode_cache_t *w);
void encode_cache_done(encode_cache_t *w);
