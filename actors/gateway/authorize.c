// authorize - users of requests, and what they may be told. Rights are the API server's to decide.
#include "actors/gateway/gateway.h"
#include "runtime/api/selector_clause.h"

const user_t *gateway_identify(const gateway_state_t *g, open_t *o) {
    const char *what = "";
    const user_t *user = users_authenticate(&g->users, &o->arena, o->http);
    if (!user) {
        gateway_send_status(o, status_new(&o->arena, 401, "Unauthorized", "Unauthorized"));
        return NULL;
    }
    const user_t *other = users_impersonate(&o->arena, user, o->http, &what);
    if (!other)
        gateway_send_text(o, 500, "text/plain; charset=utf-8",
                          arena_printf(&o->arena,
                                       "Internal Server Error: \"%s\": requested [%s] without "
                                       "impersonating a user\n",
                                       o->http->path, what));
    return other;
}

// GET /apis is the verb "get" on that path.
const char *gateway_verb_of_path(arena_t *arena, const char *method) {
    char *verb = arena_strdup(arena, method);
    for (char *c = verb; *c; c++)
        if (*c >= 'A' && *c <= 'Z') *c = (char)(*c - 'A' + 'a');
    return verb;
}

static bool authorize_route(actor_t *me, open_t *o, const rest_route_t *route, const user_t *user,
                            const char *verb) {
    // Probes must work without an API server.
    bool is_probe = route->kind == ROUTE_HEALTH && !user->token && !user->by;
    if (is_probe || user_is_master(user)) return true;
    Api__Authorize ask = API__AUTHORIZE__INIT;
    Api__Resource resource = API__RESOURCE__INIT;
    ask.as = user_identity(&o->arena, user);
    if (verb) {
        resource.group = route->group;
        resource.version = route->version;
        resource.plural = route->plural;
        // A namespace is in itself, as in the API server's own check.
        bool is_namespace = !*route->group && streq(route->plural, "namespaces");
        resource.namespace_ = is_namespace ? route->name : route->ns;
        resource.name = route->name;
        resource.subresource = route->sub;
        ask.resource = &resource;
        ask.verb = verb;
    } else {
        ask.verb = gateway_verb_of_path(&o->arena, o->http->method);
        ask.path = o->http->path;
    }
    o->ask = actor_ask(me, API_SERVER, &ask.base, ANSWER_TIMEOUT_MS, o->id);
    return false;
}

bool gateway_authorize(actor_t *me, open_t *o, const user_t *user, const char *verb) {
    return authorize_route(me, o, &o->route, user, verb);
}

// The question must be the one that the API server asks itself about the translated request.
bool gateway_authorize_body(actor_t *me, open_t *o, const char *verb) {
    if (o->is_allowed || !o->http->body.len || !translate_reads_body(&o->route, verb)) return true;
    rest_route_t route = *translate_unalias(&o->arena, &o->route);
    if (streq(verb, "deletecollection"))
        route.name = or_empty(
            field_selector_value(&o->arena, http_query(o->http, "fieldSelector"), "metadata.name"));
    o->is_allowed = authorize_route(me, o, &route, o->user, verb);
    o->awaits_rights = !o->is_allowed;
    return o->is_allowed;
}
