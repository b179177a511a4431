// drbd_status - reads the state of DRBD's devices from the kernel. Nothing here waits for a disk.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/replicas.pb-c.h"

// Returns the text of /proc/drbd, or "" without the module.
const char *drbd_status_read(arena_t *arena);
// Returns NULL if the text has no such device. Pure.
Replicas__Device *drbd_status_of(arena_t *arena, const char *status, uint32_t minor);
size_t drbd_status_count(const char *status); // Returns the number of devices. Pure.
// Returns a socket that becomes readable at each change of a device, or -1. The caller closes it.
// netlink_watch_read empties it.
int drbd_status_watch(void) MUST_USE;
