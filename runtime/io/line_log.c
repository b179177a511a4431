#include "runtime/io/line_log.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

struct line_log {
    char *path;
    int64_t bytes_max, files_max;
    int fd;       // the thread's
    int64_t size; // … of the file
    bool is_broken;
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    text_t waiting; // under the lock, as is the next one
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

static bool write_all(line_log_t *log, const char *at, size_t len) {
    while (len) {
        ssize_t sent = log->fd < 0 ? -1 : write(log->fd, at, len);
        if (sent < 0 && errno == EINTR) continue;
        if (sent <= 0) return false;
        at += sent;
        len -= (size_t)sent;
        log->size += sent;
    }
    return true;
}

// Whole lines, as many as fit into one file.
static void write_lines(line_log_t *log, const char *at, size_t len) {
    struct stat st;
    if (!fstat(log->fd, &st) && !st.st_nlink) { // a person has deleted the file
        close_fdp(&log->fd);
        open_file(log);
    }
    while (len) {
        size_t part = 0;
        while (part < len) {
            const char *end = memchr(at + part, '\n', len - part);
            size_t next = (size_t)(end - at) + 1;
            if (part && log->size + (int64_t)next > log->bytes_max) break;
            part = next;
        }
        if (log->size && log->size + (int64_t)part > log->bytes_max) rotate(log);
        if (log->fd < 0) open_file(log);
        bool ok = write_all(log, at, part);
        if (!ok && !log->is_broken) log_error("log", "write %s: %s", log->path, strerror(errno));
        log->is_broken = !ok;
        at += part;
        len -= part;
    }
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
        text_t lines = log->waiting;
        log->waiting = TEXT_HEAP;
        pthread_mutex_unlock(&log->lock);
        write_lines(log, text_str(&lines), lines.len);
        text_done(&lines);
        pthread_mutex_lock(&log->lock);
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
    bool has_room = log->waiting.len + line->len < LINE_LOG_WAITING_MAX_BYTES;
    if (has_room) {
        text_addn(&log->waiting, line->at, line->len);
        text_addc(&log->waiting, '\n');
        pthread_cond_signal(&log->changed);
    }
    pthread_mutex_unlock(&log->lock);
    return has_room;
}
