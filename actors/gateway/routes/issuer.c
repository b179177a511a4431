// issuer - how others check the tokens of service accounts: OpenID's discovery document and the
// public key.
#include "actors/gateway/gateway.h"

#define KEY_SET_TYPE "application/jwk-set+json"

static void add_configuration(const gateway_state_t *g, text_t *out) {
    const char *ip = is_empty(g->args.node_ip) ? "127.0.0.1" : g->args.node_ip;
    text_addf(
        out,
        "{\"issuer\":\"" JWT_ISSUER "\",\"jwks_uri\":\"https://%s:%u" PUBLIC_KEYS_PATH "\","
        "\"response_types_supported\":[\"id_token\"],\"subject_types_supported\":[\"public\"],"
        "\"id_token_signing_alg_values_supported\":[\"%s\"]}",
        ip, http_port(g->http), jwt_key_algorithm(g->token_key));
}

bool gateway_send_issuer(const gateway_state_t *g, open_t *o) {
    bool is_key = streq(o->http->path, PUBLIC_KEYS_PATH);
    if (!is_key && !streq(o->http->path, "/.well-known/openid-configuration")) return false;
    if (!streq(o->http->method, "GET")) return false;
    if (is_key && !media_takes(http_request_header(o->http, "Accept"), KEY_SET_TYPE)) {
        gateway_send_status(o, translate_refusal(&o->arena, 406, "NotAcceptable",
                                                 "406: Not Acceptable\n\nAvailable "
                                                 "representations: " KEY_SET_TYPE));
        return true;
    }
    text_t body = TEXT_HEAP;
    if (is_key)
        jwt_key_set(g->token_key, &body);
    else
        add_configuration(g, &body);
    static const http_header_t headers[] = {{"Cache-Control", "public, max-age=3600"}, {0}};
    http_answer(o->http, 200, is_key ? KEY_SET_TYPE : "application/json", headers, &body);
    return true;
}
