// simulate_store - the disks of the simulated store members, and what an administrator does to
// them: backups, a restore or a recovery on one member, and the rebuild of the others.
//
// Snapshots and the new cluster's database and log are made by the code of `troupe backup`,
// `restore` and `recover` (store/snapshot.h, store/offline_fill.h).
#pragma once
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/base/rng.h"

enum { SIMULATE_DISK_LOW_US = 50, SIMULATE_DISK_HIGH_US = 2000, SIMULATE_BACKUPS_KEPT = 3 };

// The arguments of a member's two actors. They own `disk.files` and `store.kv`.
typedef struct {
    disk_args_t disk;
    store_args_t store;
} simulate_member_t;

typedef struct {
    simulate_member_t *members;
    size_t members_len;
    files_t *backups; // owned; NULL: none was made yet
    size_t backups_len;
} simulate_store_t;

// `members` and `names` have `len` elements, and are borrowed.
void simulate_store_init(simulate_store_t *self, simulate_member_t *members,
                         const char *const *names, size_t len, uint64_t seed);
void simulate_store_done(simulate_store_t *self);
void simulate_member_lose_power(void *member);

// Saves the state of the member that has applied most. The members may run.
err_t simulate_store_back_up(simulate_store_t *self, why_t *why) MUST_USE;
// Both need all members down, and choose the new cluster's first member and the backup by `rng`.
err_t simulate_store_restore(simulate_store_t *self, rng_t *rng, int64_t wall_ms,
                             why_t *why) MUST_USE;
// ERR_UNAVAILABLE: `troupe recover` would refuse each member; nothing is changed.
err_t simulate_store_recover(simulate_store_t *self, rng_t *rng, int64_t wall_ms,
                             why_t *why) MUST_USE;
