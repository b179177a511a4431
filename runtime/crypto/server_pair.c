#include "runtime/crypto/server_pair.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/pki_inner.h"
#include "runtime/format/hex.h"
#include <ctype.h>
#include <gnutls/crypto.h>

enum { RSA_BITS_MIN = 2048, SHA256_BYTES = 32, KEY_ID_BYTES = 20 };

static gnutls_datum_t value_of(const Core__Secret *secret, const char *key) {
    for (size_t i = 0; i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), key))
            return (gnutls_datum_t){secret->data[i]->value.data,
                                    (unsigned)secret->data[i]->value.len};
    return (gnutls_datum_t){0};
}

void server_pair_id(const Core__Secret *secret, char ret_id[static SERVER_PAIR_ID_BYTES]) {
    gnutls_datum_t chain = value_of(secret, "tls.crt");
    text_t input CLEANUP(text_done) = TEXT_HEAP;
    uint8_t hash[SHA256_BYTES] = {0};
    text_addf(&input, "%s/%s\n", or_empty(secret->metadata->namespace_),
              or_empty(secret->metadata->name));
    if (chain.size) text_addn(&input, chain.data, chain.size);
    gnutls_hash_fast(GNUTLS_DIG_SHA256, input.at, input.len, hash);
    hex_print(hash, SERVER_PAIR_ID_BYTES / 2, HEX_LOWER, ret_id);
}

static err_t check_pair(gnutls_x509_crt_t cert, gnutls_x509_privkey_t key, why_t *why) {
    uint8_t of_cert[KEY_ID_BYTES], of_key[KEY_ID_BYTES];
    size_t cert_len = sizeof of_cert, key_len = sizeof of_key;
    unsigned bits = 0;
    if (gnutls_x509_crt_get_key_id(cert, GNUTLS_KEYID_USE_SHA1, of_cert, &cert_len) < 0 ||
        gnutls_x509_privkey_get_key_id(key, GNUTLS_KEYID_USE_SHA1, of_key, &key_len) < 0 ||
        memcmp(of_cert, of_key, sizeof of_key) != 0)
        return why_set(why, ERR_INVALID,
                       "tls.key is not the key of the first certificate in tls.crt");
    if (gnutls_x509_crt_get_pk_algorithm(cert, &bits) == GNUTLS_PK_RSA && bits < RSA_BITS_MIN)
        return why_set(why, ERR_INVALID, "the RSA key has %u bits; use at least %d", bits,
                       RSA_BITS_MIN);
    return ERR_OK;
}

static err_t add_pair(gnutls_x509_crt_t *chain, unsigned len, gnutls_x509_privkey_t key,
                      text_t *pem, why_t *why) {
    for (unsigned i = 0; i < len; i++) {
        char *cert CLEANUP(free_charp) = pki_print_cert(chain[i]);
        if (!cert) return why_set(why, ERR_INVALID, "tls.crt cannot be encoded");
        text_add(pem, cert);
    }
    gnutls_datum_t text;
    if (gnutls_x509_privkey_export2_pkcs8(key, GNUTLS_X509_FMT_PEM, NULL, GNUTLS_PKCS_PLAIN,
                                          &text) < 0)
        return why_set(why, ERR_INVALID, "tls.key cannot be encoded");
    text_addn(pem, text.data, text.size);
    gnutls_free(text.data);
    return ERR_OK;
}

static err_t add_with_key(gnutls_x509_crt_t *chain, unsigned len, gnutls_datum_t text, text_t *pem,
                          why_t *why) {
    gnutls_x509_privkey_t key;
    if (gnutls_x509_privkey_init(&key) < 0) return why_set(why, ERR_IO, "out of memory");
    err_t err = foreign_private_key_read((bytes_t){text.data, text.size}, key, why);
    if (err == ERR_NOT_FOUND)
        err = why_set(why, ERR_INVALID, "tls.key has no unencrypted key in PEM format");
    else
        err = err ? why_wrap(why, err, "tls.key") : check_pair(chain[0], key, why);
    if (!err) err = add_pair(chain, len, key, pem, why);
    gnutls_x509_privkey_deinit(key);
    return err;
}

err_t server_pair_from_secret(const Core__Secret *secret, text_t *pem, why_t *why) {
    gnutls_datum_t certs = value_of(secret, "tls.crt"), key = value_of(secret, "tls.key");
    CLEANUP(foreign_certs_done) foreign_certs_t chain = {0};
    if (!streq(or_empty(secret->type), "kubernetes.io/tls"))
        return why_set(why, ERR_INVALID, "its type is not kubernetes.io/tls");
    if (certs.size + key.size > SERVER_PAIR_MAX_BYTES)
        return why_set(why, ERR_INVALID, "tls.crt and tls.key have more than %d bytes",
                       SERVER_PAIR_MAX_BYTES);
    err_t err = foreign_chain_read((bytes_t){certs.data, certs.size}, &chain, why);
    if (err == ERR_NOT_FOUND)
        return why_set(why, ERR_INVALID, "tls.crt has no certificate in PEM format");
    if (err) return why_wrap(why, err, "tls.crt");
    return add_with_key(chain.at, (unsigned)chain.len, key, pem, why);
}

char *server_pair_bundle(const char *pem) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    text_t out = TEXT_HEAP;
    why_t why;
    if (foreign_bundle_read(bytes_of_str(pem), &certs, &why)) return NULL;
    for (size_t i = 0; i < certs.len; i++) {
        char *cert CLEANUP(free_charp) = pki_print_cert(certs.at[i]);
        if (cert) text_add(&out, cert);
    }
    return out.at;
}

err_t server_pair_self_signed(const char *common_name, text_t *pem, why_t *why) {
    pki_pair_t pair CLEANUP(pki_pair_done) = {0};
    int code = pki_make_self_signed(common_name, &pair);
    if (code < 0) return why_set(why, ERR_IO, "sign a certificate: %s", gnutls_strerror(code));
    text_addf(pem, "%s%s", pair.cert, pair.key);
    return ERR_OK;
}

void server_pair_names(bytes_t pem, text_t *names) {
    enum { NAMES_MAX = 100, NAME_MAX_BYTES = 256 };
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    if (foreign_cert_parse(pem, &certs, NULL)) return;
    for (unsigned i = 0; i < NAMES_MAX; i++) {
        char name[NAME_MAX_BYTES];
        size_t len = sizeof name;
        int type = gnutls_x509_crt_get_subject_alt_name(certs.at[0], i, name, &len, NULL);
        if (type < 0) return;
        if (type != GNUTLS_SAN_DNSNAME) continue;
        for (size_t at = 0; at < len; at++)
            text_addc(names, (char)tolower((unsigned char)name[at]));
        text_addc(names, ' ');
    }
}
