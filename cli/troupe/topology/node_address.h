// node_address - chooses the address of a node that was started without --node-ip. Pure.
//
// A node keeps its address as long as the machine has it, so that a VPN or a second uplink does not
// move a running cluster. The first of these rules that applies decides:
//
//     1. the home address, if the machine has it
//     2. the source address of the default route; it becomes the home address
//     3. the current address, if the machine has it
//     4. another address of the same interface
//     5. an address of another interface, after NODE_ADDRESS_WAIT_MS: a DHCP client may remove the
//        old address some seconds before it adds the new one
#pragma once
#include "runtime/linux/own_address.h"

#define NODE_ADDRESS_NONE "127.0.0.1" // for a machine that starts without any address

enum { NODE_ADDRESS_WAIT_MS = 10 * 1000 };

typedef struct {
    char home[OWN_ADDRESS_SIZE], current[OWN_ADDRESS_SIZE]; // "": none
    char device[OWN_DEVICE_SIZE];                           // that had `current`; "": not known
    bool is_lost;                                           // the machine lacks `current` …
    int64_t lost_ms;                                        // … since then
} node_address_t;

// `home` and `current` may be NULL; NODE_ADDRESS_NONE counts as none.
void node_address_init(node_address_t *a, const char *home, const char *current);
// Applies the rules; a->current is the result, and stays as it was if no rule applies. Returns when
// to call again although the machine has not changed; INT64_MAX: never.
int64_t node_address_step(node_address_t *a, const own_addresses_t *machine, int64_t now_ms);
