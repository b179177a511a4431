// address_leases - keeps the files that reserve the addresses of pods equal to the sandboxes.
//
// The CNI plugin host-local keeps one file for each address in RUN/ipam, with the sandbox's id. If
// such a lease is deleted, the plugin gives that address to a second pod. If it outlives its
// sandbox, the address is lost.
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/map.h"
#include "runtime/base/why.h"

typedef struct {
    const char *address, *sandbox;
} address_lease_file_t;
typedef struct {
    address_lease_file_t *at;
    size_t len;
} address_lease_files_t;
// Reads the leases of a node into the arena. A missing folder has none.
[[nodiscard]] err_t address_leases_read(arena_t *arena, const char *run_dir,
                                        address_lease_files_t *ret_files, why_t *why);

// Where the node shows that a sandbox exists.
typedef struct {
    const char *run_dir;
    const char *tasks;     // below run_dir; it has an entry for each sandbox that runs
    const char *cni_cache; // see cni_cache.h
    const char *bridge;
} address_places_t;

typedef struct {
    map_t owners;  // address -> the id of its sandbox; owned
    map_t stopped; // a set of sandboxes whose stop has begun, and whose task may still exist
    map_t unused;  // as `owners`: the leases without a sandbox at the last sweep
} address_leases_t;

// Records the addresses of a sandbox that is ready. `status` may be nullptr.
void address_leases_add(address_leases_t *leases, const Cri__PodSandboxStatus *status);
// Call it before a sandbox is stopped. With a slow shim its task outlives its lease.
void address_leases_on_stop(address_leases_t *leases, const char *sandbox);
// Writes the missing leases of running sandboxes.
void address_leases_repair(address_leases_t *leases, const address_places_t *places);
// Deletes the leases whose sandbox has no task and no network device, now and at the last sweep.
// A sandbox gets its lease first. So all starts from before the last sweep must have ended.
void address_leases_sweep(address_leases_t *leases, const address_places_t *places);
void address_leases_done(address_leases_t *leases);
