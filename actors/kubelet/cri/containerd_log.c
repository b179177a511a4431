#include "actors/kubelet/cri/containerd_log.h"
#include "runtime/base/text.h"
#include "runtime/base/utf8.h"

enum { ERROR_MAX_BYTES = 300 };

bool containerd_log_is_damage(const char *error) {
    return strstr(error, "invalid database") || strstr(error, "checksum error") ||
           strstr(error, "file size too small");
}

static const char *shortened(arena_t *arena, const char *start, size_t len) {
    text_t text = {.arena = arena};
    utf8_add_mended(&text, start, len < ERROR_MAX_BYTES ? len : ERROR_MAX_BYTES);
    return text_str(&text);
}

// Returns the value of the line's field `error`, or "".
static const char *error_field(arena_t *arena, const char *line) {
    static const char before[] = " error=\"";
    const char *start = strstr(line, before);
    if (!start) return "";
    start += strlen(before);
    const char *end = strrchr(start, '"');
    return shortened(arena, start, end ? (size_t)(end - start) : strlen(start));
}

// Returns whether a line of a stack trace is a function outside of Go's standard library.
static bool is_function_of_program(const char *line) {
    const char *slash = strchr(line, '/');
    return *line != '\t' && slash && memchr(line, '.', (size_t)(slash - line));
}

// `rest` begins after the first line of a crash. The first function of the program decides.
static bool has_crashed_in_database(char *rest) {
    bool is_in_trace = false;
    for (const char *line; (line = strsep(&rest, "\n"));) {
        if (is_in_trace && is_function_of_program(line)) return strstr(line, "/bbolt") != NULL;
        is_in_trace |= has_prefix(line, "goroutine ");
    }
    return false;
}

static char *last_run(char *log) {
    for (char *next; *log && (next = strstr(log + 1, " msg=\"starting containerd\""));) log = next;
    return log;
}

containerd_failure_t containerd_log_failure(arena_t *arena, const char *log) {
    containerd_failure_t failure = {0};
    for (char *rest = last_run(arena_strdup(arena, log)), *line; (line = strsep(&rest, "\n"));) {
        if (has_prefix(line, "panic: ") || has_prefix(line, "fatal error: ")) {
            failure.error = shortened(arena, line, strlen(line));
            if (has_crashed_in_database(rest)) failure.damage = CONTAINERD_DAMAGE_CRASH;
            break;
        }
        bool is_of_plugin = strstr(line, " msg=\"failed to load plugin") != NULL;
        if (is_of_plugin && containerd_log_is_damage(error_field(arena, line)))
            return (containerd_failure_t){.damage = CONTAINERD_DAMAGE_REFUSED,
                                          .error = error_field(arena, line)};
        if (has_prefix(line, "containerd: "))
            failure.error = shortened(arena, line, strlen(line)) + strlen("containerd: ");
        else if ((is_of_plugin && strstr(line, ".cri")) || strstr(line, " level=fatal msg=\""))
            failure.error = error_field(arena, line);
    }
    return failure;
}
