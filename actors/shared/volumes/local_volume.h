// local_volume - questions about volumes whose data lie on one node: which node, and which backup.
// Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"
#include "troupe/steps.pb-c.h"

#define BACKUP_OPT_OUT_KEY  "troupe.io/backup" // "false" on a claim, or on a volume without one
// On a PersistentVolume:
#define BACKUP_TIME_KEY     "troupe.io/backup-time"
#define BACKUP_PLACE_KEY    "troupe.io/backup-location" // a hash of backupLocation
#define BACKUP_FAILURE_KEY  "troupe.io/backup-failure"
#define BACKUP_IS_NEAR_KEY  "troupe.io/backup-on-own-machine"
#define BACKUP_IS_TORN_KEY  "troupe.io/backup-not-of-one-moment"
// A person sets it to the id of a snapshot, so that a folder that is older is copied again.
#define BACKUP_REPLACES_KEY "troupe.io/backup-replaces"
// The time of the copy from which a restore has filled the volume.
#define RESTORED_TIME_KEY   "troupe.io/restored-from"

#define VOLUME_IN_TRASH     "trash/" // commands print it before the name of a folder in the trash

// Returns the node that has the volume. NULL: there is none, or it is not clear which.
const Core__Node *local_volume_node(const Core__PersistentVolume *volume,
                                    const ProtobufCMessage *const *nodes, size_t len);
// Returns the name of the volume's repository, or NULL if no backup can copy it by this name. That
// is so for a `hostPath` or `local` volume, whose folder joins by itself.
const char *local_volume_repository(const Core__PersistentVolume *volume);
// Returns true for a volume that is copied from where a driver has mounted it for a pod.
bool local_volume_is_mounted_by_driver(const Core__PersistentVolume *volume);
// Returns false for the volume of a driver, one without a claimRef, or one that no pod has used.
bool local_volume_has_data(const Core__PersistentVolume *volume);
bool local_volume_opts_out(const ProtobufCMessage *claim_or_volume);
// Returns true if its BACKUP_OPT_OUT_KEY is "never". An administrator sets that, and no claim
// changes it.
bool local_volume_is_excluded(const Core__PersistentVolume *volume);
// Returns true if the volume has data, and has not opted out of backups. That of a driver must have
// opted in, by the value "true" on its claim. `claim` may be NULL.
bool local_volume_wants_backup(const Core__PersistentVolume *volume,
                               const Core__PersistentVolumeClaim *claim);
// Returns the time of the volume's last copy, or 0.
int64_t local_volume_copy_time_ms(const Core__PersistentVolume *volume);
// Returns "NAMESPACE/NAME" of its claimRef, or "". Of a joined folder it returns "NODE:/PATH".
const char *local_volume_claim(arena_t *arena, const Core__PersistentVolume *volume);
// Returns a step with one volume, whose fields the caller sets.
Steps__Step *local_volume_step(arena_t *arena, const char *node, Steps__Step__Action action);
// Returns the step EXAMINE_FOLDER for "NODE:/PATH".
Steps__Step *local_volume_examine_step(arena_t *arena, const char *folder);
// Adds a volume to a step, and returns it.
Steps__Volume *local_volume_add_to_step(arena_t *arena, Steps__Step *step,
                                        const Core__PersistentVolume *volume);
// Gives a step the result of GRANT_ACCESS, with what the master has taken from its catalog.
void local_volume_use_access(Steps__Step *step, Steps__Access *access);
