#include "cli/dev/containers/port_relay.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/base/wait.h"
#include "runtime/format/ip.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { BUFFER_BYTES = 64 << 10, ACCEPT_AGAIN_MS = 100 };

typedef struct {
    struct sockaddr_storage at;
    socklen_t len; // 0: none
} relay_address_t;

typedef struct {
    relay_address_t from, to[2]; // the second is tried if the first refuses
} relay_row_t;
typedef VEC(relay_row_t) relay_rows_t;

typedef struct {
    const relay_row_t *row;
    int client, server;
} relay_connection_t;

static relay_address_t tcp_address(const char *ip, int port) {
    relay_address_t address;
    address.len = ip_to_sockaddr(ip_parse(ip), (uint16_t)port, &address.at);
    return address;
}

static relay_address_t unix_address(const char *folder, int port) {
    relay_address_t address = {.at.ss_family = AF_UNIX, .len = sizeof(struct sockaddr_un)};
    struct sockaddr_un *name = (struct sockaddr_un *)&address.at;
    (void)snprintf(name->sun_path, sizeof name->sun_path, "%s/%d", folder, port);
    return address;
}

// ---- one connection: a thread for each direction ------------------------------------------------

// The end of one direction leaves the other open. An error ends both.
static void copy_bytes(int from, int to) {
    char bytes[BUFFER_BYTES];
    ssize_t got;
    while ((got = read(from, bytes, sizeof bytes)) > 0 &&
           send(to, bytes, (size_t)got, MSG_NOSIGNAL) == got)
        continue;
    shutdown(to, got ? SHUT_RDWR : SHUT_WR);
    if (got) shutdown(from, SHUT_RDWR);
}

static void *copy_answers(void *arg) {
    const relay_connection_t *c = arg;
    copy_bytes(c->server, c->client);
    return NULL;
}

static void *serve_connection(void *arg) {
    relay_connection_t *c = arg;
    pthread_t answers;
    for (size_t i = 0; i < LENGTH_OF(c->row->to) && c->row->to[i].len && c->server < 0; i++) {
        const relay_address_t *to = &c->row->to[i];
        c->server = socket(to->at.ss_family, SOCK_STREAM, 0);
        if (c->server >= 0 && connect(c->server, (const struct sockaddr *)&to->at, to->len))
            close_fdp(&c->server);
    }
    if (c->server >= 0 && !pthread_create(&answers, NULL, copy_answers, c)) {
        copy_bytes(c->client, c->server);
        pthread_join(answers, NULL);
    }
    close_fdp(&c->server);
    close(c->client);
    free(c);
    return NULL;
}

static void accept_connection(int listener, const relay_row_t *row) {
    relay_connection_t *c = NEW(relay_connection_t);
    pthread_t thread;
    *c = (relay_connection_t){.row = row, .client = accept(listener, NULL, NULL), .server = -1};
    if (c->client >= 0 && !pthread_create(&thread, NULL, serve_connection, c)) {
        pthread_detach(thread);
        return;
    }
    close_fdp(&c->client);
    free(c);
    wait_for(ACCEPT_AGAIN_MS);
}

// ---- the process --------------------------------------------------------------------------------

[[noreturn]] static void serve(struct pollfd *fds, relay_rows_t *rows) {
    for (;;) {
        poll(fds, rows->len, -1);
        for (size_t i = 0; i < rows->len; i++)
            if (fds[i].revents) accept_connection(fds[i].fd, &rows->at[i]);
    }
}

static err_t start(relay_rows_t *rows, why_t *why) {
    struct pollfd fds[2 * SITE_ACCESS_MAX];
    size_t len = 0;
    err_t err = ERR_OK;
    for (; !err && len < rows->len; len++) {
        const relay_address_t *from = &rows->at[len].from;
        fds[len] = (struct pollfd){.fd = socket(from->at.ss_family,
                                                SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0),
                                   .events = POLLIN};
        if (fds[len].fd < 0 || bind(fds[len].fd, (const struct sockaddr *)&from->at, from->len) ||
            listen(fds[len].fd, SOMAXCONN))
            err = why_errno(why, errno, "open a socket for --local-port");
    }
    const spawn_copy_t copy = {.orphan_signal = SIGKILL, .name = "troupe:relay"};
    const pid_t pid = err || !len ? 1 : spawn_fork(&copy, why);
    if (!pid) serve(fds, rows);
    for (size_t i = 0; i < len; i++) close_fdp(&fds[i].fd);
    vec_done(rows);
    return pid < 0 ? ERR_EXHAUSTED : err;
}

err_t port_relay_start_on_computer(const char *folder, const site_access_t *access, why_t *why) {
    CLEANUP(free_charp) char *of_machines = str_printf("%s/" SITE_LOCAL, folder);
    CLEANUP(free_charp) char *of_site = str_printf("%s/" SITE_RELAY, folder);
    err_t err = fs_make_dirs(of_machines, 0700, why);
    if (!err) err = fs_make_dirs(of_site, 0700, why);
    if (err) return err;
    relay_rows_t rows = {0};
    for (size_t i = 0; i < access->ports_len; i++) {
        const int port = access->ports[i];
        relay_row_t row = {.from = unix_address(of_machines, port),
                           .to = {tcp_address("127.0.0.1", port), tcp_address("::1", port)}};
        vec_push(&rows, row);
        row.from = unix_address(of_site, port);
        vec_push(&rows, row);
    }
    return start(&rows, why);
}

static err_t start_at(const char *ip, const char *sockets, const site_access_t *access,
                      why_t *why) {
    relay_rows_t rows = {0};
    for (size_t i = 0; i < access->ports_len; i++) {
        const relay_row_t row = {.from = tcp_address(ip, access->ports[i]),
                                 .to = {unix_address(sockets, access->ports[i])}};
        vec_push(&rows, row);
    }
    return start(&rows, why);
}

err_t port_relay_start_on_site(const char *folder, const site_access_t *access, why_t *why) {
    CLEANUP(free_charp) char *sockets = str_printf("%s/" SITE_RELAY, folder);
    return start_at(DEV_MACHINE_COMPUTER_IP, sockets, access, why);
}

err_t port_relay_start_on_machine(const site_access_t *access, why_t *why) {
    return start_at("127.0.0.1", SITE_LOCAL_IN_MACHINE, access, why);
}
