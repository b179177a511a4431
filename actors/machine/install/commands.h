// commands - the links by which users find troupe and troupectl of the installed version.
#pragma once
#include "runtime/base/why.h"

// ERR_OK: this program is from the single file, runs as root, and Troupe is not installed in
// another way or another folder.
err_t commands_check_machine(why_t *why) MUST_USE;

// Makes them in /usr/local/bin, or in /opt/bin where /usr is read-only.
err_t commands_link(const char *base, const char **ret_folder, why_t *why) MUST_USE;
// Removes only links that lead into `base`.
void commands_unlink(const char *base);
