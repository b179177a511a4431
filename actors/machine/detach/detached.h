// detached - lets a command that has no API outlive its terminal: a whole restore, a recovery, an
// import. The typed process only follows it.
//
//     typed process ─ detached_begin ─► follows the log (detached_follow.h), exits as the copy did
//                           └─ copy ─► checks, asks ─► detached_phase ─► … ─► detached_phase ─►
//                           exit
//                                      on the terminal │ in its own session, with RUN/command.log
//
// Before its first phase the command has changed nothing, and ends with the terminal. Afterwards
// only Ctrl-C, SIGTERM or SIGQUIT of a follower end it. One such command runs at a time.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Returns in a copy of this process, which must have one thread. `argv` begins with the verb. If
// the same command runs already, this follows that one, and does not return. ERR_CONFLICT: another
// one runs.
err_t detached_begin(const char *run, int argc, char **argv, why_t *why) MUST_USE;
// Names what the command does next. The first call detaches it, and only that one can fail.
// Without detached_begin it does nothing.
err_t detached_phase(const char *name, why_t *why) MUST_USE;
// Shows how far the phase is. Returns false if the command is not detached.
bool detached_progress(const char *text);
// Waits until the standard input can be read. Returns false if the user has left: the input may
// belong to another program then.
bool detached_await_input(void);
// Returns a sentence about a command that another process runs detached; NULL: there is none.
const char *detached_describe(arena_t *arena, const char *run);
// Deletes the log, so that the result of an earlier cluster is not reported.
void detached_forget(const char *run);
