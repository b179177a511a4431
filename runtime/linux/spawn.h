// spawn - starts every child process: another program, or a copy of this process. program.h waits
// for a program's output; runtime/actor/child.h does so in an actor.
#pragma once
#include "runtime/base/why.h"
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

typedef struct {
    spawn_place_t place; // only the group or session changes; its input stays ours
    int orphan_signal;   // the copy gets it when the calling thread ends; 0: none
    const char *name;    // for ps, at most 15 bytes; NULL: ours
} spawn_copy_t;
// Starts a copy of this process, which has only the calling thread. Returns its id, and 0 in the
// copy; -1, with `why`: it has not started. The output of stdio is flushed before.
pid_t spawn_fork(const spawn_copy_t *copy, why_t *why) MUST_USE;

// Returns a descriptor that becomes readable when the child has exited. Returns -1 with errno,
// after it has killed and reaped the child.
int spawn_watch(pid_t pid) MUST_USE;
// Waits for the end of a child. Returns the status of waitpid; -1: there is no such child.
int spawn_wait_status(pid_t pid);
// The same, but returns its exit code; -1: a signal ended it.
int spawn_wait(pid_t pid);
