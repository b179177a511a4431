// replica_image - makes, attaches and enlarges the file of a replicated volume's copy.
//
// DRBD's metadata are in the same file as the data, so that one flush orders both. The caller has
// the lock of the volume, and a Setup with a minor.
#pragma once
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/replica_files.h"

// Performs CREATE, ADOPT or REBUILD.
err_t replica_image_prepare(const replica_files_t *f, drbd_t d, const Replicas__Order *order,
                            why_t *why) MUST_USE;
// Makes the device on the file, and sets `inode` and `is_buffered` of `setup`.
err_t replica_image_attach(const replica_files_t *f, drbd_t d, bool may_lack_writes,
                           Replicas__Setup *setup, why_t *why) MUST_USE;
err_t replica_image_grow(const replica_files_t *f, drbd_t d, const Replicas__Record *wanted,
                         why_t *why) MUST_USE;
// Moves the folder to the trash. A spare one may leave that early.
// `troupe undelete` takes it only with a `claim_uid`, which may be NULL.
err_t replica_image_trash(const replica_files_t *f, bool is_spare, const char *claim_uid,
                          why_t *why) MUST_USE;
