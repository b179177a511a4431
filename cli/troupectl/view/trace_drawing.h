// trace_drawing - the path of a request through the actors as SVG: a column for each actor, and
// from top to bottom an arrow for each message, with the time when it was handled. Pure.
#pragma once
#include "runtime/base/text.h"
#include "troupe/actor.pb-c.h"

enum { TRACE_DRAWING_HOPS_MAX = 200 }; // of a longer path the beginning is drawn

// Appends the whole picture; `hops` are in the order of their handling.
void trace_drawing(Actor__TraceHop *const *hops, size_t len, text_t *out);
