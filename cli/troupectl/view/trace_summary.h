// trace_summary - where the time of a request went: how long its messages waited for each actor,
// and how long the actor handled them. Pure.
#pragma once
#include "runtime/base/text.h"
#include "troupe/actor.pb-c.h"

enum { TRACE_SUMMARY_ACTORS_MAX = 8 };

// Appends a total and a line for each actor, the slowest first; nothing for no hops.
void trace_summary_print(Actor__TraceHop *const *hops, size_t len, text_t *out);
