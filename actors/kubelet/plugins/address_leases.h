// address_leases - writes the files again that reserve the addresses of running sandboxes.
//
// The CNI plugin host-local keeps one file for each address in RUN/ipam. If such a file is deleted,
// the plugin gives that address to a second pod.
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/map.h"

typedef struct {
    map_t owners; // address -> the id of its sandbox; owned
} address_leases_t;

// Records the addresses of a sandbox that is ready. `status` may be NULL.
void address_leases_add(address_leases_t *leases, const Cri__PodSandboxStatus *status);
// Writes the missing files, and drops the sandboxes that have ended. The folder `tasks` below
// `run_dir` has an entry for each sandbox that runs.
void address_leases_repair(address_leases_t *leases, const char *run_dir, const char *tasks);
void address_leases_done(address_leases_t *leases);
