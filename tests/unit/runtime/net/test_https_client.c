// A machine that joins talks to one master: the one that the cluster's CA has signed.
#include "runtime/base/clock.h"
#include "runtime/crypto/pki.h"
#include "runtime/net/http.h"
#include "runtime/net/https_client.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>

// ---- a server that answers with what it was sent ------------------------------------------------
typedef struct {
    http_server_t *http;
    atomic_bool ends;
    char address[32];
} https_echo_t;

enum { LONG_PARTS = 2000 };
#define SHARED_PART "shared by all answers, and copied into none; "

// "0 shared …1 shared …"
static void answer_long(http_exchange_t *x) {
    pieces_t body = {0};
    blob_t *shared = blob_from(SHARED_PART, strlen(SHARED_PART));
    for (int i = 0; i < LONG_PARTS; i++) {
        text_addf(&body.own, "%d ", i);
        pieces_add(&body, shared);
    }
    blob_unref(&shared);
    http_answer_pieces(x, 200, "text/plain", NULL, &body);
}

static void on_request(void *arg, http_exchange_t *x) {
    if (streq(x->path, "/long")) {
        answer_long(x);
        return;
    }
    text_t body = TEXT_HEAP;
    text_addf(&body, "%s %s %s %.*s", x->method, x->path,
              or_empty(http_request_header(x, "Authorization")), (int)x->body.len,
              (const char *)x->body.at);
    http_answer(x, 200, "text/plain", NULL, &body);
}
static void on_other(void *arg, http_exchange_t *x) {}
static void on_upgraded(void *arg, http_exchange_t *x, int fd, bytes_t extra) {}

static void *serve(void *arg) {
    enum { TURN_MS = 10 };
    https_echo_t *echo = arg;
    while (!echo->ends) {
        int fds[2];
        http_fds(echo->http, fds);
        struct pollfd ready[] = {{fds[0], POLLIN, 0}, {fds[1], POLLIN, 0}};
        (void)poll(ready, LENGTH_OF(ready), TURN_MS);
        http_run(echo->http, clock_monotonic_ms());
    }
    return NULL;
}

static pthread_t echo_start(https_echo_t *echo, const pki_ca_t *ca, const char *name) {
    static const http_handler_t handler = {on_request, on_other, on_upgraded, on_other};
    const char *const names[] = {name, NULL};
    const pki_subject_t subject = {.common_name = "a", .is_server = true, .dns_names = names};
    pki_pair_t pair;
    pthread_t thread;
    why_t why;
    cr_assert_eq(pki_issue(ca, &subject, &pair, &why), ERR_OK, "%s", why.text);
    const tls_options_t options = {
        .address = "127.0.0.1", .cert = pair.cert, .key = pair.key, .client_ca = pki_ca_cert(ca)};
    cr_assert_eq(http_new(&options, &handler, echo, &echo->http, &why), ERR_OK, "%s", why.text);
    snprintf(echo->address, sizeof echo->address, "localhost:%u", http_port(echo->http));
    pki_pair_done(&pair);
    cr_assert_eq(pthread_create(&thread, NULL, serve, echo), 0);
    return thread;
}

static void echo_stop(https_echo_t *echo, pthread_t thread) {
    echo->ends = true;
    pthread_join(thread, NULL);
    http_destroy(&echo->http);
}

// ---- tests --------------------------------------------------------------------------------------
enum { TIMEOUT_MS = 60 * 1000 };

Test(https_client, trusts_the_name_of_masters_at_any_address)
{
    char dir[SCRATCH_PATH_BYTES], other_dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    scratch_make(other_dir);
    pki_ca_t *ca, *other;
    why_t why;
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pki_open_or_create(other_dir, &other, &why), ERR_OK, "%s", why.text);
    https_echo_t master = {0}, stranger = {0};
    pthread_t master_thread = echo_start(&master, ca, "kubernetes");
    pthread_t stranger_thread = echo_start(&stranger, ca, "node-1");
    https_answer_t answer;

    https_client_t client = {master.address, pki_ca_cert(ca), "abc", TIMEOUT_MS};
    cr_assert_eq(https_call(&client, "/a", "{}", &answer, &why), ERR_OK, "%s", why.text);
    cr_expect_eq(answer.code, 200);
    cr_expect_str_eq(text_str(&answer.body), "POST /a Bearer abc {}");
    cr_expect(answer.date_wall_ms > clock_wall_ms() - TIMEOUT_MS);
    https_answer_done(&answer);

    cr_assert_eq(https_call(&client, "/long", NULL, &answer, &why), ERR_OK, "%s", why.text);
    text_t wanted = TEXT_HEAP;
    for (int i = 0; i < LONG_PARTS; i++) text_addf(&wanted, "%d " SHARED_PART, i);
    cr_expect_str_eq(text_str(&answer.body), text_str(&wanted));
    text_done(&wanted);
    https_answer_done(&answer);

    client.ca = pki_ca_cert(other);
    cr_expect_neq(https_call(&client, "/a", NULL, &answer, &why), ERR_OK, "another CA is trusted");
    client.ca = NULL;
    cr_expect_eq(https_call(&client, "/a", NULL, &answer, &why), ERR_OK, "%s", why.text);
    https_answer_done(&answer);
    client = (https_client_t){stranger.address, pki_ca_cert(ca), NULL, TIMEOUT_MS};
    cr_expect_neq(https_call(&client, "/a", NULL, &answer, &why), ERR_OK,
                  "a certificate for another name is trusted");

    echo_stop(&master, master_thread);
    echo_stop(&stranger, stranger_thread);
    client.address = master.address;
    cr_expect_eq(https_call(&client, "/a", NULL, &answer, &why), ERR_UNAVAILABLE);
    cr_expect_not_null(strstr(why.text, "Check that Troupe runs there"), "%s", why.text);
    pki_close(&ca);
    pki_close(&other);
    scratch_remove(dir);
    scratch_remove(other_dir);
}
