// token_file - parses the file of users with bearer tokens. Pure.
//
//     TOKEN,USER,UID,"GROUP1,GROUP2"
//
// This is Kubernetes' format. The forms that spreadsheets save are read, too: a header row, empty
// rows, semicolons or tabs between the columns, and spaces around values.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct {
    const char *token, *user, *uid;
    const char *groups; // separated by commas
} token_file_row_t;
typedef void token_file_row_fn(void *arg, const token_file_row_t *row);

// Calls `found` for each user; the strings live in the arena. `text` comes from typed_file.h and
// is overwritten. No error or warning contains a token.
err_t token_file_parse(arena_t *arena, const char *file, char *text, token_file_row_fn *found,
                       void *arg, text_t *warnings, why_t *why) MUST_USE;
