// backup_commands - names the annotations by which a pod has commands run around its backup.
#pragma once

#define BACKUP_HOOK_BEFORE    "troupe.io/before-backup"
#define BACKUP_HOOK_AFTER     "troupe.io/after-backup"
#define BACKUP_HOOK_CONTAINER "troupe.io/backup-container"
