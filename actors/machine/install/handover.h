// handover - replaces the parent process by that of another version, with the same process id,
// arguments and environment. So it works below systemd, below any other supervisor, and in a
// terminal. Containers continue to run.
//
// The request is a file in the run folder, which a power cut removes. It lasts as long as the other
// version is on trial. The process that deletes it decides how the trial ends.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include <signal.h>

enum { HANDOVER_SIGNAL = SIGUSR1, HANDOVER_STATUS_FD = 3 };

// `name` is that of a version's folder. The parent reads it at HANDOVER_SIGNAL.
err_t handover_request(const char *run, const char *name, why_t *why) MUST_USE;
bool handover_is_requested(const char *run, const char *name); // NULL: for any version
// Returns false if there was no request.
bool handover_withdraw(const char *run);

typedef struct {
    bool serves;       // all children of the new parent have started
    const char *fault; // how one of them has ended; NULL: none has
} handover_notes_t;
handover_notes_t handover_read_notes(arena_t *arena, const char *run);

// ---- in the parent ------------------------------------------------------------------------------
// Returns whether there is a request. The parent must then stop its children, and return.
bool handover_accept(const char *run);
// These add a line to the request, if this version is on trial.
void handover_note_serving(const char *run);
void handover_note_fault(const char *run, const char *process, const char *how);
void handover_note_given_up(const char *run);
// A signal to stop ends a handover and a trial.
void handover_cancel(const char *run);
// After an accepted request it starts the other version, and returns only with an error.
err_t handover_finish(why_t *why) MUST_USE;

// Reads a file of /proc with words that end with NUL. The list ends with NULL. In the arena.
const char **handover_read_words(arena_t *arena, pid_t pid, const char *file);
// Returns whether a process with these arguments expects HANDOVER_STATUS_FD.
bool handover_has_status_fd(const char *const *argv);
