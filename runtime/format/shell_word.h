// shell_word - quotes a word for a POSIX shell. Pure.
#pragma once
#include "runtime/base/text.h"

// Adds the word as it is if no shell would change it, and else in single quotes.
void shell_word_add(text_t *out, const char *word);
const char *shell_word(arena_t *arena, const char *word); // the same, as a text of its own
