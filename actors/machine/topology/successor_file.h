// successor_file - the file DATA/unfinished, which describes a restore or a recovery that has begun
// to replace the store and has not ended (successor_start.h).
//
// A start of the new store stops the other masters. So only the command that has asked the user may
// make the first start. It locks the file for that time.
#pragma once
#include "actors/machine/topology/vars.h"

typedef struct {
    uint64_t cluster_id; // the new store's id; below 2^63
    int64_t kept_ms;     // the former store is, or will be, STORE.before-KEPT_MS
    int64_t backup_ms;   // the time of the backup; 0: a recovery
    bool is_new_machine, is_own_backup, keeps_settings;
    // Both are about the new cluster. In the file of an earlier release, both are false.
    bool is_start_pending, has_served;
} successor_file_t;

// Returns false if there is no such file.
bool successor_file_read(const topology_vars_t *vars, successor_file_t *ret_file);
err_t successor_file_write(const topology_vars_t *vars, const successor_file_t *file,
                           why_t *why) MUST_USE;
void successor_file_remove(const topology_vars_t *vars);
// Returns the path that the new store gets if the attempt is given up.
const char *successor_file_given_up(arena_t *arena, const topology_vars_t *vars,
                                    const successor_file_t *file);
// Sets `has_served`, or removes the file if another store serves. A failure is logged.
void successor_file_note_serving(const topology_vars_t *vars);
// Allows starts until *ret_fd is closed.
err_t successor_file_lock(const topology_vars_t *vars, int *ret_fd, why_t *why) MUST_USE;
// Returns true if DATA/store is the file's new store, and has no other voter.
bool successor_file_is_in_place(const topology_vars_t *vars, const successor_file_t *file);
// Returns ERR_NOT_FOUND, with the next steps, if Troupe must not start on this data folder.
err_t successor_file_check_start(const topology_vars_t *vars, why_t *why) MUST_USE;
