// node_address - chooses the address of a node that was started without --node-ip. Pure.
//
// A node has a home: an address and its interface. It leaves the home only after a wait, and
// returns as soon as it can. So a VPN, a second uplink or a switch that restarts moves no cluster
// for good. The first of these rules that applies decides:
//
//     1. the home address, if the machine has it
//     2. a new address of the home's interface, such as the next lease; it becomes the home address
//     3. the current address, if the machine has it
//     4. any other address, after NODE_ADDRESS_WAIT_MS; the home stays as it is
//
// Rules 2 and 4 take no link-local address, none of a pod's device, and none that floats between
// machines.
#pragma once
#include "runtime/linux/own_address.h"

#define NODE_ADDRESS_NONE "127.0.0.1" // for a machine that starts without its address
#define NODE_HOME_SHARED  " shared"

enum {
    NODE_ADDRESS_WAIT_MS = 60 * 1000,
    NODE_HOME_SIZE = OWN_ADDRESS_SIZE + sizeof "/128" + OWN_DEVICE_SIZE + sizeof NODE_HOME_SHARED,
};

typedef struct {
    char ip[OWN_ADDRESS_SIZE];    // "": the node has had no address yet
    char device[OWN_DEVICE_SIZE]; // "": not known, and neither is `bits`
    int bits;                     // the length of the prefix
    bool is_shared;               // the interface had further addresses, so these are not new
} node_home_t;

typedef struct {
    node_home_t home;
    char current[OWN_ADDRESS_SIZE]; // "": none
    bool is_lost;                   // the machine lacks `current` …
    int64_t lost_ms;                // … since then, on the monotonic clock
} node_address_t;

// `home` is a text of node_home_print; without one, `current` is the home. Both may be NULL, and
// NODE_ADDRESS_NONE counts as none. An address that the first step does not find has been missing
// since the boot.
void node_address_init(node_address_t *a, const char *home, const char *current);
// Applies the rules; a->current is the result, and stays as it was if no rule applies. Returns when
// to call again although the machine has not changed; INT64_MAX: never.
int64_t node_address_step(node_address_t *a, const own_addresses_t *machine, int64_t now_ms);
// Writes "IP/BITS DEVICE[ shared]", or "" if the interface is not known.
void node_home_print(const node_home_t *home, char out[static NODE_HOME_SIZE]);
