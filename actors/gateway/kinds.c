// kinds - the gateway's custom kinds. An API server is asked before each request that is about them
// or that lists kinds; while nothing has changed, its answer is a few bytes.
#include "actors/gateway/gateway.h"
#include "runtime/base/log.h"

enum { KINDS_TIMEOUT_MS = 3 * 1000 }; // then the answer is made of the kinds that are known

static bool is_compiled_group(const char *group) {
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++)
        if (streq(k->group, group)) return true;
    return false;
}

bool gateway_needs_kinds(const open_t *o) {
    switch (o->route.kind) {
    case ROUTE_ROOT:
    case ROUTE_GROUPS:
    case ROUTE_OPENAPI_2: return true;
    case ROUTE_OPENAPI: return !*o->route.version || !is_compiled_group(o->route.group);
    case ROUTE_GROUP:
    case ROUTE_RESOURCES:
    case ROUTE_OBJECTS: return !is_compiled_group(o->route.group);
    default: return false;
    }
}

void gateway_ask_kinds(actor_t *me, open_t *o) {
    const gateway_state_t *g = actor_state(me);
    Api__ListKinds ask = API__LIST_KINDS__INIT;
    ask.custom_only = true;
    ask.known = kinds_reply_state(&g->kinds_reply);
    actor_ask(me, API_SERVER, &ask.base, KINDS_TIMEOUT_MS, TAG_KINDS | o->id);
}

// False: a part of them is missing.
static bool learn(gateway_state_t *g, const Api__Kinds *answer) {
    const scheme_t *scheme;
    why_t why;
    if (kinds_reply_add(&g->kinds_reply, answer)) return false;
    if (!g->kinds_reply.is_changed) return true;
    if (kinds_reply_scheme(&g->kinds_reply, &scheme_compiled, &scheme, &why)) {
        log_warn("gateway", "the API server's kinds are not taken: %s", why.text);
        return true;
    }
    scheme_unref(&g->scheme);
    g->scheme = scheme;
    return true;
}

void gateway_on_kinds(actor_t *me, const message_t *msg, const void *body) {
    gateway_state_t *g = actor_state(me);
    bool has_all = !body || learn(g, body);
    open_t *o = imap_get(&g->open, msg->tag & TAG_ID);
    if (!o) return; // its client is gone
    o->lacks_kinds = !body;
    if (has_all)
        gateway_go_on(me, o);
    else
        gateway_ask_kinds(me, o);
}
