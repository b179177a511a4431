// program - runs a program to its end and returns its output. It blocks: actors on a shared
// dispatcher use runtime/actor/child.h instead.
#pragma once
#include "runtime/base/text.h"

enum {
    // Within a node's limits, iptables-save prints a million rules.
    PROGRAM_OUTPUT_MAX_BYTES = 512 << 20,
    PROGRAM_TIMEOUT_MS = 60 * 1000,
    PROGRAM_NOT_FOUND = -1,
    PROGRAM_FAILED = -2, // it could not be started, was killed, timed out or printed too much
};

// Searches PATH, /usr/sbin and /sbin, unless the name is a whole path. Returns the path,
// *returned*; NULL: it is not there.
char *program_find(const char *name);

// Searches argv[0] as program_find does; argv ends with NULL. Returns the exit code, or one of the
// negative values above. Each of the texts may be NULL.
int program_run(const char *const *argv, const text_t *input, text_t *output, text_t *errors);
// The same with another limit than PROGRAM_TIMEOUT_MS.
int program_run_within(int timeout_ms, const char *const *argv, const text_t *input, text_t *output,
                       text_t *errors);
