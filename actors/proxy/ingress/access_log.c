#include "actors/proxy/ingress/access_log.h"
#include "actors/proxy/ingress/haproxy_process.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

// The run folder is usually in memory.
enum { FILE_MAX_BYTES = 2 << 20, LINE_MAX_BYTES = 1024, LINES_PER_ROUND = 256 };

static err_t open_socket(access_log_t *log, why_t *why) {
    err_t err = haproxy_process_make_folder(log->folder, why);
    if (err) return err;
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    snprintf(at.sun_path, sizeof at.sun_path, "%s/" HAPROXY_ROOT "/" HAPROXY_LOG_SOCKET,
             log->folder);
    CLEANUP(close_fdp) int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    unlink(at.sun_path);
    // Only root and HAProxy reach that folder.
    if (fd < 0 || bind(fd, (struct sockaddr *)&at, sizeof at) || chmod(at.sun_path, 0666))
        return why_errno(why, errno, "open %s", at.sun_path);
    log->fd = x_steal_fd(&fd);
    return ERR_OK;
}

void access_log_open(access_log_t *log, actor_t *me) {
    why_t why;
    if (log->fd >= 0) return;
    if (open_socket(log, &why))
        log_warn(actor_address(me), "no access log is written: %s", why.text);
    else
        actor_watch_fd(me, log->fd, EPOLLIN);
}

void access_log_close(access_log_t *log, actor_t *me) {
    if (log->fd >= 0) actor_unwatch_fd(me, log->fd);
    close_fdp(&log->fd);
    line_log_close(&log->file);
}

static void add_line(access_log_t *log, char *line, size_t len) {
    CLEANUP(free_charp) char *path = log->file ? NULL : str_printf("%s/access.log", log->folder);
    const line_log_options_t options = {.path = path, .bytes_max = FILE_MAX_BYTES, .files_max = 1};
    if (!log->file && line_log_open(&options, &log->file, NULL)) return;
    len -= line[len - 1] == '\n';
    for (size_t i = 0; i < len; i++)
        if (line[i] < ' ' || line[i] > '~') line[i] = '?';
    (void)line_log_add(log->file, &(text_t){.at = line, .len = len});
}

void access_log_read(access_log_t *log) {
    char line[LINE_MAX_BYTES];
    for (int i = 0; i < LINES_PER_ROUND; i++) {
        ssize_t len = recv(log->fd, line, sizeof line, 0);
        if (len <= 0) return;
        add_line(log, line, (size_t)len);
    }
}
