// detached_follow - shows the log of a detached command (detached.h) as if it ran in this process.
#pragma once
#include <sys/types.h>

typedef struct {
    const char *run; // the run folder
    pid_t pid;       // of the command; 0: it has ended
    int socket_fd;   // if it is our child: gets a byte when it begins its log; else -1
} detached_target_t;

// Passes SIGINT, SIGTERM and SIGQUIT on, and ends this process as the command has ended. Any other
// signal that ends this process, such as SIGHUP, leaves a detached command running.
[[noreturn]] void detached_follow(const detached_target_t *target);
