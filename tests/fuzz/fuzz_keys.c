// Any bytes as a certificate, a request for one, a private key, a name in a subject, and PEM text.
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/pkcs10.h"
#include "runtime/crypto/subject_name.h"
#include "runtime/format/base64.h"

static bytes_t pem_of(arena_t *arena, const char *label, bytes_t der) {
    return bytes_of_str(arena_printf(arena, "-----BEGIN %s-----\n%s\n-----END %s-----\n", label,
                                     base64_encode(arena, der.at, der.len), label));
}

static void read_certificates(bytes_t pem) {
    CLEANUP(foreign_certs_done) foreign_certs_t chain = {0}, bundle = {0};
    err_t of_chain = foreign_chain_read(pem, &chain, NULL);
    err_t of_bundle = foreign_bundle_read(pem, &bundle, NULL);
    assert(of_chain || (!of_bundle && bundle.len == chain.len && chain.len <= FOREIGN_CHAIN_MAX));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    CLEANUP(arena_done) arena_t arena = {0};
    const bytes_t input = {data, len}, request = pem_of(&arena, "CERTIFICATE REQUEST", input);
    gnutls_x509_privkey_t key;
    pkcs10_t parsed;
    why_t why;
    read_certificates(input);
    read_certificates(pem_of(&arena, "CERTIFICATE", input));
    if (!pkcs10_parse(&arena, request.at, request.len, &parsed, &why)) assert(parsed.common_name);
    if (gnutls_x509_privkey_init(&key)) abort();
    (void)!foreign_private_key_read(pem_of(&arena, "PRIVATE KEY", input), key, &why);
    gnutls_x509_privkey_deinit(key);
    if (len < SUBJECT_NAME_MAX_BYTES)
        (void)subject_name_unescape(&arena, arena_strndup(&arena, (const char *)data, len),
                                    strnlen((const char *)data, len));
    return 0;
}
