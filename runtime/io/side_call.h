// side_call - runs one function that may hang for ever on a thread of its own.
//
// A system call on a path of a user does not return while the path's server is down. The caller may
// release the call at any time; a thread that hangs is left behind.
#pragma once
#include "runtime/base/arena.h"

typedef struct side_call side_call_t;
struct side_call {
    arena_t arena; // the thread's, from the start until `has_ended`
    void *data;    // in `arena`
    void (*run)(side_call_t *call);
    int fd; // becomes readable at the end; -1: it was not started
    _Atomic bool has_ended;
    _Atomic int owners;
};

side_call_t *side_call_new(void (*run)(side_call_t *call)) MUST_USE;
int side_call_start(side_call_t *call) MUST_USE; // returns 0 or an errno
void side_call_release(side_call_t **call);

// Starts a detached thread that gets no signals. Returns 0 or an errno.
int side_call_start_thread(void *(*run)(void *arg), void *arg) MUST_USE;
