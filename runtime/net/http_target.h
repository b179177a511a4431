// http_target - splits the target of a request, "/path?name=value&…", and decodes its parts. Pure.
#pragma once
#include "runtime/base/vec.h"
#include "runtime/net/http_reply.h" // http_header_t

typedef VEC(http_header_t) http_pairs_t;

// Returns the path and adds the parameters, both in the arena. A parameter without "=" has the
// value
// "". An escape that is none stays as it is, and so does %00: it would cut a name short.
const char *http_target_parse(arena_t *arena, const char *target, http_pairs_t *query);
