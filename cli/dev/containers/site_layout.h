// site_layout - names the files and the addresses of a cluster of `troupe dev --containers`.
//
//     FOLDER/images/                  archives that all nodes have
//     FOLDER/machines/node-1/root/    its /
//     FOLDER/machines/node-1/lib/     its /var/lib
//     FOLDER/machines/node-1/log/     its /var/log
//     FOLDER/machines/node-1/run/     its /run/troupe; emptied at each boot
//     FOLDER/machines/node-1/init     locked by its first process, whose pid it has
//     FOLDER/troupe.sock, troupe-node-2.sock    links to the sockets of the masters
//     FOLDER/states, orders           see dev_switch.h
#pragma once
#include "actors/shared/chaos/dev_switch.h"
#include "runtime/linux/dev_machine.h"

#define SITE_MACHINES         "machines"
#define SITE_IMAGES           "images"
#define SITE_PORTS            "ports"       // the text of `troupe dev ports`
#define SITE_PORT_OWNERS      "port-owners" // which forward has had which port; kept at a stop
#define SITE_LOCAL            "local"       // the sockets of port_relay.h for the machines
#define SITE_RELAY            "relay" // the same for the site; no machine can change this folder
#define SITE_SLIRP            "slirp.sock"

// In a machine.
#define SITE_DATA             "/var/lib/troupe"
#define SITE_CONFIG           "/var/lib/troupe-config" // its root cannot write to /etc
#define SITE_LOCAL_IN_MACHINE DEV_MACHINE_FOLDER "/" SITE_LOCAL

// 198.18.0.0/15 is reserved for tests (RFC 2544). slirp4netns takes the addresses 2 and 3.
#define SITE_PREFIX           "198.18.0."
#define SITE_NETWORK          SITE_PREFIX "0/24"
#define SITE_GATEWAY          SITE_PREFIX "2"
#define SITE_RESOLVER         SITE_PREFIX "3"
#define SITE_API_ADDRESS      SITE_PREFIX "10" // moves between several masters

enum { SITE_MACHINES_MAX = 10, SITE_FIRST_HOST = 11, SITE_PREFIX_BITS = 24, SITE_API_PORT = 6443 };

// `index` begins at 0.
static inline const char *site_machine_name(arena_t *arena, size_t index) {
    return arena_printf(arena, "node-%zu", index + 1);
}
static inline const char *site_machine_address(arena_t *arena, size_t index) {
    return arena_printf(arena, SITE_PREFIX "%zu", SITE_FIRST_HOST + index);
}
static inline const char *site_machine_path(arena_t *arena, const char *folder, size_t index,
                                            const char *name) {
    return arena_printf(arena, "%s/" SITE_MACHINES "/node-%zu/%s", folder, index + 1, name);
}
