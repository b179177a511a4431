// backup_config - reads the options for backups from backup.yaml, the settings, and the cluster's
// set-up.
//
// A key of the machine wins. With another backupLocation, or an empty one, only the recipients of
// the set-up count: its retention is not meant for that location.
#pragma once
#include "actors/machine/settings/backup_options.h"
#include "actors/machine/topology/role.h"

extern const role_t backup_role; // describes the file for `troupe config`; it has no actor
// Finds a role, also that one. Returns NULL for an unknown name, and for NULL.
const role_t *role_or_backup(const char *name);

// Reads and checks the options; no file has to exist. After an error `ret` has the defaults.
err_t backup_config_read(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                         why_t *why) MUST_USE;
// The same without the cluster's set-up. It needs no keyring, and so no root.
err_t backup_config_read_own(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                             why_t *why) MUST_USE;
// Returns the options of the retention in which `config` differs from `other`, as a map of texts.
const node_t *backup_config_retention(arena_t *arena, const backup_config_t *config,
                                      const backup_config_t *other);
bool backup_config_is_of_set_up(const char *option); // the others are a master's own
// Returns false for a recipient that is cut off, or whose checksum is wrong.
bool backup_config_is_whole_key(const char *recipient);
