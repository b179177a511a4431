#include "actors/apiserver/http/auth/socket_token.h"
#include "runtime/base/text.h"
#include "runtime/format/base64.h"

#define PREFIX        "base64url.bearer.authorization.k8s.io."
#define INVALID_TOKEN "invalid token"

typedef struct {
    text_t others;
    const char *encoded; // of the last token
    size_t tokens;
} socket_offer_t;

static socket_offer_t read_offer(arena_t *arena, const char *at) {
    socket_offer_t offer = {.others = {.arena = arena}};
    for (at += strspn(at, ", \t"); *at; at += strspn(at, ", \t")) {
        size_t len = strcspn(at, ", \t");
        if (has_prefix(at, PREFIX)) {
            offer.encoded = arena_strndup(arena, at + strlen(PREFIX), len - strlen(PREFIX));
            offer.tokens++;
        } else {
            text_addf(&offer.others, "%s%.*s", offer.others.len ? ", " : "", (int)len, at);
        }
        at += len;
    }
    return offer;
}

// The encoding has the URL alphabet and no padding. A token is visible ASCII.
static const char *decode(arena_t *arena, const char *encoded) {
    text_t standard = {.arena = arena};
    for (const char *c = encoded; *c; c++)
        text_addc(&standard, (char)(*c == '-' ? '+' : *c == '_' ? '/' : *c));
    while (standard.len % 4) text_addc(&standard, '=');
    size_t len;
    const char *token = base64_decode(arena, text_str(&standard), standard.len, &len);
    for (size_t i = 0; token && i < len; i++)
        if (token[i] <= ' ' || token[i] > '~') return INVALID_TOKEN;
    return token ? token : INVALID_TOKEN;
}

const char *socket_token_read(arena_t *arena, const char *protocols) {
    socket_offer_t offer = read_offer(arena, protocols);
    if (!offer.tokens) return "";
    return offer.tokens == 1 && offer.others.len ? decode(arena, offer.encoded) : INVALID_TOKEN;
}

const char *socket_token_remove(arena_t *arena, const char *protocols) {
    socket_offer_t offer = read_offer(arena, protocols);
    return text_str(&offer.others);
}
