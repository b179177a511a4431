// mount_table - reads /proc/PID/mountinfo. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/map.h"

typedef struct {
    const char *device; // "MAJOR:MINOR"
    bool is_read_only;
    bool is_deleted; // the folder or the file that it shows
} mount_table_row_t;

// Maps each mount point to its newest mount. The rows are in the arena.
void mount_table_read(arena_t *arena, const char *mountinfo, map_t *table);
