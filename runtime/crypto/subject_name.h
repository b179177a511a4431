// subject_name - reads a user's or a group's name from the subject of a certificate. Pure.
//
// GnuTLS returns each part of a subject in the form of RFC 4514: a backslash stands before a comma
// and other special characters, and a value that is no text is "#" and hexadecimal digits.
#pragma once
#include "runtime/base/arena.h"

enum { SUBJECT_NAME_MAX_BYTES = 1024 }; // in that form

// Returns the name itself. NULL: it is no text, or has a NUL, at which other programs would cut it.
const char *subject_name_unescape(arena_t *arena, const char *escaped, size_t len);
