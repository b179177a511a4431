// toml - reads a TOML file as a list of keys with their values, and prints such a list. Pure.
//
// It exists to merge files, so values are kept as text and are not checked. Arrays of tables,
// strings of several lines and escapes in keys are refused. Source: TOML 1.0.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"

typedef struct {
    const char *key;  // from the root, as in plugins."a.b".c; only parts that need quotes have them
    size_t table_len; // of the part of `key` before its last name; 0: a key of the root
    const char *value; // as written, without comments
    size_t line;
} toml_entry_t;
typedef VEC(toml_entry_t) toml_t;

// Adds the entries of `text` to `toml`; their strings are in the arena. Errors name `file` and the
// line. The caller frees `toml` with vec_done, also after an error.
err_t toml_parse(arena_t *arena, const char *file, const char *text, toml_t *toml,
                 why_t *why) MUST_USE;
// Returns the entry that has this key, lies below it or lies above it. NULL: there is none.
toml_entry_t *toml_find_overlap(const toml_t *toml, const char *key);
// Prints each table once, in the order of their first entries. Entries of the root must be first.
void toml_print(const toml_t *toml, text_t *out);
