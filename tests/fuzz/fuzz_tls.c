// A client at the TLS server. Bit 0 of the first byte chooses the version, and the next two bits
// what the other bytes are:
//
//     0   records
//     1   the client's certificate
//     2   changes to a certificate that the CA has signed, by exclusive or
//     3   what a client without a certificate does after its handshake, a step for each byte
#include "runtime/crypto/pki.h"
#include "runtime/io/tree_remove.h"
#include "runtime/net/tls.h"
#include <gnutls/abstract.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { RECORDS, CERTIFICATE, CHANGES, STEPS };
enum { TURNS_MAX = 16, STEPS_MAX = 64 };

static tls_t *server;
static struct sockaddr_un address = {.sun_family = AF_UNIX};
static socklen_t address_len = sizeof address;
static gnutls_certificate_credentials_t credentials;
static gnutls_pcert_st signed_cert, sent_cert;
static gnutls_privkey_t client_key;
static size_t open_links, users;

// ---- the server: it sends back what it gets -----------------------------------------------------
typedef struct {
    text_t received;
    bool has_ended;
} fuzz_tls_echo_t;

static bool wants_input(const void *state) { return true; }

static void take(void *state, bytes_t bytes) {
    fuzz_tls_echo_t *echo = state;
    text_addn(&echo->received, bytes.at, bytes.len);
    echo->has_ended |= !bytes.len;
}

static tls_output_t give(void *state, text_t *out) {
    fuzz_tls_echo_t *echo = state;
    text_addn(out, text_str(&echo->received), echo->received.len);
    text_reset(&echo->received);
    return echo->has_ended ? TLS_OUTPUT_LAST : TLS_OUTPUT_ALL;
}

static void on_closed(void *state) {
    text_done(&((fuzz_tls_echo_t *)state)->received);
    free(state);
    open_links--;
}

static void on_open(void *arg, tls_link_t *link) {
    static const tls_handler_t handler = {wants_input, take, give, on_closed};
    const tls_subject_t subject = tls_subject(link, 0);
    assert(!*subject.common_name || streq(subject.common_name, "anna"));
    assert(!subject.organizations[0] ||
           (streq(subject.organizations[0], "a,b") && !subject.organizations[1]));
    users += *subject.common_name != 0;
    open_links++;
    tls_attach(link, &handler, NEW(fuzz_tls_echo_t));
}

static void run_server(void) {
    tls_receive(server, 0);
    do tls_send(server);
    while (tls_has_output(server));
}

// ---- the client ---------------------------------------------------------------------------------
static int on_certificate_request(gnutls_session_t session, const gnutls_datum_t *authorities,
                                  int authorities_len, const gnutls_pk_algorithm_t *algorithms,
                                  int algorithms_len, gnutls_pcert_st **ret_certs,
                                  unsigned *ret_len, gnutls_privkey_t *ret_key) {
    *ret_certs = &sent_cert;
    *ret_len = sent_cert.cert.size > 0;
    *ret_key = client_key;
    return 0;
}

static void choose_certificate(arena_t *arena, int mode, bytes_t input) {
    size_t base_len = mode == CHANGES ? signed_cert.cert.size : 0;
    size_t len = mode == STEPS ? 0 : input.len > base_len ? input.len : base_len;
    uint8_t *der = ARENA_ARRAY(arena, uint8_t, len + 1);
    for (size_t i = 0; i < len; i++)
        der[i] = (i < base_len ? signed_cert.cert.data[i] : 0) ^ (i < input.len ? input.at[i] : 0);
    sent_cert = signed_cert;
    sent_cert.cert = (gnutls_datum_t){der, (unsigned)len};
}

static void take_step(gnutls_session_t session, uint8_t step) {
    static char buffer[32 * 1024];
    unsigned number = step >> 3;
    switch (step & 7) {
    case 0: (void)gnutls_record_send(session, buffer, (size_t)number * number * 16); break;
    case 1: (void)gnutls_record_recv(session, buffer, sizeof buffer); break;
    case 2: (void)gnutls_session_key_update(session, number & 1 ? GNUTLS_KU_PEER : 0); break;
    case 3: (void)gnutls_handshake(session); break; // a renegotiation
    case 4: (void)gnutls_alert_send(session, GNUTLS_AL_WARNING, number * 5); break;
    case 5: (void)gnutls_bye(session, GNUTLS_SHUT_WR); break;
    case 6:
        (void)!send(gnutls_transport_get_int(session), "\x17\3\3\0\1\0", number % 7, MSG_NOSIGNAL);
        break;
    default: run_server();
    }
}

static void visit(int fd, bool is_tls13, int mode, bytes_t input) {
    CLEANUP(arena_done) arena_t arena = {0};
    gnutls_session_t session;
    choose_certificate(&arena, mode, input);
    if (gnutls_init(&session, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) ||
        gnutls_priority_set_direct(session, is_tls13 ? "NORMAL" : "NORMAL:-VERS-TLS1.3", NULL))
        abort();
    gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, credentials);
    gnutls_transport_set_int(session, fd);
    int code = GNUTLS_E_AGAIN;
    for (int i = 0; i < TURNS_MAX && code == GNUTLS_E_AGAIN; i++) {
        code = gnutls_handshake(session);
        run_server();
    }
    assert(mode != STEPS || !code);
    for (size_t i = 0; mode == STEPS && i < input.len && i < STEPS_MAX; i++)
        take_step(session, input.at[i]);
    gnutls_deinit(session);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    if (!len) return 0;
    const bytes_t input = {data + 1, len - 1};
    int mode = data[0] >> 1 & 3, fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    if (fd < 0 || connect(fd, (struct sockaddr *)&address, address_len)) abort();
    users = 0;
    run_server();
    if (mode == RECORDS)
        (void)!send(fd, input.at, input.len, MSG_NOSIGNAL);
    else
        visit(fd, data[0] & 1, mode, input);
    for (int i = 0; i < TURNS_MAX; i++) run_server();
    close(fd);
    for (int i = 0; i < TURNS_MAX; i++) run_server();
    assert(!open_links);
    assert(mode == CHANGES ? users || input.len : !users);
    return 0;
}

// ---- keys ---------------------------------------------------------------------------------------
static void make_client(const pki_ca_t *ca) {
    const pki_subject_t anna = {.common_name = "anna",
                                .organizations = (const char *[]){"a,b", NULL}};
    CLEANUP(pki_pair_done) pki_pair_t pair = {0};
    if (pki_issue(ca, &anna, &pair, NULL)) abort();
    const gnutls_datum_t cert = {(uint8_t *)pair.cert, (unsigned)strlen(pair.cert)};
    const gnutls_datum_t key = {(uint8_t *)pair.key, (unsigned)strlen(pair.key)};
    if (gnutls_pcert_import_x509_raw(&signed_cert, &cert, GNUTLS_X509_FMT_PEM, 0) ||
        gnutls_privkey_init(&client_key) ||
        gnutls_privkey_import_x509_raw(client_key, &key, GNUTLS_X509_FMT_PEM, NULL, 0) ||
        gnutls_certificate_allocate_credentials(&credentials))
        abort();
    gnutls_certificate_set_retrieve_function2(credentials, on_certificate_request);
}

// The socket gets an abstract name from the kernel.
static void make_server(const pki_ca_t *ca) {
    CLEANUP(pki_pair_done) pki_pair_t pair = {0};
    CLEANUP(close_fdp) int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    if (listener < 0 || bind(listener, (struct sockaddr *)&address, sizeof address.sun_family) ||
        listen(listener, 1) || getsockname(listener, (struct sockaddr *)&address, &address_len) ||
        pki_issue(ca, &(pki_subject_t){.common_name = "api", .is_server = true}, &pair, NULL))
        abort();
    const tls_options_t options = {
        .cert = pair.cert, .key = pair.key, .client_ca = pki_ca_cert(ca), .listener = &listener};
    if (tls_new(&options, on_open, NULL, &server, NULL)) abort();
}

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    char folder[] = "/tmp/troupe-fuzz-XXXXXX";
    pki_ca_t *ca = NULL;
    why_t why;
    if (!mkdtemp(folder) || pki_open_or_create(folder, &ca, &why) ||
        tree_remove(folder, TREE_MOUNTS_STAY, &why))
        abort();
    make_client(ca);
    make_server(ca);
    pki_close(&ca);
    return 0;
}
