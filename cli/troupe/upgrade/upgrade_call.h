// upgrade_call - has a machine do a step of an upgrade, through the API server and its kubelet.
#pragma once
#include "cli/troupe/topology/topology.h"
#include "runtime/base/bytes.h"

// `words` end with NULL. `input` is the step's standard input. The answer is in the arena.
// ERR_INVALID: the step has failed. After other errors it may or may not have been done.
err_t upgrade_call(const topology_vars_t *vars, arena_t *arena, const char *node,
                   const char *const *words, bytes_t input, const char **ret_answer,
                   why_t *why) MUST_USE;
// The same for a step without arguments, which prints lines of progress before its answer.
err_t upgrade_call_long(const topology_vars_t *vars, arena_t *arena, const char *node,
                        const char *step, bytes_t input, bool shows_progress,
                        const char **ret_answer, why_t *why) MUST_USE;
