// restic_program - finds a restic of version 0.18 or later.
//
// The one in the PATH is taken if it is new enough. Otherwise it is the one that came with Troupe,
// PREFIX/libexec/troupe/restic. Earlier versions take errors for absence, lose attributes of files
// in silence, and can delete the data of a later copy.
#pragma once
#include "runtime/base/why.h"

// The path is *borrowed*. A process that has found one keeps it.
[[nodiscard]] err_t restic_program_find(const char **ret_path, why_t *why);
