// drbd_netlink - uses the kernel's netlink interface of DRBD 8.4 where drbdsetup will not do.
#pragma once
#include "runtime/base/why.h"
#include "troupe/replicas.pb-c.h"

#define DRBD_CHECKSUM "sha256"

// Returns a socket that becomes readable at each change of a device, or -1. The caller closes it.
// netlink_watch_read empties it.
int drbd_netlink_watch(void) MUST_USE;
// Does what `drbdsetup connect` does, which takes the secret only as an argument that each user of
// the machine can read. It blocks.
err_t drbd_netlink_connect(const char *resource, const Replicas__Link *link, const char *secret,
                           why_t *why) MUST_USE;
