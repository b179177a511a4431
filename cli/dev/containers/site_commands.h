// site_commands - carries out `troupe dev load`, `ports` and `shell` on the site of a folder.
#pragma once
#include "runtime/base/why.h"

// Copies an archive, or with "-" standard input, and unpacks its images on each machine that runs.
err_t site_load(const char *folder, const char *archive, why_t *why) MUST_USE;
err_t site_print_ports(const char *folder, why_t *why) MUST_USE;
// Runs the command as the root of a machine. Call it before this process has threads.
err_t site_enter(const char *folder, const char *machine, const char *const *argv,
                 int *ret_exit_code, why_t *why) MUST_USE;
