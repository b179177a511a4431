// spawn - starts a program. program.h waits for its output; runtime/actor/child.h does so in an
// actor.
#pragma once
#include "runtime/base/check.h"
#include <sys/types.h>

typedef enum {
    SPAWN_ATTACHED,    // it shares our terminal, and the signals that we ignore, but for SIGPIPE
    SPAWN_OWN_GROUP,   // Ctrl-C does not reach it; its input is /dev/null
    SPAWN_OWN_SESSION, // the same, and it outlives our terminal
} spawn_place_t;

typedef struct {
    const char *const *argv; // ends with NULL
    const char *path;        // NULL: argv[0], searched in PATH
    spawn_place_t place;
    const char *log; // its output and errors are appended to this file; NULL: they are ours
    struct {
        int ours, theirs;
    } fds[3];           // descriptors that it gets; unused rows are {0, 0}
    int closes_from;    // it inherits no descriptor from this number on; 0: no limit
    int blocked_signal; // 0: it starts with no blocked signal, whatever this thread blocks
    const char *const *environment; // ends with NULL; NULL: ours
} spawn_t;

// Returns 0, or the errno of the failure.
int spawn_start(const spawn_t *spawn, pid_t *ret_pid) MUST_USE;
// Waits for the end of a program. Returns its exit code; -1: a signal ended it.
int spawn_wait(pid_t pid);
