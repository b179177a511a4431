// trace - the last hops of messages through one process, with the time they waited and the time
// they took. A ring; the oldest give way. Any thread.
#pragma once
#include "runtime/actor/envelope.h"
#include "runtime/base/arena.h"
#include "troupe/actor.pb-c.h"

enum { TRACE_HOPS_DEFAULT = 16 * 1024 };
// Begins the name of the actor of `troupectl ui`. Its requests never count as the last command.
#define TRACE_PAGE_NAME "cli-page-"

typedef struct {
    uint64_t trace_id, id, in_reply_to;
    name_t *from, *to; // owned
    const ProtobufCMessageDescriptor *type;
    name_t *type_name; // owned, when type is NULL
    int64_t sent_us, queued_us, handled_us;
    uint32_t body_bytes;
} hop_t;

typedef struct trace trace_t;
trace_t *trace_new(size_t hops_max) MUST_USE;
void trace_destroy(trace_t **trace);
void trace_add(trace_t *t, hop_t *hops, size_t len); // their names are *taken*
// Calls `each` for the latest hops of a window of time, at most `max`, under the ring's lock.
// Returns how many messages a second each of them stands for.
double trace_sample(trace_t *t, int64_t now_us, int64_t window_us, size_t max,
                    void (*each)(void *arg, const hop_t *hop), void *arg);
// All hops of one trace, oldest first. Trace 0: of the last one that a command line ("cli/…") spoke
// to this process in. `wall_offset_us`, of the wall clock from the monotonic one, is added to their
// times: hosts have been up for different times, and their hops are put together.
void trace_query(trace_t *t, uint64_t trace_id, const char *process, int64_t wall_offset_us,
                 arena_t *arena, Actor__TraceHops *ret_hops);
