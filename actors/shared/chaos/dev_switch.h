// dev_switch - reads and switches the machines of `troupe dev --containers` from the user's
// computer, without the API. It works also while all masters are off.
//
// The site keeps a file with a line "NAME ROLE STATE" for each machine, such as "node-1 master up".
// The machine that has been up for the longest time comes first.
#pragma once
#include "runtime/base/arena.h"

#define DEV_SWITCH_STATES "states" // in the cluster's folder
#define DEV_SWITCH_ORDERS "orders" // a FIFO there; see dev_machine_order

typedef struct {
    const char *name;
    const char *state; // up, off, booting, stopping or unplugged
    bool is_master;
    bool is_on; // it has power
    bool is_up; // it has booted, and has no fault
} dev_switch_machine_t;

typedef struct {
    const char *folder;
    dev_switch_machine_t *at;
    size_t len; // 0: this is no such cluster
} dev_switch_t;

// `socket` is the cluster's troupe.sock. The result is in the arena.
dev_switch_t dev_switch_read(arena_t *arena, const char *socket);
bool dev_switch_lacks_masters(const dev_switch_t *self); // there are some, and all are off
// Gives a fault to the machines that "node/PATTERN" names. The fault "start" ends one, and goes
// only to those that are not up. Returns their targets with commas, or NULL if none has got it.
const char *dev_switch_order(const dev_switch_t *self, arena_t *arena, const char *fault,
                             const char *target, int64_t for_ms);
