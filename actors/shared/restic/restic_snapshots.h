// restic_snapshots - lists, makes and forgets the snapshots of a repository.
//
// A snapshot is a draft until it has the tag "whole". Only whole ones are restored, and count for
// the retention. Snapshots without either tag belong to the user, and stay.
#pragma once
#include "actors/shared/restic/restic.h"
#include "runtime/base/vec.h"

#define RESTIC_ACCEPT_LOSS "`sudo troupe backup --accept-loss`"
#define RESTIC_KEEP_ALL    INT32_MAX  // a master's catalog decides what expires
#define RESTIC_HISTORY_TAG "history=" // see copy_history.h

typedef struct {
    const char *id, *host;
    const char *draft_id; // the id that it had before it became whole, or ""
    const char *label;    // its other tag, or ""
    const char *history;  // its tag that begins with RESTIC_HISTORY_TAG, or NULL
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

typedef struct {
    int64_t count;
    bool is_default; // the file with a higher number may be lost, so at most one snapshot goes
} restic_retention_t;

err_t restic_snapshots_list(const restic_t *r, restic_snapshots_t *ret, why_t *why) MUST_USE;
// The same, but it also succeeds if the repository may be created: after a definite "not found",
// and never if it has had copies. It writes nothing.
err_t restic_snapshots_try(const restic_t *r, restic_snapshots_t *ret, bool *ret_is_new,
                           why_t *why) MUST_USE;
// The same for a writer. It creates that repository, or removes the locks of ended processes.
err_t restic_snapshots_open(const restic_t *r, restic_snapshots_t *ret, why_t *why) MUST_USE;
// Runs `restic backup` with these further words, and returns the id of the draft.
err_t restic_snapshots_add(const restic_t *r, const char *host, const char *const *words,
                           const char **ret_id, why_t *why) MUST_USE;
// Finds that id in the output of `restic backup --json`. Pure.
err_t restic_snapshots_new_id(arena_t *arena, const char *output, const char **ret_id,
                              why_t *why) MUST_USE;
// Makes the draft whole, reads that back from the repository, and returns the other snapshots.
err_t restic_snapshots_finish(const restic_t *r, const char *id, restic_snapshots_t *ret_others,
                              why_t *why) MUST_USE;
// The same for that of the drafts which is in this repository. It may be whole already.
err_t restic_snapshots_finish_one_of(const restic_t *r, const char *const *ids, size_t len,
                                     restic_snapshots_t *ret_others, why_t *why) MUST_USE;
// Deletes these snapshots and their data. `ids` end with NULL.
err_t restic_snapshots_forget(const restic_t *r, const char *const *ids, why_t *why) MUST_USE;
// Forgets the host's drafts among `others`, and its snapshots beyond `keep`. Their times give their
// order, so it fails if one is dated in the future. With RESTIC_KEEP_ALL it does nothing.
err_t restic_snapshots_prune(const restic_t *r, const char *host, restic_snapshots_t others,
                             restic_retention_t keep, why_t *why) MUST_USE;
// Makes room for a new snapshot: forgets what failed attempts have left, and the snapshots beyond a
// `keep` that was lowered. Errors are left to the next step.
void restic_snapshots_tidy(const restic_t *r, const char *host, restic_snapshots_t all,
                           restic_retention_t keep);
// Writes the path `only` of a snapshot into the working directory, and verifies the contents. It
// warns if this restic hides errors of attributes.
err_t restic_snapshots_restore(const restic_t *r, const char *id, const char *only,
                               why_t *why) MUST_USE;
// Returns true if this restic leaves holes for the zeros of a file. 0.14 writes them.
bool restic_snapshots_restores_holes(const restic_t *r);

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
// Returns the ids to forget before a new snapshot. The newest draft stays, since the next attempt
// reads only what has changed since. Pure.
const char **restic_snapshots_surplus(arena_t *arena, restic_snapshots_t all, const char *host,
                                      restic_retention_t keep);
// Returns the ids to forget of those that existed before a new whole one. Pure.
const char **restic_snapshots_expired(arena_t *arena, restic_snapshots_t before, const char *host,
                                      restic_retention_t keep);
