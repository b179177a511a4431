// pod_commands - runs the commands that a pod names for the start and the end of a backup.
#pragma once
#include "cli/troupe/location/location.h"
#include "k8s/core_v1.pb-c.h"

#define POD_COMMAND_BEFORE    "troupe.io/before-backup"
#define POD_COMMAND_AFTER     "troupe.io/after-backup"
#define POD_COMMAND_CONTAINER "troupe.io/backup-container"

typedef struct {
    pid_t pid; // the process that runs them; 0: no pod has a command
    int fd;
} pod_commands_t;

// Runs the first commands by /bin/sh, each for at most ten minutes. A process of its own does that.
// If the caller dies, as by Ctrl-C, it waits for the running one, and then runs the second
// commands. Call pod_commands_end also after an error.
err_t pod_commands_begin(pod_commands_t *c, const topology_vars_t *vars, const Core__Pod **pods,
                         size_t len, why_t *why) MUST_USE;
// Runs the second command of each pod that has had its turn. It tries for two minutes to reach one.
err_t pod_commands_end(pod_commands_t *c, why_t *why) MUST_USE;
