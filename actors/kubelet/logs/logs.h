// logs - reading what containers wrote, in CRI's log format:
//
//     2026-11-22T08:59:18.398244165Z stdout F hello
//     time, RFC 3339                 stream │ the line
//                                           └ F: the line ends here, P: it goes on in the next one
//
// Pure but for the file descriptor. Source: CRI, kubelet's logs.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

enum { LOG_READ_BYTES = 32 << 10, LOG_LINE_BYTES_MAX = 256 << 10, LOG_FILES_MAX = 100 };

typedef struct {
    bool timestamps;
    int64_t since_ms; // wall; lines before it are passed over. 0: all
} log_options_t;

typedef struct {
    log_options_t options;
    bool in_line;  // a partial line has been begun
    bool skipping; // … of a line that is passed over
} log_filter_t;

// Whole lines of `in` are added to `out` as people see them; the bytes of `in` that were used are
// returned.
size_t logs_filter(log_filter_t *filter, const char *in, size_t len, text_t *out);
// The end of a log as plain text: at most `lines_max` lines and `bytes_max` bytes. `in` is the end
// of the file; `is_cut`: it begins inside a line.
void logs_last_text(const char *in, size_t len, bool is_cut, size_t lines_max, size_t bytes_max,
                    text_t *out);
// Opens LOGS/POD/CONTAINER/FILE. Returns -1 unless it is a regular file, and no part below LOGS is a
// link: pods that collect logs can often write to that folder.
int logs_open(const char *path, int flags);
// Returns whether that file or one of its folders was deleted. A link on the way gives false.
bool logs_is_missing(const char *path);
// The offset at which the last `lines` lines of the file begin.
int64_t logs_tail_offset(int fd, int64_t lines);
// Returns whether a log below LOGS is over `max_bytes`, and was written at `since_s` or later.
bool logs_has_large(const char *log_dir, int64_t max_bytes, int64_t since_s);
// A log over `max_bytes` moves aside: path -> path.1 -> … -> path.(keep - 1) -> gone. True: it has
// moved, and its writer is to open it anew. `path` is as for logs_open.
bool logs_rotate(const char *path, int64_t max_bytes, int64_t keep);
// RFC 3339 with fraction and zone -> milliseconds since 1970; -1: not a time.
int64_t logs_time_ms(const char *text, size_t len);
