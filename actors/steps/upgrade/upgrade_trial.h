// upgrade_trial - restarts this machine's Troupe with another version, and brings the installed one
// back unless the trial is confirmed in time.
//
//     begin ─► handover ─┬─► confirm: the other version is installed
//                        ├─► an exit, the timeout, giving up: the installed version starts again
//                        ├─► power cut: the installed version starts at the boot
//                        └─► `troupe down`: nothing starts
//
// A process of the version before watches the trial, so the way back needs nothing of the new one.
#pragma once
#include "actors/machine/topology/topology.h"

// Starts `watcher`, a command line of this program that calls upgrade_trial_watch.
// It does nothing if the version is on trial already.
err_t upgrade_trial_begin(const topology_vars_t *vars, const char *name, const char *const *watcher,
                          why_t *why) MUST_USE;
err_t upgrade_trial_watch(const topology_vars_t *vars, const char *name, int64_t timeout_ms,
                          why_t *why) MUST_USE;
err_t upgrade_trial_confirm(const topology_vars_t *vars, const char *name, why_t *why) MUST_USE;
// Makes the watcher go back now, if that version is on trial.
void upgrade_trial_give_up(const topology_vars_t *vars, const char *name);

bool upgrade_trial_is_open(const topology_vars_t *vars);
// Returns why the last trial has failed; "": it has not.
const char *upgrade_trial_failure(arena_t *arena, const topology_vars_t *vars);
