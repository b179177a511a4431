// machine_root - gives a machine a root folder of its own, so that a hostPath is not the user's.
#pragma once
#include "cli/dev/containers/site_access.h"

// Makes `root` the root of this mount namespace. It shows the kernel's folders, and read-only
// the computer's programs, /etc and the folders and files of `shared`, a list with colons. The
// folders of `access` can be written. The current folder stays usable until machine_root_finish.
err_t machine_root_enter(const char *root, const char *shared, const site_access_t *access,
                         why_t *why) MUST_USE;
err_t machine_root_finish(why_t *why) MUST_USE;
