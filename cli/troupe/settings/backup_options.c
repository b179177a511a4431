#include "cli/troupe/settings/backup_options.h"

enum { INTERVAL_MS = 12 * 3600 * 1000, KEEP = 5, KEEP_MAX = 10000 };

const backup_config_t backup_options_default = {.interval_ms = INTERVAL_MS, .keep = KEEP};

#define AT(member) offsetof(backup_config_t, member)
const config_field_t backup_options[] = {
    {"interval", CONFIG_DURATION_MS, AT(interval_ms), 0, 0,
     "between two backups; 0s: none is made"},
    {"keep", CONFIG_INT, AT(keep), 1, KEEP_MAX, "so many of this master's backups stay in dir"},
    {"dir", CONFIG_STRING, AT(dir), 0, 0, "the folder of backups; default DATA/" BACKUP_FOLDER},
    {"recipients", CONFIG_STRINGS, AT(recipients), 0, 0,
     "public keys of age or SSH; each can decrypt a backup. None: it is not encrypted"},
    {"hook", CONFIG_STRING, AT(hook), 0, 0, "a program that gets the path of each new backup"},
    {NULL},
};
