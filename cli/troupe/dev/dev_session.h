// dev_session - runs the user's command and the live page beside a development cluster.
#pragma once
#include "cli/troupe/dev/dev_cluster.h"

// Runs `command` (it ends with NULL) until it exits, and passes signals on to it. Without one
// (NULL) it prints the variables that reach the cluster, and waits for a signal. *ret_exit_code is
// that of the command, as a shell gives it, or 0. An error: the cluster or the page ended first.
err_t dev_session_run(dev_cluster_t *c, const char *const *command, bool has_ui, int *ret_exit_code,
                      why_t *why) MUST_USE;
// Returns the path of this program; NULL: /proc is not mounted.
const char *dev_own_program(arena_t *arena);
