// restic_examine - reads what a repository holds, without a lock; stores the catalog in one.
#pragma once
#include "actors/shared/restic/restic.h"
#include "runtime/base/bytes.h"

#define RESTIC_CATALOG_TAG "catalog=" // its number follows

err_t restic_examine_id(const restic_t *r, const char **ret_id, why_t *why) MUST_USE;
// Returns the size of a snapshot's files. With `id` NULL it returns what the repository stores.
err_t restic_examine_size(const restic_t *r, const char *id, int64_t *ret_bytes,
                          why_t *why) MUST_USE;
// Fails unless the repository has each file that its snapshots need, and a sound index. It reads
// none of the data.
err_t restic_examine_structure(const restic_t *r, why_t *why) MUST_USE;
// The same, and it reads one of so many parts of the data. `part` counts from 1.
err_t restic_examine_data(const restic_t *r, int64_t part, int64_t parts, why_t *why) MUST_USE;

// Makes a snapshot that no earlier release takes for a backup, and reads it back.
err_t restic_catalog_write(const restic_t *r, int64_t number, bytes_t packed, const char **ret_id,
                           why_t *why) MUST_USE;
err_t restic_catalog_read(const restic_t *r, const char *id, bytes_t *ret_packed,
                          why_t *why) MUST_USE;
