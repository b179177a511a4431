#include "runtime/base/log.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log_copy.h"
#include <fcntl.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <time.h>
#include <unistd.h>

enum { LINE_MAX_BYTES = 2048 }; // one write(2), so that lines of several threads never mix
static _Atomic int current_level = -1;
static atomic_bool is_silent;
static const char *const level_names[] = {"error", "warn", "info", "debug"};

bool log_level_parse(const char *name, log_level_t *ret_level) {
    for (size_t i = 0; i < LENGTH_OF(level_names); i++)
        if (streq(name, level_names[i])) {
            *ret_level = (log_level_t)i;
            return true;
        }
    return false;
}

void log_set_level(log_level_t level) { atomic_store(&current_level, level); }

void log_silence(void) { atomic_store(&is_silent, true); }

log_level_t log_level(void) {
    int level = atomic_load_explicit(&current_level, memory_order_relaxed);
    if (level >= 0) return (log_level_t)level;
    log_level_t chosen = LOG_LEVEL_INFO;
    const char *wish = getenv("TROUPE_LOG");
    if (wish) log_level_parse(wish, &chosen);
    log_set_level(chosen);
    return chosen;
}

#define COPY_VARIABLE "TROUPE_LOG_COPY"

void log_copy_to(const char *path) { setenv(COPY_VARIABLE, path, 1); }
const char *log_copy_path(void) { return getenv(COPY_VARIABLE); }

// Opens the file for each line: its folder may not exist yet, and lines are rare.
static void copy_line(const char *line, size_t len) {
    const char *path = log_copy_path();
    int fd = path ? fs_open(path, O_WRONLY | O_CREAT | O_APPEND, 0640) : -1;
    if (fd < 0) return;
    (void)!write(fd, line, len);
    close(fd);
}

void log_line(log_level_t level, const char *who, const char *fmt, ...) {
    if (level > log_level() || is_silent) return;
    char line[LINE_MAX_BYTES];
    int64_t now_ms = clock_wall_ms();
    time_t seconds = (time_t)(now_ms / 1000);
    struct tm parts;
    gmtime_r(&seconds, &parts);
    size_t len = strftime(line, sizeof line, "%Y-%m-%dT%H:%M:%S", &parts);
    len += (size_t)snprintf(line + len, sizeof line - len, ".%03dZ %-5s %s: ", (int)(now_ms % 1000),
                            level_names[level], who);
    if (len > sizeof line - 2) len = sizeof line - 2;
    va_list args;
    va_start(args, fmt);
    int body = vsnprintf(line + len, sizeof line - len - 1, fmt, args);
    va_end(args);
    if (body > 0) len += (size_t)body;
    if (len > sizeof line - 2) len = sizeof line - 2;
    line[len++] = '\n';
    copy_line(line, len);
    if (write(STDERR_FILENO, line, len) < 0) return; // nobody left to tell
}
