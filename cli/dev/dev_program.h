// dev_program - starts and ends a program that must not outlive `troupe dev`.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include <sys/types.h>

typedef struct {
    const char *const *argv; // ends with NULL
    bool has_own_group;      // Ctrl-C does not reach it
    const char *log;         // a new file for its output; NULL: ours
    const char *kubeconfig;  // NULL: that of our environment
    const char *mark;        // a value for dev_program_kill_marked; NULL: none
} dev_launch_t;

typedef struct {
    pid_t pid; // 0: it does not run
    int fd;    // a pidfd, readable when it has exited; -1 with pid 0
} dev_program_t;
#define DEV_PROGRAM_NONE ((dev_program_t){.fd = -1})

// The program gets SIGTERM when the calling thread ends.
err_t dev_program_start(dev_program_t *program, const dev_launch_t *launch, why_t *why) MUST_USE;
bool dev_program_has_exited(const dev_program_t *program); // and is not reaped yet
// Waits for the program. Returns its exit code, as a shell gives it.
int dev_program_reap(dev_program_t *program);
// These do nothing if it does not run. The first sends SIGTERM, and later SIGKILL. The second sends
// SIGKILL to the program's own group.
void dev_program_stop(dev_program_t *program);
void dev_program_kill_group(dev_program_t *program);
// Kills the processes that have inherited this mark in their environment, in any process group.
void dev_program_kill_marked(const char *mark);

// Return the path of this program, and of the troupectl beside it; NULL: /proc is not mounted.
const char *dev_own_program(arena_t *arena);
const char *dev_troupectl(arena_t *arena);
