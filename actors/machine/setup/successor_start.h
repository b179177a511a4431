// successor_start - the steps that `troupe restore` and `troupe recover` share.
//
//     load ─► prepare ─► the caller makes the store, unless `is_in_place` ─► start
//
// From `prepare` until the caller removes it, a file describes the attempt (successor_file.h). A
// command that is typed again goes on with it: the new cluster may have acknowledged writes
// already.
#pragma once
#include "actors/machine/admin/store_ops.h"

typedef struct {
    arena_t *arena;
    const store_ops_t *ops;
    int64_t backup_ms;    // the time of the backup that is restored; 0: a recovery
    int64_t backup_bytes; // the size of the backup's file; the caller sets it
    const char *choice;   // the options that name the backup, for the caller to set; may be NULL
    bool is_new_machine;  // a restore on an empty machine
    bool is_own_backup;   // this machine has made the backup, so no former master exists
    bool keeps_settings;  // the files that its configuration lacks were deleted on purpose
    bool is_in_place;     // an interrupted attempt of the same command has made the store
    bool has_started;     // the new cluster of that attempt has served
    // The store of another command that has never served is moved here, and the former one comes
    // back. NULL: the present store is not such a one.
    const char *given_up;
    offline_anew_t anew;  // the store that is to be made, or was made
    offline_anew_t tried; // that of an interrupted attempt of any command; `kept` NULL: none
} successor_t;

// Changes nothing. Both pointers are borrowed for the life of the result.
successor_t successor_load(arena_t *arena, const store_ops_t *ops, int64_t backup_ms);
// Returns true if the machine has a store, also one that an interrupted attempt has moved aside.
bool successor_has_store(const successor_t *s);
// Returns ERR_CONFLICT if other masters were started since the interrupted attempt, and serve.
err_t successor_check_old_cluster(const successor_t *s, why_t *why) MUST_USE;
// Detaches the command (detached.h), stops Troupe, takes the data folder's lock, and removes what
// an interrupted attempt has left. Close *ret_lock before the start.
err_t successor_prepare(const successor_t *s, int *ret_lock, why_t *why) MUST_USE;
// Copies the keys and settings for the former store. Call it when the new store is in place, before
// any setting is changed.
void successor_keep_keys(const successor_t *s);
// Starts the new cluster and prints what to type on the other machines.
err_t successor_start(const successor_t *s, const char *topology, why_t *why) MUST_USE;
