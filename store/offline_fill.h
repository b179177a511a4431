// offline_fill - writes the database and the log of a cluster that begins with one member, from an
// old log or from a snapshot. It uses only the ports for files and keys, so the simulator runs it
// too. offline.h makes the folder, and puts it in place.
#pragma once
#include "store/offline.h"

typedef struct {
    const offline_anew_t *anew;
    files_t *files;
    const char *dir;        // the log is made in DIR/log
    uint64_t segment_bytes; // 0: the default
    kv_t *kv;
    mvcc_t *mvcc; // on `kv`
} offline_target_t;

// The target's database is a copy of the one that belongs to `old_log`.
err_t offline_fill_from_log(const offline_target_t *target, journal_t *old_log,
                            why_t *why) MUST_USE;
// The target's database is empty.
err_t offline_fill_from_snapshot(const offline_target_t *target, snapshot_reader_t *reader,
                                 why_t *why) MUST_USE;
