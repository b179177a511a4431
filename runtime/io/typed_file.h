// typed_file - reads files that people type, in the forms in which editors save them.
//
// Component files, topologies, tokens, encryption keys and audit policies all pass through here.
// The result is UTF-8 with "\n" at the ends of lines, and every line keeps its number:
//
//     UTF-16                                       decoded by unicode.h
//     bytes that are not UTF-8                     read as Latin-1
//     CR LF, CR                                    "\n"
//     no-break spaces                              " "
//     byte-order marks, zero-width spaces          removed
//
// A reader reports two classes of mistakes. An error makes the file useless. A *warning* is a line
// "FILE:LINE: …" about a part that is ignored; the caller decides whether to go on.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

#define TYPED_FILE_HAS_NUL "contains a NUL byte; save it as plain text in UTF-8"

// Returns the text in the form above, in the arena. It may contain NUL bytes.
text_t typed_text(arena_t *arena, const char *bytes, size_t len);
// Reads a whole file as typed_text does. ERR_MALFORMED: it is not text.
err_t typed_file_read(arena_t *arena, const char *path, text_t *ret_text, why_t *why) MUST_USE;

// An iterator over the lines of a text. Initialize `rest` only. It writes into the text.
typedef struct {
    char *rest;
    size_t number; // the last line that was returned, from 1
} typed_lines_t;
// Returns the next line that is neither empty nor a # comment, trimmed. NULL: the text has ended.
char *typed_lines_next(typed_lines_t *lines);
// Returns `text` without the spaces and tabs at its ends. It writes into the text.
char *typed_trim(char *text);

// Adds the line "FILE:LINE: …" to `warnings`, which may be NULL.
void typed_warn(text_t *warnings, const char *file, size_t line, const char *fmt, ...)
    PRINTF_LIKE(4, 5);
