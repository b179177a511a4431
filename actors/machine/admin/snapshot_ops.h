// snapshot_ops - saves the keys of a running store into a file, and verifies such a file.
//
// The keys are read from the leader as any client reads them, at one revision. The store goes on
// meanwhile.
#pragma once
#include "actors/machine/admin/store_ops.h"

typedef struct {
    snapshot_header_t header;
    snapshot_tally_t tally;
    Store__SnapshotChunk machine; // `origin` and all `files`; a plain snapshot has neither
    const char *ca;               // the certificate that its pods trust, as PEM; NULL: it has none
    // The names of the keys that its Secrets are encrypted with, between commas; NULL: none.
    const char *secret_keys;
} snapshot_content_t;

// Also writes `origin` and `files` of `machine`, which may be NULL. Fills only the header
// and the tally.
err_t snapshot_save(const store_ops_t *o, const char *path, const Store__SnapshotChunk *machine,
                    snapshot_content_t *ret, why_t *why) MUST_USE;
// Reads the whole file. The result is in the arena.
err_t snapshot_verify(arena_t *arena, const char *path, snapshot_content_t *ret,
                      why_t *why) MUST_USE;
