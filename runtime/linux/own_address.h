// own_address - the IPv4 address under which other machines find this one.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// The source address of the default route; without one that of any interface that is up, but for
// loopback and bridges: those are of pods. "" : there is none. In the arena.
const char *own_address(arena_t *arena);

enum { OWN_ADDRESS_SIZE = 16, OWN_DEVICE_SIZE = 16 }; // with the NUL

typedef struct {
    const char *ip, *device;
    bool is_usable; // its interface is up, and neither loopback nor a bridge
} own_address_t;

typedef struct {
    const char *of_route; // the source address of the default route; "": none
    const own_address_t *at;
    size_t len;
} own_addresses_t;

own_addresses_t own_addresses(arena_t *arena); // all IPv4 addresses of this machine
const own_address_t *own_addresses_find(const own_addresses_t *all, const char *ip); // or NULL
// Can a socket listen on this address?
bool own_address_is_local(const char *ip);
