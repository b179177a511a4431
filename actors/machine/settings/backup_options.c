#include "actors/machine/settings/backup_options.h"

enum { INTERVAL_MS = 12 * 3600 * 1000, KEEP = 5, KEEP_MAX = 10000 };
enum { FREEZE_MS = 60 * 1000, FREEZE_MIN_MS = 100, FREEZE_MAX_MS = 3600 * 1000 };
#define VERIFY_BYTES (INT64_C(10) << 30)

const backup_config_t backup_options_default = {.interval_ms = INTERVAL_MS,
                                                .hour = BACKUP_ANY_HOUR,
                                                .keep = KEEP,
                                                .keeps_deleted = true,
                                                .verify_bytes = VERIFY_BYTES,
                                                .freeze_ms = FREEZE_MS,
                                                .copies_locally = true};

#define AT(member) offsetof(backup_config_t, member)
const config_field_t backup_options[] = {
    {"interval", CONFIG_DURATION_MS, AT(interval_ms), 0, 0,
     "between two backups; 0s: none is made"},
    {"hour", CONFIG_INT, AT(hour), BACKUP_ANY_HOUR, 23,
     "the interval counts from this hour of the day, in local time; -1: from the last backup"},
    {"keep", CONFIG_INT, AT(keep), 1, KEEP_MAX,
     "so many of this master's backups stay, and so many copies of a volume"},
    {"keepDaily", CONFIG_INT, AT(keep_daily), 0, KEEP_MAX,
     "the backup repository also keeps the last backup of so many days"},
    {"keepWeekly", CONFIG_INT, AT(keep_weekly), 0, KEEP_MAX, "the same for weeks"},
    {"keepMonthly", CONFIG_INT, AT(keep_monthly), 0, KEEP_MAX, "the same for months"},
    {"keepDeleted", CONFIG_BOOL, AT(keeps_deleted), 0, 0,
     "the copies of a deleted volume stay; false: they expire with their backups"},
    {"verifySize", CONFIG_BYTES, AT(verify_bytes), 0, 0,
     "each backup reads about so much earlier data at most, to verify it; 0: none"},
    {"dir", CONFIG_STRING, AT(dir), 0, 0, "the folder of backups; default DATA/" BACKUP_FOLDER},
    {"recipients", CONFIG_STRINGS, AT(recipients), 0, 0,
     "public keys of age or SSH; each can decrypt a backup. None: it is not encrypted"},
    {"hook", CONFIG_STRING, AT(hook), 0, 0, "a program that gets the path of each new backup"},
    {"location", CONFIG_STRING, AT(location), 0, 0,
     "where restic stores each backup with all local volumes: a folder, s3:… or sftp:…"},
    {"freezeTime", CONFIG_DURATION_MS, AT(freeze_ms), FREEZE_MIN_MS, FREEZE_MAX_MS,
     "pods are frozen for at most this long while their volumes are copied"},
    {"localCopy", CONFIG_BOOL, AT(copies_locally), 0, 0,
     "copy a volume on its node first, for a short freeze; false spares an SD card"},
    {NULL},
};
