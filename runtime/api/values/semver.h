// semver - versions as semver.org orders them: 1.2.3-beta.2 < 1.2.3-beta.10 < 1.2.3.
#pragma once
#include "runtime/base/err.h"
#include <stddef.h>
#include <stdint.h>

typedef struct {
    uint64_t major, minor, patch;
    const char *pre; // what follows the dash, in the parsed text; not terminated
    size_t pre_len;  // 0: a release
} semver_t;
err_t semver_parse(const char *text, semver_t *ret_version) MUST_USE; // ERR_MALFORMED
int semver_cmp(const semver_t *a, const semver_t *b);                 // builds (+x) do not count
