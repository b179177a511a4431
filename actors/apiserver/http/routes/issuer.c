// issuer - serves what others need to check the tokens of service accounts: OpenID's discovery
// document and the public key.
#include "actors/apiserver/http/tables.h"
#include "runtime/format/json_writer.h"

#define PUBLIC_KEYS_PATH "/openid/v1/jwks"
#define KEY_SET_TYPE     "application/jwk-set+json"

static const http_header_t cacheable[] = {{"Cache-Control", "public, max-age=3600"}, {0}};

// Generated clients add a slash.
static bool has_path(const gateway_request_t *r, const char *path) {
    if (!has_prefix(r->http->path, path)) return false;
    const char *rest = r->http->path + strlen(path);
    return !*rest || streq(rest, "/");
}

static bool is_issuer(const gateway_request_t *r) {
    return has_path(r, "/.well-known/openid-configuration") && streq(r->http->method, "GET");
}

static void send_issuer(actor_t *me, gateway_request_t *r) {
    const gateway_state_t *g = actor_state(me);
    text_t body = TEXT_HEAP;
    const char *keys_url = g->args.token_keys_url;
    if (is_empty(keys_url))
        keys_url =
            arena_printf(&r->arena, "https://%s" PUBLIC_KEYS_PATH, gateway_address(me, &r->arena));
    json_addf(&body,
              "{'issuer':'%s','jwks_uri':'%s',"
              "'response_types_supported':['id_token'],'subject_types_supported':['public'],"
              "'id_token_signing_alg_values_supported':['%s']}",
              is_empty(g->args.token_issuer) ? JWT_ISSUER : g->args.token_issuer, keys_url,
              jwt_key_algorithm(g->token_key));
    http_answer(r->http, 200, "application/json", cacheable, &body);
}

const gateway_handler_t issuer_route = {.matches = is_issuer, .start = send_issuer};

static bool is_keys(const gateway_request_t *r) { return has_path(r, PUBLIC_KEYS_PATH); }

static void send_keys(actor_t *me, gateway_request_t *r) {
    const gateway_state_t *g = actor_state(me);
    if (!streq(r->http->method, "GET")) {
        pages_route.start(me, r); // 404
    } else if (!media_takes(http_request_header(r->http, "Accept"), KEY_SET_TYPE)) {
        gateway_send_status(r, translate_refusal(&r->arena, 406, "NotAcceptable",
                                                 "406: Not Acceptable\n\nAvailable "
                                                 "representations: " KEY_SET_TYPE));
    } else {
        text_t body = TEXT_HEAP;
        jwt_key_set(g->token_key, &body);
        http_answer(r->http, 200, KEY_SET_TYPE, cacheable, &body);
    }
}

const gateway_handler_t public_keys_route = {.matches = is_keys,
                                             .ignores_accept = true,
                                             .start = send_keys};
