// Keys of a wrong type or size are refused at each entrance. The large keys are only numbers of
// that size: nothing may compute with them.
#include "runtime/crypto/der.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/pkcs10.h"
#include "runtime/crypto/pki_inner.h"
#include "runtime/crypto/server_pair.h"
#include "runtime/format/base64.h"
#include "runtime/net/tls.h"
#include "runtime/net/tls_client.h"
#include "support/leaks.h"
#include <fcntl.h>
#include <unistd.h>

#define TOO_LARGE "the RSA key has 8200 bits; the limit is 8192"
#define RSA       "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01"
#define RSA_SHA2  "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x0b"
#define DSA       "\x06\x07\x2a\x86\x48\xce\x38\x04\x01"
enum { BIT_STRING = 0x03, UTC_TIME = 0x17, SET = 0x31, TAG_0 = 0xa0, HANDSHAKE_TURNS = 8 };

static arena_t arena;
static why_t why;

static void tear_down(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(foreign_keys, .fini = tear_down);

// ---- DER ----------------------------------------------------------------------------------------
#define RAW(literal)  ((bytes_t){(const uint8_t *)(literal), sizeof(literal) - 1})
#define DER(tag, ...) element(tag, (const bytes_t[]){__VA_ARGS__, {0}})
#define SEQUENCE(...) DER(DER_SEQUENCE, __VA_ARGS__)

static bytes_t element(uint8_t tag, const bytes_t *parts) {
    text_t out = {.arena = &arena};
    size_t len = 0;
    for (const bytes_t *part = parts; part->at; part++) len += part->len;
    text_addc(&out, (char)tag);
    if (len >= 0x80) text_addc(&out, (char)(len > 0xff ? 0x82 : 0x81));
    if (len > 0xff) text_addc(&out, (char)(len >> 8));
    text_addc(&out, (char)len);
    for (; parts->at; parts++) text_addn(&out, parts->at, parts->len);
    return (bytes_t){(const uint8_t *)out.at, out.len};
}

static bytes_t repeated(bytes_t part, size_t count) {
    text_t out = {.arena = &arena};
    while (count--) text_addn(&out, part.at, part.len);
    return (bytes_t){(const uint8_t *)text_str(&out), out.len};
}

static bytes_t number(size_t bits) {
    return DER(DER_INTEGER, RAW("\0"), repeated(RAW("\xff"), bits / 8));
}

static bytes_t rsa_key(size_t bits, size_t exponent_bits) {
    return SEQUENCE(SEQUENCE(RAW(RSA "\x05\0")),
                    DER(BIT_STRING, RAW("\0"), SEQUENCE(number(bits), number(exponent_bits))));
}

static bytes_t dsa_algorithm(void) {
    return SEQUENCE(RAW(DSA), SEQUENCE(number(2048), number(256), number(8)));
}

static bytes_t name(size_t parts) {
    return SEQUENCE(repeated(DER(SET, SEQUENCE(RAW("\x06\x03\x55\x04\x0b\x0c\x01x"))), parts));
}

static const char *pem_of(const char *label, bytes_t der) {
    return arena_printf(&arena, "-----BEGIN %s-----\n%s\n-----END %s-----\n", label,
                        base64_encode(&arena, der.at, der.len), label);
}

static bytes_t with_signature(bytes_t body) {
    return SEQUENCE(body, SEQUENCE(RAW(RSA_SHA2 "\x05\0")), DER(BIT_STRING, RAW("\0x")));
}

static const char *cert_with(bytes_t key, size_t name_parts) {
    bytes_t dates =
        SEQUENCE(DER(UTC_TIME, RAW("200101000000Z")), DER(UTC_TIME, RAW("490101000000Z")));
    return pem_of("CERTIFICATE",
                  with_signature(SEQUENCE(number(8), SEQUENCE(RAW(RSA_SHA2 "\x05\0")), name(1),
                                          dates, name(name_parts), key)));
}

static const char *large_cert(void) { return cert_with(rsa_key(8200, 16), 1); }

#define EXPECT_WHY(part) cr_expect(strstr(why.text, part), "%s", why.text)

Test(foreign_keys, bytes_that_are_no_der_count_as_elements)
{
    cr_expect_eq(der_count_elements(SEQUENCE(DER(DER_OCTET_STRING, number(8), number(8)))), 4);
    cr_expect_eq(der_count_elements(RAW("\x30\x80\x05\0\x05\0\0\0")), 4);
    cr_expect_eq(der_count_elements(RAW("\x30\x83\xff")), 1);
    bytes_t nested = number(8);
    for (int i = 0; i < 100; i++) nested = SEQUENCE(nested);
    cr_expect_geq(der_count_elements(nested), 101);
}

// ---- stored objects -----------------------------------------------------------------------------
static err_t read_chain(const char *pem) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    return foreign_chain_read(bytes_of_str(pem), &certs, &why);
}

Test(foreign_keys, a_chain_is_accepted_up_to_each_limit)
{
    const char *good = cert_with(rsa_key(8192, 64), 1);
    cr_expect_eq(read_chain((const char *)repeated(bytes_of_str(good), 16).at), ERR_OK);
    const struct {
        const char *pem, *why;
    } cases[] = {
        {arena_printf(&arena, "%s%s", good, large_cert()), "certificate 2: " TOO_LARGE},
        {cert_with(rsa_key(2048, 72), 1), "exponent has 72 bits"},
        {cert_with(SEQUENCE(dsa_algorithm(), DER(BIT_STRING, RAW("\0"), number(2048))), 1), "type"},
        {cert_with(rsa_key(2048, 16), 1024), "too many names"},
        {(const char *)repeated(bytes_of_str(cert_with(rsa_key(2048, 16), 600)), 2).at, "too many"},
        {(const char *)repeated(bytes_of_str(good), 17).at, "more than 16 certificates"},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        cr_expect_eq(read_chain(cases[i].pem), ERR_INVALID, "%s", cases[i].why);
        EXPECT_WHY(cases[i].why);
    }
}

Test(foreign_keys, a_request_is_refused_before_its_signature_is_checked)
{
    const char *pem = pem_of("CERTIFICATE REQUEST",
                             with_signature(SEQUENCE(RAW("\x02\x01\0"), name(1), rsa_key(8200, 16),
                                                     DER(TAG_0, RAW("")))));
    pkcs10_t request;
    cr_expect_eq(pkcs10_parse(&arena, pem, strlen(pem), &request, &why), ERR_INVALID);
    EXPECT_WHY(TOO_LARGE);
}

static err_t read_secret(const char *cert, const char *key) {
    Core__Secret__DataEntry entries[] = {
        {.key = "tls.crt", .value = {strlen(cert), (uint8_t *)cert}},
        {.key = "tls.key", .value = {strlen(key), (uint8_t *)key}}};
    Core__Secret secret = {.type = "kubernetes.io/tls",
                           .n_data = 2,
                           .data = (Core__Secret__DataEntry *[]){entries, entries + 1}};
    text_t pem = {.arena = &arena};
    return server_pair_from_secret(&secret, &pem, &why);
}

Test(foreign_keys, both_parts_of_a_secret_are_checked)
{
    const char *cert = cert_with(rsa_key(2048, 16), 1);
    const bytes_t version = RAW("\x02\x01\0");
    const bytes_t rsa = SEQUENCE(version, number(2048), number(16), repeated(number(8208), 6));
    const bytes_t dsa = SEQUENCE(version, dsa_algorithm(), DER(DER_OCTET_STRING, number(256)));
    cr_expect_eq(read_secret(large_cert(), ""), ERR_INVALID);
    EXPECT_WHY("tls.crt: certificate 1: " TOO_LARGE);
    cr_expect_eq(read_secret(cert, pem_of("RSA PRIVATE KEY", rsa)), ERR_INVALID);
    EXPECT_WHY("tls.key: the key has more than 8192 bits");
    const bytes_t wrapped = SEQUENCE(version, SEQUENCE(RAW(RSA)), DER(DER_OCTET_STRING, rsa));
    cr_expect_eq(read_secret(cert, pem_of("PRIVATE KEY", wrapped)), ERR_INVALID);
    EXPECT_WHY("tls.key: the key has more than 8192 bits");
    const bytes_t slow = SEQUENCE(version, number(2048), number(16), number(2040), number(2032),
                                  RAW("\x02\x01\x65"), repeated(number(8), 3));
    cr_expect_eq(read_secret(cert, pem_of("RSA PRIVATE KEY", slow)), ERR_INVALID);
    EXPECT_WHY("tls.key: the RSA key's numbers are too large");
    cr_expect_eq(read_secret(cert, pem_of("RSA PRIVATE KEY", dsa)), ERR_INVALID);
    EXPECT_WHY("tls.key: the key's type");
}

Test(foreign_keys, usual_private_keys_are_read_in_both_forms)
{
    const gnutls_pk_algorithm_t types[] = {GNUTLS_PK_RSA, GNUTLS_PK_ECDSA, GNUTLS_PK_EDDSA_ED25519};
    for (size_t i = 0; i < 2 * LENGTH_OF(types) - 1; i++) { // EdDSA has only PKCS #8
        gnutls_x509_privkey_t made, read;
        gnutls_datum_t pem;
        cr_assert(!gnutls_x509_privkey_init(&made) && !gnutls_x509_privkey_init(&read));
        cr_assert_eq(gnutls_x509_privkey_generate(made, types[i / 2], i < 2 ? 2048 : 256, 0), 0);
        cr_assert_eq(i % 2 ? gnutls_x509_privkey_export2(made, GNUTLS_X509_FMT_PEM, &pem)
                           : gnutls_x509_privkey_export2_pkcs8(made, GNUTLS_X509_FMT_PEM, NULL,
                                                               GNUTLS_PKCS_PLAIN, &pem),
                     0);
        cr_expect_eq(foreign_private_key_read((bytes_t){pem.data, pem.size}, read, &why), ERR_OK,
                     "%zu: %s", i, why.text);
        gnutls_free(pem.data);
        gnutls_x509_privkey_deinit(made);
        gnutls_x509_privkey_deinit(read);
    }
}

Test(foreign_keys, a_bundle_loses_only_its_refused_authorities)
{
    const char *mixed = arena_printf(&arena, "%s%s", cert_with(rsa_key(2048, 16), 1), large_cert());
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    cr_expect_eq(foreign_bundle_read(bytes_of_str(mixed), &certs, &why), ERR_OK);
    cr_expect_eq(certs.len, 1);
    tls_client_t *client = NULL;
    cr_expect_eq(tls_client_new(&(tls_trust_t){"x", bytes_of_str(large_cert())}, &client, &why),
                 ERR_MALFORMED);
    EXPECT_WHY(TOO_LARGE);
}

// ---- handshakes ---------------------------------------------------------------------------------
// The other side of a handshake, which sends its own certificate and then `more`.
typedef struct {
    gnutls_session_t session;
    gnutls_certificate_credentials_t credentials;
    int fd;
} tls_peer_t;

static tls_peer_t peer_new(unsigned side, const char *version, const char *more, int fd) {
    CLEANUP(pki_pair_done) pki_pair_t pair = {0};
    cr_assert_geq(pki_make_self_signed("peer", &pair), 0);
    const gnutls_datum_t own = {(uint8_t *)pair.cert, strlen(pair.cert)};
    const gnutls_datum_t other = {(uint8_t *)more, strlen(more)};
    const gnutls_datum_t secret = {(uint8_t *)pair.key, strlen(pair.key)};
    gnutls_pcert_st chain[2];
    gnutls_privkey_t key;
    tls_peer_t peer = {.fd = fd};
    cr_assert(!gnutls_pcert_import_x509_raw(chain, &own, GNUTLS_X509_FMT_PEM, 0) &&
              !gnutls_pcert_import_x509_raw(chain + 1, &other, GNUTLS_X509_FMT_PEM, 0) &&
              !gnutls_privkey_init(&key) &&
              !gnutls_privkey_import_x509_raw(key, &secret, GNUTLS_X509_FMT_PEM, NULL, 0));
    cr_assert(!gnutls_certificate_allocate_credentials(&peer.credentials) &&
              gnutls_certificate_set_key(peer.credentials, NULL, 0, chain, 2, key) >= 0 &&
              !gnutls_init(&peer.session,
                           side | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL | GNUTLS_FORCE_CLIENT_CERT) &&
              !gnutls_priority_set_direct(peer.session, version, NULL) &&
              !gnutls_credentials_set(peer.session, GNUTLS_CRD_CERTIFICATE, peer.credentials));
    gnutls_transport_set_int(peer.session, fd);
    return peer;
}

static void peer_done(tls_peer_t *peer) {
    gnutls_deinit(peer->session);
    gnutls_certificate_free_credentials(peer->credentials);
    close_fdp(&peer->fd);
}

static const char *const versions[] = {"NORMAL:-VERS-ALL:+VERS-TLS1.2",
                                       "NORMAL:-VERS-ALL:+VERS-TLS1.3"};

static err_t connect_to_peer(const char *version, const char *more) {
    int ends[2];
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends), 0);
    CLEANUP(peer_done) tls_peer_t peer = peer_new(GNUTLS_SERVER, version, more, ends[0]);
    CLEANUP(close_fdp) int fd = ends[1];
    CLEANUP(tls_client_destroy) tls_client_t *client = NULL;
    cr_assert_eq(tls_client_new(NULL, &client, &why), ERR_OK);
    for (int i = 0; i < HANDSHAKE_TURNS; i++) {
        uint8_t in[16 * 1024];
        text_t plain = {.arena = &arena}, out = {.arena = &arena};
        ssize_t got = read(fd, in, sizeof in);
        err_t err = tls_client_run(client, (bytes_t){in, got > 0 ? got : 0}, &plain, &out, &why);
        if (err) return err;
        cr_assert_eq(write(fd, text_str(&out), out.len), (ssize_t)out.len);
        if (!gnutls_handshake(peer.session)) return ERR_OK;
    }
    return ERR_UNAVAILABLE;
}

Test(foreign_keys, a_client_checks_the_whole_chain_of_a_server)
{
    for (size_t i = 0; i < LENGTH_OF(versions); i++) {
        cr_expect_eq(connect_to_peer(versions[i], cert_with(rsa_key(8192, 16), 1)), ERR_OK);
        cr_expect_eq(connect_to_peer(versions[i], large_cert()), ERR_IO);
        EXPECT_WHY("certificate 2: " TOO_LARGE);
    }
}

static void on_open(void *is_open, tls_link_t *link) { *(bool *)is_open = true; }

static bool is_accepted(const char *version, const char *more) {
    CLEANUP(pki_pair_done) pki_pair_t pair = {0};
    cr_assert_geq(pki_make_self_signed("server", &pair), 0);
    const tls_options_t options = {
        .address = "127.0.0.1", .cert = pair.cert, .key = pair.key, .client_ca = pair.cert};
    CLEANUP(tls_destroy) tls_t *server = NULL;
    bool is_open = false;
    cr_assert_eq(tls_new(&options, on_open, &is_open, &server, &why), ERR_OK, "%s", why.text);
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(options.address), tls_port(server), &at);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    cr_assert(!connect(fd, (struct sockaddr *)&at, len) && !fcntl(fd, F_SETFL, O_NONBLOCK));
    CLEANUP(peer_done) tls_peer_t peer = peer_new(GNUTLS_CLIENT, version, more, fd);
    // With TLS 1.3 a refusal comes after the client's handshake has ended.
    char byte;
    ssize_t code;
    bool has_shaken = false;
    do {
        code = has_shaken ? gnutls_record_recv(peer.session, &byte, 1)
                          : gnutls_handshake(peer.session);
        has_shaken |= !code;
        tls_receive(server, 0);
        tls_send(server);
    } while (!is_open && !gnutls_error_is_fatal((int)code));
    return is_open;
}

Test(foreign_keys, a_server_checks_the_whole_chain_of_a_client)
{
    for (size_t i = 0; i < LENGTH_OF(versions); i++) {
        cr_expect(is_accepted(versions[i], cert_with(rsa_key(8192, 16), 1)), "%s", versions[i]);
        cr_expect_not(is_accepted(versions[i], large_cert()), "%s", versions[i]);
    }
}

Test(foreign_keys, numbers_are_measured_before_they_are_imported)
{
    gnutls_pubkey_t key;
    const bytes_t large = repeated(RAW("\x7f"), 34);
    cr_assert_eq(gnutls_pubkey_init(&key), 0);
    cr_expect_eq(foreign_numbers_read(GNUTLS_ECC_CURVE_SECP256R1, RAW("\1"), large, key, &why),
                 ERR_INVALID);
    cr_expect_str_eq(why.text, "a number of the key has more than 32 bytes");
    gnutls_pubkey_deinit(key);
}
