// gateway_api_routes - attaches routes to listeners, and puts their rules into the table.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "runtime/api/suspect.h"

enum { PARENTS_MAX = 32, HOSTS_MAX = 1024, KEY_EXTRA_BYTES = 20 };
enum { CHECKS_MAX = 2 * 1000 * 1000 }; // for one namespace; its newer routes are not attached
enum { RIVAL_CHECKS = 40 };            // for the lookups of one host among other Gateways
enum { ROW_MAX_BYTES = 64 << 10 };     // HAProxy parses a whole row for each request

enum { COST_ROWS, COST_BYTES, COST_BACKENDS, COSTS };
static const share_limit_t limits[COSTS] = {
    [COST_ROWS] = {.what = "matches of routes", .max = 50000},
    [COST_BYTES] = {.what = "bytes of routes", .max = 8 << 20},
    [COST_BACKENDS] = {.what = "backends of routes", .max = 10000},
};

// A listener that serves a route, or keeps its hosts from the Ingresses while it cannot.
typedef struct gateway_api_place {
    const gateway_api_listener_t *listener;
    struct gateway_api_place *next;
} gateway_api_place_t;

// Hosts, listeners and matches are only counted until it is known that their product has room.
typedef struct {
    gateway_api_place_t *places;
    const char **hosts;             // NULL ends them; "" stands for none
    size_t places_len, hosts_bytes; // summed over all hosts at all places
    size_t hosts_len;
    bool is_served; // at one of its places
    unsigned modes; // a bit for the mode of each listener that it is attached to
    gateway_api_rules_t rules;
    bool is_placed; // its rules are in the table
} gateway_api_route_t;

// A route that has no room is not routed as if it did not exist, because a wider rule would get its
// requests. It keeps its paths closed, or at least its hosts. Each stage has shares of its own.
typedef enum { STAGE_SERVED, STAGE_CLOSED_PATHS, STAGE_CLOSED_HOSTS, STAGES } gateway_api_stage_t;
constexpr size_t STAGE_ROW_BYTES = 8 << 10; // each later stage may add that much to a full row

// What the routes of one namespace share.
typedef struct {
    size_t checks; // one for each listener that was tried, and for each hostname at it
    bool *is_judged, *is_allowed; // by the number of the listener
} gateway_api_tenant_t;

// ---- attaching ----------------------------------------------------------------------------------

static gateway_api_tenant_t *find_tenant(gateway_api_planner_t *p, const char *ns) {
    gateway_api_tenant_t *tenant = map_get(&p->tenants, ns);
    if (tenant) return tenant;
    map_put(&p->tenants, ns, tenant = ARENA_NEW(p->arena, gateway_api_tenant_t));
    tenant->is_judged = ARENA_ARRAY(p->arena, bool, p->plan.owners.len + 1);
    tenant->is_allowed = ARENA_ARRAY(p->arena, bool, p->plan.owners.len + 1);
    return tenant;
}

// A selector may be large, so it is evaluated once for each namespace.
static bool judge_namespace(gateway_api_planner_t *p, gateway_api_tenant_t *tenant, const char *ns,
                            const gateway_api_listener_t *l) {
    if (!tenant->is_judged[l->number])
        tenant->is_allowed[l->number] =
            gateway_api_is_allowed(p, l->allowed, l->parent->object.ns, ns);
    tenant->is_judged[l->number] = true;
    return tenant->is_allowed[l->number];
}

static bool covers(const char *pattern, const char *host) {
    return !*pattern || streq(pattern, host) || (*pattern == '*' && has_suffix(host, pattern + 1));
}

// Returns the narrower of the two hosts, or NULL if they have nothing in common.
static const char *shared_host(const gateway_api_listener_t *l, const char *host) {
    assert(l->host && host);
    if (l->mode == GATEWAY_API_MODE_TCP || covers(host, l->host)) return l->host;
    return covers(l->host, host) ? host : NULL;
}

// Returns false if the two have no host in common.
static bool add_place(gateway_api_planner_t *p, gateway_api_route_t *route,
                      const gateway_api_listener_t *l) {
    size_t len = 0, bytes = 0;
    for (const char **one = route->hosts; *one; one++) {
        const char *host = shared_host(l, *one);
        len += !!host;
        bytes += strlen(or_empty(host));
    }
    if (!len || !(gateway_api_serves(l) || l->is_beside_ingresses)) return len;
    route->is_served |= gateway_api_serves(l);
    route->places_len += len;
    route->hosts_bytes += bytes;
    const gateway_api_place_t place = {.listener = l, .next = route->places};
    route->places = arena_dup(p->arena, &place, sizeof place);
    return true;
}

typedef enum { NO_LISTENER, NOT_ALLOWED, NO_HOST, TAKEN, ATTACHED } gateway_api_outcome_t;

static gateway_api_outcome_t attach_to(gateway_api_planner_t *p, gateway_api_tenant_t *tenant,
                                       const gateway_api_object_t *object,
                                       gateway_api_route_t *route, gateway_api_listener_t *l) {
    if (!(l->kinds & 1U << object->kind) || !judge_namespace(p, tenant, object->ns, l))
        return NOT_ALLOWED;
    tenant->checks += route->hosts_len;
    if (l->last_route != object->message && !add_place(p, route, l)) return NO_HOST;
    l->last_route = object->message;
    return ATTACHED;
}

// Returns false if other Gateways get all of the route's hosts at the listener.
static bool check_rivals(gateway_api_planner_t *p, gateway_api_tenant_t *tenant,
                         const gateway_api_route_t *route, const gateway_api_listener_t *l,
                         gateway_api_fault_t *conflict) {
    if (!l->has_rival) return true;
    bool has_host = false;
    for (const char **one = route->hosts; *one; one++) {
        const char *host = shared_host(l, *one);
        if (!host) continue;
        tenant->checks += RIVAL_CHECKS;
        if (tenant->checks > CHECKS_MAX) return true;
        const gateway_api_listener_t *rival = gateway_api_find_rival(p, l, host);
        has_host |= !rival;
        if (rival)
            gateway_api_fail(
                p, conflict, "HostnameConflict",
                "listener %.253s of Gateway %s/%s has the hostname %s" GATEWAY_API_RANGE_ADVICE,
                rival->name, rival->parent->gateway->object.ns, rival->parent->gateway->object.name,
                host);
    }
    return has_host;
}

// Returns the link's refusal, and sets its conflict.
static gateway_api_fault_t attach(gateway_api_planner_t *p, const gateway_api_object_t *object,
                                  gateway_api_route_t *route, const node_t *reference,
                                  gateway_api_fault_t *conflict) {
    static const gateway_api_fault_t outcomes[] = {
        [NO_LISTENER] = {"NoMatchingParent",
                         "the parent has no accepted listener with this name and port"},
        [NOT_ALLOWED] = {"NotAllowedByListeners",
                         "no listener allows this kind of route from this namespace"},
        [NO_HOST] = {"NoMatchingListenerHostname",
                     "no listener has a hostname in common with this route"},
        [ATTACHED] = {},
    };
    gateway_api_outcome_t best = NO_LISTENER;
    gateway_api_parent_t *parent = gateway_api_find_parent(p, reference, object->ns);
    gateway_api_tenant_t *tenant = find_tenant(p, object->ns);
    if (tenant->checks > CHECKS_MAX)
        return (gateway_api_fault_t){SHARE_EVENT_REASON,
                                     "the routes of this namespace have too many hostnames at too "
                                     "many listeners; name a listener with sectionName"};
    tenant->checks += parent->claims_len;
    for (size_t i = 0; i < parent->claims_len; i++) {
        gateway_api_listener_t *l = &parent->listeners[i];
        if (!l->is_owner || gateway_api_number(reference, "port", l->port) != l->port ||
            !streq(gateway_api_text(reference, "sectionName", l->name), l->name))
            continue;
        const bool is_new = l->last_route != object->message;
        gateway_api_outcome_t outcome = attach_to(p, tenant, object, route, l);
        if (!l->is_accepted) continue;
        if (outcome == ATTACHED) {
            l->routes_len += is_new;
            route->modes |= 1U << l->mode;
            if (!check_rivals(p, tenant, route, l, conflict)) outcome = TAKEN;
        }
        if (best < outcome) best = outcome;
    }
    return best == TAKEN ? *conflict : outcomes[best];
}

// Returns NULL if one is not valid.
static const char **read_hosts(arena_t *arena, const node_t *spec) {
    size_t len = 0;
    GATEWAY_API_EACH(host, spec, "hostnames")
        if (++len > HOSTS_MAX || host->type != NODE_STRING || !gateway_api_is_host(host->text))
            return NULL;
    const char **hosts = ARENA_ARRAY(arena, const char *, len + 2), **next = hosts;
    *hosts = "";
    GATEWAY_API_EACH(host, spec, "hostnames") *next++ = arena_strdup(arena, host->text);
    return hosts;
}

// The rules of a route that is set aside are not read, and its hosts are closed.
static void read_route(gateway_api_planner_t *p, gateway_api_result_t *result,
                       gateway_api_route_t *route) {
    const kind_t kind = gateway_api_kind(result->object.kind, "v1");
    SUSPECT_MARK(suspect_of("ingress", &kind, result->object.message));
    const bool is_set_aside = suspect_leave_out(suspect_mark.suspect);
    const node_t *spec = gateway_api_spec(&p->scratch, &result->object);
    route->hosts = read_hosts(p->arena, spec);
    while (route->hosts && route->hosts[route->hosts_len]) route->hosts_len++;
    gateway_api_link_t **end = &result->links;
    size_t len = 0;
    GATEWAY_API_EACH(reference, spec, "parentRefs") {
        const gateway_api_parent_t *parent =
            gateway_api_find_parent(p, reference, result->object.ns);
        if (!parent || ++len > PARENTS_MAX) continue;
        text_t json = {.arena = &p->scratch};
        node_write_json(reference, &json);
        gateway_api_link_t *link = *end = ARENA_NEW(p->arena, gateway_api_link_t);
        link->reference = arena_strdup(p->arena, json.at);
        link->gateway = parent->gateway;
        if (route->hosts)
            link->refusal = attach(p, &result->object, route, reference, &link->conflict);
        else
            gateway_api_fail(p, &link->refusal, "UnsupportedValue", "a hostname is not valid");
        end = &link->next;
    }
    if (!result->links) return;
    route->rules = is_set_aside ? gateway_api_close_hosts(p, result->object.kind, true)
                                : gateway_api_read_rules(p, result, spec, route->modes);
}

static share_item_t costs_of(const gateway_api_object_t *object, const gateway_api_route_t *route) {
    share_item_t item = shares_item_of(object_meta_read(object->message));
    CLEANUP(imap_done) imap_t backends = {0};
    for (const gateway_api_match_t *m = route->rules.matches; m; m = m->next) {
        item.costs[COST_ROWS] += route->places_len;
        item.costs[COST_BYTES] +=
            route->hosts_bytes + route->places_len * (KEY_EXTRA_BYTES + strlen(m->path) + m->bytes);
    }
    if (!route->rules.matches) {
        item.costs[COST_ROWS] = route->places_len;
        item.costs[COST_BYTES] = route->hosts_bytes + route->places_len * KEY_EXTRA_BYTES;
    }
    for (const gateway_api_use_t *use = route->rules.uses; use && route->is_served; use = use->next)
        imap_put(&backends, (uintptr_t)use->backend, &backends);
    item.costs[COST_BACKENDS] = imap_len(&backends);
    return item;
}

// ---- the table ----------------------------------------------------------------------------------

typedef struct {
    const char *key;
    const gateway_api_match_t *match;
    const gateway_api_route_t *route; // older routes have lower addresses
    size_t order;                     // by the position in the route
} gateway_api_candidate_t;
typedef VEC(gateway_api_candidate_t) gateway_api_candidates_t;

static int candidate_order(const void *left, const void *right) {
    const gateway_api_candidate_t *a = left, *b = right;
    int order = strcmp(a->key, b->key);
    if (order) return order;
    if (a->match->rank != b->match->rank) return a->match->rank > b->match->rank ? -1 : 1;
    if (a->route != b->route) return a->route < b->route ? -1 : 1;
    return a->order < b->order ? -1 : 1;
}

// The specification orders routes by their own hostnames, however narrow that of the listener is.
// Other controllers order by the shared one, so a fence stands there.
static void add_matches(gateway_api_planner_t *p, const gateway_api_route_t *route,
                        const gateway_api_listener_t *l, const char *own_host,
                        gateway_api_candidates_t *all) {
    const char *shared = shared_host(l, own_host);
    for (const gateway_api_match_t *m = route->rules.matches; shared && m; m = m->next) {
        if (m->is_terminated != (l->mode == GATEWAY_API_MODE_TERMINATE)) continue;
        const bool is_shared =
            l->mode == GATEWAY_API_MODE_TCP || streq(m->path, GATEWAY_API_FENCES);
        const gateway_api_candidate_t one = {.key = arena_printf(p->arena, "%s|%s|%s", l->id,
                                                                 is_shared ? shared : own_host,
                                                                 m->path),
                                             .match = m,
                                             .route = route,
                                             .order = all->len};
        vec_push(all, one);
    }
}

static size_t *row_bytes(gateway_api_planner_t *p, map_t *sizes, const char *key) {
    size_t *bytes = map_get(sizes, key);
    if (!bytes) map_put(sizes, key, bytes = ARENA_NEW(&p->scratch, size_t));
    return bytes;
}

// Returns false, and adds nothing, if a row would grow too long.
static bool add_candidates(gateway_api_planner_t *p, const gateway_api_route_t *route,
                           gateway_api_candidates_t *all, map_t *sizes, size_t row_max_bytes) {
    const size_t first = all->len;
    bool fits = true;
    for (const gateway_api_place_t *place = route->places; place; place = place->next)
        for (const char **host = route->hosts; *host && gateway_api_serves(place->listener); host++)
            add_matches(p, route, place->listener, *host, all);
    for (size_t i = first; i < all->len; i++) {
        size_t *bytes = row_bytes(p, sizes, all->at[i].key);
        *bytes += all->at[i].match->bytes;
        fits &= *bytes <= row_max_bytes;
    }
    for (; !fits && all->len > first; all->len--) {
        const gateway_api_candidate_t *last = &all->at[all->len - 1];
        *row_bytes(p, sizes, last->key) -= last->match->bytes;
    }
    return fits;
}

static void use_route(gateway_api_planner_t *p, const gateway_api_route_t *route, const char *ns,
                      map_t *backends) {
    for (const gateway_api_use_t *use = route->rules.uses; use && route->is_served; use = use->next)
        map_put(backends, use->backend->name, (void *)use->backend);
    gateway_api_host_t host = {.route_ns = arena_strdup(p->arena, ns)};
    for (const gateway_api_place_t *place = route->places; place; place = place->next)
        for (const char **one = route->hosts; *one; one++) {
            host.listener = place->listener;
            host.name = shared_host(place->listener, *one);
            if (host.name) gateway_api_add_host(p, host);
        }
}

static const char *steps_of(arena_t *arena, const gateway_api_candidate_t *one) {
    return arena_printf(arena, "%s%s", one->match->conditions, one->match->actions) + 1;
}

// Rules behind one without conditions get no request, and are left out.
static void add_rows(gateway_api_planner_t *p, gateway_api_candidates_t *all) {
    if (all->len) qsort(all->at, all->len, sizeof *all->at, candidate_order);
    for (size_t first = 0, next; first < all->len; first = next) {
        gateway_api_row_t row = {.key = all->at[first].key,
                                 .value = steps_of(p->arena, &all->at[first])};
        text_t more = {.arena = p->arena};
        for (next = first + 1; next < all->len && streq(all->at[next].key, row.key); next++)
            if (all->at[next - 1].match->rank)
                text_addf(&more, "%s!%s", more.len ? "" : row.value,
                          steps_of(&p->scratch, &all->at[next]));
        if (more.len) row.value = more.at;
        vec_push(&p->plan.rows, row);
    }
}

// Backends are sorted by name, so that a new route to a known backend needs no reload.
static void add_backends(gateway_api_planner_t *p, const map_t *backends) {
    const char **names = map_sorted_keys(backends);
    for (size_t i = 0; i < map_len(backends); i++)
        vec_push(&p->plan.backends, *(const ingress_upstream_t *)map_get(backends, names[i]));
    free(names);
}

typedef struct {
    gateway_api_route_t *routes; // as many as the plan has, in the same order
    gateway_api_candidates_t candidates;
    map_t backends, sizes;
} gateway_api_table_t;

static void place_routes(gateway_api_planner_t *p, gateway_api_table_t *table,
                         gateway_api_stage_t stage) {
    const size_t len = p->plan.routes.len;
    CLEANUP(arena_done) arena_t own = {};
    share_item_t *items = ARENA_ARRAY(&own, share_item_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        const gateway_api_object_t *object = &p->plan.routes.at[i].object;
        gateway_api_route_t *route = &table->routes[i];
        items[i] = shares_item_of(object_meta_read(object->message));
        if (route->is_placed) continue;
        if (stage == STAGE_CLOSED_PATHS) gateway_api_close_paths(&route->rules);
        if (stage == STAGE_CLOSED_HOSTS)
            route->rules = gateway_api_close_hosts(p, object->kind, route->rules.has_guard);
        items[i] = costs_of(object, route);
    }
    shares_divide(items, len, limits, COSTS);
    for (size_t i = 0; i < len; i++) {
        gateway_api_result_t *result = &p->plan.routes.at[i];
        gateway_api_route_t *route = &table->routes[i];
        if (route->is_placed) continue;
        route->is_placed =
            !items[i].exceeded && add_candidates(p, route, &table->candidates, &table->sizes,
                                                 ROW_MAX_BYTES + stage * STAGE_ROW_BYTES);
        if (route->is_placed)
            use_route(p, route, result->object.ns, &table->backends);
        else if (items[i].exceeded)
            gateway_api_fail_share(p, &result->refusal, &items[i]);
        else
            gateway_api_fail(p, &result->refusal, "TooManyRules",
                             "the rules for one hostname and path may have at most %d KiB",
                             ROW_MAX_BYTES >> 10);
    }
}

void gateway_api_add_routes(gateway_api_planner_t *p) {
    size_t len;
    const gateway_api_object_t *all =
        gateway_api_by_age(p, GATEWAY_API_HTTP, GATEWAY_API_TCP, &len);
    CLEANUP(arena_done) arena_t own = {0};
    gateway_api_table_t table = {.routes = ARENA_ARRAY(&own, gateway_api_route_t, len + 1),
                                 .backends.borrows_keys = true,
                                 .sizes.borrows_keys = true};
    for (size_t i = 0; i < len; i++) {
        vec_push(&p->plan.routes, (gateway_api_result_t){.object = all[i]});
        arena_clear(&p->scratch);
        if (p->plan.parents.len) read_route(p, &p->plan.routes.at[i], &table.routes[i]);
    }
    for (gateway_api_stage_t stage = 0; stage < STAGES; stage++) place_routes(p, &table, stage);
    add_rows(p, &table.candidates);
    add_backends(p, &table.backends);
    vec_done(&table.candidates);
    map_done(&table.backends);
    map_done(&table.sizes);
}
