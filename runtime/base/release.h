// release - the rule for two releases of Troupe in one cluster: only a release and the next one.
// Links, upgrades and packages all refuse by it.
#pragma once
#include "runtime/base/why.h"

// Fails with ERR_CONFLICT if another release lies between `older` and `newer`, and names the one to
// upgrade through. `who` runs `older`. Versions are like "0.4.0"; one that is not passes.
[[nodiscard]] err_t release_check_step(const char *who, const char *older, const char *newer,
                                       why_t *why);
