// Clients that ask by TCP, from two addresses of the loopback device.
#include "actors/dns/connections.h"
#include "runtime/process/process.h"
#include "support/leaks.h"
#include <errno.h>
#include <netinet/in.h>
#include <semaphore.h>
#include <unistd.h>

enum { LOUD_CONNECTIONS = 200 };
static sem_t has_accepted;
static int listener, quiet, loud[LOUD_CONNECTIONS];

static int open_at(uint32_t last_byte) {
    struct sockaddr_in at = {.sin_family = AF_INET,
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK - 1 + last_byte)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | (last_byte == 1 ? SOCK_NONBLOCK : 0), 0);
    cr_assert_eq(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    return fd;
}

static int connect_from(dns_connections_t *connections, uint32_t last_byte) {
    struct sockaddr_in to;
    socklen_t len = sizeof to;
    int fd = open_at(last_byte);
    cr_assert_eq(getsockname(listener, (struct sockaddr *)&to, &len), 0);
    cr_assert_eq(connect(fd, (struct sockaddr *)&to, len), 0);
    dns_connections_accept(connections, listener);
    return fd;
}

static bool is_open(int fd) { return recv(fd, &(char){0}, 1, MSG_DONTWAIT) < 0 && errno == EAGAIN; }

static err_t start(actor_t *me, const void *args, why_t *why) {
    dns_connections_t *connections = dns_connections_new(me, 1, NULL, NULL);
    quiet = connect_from(connections, 2);
    for (size_t i = 0; i < LOUD_CONNECTIONS; i++) loud[i] = connect_from(connections, 3);
    cr_expect(is_open(quiet));
    cr_expect_eq(ip_to_v4(dns_connections_client(connections, 1)), INADDR_LOOPBACK + 1);
    cr_expect(!is_open(loud[0]));
    cr_expect(is_open(loud[LOUD_CONNECTIONS - 1]));
    dns_connections_destroy(&connections);
    sem_post(&has_accepted);
    return ERR_OK;
}

static void on_timer(actor_t *me, uint64_t tag) {}
static void on_fd(actor_t *me, int fd, uint32_t events) {}
static const handler_t handlers[] = {{0}};
static const actor_def_t server = {.role = "server",
                                   .state_size = 1,
                                   .start = start,
                                   .handlers = handlers,
                                   .on_fd = on_fd,
                                   .on_timer = on_timer};

Test(dns_connections, the_address_with_most_connections_loses_its_oldest)
{
    process_t *p;
    why_t why;
    listener = open_at(1);
    cr_assert_eq(listen(listener, LOUD_CONNECTIONS), 0);
    sem_init(&has_accepted, 0, 0);
    cr_assert_eq(process_new(&(process_options_t){.name = "p"}, &p, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(process_add_dispatcher(p, "d", &why), ERR_OK);
    cr_assert_eq(process_spawn(p, "d", &server, "a", NULL, NULL, &why), ERR_OK, "%s", why.text);
    sem_wait(&has_accepted);
    process_destroy(&p);
    sem_destroy(&has_accepted);
    for (size_t i = 0; i < LOUD_CONNECTIONS; i++) close(loud[i]);
    close(quiet);
    close(listener);
    ASSERT_NO_LEAKS();
}
