// pattern_syntax - rewrites the text of a regular expression for RE2. Pure.
#pragma once
#include "runtime/base/arena.h"

// Returns the worst case of RE2's work that its memory limit does not bound. It can be quadratic in
// the length and in the repeat counts.
size_t pattern_parse_steps(const char *text);
// Returns whether classes with characters outside of ASCII may be repeated so often that it pays
// to rewrite the pattern (pattern_alphabet.h).
bool pattern_repeats_unicode(const char *text);
// Returns the end of the escape sequence, character class or character that begins at `at`.
const char *pattern_after_token(const char *at);
// Returns a bound on the places in the pattern that a search can be at for one byte of its text.
size_t pattern_width(const char *text);
// Returns the pattern with "(?<name>" written as "(?P<name>", which older versions of RE2 need.
// Returns NULL if the pattern has "\C", which RE2 accepts and Go does not.
const char *pattern_from_go(arena_t *arena, const char *go);
// Returns the pattern without this syntax of PCRE, which earlier releases accepted and stored:
//
//     \Z \h \H \R \N \V \e [\b]    replaced by what they mean
//     a{2000}  (a{50}){50}         split into counts that RE2 accepts
//     a++  a*+  a?+  a{2}+         no longer possessive: they may match more texts
//
// Other syntax stays as it is. Returns NULL if the result would be too large.
const char *pattern_from_pcre(arena_t *arena, const char *pcre);
