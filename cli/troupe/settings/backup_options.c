#include "cli/troupe/settings/backup_options.h"

enum { INTERVAL_MS = 12 * 3600 * 1000, KEEP = 5, KEEP_MAX = 10000 };
enum { FREEZE_MS = 60 * 1000, FREEZE_MIN_MS = 100, FREEZE_MAX_MS = 3600 * 1000 };

const backup_config_t backup_options_default = {.interval_ms = INTERVAL_MS,
                                                .keep = KEEP,
                                                .freeze_ms = FREEZE_MS};

#define AT(member) offsetof(backup_config_t, member)
const config_field_t backup_options[] = {
    {"interval", CONFIG_DURATION_MS, AT(interval_ms), 0, 0,
     "between two backups; 0s: none is made"},
    {"keep", CONFIG_INT, AT(keep), 1, KEEP_MAX,
     "so many of this master's backups stay, and so many copies of a volume"},
    {"dir", CONFIG_STRING, AT(dir), 0, 0, "the folder of backups; default DATA/" BACKUP_FOLDER},
    {"recipients", CONFIG_STRINGS, AT(recipients), 0, 0,
     "public keys of age or SSH; each can decrypt a backup. None: it is not encrypted"},
    {"hook", CONFIG_STRING, AT(hook), 0, 0, "a program that gets the path of each new backup"},
    {"location", CONFIG_STRING, AT(location), 0, 0,
     "where restic stores each backup with all local volumes: a folder, s3:… or sftp:…"},
    {"freezeTime", CONFIG_DURATION_MS, AT(freeze_ms), FREEZE_MIN_MS, FREEZE_MAX_MS,
     "pods are frozen for at most this long while their volumes are copied"},
    {NULL},
};
