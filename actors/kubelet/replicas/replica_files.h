// replica_files - reads and writes what a node keeps about its copy of a replicated volume.
//
//     DATA/volumes/NAME/disk.img   ext4, as in a sized volume, and DRBD's metadata behind it
//     DATA/volumes/NAME/replica    the Record
//     DATA/volumes/NAME/restored   other data have taken the place of the copy
//     RUN/replicas/NAME            the Setup
//     RUN/replicas/NAME.unmount    ends a backup that reads the volume; the next one deletes it
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/replicas.pb-c.h"

#define REPLICAS_FOLDER "replicas" // in the run folder

typedef struct {
    arena_t *arena;
    const char *name;
    const char *folder, *image, *mount;   // in the data folder
    const char *setups, *setup, *unmount; // in the run folder
    pid_t mounts_of;                      // as in mounts.h
} replica_files_t;

replica_files_t replica_files_of(arena_t *arena, const char *data_dir, const char *run_dir,
                                 const char *name);
// Returns the names of the volumes with a Setup. With a `data_dir`, also those with a Record.
Replicas__Names *replica_files_list(arena_t *arena, const char *data_dir, const char *run_dir);

// Returns NULL for a file that is missing or unreadable. Such a copy does not count.
Replicas__Record *replica_record_read(const replica_files_t *f);
// The Setup is NULL only if its file is missing: an unreadable one may belong to a device.
err_t replica_setup_read(const replica_files_t *f, Replicas__Setup **ret_setup,
                         why_t *why) MUST_USE;
err_t replica_record_write(const replica_files_t *f, const Replicas__Record *record,
                           why_t *why) MUST_USE;
// Flushes the copy's file, and then records that. A failed flush makes the copy damaged. The device
// must have no connection.
err_t replica_record_flush(const replica_files_t *f, why_t *why) MUST_USE;
err_t replica_setup_write(const replica_files_t *f, const Replicas__Setup *setup,
                          why_t *why) MUST_USE;
// `volume_uid` NULL: the record may be of any volume.
err_t replica_facts_read(const replica_files_t *f, const char *volume_uid,
                         Replicas__Facts **ret_facts, why_t *why) MUST_USE;
