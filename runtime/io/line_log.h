// line_log - lines that are added to a file by a thread of its own: the caller never waits for the
// disk. A full file becomes PATH.1, that one PATH.2, and so on; the oldest is deleted.
// A file that is deleted meanwhile is made anew for the next line.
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
void line_log_close(line_log_t **log); // once all lines are written
// The text without its newline, which is added. False: dropped, the disk is too slow.
bool line_log_add(line_log_t *log, const text_t *line);
