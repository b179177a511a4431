#include "runtime/base/release.h"
#include <stdlib.h>

typedef struct {
    long major, minor;
} release_number_t;

static bool release_parse(const char *version, release_number_t *ret) {
    char *rest;
    ret->major = strtol(version, &rest, 10);
    if (rest == version || *rest != '.') return false;
    ret->minor = strtol(rest + 1, nullptr, 10);
    return ret->minor >= 0;
}

err_t release_check_step(const char *who, const char *older, const char *newer, why_t *why) {
    release_number_t from, to;
    if (!release_parse(older, &from) || !release_parse(newer, &to)) return ERR_OK;
    if (from.major != to.major || from.minor >= to.minor - 1) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s runs Troupe %ld.%ld, which is too old for %ld.%ld: upgrade through "
                   "%ld.%ld.0 first",
                   who, from.major, from.minor, to.major, to.minor, to.major, to.minor - 1);
}
