#include "actors/apiserver/webhooks/question.h"
#include "runtime/base/hash.h"

enum { HTTPS_PORT = 443 };

static int port_of(const webhook_place_t *place) { return place->port ? place->port : HTTPS_PORT; }

// Go's client does the same. envtest writes such URLs, and Go's server would redirect them.
static const char *with_single_slashes(arena_t *arena, const char *url) {
    const char *host = strstr(url, "://");
    text_t out = {.arena = arena};
    for (const char *c = url; *c; c++)
        if (!host || c < host + strlen("://") || c[0] != '/' || c[1] != '/') text_addc(&out, *c);
    return text_str(&out);
}

static const char *url_of(arena_t *arena, const webhook_place_t *place, const char *query) {
    const char *path = or_empty(place->path),
               *url = with_single_slashes(arena, or_empty(place->url));
    if (!is_empty(place->name))
        url = arena_printf(arena, "https://%s.%s.svc:%d%s%s", place->name, place->ns,
                           port_of(place), *path == '/' ? "" : "/", path);
    if (!*query) return url;
    return arena_printf(arena, "%s%c%s", url, strchr(url, '?') ? '&' : '?', query);
}

Webhook__Call *question_call(arena_t *arena, const webhook_place_t *place, const char *query,
                             int timeout_s, const text_t *body) {
    Webhook__Call *call = MSG_NEW(arena, Webhook__Call, webhook__call__descriptor);
    call->url = url_of(arena, place, query);
    call->authorities = place->authorities;
    call->timeout_ms = timeout_s * 1000;
    call->body = (ProtobufCBinaryData){body->len, (uint8_t *)body->at};
    if (is_empty(place->name)) return call;
    call->service = MSG_NEW(arena, Webhook__Service, webhook__service__descriptor);
    call->service->namespace_ = place->ns;
    call->service->name = place->name;
    call->service->port = port_of(place);
    return call;
}

const char *question_uid(arena_t *arena, uint64_t seed, const text_t *text) {
    uint64_t a = hash_fnv64a_more(seed, text->at, text->len);
    uint64_t b = hash_fnv64a_more(a ^ seed, text->at, text->len);
    return arena_printf(arena, "%08x-%04x-4%03x-%04x-%012llx", (unsigned)(a >> 32),
                        (unsigned)(a >> 16 & 0xffff), (unsigned)(a & 0xfff),
                        (unsigned)(0x8000 | (b >> 48 & 0x3fff)),
                        (unsigned long long)(b & 0xffffffffffffull));
}
