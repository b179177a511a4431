// upgrade_call - has a machine do a step of an upgrade, through the API server and its kubelet.
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/base/bytes.h"

// `words` end with NULL. `input` is the step's standard input. The answer is in the arena.
// ERR_INVALID: the step has failed. After other errors it may or may not have been done.
err_t upgrade_call(const topology_vars_t *vars, arena_t *arena, const char *node,
                   const char *const *words, bytes_t input, const char **ret_answer,
                   why_t *why) MUST_USE;

#define UPGRADE_OK    "ok\n"
#define UPGRADE_ERROR "error\n"
// Reads the output of a step. ERR_INVALID: *ret_rest is the reason of its failure. ERR_MALFORMED:
// it has not answered.
err_t upgrade_answer_parse(const char *answer, const char **ret_rest) MUST_USE;
