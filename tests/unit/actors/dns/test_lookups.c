// Questions to other servers: small ones on the loopback address, each with a fault of its own.
#include "actors/dns/lookups.h"
#include "runtime/process/process.h"
#include "support/leaks.h"
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <time.h>
#include <unistd.h>

enum { CLIENTS = 3, WAIT_S = 30, PACKET = 512 };

// ---- servers -----------------------------------------------------------------------------------
typedef enum {
    GOOD,
    CLOSED,  // no program listens on its port
    FAILING, // SERVFAIL
    SPOOFED, // others answer first: with another number, and about another name
    CUTTING, // the whole answer comes by TCP only
    WITHOUT_EDNS,
    SLOW,         // answers the first try only when the second one arrives
    SLOW_CUTTING, // the same, and the whole answer comes by TCP only
} lookups_fault_t;
typedef struct {
    lookups_fault_t fault;
    int udp, tcp, stop_fd;
    pthread_t thread;
    dns_server_t address;
    int asked;
    uint8_t held[2 * PACKET]; // the answer to the first try
    size_t held_len;
    struct sockaddr_in held_peer;
} lookups_server_t;

static size_t make_answer(const uint8_t *query, size_t len, int flags, bool has_record,
                          uint8_t *out) {
    static const uint8_t record[] = "\xC0\x0C\0\1\0\1\0\0\0\x3C\0\4\xC0\0\2\7";
    dns_cursor_t c;
    cr_assert(dns_records_begin((bytes_t){query, len}, &c));
    memcpy(out, query, c.at);
    dns_put16(out + 2, (uint16_t)(DNS_IS_REPLY | flags));
    dns_put16(out + 6, has_record);
    dns_put16(out + 10, 0);
    if (has_record) memcpy(out + c.at, record, sizeof record - 1);
    return c.at + (has_record ? sizeof record - 1 : 0);
}

static void answer_packet(lookups_server_t *s) {
    uint8_t query[PACKET], out[2 * PACKET];
    struct sockaddr_in peer;
    socklen_t peer_len = sizeof peer;
    ssize_t got = recvfrom(s->udp, query, sizeof query, 0, (struct sockaddr *)&peer, &peer_len);
    cr_assert_gt(got, DNS_HEADER_BYTES);
    s->asked++;
    if (s->fault == SLOW || s->fault == SLOW_CUTTING) {
        if (s->asked == 1) {
            s->held_len = make_answer(query, (size_t)got, s->fault == SLOW ? 0 : DNS_TRUNCATED,
                                      s->fault == SLOW, s->held);
            s->held_peer = peer;
        } else {
            sendto(s->udp, s->held, s->held_len, 0, (struct sockaddr *)&s->held_peer, peer_len);
        }
        return;
    }
    bool has_edns = dns_get16(query + 10);
    size_t len = make_answer(query, (size_t)got,
                             s->fault == FAILING                    ? DNS_SERVFAIL
                             : s->fault == CUTTING                  ? DNS_TRUNCATED
                             : s->fault == WITHOUT_EDNS && has_edns ? DNS_FORMERR
                                                                    : 0,
                             s->fault == GOOD || s->fault == SPOOFED || !has_edns, out);
    for (int i = s->fault == SPOOFED ? 2 : 0; i >= 0; i--) {
        size_t wrong = i == 2 ? 1 : DNS_HEADER_BYTES + 1; // a byte of the number, one of the name
        if (i) out[wrong] ^= 1;
        sendto(s->udp, out, len, 0, (struct sockaddr *)&peer, peer_len);
        if (i) out[wrong] ^= 1;
    }
}

static void answer_stream(const lookups_server_t *s) {
    uint8_t query[PACKET], out[PACKET];
    int fd = accept(s->tcp, NULL, NULL);
    ssize_t got = recv(fd, query, sizeof query, 0);
    cr_assert_gt(got, 2 + DNS_HEADER_BYTES);
    size_t len = make_answer(query + 2, (size_t)got - 2, 0, true, out + 2);
    dns_put16(out, (uint16_t)len);
    cr_assert_eq(send(fd, out, 5, MSG_NOSIGNAL), 5); // in two pieces
    cr_assert_eq(send(fd, out + 5, len - 3, MSG_NOSIGNAL), (ssize_t)len - 3);
    close(fd);
}

static void *serve(void *arg) {
    lookups_server_t *s = arg;
    struct pollfd fds[] = {{s->udp, POLLIN}, {s->tcp, POLLIN}, {s->stop_fd, POLLIN}};
    while (poll(fds, LENGTH_OF(fds), -1) > 0 && !fds[2].revents) {
        if (fds[0].revents) answer_packet(s);
        if (fds[1].revents) answer_stream(s);
    }
    return NULL;
}

static void start_server(lookups_server_t *s, int stop_fd) {
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof at;
    s->stop_fd = stop_fd;
    for (bool is_open = false; !is_open;) { // a port that is free for both
        at.sin_port = 0;
        s->udp = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        s->tcp = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        cr_assert_eq(bind(s->udp, (struct sockaddr *)&at, sizeof at), 0);
        cr_assert_eq(getsockname(s->udp, (struct sockaddr *)&at, &len), 0);
        is_open = bind(s->tcp, (struct sockaddr *)&at, sizeof at) == 0;
        if (is_open) break;
        close(s->udp);
        close(s->tcp);
    }
    memcpy(&s->address.address, &at, sizeof at);
    s->address.len = sizeof at;
    cr_assert_eq(listen(s->tcp, 8), 0);
    if (s->fault == CLOSED) {
        close(s->udp);
        close(s->tcp);
    } else {
        cr_assert_eq(pthread_create(&s->thread, NULL, serve, s), 0);
    }
}

static void end_server(lookups_server_t *s) {
    if (s->fault == CLOSED) return;
    pthread_join(s->thread, NULL);
    close(s->udp);
    close(s->tcp);
}

// ---- an actor that asks ------------------------------------------------------------------------
typedef struct {
    dns_route_t route;
    sem_t told;
    int answers, errors, failures; // with a record, with an error's code, none
    bool is_kept;
} lookups_wish_t;
typedef struct {
    lookups_wish_t *wish;
    dns_lookups_t *lookups;
} lookups_asker_t;

static const dns_question_t question = {.name = {"\1x\7example", 11}, .type = DNS_A};

static void found(void *arg, const dns_client_t *client, bytes_t message) {
    lookups_wish_t *w = ((lookups_asker_t *)arg)->wish;
    int64_t age_s;
    cr_assert(client->len == 1 && client->query[0] == 'q');
    if (!message.len)
        w->failures++;
    else if (dns_get16(message.at + 6))
        w->answers++;
    else
        w->errors++;
    w->is_kept = dns_lookups_known(((lookups_asker_t *)arg)->lookups, &question, &age_s).len > 0;
    sem_post(&w->told);
}
static err_t start(actor_t *me, const void *args, why_t *why) {
    lookups_asker_t *self = actor_state(me);
    self->wish = *(lookups_wish_t *const *)args;
    self->lookups = dns_lookups_new(me, 1, found, self);
    for (int i = 0; i < CLIENTS; i++) {
        dns_client_t *client = dns_client_new(0, NULL, bytes_of_str("q"));
        cr_assert(dns_lookups_ask(self->lookups, &question, &self->wish->route, &client));
    }
    return ERR_OK;
}
static void on_fd(actor_t *me, int fd, uint32_t events) {
    dns_lookups_ready(((lookups_asker_t *)actor_state(me))->lookups, fd);
}
static void on_timer(actor_t *me, uint64_t tag) {
    dns_lookups_timer(((lookups_asker_t *)actor_state(me))->lookups);
}
static void stop(actor_t *me) {
    dns_lookups_destroy(&((lookups_asker_t *)actor_state(me))->lookups);
}
static const handler_t handlers[] = {{0}};
static const actor_def_t asker = {.role = "asker",
                                  .state_size = sizeof(lookups_asker_t),
                                  .start = start,
                                  .handlers = handlers,
                                  .on_fd = on_fd,
                                  .on_timer = on_timer,
                                  .stop = stop};

static void ask(const actor_def_t *def, lookups_wish_t *w) {
    process_t *p;
    why_t why;
    struct timespec until;
    sem_init(&w->told, 0, 0);
    cr_assert_eq(process_new(&(process_options_t){.name = "p"}, &p, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(process_add_dispatcher(p, "d", &why), ERR_OK);
    cr_assert_eq(process_spawn(p, "d", def, "a", &w, NULL, &why), ERR_OK, "%s", why.text);
    clock_gettime(CLOCK_REALTIME, &until);
    until.tv_sec += WAIT_S;
    for (int i = 0; i < CLIENTS; i++) cr_assert_eq(sem_timedwait(&w->told, &until), 0);
    process_destroy(&p);
    sem_destroy(&w->told);
}

Test(dns_lookups, every_fault_of_a_server_is_survived_where_another_one_helps)
{
    static const struct {
        lookups_fault_t servers[DNS_SERVERS_MAX];
        size_t len;
        char want; // "a"nswer, "e"rror, "n"one
        int asked; // the last server
    } rows[] = {
        {{GOOD}, 1, 'a', 1},
        {{CLOSED, GOOD}, 2, 'a', 1},
        {{FAILING, GOOD}, 2, 'a', 1},
        {{SPOOFED}, 1, 'a', 1},
        {{CUTTING}, 1, 'a', 1},
        {{WITHOUT_EDNS}, 1, 'a', 2},
        {{CLOSED, CUTTING}, 2, 'a', 1},
        {{SLOW}, 1, 'a', 2},
        {{SLOW_CUTTING}, 1, 'a', 2},
        {{FAILING}, 1, 'e', 1},
        {{CLOSED}, 1, 'n', 0},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        lookups_server_t servers[DNS_SERVERS_MAX] = {0};
        lookups_wish_t wish = {.route = {.len = rows[i].len}};
        int stop_pipe[2];
        cr_assert_eq(pipe(stop_pipe), 0);
        for (size_t k = 0; k < rows[i].len; k++) {
            servers[k].fault = rows[i].servers[k];
            start_server(&servers[k], stop_pipe[0]);
            wish.route.servers[k] = servers[k].address;
        }
        ask(&asker, &wish);
        close(stop_pipe[1]);
        for (size_t k = 0; k < rows[i].len; k++) end_server(&servers[k]);
        close(stop_pipe[0]);
        cr_expect_eq(rows[i].want == 'a'   ? wish.answers
                     : rows[i].want == 'e' ? wish.errors
                                           : wish.failures,
                     CLIENTS, "row %zu: %d answers, %d errors, %d failures", i, wish.answers,
                     wish.errors, wish.failures);
        cr_expect_eq(wish.is_kept, rows[i].want == 'a', "row %zu", i);
        cr_expect_eq(servers[rows[i].len - 1].asked, rows[i].asked, "row %zu", i);
    }
    ASSERT_NO_LEAKS();
}

// ---- many questions -----------------------------------------------------------------------------
enum { LOUD = 1, QUIET };

static bool ask_from(lookups_asker_t *self, uint8_t source, uint16_t type) {
    struct sockaddr_in6 peer = {.sin6_family = AF_INET6, .sin6_addr.s6_addr[15] = source};
    dns_client_t *client = dns_client_new(0, &peer, bytes_of_str("q"));
    bool is_asked = dns_lookups_ask(self->lookups, &(dns_question_t){question.name, type},
                                    &self->wish->route, &client);
    free(client);
    return is_asked;
}

// No answer is read before this returns.
static err_t start_flood(actor_t *me, const void *args, why_t *why) {
    lookups_asker_t *self = actor_state(me);
    self->wish = *(lookups_wish_t *const *)args;
    self->lookups = dns_lookups_new(me, 1, found, self);
    uint16_t type = 1;
    while (ask_from(self, LOUD, type)) type++;
    cr_assert_eq(self->wish->failures, 0);
    for (int i = 0; i < CLIENTS; i++) cr_assert(ask_from(self, QUIET, ++type));
    cr_assert_eq(self->wish->failures, CLIENTS);
    cr_assert_not(ask_from(self, LOUD, ++type));
    return ERR_OK;
}

Test(dns_lookups, one_client_does_not_take_all_places)
{
    lookups_server_t server = {.fault = CLOSED};
    start_server(&server, -1);
    actor_def_t flooder = asker;
    flooder.start = start_flood;
    ask(&flooder, &(lookups_wish_t){.route = {.servers = {server.address}, .len = 1}});
    ASSERT_NO_LEAKS();
}
