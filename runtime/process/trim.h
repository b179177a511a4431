// trim - gives freed memory back to the kernel once a process has been quiet for a while.
//
// What threads free stays with the process (trim_set_kept_bytes), since the next round needs it.
// After a burst that may be hundreds of megabytes, which stay unused for days. Giving them back
// holds up the threads that allocate (100 ms for 400 MiB), hence the quiet while.
#pragma once
#include "runtime/base/check.h"

enum {
    TRIM_LOOK_MS = 10 * 1000,  // how long it must have been quiet
    TRIM_PAUSE_MS = 20 * 1000, // between two looks at the heap
    TRIM_SPARE_MIN = 4 << 20,  // bytes that make it worthwhile
    TRIM_CPU_MAX_PERCENT = 75, // of one processor; a steady load must count as quiet
};

// By default glibc gives what a thread has freed back to the kernel from 128 KiB on, and what a
// round needs next is taken anew, page by page: more than half of what a list of 500 KiB cost.
// A node serves no lists, and would only keep what its start has used.
enum { TRIM_KEPT_BYTES = 4 << 20, TRIM_NODE_KEPT_BYTES = 256 << 10 };
void trim_set_kept_bytes(int bytes); // by each thread, at most

typedef struct {
    int64_t looked_ms, cpu_ms; // at the last look; of the whole process
    int64_t due_ms;            // not before
    uint64_t stuck_bytes;      // spare, but left by the last trim: they share pages with used ones
} trim_t;

// Looks are TRIM_LOOK_MS apart. True: it has been quiet since the last one.
bool trim_is_quiet(trim_t *t, int64_t now_ms, int64_t cpu_ms);
// `spare_bytes` are resident and not in use. True: enough of them are new since the last trim.
bool trim_is_worthwhile(trim_t *t, uint64_t spare_bytes);
// Gives back what is worthwhile, if it has been quiet. To be called every few seconds, from a
// thread that runs no actors.
void trim_look(trim_t *t);
