// neighbours - announces an address on a network segment, or probes for it: by ARP for IPv4
// (RFC 5227), by neighbour discovery for IPv6 (RFC 4861).
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Returns the device that has `own_ip`, if `ip` is another host address of its subnet; else NULL.
const char *neighbours_device_for(arena_t *arena, const char *own_ip, const char *ip);

// Makes the neighbours send packets for `ip` to this device. It does not block. `*arp_fd` is -1 at
// first, and the caller closes it at its end: closing that socket takes some milliseconds.
err_t neighbours_announce(int *arp_fd, const char *device, const char *ip, why_t *why) MUST_USE;
// Sends one request for `ip`, and does not block. ERR_EXISTS: another machine has claimed it since
// the last call. ERR_UNAVAILABLE: the device has no link. `*fd` is like `*arp_fd`.
err_t neighbours_watch(int *fd, const char *device, const char *ip, why_t *why) MUST_USE;
// Sends requests for `ip`, for most of a second. ERR_EXISTS: another machine has it.
err_t neighbours_probe(const char *device, const char *ip, why_t *why) MUST_USE;
