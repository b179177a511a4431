// A CA with issuers: what a server sends, which clients accept it, and which CAs it trusts.
#include "runtime/base/text.h"
#include "runtime/crypto/ca_chain.h"
#include "runtime/crypto/keyring.h"
#include "runtime/crypto/pki_inner.h"
#include "runtime/net/tls_client.h"
#include "support/leaks.h"
#include <gnutls/abstract.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { HANDSHAKE_TURNS = 10, DAY_S = 24 * 60 * 60 };
typedef struct {
    const char *cert, *key;
} signer_t;

static arena_t arena;
// As k3s has them after a rotation: `cross` is `root`, signed by `first`.
static signer_t first, root, cross, ca;

static gnutls_datum_t datum_of(const char *pem) {
    return (gnutls_datum_t){.data = (uint8_t *)pem, .size = (unsigned)strlen(pem)};
}

static signer_t new_root(const char *name) {
    CLEANUP(pki_pair_done) pki_pair_t pair = {0};
    cr_assert_geq(pki_make_ca(name, &pair), 0);
    return (signer_t){arena_strdup(&arena, pair.cert), arena_strdup(&arena, pair.key)};
}

// `host` NULL: the certificate gets no further name.
static signer_t signed_by(signer_t issuer, signer_t subject, int days, const char *host) {
    const gnutls_datum_t own = datum_of(subject.cert), other = datum_of(issuer.cert),
                         secret = datum_of(issuer.key);
    gnutls_x509_crt_t cert, issuer_cert;
    gnutls_x509_privkey_t key;
    cr_assert(!gnutls_x509_crt_init(&cert) && !gnutls_x509_crt_init(&issuer_cert) &&
              !gnutls_x509_privkey_init(&key) &&
              !gnutls_x509_crt_import(cert, &own, GNUTLS_X509_FMT_PEM) &&
              !gnutls_x509_crt_import(issuer_cert, &other, GNUTLS_X509_FMT_PEM) &&
              !gnutls_x509_privkey_import(key, &secret, GNUTLS_X509_FMT_PEM));
    if (host)
        cr_assert(!gnutls_x509_crt_set_subject_alt_name(cert, GNUTLS_SAN_DNSNAME, host,
                                                        strlen(host), GNUTLS_FSAN_SET));
    cr_assert(!gnutls_x509_crt_set_expiration_time(cert, time(NULL) + (time_t)days * DAY_S) &&
              !pki_set_authority(cert, issuer_cert) &&
              !gnutls_x509_crt_sign2(cert, issuer_cert, key, GNUTLS_DIG_SHA256, 0));
    CLEANUP(free_charp) char *pem = pki_print_cert(cert);
    gnutls_x509_crt_deinit(cert);
    gnutls_x509_crt_deinit(issuer_cert);
    gnutls_x509_privkey_deinit(key);
    return (signer_t){arena_strdup(&arena, pem), subject.key};
}

static const char *join(const char *a, const char *b) { return arena_printf(&arena, "%s%s", a, b); }

static const char *bundle(void) {
    return join(join(ca.cert, root.cert), join(cross.cert, first.cert));
}

static void set_up(void) {
    first = new_root("first");
    root = new_root("root");
    cross = signed_by(first, root, 1, NULL);
    ca = signed_by(root, new_root("ca"), 1, NULL);
}

static void tear_down(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(ca_chain, .init = set_up, .fini = tear_down);

Test(ca_chain, a_server_sends_the_way_to_the_oldest_root)
{
    const signer_t expired = signed_by(first, root, -1, NULL);
    cr_expect_str_eq(ca_chain_to_send(&arena, bundle()), join(ca.cert, cross.cert));
    cr_expect_str_eq(ca_chain_to_send(&arena, join(ca.cert, expired.cert)), ca.cert);
    cr_expect_str_eq(ca_chain_to_send(&arena, join(root.cert, cross.cert)), "");
    cr_expect_str_eq(ca_chain_to_send(&arena, "garbled"), "");
}

Test(ca_chain, the_overlap_of_a_rotation_keeps_the_way_to_the_root)
{
    const signer_t next = new_root("next");
    Keys__Key old = KEYS__KEY__INIT, active = KEYS__KEY__INIT, *keys[] = {&old, &active};
    Keys__Keyring ring = KEYS__KEYRING__INIT;
    ring.keys = keys;
    ring.n_keys = LENGTH_OF(keys);
    old.purpose = active.purpose = KEYS__PURPOSE__CA;
    old.cert = (char *)bundle();
    active.stage = KEYS__STAGE__ACTIVE;
    active.cert = (char *)next.cert;
    active.secret = (char *)next.key;
    active.cross_cert = (char *)signed_by(ca, next, 1, NULL).cert;
    for (old.stage = KEYS__STAGE__FORMER; old.stage <= KEYS__STAGE__RETIRED; old.stage++) {
        CLEANUP(pki_close) pki_ca_t *opened = NULL;
        cr_assert_eq(pki_from_keyring(&ring, &opened, NULL), ERR_OK);
        const char *issuers = old.stage == KEYS__STAGE__FORMER ? join(ca.cert, cross.cert) : "";
        cr_expect_str_eq(pki_ca_chain(opened), join(active.cross_cert, issuers));
    }
}

Test(ca_chain, only_marked_issuers_are_not_trusted_for_clients)
{
    const char *marked = ca_chain_mark_issuers(&arena, bundle()), *next = new_root("next").cert;
    cr_expect_str_eq(ca_chain_to_send(&arena, marked), join(ca.cert, cross.cert));
    cr_expect_str_eq(ca_chain_for_clients(&arena, join(marked, next)), join(ca.cert, next));
    cr_expect_str_eq(ca_chain_for_clients(&arena, bundle()), bundle());
    cr_expect_str_eq(ca_chain_mark_issuers(&arena, ca.cert), ca.cert);
}

Test(ca_chain, a_tied_ca_of_clients_ends_with_that_of_the_cluster)
{
    const char *clients = new_root("clients").cert, *next = new_root("next").cert;
    const char *tied = ca_chain_tie(&arena, clients, bundle());
    cr_expect_not(ca_chain_has_ended(tied, ca.cert));
    cr_expect_not(ca_chain_has_ended(tied, join(next, ca.cert)));
    cr_expect(ca_chain_has_ended(tied, next));
    cr_expect_not(ca_chain_has_ended(clients, next));
}

// The server sends the chain of the bundle behind its own certificate.
static err_t connect_to(signer_t server, const char *trusted) {
    const gnutls_datum_t own = datum_of(server.cert), secret = datum_of(server.key);
    const char *const pems[] = {(const char *)own.data, ca.cert, cross.cert};
    gnutls_certificate_credentials_t credentials;
    gnutls_pcert_st chain[LENGTH_OF(pems)];
    gnutls_session_t session;
    gnutls_privkey_t key;
    int ends[2];
    for (size_t i = 0; i < LENGTH_OF(pems); i++) {
        const gnutls_datum_t pem = datum_of(pems[i]);
        cr_assert(!gnutls_pcert_import_x509_raw(&chain[i], &pem, GNUTLS_X509_FMT_PEM, 0));
    }
    cr_assert(!socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends) &&
              !gnutls_privkey_init(&key) &&
              !gnutls_privkey_import_x509_raw(key, &secret, GNUTLS_X509_FMT_PEM, NULL, 0) &&
              !gnutls_certificate_allocate_credentials(&credentials) &&
              gnutls_certificate_set_key(credentials, NULL, 0, chain, LENGTH_OF(chain), key) >= 0 &&
              !gnutls_init(&session, GNUTLS_SERVER | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) &&
              !gnutls_set_default_priority(session) &&
              !gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, credentials));
    gnutls_transport_set_int(session, ends[0]);
    CLEANUP(tls_client_destroy) tls_client_t *client = NULL;
    why_t why;
    err_t err = tls_client_new(&(tls_trust_t){"api", bytes_of_str(trusted)}, &client, &why);
    for (int turn = 0; !err && gnutls_handshake(session); turn++) {
        uint8_t in[16 * 1024];
        text_t plain = {.arena = &arena}, out = plain;
        const ssize_t got = read(ends[1], in, sizeof in);
        cr_assert_lt(turn, HANDSHAKE_TURNS);
        err = tls_client_run(client, (bytes_t){in, got > 0 ? got : 0}, &plain, &out, &why);
        cr_assert_eq(write(ends[1], text_str(&out), out.len), (ssize_t)out.len);
    }
    gnutls_deinit(session);
    gnutls_certificate_free_credentials(credentials);
    close(ends[0]);
    close(ends[1]);
    return err;
}

Test(ca_chain, a_client_may_trust_any_ca_of_the_chain)
{
    const signer_t server = new_root("server"), good = signed_by(ca, server, 1, "api");
    cr_expect_eq(connect_to(good, ca.cert), ERR_OK);
    cr_expect_eq(connect_to(good, root.cert), ERR_OK);
    cr_expect_eq(connect_to(good, first.cert), ERR_OK);
    cr_expect_eq(connect_to(good, ca_chain_mark_issuers(&arena, bundle())), ERR_OK);
    cr_expect_eq(connect_to(good, new_root("ca").cert), ERR_IO);
    cr_expect_eq(connect_to(signed_by(ca, server, 1, "other"), ca.cert), ERR_IO);
    cr_expect_eq(connect_to(signed_by(ca, server, -1, "api"), ca.cert), ERR_IO);
    cr_expect_eq(connect_to(signed_by(new_root("ca"), server, 1, "api"), ca.cert), ERR_IO);
}
