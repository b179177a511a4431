// user_disk - checks the disk of a `local` or `hostPath` PersistentVolume.
//
// A file in DATA/volume-disks records the disk on which the volume's folder was at the last start
// of a container (needed_disks.h). Its name is a hash of the path, so later volumes share it.
#pragma once
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"

#define USER_DISKS_FOLDER "volume-disks"

// Runs before a container uses the folder. Fails if its disk is missing, and records it otherwise.
err_t user_disk_guard(const char *data_dir, const char *folder, why_t *why) MUST_USE;
// Fails if the disk is missing, or has stopped after an error. It sends nothing to a file server.
err_t user_disk_check(const char *data_dir, const Node__UserDisk *disk, why_t *why) MUST_USE;
