// path_probe - finds out whether a path of a user can be read without hanging.
//
// It is for code that must read a small file at once. Any thread may call it.
#pragma once
#include "runtime/base/why.h"

enum { PATH_PROBE_MS = 2000 };

// Reads the path on another thread. ERR_TIMEOUT: that has not ended within PATH_PROBE_MS. Later
// calls for the path then fail at once, until that read ends. A missing path is no error.
err_t path_probe(const char *path, why_t *why) MUST_USE;
// Probes the folder, and the links and folders in it, each for `timeout_ms`.
err_t path_probe_folder(const char *path, int timeout_ms, why_t *why) MUST_USE;
// Probes only a symbolic link. It is for callers that read cached attributes: a mount point has
// them, but the lookup of a link's target may hang.
err_t path_probe_link(const char *path) MUST_USE;
