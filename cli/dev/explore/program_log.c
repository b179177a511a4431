#include "cli/dev/explore/program_log.h"
#include "runtime/base/utf8.h"
#include <fcntl.h>
#include <unistd.h>

enum { LINES_MAX = 5000, LINE_MAX_BYTES = 240, BUFFER_BYTES = 64 << 10 };

void program_log_read(program_log_t *log, run_record_t *run, size_t step) {
    if (!log->path || log->lines >= LINES_MAX) return;
    char bytes[BUFFER_BYTES];
    CLEANUP(close_fdp) int fd = open(log->path, O_RDONLY | O_CLOEXEC);
    const ssize_t got = pread(fd, bytes, sizeof bytes, log->offset);
    const char *line = bytes;
    for (const char *end; got > 0 && (end = memchr(line, '\n', (size_t)(bytes + got - line)));
         line = end + 1) {
        text_t text = {.arena = &run->arena};
        utf8_add_for_terminal(&text, line,
                              end - line < LINE_MAX_BYTES ? (size_t)(end - line) : LINE_MAX_BYTES);
        vec_push(&run->story,
                 ((run_line_t){.step = step, .text = text_str(&text), .is_output = true}));
        log->lines++;
    }
    log->offset += line == bytes && got == BUFFER_BYTES ? got : line - bytes;
}
