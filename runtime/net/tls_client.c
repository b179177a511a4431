#include "runtime/net/tls_client.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/system_cas.h"
#include "runtime/format/ip.h"
#include <errno.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>

struct tls_client {
    gnutls_session_t session;
    gnutls_certificate_credentials_t credentials;
    char *host;     // NULL: the certificate is not checked
    bool is_open;   // the handshake is done
    text_t waiting; // plain, until then
    bytes_t in;     // during tls_client_run
    text_t *out;
    why_t refusal;     // of the server's chain; empty: none
    unsigned problems; // that the check of that chain has found
    const char *flaw;  // of a certificate with a trusted chain; nullptr: none
};

// With these key exchanges the server would choose the size of the numbers.
#define WITHOUT_DIFFIE_HELLMAN "-DHE-RSA:-DHE-DSS:-GROUP-DH-ALL"

static ssize_t on_push(gnutls_transport_ptr_t arg, const void *at, size_t len) {
    tls_client_t *c = arg;
    text_addn(c->out, at, len);
    return (ssize_t)len;
}

static ssize_t on_pull(gnutls_transport_ptr_t arg, void *at, size_t max) {
    tls_client_t *c = arg;
    size_t len = c->in.len < max ? c->in.len : max;
    if (!len) {
        gnutls_transport_set_errno(c->session, EAGAIN);
        return -1;
    }
    memcpy(at, c->in.at, len);
    c->in = (bytes_t){c->in.at + len, c->in.len - len};
    return (ssize_t)len;
}

static err_t add_authorities(const tls_client_t *c, bytes_t pem, why_t *why) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    err_t err = pem.len ? foreign_bundle_read(pem, &certs, why) : ERR_OK;
    if (err) return err == ERR_NOT_FOUND ? why_set(why, err, "there is none in the bundle") : err;
    int code = pem.len ? gnutls_certificate_set_x509_trust(c->credentials, certs.at, (int)certs.len)
                       : gnutls_certificate_set_x509_trust_file(c->credentials,
                                                                or_empty(system_cas_file()),
                                                                GNUTLS_X509_FMT_PEM);
    return code < 0 ? why_set(why, ERR_MALFORMED, "%s", gnutls_strerror(code)) : ERR_OK;
}

// GnuTLS looks for a trusted CA that is no root only at the end of the server's chain. Go accepts
// one at any place, and `troupe join` trusts only the cluster's CA, which may have issuers.
static bool is_start_of_chain_trusted(const tls_client_t *c) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    gnutls_typed_vdata_st host = {.type = GNUTLS_DT_DNS_HOSTNAME, .data = (unsigned char *)c->host};
    const unsigned flags = gnutls_certificate_get_verify_flags(c->credentials) |
                           GNUTLS_PROFILE_TO_VFLAGS(GNUTLS_PROFILE_LOW);
    gnutls_x509_trust_list_t trusted;
    unsigned count = 0, problems = 0;
    const gnutls_datum_t *sent = gnutls_certificate_get_peers(c->session, &count);
    gnutls_certificate_get_trust_list(c->credentials, &trusted);
    for (unsigned len = 1; sent && len < count; len++) {
        gnutls_x509_crt_t cert;
        if (gnutls_x509_crt_init(&cert) < 0) return false;
        vec_push(&certs, cert);
        if (gnutls_x509_crt_import(cert, &sent[len - 1], GNUTLS_X509_FMT_DER) < 0 ||
            gnutls_x509_trust_list_verify_crt2(trusted, certs.at, len, &host, 1, flags, &problems,
                                               NULL) < 0)
            return false;
        if (!problems) return true;
    }
    return false;
}

// Returns why Go refuses a certificate that GnuTLS accepts, in Go's words; nullptr: it does not.
static const char *flaw_of(gnutls_x509_crt_t cert) {
    char text[256];
    int type = 0;
    if (!gnutls_x509_crt_check_key_purpose(cert, GNUTLS_KP_TLS_WWW_SERVER, 0))
        return "certificate specifies an incompatible key usage";
    for (unsigned i = 0; type >= 0 || type == GNUTLS_E_SHORT_MEMORY_BUFFER; i++) {
        size_t size = sizeof text;
        type = gnutls_x509_crt_get_subject_alt_name(cert, i, text, &size, NULL);
        if (type == GNUTLS_SAN_DNSNAME || type == GNUTLS_SAN_IPADDRESS) return nullptr;
    }
    return "certificate relies on legacy Common Name field, use SANs instead";
}

static const char *find_flaw(gnutls_session_t session) {
    static const char malformed[] = "malformed certificate";
    unsigned count = 0;
    const gnutls_datum_t *sent = gnutls_certificate_get_peers(session, &count);
    gnutls_x509_crt_t cert;
    if (!sent || !count || gnutls_x509_crt_init(&cert) < 0) return malformed;
    const char *flaw =
        gnutls_x509_crt_import(cert, sent, GNUTLS_X509_FMT_DER) ? malformed : flaw_of(cert);
    gnutls_x509_crt_deinit(cert);
    return flaw;
}

static int verify_server(gnutls_session_t session) {
    tls_client_t *c = gnutls_transport_get_ptr(session);
    if (gnutls_certificate_verify_peers3(session, c->host, &c->problems) < 0)
        return GNUTLS_E_CERTIFICATE_ERROR;
    const bool is_trusted = !c->problems || ((c->problems & GNUTLS_CERT_SIGNER_NOT_FOUND) &&
                                             is_start_of_chain_trusted(c));
    if (is_trusted) c->flaw = find_flaw(session);
    return is_trusted && !c->flaw ? 0 : GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR;
}

void tls_client_set_name(tls_client_t *c, const char *name) {
    CLEANUP(free_charp) char *host = str_printf("%.*s", (int)strcspn(name, ":"), name);
    if (*host && *host != '[' && !ip_parse(host).family)
        (void)gnutls_server_name_set(c->session, GNUTLS_NAME_DNS, host, strlen(host));
}

static err_t set_trust(tls_client_t *c, const tls_trust_t *trust, why_t *why) {
    if (add_authorities(c, trust->authorities, why))
        return why_wrap(why, ERR_MALFORMED, "unable to load root certificates");
    c->host = str_dup(trust->host);
    if (!ip_parse(c->host).family)
        (void)gnutls_server_name_set(c->session, GNUTLS_NAME_DNS, c->host, strlen(c->host));
    gnutls_session_set_verify_function(c->session, verify_server);
    return ERR_OK;
}

err_t tls_client_new(const tls_trust_t *trust, tls_client_t **ret_client, why_t *why) {
    tls_client_t *c = NEW(tls_client_t);
    int err = gnutls_certificate_allocate_credentials(&c->credentials);
    if (!err) err = gnutls_init(&c->session, GNUTLS_CLIENT | GNUTLS_NONBLOCK);
    if (!err) err = gnutls_set_default_priority_append(c->session, WITHOUT_DIFFIE_HELLMAN, NULL, 0);
    if (!err) err = gnutls_credentials_set(c->session, GNUTLS_CRD_CERTIFICATE, c->credentials);
    assert(!err);
    foreign_guard_credentials(c->credentials);
    foreign_guard_session(c->session, &c->refusal);
    gnutls_transport_set_ptr(c->session, c);
    gnutls_transport_set_push_function(c->session, on_push);
    gnutls_transport_set_pull_function(c->session, on_pull);
    if (trust && set_trust(c, trust, why)) {
        tls_client_destroy(&c);
        return ERR_MALFORMED;
    }
    *ret_client = c;
    return ERR_OK;
}

err_t tls_client_set_certificate(tls_client_t *c, const char *cert, const char *key, why_t *why) {
    gnutls_datum_t own = {(unsigned char *)cert, (unsigned)strlen(cert)};
    gnutls_datum_t secret = {(unsigned char *)key, (unsigned)strlen(key)};
    int code =
        gnutls_certificate_set_x509_key_mem(c->credentials, &own, &secret, GNUTLS_X509_FMT_PEM);
    if (code >= 0) return ERR_OK;
    return why_set(why, ERR_MALFORMED, "the client's certificate: %s", gnutls_strerror(code));
}

void tls_client_destroy(tls_client_t **client) {
    tls_client_t *c = *client;
    if (!c) return;
    gnutls_deinit(c->session);
    gnutls_certificate_free_credentials(c->credentials);
    text_done(&c->waiting);
    free(c->host);
    free(c);
    *client = NULL;
}

void tls_client_write(tls_client_t *c, bytes_t plain) {
    text_addn(&c->waiting, plain.at, plain.len);
}

static bool is_waiting(ssize_t code) {
    return code == GNUTLS_E_AGAIN || code == GNUTLS_E_INTERRUPTED;
}

// GnuTLS also returns GNUTLS_E_AGAIN after a few records of one message, while more have arrived.
static ssize_t shake_hands(tls_client_t *c) {
    ssize_t code;
    size_t left;
    do {
        left = c->in.len;
        code = gnutls_handshake(c->session);
    } while (is_waiting(code) && c->in.len < left);
    return code;
}

// Records have a largest size; the transport takes everything.
static ssize_t send_waiting(tls_client_t *c) {
    size_t sent = 0;
    ssize_t put = 0;
    while (sent < c->waiting.len && put >= 0) {
        put = gnutls_record_send(c->session, c->waiting.at + sent, c->waiting.len - sent);
        if (put > 0) sent += (size_t)put;
    }
    text_reset(&c->waiting);
    return put;
}

// gnutls_record_recv ends also where the library has taken in a message of its own, as a session
// ticket, though more has come behind it.
static ssize_t receive_all(tls_client_t *c, text_t *plain) {
    char piece[16 * 1024];
    ssize_t code;
    size_t left;
    do {
        left = c->in.len;
        code = gnutls_record_recv(c->session, piece, sizeof piece);
        if (code > 0) text_addn(plain, piece, (size_t)code);
    } while (code > 0 || (is_waiting(code) && c->in.len < left));
    return code;
}

static err_t refuse_certificate(const tls_client_t *c, why_t *why) {
    if (c->flaw)
        return why_set(why, ERR_IO, "tls: failed to verify certificate: x509: %s", c->flaw);
    gnutls_datum_t text = {0};
    (void)gnutls_certificate_verification_status_print(c->problems, GNUTLS_CRT_X509, &text, 0);
    err_t err = why_set(why, ERR_IO, "tls: failed to verify certificate for %s: %s", c->host,
                        text.data ? (const char *)text.data : "");
    gnutls_free(text.data);
    return err;
}

err_t tls_client_run(tls_client_t *c, bytes_t received, text_t *plain, text_t *out, why_t *why) {
    c->in = received;
    c->out = out;
    ssize_t code = c->is_open ? 0 : shake_hands(c);
    if (is_waiting(code)) return ERR_OK;
    c->is_open = code >= 0;
    if (code >= 0) code = send_waiting(c);
    if (code >= 0) code = receive_all(c, plain);
    if (*c->refusal.text)
        return why_set(why, ERR_IO, "tls: the server's chain is refused: %s", c->refusal.text);
    if (code == GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR) return refuse_certificate(c, why);
    // A server may close without saying so; then the length of its answer tells whether it is
    // whole.
    bool is_well = code >= 0 || is_waiting(code) || code == GNUTLS_E_PREMATURE_TERMINATION;
    return is_well ? ERR_OK : why_set(why, ERR_IO, "tls: %s", gnutls_strerror((int)code));
}
