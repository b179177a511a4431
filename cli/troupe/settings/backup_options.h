// backup_options - defines the options of backup.yaml. backup_config.h reads them.
#pragma once
#include "runtime/io/config.h"

#define BACKUP_FOLDER "backups" // below the data folder, unless `dir` is set

typedef struct {
    int64_t interval_ms; // 0: no scheduled backups
    int64_t keep;
    const char *dir, *hook;
    config_strings_t recipients;
    // backup.yaml exists, or a setting gives the option. Otherwise its file may be lost.
    bool has_interval, has_keep;
    bool has_place;      // `dir` or `hook`
    bool has_encryption; // `recipients`
    bool is_cut;         // a file has `recipients:` without a value, as a half-written file can
} backup_config_t;

extern const backup_config_t backup_options_default;
extern const config_field_t backup_options[];
