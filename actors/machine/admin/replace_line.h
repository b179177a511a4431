// replace_line - makes the line of `troupe join` that replaces one machine.
#pragma once
#include "actors/machine/admin/token_ops.h"

typedef struct {
    const char *name;
    const char *role;     // NULL: that of its Machine, which must exist
    const char *address;  // where it reaches this master; NULL: the node's address
    int64_t ends_wall_ms; // when the token expires; 0: never
} replace_line_t;

// Creates a token for this name, and ends the earlier ones for it. *ret_line is in the arena.
err_t replace_line_create(client_t *client, arena_t *arena, const topology_vars_t *vars,
                          replace_line_t machine, const char **ret_line, why_t *why) MUST_USE;
