// haproxy_table - renders the table of the Gateways as a map, and finds the commands that bring a
// running HAProxy to it without a reload. Pure.
//
// A command must fit into HAProxy's buffer. So a long value is cut into parts. Each part ends with
// the key of the next one: "&" and a hash of that part.
#pragma once
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "runtime/base/text.h"

// Returns lines "KEY VALUE". A part stands before the row that names it.
const char *haproxy_table_render(arena_t *arena, const ingress_plan_t *plan);
// Returns the script that reads the map at this path.
const char *haproxy_table_script(arena_t *arena, const char *path);

typedef struct {
    const char *commands; // each ends with ";"; those that do not fit are found next time
    size_t changes_len;   // all of them
} haproxy_table_difference_t;
// `answer` has the lines of "show map" among others. Rows are deleted when all others are in place.
haproxy_table_difference_t haproxy_table_compare(arena_t *arena, const char *answer,
                                                 const char *table, const char *path);
