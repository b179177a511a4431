// written - objects that were written lately, in JSON or protobuf, for the next client that asks
// for the same state of an object. So a change is written once for all its watchers, and a list
// that is asked for again is only copied (runs.h). Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"

// Reads may use three quarters. A list that is larger keeps its beginning: to make room for its end
// would drop just what the next list asks for first, and what watchers wait for.
enum { WRITTEN_MAX_BYTES = 64 << 20, WRITTEN_READS_MAX_BYTES = WRITTEN_MAX_BYTES / 4 * 3 };
typedef enum { WRITTEN_FOR_READ, WRITTEN_FOR_WATCH } written_use_t;

typedef struct {
    imap_t young, old; // hash -> written_one_t *
    size_t young_bytes, old_bytes;
    blob_t *unkept; // the last result, if there was no room for it
    arena_t scratch;
} written_t;

// An object of a compiled kind, packed, as JSON without `kind` and `apiVersion`. Borrowed until the
// next call. NULL: the object cannot be read.
blob_t *written_json(written_t *w, const kind_t *k, bytes_t packed, written_use_t use);
// The same as Kubernetes packs it (zeros.h).
blob_t *written_protobuf(written_t *w, const kind_t *k, bytes_t packed, written_use_t use);

// What a text was written from, and how. Users can make objects with equal hashes, so their
// identities (packed.h) are compared too, which the API server gives.
enum { WRITTEN_JSON = 1, WRITTEN_RUN = 2, WRITTEN_FIRST = 4, WRITTEN_GZIP = 8 };
typedef struct {
    const kind_t *kind;
    unsigned how; // WRITTEN_JSON | …
    uint64_t hash;
    bytes_t identity;
} written_key_t;
// Both results are borrowed until the next call. NULL: it is not there.
blob_t *written_find(written_t *w, const written_key_t *key);
blob_t *written_keep(written_t *w, const written_key_t *key, blob_t *text,
                     written_use_t use); // takes `text`

// Forgets what was not asked for since the call before.
void written_age(written_t *w);
void written_done(written_t *w);
