// backup_config - the options of backup.yaml.
#pragma once
#include "cli/troupe/topology/role.h"

#define BACKUP_FOLDER "backups" // below the data folder, unless `dir` is set

typedef struct {
    int64_t interval_ms; // 0: no scheduled backups
    int64_t keep;
    const char *dir, *hook;
    config_strings_t recipients;
    bool has_file; // backup.yaml exists, and is not empty
    bool is_cut;   // it has `recipients:` without a value, as a half-written file can
} backup_config_t;

extern const role_t backup_role; // describes the file for `troupe config`; it has no actor

// Reads and checks CONFIG/backup.yaml, which need not exist. After an error `ret` has the defaults.
err_t backup_config_read(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                         why_t *why) MUST_USE;
