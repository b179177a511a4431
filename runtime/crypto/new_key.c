#include "runtime/crypto/new_key.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki_inner.h"
#include "runtime/format/base64.h"
#include <gnutls/crypto.h>

enum { RANDOM_BYTES = 32 };

static gnutls_datum_t datum_of(const char *pem) {
    return (gnutls_datum_t){(unsigned char *)pem, (unsigned)strlen(pem)};
}

static const char *take_text(arena_t *arena, char *text) {
    const char *copy = text ? arena_strdup(arena, text) : "";
    free(text);
    return copy;
}

// ---- a CA ---------------------------------------------------------------------------------------
static int cross_sign(arena_t *arena, const pki_ca_t *old, Keys__Key *key) {
    const gnutls_datum_t pem = datum_of(key->cert);
    gnutls_x509_crt_t cert = NULL;
    int code = gnutls_x509_crt_init(&cert);
    if (code >= 0) code = gnutls_x509_crt_import(cert, &pem, GNUTLS_X509_FMT_PEM);
    if (code >= 0) code = pki_set_serial(cert);
    if (code >= 0)
        code = gnutls_x509_crt_set_expiration_time(cert,
                                                   gnutls_x509_crt_get_expiration_time(old->cert));
    if (code >= 0) code = pki_set_authority(cert, old->cert);
    if (code >= 0) code = gnutls_x509_crt_sign2(cert, old->cert, old->key, GNUTLS_DIG_SHA256, 0);
    if (code >= 0) key->cross_cert = take_text(arena, pki_print_cert(cert));
    if (cert) gnutls_x509_crt_deinit(cert);
    return code;
}

static bool may_sign_cas(const pki_ca_t *ca) {
    unsigned is_ca = 0;
    int path_len = -1;
    return gnutls_x509_crt_get_basic_constraints(ca->cert, NULL, &is_ca, &path_len) < 0 ||
           path_len != 0;
}

// Each CA has a name of its own: some clients find the issuer of a certificate by its name alone.
static int make_pair(arena_t *arena, const char *name, const char **ret_secret,
                     const char **ret_cert) {
    pki_pair_t pair = {0};
    int code = pki_make_ca(name, &pair);
    *ret_secret = take_text(arena, pair.key);
    *ret_cert = take_text(arena, pair.cert);
    return code;
}

static err_t make_ca(arena_t *arena, const Keys__Keyring *ring, Keys__Key *key, why_t *why) {
    pki_ca_t *old = NULL;
    err_t err = pki_check_clock(why);
    if (!err) err = pki_from_keyring(ring, &old, why);
    if (!err && !may_sign_cas(old))
        err = why_set(why, ERR_INVALID,
                      "the cluster's CA has the path length 0, so clients would refuse its "
                      "successor; replace it by hand, as the manual's page Security says");
    const char *name = arena_printf(arena, KEYRING_CA_PREFIX "%s", key->id);
    int code = err ? 0 : make_pair(arena, name, &key->secret, &key->cert);
    if (!err && code >= 0)
        code = make_pair(arena, arena_printf(arena, "troupe-front-proxy-%s", key->id),
                         &key->front_secret, &key->front_cert);
    if (!err && code >= 0) code = cross_sign(arena, old, key);
    pki_close(&old);
    return code < 0 ? why_set(why, ERR_INTERNAL, "make a CA: %s", gnutls_strerror(code)) : err;
}

// ---- a key for tokens ---------------------------------------------------------------------------
static int generate_like(const char *old_pem, gnutls_x509_privkey_t fresh) {
    const gnutls_datum_t pem = datum_of(old_pem);
    gnutls_x509_privkey_t old = NULL;
    unsigned bits = 0;
    int code = gnutls_x509_privkey_init(&old);
    if (code >= 0) code = gnutls_x509_privkey_import2(old, &pem, GNUTLS_X509_FMT_PEM, NULL, 0);
    bool is_rsa = code >= 0 && gnutls_x509_privkey_get_pk_algorithm2(old, &bits) == GNUTLS_PK_RSA;
    if (old) gnutls_x509_privkey_deinit(old);
    if (code < 0) return code;
    if (!is_rsa) bits = GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1);
    return gnutls_x509_privkey_generate(fresh, is_rsa ? GNUTLS_PK_RSA : GNUTLS_PK_ECDSA, bits, 0);
}

static err_t make_token_key(arena_t *arena, const Keys__Keyring *ring, Keys__Key *key, why_t *why) {
    const Keys__Key *active = keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__ACTIVE);
    gnutls_x509_privkey_t fresh = NULL;
    int code = gnutls_x509_privkey_init(&fresh);
    if (code >= 0) code = generate_like(active->secret, fresh);
    if (code >= 0) key->secret = take_text(arena, pki_print_key(fresh));
    if (fresh) gnutls_x509_privkey_deinit(fresh);
    if (code >= 0 && *key->secret) return ERR_OK;
    return why_set(why, ERR_INTERNAL, "make a key for tokens: %s", gnutls_strerror(code));
}

err_t new_key_make(arena_t *arena, const Keys__Keyring *ring, const Keys__Step *step,
                   Keys__Key *ret_key, why_t *why) {
    uint8_t random[RANDOM_BYTES];
    int code = gnutls_rnd(GNUTLS_RND_KEY, random, sizeof random);
    if (code < 0) return why_set(why, ERR_INTERNAL, "make a key: %s", gnutls_strerror(code));
    const char *text = base64_encode(arena, random, sizeof random);
    *ret_key = (Keys__Key)KEYS__KEY__INIT;
    ret_key->purpose = step->purpose;
    ret_key->id = keyring_id_of(arena, text);
    if (step->purpose == KEYS__PURPOSE__CA) return make_ca(arena, ring, ret_key, why);
    if (step->purpose == KEYS__PURPOSE__ACCOUNTS) return make_token_key(arena, ring, ret_key, why);
    if (!step->is_plain) ret_key->secret = text;
    return ERR_OK;
}
