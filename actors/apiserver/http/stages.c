// stages - takes each request through the table of stages, and then starts its handler.
//
// A user without rights must learn nothing but that. So a stage that finds a fault in a request
// stores it in r->refusal, which is sent after the authorization.
#include "actors/apiserver/http/discovery/discovery.h"
#include "actors/apiserver/http/rest/translate_body.h"
#include "actors/apiserver/http/tables.h"
#include "runtime/format/duration.h"

const char *gateway_query(const void *http, const char *name) { return http_query(http, name); }

static size_t query_all(const void *http, const char *name, const char **ret_values, size_t max) {
    return http_query_all(http, name, ret_values, max);
}

// ---- headers ------------------------------------------------------------------------------------
static bool choose_route(actor_t *me, gateway_request_t *r) {
    static const gateway_handler_t *const routes[] = {GATEWAY_ROUTES(GATEWAY_ADDRESS_OF)};
    r->route = route_parse(&r->arena, r->http->path);
    const rest_call_t call = {.method = r->http->method, .query = gateway_query, .arg = r->http};
    if (r->route.kind == ROUTE_OBJECTS) r->verb = translate_verb(&r->route, &call);
    size_t i = 0;
    while (i + 1 < LENGTH_OF(routes) && !routes[i]->matches(r)) i++;
    gateway_set_handler(r, routes[i]);
    return true;
}

#define MEDIA_TYPES "application/json, application/yaml, application/vnd.kubernetes.protobuf"
#define WATCH_TYPES \
    ", application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch"
static const Meta__Status *refuse_accept(gateway_request_t *r, bool is_discovery) {
    // A known type in a form that this has not.
    if (is_discovery || media_is_known(http_request_header(r->http, "Accept")))
        return status_new(&r->arena, 406, "NotAcceptable",
                          "only the following media types are accepted: " MEDIA_TYPES);
    return translate_refusal(&r->arena, 406, "NotAcceptable",
                             http_query(r->http, "watch")
                                 ? "406: Not Acceptable\n\nAvailable "
                                   "representations: " MEDIA_TYPES WATCH_TYPES
                                 : "406: Not Acceptable\n\nAvailable "
                                   "representations: " MEDIA_TYPES);
}

static bool check_headers(actor_t *me, gateway_request_t *r) {
    bool is_discovery = r->route.kind == ROUTE_CORE || r->route.kind == ROUTE_GROUPS;
    unsigned shapes = is_discovery ? MEDIA_SHAPES_OF_DISCOVERY : MEDIA_SHAPES_OF_OBJECTS;
    const char *accept = http_request_header(r->http, "Accept");
    if (r->route.kind == ROUTE_OBJECTS && accept && strchr(accept, '*') &&
        !discovery_has_group(&scheme_compiled, r->route.group))
        shapes |= MEDIA_TAKES_WILDCARD;
    bool has_own_types =
        r->handler->ignores_accept || streq(r->route.sub, "log") || streq(r->route.sub, "proxy");
    if (!has_own_types && !media_negotiate(accept, shapes, &r->form.media))
        r->refusal = refuse_accept(r, is_discovery);
    return true;
}

// The option has no further effect: a client that sets it ends the request itself.
static bool check_timeout(actor_t *me, gateway_request_t *r) {
    const char *text = http_query(r->http, "timeout");
    int64_t nanos;
    if (is_empty(text) || streq(r->route.sub, "proxy") ||
        !duration_parse(text, strlen(text), &nanos))
        return true;
    gateway_send_status(
        r,
        status_bad_request(
            &r->arena,
            arena_printf(
                &r->arena,
                "invalid timeout specified in the request URL - time: invalid duration \"%.100s\"",
                text)));
    return false;
}

static bool check_size(actor_t *me, gateway_request_t *r) {
    if (r->http->is_body_too_large && !r->refusal)
        r->refusal = status_new(&r->arena, 413, "RequestEntityTooLarge",
                                arena_printf(&r->arena, "Request entity too large: limit is %d",
                                             HTTP_BODY_MAX_BYTES));
    return true;
}

// ---- requests for objects -----------------------------------------------------------------------
static bool find_resource(actor_t *me, gateway_request_t *r) {
    rest_route_t *route = &r->route;
    r->form.scheme = scheme_ref(gateway_scheme(me));
    if (r->handler != &objects_route) return true;
    if (r->lacks_kinds) { // the resource may exist, and clients would believe a 404
        gateway_send_status(r, status_from_err(&r->arena, ERR_UNAVAILABLE,
                                               "no API server has told the custom kinds yet"));
        return false;
    }
    // In a custom group, only the resources that are served are paths.
    if (!discovery_has_group(&scheme_compiled, route->group) &&
        !scheme_by_plural(r->form.scheme, route->group, route->version, route->plural)) {
        route->kind = ROUTE_UNKNOWN;
        gateway_set_handler(r, &pages_route);
    }
    return true;
}

// Custom objects have no form in protobuf, but their Scale has. False: the client takes no other.
static bool choose_text(gateway_request_t *r) {
    media_t media;
    if (r->form.media.type != MEDIA_PROTOBUF || streq(r->route.sub, "scale")) return true;
    if (!media_negotiate_text(http_request_header(r->http, "Accept"), &media)) return false;
    r->form.media = media;
    return true;
}

static void translate_request(gateway_request_t *r, void *wall_ms) {
    const rest_call_t call = {.scheme = r->form.scheme,
                              .method = r->http->method,
                              .content_type = http_request_header(r->http, "Content-Type"),
                              .user_agent = http_request_header(r->http, "User-Agent"),
                              .body = r->http->body,
                              .now_wall_ms = *(const int64_t *)wall_ms,
                              .is_audited = r->audit && r->audit->level != AUDIT_NONE,
                              .query = gateway_query,
                              .query_all = query_all,
                              .arg = r->http};
    r->refusal = translate_within_budget(gateway_body_arena(r), &r->route, &call, &r->translated);
    if (r->refusal) return;
    const kind_t *k = r->translated.kind;
    if (r->translated.answer == ANSWER_WATCH && r->form.media.type == MEDIA_YAML) {
        r->refusal = status_new(&r->arena, 406, "NotAcceptable",
                                "only the following media types are accepted: "
                                "application/json;stream=watch, "
                                "application/vnd.kubernetes.protobuf;stream=watch");
        return;
    }
    bool is_review = k->strategy & STRATEGY_ANSWERED;
    if ((is_review && r->form.media.shape != SHAPE_OBJECT) ||
        (kind_is_custom(k) && !choose_text(r)))
        r->refusal = refuse_accept(r, true);
    else
        r->refusal = answer_check_shape(&r->arena, &r->form, &r->translated);
}

static void on_translated(actor_t *me, gateway_request_t *r, void *arg) { gateway_continue(me, r); }

static bool read_body(actor_t *me, gateway_request_t *r) {
    static const gateway_step_t step = {translate_request, on_translated};
    if (r->handler != &objects_route || r->refusal) return true;
    int64_t wall_ms = actor_wall_ms(me);
    if (!r->http->body.len) {
        translate_request(r, &wall_ms);
        return true;
    }
    gateway_add_step(me, r, &step, arena_dup(&r->arena, &wall_ms, sizeof wall_ms));
    return false;
}

// ---- the table ----------------------------------------------------------------------------------
static bool send_refusal(actor_t *me, gateway_request_t *r) {
    if (r->refusal) gateway_send_status(r, r->refusal);
    return !r->refusal;
}

static gateway_stage_fn *const stages[] = {
    choose_route,
    check_headers, // before authentication: a 401 has the media type that the client accepts
    gateway_check_oidc,
    gateway_authenticate,
    check_timeout,
    gateway_admit,
    gateway_take_seat, // before any message to the API server, which the seats protect
    gateway_begin_audit,
    gateway_await_kinds,
    gateway_await_extensions,
    gateway_aggregate,
    find_resource,
    gateway_authorize_body, // a user without rights must not make the gateway parse a body
    gateway_authorize_upload,
    gateway_receive_body, // leaves the seat while the client sends
    gateway_take_seat,
    check_size,
    read_body,
    gateway_authorize,
    send_refusal,
    gateway_review_token_file,
    gateway_review_oidc,
    gateway_disturb,
};

void gateway_continue(actor_t *me, gateway_request_t *r) {
    assert(!r->is_started);
    while (r->stage < LENGTH_OF(stages))
        if (!stages[r->stage++](me, r)) return;
    r->is_started = true;
    r->handler->start(me, r);
}
