// jwt - signed tokens (RFC 7519) by the cluster's key, and their check.
//
// The key is DIR/sa.key. A cluster from before that file existed signs with the key of its CA,
// which all of its masters share. ECDSA P-256 keys sign ES256, RSA keys RS256. After a rotation
// the key is read from the keyring (keyring_files.h). During one, a second key is accepted.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// The audience of the API, and the issuer of the cluster's tokens unless another one is configured.
#define JWT_ISSUER "https://kubernetes.default.svc"

enum { JWT_MAX_BYTES = 64 * 1024 }; // as all headers of a request; a token may list many groups

// Decodes base64url without padding. A NUL follows the bytes. `at` NULL: the text is not that.
bytes_t jwt_decode(arena_t *arena, const char *text, size_t len);

typedef struct {
    bytes_t header, claims, signature; // decoded
    bytes_t signed_text;               // the beginning of the token
} jwt_parts_t;
// Returns false if the token is too long, or does not have the three parts. Checks nothing else.
bool jwt_split(arena_t *arena, const char *token, jwt_parts_t *ret);

typedef struct jwt_key jwt_key_t;
err_t jwt_key_open(const char *dir, jwt_key_t **ret_key, why_t *why) MUST_USE;
void jwt_key_close(jwt_key_t **key);

// `claims` is a JSON object. NULL: signing failed.
const char *jwt_sign(arena_t *arena, const jwt_key_t *key, const char *claims);
// The claims, if this key has signed them; else NULL. What they say is for the caller to check.
const char *jwt_verify(arena_t *arena, const jwt_key_t *key, const char *token);
// Returns true if the second key of a rotation has signed the token.
bool jwt_is_of_other_key(arena_t *arena, const jwt_key_t *key, const char *token);

typedef struct {
    const char *subject; // the claim "sub"; "": it has none
    char claims[];       // JSON
} jwt_verified_t;
// Does the same, but checks each signature only once: a client sends one token with all requests.
// `cache` is zeroed at first, and serves one key; with a NULL key only the cache is read. The
// result is valid until the next use of the cache.
const jwt_verified_t *jwt_verify_cached(arena_t *arena, const jwt_key_t *key, map_t *cache,
                                        const char *token);
void jwt_cache_done(map_t *cache); // leaves it empty and usable

const char *jwt_key_algorithm(const jwt_key_t *key); // "ES256", "RS256"
// The public keys as a JSON Web Key Set (RFC 7517).
void jwt_key_set(const jwt_key_t *key, text_t *out);
