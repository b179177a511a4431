// disk_reserve - keeps a little of the data disk unused, and gives it back when the disk is full.
//
// Space cannot be freed without writing: containerd records the end of a container before it
// deletes its files, and RocksDB writes a file when it opens. The reserve is DATA/reserve, 16 MiB
// in 32 files, so it also helps when the disk has no inodes left. Running containers may take what
// is given back, so a running node gets small parts, and one half is kept for the next start.
#pragma once
#include "runtime/base/why.h"

// Returns ERR_DISK_FULL if a file of 2 MiB cannot be created in the folder. Other errors are left
// to the next write.
err_t disk_check_room(const char *folder, why_t *why) MUST_USE;

// Creates what is missing of the reserve, if the disk has much more than that free.
void disk_reserve_fill(const char *data_dir);
// Gives back a part if the disk is full.
void disk_reserve_give_part(const char *data_dir);
// Gives back all if the disk is full, for the start of a process.
void disk_reserve_give_all(const char *data_dir);
