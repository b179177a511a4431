// restic_snapshots - lists, makes and forgets the snapshots of a repository.
//
// A snapshot is a draft until it has the tag "whole". Only whole ones are restored, and count for
// the retention. Snapshots without either tag belong to the user, and stay.
#pragma once
#include "actors/shared/restic/restic.h"
#include "runtime/base/vec.h"

#define RESTIC_ACCEPT_LOSS "`sudo troupe backup --accept-loss`"
#define RESTIC_HISTORY_TAG "history=" // see copy_history.h
#define RESTIC_STATE_TAG   "state="   // see volume_stage_digest

typedef struct {
    const char *id, *host;
    const char *draft_id; // the id that it had before it became whole, or ""
    const char *label;    // its other tag, or ""
    const char *history;  // its tag that begins with RESTIC_HISTORY_TAG, or NULL
    const char *state;    // the same for RESTIC_STATE_TAG
    int64_t wall_ms;
    int64_t bytes;  // the size of its files; -1: restic before 0.17 has made it
    int64_t number; // a catalog's number, else 0
    bool is_whole;
} restic_snapshot_t;

typedef struct {
    restic_snapshot_t *at; // the newest first
    size_t len;
    const char *unread;          // the warning about a snapshot that is not in the list; NULL: none
    restic_snapshot_t *catalogs; // the highest number first; they are not in `at`
    size_t catalogs_len;
} restic_snapshots_t;

err_t restic_snapshots_list(const restic_t *r, restic_snapshots_t *ret, why_t *why) MUST_USE;
// The same, but it also succeeds if the repository may be created: after a definite "not found",
// and never if it has had copies. It writes nothing.
err_t restic_snapshots_try(const restic_t *r, restic_snapshots_t *ret, bool *ret_is_new,
                           why_t *why) MUST_USE;
// Creates that repository, or removes the locks of ended processes.
err_t restic_snapshots_prepare(const restic_t *r, bool is_new, why_t *why) MUST_USE;
// Does both, for a writer.
err_t restic_snapshots_open(const restic_t *r, restic_snapshots_t *ret, why_t *why) MUST_USE;
// Runs `restic backup` with these further words, and returns the id of the draft.
err_t restic_snapshots_add(const restic_t *r, const char *host, const char *const *words,
                           const char **ret_id, why_t *why) MUST_USE;
// Finds that id in the output of `restic backup --json`. Pure.
err_t restic_snapshots_new_id(arena_t *arena, const char *output, const char **ret_id,
                              why_t *why) MUST_USE;
// Makes the draft whole, and reads that back from the repository.
err_t restic_snapshots_finish(const restic_t *r, const char *id, why_t *why) MUST_USE;
// The same for that of the drafts which is in this repository. It may be whole already.
err_t restic_snapshots_finish_one_of(const restic_t *r, const char *const *ids, size_t len,
                                     why_t *why) MUST_USE;
// Deletes these snapshots and their data. `ids` end with NULL. ERR_FORBIDDEN: the server is
// append-only.
err_t restic_snapshots_forget(const restic_t *r, const char *const *ids, why_t *why) MUST_USE;
// Writes the path `only` of a snapshot into the working directory, and verifies the contents.
err_t restic_snapshots_restore(const restic_t *r, const char *id, const char *only,
                               why_t *why) MUST_USE;

// Fails if a restore would pass over an unreadable snapshot. Pure.
err_t restic_snapshots_check_read(restic_snapshots_t all, why_t *why) MUST_USE;
// Returns the newest whole snapshot up to that time, or NULL. A retained volume may have gone to
// another claim, so the label must name this one, or none. `claim` "" is any. Pure.
const restic_snapshot_t *restic_snapshots_find(restic_snapshots_t all, const char *claim,
                                               int64_t before_ms);
// Returns the time of the newest such snapshot, or 0. Pure.
int64_t restic_snapshots_newest_ms(restic_snapshots_t all, const char *claim);
// Returns the time for a new snapshot. With a clock that is up to an hour behind, it is still later
// than the others, so a restore takes it. Pure.
int64_t restic_snapshots_next_ms(restic_snapshots_t all, int64_t now_ms);
