// authorize - has the stages that find the user of a request and ask the API server for its rights.
#include "actors/apiserver/http/tables.h"
#include "runtime/api/tree/node.h"

typedef struct {
    users_t users;
    map_t verified; // see jwt_verify_cached
} authorize_state_t;

// ---- users --------------------------------------------------------------------------------------
// The name decides only the level of fairness and the entry in the audit log. The API server checks
// the token's claims when it authorizes the request.
static const char *account_of(actor_t *me, arena_t *arena, const char *token) {
    const gateway_state_t *g = actor_state(me);
    authorize_state_t *state = gateway_module_state(me, &authorize_module);
    const jwt_verified_t *verified =
        jwt_verify_cached(arena, g->token_key, &state->verified, token);
    return verified ? verified->subject : "";
}

const char *gateway_account_uid(actor_t *me, arena_t *arena, const char *token) {
    authorize_state_t *state = gateway_module_state(me, &authorize_module);
    const jwt_verified_t *known = jwt_verify_cached(arena, NULL, &state->verified, token);
    node_t *claims;
    if (!known ||
        node_parse_json(arena, known->claims, strlen(known->claims), JWT_MAX_BYTES, &claims, NULL))
        return "";
    const char *uid =
        node_get_str(node_get(node_get(claims, "kubernetes.io"), "serviceaccount"), "uid");
    return uid ? uid
               : or_empty(node_get_str(claims, "kubernetes.io/serviceaccount/service-account.uid"));
}

void gateway_forget_tokens(actor_t *me) {
    jwt_cache_done(&((authorize_state_t *)gateway_module_state(me, &authorize_module))->verified);
}

subject_t gateway_subject(actor_t *me, arena_t *arena, const user_t *user) {
    static const char *const none[] = {"system:unauthenticated", NULL};
    static const char accounts[] = "system:serviceaccount:";
    while (user->by) user = user->by; // whether it may act as another one is not decided yet
    if (!user->token) return (subject_t){user->name, user->uid, user->groups};
    const char *name = account_of(me, arena, user->token);
    if (strncmp(name, accounts, strlen(accounts)) != 0)
        return (subject_t){"system:anonymous", "", none};
    const char *ns = name + strlen(accounts);
    const char **groups = ARENA_ARRAY(arena, const char *, 4);
    groups[0] = "system:serviceaccounts";
    groups[1] = arena_printf(arena, "system:serviceaccounts:%.*s", (int)strcspn(ns, ":"), ns);
    groups[2] = "system:authenticated";
    return (subject_t){arena_strdup(arena, name), "", groups};
}

bool gateway_authenticate(actor_t *me, gateway_request_t *r) {
    const authorize_state_t *state = gateway_module_state(me, &authorize_module);
    const char *what = "";
    const user_t *user = r->user ? r->user : users_authenticate(&state->users, &r->arena, r->http);
    if (!user) {
        gateway_send_status(r, status_new(&r->arena, 401, "Unauthorized", "Unauthorized"));
        return false;
    }
    r->user = users_impersonate(&r->arena, user, r->http, &what);
    if (!r->user) {
        gateway_send_text(r, 500, "text/plain; charset=utf-8",
                          arena_printf(&r->arena,
                                       "Internal Server Error: \"%s\": requested [%s] without "
                                       "impersonating a user\n",
                                       r->http->path, what));
        return false;
    }
    r->sender = gateway_subject(me, &r->arena, r->user);
    return true;
}

bool gateway_review_token_file(actor_t *me, gateway_request_t *r) {
    const authorize_state_t *state = gateway_module_state(me, &authorize_module);
    const char *token = r->translated.reviewed_token;
    const user_t *user = token ? map_get(&state->users.by_token, token) : NULL;
    if (user) translate_set_reviewed(&r->arena, user, &r->translated);
    return true;
}

// ---- rights -------------------------------------------------------------------------------------
// GET /apis is the verb "get" on that path.
const char *gateway_verb_of_path(arena_t *arena, const char *method) {
    char *verb = arena_strdup(arena, method);
    for (char *c = verb; *c; c++)
        if (*c >= 'A' && *c <= 'Z') *c = (char)(*c - 'A' + 'a');
    return verb;
}

// Returns true if the user is allowed without a question to the API server.
static bool authorize_route(actor_t *me, gateway_request_t *r, const rest_route_t *route) {
    const user_t *user = r->user;
    // Probes must work without an API server.
    bool is_probe = route->kind == ROUTE_HEALTH && !user->token && !user->by;
    r->is_allowed = is_probe || user_is_master(user);
    if (r->is_allowed) return true;
    Api__Authorize ask = API__AUTHORIZE__INIT;
    Api__Resource resource = API__RESOURCE__INIT;
    ask.as = user_identity(&r->arena, user);
    if (r->verb) {
        resource.group = route->group;
        resource.version = route->version;
        resource.plural = route->plural;
        // A namespace is in itself, as in the API server's own check.
        bool is_namespace = !*route->group && streq(route->plural, "namespaces");
        resource.namespace_ = is_namespace ? route->name : route->ns;
        resource.name = route->name;
        resource.subresource = route->sub;
        ask.resource = &resource;
        ask.verb = r->verb;
    } else {
        ask.verb = gateway_verb_of_path(&r->arena, r->http->method);
        ask.path = r->http->path;
    }
    r->ask = actor_ask(me, API_SERVER, &ask.base, ANSWER_TIMEOUT_MS,
                       gateway_tag(&authorize_module, r->id));
    return false;
}

static bool has_body(const http_exchange_t *x) { return x->body.len || x->pending_bytes; }

// The question must be the one that the API server asks itself about the translated request.
bool gateway_authorize_body(actor_t *me, gateway_request_t *r) {
    if (r->handler != &objects_route || r->refusal || !has_body(r->http) ||
        !translate_reads_body(&r->route, r->verb))
        return true;
    return authorize_route(me, r, &r->route);
}

// The same for a large body that is passed on as it is.
bool gateway_authorize_upload(actor_t *me, gateway_request_t *r) {
    if (r->is_allowed || !gateway_wants_upload(r)) return true;
    rest_route_t route = r->route;
    if (r->handler == &objects_route) route.name = route_proxied_name(&r->arena, route.name);
    return authorize_route(me, r, &route);
}

bool gateway_authorize(actor_t *me, gateway_request_t *r) {
    // The message of such a request names the user, and the API server authorizes it.
    bool is_translated = r->handler == &objects_route && !r->refusal;
    return is_translated || r->is_allowed || authorize_route(me, r, &r->route);
}

// ---- the module ---------------------------------------------------------------------------------
static void on_message(actor_t *me, uint64_t id, const ProtobufCMessage *body) {
    gateway_request_t *r = gateway_find(me, id);
    if (!r) return;
    r->ask = 0;
    r->is_allowed = body->descriptor == &api__authorized__descriptor;
    if (r->is_allowed)
        gateway_continue(me, r);
    else if (body->descriptor == &actor__failure__descriptor)
        gateway_send_status(r, gateway_failure(r, (const Actor__Failure *)body));
}

static err_t start(actor_t *me, why_t *why) {
    const gateway_state_t *g = actor_state(me);
    authorize_state_t *state = gateway_module_state(me, &authorize_module);
    return users_load(&state->users, g->args.token_file, why);
}

static void stop(actor_t *me) {
    authorize_state_t *state = gateway_module_state(me, &authorize_module);
    users_done(&state->users);
    jwt_cache_done(&state->verified);
}

const gateway_module_t authorize_module = {.state_size = sizeof(authorize_state_t),
                                           .start = start,
                                           .on_message = on_message,
                                           .stop = stop};
