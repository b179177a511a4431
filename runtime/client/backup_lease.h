// backup_lease - names the Lease by which masters write to backupLocation one at a time.
#pragma once

#define BACKUP_LEASE_NAMESPACE "kube-system"
#define BACKUP_LEASE_NAME      "troupe-backup"
