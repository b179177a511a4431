// lost_paths - keeps a machine that has replaced a lost one from making empty host paths.
//
// A pod must not start as if there had never been data. It waits until a restore has fetched the
// joined folder, or a person has put the data back.
#pragma once
#include "runtime/base/why.h"

#define LOST_PATHS_MARK    ".replaces-a-machine" // in the data folder
#define LOST_PATHS_FETCHED ".troupe-fetched-"    // begins the name of a restore's work folder

// Marks the machine, unless its data folder shows that it has run the node's pods itself.
err_t lost_paths_mark(const char *data_dir, why_t *why) MUST_USE;
// Fails on a marked machine if the path is missing, and would be made; or if it is or contains a
// mount point, and is empty or still being filled. `type` is the hostPath's.
err_t lost_paths_check(const char *data_dir, const char *path, const char *type,
                       why_t *why) MUST_USE;
