// upgrade_restart - restarts a machine with another version, from a master, and confirms its trial
// when it is healthy. upgrade_trial.h is the machine's side.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/shared/operations/upgrade_state.h"
#include "troupe/steps.pb-c.h"

// Waits until all masters are sound, none is on trial with another version, and all replicated
// volumes are in sync. Returns the state of the machine.
err_t upgrade_restart_await(const store_ops_t *ops, arena_t *arena, const Steps__Upgrade *upgrade,
                            upgrade_state_t *ret_state, why_t *why) MUST_USE;
// It can be repeated, also by the machine itself after its restart. That begins no second trial.
err_t upgrade_restart(const store_ops_t *ops, const Steps__Upgrade *upgrade, why_t *why) MUST_USE;
