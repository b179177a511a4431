// own_address - the addresses under which other machines find this one.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "runtime/format/ip.h"

// The source address of the default route; without one that of any interface that is up, but for
// loopback and bridges: those are of pods. It is never link-local, and IPv6 only if there is no
// such IPv4 address. "" : there is none. In the arena.
const char *own_address(arena_t *arena);

enum { OWN_ADDRESS_SIZE = 46, OWN_DEVICE_SIZE = 16 }; // with the NUL

typedef struct {
    const char *ip, *device;
    bool is_usable; // its interface is up, and not loopback, a bridge or Troupe's tunnel
    int bits;       // the length of its prefix
} own_address_t;

typedef struct {
    const char *of_route; // the source address of the default route; "": none, or a pod's device's
    const own_address_t *at;
    size_t len;
} own_addresses_t;

// Returns all IPv4 addresses of this machine, or its lasting global IPv6 addresses.
own_addresses_t own_addresses(arena_t *arena, ip_family_t family);
const own_address_t *own_addresses_find(const own_addresses_t *all, const char *ip); // or NULL
bool own_address_is_link_local(const char *ip);
// Can a socket listen on this address?
bool own_address_is_local(const char *ip);

// Returns a lasting global IPv6 address of the device that has `ipv4`, or "". In the arena.
// `present` is preferred, so that the choice does not change when the device gets more addresses.
const char *own_address_ipv6(arena_t *arena, const char *ipv4, const char *present);
// The same, from the text of /proc/net/if_inet6. Pure.
const char *own_address_choose_ipv6(arena_t *arena, const char *table, const char *device,
                                    const char *present);
// Returns whether a server could listen on this TCP port, at all addresses.
bool own_address_has_free_port(uint16_t port);
