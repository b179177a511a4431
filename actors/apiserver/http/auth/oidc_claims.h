// oidc_claims - reads a token of an OpenID Connect issuer, and makes a user of its claims. Pure.
#pragma once
#include "actors/apiserver/http/auth/oidc_config.h"
#include "actors/apiserver/http/auth/users.h"
#include "runtime/crypto/jwt.h"

typedef struct {
    jwt_parts_t parts;
    const node_t *claims;
    size_t issuer; // index in the configuration
} oidc_token_t;
// Returns false if the text is no token that names a configured issuer. Does not check a signature.
bool oidc_token_read(arena_t *arena, const oidc_config_t *config, const char *text,
                     oidc_token_t *ret);

// Checks the audience, the times and all rules. The caller has checked the signature.
err_t oidc_claims_user(arena_t *arena, const oidc_issuer_t *issuer, const node_t *claims,
                       int64_t now_wall_ms, const user_t **ret_user, why_t *why) MUST_USE;
