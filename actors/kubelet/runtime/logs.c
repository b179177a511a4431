#include "actors/kubelet/runtime/logs.h"
#include "runtime/format/rfc3339.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

int64_t logs_time_ms(const char *text, size_t len) {
    int64_t seconds;
    int32_t nanos;
    return rfc3339_parse(text, len, &seconds, &nanos) ? -1 : seconds * 1000 + nanos / 1000000;
}

static void one_line(log_filter_t *f, const char *line, size_t len, text_t *out) {
    const char *end = line + len;
    const char *stream = memchr(line, ' ', len);
    const char *tag = stream ? memchr(stream + 1, ' ', (size_t)(end - stream - 1)) : NULL;
    const char *content = tag ? memchr(tag + 1, ' ', (size_t)(end - tag - 1)) : NULL;
    if (!tag) return; // torn by a crash: nothing that could be shown as a line
    bool goes_on = tag[1] == 'P';
    if (!f->in_line) {
        f->skipping = f->options.since_ms &&
                      logs_time_ms(line, (size_t)(stream - line)) < f->options.since_ms;
        if (!f->skipping && f->options.timestamps) {
            text_addn(out, line, (size_t)(stream - line));
            text_addc(out, ' ');
        }
    }
    if (!f->skipping && content) text_addn(out, content + 1, (size_t)(end - content - 1));
    if (!f->skipping && !goes_on) text_addc(out, '\n');
    f->in_line = goes_on;
}

size_t logs_filter(log_filter_t *f, const char *in, size_t len, text_t *out) {
    size_t used = 0;
    for (const char *newline; used < len && (newline = memchr(in + used, '\n', len - used));
         used = (size_t)(newline - in) + 1)
        one_line(f, in + used, (size_t)(newline - in) - used, out);
    return used;
}

void logs_last_text(const char *in, size_t len, bool is_cut, size_t lines_max, size_t bytes_max,
                    text_t *out) {
    const char *first = is_cut ? memchr(in, '\n', len) : NULL;
    size_t skipped = first ? (size_t)(first - in) + 1 : 0;
    log_filter_t filter = {0};
    text_t text = TEXT_HEAP;
    (void)logs_filter(&filter, in + skipped, len - skipped, &text);
    size_t from = text.len, lines = 0;
    while (from > 0 && text.len - from < bytes_max) {
        bool ends_line = text.at[from - 1] == '\n';
        if (ends_line && lines++ == lines_max) break;
        from--;
    }
    if (text.len) text_addn(out, text.at + from, text.len - from);
    text_done(&text);
}

int64_t logs_tail_offset(int fd, int64_t lines) {
    struct stat st;
    char buf[LOG_READ_BYTES];
    if (fstat(fd, &st) || lines < 0) return 0;
    if (lines == 0) return st.st_size;
    int64_t found = 0;
    // Newlines are counted from the end; the one that ends the last line begins nothing.
    for (int64_t end = st.st_size; end > 0;) {
        int64_t start = end > LOG_READ_BYTES ? end - LOG_READ_BYTES : 0;
        ssize_t got = pread(fd, buf, (size_t)(end - start), start);
        if (got <= 0) return 0;
        for (ssize_t i = got; i-- > 0;) {
            if (buf[i] != '\n' || start + i + 1 == st.st_size) continue;
            if (++found == lines) return start + i + 1;
        }
        end = start;
    }
    return 0;
}

int logs_open(const char *path, int flags) {
    enum { PARTS = 3 };
    size_t len = strlen(path);
    for (int part = 0; part < PARTS; part++)
        while (len && path[--len] != '/') {}
    if (!path[len]) return -1;
    CLEANUP(free_charp) char *top = str_dup_n(path, len + 1), *below = str_dup(path + len + 1);
    CLEANUP(close_fdp) int fd = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    for (char *rest = below, *name; fd >= 0 && (name = strsep(&rest, "/"));) {
        CLEANUP(close_fdp) int parent = fd;
        fd = openat(parent, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    }
    struct stat found;
    if (fd < 0 || fstat(fd, &found) || !S_ISREG(found.st_mode)) return -1;
    CLEANUP(free_charp) char *checked = str_printf("/proc/self/fd/%d", fd);
    return open(checked, flags | O_NONBLOCK | O_CLOEXEC);
}

bool logs_rotate(const char *path, int64_t max_bytes, int64_t keep) {
    struct stat st;
    if (max_bytes <= 0 || stat(path, &st) || st.st_size <= max_bytes) return false;
    for (int64_t i = (keep < 2 ? 2 : keep) - 1; i > 0; i--) {
        char *to CLEANUP(free_charp) = str_printf("%s.%lld", path, (long long)i);
        char *from CLEANUP(free_charp) =
            i > 1 ? str_printf("%s.%lld", path, (long long)i - 1) : str_dup(path);
        // What is not there yet cannot move; what stands at the target is the oldest, and goes.
        if (rename(from, to) && i == 1) return false;
    }
    return true;
}
