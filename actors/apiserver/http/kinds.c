// kinds - the gateway's custom kinds. An API server is asked before each request that is about them
// or that lists kinds; while nothing has changed, its answer is a few bytes. The requests of one
// round share one question. Most patches need none shortly after an answer.
#include "actors/apiserver/http/tables.h"
#include "runtime/base/log.h"
#include "runtime/client/kinds_reply.h"

enum { KINDS_TIMEOUT_MS = 3 * 1000 }; // then the answer is made of the kinds that are known
enum { KINDS_RECENT_MS = 100 };

typedef struct {
    uint64_t request;
    uint64_t question; // the number of the first one that is sent after the request came
} kinds_waiter_t;

typedef struct {
    const scheme_t *scheme; // one reference
    kinds_reply_t reply;
    VEC(kinds_waiter_t) waiters; // in the order of their questions
    uint64_t asked;              // the number of the last question
    int64_t recent_until_ms;     // see is_plain_patch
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

// The API server applies a patch with its own definition of the kind. The gateway needs only the
// names, unless it checks the patch's fields or writes a Table.
static bool is_plain_patch(const scheme_t *scheme, const gateway_request_t *r) {
    const rest_route_t *route = &r->route;
    if (route->kind != ROUTE_OBJECTS || !streq(r->verb, "patch") ||
        r->form.media.shape == SHAPE_TABLE ||
        streq(or_empty(http_query(r->http, "fieldValidation")), "Strict"))
        return false;
    const kind_t *k = scheme_by_plural(scheme, route->group, route->version, route->plural);
    return k && k->namespaced == !!*route->ns && (!*route->sub || kind_subresource(k, route->sub));
}

static void ask_kinds(actor_t *me, uint64_t question) {
    Api__ListKinds ask = API__LIST_KINDS__INIT;
    ask.custom_only = true;
    ask.known = kinds_reply_state(&state_of(me)->reply);
    actor_ask(me, API_SERVER, &ask.base, KINDS_TIMEOUT_MS, gateway_tag(&kinds_module, question));
}

bool gateway_await_kinds(actor_t *me, gateway_request_t *r) {
    if (!needs_kinds(r)) return true;
    gateway_kinds_t *kinds = state_of(me);
    if (actor_now_ms(me) < kinds->recent_until_ms && is_plain_patch(kinds->scheme, r)) return true;
    r->lacks_kinds = !actor_is_known(me, API_SERVER);
    if (!r->lacks_kinds) vec_push(&kinds->waiters, ((kinds_waiter_t){r->id, kinds->asked + 1}));
    return r->lacks_kinds;
}

static bool ask_for_waiters(actor_t *me) {
    gateway_kinds_t *kinds = state_of(me);
    if (kinds->waiters.len && kinds->waiters.at[kinds->waiters.len - 1].question > kinds->asked)
        ask_kinds(me, ++kinds->asked);
    return false;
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

// A request that goes on may let others begin, and these are added to the waiters.
static void on_message(actor_t *me, uint64_t question, const ProtobufCMessage *body) {
    gateway_kinds_t *kinds = state_of(me);
    bool has_failed = body->descriptor != &api__kinds__descriptor;
    bool has_all = has_failed || learn(kinds, (const Api__Kinds *)body), is_awaited = false;
    if (has_all && !has_failed) kinds->recent_until_ms = actor_now_ms(me) + KINDS_RECENT_MS;
    size_t kept = 0;
    for (size_t i = 0; i < kinds->waiters.len; i++) {
        kinds_waiter_t waiter = kinds->waiters.at[i];
        gateway_request_t *r = gateway_find(me, waiter.request);
        if (!r) continue; // its client is gone
        is_awaited |= waiter.question == question;
        if (waiter.question != question || !has_all) {
            kinds->waiters.at[kept++] = waiter;
            continue;
        }
        r->lacks_kinds = has_failed;
        gateway_continue(me, r);
    }
    kinds->waiters.len = kept;
    if (is_awaited && !has_all) ask_kinds(me, question);
}

static err_t start(actor_t *me, why_t *why) {
    state_of(me)->scheme = &scheme_compiled;
    return ERR_OK;
}

static void stop(actor_t *me) {
    scheme_unref(&state_of(me)->scheme);
    kinds_reply_done(&state_of(me)->reply);
    vec_done(&state_of(me)->waiters);
}

const gateway_module_t kinds_module = {.state_size = sizeof(gateway_kinds_t),
                                       .start = start,
                                       .on_message = on_message,
                                       .after_http = ask_for_waiters,
                                       .stop = stop};
