// containerd_log - finds in containerd's log why it does not work. Pure.
//
// Pods can get texts of their choice into that log, but only inside quotes, with their own quotes
// and line ends escaped. No rule here matches such a text.
#pragma once
#include "runtime/base/arena.h"

typedef enum {
    CONTAINERD_DAMAGE_NONE,
    CONTAINERD_DAMAGE_CRASH,   // it has crashed in the code that reads its databases
    CONTAINERD_DAMAGE_REFUSED, // it has refused a database as invalid
} containerd_damage_t;

typedef struct {
    containerd_damage_t damage;
    const char *error; // containerd's words; NULL: the log names no failure
} containerd_failure_t;

// Only the last run in the text counts.
containerd_failure_t containerd_log_failure(arena_t *arena, const char *log);
// Returns whether an error of containerd says that a database is invalid.
bool containerd_log_is_damage(const char *error);
