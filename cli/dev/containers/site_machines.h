// site_machines - boots the machines of a site, and carries out their faults.
#pragma once
#include "cli/dev/containers/site_access.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/base/vec.h"
#include "runtime/linux/netlink.h"
#include <sys/types.h>

#define SITE_BRIDGE "lan"

typedef struct {
    int pidfd;     // of its first process; -1: it is off
    int socket_fd; // see machine_init_t; -1: its boot has ended
    int lock_fd;   // of the file with its pid
    bool is_stopping, is_unplugged;
    int64_t retry_ms; // after a failure, it does not boot before this time
    int64_t down_ms;  // when it was last seen not to be up
} site_machine_t;

// Faults may overlap. A machine stays off, or unplugged, until the last such fault has ended.
typedef struct {
    size_t machine;
    uint64_t id;  // the hash of its ID
    bool unplugs; // else it keeps the machine off
    int64_t until_ms;
} site_fault_t;

typedef struct {
    const char *folder, *cgroup; // cgroup NULL: none is delegated
    const char *program;         // troupe
    const char *shared;          // see machine_root_enter
    const site_access_t *access;
    netlink_t *netlink;
    site_machine_t at[SITE_MACHINES_MAX];
    size_t len, masters;
    VEC(site_fault_t) faults; // owned
} site_machines_t;

// Starts a machine that is off. It runs `troupe` with these words, which end with NULL.
err_t site_machines_boot(site_machines_t *all, size_t index, const char *const *words,
                         why_t *why) MUST_USE;
// Starts one that has booted before.
err_t site_machines_reboot(site_machines_t *all, size_t index, why_t *why) MUST_USE;
// Reads the result of a boot, when socket_fd is readable.
err_t site_machines_end_boot(site_machines_t *all, size_t index, why_t *why) MUST_USE;
// Waits for the machine's first process. Call it when pidfd is readable.
void site_machines_reap(site_machines_t *all, size_t index);
// Shuts all down, and waits for them. It gives up when `cancel_fd` is readable.
void site_machines_stop_all(site_machines_t *all, int cancel_fd);
void site_machines_cut_all(site_machines_t *all);
// Writes the file of dev_switch.h.
void site_machines_publish(site_machines_t *all);

// Carries out a line of dev_machine_order.
void site_machines_obey(site_machines_t *all, char *line);
// Ends the faults whose time is over, and boots, plugs and unplugs machines as the others demand.
// Returns when to call it again; INT64_MAX: only after an order, or when a machine has ended.
int64_t site_machines_end_faults(site_machines_t *all);
