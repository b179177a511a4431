// cel_net - addresses, ranges of addresses and URLs as values of CEL.
#pragma once
#include "runtime/api/cel/cel.h"

bool cel_net_is_url(const char *text);
// As string() gives them. Of a URL: as it was written.
const char *cel_net_text(arena_t *arena, const cel_value_t *v);
const char *cel_url_text(const cel_value_t *v);
