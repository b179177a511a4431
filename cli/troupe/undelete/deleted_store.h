// deleted_store - reads and erases the copies of deleted objects (deleted.h) on a master.
#pragma once
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/backup/backup_objects.h"
#include "runtime/api/helpers/troupe/deleted.h"
#include "runtime/crypto/sealed.h"

typedef struct {
    arena_t *arena;
    const char *data_dir;
    client_t *store;
    sealed_keys_t *keys;     // read with the first Secret
    VEC(deleted_copy_t) all; // the oldest first
} deleted_store_t;

// Lists the copies. Call deleted_store_done also after an error.
err_t deleted_store_init(deleted_store_t *s, arena_t *arena, const store_ops_t *ops,
                         why_t *why) MUST_USE;
void deleted_store_done(deleted_store_t *s);

// Returns NULL if the scheme lacks the kind of the copy.
const kind_t *deleted_store_kind(arena_t *arena, const scheme_t *scheme,
                                 const deleted_copy_t *copy);
err_t deleted_store_read(deleted_store_t *s, const deleted_copy_t *copy, const kind_t *kind,
                         backup_object_t *ret, why_t *why) MUST_USE;
err_t deleted_store_erase(deleted_store_t *s, const deleted_copy_t *copy, why_t *why) MUST_USE;
