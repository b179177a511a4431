// Any text as each input of OpenID Connect: a configuration, a discovery document, a key set, a
// token, and the claims of a signed token.
#include "actors/apiserver/http/auth/oidc_claims.h"
#include "actors/apiserver/http/auth/oidc_fetch.h"

static const char file[] =
    "{apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, jwt: [{issuer: "
    "{url: 'https://a.example', audiences: [k]}, claimMappings: {username: {claim: email, prefix: "
    "''}, uid: {expression: \"claims.?sub.orValue('')\"}, groups: {claim: groups, prefix: 'o:'}, "
    "extra: [{key: a.example/b, valueExpression: claims.?b.orValue(null)}]}, userValidationRules: "
    "[{expression: \"user.groups.all(g, g != 'o:x')\"}]}]}";
static const char key_set[] = // the generator of the curve
    "{\"keys\":[{\"kty\":\"EC\",\"crv\":\"P-256\",\"x\":"
    "\"axfR8uEsQkf4vOblY6RA8ncDfYEt6zOg9KE5RdiYwpY\","
    "\"y\":\"T-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU\"}]}";

static void map_claims(arena_t *arena, const oidc_config_t *config, const char *json) {
    node_t *claims;
    const user_t *user;
    why_t why;
    if (node_parse_json(arena, json, strlen(json), JWT_MAX_BYTES, &claims, NULL)) return;
    for (size_t i = 0; i < config->len; i++) {
        if (oidc_claims_user(arena, &config->issuers[i], claims, 1000, &user, &why))
            assert(*why.text);
        else
            assert(*user->name && user_identity(arena, user)->n_groups);
    }
}

static void check_signature(arena_t *arena, const char *keys_json, const char *text) {
    jwks_t *keys = NULL;
    jwt_parts_t token;
    why_t why;
    if (!jwks_parse(bytes_of_str(keys_json), &keys, &why) && jwt_split(arena, text, &token))
        assert(jwks_check(arena, keys, &token) != JWKS_SIGNED);
    assert(keys || keys_json != key_set);
    jwks_destroy(&keys);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    arena_t arena = {0};
    const char *text = arena_strndup(&arena, (const char *)data, len), *url;
    oidc_config_t config;
    oidc_token_t token;
    why_t why;
    if (!oidc_config_parse(&arena, "f", text, &config, &why))
        map_claims(&arena, &config, "{\"aud\":\"k\",\"exp\":9,\"sub\":\"a\",\"groups\":[\"b\"]}");
    err_t err = oidc_config_parse(&arena, "f", file, &config, &why);
    assert(!err);
    map_claims(&arena, &config, text);
    if (oidc_token_read(&arena, &config, text, &token)) assert(token.issuer < config.len);
    if (!oidc_discovery_parse(&arena, "https://a.example", bytes_of_str(text), &url, &why))
        assert(has_prefix(url, "https://"));
    check_signature(&arena, key_set, text);
    check_signature(&arena, text, "eyJhbGciOiJSUzI1NiJ9.e30.AAAA");
    arena_done(&arena);
    return 0;
}
