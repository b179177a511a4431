// upgrade_plan - decides what `troupe upgrade` does with each machine, and in which order. Pure.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "runtime/bundle/single_file.h"

// What a machine reports about itself. Versions are names of folders, such as "0.3.0-1a2b3c4d5e6f".
typedef struct {
    const char *running;   // "": its program is not from the single file
    const char *installed; // "": none
    const char *trial;     // "yes" from the start of a trial until its end
    const char *failure;   // why the last trial has failed
    const char *untested;  // what this version has not started: a process, a sandbox, HAProxy
    const char *process;   // changes when the node's process restarts
} upgrade_state_t;

void upgrade_state_print(const upgrade_state_t *state, text_t *out);
upgrade_state_t upgrade_state_parse(arena_t *arena, const char *text);

typedef enum {
    UPGRADE_NOTHING,
    UPGRADE_BY_FILE,
    UPGRADE_BY_HAND, // a package, a witness, or a release that lacks this command
    UPGRADE_LATER,   // a worker, while a master must be upgraded by hand
    UPGRADE_AWAY,    // a worker with a problem; it may stay older than the masters
} upgrade_action_t;

typedef struct {
    const char *name, *arch;
    const char *release; // "0.3.0"; "": not known
    bool is_master, is_witness;
    const char *problem; // why it cannot take part; NULL: none
    upgrade_state_t state;
    // Set by upgrade_plan.
    upgrade_action_t action;
    size_t file;
} upgrade_machine_t;

// Sorts the machines, masters first, and chooses each one's action and file. Two commands that run
// at the same time get the same order, so they never stop two masters at once.
// An error says why no machine may be changed.
err_t upgrade_plan(upgrade_machine_t *machines, size_t len, const single_file_t *files,
                   size_t files_len, why_t *why) MUST_USE;
