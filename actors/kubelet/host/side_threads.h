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
    const char *data_dir, *run_dir, *root_dir, *node_log_dir, *node;
    const char *socket;       // containerd's
    pid_t mounts_of;          // as in mounts.h
    bool shares_key;          // see side_threads_start
    const char *_Atomic path; // in `arena`: what the thread works on now; NULL: not known
    ProtobufCMessage *reply;  // the actor may have begun it
    why_t why;
} side_work_t;
typedef err_t side_work_fn(side_work_t *work); // sets `reply`, or `why`

typedef struct side_thread side_thread_t;
typedef VEC(side_thread_t *) side_threads_t;

// Copies the messages and the texts of `work`. Fails the request at once while an earlier one with
// the same key is in progress, so a volume that hangs costs one thread. With `shares_key` it fails
// only if the earlier one is stuck.
void side_threads_start(side_threads_t *all, actor_t *me, const message_t *msg, const char *key,
                        side_work_fn *run, const side_work_t *work);
bool side_threads_is_running(const side_threads_t *all, actor_t *me, const char *key);
// Returns whether a request with this key has been in progress for some seconds.
bool side_threads_is_stuck(const side_threads_t *all, actor_t *me, const char *key);
// Answers the request of a thread that has ended. Returns its function; NULL: none has ended.
side_work_fn *side_threads_on_fd(side_threads_t *all, actor_t *me, int fd);
void side_threads_done(side_threads_t *all, actor_t *me);
