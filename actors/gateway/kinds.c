// kinds - the gateway's custom kinds. An API server is asked before each request that is about them
// or that lists kinds; while nothing has changed, its answer is a few bytes.
#include "actors/gateway/tables.h"
#include "runtime/base/log.h"
#include "runtime/client/kinds_reply.h"

enum { KINDS_TIMEOUT_MS = 3 * 1000 }; // then the answer is made of the kinds that are known

typedef struct {
    const scheme_t *scheme; // one reference
    kinds_reply_t reply;
} gateway_kinds_t;

static gateway_kinds_t *state_of(actor_t *me) { return gateway_module_state(me, &kinds_module); }

const scheme_t *gateway_scheme(actor_t *me) { return state_of(me)->scheme; }

static bool is_compiled_group(const char *group) {
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++)
        if (streq(k->group, group)) return true;
    return false;
}

static bool needs_kinds(const gateway_request_t *r) {
    switch (r->route.kind) {
    case ROUTE_ROOT:
    case ROUTE_GROUPS:
    case ROUTE_OPENAPI_2: return true;
    case ROUTE_OPENAPI: return !*r->route.version || !is_compiled_group(r->route.group);
    case ROUTE_GROUP:
    case ROUTE_RESOURCES:
    case ROUTE_OBJECTS: return !is_compiled_group(r->route.group);
    default: return false;
    }
}

static void ask_kinds(actor_t *me, const gateway_request_t *r) {
    Api__ListKinds ask = API__LIST_KINDS__INIT;
    ask.custom_only = true;
    ask.known = kinds_reply_state(&state_of(me)->reply);
    actor_ask(me, API_SERVER, &ask.base, KINDS_TIMEOUT_MS, gateway_tag(&kinds_module, r->id));
}

bool gateway_await_kinds(actor_t *me, gateway_request_t *r) {
    if (!needs_kinds(r)) return true;
    r->lacks_kinds = !actor_is_known(me, API_SERVER);
    if (!r->lacks_kinds) ask_kinds(me, r);
    return r->lacks_kinds;
}

// False: a part of them is missing.
static bool learn(gateway_kinds_t *kinds, const Api__Kinds *answer) {
    const scheme_t *scheme;
    why_t why;
    if (kinds_reply_add(&kinds->reply, answer)) return false;
    if (!kinds->reply.is_changed) return true;
    if (kinds_reply_scheme(&kinds->reply, &scheme_compiled, &scheme, &why)) {
        log_warn("gateway", "the API server's kinds are not taken: %s", why.text);
        return true;
    }
    scheme_unref(&kinds->scheme);
    kinds->scheme = scheme;
    return true;
}

static void on_message(actor_t *me, uint64_t id, const ProtobufCMessage *body) {
    bool has_failed = body->descriptor != &api__kinds__descriptor;
    bool has_all = has_failed || learn(state_of(me), (const Api__Kinds *)body);
    gateway_request_t *r = gateway_find(me, id);
    if (!r) return; // its client is gone
    r->lacks_kinds = has_failed;
    if (has_all)
        gateway_continue(me, r);
    else
        ask_kinds(me, r);
}

static err_t start(actor_t *me, why_t *why) {
    state_of(me)->scheme = &scheme_compiled;
    return ERR_OK;
}

static void stop(actor_t *me) {
    scheme_unref(&state_of(me)->scheme);
    kinds_reply_done(&state_of(me)->reply);
}

const gateway_module_t kinds_module = {
    .state_size = sizeof(gateway_kinds_t), .start = start, .on_message = on_message, .stop = stop};
