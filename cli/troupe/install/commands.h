// commands - the links by which users find troupe and troupectl of the installed version.
#pragma once
#include "runtime/base/why.h"

// Makes them in /usr/local/bin, or in /opt/bin where /usr is read-only.
err_t commands_link(const char *base, const char **ret_folder, why_t *why) MUST_USE;
// Removes only links that lead into `base`.
void commands_unlink(const char *base);
