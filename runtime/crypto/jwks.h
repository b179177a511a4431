// jwks - reads the public keys of an issuer of tokens (RFC 7517), and checks signatures with them.
//
// The algorithms are RS, PS and ES with 256, 384 or 512 bits (RFC 7518).
#pragma once
#include "runtime/crypto/jwt.h"

enum { JWKS_KEYS_MAX = 64 };

typedef struct jwks jwks_t;
// Keys of other types or uses are skipped. ERR_MALFORMED: none is left.
err_t jwks_parse(bytes_t json, jwks_t **ret, why_t *why) MUST_USE;
void jwks_destroy(jwks_t **keys);

typedef enum {
    JWKS_SIGNED,
    JWKS_NOT_SIGNED,
    JWKS_KEY_UNKNOWN, // newer keys of the issuer may fit
} jwks_check_t;
// `keys` may be NULL.
jwks_check_t jwks_check(arena_t *arena, const jwks_t *keys, const jwt_parts_t *token);

struct gnutls_pubkey_st;
// Checks the signature with one key, which must be of the type that the algorithm ("RS256") needs.
bool jwks_is_signed(struct gnutls_pubkey_st *key, const char *algorithm, const jwt_parts_t *token);
