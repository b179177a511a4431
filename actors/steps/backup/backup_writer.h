// backup_writer - keeps a master and its clone from sharing a backup repository. Pure.
//
// Each would let the other's backups expire, and a restore would take either history. So a backup
// has the tag "history=NUMBER.STORE.ERA.REVISION", in hexadecimal: its place among all backups, and
// its master's mark (runtime/eras/eras.h). A master adds one only if its store has the last mark.
// A restore or a recovery makes another store, which may follow any backup. The former store may
// not follow that one.
#pragma once
#include "actors/machine/admin/store_history.h"
#include "actors/shared/restic/restic_snapshots.h"

// Returns true if the last of these backups is from another history.
bool backup_writer_is_other(restic_snapshots_t all, const store_history_t *own);
const char *backup_writer_next_tag(arena_t *arena, restic_snapshots_t all,
                                   const store_history_t *own);
// Returns ERR_CONFLICT, with the next steps.
err_t backup_writer_refuse(const char *repository, why_t *why) MUST_USE;
