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
