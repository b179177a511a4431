// dev_session - runs the user's command and the live page beside a development cluster.
#pragma once
#include "cli/dev/dev_cluster.h"

// Runs `argv` (it ends with NULL) until it exits, and passes signals on to it. Without one
// (NULL) it prints the variables that reach the cluster, and waits for a signal. *ret_exit_code is
// that of the command, as a shell gives it, or 0. An error: the cluster or the page ended first.
err_t dev_session_run(dev_cluster_t *c, const char *const *argv, bool has_ui, int *ret_exit_code,
                      why_t *why) MUST_USE;

typedef enum {
    DEV_PRINT_NOTHING,
    DEV_PRINT_EXPORTS, // for a shell
    DEV_PRINT_PLAIN,   // NAME=VALUE, for a file of variables
} dev_print_t;
// Sets the variables that reach the cluster of this folder, and may print them.
void dev_session_set_variables(const char *folder, dev_print_t form);
