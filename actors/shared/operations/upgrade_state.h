// upgrade_state - prints and reads the answer of the step `state`, and decides what follows. Pure.
// The answer has a line "KEY VALUE" for each field.
#pragma once
#include "runtime/base/text.h"

// What a machine reports about itself. Versions are names of folders, such as "0.3.0-1a2b3c4d5e6f".
typedef struct {
    const char *running;   // "": its program is not from the single file
    const char *installed; // "": none
    const char *trial;     // "yes" from the start of a trial until its end
    const char *failure;   // why the last trial has failed
    const char *untested;  // what this version has not started: a process, a sandbox, HAProxy
    const char *process;   // changes when the node's process restarts
    const char *architecture;
} upgrade_state_t;

void upgrade_state_print(const upgrade_state_t *state, text_t *out);
upgrade_state_t upgrade_state_parse(arena_t *arena, const char *text);

typedef enum {
    TRIAL_BEGIN,
    TRIAL_WAIT,  // the old version runs, but will not for long
    TRIAL_WATCH, // the new version runs
    TRIAL_CONFIRMED,
    TRIAL_FAILED,
} trial_next_t;

// Decides what a master does with a machine that shall get `version`. `process` is the one from
// before the trial; NULL: the trial is known to have begun.
trial_next_t upgrade_state_next(const upgrade_state_t *state, const char *version,
                                const char *process);
