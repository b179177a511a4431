#include "runtime/base/version.h"

// cmake/build_id.cmake defines these for the two programs only, so that a commit does not link all
// tests again.
extern const char build_id_commit[] __attribute__((weak)), build_id_version[] __attribute__((weak));

const char *version_commit(void) { return build_id_commit ? build_id_commit : ""; }

const char *version_build(void) { return build_id_version ? build_id_version : TROUPE_VERSION; }
