// mount_records - the files in DATA/mounts, and the folders below ROOT that each of them stands
// for.
//
// A record is on the disk before a driver gets a call for its path, and is removed last. Below ROOT
// only empty folders are removed, so the files of a volume are never deleted.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/mounts.pb-c.h"

// Returns all records. `*ret_damaged` counts the files that could not be read.
size_t mount_records_read(const char *data_dir, arena_t *arena, Node__MountRecord ***ret_records,
                          size_t *ret_damaged);
// Writes the record and waits for the disk. Makes the folders that the driver expects.
err_t mount_record_save(const char *data_dir, const char *root_dir, const char *node,
                        const Node__MountRecord *record, why_t *why) MUST_USE;
// ERR_EXISTS: something is mounted at its path. A folder with files stays, and `why` then has a
// warning although the result is ERR_OK.
err_t mount_record_forget(const char *data_dir, const char *root_dir,
                          const Node__MountRecord *record, why_t *why) MUST_USE;
// For `troupe reset`: unmounts the paths of all records, and returns their number. With `forgets`
// it also removes the records, and ROOT if that is empty then. It always removes the links of pods.
size_t mount_records_reset(const char *data_dir, const char *root_dir, bool forgets);
