// oidc_fetch - fetches the keys of one issuer over HTTPS: first its discovery document, then the
// key set that this names. Nothing here blocks; the owner watches a descriptor, and sets a timeout.
#pragma once
#include "actors/apiserver/http/auth/oidc_config.h"
#include "runtime/actor/kit.h"
#include "runtime/crypto/jwks.h"
#include "runtime/net/host_lookup.h"
#include "runtime/net/http_client.h"

enum { OIDC_ANSWER_MAX_BYTES = 1 << 20 };

typedef enum { OIDC_FETCH_LOOKUP, OIDC_FETCH_CONNECT, OIDC_FETCH_HTTP } oidc_fetch_phase_t;

typedef struct {
    int fd;          // that the actor watches
    const char *url; // that is being read
    size_t step;     // grows when a lookup, a connection or a request begins
    // Private.
    const oidc_issuer_t *issuer;
    oidc_fetch_phase_t phase;
    host_lookup_t found;
    http_client_t http;
    text_t body;
    arena_t arena;
} oidc_fetch_t;

// Sets *ret also on an error.
err_t oidc_fetch_new(actor_t *me, const oidc_issuer_t *issuer, oidc_fetch_t **ret,
                     why_t *why) MUST_USE;
// Goes on when the descriptor is ready. At the end it sets *ret_keys, which is *returned*.
err_t oidc_fetch_on_fd(actor_t *me, oidc_fetch_t *f, jwks_t **ret_keys, why_t *why) MUST_USE;
void oidc_fetch_destroy(actor_t *me, oidc_fetch_t **fetch);

// Returns the jwks_uri of a discovery document, which must be that of this issuer. Pure.
err_t oidc_discovery_parse(arena_t *arena, const char *issuer, bytes_t json, const char **ret_url,
                           why_t *why) MUST_USE;
