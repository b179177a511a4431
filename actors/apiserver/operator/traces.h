// traces - a request's walk through all processes: asks the `system` actor of each, joins the hops.
// What does not answer in time is left out. Private to the API server.
#pragma once
#include "runtime/actor/kit.h"

enum { TRACES_TIMEOUT_MS = 1000, TRACES_MAX = 64, TRACE_HOPS_MAX = 16 * 1024 };

void traces_on_query(actor_t *me, const message_t *msg, const void *body);
