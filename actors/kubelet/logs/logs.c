#include "actors/kubelet/logs/logs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/io/beneath.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

int64_t logs_time_ms(const char *text, size_t len) {
    int64_t seconds;
    int32_t nanos;
    return rfc3339_parse(text, len, &seconds, &nanos) ? -1 : seconds * 1000 + nanos / 1000000;
}

// The runtime leaves out zeros at the end of the fraction. Clients cut a fixed number of columns.
static void add_time(const char *time, size_t len, text_t *out) {
    enum { SECONDS_LEN = sizeof "2006-01-02T15:04:05" - 1, DIGITS = 9 };
    if (len <= SECONDS_LEN) return text_addn(out, time, len);
    size_t first = SECONDS_LEN + (time[SECONDS_LEN] == '.'), end = first;
    while (end < len && time[end] >= '0' && time[end] <= '9') end++;
    text_addf(out, "%.*s.%.*s", SECONDS_LEN, time, (int)(end - first), time + first);
    for (size_t digits = end - first; digits < DIGITS; digits++) text_addc(out, '0');
    text_addn(out, time + end, len - end);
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
            add_time(line, (size_t)(stream - line), out);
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

// Returns the folder of LOGS/POD/CONTAINER/FILE.
static int open_folder(const char *path) {
    enum { PARTS = 3 };
    size_t len = strlen(path);
    for (int part = 0; part < PARTS; part++)
        while (len && path[--len] != '/') {}
    if (path[len] != '/') return -1;
    CLEANUP(free_charp) char *top = str_dup_n(path, len + 1);
    CLEANUP(free_charp)
    char *below = str_dup_n(path + len, (size_t)(strrchr(path, '/') - path) - len);
    return beneath_find(top, below);
}

int logs_open(const char *path, int flags) {
    CLEANUP(close_fdp) int folder = open_folder(path);
    if (folder < 0) return -1;
    CLEANUP(close_fdp)
    int found = openat(folder, strrchr(path, '/') + 1, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    return beneath_reopen(found, flags);
}

bool logs_is_missing(const char *path) {
    struct stat st;
    errno = 0;
    CLEANUP(close_fdp) int folder = open_folder(path);
    return (folder < 0 || fstatat(folder, strrchr(path, '/') + 1, &st, AT_SYMLINK_NOFOLLOW)) &&
           errno == ENOENT;
}

static bool is_large(int folder, const char *name, int64_t max_bytes, int64_t since_s) {
    struct stat st;
    return !fstatat(folder, name, &st, AT_SYMLINK_NOFOLLOW) && S_ISREG(st.st_mode) &&
           st.st_size > max_bytes && st.st_mtime >= since_s;
}

// Takes `fd`. The logs lie so many `levels` of folders below it.
static bool has_large(int fd, int levels, int64_t max_bytes, int64_t since_s) {
    DIR *dir = fd < 0 ? NULL : fdopendir(fd);
    bool is_found = false;
    if (!dir) {
        close_fdp(&fd);
        return false;
    }
    for (const struct dirent *e; !is_found && (e = readdir(dir));) {
        if (e->d_name[0] == '.') continue;
        is_found =
            levels ? has_large(openat(fd, e->d_name, O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC),
                               levels - 1, max_bytes, since_s)
                   : has_suffix(e->d_name, ".log") && is_large(fd, e->d_name, max_bytes, since_s);
    }
    closedir(dir);
    return is_found;
}

bool logs_has_large(const char *log_dir, int64_t max_bytes, int64_t since_s) {
    CLEANUP(close_fdp) int top = beneath_find(log_dir, "");
    return has_large(beneath_reopen(top, O_DIRECTORY), 2, max_bytes, since_s);
}

bool logs_rotate(const char *path, int64_t max_bytes, int64_t keep) {
    CLEANUP(close_fdp) int folder = max_bytes > 0 ? open_folder(path) : -1;
    if (folder < 0) return false;
    const char *name = strrchr(path, '/') + 1;
    if (!is_large(folder, name, max_bytes, INT64_MIN)) return false;
    for (int64_t i = (keep < 2 ? 2 : keep) - 1; i > 0; i--) {
        char *to CLEANUP(free_charp) = str_printf("%s.%lld", name, (long long)i);
        char *from CLEANUP(free_charp) =
            i > 1 ? str_printf("%s.%lld", name, (long long)i - 1) : str_dup(name);
        // What is not there yet cannot move; what stands at the target is the oldest, and goes.
        if (renameat(folder, from, folder, to) && i == 1) return false;
    }
    return true;
}
