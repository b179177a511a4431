// gateway_api_rules - turns the rules of a route into steps (gateway_api_plan.h).
//
// A rule with a filter or a field that Troupe lacks answers with an error. A match that Troupe
// lacks is dropped. If a rule has both, it fails for all requests that the match might have taken.
// A rule answers 403 if an access policy targets it, or one of its backends.
//
// Such a rule may guard its paths, so each of its matches also gets a fence (ingress_fence.h).
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "actors/shared/routing/ingress_fence.h"
#include "runtime/api/check.h"
#include "runtime/base/str_list.h"
#include "runtime/format/duration.h"
#include "runtime/format/percent.h"
#include <ctype.h>

#define PLAIN "/._~-" // the same as in gateway_api.lua
enum { WEIGHT_MAX = 1000 * 1000, TIMEOUT_MAX_MS = 7 * 24 * 3600 * 1000 };
enum { RANK_QUERY = 1, RANK_HEADER = 1 << 10, RANK_METHOD = 1 << 20, CONDITIONS_MAX = 64 };

typedef struct {
    gateway_api_planner_t *p;
    gateway_api_result_t *route;
    gateway_api_rules_t rules;
    gateway_api_match_t **end;
    size_t number;                  // the present rule; the first is 1
    gateway_api_fault_t why;        // the first thing in the route that Troupe lacks
    gateway_api_fault_t protection; // the first access policy for the route or one of its rules
    const char *failure; // the action of all rules, or NULL if they are judged one by one
    bool has_served_rule;
    bool has_protected_backend; // in the present rule
    bool is_terminated;         // as in a match
} gateway_api_reader_t;

static bool refuse(gateway_api_reader_t *r, const char *what, const char *name) {
    return gateway_api_fail(r->p, &r->why, "UnsupportedValue",
                            "Dropped Rule %zu: Troupe does not support %s%.100s", r->number, what,
                            name);
}

// Arguments that are NULL are left out.
static void add_step(text_t *steps, const char *name, const char *first, const char *second) {
    const char *const arguments[] = {first, second};
    if (name) text_addf(steps, "|%s", name);
    for (size_t i = 0; i < LENGTH_OF(arguments) && arguments[i]; i++) {
        text_addc(steps, ',');
        percent_encode(steps, arguments[i], strlen(arguments[i]), PLAIN);
    }
}

static bool is_token(const char *text) {
    for (const char *c = text; *c; c++)
        if (!isalnum((unsigned char)*c) && !strchr("!#$%&'*+-.^_`|~", *c)) return false;
    return *text;
}

static bool is_printable(const char *text) {
    for (const char *c = text; *c; c++)
        if (iscntrl((unsigned char)*c) && *c != '\t') return false;
    return true;
}

static bool has_only(gateway_api_reader_t *r, const node_t *map, const char *const *known) {
    if (!map || map->type == NODE_NULL) return true;
    if (map->type != NODE_MAP) return refuse(r, "this form of it", "");
    for (const node_t *field = map->first; field; field = field->next)
        if (!str_list_ended_has(known, field->key)) return refuse(r, "the field ", field->key);
    return true;
}

#define FIELDS(...) ((const char *const[]){__VA_ARGS__, nullptr})

// A list of another form would be read as empty.
static bool has_lists(gateway_api_reader_t *r, const node_t *map, const char *const *keys) {
    for (; *keys; keys++) {
        const node_t *list = node_get(map, *keys);
        if (list && list->type != NODE_LIST && list->type != NODE_NULL)
            return refuse(r, "this form of ", *keys);
    }
    return true;
}

// ---- filters ------------------------------------------------------------------------------------

// HAProxy sets the headers that delimit a message.
static bool add_header(gateway_api_reader_t *r, text_t *steps, const char *step, const char *name,
                       const char *value) {
    static const char *const framing[] = {"content-length", "transfer-encoding", "connection",
                                          "upgrade"};
    bool is_valid = is_token(name) && is_printable(or_empty(value));
    for (size_t i = 0; i < LENGTH_OF(framing); i++) is_valid &= strcasecmp(name, framing[i]) != 0;
    if (strcasecmp(name, "host") == 0)
        is_valid &= streq(step, "set") && !value[strcspn(value, " \t/\\@?#")] && *value;
    if (!is_valid) return refuse(r, "this change of the header ", name);
    add_step(steps, step, name, value);
    return true;
}

static bool add_headers(gateway_api_reader_t *r, text_t *steps, const node_t *filter,
                        const char *const names[static 3]) {
    const char *const *lists = FIELDS("set", "add", "remove");
    bool is_valid = has_only(r, filter, lists) && has_lists(r, filter, lists);
    GATEWAY_API_EACH(one, filter, "remove")
        is_valid &= add_header(r, steps, names[2], one->type == NODE_STRING ? one->text : "", NULL);
    for (size_t i = 0; i < 2; i++)
        GATEWAY_API_EACH(one, filter, i ? "add" : "set")
            is_valid &= has_only(r, one, FIELDS("name", "value")) &&
                        add_header(r, steps, names[i], gateway_api_text(one, "name", ""),
                                   gateway_api_text(one, "value", ""));
    return is_valid;
}

static bool add_path(gateway_api_reader_t *r, text_t *steps, const node_t *path) {
    if (!path) return true;
    if (!has_only(r, path, FIELDS("type", "replaceFullPath", "replacePrefixMatch"))) return false;
    const char *type = gateway_api_text(path, "type", "");
    bool is_full = streq(type, "ReplaceFullPath");
    const char *value = node_get_str(path, is_full ? "replaceFullPath" : "replacePrefixMatch");
    if (!value || (!is_full && !streq(type, "ReplacePrefixMatch")))
        return refuse(r, "the path modifier ", type);
    text_t encoded = {.arena = steps->arena};
    if (*value != '/') text_addc(&encoded, '/');
    for (const char *c = value; *c; c++)
        if (*c == '%' && isxdigit((unsigned char)c[1]) && isxdigit((unsigned char)c[2]))
            text_addc(&encoded, '%');
        else
            percent_encode(&encoded, c, 1, PLAIN "!$&'()*+,;=:@");
    while (!is_full && encoded.len && encoded.at[encoded.len - 1] == '/')
        encoded.at[--encoded.len] = 0;
    add_step(steps, is_full ? "path" : "prefix", encoded.at, NULL);
    return true;
}

// Adds a redirect or a rewrite.
static bool add_target(gateway_api_reader_t *r, text_t *steps, const node_t *filter,
                       bool redirects) {
    enum { MOVED = 301, FOUND = 302, SEE_OTHER = 303, TEMPORARY = 307, PERMANENT = 308 };
    const char *host = gateway_api_text(filter, "hostname", "");
    const char *scheme = gateway_api_text(filter, "scheme", "");
    int64_t code = gateway_api_number(filter, "statusCode", FOUND);
    int64_t port = gateway_api_number(filter, "port", 0);
    if (!has_only(r, filter,
                  redirects ? FIELDS("hostname", "path", "scheme", "port", "statusCode")
                            : FIELDS("hostname", "path")))
        return false;
    if (*host && !rule_holds(rule_dns_subdomain, host)) return refuse(r, "the hostname ", host);
    if (*scheme && !streq(scheme, "http") && !streq(scheme, "https"))
        return refuse(r, "the scheme ", scheme);
    if (((code < MOVED || code > SEE_OTHER) && code != TEMPORARY && code != PERMANENT) ||
        port < 0 || port > UINT16_MAX)
        return refuse(r, "this status code or port", "");
    if (redirects)
        text_addf(steps, "|redirect,%d,%s,%s,%d", (int)code, scheme, host, (int)port);
    else if (*host)
        add_step(steps, "set", "host", host);
    return add_path(r, steps, node_get(filter, "path"));
}

static bool add_cors(gateway_api_reader_t *r, text_t *steps, const node_t *filter) {
    enum { MAX_AGE_DEFAULT_S = 5 };
    static const char *const lists[] = {"allowOrigins", "allowMethods", "allowHeaders",
                                        "exposeHeaders"};
    if (!has_only(r, filter,
                  FIELDS(lists[0], lists[1], lists[2], lists[3], "allowCredentials", "maxAge")))
        return false;
    const node_t *credentials = node_get(filter, "allowCredentials");
    text_addf(steps, "|cors,%d,%lld", credentials && credentials->is_true,
              (long long)gateway_api_number(filter, "maxAge", MAX_AGE_DEFAULT_S));
    for (size_t i = 0; i < LENGTH_OF(lists); i++) {
        text_t joined = {.arena = steps->arena};
        GATEWAY_API_EACH(one, filter, lists[i]) {
            if (one->type != NODE_STRING || !is_printable(one->text))
                return refuse(r, "a value in ", lists[i]);
            text_addf(&joined, "%s%s", joined.len ? ", " : "", one->text);
        }
        add_step(steps, NULL, text_str(&joined), NULL);
    }
    return true;
}

static bool add_filter(gateway_api_reader_t *r, text_t *steps, const node_t *filter) {
    static const char *const request[] = {"set", "add", "remove"};
    static const char *const response[] = {"response_set", "response_add", "response_remove"};
    const char *type = gateway_api_text(filter, "type", "");
    char *key = arena_strdup(steps->arena, streq(type, "URLRewrite") ? "urlRewrite"
                                           : streq(type, "CORS")     ? "cors"
                                                                     : type);
    *key = (char)tolower((unsigned char)*key);
    const node_t *found = node_get(filter, key);
    if (!found) return refuse(r, "the filter ", type);
    if (!has_only(r, filter, FIELDS("type", key))) return false;
    if (streq(type, "RequestHeaderModifier")) return add_headers(r, steps, found, request);
    if (streq(type, "ResponseHeaderModifier")) return add_headers(r, steps, found, response);
    if (streq(type, "RequestRedirect")) return add_target(r, steps, found, true);
    if (streq(type, "URLRewrite")) return add_target(r, steps, found, false);
    if (streq(type, "CORS")) return add_cors(r, steps, found);
    return refuse(r, "the filter ", type);
}

// `room_bytes` is what these filters may add to a message. They subtract their part.
static bool add_filters(gateway_api_reader_t *r, text_t *steps, const node_t *owner,
                        ptrdiff_t *room_bytes) {
    const node_t *all = node_get(owner, "filters");
    if (all && (all->type != NODE_LIST || r->route->object.kind >= GATEWAY_API_TLS))
        return refuse(r, "these filters", "");
    bool is_valid = true;
    size_t at = steps->len;
    GATEWAY_API_EACH(filter, owner, "filters") is_valid &= add_filter(r, steps, filter);
    for (; at < steps->len; at += steps->at[at] == '%' ? strlen("%XX") : 1) --*room_bytes;
    static_assert(GATEWAY_API_FILTERS_MAX_BYTES == 10 << 10);
    return *room_bytes >= 0 ? is_valid : refuse(r, "filters of more than 10 KiB", "");
}

// ---- what a rule does ---------------------------------------------------------------------------

// HAProxy does not repeat a request that has reached a pod, so the shorter timeout applies.
static bool add_timeout(gateway_api_reader_t *r, text_t *steps, const node_t *timeouts) {
    enum { NS_PER_MS = 1000 * 1000 };
    static const char *const keys[] = {"request", "backendRequest"};
    int64_t shortest_ms = TIMEOUT_MAX_MS, ns;
    bool has_one = false;
    if (!has_only(r, timeouts, FIELDS(keys[0], keys[1]))) return false;
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        const char *text = node_get_str(timeouts, keys[i]);
        if (!text) continue;
        if (duration_parse(text, strlen(text), &ns)) return refuse(r, "the timeout ", text);
        if (ns >= NS_PER_MS && ns / NS_PER_MS < shortest_ms) shortest_ms = ns / NS_PER_MS;
        has_one = true;
    }
    if (has_one) text_addf(steps, "|timeout,%lld", (long long)shortest_ms);
    return true;
}

static int weight_of(const node_t *reference) {
    int64_t weight = gateway_api_number(reference, "weight", 1);
    return weight < 0 ? 0 : weight > WEIGHT_MAX ? WEIGHT_MAX : (int)weight;
}

// A backend that is not valid keeps its part of the requests, and they fail.
static bool add_backends(gateway_api_reader_t *r, text_t *steps, const node_t *rule,
                         ptrdiff_t room_bytes) {
    long long total = 0;
    bool is_valid = true;
    GATEWAY_API_EACH(one, rule, "backendRefs") total += weight_of(one);
    if (total > 1) text_addf(steps, "|pick,%lld", total);
    GATEWAY_API_EACH(one, rule, "backendRefs") {
        const ingress_upstream_t *backend =
            gateway_api_find_backend(r->p, r->route, one, r->is_terminated);
        assert(backend || r->route->unresolved.reason);
        text_addf(steps, "|to,%d,%s", weight_of(one), backend ? backend->name : "");
        is_valid &=
            has_only(r, one,
                     FIELDS("group", "kind", "namespace", "name", "port", "weight", "filters"));
        is_valid &= add_filters(r, steps, one, &(ptrdiff_t){room_bytes});
        if (!backend) continue;
        r->has_protected_backend |= !gateway_api_check_backend(r->p, &r->protection, backend);
        gateway_api_use_t use = {.backend = backend, .next = r->rules.uses};
        r->rules.uses = arena_dup(r->p->arena, &use, sizeof use);
    }
    return is_valid;
}

// ---- matches ------------------------------------------------------------------------------------

// Only the first condition for a name counts.
static bool add_conditions(gateway_api_reader_t *r, text_t *steps, const node_t *match,
                           bool is_header, uint64_t *rank) {
    const char *seen[CONDITIONS_MAX];
    size_t len = 0;
    bool is_valid = true;
    GATEWAY_API_EACH(one, match, is_header ? "headers" : "queryParams") {
        char *name = arena_strdup(steps->arena, gateway_api_text(one, "name", ""));
        const char *type = gateway_api_text(one, "type", "Exact");
        for (char *c = name; is_header && *c; c++) *c = (char)tolower((unsigned char)*c);
        is_valid &= has_only(r, one, FIELDS("type", "name", "value"));
        if (str_list_has(seen, len, name)) continue;
        if (len == CONDITIONS_MAX) return refuse(r, "so many conditions", "");
        seen[len++] = name;
        *rank += is_header ? RANK_HEADER : RANK_QUERY;
        if (streq(type, "Exact"))
            add_step(steps, is_header ? "header" : "query", name,
                     gateway_api_text(one, "value", ""));
        else
            is_valid = refuse(r, "a match of type ", type);
    }
    return is_valid;
}

// Returns the path as in the table, or NULL.
static const char *path_key(gateway_api_reader_t *r, const char *type, const char *value) {
    bool is_exact = streq(type, "Exact");
    if (!is_exact && !streq(type, "PathPrefix")) return refuse(r, "a match of type ", type), NULL;
    const char *normal =
        ingress_normal_path(&r->p->scratch, value, is_exact ? INGRESS_EXACT : INGRESS_PREFIX);
    size_t segments = 0;
    for (const char *c = normal; *c; c++) segments += *c == '/';
    if (*value != '/' || strlen(normal) > INGRESS_PATH_MAX_BYTES ||
        segments > GATEWAY_API_SEGMENTS_MAX)
        return refuse(r, "the path ", value), NULL;
    text_t key = {.arena = &r->p->scratch};
    text_add(&key, is_exact ? "=" : "");
    percent_encode(&key, normal, strlen(normal), PLAIN);
    return text_str(&key);
}

static const char *http_path(gateway_api_reader_t *r, text_t *steps, const node_t *match,
                             uint64_t *rank) {
    const node_t *path = node_get(match, "path");
    const char *method = node_get_str(match, "method");
    if (method) add_step(steps, "method", method, NULL);
    if (method) *rank += RANK_METHOD;
    return path_key(r, gateway_api_text(path, "type", "PathPrefix"),
                    gateway_api_text(path, "value", "/"));
}

static const char *grpc_path(gateway_api_reader_t *r, text_t *steps, const node_t *match,
                             uint64_t *rank) {
    const node_t *call = node_get(match, "method");
    const char *service = gateway_api_text(call, "service", "");
    const char *method = gateway_api_text(call, "method", "");
    const char *type = gateway_api_text(call, "type", "Exact");
    if (!streq(type, "Exact")) return refuse(r, "a match of type ", type), NULL;
    if (*method && !*service) add_step(steps, "call", method, NULL);
    if (*method && !*service) *rank += RANK_METHOD;
    // A match of all calls leaves other requests to the HTTPRoutes of its host.
    if (!*method && !*service) add_step(steps, "type", "application/grpc", NULL);
    if (!*method && !*service) *rank += RANK_HEADER;
    return path_key(r, *service && *method ? "Exact" : "PathPrefix",
                    arena_printf(steps->arena, "/%s/%s", service, *service ? method : ""));
}

static bool has_known_fields(gateway_api_reader_t *r, const node_t *match) {
    if (!has_lists(r, match, FIELDS("headers", "queryParams"))) return false;
    if (r->route->object.kind == GATEWAY_API_GRPC)
        return has_only(r, match, FIELDS("method", "headers")) &&
               has_only(r, node_get(match, "method"), FIELDS("type", "service", "method"));
    return has_only(r, match, FIELDS("path", "headers", "queryParams", "method")) &&
           has_only(r, node_get(match, "path"), FIELDS("type", "value"));
}

static void keep_match(gateway_api_reader_t *r, gateway_api_match_t match) {
    arena_t *arena = r->p->arena;
    match.path = arena_strdup(arena, match.path);
    match.conditions = arena_strdup(arena, match.conditions);
    match.bytes = strlen(match.conditions) + strlen(match.actions);
    match.is_terminated = r->is_terminated;
    *r->end = arena_dup(arena, &match, sizeof match);
    r->end = &(*r->end)->next;
}

// Limits a failing match to the paths that it might have taken. It goes before all other rules of
// its host: their paths may be longer, and lead to the same pods.
static void add_pattern_fence(gateway_api_reader_t *r, const node_t *match,
                              gateway_api_match_t failing) {
    text_t steps = {.arena = &r->p->scratch};
    arena_t *arena = steps.arena;
    const char *value = gateway_api_text(node_get(match, "path"), "value", "");
    const char *literal = ingress_fence_start(arena, arena_printf(arena, "%s$", value));
    const char *start =
        arena_printf(arena, "%.*s", INGRESS_PATH_MAX_BYTES,
                     *literal == '/' ? ingress_normal_path(arena, literal, INGRESS_EXACT) : "/");
    add_step(&steps, "start", start, NULL);
    text_add(&steps, failing.conditions);
    keep_match(r, (gateway_api_match_t){.path = GATEWAY_API_FENCES,
                                        .conditions = text_str(&steps),
                                        .actions = failing.actions,
                                        .rank = UINT64_MAX});
}

// Keeps the other spellings of a failing match's path from the rules with shorter paths.
static void add_path_fence(gateway_api_reader_t *r, gateway_api_match_t failing) {
    const bool is_exact = *failing.path == '=';
    const char *path = failing.path + is_exact;
    const size_t spared_len = strlen(path) + is_exact;
    if (!*path) return;
    keep_match(r, (gateway_api_match_t){.path = GATEWAY_API_FENCES,
                                        .conditions =
                                            arena_printf(&r->p->scratch, "|%s,%s%s|spare,%zu",
                                                         is_exact ? "like" : "start", path,
                                                         failing.conditions, spared_len),
                                        .actions = failing.actions,
                                        .rank = spared_len});
}

// `match` NULL: it matches all requests.
static void add_match(gateway_api_reader_t *r, const node_t *match, const char *actions,
                      bool fails) {
    bool is_grpc = r->route->object.kind == GATEWAY_API_GRPC;
    text_t steps = {.arena = &r->p->scratch};
    gateway_api_match_t added = {.actions = *actions ? actions : GATEWAY_API_FAIL};
    added.path = (is_grpc ? grpc_path : http_path)(r, &steps, match, &added.rank);
    bool is_valid = added.path && has_known_fields(r, match);
    is_valid &= add_conditions(r, &steps, match, true, &added.rank);
    is_valid &= add_conditions(r, &steps, match, false, &added.rank);
    if (!is_valid && !fails) return;
    r->has_served_rule |= !fails;
    r->rules.has_guard |= fails;
    text_add(&steps, is_grpc ? "|grpc" : "");
    added.conditions = text_str(&steps);
    if (!added.path) return add_pattern_fence(r, match, added);
    keep_match(r, added);
    if (fails) add_path_fence(r, added);
}

static void add_rule(gateway_api_reader_t *r, const node_t *rule) {
    static const char *const known[] = {"name",    "backendRefs", "matches",
                                        "filters", "timeouts",    NULL};
    static const char *const of_streams[] = {"name", "backendRefs", NULL};
    bool is_stream = r->route->object.kind >= GATEWAY_API_TLS;
    text_t actions = {.arena = &r->p->scratch};
    r->number++;
    r->has_protected_backend = false;
    bool is_valid =
        has_only(r, rule, is_stream ? of_streams : known) && has_lists(r, rule, FIELDS("matches"));
    ptrdiff_t room_bytes = GATEWAY_API_FILTERS_MAX_BYTES;
    is_valid &= add_filters(r, &actions, rule, &room_bytes);
    is_valid &= add_timeout(r, &actions, node_get(rule, "timeouts"));
    is_valid &= add_backends(r, &actions, rule, room_bytes);
    const char *name = gateway_api_text(rule, "name", ""), *failure = r->failure;
    if (*name && !gateway_api_check_protection(r->p, &r->protection, &r->route->object, name))
        failure = GATEWAY_API_REFUSE;
    if (r->has_protected_backend) failure = GATEWAY_API_REFUSE;
    if (!failure && !is_valid) failure = GATEWAY_API_FAIL;
    const node_t *match = is_stream ? NULL : gateway_api_first(rule, "matches");
    const char *kept = failure ? failure : arena_strdup(r->p->arena, text_str(&actions));
    do add_match(r, match, kept, failure);
    while (match && (match = match->next));
}

static void add_rules(gateway_api_reader_t *r, const node_t *spec, bool is_terminated) {
    const node_t *rule = gateway_api_first(spec, "rules");
    r->number = 0;
    r->is_terminated = is_terminated;
    do add_rule(r, rule);
    while (rule && (rule = rule->next));
}

// A BackendTLSPolicy applies to a TLSRoute only where a listener ends TLS. So a route with both
// kinds of listeners has two sets of backends.
static void add_all_rules(gateway_api_reader_t *r, const node_t *spec, unsigned modes) {
    const unsigned terminates = 1U << GATEWAY_API_MODE_TERMINATE;
    if (modes != terminates) add_rules(r, spec, false);
    if (modes & terminates) add_rules(r, spec, true);
}

gateway_api_rules_t gateway_api_read_rules(gateway_api_planner_t *p, gateway_api_result_t *route,
                                           const node_t *spec, unsigned modes) {
    gateway_api_reader_t r = {.p = p, .route = route};
    r.end = &r.rules.matches;
    gateway_api_check_fields(p, &r.why, "UnsupportedValue", spec,
                             FIELDS("parentRefs", "hostnames", "rules", "useDefaultGateways"));
    if (r.why.reason) r.failure = GATEWAY_API_FAIL;
    if (!gateway_api_check_protection(p, &r.protection, &route->object, ""))
        r.failure = GATEWAY_API_REFUSE;
    add_all_rules(&r, spec, modes);
    if (!r.protection.reason &&
        object_annotation(route->object.message, GATEWAY_API_WAS_PROTECTED)) {
        r = (gateway_api_reader_t){.p = p, .route = route, .failure = GATEWAY_API_REFUSE};
        r.end = &r.rules.matches;
        gateway_api_fail(p, &r.protection, GATEWAY_API_PROTECTED,
                         "requests are refused, because the route has come back without its access "
                         "policy; to open it, remove its annotation " GATEWAY_API_WAS_PROTECTED);
        add_all_rules(&r, spec, modes);
    }
    *(r.has_served_rule ? &route->partial : &route->refusal) =
        r.protection.reason ? r.protection : r.why;
    return r.rules;
}

// ---- routes that are not served -----------------------------------------------------------------

void gateway_api_close_paths(gateway_api_rules_t *rules) {
    rules->uses = nullptr;
    for (gateway_api_match_t *m = rules->matches; m; m = m->next) {
        if (!streq(m->actions, GATEWAY_API_REFUSE)) m->actions = GATEWAY_API_FAIL;
        m->bytes = strlen(m->conditions) + strlen(m->actions);
    }
}

gateway_api_rules_t gateway_api_close_hosts(gateway_api_planner_t *p, gateway_api_kind_t kind,
                                            bool has_guard) {
    gateway_api_reader_t r = {.p = p, .rules.has_guard = has_guard};
    const gateway_api_match_t all = {.path = "", .conditions = "", .actions = GATEWAY_API_FAIL};
    r.end = &r.rules.matches;
    keep_match(&r, all);
    if (has_guard && kind < GATEWAY_API_TLS) add_pattern_fence(&r, nullptr, all);
    r.is_terminated = true;
    if (kind == GATEWAY_API_TLS) keep_match(&r, all);
    return r.rules;
}
