#include "runtime/io/line_log.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/path_probe.h"
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

enum { RETRY_S = 1 };

struct line_log {
    char *path;
    int64_t bytes_max, files_max;
    int fd;       // the thread's
    int64_t size; // … of the file
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    text_t waiting;         // under the lock, as are the next ones
    size_t taken_bytes;     // that the thread is writing
    line_log_state_t state; // only the thread sets its error
    bool ends;
};

static int open_file(line_log_t *log) {
    struct stat st;
    log->fd = fs_open(log->path, O_WRONLY | O_APPEND | O_CREAT, 0600);
    log->size = log->fd >= 0 && fstat(log->fd, &st) == 0 ? st.st_size : 0;
    return log->fd;
}

static void rotate(line_log_t *log) {
    close_fdp(&log->fd);
    for (int64_t i = log->files_max; i >= 0; i--) {
        char *from = i ? str_printf("%s.%lld", log->path, (long long)i) : str_dup(log->path);
        char *to = str_printf("%s.%lld", log->path, (long long)i + 1);
        if (i == log->files_max)
            fs_unlink(from);
        else
            fs_rename(from, to);
        free(from);
        free(to);
    }
    open_file(log);
}

// Returns the number of bytes written, which are whole lines. If that is less than `len`, errno is
// set.
static size_t write_part(line_log_t *log, const char *at, size_t len) {
    size_t done = 0;
    while (done < len) {
        ssize_t sent = write(log->fd, at + done, len - done);
        if (sent < 0 && errno == EINTR) continue;
        if (sent <= 0) break;
        done += (size_t)sent;
    }
    const int code = errno;
    const char *last = memrchr(at, '\n', done);
    size_t whole = last ? (size_t)(last + 1 - at) : 0;
    off_t end = whole < done ? lseek(log->fd, 0, SEEK_CUR) : -1;
    // Where the half line cannot be cut off, as in a pipe, the next write continues it.
    if (end < 0 || ftruncate(log->fd, end - (off_t)(done - whole))) whole = done;
    log->size += (int64_t)whole;
    errno = code;
    return whole;
}

// A person or logrotate has deleted, renamed or emptied it. A confined process may not see the
// path.
static bool has_lost_file(const line_log_t *log) {
    struct stat own, named;
    if (fstat(log->fd, &own) || !S_ISREG(own.st_mode)) return false;
    return !own.st_nlink || own.st_size < log->size ||
           (!stat(log->path, &named) && named.st_ino != own.st_ino);
}

// Puts as many whole lines into one file as fit. Returns as write_part does.
static size_t write_lines(line_log_t *log, const char *at, size_t len) {
    size_t done = 0;
    if (has_lost_file(log)) close_fdp(&log->fd);
    while (done < len) {
        size_t part = 0;
        if (log->fd < 0 && open_file(log) < 0) break;
        while (done + part < len) {
            const char *end = memchr(at + done + part, '\n', len - done - part);
            size_t next = (size_t)(end - at) + 1 - done;
            if (part && log->size + (int64_t)next > log->bytes_max) break;
            part = next;
        }
        if (log->size && log->size + (int64_t)part > log->bytes_max) rotate(log);
        size_t written = log->fd < 0 ? 0 : write_part(log, at + done, part);
        done += written;
        if (written < part) break;
    }
    return done;
}

// Call it with the lock. Puts the lines after `written` before those that have come since.
static void keep_rest(line_log_t *log, text_t *lines, size_t written) {
    memmove(lines->at, lines->at + written, lines->len - written);
    lines->len -= written;
    text_addn(lines, text_str(&log->waiting), log->waiting.len);
    text_done(&log->waiting);
    log->waiting = *lines;
    *lines = TEXT_HEAP;
}

static void wait_for_retry(line_log_t *log) {
    struct timespec until;
    (void)clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_sec += RETRY_S;
    while (!log->ends &&
           !pthread_cond_clockwait(&log->changed, &log->lock, CLOCK_MONOTONIC, &until))
        continue;
}

static void *run(void *arg) {
    line_log_t *log = arg;
    pthread_setname_np(pthread_self(), "log");
    pthread_mutex_lock(&log->lock);
    while (log->waiting.len || !log->ends) {
        if (!log->waiting.len) {
            pthread_cond_wait(&log->changed, &log->lock);
            continue;
        }
        const bool is_last_try = log->ends;
        text_t lines = log->waiting;
        log->waiting = TEXT_HEAP;
        log->taken_bytes = lines.len;
        pthread_mutex_unlock(&log->lock);
        size_t written = write_lines(log, lines.at, lines.len);
        int error = written == lines.len ? 0 : errno ? errno : EIO;
        if (error && !log->state.error)
            log_error("log", "write %s: %s", log->path, strerror(error));
        pthread_mutex_lock(&log->lock);
        log->taken_bytes = 0;
        log->state.error = error;
        log->state.is_dropping &= error != 0;
        if (error && !is_last_try) {
            keep_rest(log, &lines, written);
            wait_for_retry(log);
        }
        text_done(&lines);
    }
    pthread_mutex_unlock(&log->lock);
    return NULL;
}

err_t line_log_open(const line_log_options_t *options, line_log_t **ret_log, why_t *why) {
    line_log_t *log = NEW(line_log_t);
    *log = (line_log_t){.path = str_dup(options->path),
                        .bytes_max = options->bytes_max,
                        .files_max = options->files_max,
                        .waiting = TEXT_HEAP};
    why_t hang;
    if (path_probe(log->path, &hang)) log_warn("log", "the start waits: %s", hang.text);
    err_t err = open_file(log) < 0 ? why_errno(why, errno, "write %s", log->path) : ERR_OK;
    pthread_mutex_init(&log->lock, NULL);
    pthread_cond_init(&log->changed, NULL);
    int code = err ? 0 : pthread_create(&log->thread, NULL, run, log);
    if (code) err = why_errno(why, code, "start the thread of %s", log->path);
    if (!err) {
        *ret_log = log;
        return ERR_OK;
    }
    close_fdp(&log->fd);
    free(log->path);
    free(log);
    return err;
}

void line_log_close(line_log_t **log_at) {
    line_log_t *log = x_steal(log_at);
    if (!log) return;
    pthread_mutex_lock(&log->lock);
    log->ends = true;
    pthread_cond_signal(&log->changed);
    pthread_mutex_unlock(&log->lock);
    pthread_join(log->thread, NULL);
    pthread_cond_destroy(&log->changed);
    pthread_mutex_destroy(&log->lock);
    text_done(&log->waiting);
    close_fdp(&log->fd);
    free(log->path);
    free(log);
}

bool line_log_add(line_log_t *log, const text_t *line) {
    pthread_mutex_lock(&log->lock);
    bool has_room = log->taken_bytes + log->waiting.len + line->len < LINE_LOG_WAITING_MAX_BYTES;
    if (has_room) {
        text_addn(&log->waiting, line->at, line->len);
        text_addc(&log->waiting, '\n');
        pthread_cond_signal(&log->changed);
    }
    log->state.is_dropping |= !has_room;
    pthread_mutex_unlock(&log->lock);
    return has_room;
}

line_log_state_t line_log_state(line_log_t *log) {
    pthread_mutex_lock(&log->lock);
    line_log_state_t state = log->state;
    pthread_mutex_unlock(&log->lock);
    return state;
}
