// pod_commands - runs the commands that a pod names for the start and the end of a backup.
#pragma once
#include "cli/client/client.h"
#include "k8s/core_v1.pb-c.h"

#define POD_COMMAND_BEFORE    "troupe.io/before-backup"
#define POD_COMMAND_AFTER     "troupe.io/after-backup"
#define POD_COMMAND_CONTAINER "troupe.io/backup-container"

// Runs the annotation `key` by /bin/sh, if the pod has it. It fails after ten minutes.
err_t pod_commands_run(client_t *client, const Core__Pod *pod, const char *key,
                       why_t *why) MUST_USE;
