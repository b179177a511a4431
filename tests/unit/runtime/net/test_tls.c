// Connections to the gateway's TLS side: slow peers, certificates of clients, a renewed
// certificate.
#include "runtime/net/byte_queue.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include "support/tls_visitor.h"
#include <gnutls/x509.h>
#include <poll.h>
#include <unistd.h>

enum { LARGE_BYTES = 32 << 20 }; // more than the kernel's buffers hold

// A server with the handler of its latest connection.
typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    pki_ca_t *ca;
    tls_t *tls;
    tls_link_t *link; // NULL: closed
    text_t input;
    bool is_paused, has_ended;
    byte_queue_t output;
    bool closes; // behind the output
    tls_visitor_t visitor;
} tls_test_t;

static bool wants_input(const void *state) { return !((const tls_test_t *)state)->is_paused; }

static void take(void *state, bytes_t bytes) {
    tls_test_t *t = state;
    text_addn(&t->input, bytes.at, bytes.len);
    t->has_ended = !bytes.len;
}

static tls_output_t give(void *state, text_t *out) {
    tls_test_t *t = state;
    size_t len = byte_queue_len(&t->output);
    if (len > TLS_BATCH_BYTES) len = TLS_BATCH_BYTES;
    text_reserve(out, len);
    byte_queue_take(&t->output, out->at + out->len, len);
    out->len += len;
    if (byte_queue_len(&t->output)) return TLS_OUTPUT_MORE;
    return t->closes ? TLS_OUTPUT_LAST : TLS_OUTPUT_ALL;
}

static void on_closed(void *state) { ((tls_test_t *)state)->link = NULL; }

static void on_open(void *arg, tls_link_t *link) {
    static const tls_handler_t handler = {wants_input, take, give, on_closed};
    ((tls_test_t *)arg)->link = link;
    tls_attach(link, &handler, arg);
}

static void run(void *arg) {
    const tls_test_t *t = arg;
    tls_receive(t->tls, 0);
    tls_send(t->tls);
}

static void start(tls_test_t *t) {
    pki_pair_t pair;
    why_t why;
    *t = (tls_test_t){0};
    scratch_make(t->dir);
    cr_assert_eq(pki_open_or_create(t->dir, &t->ca, &why), ERR_OK, "%s", why.text);
    tls_options_t options = tls_visitor_server(t->ca, "first", &pair);
    cr_assert_eq(tls_new(&options, on_open, t, &t->tls, &why), ERR_OK, "%s", why.text);
    pki_pair_done(&pair);
}

static void visit(tls_test_t *t, tls_visitor_t *v, const pki_pair_t *pair) {
    *v = (tls_visitor_t){.run_server = run, .arg = t, .port = tls_port(t->tls), .pair = pair};
    t->link = NULL;
    tls_visitor_open(v);
    while (!t->link) run(t); // the server's handshake ends later
}

static void finish(tls_test_t *t) {
    tls_visitor_close(&t->visitor);
    tls_destroy(&t->tls);
    text_done(&t->input);
    byte_queue_done(&t->output);
    pki_close(&t->ca);
    scratch_remove(t->dir);
    ASSERT_NO_LEAKS();
}

static bytes_t pattern_new(void) {
    uint8_t *at = mem_new(LARGE_BYTES);
    for (size_t i = 0; i < LARGE_BYTES; i++) at[i] = (uint8_t)(i * 7 + i / 251);
    return (bytes_t){at, LARGE_BYTES};
}

// Ends only if the server stops asking for turns when it can do nothing.
static void run_until_blocked(tls_test_t *t) {
    struct pollfd one = {.fd = tls_fd(t->tls), .events = POLLIN};
    while (tls_has_output(t->tls) || poll(&one, 1, 0) > 0) run(t);
}

Test(tls, a_client_that_reads_late_gets_all)
{
    tls_test_t t;
    start(&t);
    visit(&t, &t.visitor, NULL);
    bytes_t answer = pattern_new();
    byte_queue_add(&t.output, answer);
    t.closes = true;
    tls_wake(t.link);
    run_until_blocked(&t);
    cr_expect_gt(byte_queue_len(&t.output), 0, "the handler is asked though the client is slow");
    text_t got = TEXT_HEAP;
    while (!t.visitor.has_ended) tls_visitor_read(&t.visitor, &got);
    cr_expect(bytes_eq(answer, (bytes_t){(uint8_t *)got.at, got.len}));
    text_done(&got);
    free((void *)answer.at);
    finish(&t);
}

Test(tls, each_websocket_frame_gets_a_record)
{
    static const uint8_t frames[] = {0x82, 1, 1, 0x81, 126, 0, 2, 'a', 'b', 0x88, 0};
    tls_test_t t;
    start(&t);
    visit(&t, &t.visitor, NULL);
    tls_cut_at_frames(t.link);
    byte_queue_add(&t.output, (bytes_t){frames, sizeof frames});
    tls_wake(t.link);
    run_until_blocked(&t);
    static const ssize_t sizes[] = {3, 6, 2};
    for (size_t i = 0; i < LENGTH_OF(sizes); i++) {
        char record[sizeof frames];
        ssize_t len;
        do len = gnutls_record_recv(t.visitor.session, record, sizeof record);
        while (len == GNUTLS_E_AGAIN);
        cr_assert_eq(len, sizes[i]);
    }
    finish(&t);
}

Test(tls, a_handshake_may_take_32_seconds)
{
    tls_test_t t;
    struct sockaddr_storage at;
    char byte;
    start(&t);
    tls_reap(t.tls, 0);
    const socklen_t len = ip_to_sockaddr(ip_parse("127.0.0.1"), tls_port(t.tls), &at);
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    cr_assert_eq(connect(fd, (struct sockaddr *)&at, len), 0);
    cr_assert_eq(poll(&(struct pollfd){.fd = tls_fd(t.tls), .events = POLLIN}, 1, -1), 1);
    run_until_blocked(&t);
    tls_reap(t.tls, 31 * 1000);
    run(&t);
    cr_expect_eq(recv(fd, &byte, 1, MSG_DONTWAIT), -1, "the connection is closed too early");
    tls_reap(t.tls, 33 * 1000);
    run(&t);
    cr_expect_geq(recv(fd, &byte, 1, 0), 0);
    close(fd);
    visit(&t, &t.visitor, NULL);
    finish(&t);
}

Test(tls, a_client_that_never_reads_is_disconnected)
{
    tls_test_t t;
    start(&t);
    visit(&t, &t.visitor, NULL);
    int64_t now_ms = 2 * TLS_STALL_MS;
    tls_reap(t.tls, now_ms);
    run(&t);
    cr_assert_not_null(t.link, "nothing waits for this client");
    bytes_t answer = pattern_new();
    byte_queue_add(&t.output, answer);
    tls_wake(t.link);
    while (t.link) { // the kernel may enlarge its buffers a few times
        run_until_blocked(&t);
        tls_reap(t.tls, now_ms += TLS_STALL_MS + 1);
        run(&t);
    }
    cr_expect_gt(byte_queue_len(&t.output), 0);
    free((void *)answer.at);
    finish(&t);
}

Test(tls, a_server_that_reads_late_gets_all_and_may_still_answer)
{
    tls_test_t t;
    start(&t);
    visit(&t, &t.visitor, NULL);
    bytes_t request = pattern_new();
    t.is_paused = true;
    tls_visitor_send(&t.visitor, (bytes_t){request.at, 1000});
    run_until_blocked(&t);
    cr_expect_eq(t.input.len, 0);
    t.is_paused = false;
    tls_wake(t.link);
    tls_visitor_send(&t.visitor, (bytes_t){request.at + 1000, request.len - 1000});
    while (gnutls_bye(t.visitor.session, GNUTLS_SHUT_WR) == GNUTLS_E_AGAIN) run(&t);
    while (!t.has_ended) run(&t);
    cr_expect(bytes_eq(request, (bytes_t){(uint8_t *)t.input.at, t.input.len}));
    byte_queue_add(&t.output, bytes_of_str("ok"));
    tls_wake(t.link);
    text_t got = TEXT_HEAP;
    while (!got.len) tls_visitor_read(&t.visitor, &got);
    cr_expect_str_eq(got.at, "ok");
    text_done(&got);
    free((void *)request.at);
    finish(&t);
}

Test(tls, only_a_certificate_of_the_trusted_ca_names_a_client)
{
    const pki_subject_t anna = {.common_name = "anna",
                                .organizations = (const char *const[]){"dev", NULL}};
    char other_dir[SCRATCH_PATH_BYTES];
    pki_ca_t *other;
    pki_pair_t trusted, foreign;
    tls_visitor_t stranger;
    why_t why;
    tls_test_t t;
    start(&t);
    scratch_make(other_dir);
    cr_assert_eq(pki_open_or_create(other_dir, &other, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pki_issue(t.ca, &anna, &trusted, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pki_issue(other, &anna, &foreign, &why), ERR_OK, "%s", why.text);
    visit(&t, &t.visitor, &trusted);
    for (int64_t now_ms = 0; now_ms < 3000; now_ms += 600) { // kept, and checked again
        tls_subject_t subject = tls_subject(t.link, now_ms);
        cr_expect_str_eq(subject.common_name, "anna");
        cr_expect_str_eq(subject.organizations[0], "dev");
        cr_expect_null(subject.organizations[1]);
        cr_expect(!subject.is_refused);
    }
    visit(&t, &stranger, &foreign);
    cr_expect_str_eq(tls_subject(t.link, 0).common_name, "");
    cr_expect_null(tls_subject(t.link, 0).organizations[0]);
    cr_expect(tls_subject(t.link, 0).is_refused);
    tls_visitor_close(&stranger);
    pki_pair_done(&trusted);
    pki_pair_done(&foreign);
    pki_close(&other);
    scratch_remove(other_dir);
    finish(&t);
}

static void expect_server_name(const tls_visitor_t *v, const char *wanted) {
    unsigned count;
    const gnutls_datum_t *certs = gnutls_certificate_get_peers(v->session, &count);
    gnutls_x509_crt_t cert;
    char name[64] = "";
    size_t size = sizeof name;
    cr_assert(certs && count);
    gnutls_x509_crt_init(&cert);
    gnutls_x509_crt_import(cert, &certs[0], GNUTLS_X509_FMT_DER);
    gnutls_x509_crt_get_dn_by_oid(cert, GNUTLS_OID_X520_COMMON_NAME, 0, 0, name, &size);
    gnutls_x509_crt_deinit(cert);
    cr_expect_str_eq(name, wanted);
}

Test(tls, a_renewed_certificate_is_for_new_connections)
{
    pki_pair_t pair;
    tls_visitor_t late;
    why_t why;
    tls_test_t t;
    start(&t);
    visit(&t, &t.visitor, NULL);
    tls_options_t options = tls_visitor_server(t.ca, "second", &pair);
    cr_assert_eq(tls_renew(t.tls, &options, &why), ERR_OK, "%s", why.text);
    options.key = "no key";
    cr_expect_eq(tls_renew(t.tls, &options, &why), ERR_INVALID); // and the good one stays
    pki_pair_done(&pair);
    visit(&t, &late, NULL);
    expect_server_name(&t.visitor, "first");
    expect_server_name(&late, "second");
    tls_visitor_send(&t.visitor, bytes_of_str("ok")); // the connection from before goes on
    while (!t.input.len) run(&t);
    cr_expect_str_eq(t.input.at, "ok");
    tls_visitor_close(&late);
    finish(&t);
}
