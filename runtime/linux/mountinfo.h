// mountinfo - reads the table of mounts, /proc/PID/mountinfo (proc(5)), one line at a time. A pod
// can make its table very large.
#pragma once
#include "runtime/base/check.h"
#include <stdio.h>

// The table of the calling thread, which may have entered another mount namespace.
#define MOUNTINFO_OWN "/proc/thread-self/mountinfo"

typedef struct {
    uint64_t id;
    const char *device; // "MAJOR:MINOR"
    const char *source; // the path inside the file system
    const char *point;
    bool is_read_only, is_shared;
} mountinfo_t;

// Parses a line in place; the texts point into it. Returns false if it is too short. Pure.
bool mountinfo_parse(char *line, mountinfo_t *ret_mount);

typedef struct {
    FILE *file; // NULL, with errno: the table could not be opened
    char *line;
    size_t line_bytes;
} mountinfo_reader_t;

mountinfo_reader_t mountinfo_open(const char *path) MUST_USE;
// Reads the next mount, the oldest first. Its texts last until the next call. Returns false at the
// end, and after an error.
bool mountinfo_next(mountinfo_reader_t *reader, mountinfo_t *ret_mount);
// Returns true if the whole table was read. Else errno has the cause.
bool mountinfo_is_at_end(const mountinfo_reader_t *reader);
void mountinfo_done(mountinfo_reader_t *reader);
