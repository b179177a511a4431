// disk_health - finds out whether a file system still takes writes, without writing to it.
#pragma once
#include <sys/types.h>

// Returns true if the folder's file system is read-only, or has stopped after an error.
bool disk_refuses_writes(const char *folder);
// Returns true if an ext4 on this device has stopped after an error. It never waits for the disk.
bool disk_has_stopped(dev_t device);
// Returns true if the folder is on NFS, SMB, Ceph or FUSE, and so may be on another machine.
bool disk_is_remote(const char *folder);
