// embedded - files that are part of the program. troupe_embed of cmake/embed.cmake makes the
// tables.
#pragma once
#include "runtime/base/bytes.h"

typedef struct {
    const char *name; // without its folder; nullptr ends a table
    bytes_t content;  // followed by a zero byte
} embedded_file_t;

// Returns {0} if the table has no such file.
static inline bytes_t embedded_file(const embedded_file_t *table, const char *name) {
    while (table->name && !streq(table->name, name)) table++;
    return table->content;
}
