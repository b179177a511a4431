#include "runtime/crypto/jwks.h"
#include "runtime/api/tree/node.h"
#include "runtime/crypto/foreign_keys.h"
#include <gnutls/abstract.h>
#include <gnutls/crypto.h>

enum { NODES_MAX = 10 * 1000, RSA_MIN_BYTES = 2048 / 8 };

struct jwks {
    size_t len;
    struct {
        char *id; // owned; "": none
        gnutls_pubkey_t key;
    } at[JWKS_KEYS_MAX];
};

static const struct {
    const char *name;
    gnutls_sign_algorithm_t sign;
    gnutls_ecc_curve_t curve; // GNUTLS_ECC_CURVE_INVALID: RSA
    const char *curve_name;
} algorithms[] = {
    {"RS256", GNUTLS_SIGN_RSA_SHA256},
    {"RS384", GNUTLS_SIGN_RSA_SHA384},
    {"RS512", GNUTLS_SIGN_RSA_SHA512},
    {"PS256", GNUTLS_SIGN_RSA_PSS_RSAE_SHA256},
    {"PS384", GNUTLS_SIGN_RSA_PSS_RSAE_SHA384},
    {"PS512", GNUTLS_SIGN_RSA_PSS_RSAE_SHA512},
    {"ES256", GNUTLS_SIGN_ECDSA_SHA256, GNUTLS_ECC_CURVE_SECP256R1, "P-256"},
    {"ES384", GNUTLS_SIGN_ECDSA_SHA384, GNUTLS_ECC_CURVE_SECP384R1, "P-384"},
    {"ES512", GNUTLS_SIGN_ECDSA_SHA512, GNUTLS_ECC_CURVE_SECP521R1, "P-521"},
};

static gnutls_datum_t datum_of(bytes_t bytes) {
    return (gnutls_datum_t){(uint8_t *)bytes.at, (unsigned)bytes.len};
}

// ---- keys ---------------------------------------------------------------------------------------
static bytes_t number_at(arena_t *arena, const node_t *jwk, const char *name) {
    const char *text = or_empty(node_get_str(jwk, name));
    return jwt_decode(arena, text, strcspn(text, "=")); // some issuers add padding
}

static bool import_key(arena_t *arena, const node_t *jwk, gnutls_pubkey_t key) {
    const char *type = or_empty(node_get_str(jwk, "kty")), *use = node_get_str(jwk, "use");
    bool is_rsa = streq(type, "RSA");
    bytes_t a = number_at(arena, jwk, is_rsa ? "n" : "x"),
            b = number_at(arena, jwk, is_rsa ? "e" : "y");
    if ((use && !streq(use, "sig")) || !a.len || !b.len) return false;
    if (is_rsa)
        return a.len >= RSA_MIN_BYTES &&
               !foreign_numbers_read(GNUTLS_ECC_CURVE_INVALID, a, b, key, NULL);
    for (size_t i = 0; streq(type, "EC") && i < LENGTH_OF(algorithms); i++)
        if (algorithms[i].curve &&
            streq(algorithms[i].curve_name, or_empty(node_get_str(jwk, "crv"))))
            return !foreign_numbers_read(algorithms[i].curve, a, b, key, NULL);
    return false;
}

err_t jwks_parse(bytes_t json, jwks_t **ret, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    node_t *root;
    if (node_parse_json(&arena, (const char *)json.at, json.len, NODES_MAX, &root, why))
        return why_wrap(why, ERR_MALFORMED, "the key set is not JSON");
    const node_t *list = node_get(root, "keys");
    jwks_t *keys = NEW(jwks_t);
    for (const node_t *jwk = list && list->type == NODE_LIST ? list->first : NULL;
         jwk && keys->len < JWKS_KEYS_MAX; jwk = jwk->next) {
        gnutls_pubkey_t key;
        if (gnutls_pubkey_init(&key) < 0) break;
        if (import_key(&arena, jwk, key)) {
            keys->at[keys->len].key = key;
            keys->at[keys->len++].id = str_dup(or_empty(node_get_str(jwk, "kid")));
        } else {
            gnutls_pubkey_deinit(key);
        }
    }
    if (!keys->len) jwks_destroy(&keys);
    *ret = keys;
    return keys ? ERR_OK
                : why_set(
                      why, ERR_MALFORMED,
                      "the key set has no signing key of type EC, or RSA with 2048 to 8192 bits");
}

void jwks_destroy(jwks_t **keys) {
    for (size_t i = 0; *keys && i < (*keys)->len; i++) {
        free((*keys)->at[i].id);
        gnutls_pubkey_deinit((*keys)->at[i].key);
    }
    free(*keys);
    *keys = NULL;
}

// ---- signatures ---------------------------------------------------------------------------------
bool jwks_is_signed(gnutls_pubkey_t key, const char *algorithm, const jwt_parts_t *token) {
    size_t i = 0;
    while (i < LENGTH_OF(algorithms) && !streq(algorithms[i].name, algorithm)) i++;
    if (i == LENGTH_OF(algorithms)) return false; // "none", and those with a shared secret
    gnutls_datum_t data = datum_of(token->signed_text), signature = datum_of(token->signature);
    bool is_rsa = gnutls_pubkey_get_pk_algorithm(key, NULL) == GNUTLS_PK_RSA;
    if (is_rsa != !algorithms[i].curve || !signature.size) return false;
    if (is_rsa)
        return gnutls_pubkey_verify_data2(key, algorithms[i].sign, 0, &data, &signature) >= 0;
    // The two numbers of ECDSA follow each other; GnuTLS reads them as DER.
    unsigned size = (unsigned)gnutls_ecc_curve_get_size(algorithms[i].curve);
    if (signature.size != 2 * size) return false;
    gnutls_datum_t r = {signature.data, size}, s = {signature.data + size, size}, der = {0};
    if (gnutls_encode_rs_value(&der, &r, &s) < 0) return false;
    int code = gnutls_pubkey_verify_data2(key, algorithms[i].sign, 0, &data, &der);
    gnutls_free(der.data);
    return code >= 0;
}

jwks_check_t jwks_check(arena_t *arena, const jwks_t *keys, const jwt_parts_t *token) {
    node_t *header;
    if (node_parse_json(arena, (const char *)token->header.at, token->header.len, NODES_MAX,
                        &header, NULL) ||
        node_get(header, "crit")) // no extension is implemented
        return JWKS_NOT_SIGNED;
    const char *id = or_empty(node_get_str(header, "kid"));
    jwks_check_t check = JWKS_KEY_UNKNOWN;
    for (size_t i = 0; keys && i < keys->len; i++) {
        if (*id && !streq(id, keys->at[i].id)) continue;
        if (jwks_is_signed(keys->at[i].key, or_empty(node_get_str(header, "alg")), token))
            return JWKS_SIGNED;
        if (*id) check = JWKS_NOT_SIGNED;
    }
    return check;
}
