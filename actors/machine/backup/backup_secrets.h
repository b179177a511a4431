// backup_secrets - checks that the keys in a backup decrypt its Secrets.
//
// A running master has its keys in memory. Their file may be empty or overwritten meanwhile, and
// backups without the right key would replace the good ones, one by one.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "runtime/crypto/sealed.h"
#include "troupe/store.pb-c.h"

// Reads the snapshot at `path`. `machine` has its origin and its files. Returns ERR_NOT_FOUND, with
// the Secret and the next step, if a key is lacking.
err_t backup_secrets_check(arena_t *arena, const char *path, const Store__SnapshotChunk *machine,
                           why_t *why) MUST_USE;
// Returns the keys in a backup, *returned*; NULL: it has none. A file that cannot be parsed has
// none.
sealed_keys_t *backup_secrets_keys(arena_t *arena, const Store__SnapshotChunk *machine);
