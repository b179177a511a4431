// side_threads - answers requests that may hang for ever, each on a thread of its own.
//
// A system call on a volume of a server that is down does not return. On the thread of host/NODE it
// would stop all pods. A thread that hangs is left behind when its actor stops.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/vec.h"
#include <sys/types.h>

// What the thread works on. It shares nothing with the actor.
typedef struct {
    arena_t arena;
    const void *request;
    const char *data_dir, *root_dir, *node;
    pid_t mounts_of; // as in mounts.h
    ProtobufCMessage *reply;
    why_t why;
} side_work_t;
typedef err_t side_work_fn(side_work_t *work); // sets `reply`, or `why`

typedef struct side_thread side_thread_t;
typedef VEC(side_thread_t *) side_threads_t;

// Copies the request and the texts of `work`. Fails the request at once while an earlier one with
// the same key is in progress, so a volume that hangs costs one thread.
void side_threads_start(side_threads_t *all, actor_t *me, const message_t *msg, const char *key,
                        side_work_fn *run, const side_work_t *work);
void side_threads_on_fd(side_threads_t *all, actor_t *me, int fd);
void side_threads_done(side_threads_t *all, actor_t *me);
