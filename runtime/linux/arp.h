// arp - announces an IPv4 address on a network segment, or probes for it (RFC 5227).
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Returns the device that has `own_ip`, if `ip` is another host address of its subnet; else NULL.
const char *arp_device_for(arena_t *arena, const char *own_ip, const char *ip);

// Returns a socket for arp_announce, which receives nothing; -1 with errno. Closing it takes some
// milliseconds, so keep it.
int arp_open(void);
// Makes the neighbours send packets for `ip` to this device. It does not block.
err_t arp_announce(int fd, const char *device, const char *ip, why_t *why) MUST_USE;
// Sends requests for `ip`, for most of a second. ERR_EXISTS: another machine has it.
err_t arp_probe(const char *device, const char *ip, why_t *why) MUST_USE;
