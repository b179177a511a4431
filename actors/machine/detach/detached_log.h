// detached_log - the file RUN/command.log, which has the output, the phase and the result of a
// detached command (detached.h).
//
//     # command: recover --yes
//     # time: 2026-12-24T18:00:00Z
//     # phase: stopping Troupe
//     > a line of the standard output
//     + a part of such a line, such as a question
//     any other line is of the standard error, also that of a child program
//     # exit: 0
//     # shown
//
// The command's process holds a POSIX lock of the file while it runs.
#pragma once
#include "runtime/base/text.h"
#include <sys/types.h>

#define DETACHED_LOG_FILE "command.log"

typedef enum {
    DETACHED_COMMAND,
    DETACHED_TIME,
    DETACHED_PHASE,
    DETACHED_PROGRESS, // within the phase
    DETACHED_OUTPUT,
    DETACHED_OUTPUT_PART, // no line break follows
    DETACHED_EXIT,
    DETACHED_SHOWN, // a user has seen the result
    DETACHED_ERROR,
} detached_line_t;

// Appends a line in one write. A failure is ignored: a full disk must not stop the command.
void detached_log_add(int fd, detached_line_t kind, const char *text);
// Returns the kind of a line, which has no line break. *ret_text points into it. Pure.
detached_line_t detached_log_parse(const char *line, const char **ret_text);

typedef struct {
    const char *command, *phase; // "": there is no log
    pid_t pid;                   // 0: the command does not run
    int exit_code;               // -1: it runs, or was killed
    bool is_shown;
    int64_t written_wall_ms;
} detached_state_t;
// Reads the log of this run folder. The command's own process must not call it: closing the file
// would release its lock.
detached_state_t detached_log_read(arena_t *arena, const char *run);

typedef enum {
    DETACHED_START,  // run the typed command
    DETACHED_FOLLOW, // it runs already
    DETACHED_REPORT, // it has succeeded a short time ago, and no user has seen that
    DETACHED_REFUSE, // another command runs
} detached_step_t;
// Decides what a typed command does. A second restore would drop what the first one's cluster has
// accepted, so a user who returns after a hangup first gets the result. Pure.
detached_step_t detached_log_plan(const detached_state_t *last, const char *command,
                                  int64_t now_wall_ms);
