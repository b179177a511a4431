// backup_writer - keeps a master and its clone from sharing a backup repository. Pure.
//
// Each would let the other's backups expire, and a restore would take either history. So a backup
// has the tag "history=NUMBER.STORE.ERA.REVISION", in hexadecimal: its place among all backups, and
// its master's mark (runtime/eras/eras.h). A master adds one only if its store has the last mark.
// A restore or a recovery makes another store, which may follow any backup.
#pragma once
#include "actors/kubelet/steps/restic/restic_snapshots.h"
#include "cli/troupe/admin/store_history.h"

typedef struct {
    uint64_t number, cluster_id; // 0: no backup has such a tag
    era_mark_t mark;
} backup_writer_t;

backup_writer_t backup_writer_find_last(restic_snapshots_t all);
bool backup_writer_is_other(backup_writer_t last, const store_history_t *own);
const char *backup_writer_next_tag(arena_t *arena, backup_writer_t last,
                                   const store_history_t *own);
