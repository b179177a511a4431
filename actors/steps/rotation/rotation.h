// rotation - performs the plans of rotation_plan.h, as an administrator on a master.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/store_ops.h"
#include "troupe/keys.pb-c.h"

typedef struct {
    store_ops_t ops; // timeout_s: how long the command waits without progress
    bool finishes, forces, is_plain, is_for_all;
    client_t *client;
    int64_t waits_since_ms; // 0: the last attempt has made progress
    uint64_t secrets_left;  // at the last attempt
    int64_t locked_ms;      // when it has last written its Lease; 0: never
} rotation_t;

// Takes the outcome of an attempt. Returns ERR_OK if another one should follow, after a short sleep
// if this one has failed. ERR_TIMEOUT: there was no progress for the whole timeout.
err_t rotation_judge(rotation_t *r, err_t err, why_t *why) MUST_USE;

err_t rotation_of_shared_key(rotation_t *r, Keys__Purpose purpose, why_t *why) MUST_USE;
err_t rotation_of_machines(rotation_t *r, const char *const *names, size_t len,
                           why_t *why) MUST_USE;

// ---- its Lease (rotation_lock.c) ----------------------------------------------------------------
// Waits while an Upgrade runs. No other one begins until the release, or half a minute after a
// kill.
err_t rotation_lock_take(rotation_t *r, why_t *why) MUST_USE;
void rotation_lock_renew(rotation_t *r);
void rotation_lock_release(rotation_t *r);

// ---- what depends on the shared keys (dependents.c) ---------------------------------------------
// Runs while both keys are accepted, and again before the old one is retired. Prints what the user
// must renew.
err_t rotation_update_dependents(rotation_t *r, arena_t *arena, const Keys__Key *active,
                                 why_t *why) MUST_USE;
