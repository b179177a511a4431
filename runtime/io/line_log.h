// line_log - lines that are added to a file by a thread of its own: the caller never waits for the
// disk. A full file becomes PATH.1, that one PATH.2, and so on; the oldest is deleted.
// A file that is deleted or replaced meanwhile is opened anew for the next line. Lines that cannot
// be written wait in memory, and are tried again each second.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

enum { LINE_LOG_WAITING_MAX_BYTES = 16 << 20 }; // past it lines are dropped

typedef struct {
    const char *path;
    int64_t bytes_max; // of one file
    int64_t files_max; // older ones that are kept
} line_log_options_t;

typedef struct line_log line_log_t;
err_t line_log_open(const line_log_options_t *options, line_log_t **ret_log, why_t *why) MUST_USE;
void line_log_close(line_log_t **log); // after a last attempt to write all lines
// The text without its newline, which is added. False: dropped, too many lines wait.
bool line_log_add(line_log_t *log, const text_t *line);

typedef struct {
    int error;        // errno of the last write; 0: it has succeeded
    bool is_dropping; // a line was dropped since the last write that has succeeded
} line_log_state_t;
line_log_state_t line_log_state(line_log_t *log);
