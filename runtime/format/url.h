// url - the parts of an https URL. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

typedef struct {
    const char *host; // without the brackets of an IPv6 address
    const char *port; // a number
    const char *path; // with its query; at least "/"
} url_t;

err_t url_parse(arena_t *arena, const char *text, url_t *ret, why_t *why) MUST_USE;
// The same for what follows the "://" of any scheme.
err_t url_parse_rest(arena_t *arena, const char *host, const char *default_port,
                     url_t *ret) MUST_USE;
