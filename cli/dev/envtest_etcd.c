#include "cli/dev/envtest_etcd.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include "runtime/net/http_client.h"
#include <errno.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#define STORE_PATH "/troupe/store" // the answer: one of the two words, then the folder
#define SYNCED     "synced "
#define UNSYNCED   "unsynced "

enum { REQUEST_MAX_BYTES = 4096, CLIENT_TIMEOUT_MS = 1000, ASK_TIMEOUT_MS = 20 * 1000 };

// ---- serving ------------------------------------------------------------------------------------
// Closing a socket with unread input would discard the answer, so the whole head is read.
static void read_head(int fd, char head[static REQUEST_MAX_BYTES]) {
    for (size_t len = 0; len + 1 < REQUEST_MAX_BYTES && !strstr(head, "\r\n\r\n");) {
        if (poll(&(struct pollfd){fd, POLLIN, 0}, 1, CLIENT_TIMEOUT_MS) <= 0) return;
        ssize_t got = read(fd, head + len, REQUEST_MAX_BYTES - 1 - len);
        if (got <= 0) return;
        len += (size_t)got;
    }
}

static void answer(int fd, const char *store) {
    char head[REQUEST_MAX_BYTES] = "";
    read_head(fd, head);
    const char *found = has_prefix(head, "GET /health ")          ? "{\"health\":\"true\"}\n"
                        : has_prefix(head, "GET " STORE_PATH " ") ? store
                                                                  : NULL;
    const char *body = found ? found : "This is Troupe. It does not have the API of etcd.\n";
    CLEANUP(free_charp)
    char *reply = str_printf("HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s",
                             found ? "200 OK" : "501 Not Implemented", strlen(body), body);
    (void)send(fd, reply, strlen(reply), MSG_NOSIGNAL);
}

static err_t listen_at(envtest_endpoint_t endpoint, int *ret_fd, why_t *why) {
    const int yes = 1;
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(endpoint.host), (uint16_t)endpoint.port, &at);
    int fd = *ret_fd = socket(at.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) ||
        bind(fd, (struct sockaddr *)&at, len) || listen(fd, SOMAXCONN))
        return why_errno(why, errno, "listen on %s, port %d", endpoint.host, (int)endpoint.port);
    return ERR_OK;
}

err_t envtest_etcd_serve(const envtest_etcd_flags_t *flags, int end_fd, why_t *why) {
    CLEANUP(close_fdp) int listener = -1;
    err_t err = fs_make_dirs(flags->data_dir, 0700, why);
    if (!err) err = listen_at(flags->listen, &listener, why);
    if (err) return err;
    CLEANUP(free_charp) char *folder = realpath(flags->data_dir, NULL);
    if (!folder) return why_errno(why, errno, "%s", flags->data_dir);
    CLEANUP(free_charp)
    char *store = str_printf("%s%s", flags->is_unsynced ? UNSYNCED : SYNCED, folder);
    for (;;) {
        struct pollfd fds[] = {{listener, POLLIN, 0}, {end_fd, POLLIN, 0}};
        poll(fds, LENGTH_OF(fds), -1);
        if (fds[1].revents) return ERR_OK;
        CLEANUP(close_fdp) int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
        if (fd >= 0) answer(fd, store);
    }
}

// ---- asking -------------------------------------------------------------------------------------
static err_t get_store(arena_t *arena, envtest_endpoint_t etcd, text_t *body, why_t *why) {
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(etcd.host), (uint16_t)etcd.port, &at);
    CLEANUP(close_fdp) int fd = http_socket_connect((struct sockaddr *)&at, len);
    if (fd < 0) return why_errno(why, errno, "connect");
    poll(&(struct pollfd){fd, POLLOUT, 0}, 1, ASK_TIMEOUT_MS);
    int code = http_socket_error(fd);
    if (code) return why_errno(why, code, "connect");
    text_t request = {.arena = arena};
    http_head_begin(&request, "GET", STORE_PATH, ip_with_port(arena, etcd.host, (int)etcd.port));
    http_head_end(&request, (bytes_t){0});
    CLEANUP(http_client_done) http_client_t client = {0};
    http_client_start(&client, NULL, &request);
    err_t err = ERR_OK;
    while (!err && client.reply.state != HTTP_REPLY_DONE && body->len < REQUEST_MAX_BYTES) {
        struct pollfd ready = {fd, (short)http_client_events(&client), 0};
        err = poll(&ready, 1, ASK_TIMEOUT_MS) > 0 ? http_client_on_socket(&client, fd, body, why)
                                                  : why_set(why, ERR_TIMEOUT, "no answer");
    }
    return err;
}

err_t envtest_etcd_ask(arena_t *arena, envtest_endpoint_t etcd, dev_options_t *options,
                       why_t *why) {
    text_t body = {.arena = arena};
    struct stat st;
    err_t err = get_store(arena, etcd, &body, why);
    bool is_unsynced = has_prefix(text_str(&body), UNSYNCED "/");
    if (!err && !is_unsynced && !has_prefix(text_str(&body), SYNCED "/"))
        err = why_set(why, ERR_UNSUPPORTED,
                      "Troupe cannot use a real etcd; start the one of `troupe dev assets`");
    if (err) return why_wrap(why, err, "--etcd-servers");
    options->store_dir = strchr(text_str(&body), '/');
    options->disk_lines = is_unsynced ? "unsafeNoSync: true\n" : NULL;
    if (stat(options->store_dir, &st) < 0 || st.st_uid != geteuid())
        return why_set(why, ERR_PERMISSION, "--etcd-servers: its folder %s is not this user's",
                       options->store_dir);
    return ERR_OK;
}
