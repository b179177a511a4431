#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/der.h"

enum { COMPRESSED_CERTIFICATE = 25 }; // the handshake message of RFC 8879
static const char *const cert_labels[] = {"CERTIFICATE", "X509 CERTIFICATE", NULL};

static bytes_t bytes_in(const text_t *text) {
    return (bytes_t){(const uint8_t *)text_str(text), text->len};
}

static gnutls_datum_t datum_of(bytes_t bytes) {
    return (gnutls_datum_t){(uint8_t *)bytes.at, (unsigned)bytes.len};
}

// ---- limits -------------------------------------------------------------------------------------
// `elements_left` is shared by all parts of a chain.
static err_t check_size(bytes_t der, size_t *elements_left, why_t *why) {
    if (der.len > FOREIGN_DER_MAX_BYTES)
        return why_set(why, ERR_INVALID, "it has %zu bytes; the limit is %d", der.len,
                       FOREIGN_DER_MAX_BYTES);
    size_t elements = der_count_elements(der);
    if (elements > FOREIGN_ELEMENTS_MAX || elements > *elements_left)
        return why_set(why, ERR_INVALID, "it has too many names, extensions or other elements");
    *elements_left -= elements;
    return ERR_OK;
}

static err_t check_rsa(gnutls_pubkey_t key, why_t *why) {
    gnutls_datum_t modulus = {0}, exponent = {0};
    if (gnutls_pubkey_export_rsa_raw2(key, &modulus, &exponent, GNUTLS_EXPORT_FLAG_NO_LZ) < 0)
        return why_set(why, ERR_INVALID, "the RSA key cannot be read");
    unsigned bits = modulus.size * 8, exponent_bits = exponent.size * 8;
    gnutls_free(modulus.data);
    gnutls_free(exponent.data);
    if (bits > FOREIGN_RSA_BITS_MAX)
        return why_set(why, ERR_INVALID, "the RSA key has %u bits; the limit is %d", bits,
                       FOREIGN_RSA_BITS_MAX);
    if (exponent_bits > FOREIGN_RSA_EXPONENT_BITS_MAX)
        return why_set(why, ERR_INVALID, "the RSA key's exponent has %u bits; the limit is %d",
                       exponent_bits, FOREIGN_RSA_EXPONENT_BITS_MAX);
    return ERR_OK;
}

static err_t refuse_type(why_t *why) {
    return why_set(why, ERR_INVALID, "the key's type is not RSA, ECDSA or EdDSA");
}

// GnuTLS has only named curves, which all are small.
err_t foreign_key_check(gnutls_pubkey_t key, why_t *why) {
    switch (gnutls_pubkey_get_pk_algorithm(key, NULL)) {
    case GNUTLS_PK_RSA:
    case GNUTLS_PK_RSA_PSS: return check_rsa(key, why);
    case GNUTLS_PK_ECDSA:
    case GNUTLS_PK_EDDSA_ED25519:
    case GNUTLS_PK_EDDSA_ED448: return ERR_OK;
    default: return refuse_type(why);
    }
}

err_t foreign_numbers_read(gnutls_ecc_curve_t curve, bytes_t first, bytes_t second,
                           gnutls_pubkey_t key, why_t *why) {
    const gnutls_datum_t a = datum_of(first), b = datum_of(second);
    size_t max = curve ? (size_t)gnutls_ecc_curve_get_size(curve) : FOREIGN_RSA_BITS_MAX / 8;
    if (first.len > max + 1 || second.len > max + 1) // a zero may stand before a number
        return why_set(why, ERR_INVALID, "a number of the key has more than %zu bytes", max);
    int code = curve ? gnutls_pubkey_import_ecc_raw(key, curve, &a, &b)
                     : gnutls_pubkey_import_rsa_raw(key, &a, &b);
    return code < 0 ? refuse_type(why) : foreign_key_check(key, why);
}

// Checks the key of the certificate, or else that of the request.
static err_t check_key_in(gnutls_x509_crt_t cert, gnutls_x509_crq_t request, why_t *why) {
    gnutls_pubkey_t key;
    if (gnutls_pubkey_init(&key) < 0) return why_set(why, ERR_INVALID, "out of memory");
    int code = cert ? gnutls_pubkey_import_x509(key, cert, 0)
                    : gnutls_pubkey_import_x509_crq(key, request, 0);
    err_t err = code < 0 ? refuse_type(why) : foreign_key_check(key, why);
    gnutls_pubkey_deinit(key);
    return err;
}

// ---- certificates -------------------------------------------------------------------------------
void foreign_certs_done(foreign_certs_t *certs) {
    for (size_t i = 0; i < certs->len; i++) gnutls_x509_crt_deinit(certs->at[i]);
    vec_done(certs);
}

static err_t refuse_missing(why_t *why) {
    return why_set(why, ERR_NOT_FOUND, "there is no readable certificate");
}

static err_t add_parsed(bytes_t der, size_t *elements_left, foreign_certs_t *certs, why_t *why) {
    const gnutls_datum_t data = datum_of(der);
    gnutls_x509_crt_t cert;
    err_t err = check_size(der, elements_left, why);
    if (err) return err;
    if (gnutls_x509_crt_init(&cert) < 0) return why_set(why, ERR_INVALID, "out of memory");
    vec_push(certs, cert);
    return gnutls_x509_crt_import(cert, &data, GNUTLS_X509_FMT_DER) < 0 ? refuse_missing(why)
                                                                        : ERR_OK;
}

static err_t add_to_chain(bytes_t der, size_t *elements_left, foreign_certs_t *certs, why_t *why) {
    size_t number = certs->len + 1;
    if (number > FOREIGN_CHAIN_MAX)
        return why_set(why, ERR_INVALID, "the chain has more than %d certificates",
                       FOREIGN_CHAIN_MAX);
    err_t err = add_parsed(der, elements_left, certs, why);
    assert(err || certs->at);
    if (!err) err = check_key_in(certs->at[number - 1], NULL, why);
    return err ? why_wrap(why, err, "certificate %zu", number) : ERR_OK;
}

err_t foreign_chain_read(bytes_t pem, foreign_certs_t *certs, why_t *why) {
    CLEANUP(text_done) text_t der = TEXT_HEAP;
    size_t elements_left = FOREIGN_ELEMENTS_MAX;
    while (der_from_pem(&pem, cert_labels, &der)) {
        err_t err = add_to_chain(bytes_in(&der), &elements_left, certs, why);
        if (err) return err;
    }
    return certs->len ? ERR_OK : refuse_missing(why);
}

err_t foreign_bundle_read(bytes_t pem, foreign_certs_t *certs, why_t *why) {
    CLEANUP(text_done) text_t der = TEXT_HEAP;
    size_t elements_left = FOREIGN_BUNDLE_ELEMENTS_MAX;
    err_t last_refusal = refuse_missing(why);
    while (der_from_pem(&pem, cert_labels, &der)) {
        err_t err = add_parsed(bytes_in(&der), &elements_left, certs, why);
        if (err) return err;
        assert(certs->at);
        last_refusal = check_key_in(certs->at[certs->len - 1], NULL, why);
        if (last_refusal) gnutls_x509_crt_deinit(certs->at[--certs->len]);
    }
    return certs->len ? ERR_OK : last_refusal;
}

err_t foreign_cert_parse(bytes_t pem, foreign_certs_t *certs, why_t *why) {
    CLEANUP(text_done) text_t der = TEXT_HEAP;
    size_t elements_left = FOREIGN_ELEMENTS_MAX;
    if (!der_from_pem(&pem, cert_labels, &der)) return refuse_missing(why);
    return add_parsed(bytes_in(&der), &elements_left, certs, why);
}

// ---- requests and private keys ------------------------------------------------------------------
err_t foreign_request_read(bytes_t pem, gnutls_x509_crq_t request, why_t *why) {
    static const char *const labels[] = {"CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST", NULL};
    CLEANUP(text_done) text_t der = TEXT_HEAP;
    size_t elements_left = FOREIGN_ELEMENTS_MAX;
    (void)der_from_pem(&pem, labels, &der);
    const gnutls_datum_t data = datum_of(bytes_in(&der));
    err_t err = check_size(bytes_in(&der), &elements_left, why);
    if (err) return why_wrap(why, err, "the request");
    if (!der.len || gnutls_x509_crq_import(request, &data, GNUTLS_X509_FMT_DER) < 0)
        return why_set(why, ERR_NOT_FOUND, "PEM block type must be CERTIFICATE REQUEST");
    return check_key_in(NULL, request, why);
}

static bool is_known_algorithm(bytes_t identifier) {
    static const char *const oids[] = {"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01", // RSA
                                       "\x2a\x86\x48\x86\xf7\x0d\x01\x01\x0a", // RSA-PSS
                                       "\x2a\x86\x48\xce\x3d\x02\x01",         // ECDSA
                                       "\x2b\x65\x70", "\x2b\x65\x71"};        // Ed25519, Ed448
    der_element_t oid;
    if (!der_next(&identifier, &oid) || oid.tag != DER_OID) return false;
    for (size_t i = 0; i < LENGTH_OF(oids); i++)
        if (bytes_eq(oid.content, bytes_of_str(oids[i]))) return true;
    return false;
}

// Takes the version off a key, which is a sequence that begins with it.
static bool open_private_key(bytes_t der, bytes_t *ret_rest) {
    der_element_t key, version;
    if (!der_next(&der, &key) || key.tag != DER_SEQUENCE) return false;
    *ret_rest = key.content;
    return der_next(ret_rest, &version) && version.tag == DER_INTEGER;
}

// GnuTLS computes while it imports a private key. The version is followed by
//
//     PKCS #8   the algorithm, and an octet string with the key
//     PKCS #1   the numbers of an RSA key
//     SEC 1     an octet string with the number of an ECDSA key
static err_t check_private_outline(bytes_t der, why_t *why) {
    der_element_t part;
    bytes_t rest;
    if (!open_private_key(der, &rest))
        return why_set(why, ERR_NOT_FOUND, "there is no readable key");
    bytes_t numbers = rest;
    if (!der_next(&rest, &part)) return refuse_type(why);
    if (part.tag == DER_SEQUENCE) {
        if (!is_known_algorithm(part.content) || !der_next(&rest, &part)) return refuse_type(why);
        if (!open_private_key(part.content, &numbers)) numbers = part.content; // of EdDSA
    }
    while (numbers.len) {
        if (!der_next(&numbers, &part)) return why_set(why, ERR_INVALID, "the key is not in DER");
        if (part.content.len > FOREIGN_RSA_BITS_MAX / 8 + 1) // a zero may stand before the number
            return why_set(why, ERR_INVALID, "the key has more than %d bits", FOREIGN_RSA_BITS_MAX);
    }
    return ERR_OK;
}

// A signature costs the cube of the primes' size, which is half of that of a real key.
static err_t check_primes(gnutls_x509_privkey_t key, why_t *why) {
    enum { MODULUS, E, D, P, Q, U, E1, E2, NUMBERS, SLACK_BYTES = 16 };
    gnutls_datum_t n[NUMBERS] = {0};
    bool fits = gnutls_x509_privkey_export_rsa_raw2(key, n + MODULUS, n + E, n + D, n + P, n + Q,
                                                    n + U, n + E1, n + E2) >= 0;
    for (size_t i = 0; i < NUMBERS; i++) {
        fits &= n[i].size <= n[MODULUS].size / (i < P ? 1 : 2) + SLACK_BYTES;
        if (n[i].data) gnutls_memset(n[i].data, 0, n[i].size);
        gnutls_free(n[i].data);
    }
    return fits ? ERR_OK
                : why_set(why, ERR_INVALID, "the RSA key's numbers are too large for its modulus");
}

err_t foreign_private_key_read(bytes_t pem, gnutls_x509_privkey_t key, why_t *why) {
    static const char *const labels[] = {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", NULL};
    CLEANUP(text_done) text_t der = TEXT_HEAP;
    size_t elements_left = FOREIGN_ELEMENTS_MAX;
    (void)der_from_pem(&pem, labels, &der);
    const gnutls_datum_t data = datum_of(bytes_in(&der));
    err_t err = check_private_outline(bytes_in(&der), why);
    if (!err) err = check_size(bytes_in(&der), &elements_left, why);
    if (err) return err;
    if (gnutls_x509_privkey_import(key, &data, GNUTLS_X509_FMT_DER) < 0)
        return why_set(why, ERR_NOT_FOUND, "there is no readable key");
    int type = gnutls_x509_privkey_get_pk_algorithm(key);
    if (type == GNUTLS_PK_RSA || type == GNUTLS_PK_RSA_PSS) return check_primes(key, why);
    return type == GNUTLS_PK_DSA ? refuse_type(why) : ERR_OK;
}

// ---- handshakes ---------------------------------------------------------------------------------
// Takes a field of TLS off `rest`: its length in `digits` bytes, and then its content.
static bool take_field(bytes_t *rest, size_t digits, bytes_t *ret) {
    size_t len = 0;
    if (rest->len < digits) return false;
    for (size_t i = 0; i < digits; i++) len = len << 8 | rest->at[i];
    if (len > rest->len - digits) return false;
    *ret = (bytes_t){rest->at + digits, len};
    *rest = (bytes_t){ret->at + len, rest->len - digits - len};
    return true;
}

// TLS 1.3 adds a context before the list, and extensions behind each certificate (RFC 8446, 4.4.2).
static err_t check_message(bytes_t message, bool is_tls13, why_t *why) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    size_t elements_left = FOREIGN_ELEMENTS_MAX;
    bytes_t list = {0}, der, skipped;
    bool is_whole = (!is_tls13 || take_field(&message, 1, &skipped)) &&
                    take_field(&message, 3, &list) && !message.len;
    while (is_whole && list.len) {
        is_whole = take_field(&list, 3, &der) && (!is_tls13 || take_field(&list, 2, &skipped));
        err_t err = is_whole ? add_to_chain(der, &elements_left, &certs, why) : ERR_OK;
        if (err) return err;
    }
    return is_whole ? ERR_OK : why_set(why, ERR_INVALID, "the list of certificates is malformed");
}

static int on_handshake_message(gnutls_session_t session, unsigned type, unsigned when,
                                unsigned is_incoming, const gnutls_datum_t *message) {
    if (is_incoming && type == COMPRESSED_CERTIFICATE) return GNUTLS_E_UNEXPECTED_HANDSHAKE_PACKET;
    if (!is_incoming || type != GNUTLS_HANDSHAKE_CERTIFICATE_PKT) return 0;
    bool is_tls13 = gnutls_protocol_get_version(session) == GNUTLS_TLS1_3;
    err_t err = check_message((bytes_t){message->data, message->size}, is_tls13,
                              gnutls_session_get_ptr(session));
    return err ? GNUTLS_E_CERTIFICATE_ERROR : 0;
}

void foreign_guard_session(gnutls_session_t session, why_t *refusal) {
    gnutls_session_set_ptr(session, refusal);
    gnutls_handshake_set_hook_function(session, GNUTLS_HANDSHAKE_ANY, GNUTLS_HOOK_PRE,
                                       on_handshake_message);
}

void foreign_guard_credentials(gnutls_certificate_credentials_t credentials) {
    gnutls_certificate_set_verify_flags(credentials, GNUTLS_VERIFY_DISABLE_CRL_CHECKS);
}
