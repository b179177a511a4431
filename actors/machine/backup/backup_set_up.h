// backup_set_up - the cluster's settings for backups, as one value of the keyring.
//
// The value is JSON: {"number": N, "env": the text of a backup.env, "options": {keys of
// backup.yaml}}. It is one value, so that no master has the address of one set-up with the password
// of another.
#pragma once
#include "actors/machine/backup/backup_env.h"
#include "actors/machine/topology/topology.h"
#include "runtime/api/tree/node.h"

#define BACKUP_SET_UP_VALUE "backup"

typedef struct {
    bool was_made;         // also if it was ended since
    backup_env_t env;      // `location` NULL: there is no set-up
    const node_t *options; // a map of texts and lists of texts; NULL without a set-up
    int64_t number;        // grows with each change, also over a restore
    const node_t
        *typed; // maps each flag that was typed for this address to that `number`; may be NULL
    // Maps each master whose file has made it to its options there. NULL: a person has typed it.
    const node_t *adopted;
} backup_set_up_t;

// `text` is as keyring_values_get returns it. Pure.
err_t backup_set_up_parse(arena_t *arena, const char *text, backup_set_up_t *ret,
                          why_t *why) MUST_USE;
err_t backup_set_up_print(arena_t *arena, const backup_set_up_t *set_up, const char **ret_text,
                          why_t *why) MUST_USE; // pure
// Reads this master's keyring. One that cannot be read is an error.
err_t backup_set_up_read(arena_t *arena, const topology_vars_t *vars, backup_set_up_t *ret,
                         why_t *why) MUST_USE;
const char *backup_set_up_file(arena_t *arena, const topology_vars_t *vars);
