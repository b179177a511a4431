// start_failure - reports a failed start to systemd, and pauses if a later start may succeed.
#pragma once
#include "actors/machine/topology/topology.h"

// Logs the reason, and sends it to systemd. If the cause may pass, it returns only after the pause
// of start_wait.h, or at a signal to stop. `folders` has absolute paths.
void start_failure_report(const topology_vars_t *folders, err_t err, const char *reason);
