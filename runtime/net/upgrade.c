#include "runtime/net/upgrade.h"
#include "runtime/net/websocket.h"
#include <strings.h>

enum { OFFERS_MAX = 16 };

upgrade_t upgrade_of(const http_exchange_t *x) {
    const char *wanted = or_empty(http_request_header(x, "Upgrade"));
    return strcasecmp(wanted, "websocket") == 0  ? UPGRADE_WEBSOCKET
           : strcasecmp(wanted, "SPDY/3.1") == 0 ? UPGRADE_SPDY
                                                 : UPGRADE_NONE;
}

// Is `protocol` one of the words between commas?
static bool is_offered(const char *offer, const char *protocol) {
    for (const char *at = offer; *at; at += strcspn(at, ","), at += *at == ',') {
        at += strspn(at, " ");
        size_t len = strcspn(at, ", ");
        if (len == strlen(protocol) && strncmp(at, protocol, len) == 0) return true;
    }
    return false;
}

// The first of `served` that the header offers, in one line or in several.
static const char *choose(const http_exchange_t *x, const char *header, const char *const *served) {
    const char *offers[OFFERS_MAX];
    size_t len = http_request_headers(x, header, offers, OFFERS_MAX);
    for (; *served; served++)
        for (size_t i = 0; i < len && i < OFFERS_MAX; i++)
            if (is_offered(offers[i], *served)) return *served;
    return NULL;
}

// ---- WebSocket ----------------------------------------------------------------------------------
static const char *const *websocket_protocols(upgrade_use_t use) {
    static const char *const commands[] = {"v5.channel.k8s.io",        "v4.channel.k8s.io",
                                           "v4.base64.channel.k8s.io", "channel.k8s.io",
                                           "base64.channel.k8s.io",    NULL};
    static const char *const ports[] = {"SPDY/3.1+portforward.k8s.io", "v4.channel.k8s.io",
                                        "v4.base64.channel.k8s.io", NULL};
    static const char *const log[] = {"binary.k8s.io", "base64.binary.k8s.io", NULL};
    return use == UPGRADE_FOR_PORTS ? ports : use == UPGRADE_FOR_COMMAND ? commands : log;
}

// NULL: none that is served. "": the client names none, and gets the oldest binary one.
static const char *websocket_protocol(const http_exchange_t *x, upgrade_use_t use) {
    static const char header[] = "Sec-WebSocket-Protocol";
    if (upgrade_of(x) != UPGRADE_WEBSOCKET) return NULL;
    const char *chosen = choose(x, header, websocket_protocols(use));
    return use == UPGRADE_FOR_WATCH || !http_request_header(x, header) ? or_empty(chosen) : chosen;
}

// A watch is the same in every protocol, but a browser wants one of its offers confirmed.
static const char *any_offer(arena_t *arena, const http_exchange_t *x) {
    const char *at = or_empty(http_request_header(x, "Sec-WebSocket-Protocol"));
    for (at += strspn(at, ", "); has_prefix(at, "base64url.bearer."); at += strspn(at, ", "))
        at += strcspn(at, ", ");
    return arena_strndup(arena, at, strcspn(at, ", "));
}

static const http_header_t *accept_websocket(arena_t *arena, const http_exchange_t *x,
                                             upgrade_use_t use) {
    const char *key = http_request_header(x, "Sec-WebSocket-Key");
    const char *protocol = websocket_protocol(x, use);
    if (!key || !protocol) return NULL;
    if (!*protocol && use == UPGRADE_FOR_WATCH) protocol = any_offer(arena, x);
    text_t accept = {.arena = arena};
    websocket_accept(key, &accept);
    http_header_t *headers = ARENA_ARRAY(arena, http_header_t, 4);
    headers[0] = (http_header_t){"Upgrade", "websocket"};
    headers[1] = (http_header_t){"Sec-WebSocket-Accept", text_str(&accept)};
    if (*protocol) headers[2] = (http_header_t){"Sec-WebSocket-Protocol", protocol};
    return headers;
}

bool upgrade_has_port_channels(const http_exchange_t *x) {
    const char *protocol = websocket_protocol(x, UPGRADE_FOR_PORTS);
    return protocol && !has_prefix(protocol, "SPDY");
}

bool upgrade_has_plain_errors(const http_exchange_t *x) {
    const char *protocol = websocket_protocol(x, UPGRADE_FOR_COMMAND);
    return protocol && !has_prefix(protocol, "v4.") && !has_prefix(protocol, "v5.");
}

bool upgrade_has_base64(const http_exchange_t *x, upgrade_use_t use) {
    return strstr(or_empty(websocket_protocol(x, use)), "base64.");
}

// ---- SPDY ---------------------------------------------------------------------------------------
static const char *const *spdy_protocols(upgrade_use_t use) {
    static const char *const commands[] = {"v4.channel.k8s.io", NULL};
    static const char *const ports[] = {"portforward.k8s.io", NULL};
    static const char *const none[] = {NULL};
    return use == UPGRADE_FOR_PORTS ? ports : use == UPGRADE_FOR_COMMAND ? commands : none;
}

static const http_header_t *accept_spdy(arena_t *arena, const http_exchange_t *x,
                                        upgrade_use_t use) {
    const char *protocol = choose(x, "X-Stream-Protocol-Version", spdy_protocols(use));
    if (!protocol) return NULL;
    http_header_t *headers = ARENA_ARRAY(arena, http_header_t, 3);
    headers[0] = (http_header_t){"Upgrade", "SPDY/3.1"};
    headers[1] = (http_header_t){"X-Stream-Protocol-Version", protocol};
    return headers;
}

const http_header_t *upgrade_accept(arena_t *arena, const http_exchange_t *x, upgrade_use_t use) {
    switch (upgrade_of(x)) {
    case UPGRADE_WEBSOCKET: return accept_websocket(arena, x, use);
    case UPGRADE_SPDY: return accept_spdy(arena, x, use);
    case UPGRADE_NONE: return NULL;
    }
    return NULL;
}
