#include "tests/support/tls_visitor.h"
#include <arpa/inet.h>
#include <criterion/criterion.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <unistd.h>

tls_options_t tls_visitor_server(const pki_ca_t *ca, const char *name, pki_pair_t *ret_pair) {
    const pki_subject_t subject = {.common_name = name, .is_server = true};
    why_t why;
    cr_assert_eq(pki_issue(ca, &subject, ret_pair, &why), ERR_OK, "%s", why.text);
    return (tls_options_t){.address = "127.0.0.1",
                           .cert = ret_pair->cert,
                           .key = ret_pair->key,
                           .client_ca = pki_ca_cert(ca)};
}

static gnutls_datum_t datum_of(const char *text) {
    return (gnutls_datum_t){(unsigned char *)text, (unsigned)strlen(text)};
}

static void make_session(tls_visitor_t *v) {
    gnutls_certificate_allocate_credentials(&v->credentials);
    if (v->pair) {
        gnutls_datum_t cert = datum_of(v->pair->cert), key = datum_of(v->pair->key);
        int code =
            gnutls_certificate_set_x509_key_mem(v->credentials, &cert, &key, GNUTLS_X509_FMT_PEM);
        cr_assert(code >= 0, "%s", gnutls_strerror(code));
    }
    // The certificate is shown even if the server does not name its CA.
    gnutls_init(&v->session,
                GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL | GNUTLS_FORCE_CLIENT_CERT);
    gnutls_set_default_priority(v->session);
    gnutls_credentials_set(v->session, GNUTLS_CRD_CERTIFICATE, v->credentials);
    gnutls_datum_t protocol = datum_of(or_empty(v->protocol));
    if (v->protocol) gnutls_alpn_set_protocols(v->session, &protocol, 1, 0);
    gnutls_transport_set_int(v->session, v->fd);
}

void tls_visitor_open(tls_visitor_t *v) {
    struct sockaddr_in at = {.sin_family = AF_INET,
                             .sin_port = htons(v->port),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int yes = 1, code;
    v->fd = socket(AF_INET, SOCK_STREAM, 0);
    cr_assert_eq(connect(v->fd, (struct sockaddr *)&at, sizeof at), 0);
    cr_assert_eq(fcntl(v->fd, F_SETFL, O_NONBLOCK), 0);
    setsockopt(v->fd, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    make_session(v);
    do {
        v->run_server(v->arg);
        code = gnutls_handshake(v->session);
    } while (code < 0 && !gnutls_error_is_fatal(code));
    cr_assert_eq(code, 0, "%s", gnutls_strerror(code));
}

void tls_visitor_close(tls_visitor_t *v) {
    gnutls_deinit(v->session);
    gnutls_certificate_free_credentials(v->credentials);
    close(v->fd);
}

void tls_visitor_send(tls_visitor_t *v, bytes_t bytes) {
    for (size_t at = 0; at < bytes.len;) {
        ssize_t sent = gnutls_record_send(v->session, bytes.at + at, bytes.len - at);
        if (sent > 0)
            at += (size_t)sent;
        else if (gnutls_error_is_fatal((int)sent))
            return;
        else
            v->run_server(v->arg);
    }
}

void tls_visitor_read(tls_visitor_t *v, text_t *out) {
    char part[16 * 1024];
    ssize_t got;
    v->run_server(v->arg);
    while ((got = gnutls_record_recv(v->session, part, sizeof part)) > 0)
        text_addn(out, part, (size_t)got);
    if (got == 0 || gnutls_error_is_fatal((int)got)) v->has_ended = true;
}
