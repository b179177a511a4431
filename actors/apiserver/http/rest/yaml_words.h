// yaml_words - what Go's reader of YAML says, whose words clients know. Pure.
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/base/bytes.h"

// What is wrong with the syntax of a body that node_parse_yaml refused with `why`. If the syntax is
// right: `why`.
const char *yaml_error_words(arena_t *arena, bytes_t body, const char *why);
// Adds the keys that stand twice, a line each.
void yaml_repeated_words(const node_t *tree, text_t *lines);
