// access_log - receives HAProxy's log lines on a socket, and writes them to FOLDER/access.log.
//
// HAProxy cannot rotate a file, and must not wait for one. While Troupe is down, lines are lost.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/io/line_log.h"

typedef struct {
    const char *folder; // of the ingress; borrowed
    int fd;             // -1: closed
    line_log_t *file;   // opened for the first line
} access_log_t;

// Does nothing if the socket is open. A failure is logged, and the next call tries again.
void access_log_open(access_log_t *log, actor_t *me);
void access_log_close(access_log_t *log, actor_t *me);
void access_log_read(access_log_t *log);
