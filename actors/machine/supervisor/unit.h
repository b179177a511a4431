// unit - controls troupe.service, the unit with which systemd runs the cluster of the default
// folders.
#pragma once
#include "actors/machine/topology/topology.h"
#include <sys/types.h>

// Does systemd run this machine, and are these the default folders?
bool unit_applies(const topology_vars_t *vars);
bool unit_is_enabled(void);
// Writes the unit anew, unless a person has written it. It stays enabled or disabled.
err_t unit_install(why_t *why) MUST_USE;
// Writes the unit if no package has installed it, and makes it start with the machine.
err_t unit_enable(why_t *why) MUST_USE;
// Stops and disables it. Removes the unit if Troupe has written it, and no version is installed.
err_t unit_remove(why_t *why) MUST_USE;

// Returns when the processes run. A failure has the reason that Troupe gave.
err_t unit_start(why_t *why) MUST_USE;
// Returns false if commands and pods do not work on this machine within the time.
bool unit_await_serving(int64_t wait_s);

// Does the unit run this process? With pid 0: is systemd about to start the unit again?
bool unit_runs(pid_t pid);
// After it systemd does not restart the unit, even if its process is killed.
err_t unit_stop(bool waits, why_t *why) MUST_USE;

// Is systemd powering the machine off, or rebooting it?
bool unit_machine_is_stopping(void);

// Returns true if this process is a command of a unit. systemd reports that from version 248 on.
bool unit_has_started_self(void);
// Is this process's standard error connected to systemd's journal?
bool unit_logs_to_journal(void);
bool unit_has_systemd(void); // it is this machine's init
