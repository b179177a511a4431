#include "actors/proxy/ingress/shared_hosts.h"
#include "actors/proxy/ingress/haproxy_config.h"
#include "runtime/base/map.h"

#define NO_NAME "-"
enum { LOSSES_MAX = 10 }; // for one listener and one kind of loss

// What the Ingresses have for one host, wildcard or "". Each field is the oldest such Ingress.
typedef struct {
    const Networking__Ingress *plain, *secure; // it has rules on port 80; on port 443
    const Networking__Ingress *second;         // like `secure`, but of another namespace
    const Networking__Ingress *asking;         // it has rules, and a `tls` entry or a redirect
    const Networking__Ingress *certified;      // its `tls` entry has a usable Secret
    bool has_certificate;                      // by such an entry, or by the names in it
} shared_hosts_claim_t;

// What the Gateways have for a class of names on one port.
typedef struct {
    const gateway_api_listener_t *listener; // the most specific one, or NULL
    const gateway_api_host_t *route;        // the most specific hostname of its routes, or NULL
    const char *name;                       // that hostname, or else the one of the listener
} shared_hosts_side_t;

typedef struct {
    const char *name;                  // as in the table
    const Networking__Ingress *winner; // for "ingress"
} shared_hosts_owner_t;

typedef struct {
    arena_t *arena;
    const ingress_plan_t *plan;
    text_t rows;
    const shared_hosts_loss_t *losses;
    map_t claims;        // host -> shared_hosts_claim_t
    map_t hosts;         // "PORT|HOST" of a listener, "ID|HOST" of a route -> gateway_api_host_t
    map_t asked;         // "INGRESS|HOST" of the `tls` entries; "INGRESS|" for one without hosts
    map_t default_names; // in the default certificate
    map_t seen;          // classes, rows and messages
    map_t counts;        // "ID KIND" -> size_t: the losses for a listener
} shared_hosts_divider_t;

static bool is_exact(const char *class) { return !strchr("*.-", *class); }

// Returns the wildcard by which an Ingress may have the names of a class, or NULL.
static const char *wildcard_of(shared_hosts_divider_t *d, const char *class) {
    const char *parent = *class == '*' ? NULL : strchr(class, '.');
    return parent ? arena_printf(d->arena, "*%s", parent) : NULL;
}

// ---- the Ingresses ------------------------------------------------------------------------------

static const char *asked_key(shared_hosts_divider_t *d, const Networking__Ingress *ingress,
                             const char *host) {
    return arena_printf(d->arena, "%p|%s", (const void *)ingress, or_empty(host));
}

// An entry asks for TLS also while it has no usable Secret.
static void read_asked(shared_hosts_divider_t *d, const Networking__Ingress *ingress) {
    for (size_t i = 0; i < ingress->spec->n_tls; i++) {
        const Networking__IngressTLS *tls = ingress->spec->tls[i];
        if (!tls->n_hosts) map_put(&d->asked, asked_key(d, ingress, ""), d);
        for (size_t k = 0; k < tls->n_hosts; k++)
            map_put(&d->asked, asked_key(d, ingress, tls->hosts[k]), d);
    }
}

static shared_hosts_claim_t *add_claim(shared_hosts_divider_t *d, const char *host) {
    shared_hosts_claim_t *claim = map_get(&d->claims, host);
    if (!claim) map_put(&d->claims, host, claim = ARENA_NEW(d->arena, shared_hosts_claim_t));
    return claim;
}

static void read_rule(shared_hosts_divider_t *d, ingress_route_t rule) {
    const Networking__Ingress *ingress = rule.ingress;
    shared_hosts_claim_t *claim = add_claim(d, rule.host);
    if (!claim->asking && (rule.redirects || map_get(&d->asked, asked_key(d, ingress, "")) ||
                           map_get(&d->asked, asked_key(d, ingress, rule.host)) ||
                           map_get(&d->asked, asked_key(d, ingress, wildcard_of(d, rule.host)))))
        claim->asking = ingress;
    if (!claim->plain) claim->plain = ingress;
    if (streq(or_empty(rule.scheme), "http")) return;
    if (!claim->secure) claim->secure = ingress;
    if (!claim->second &&
        !streq(claim->secure->metadata->namespace_, ingress->metadata->namespace_))
        claim->second = ingress;
}

static void read_ingresses(shared_hosts_divider_t *d, const ingress_plan_t *plan) {
    for (size_t i = 0; i < plan->served.len; i++) read_asked(d, plan->served.at[i]);
    for (size_t i = 0; i < plan->routes.len; i++) read_rule(d, plan->routes.at[i]);
    for (size_t i = 0; i < plan->fences.len; i++) {
        const ingress_fence_t *fence = &plan->fences.at[i];
        read_rule(d, (ingress_route_t){
                         .host = fence->host, .ingress = fence->ingress, .scheme = fence->scheme});
    }
    for (size_t i = 0; i < plan->certificates.len; i++) {
        shared_hosts_claim_t *claim = add_claim(d, plan->certificates.at[i].host);
        claim->certified = plan->certificates.at[i].ingress;
        claim->has_certificate = true;
    }
    for (char *rest = arena_strdup(d->arena, or_empty(plan->default_names)), *name;
         !is_empty(name = strsep(&rest, " "));)
        map_put(&d->default_names, name, d);
}

// `host` may be NULL.
static const shared_hosts_claim_t *find_claim(const shared_hosts_divider_t *d, const char *host) {
    static const shared_hosts_claim_t none = {};
    const shared_hosts_claim_t *claim = host ? map_get(&d->claims, host) : NULL;
    return claim ? claim : &none;
}

// ---- the Gateways -------------------------------------------------------------------------------

static void read_gateways(shared_hosts_divider_t *d, const gateway_api_plan_t *gateways) {
    for (size_t i = 0; i < gateways->hosts.len; i++) {
        gateway_api_host_t *host = &gateways->hosts.at[i];
        const char *key = host->route_ns
                              ? arena_printf(d->arena, "%s|%s", host->listener->id, host->name)
                              : arena_printf(d->arena, "%d|%s", host->listener->port, host->name);
        if (!map_get(&d->hosts, key)) map_put(&d->hosts, key, host);
    }
}

static const gateway_api_host_t *find_host(shared_hosts_divider_t *d, const char *prefix,
                                           const char *class) {
    const gateway_api_host_t *found = NULL;
    for (const char *name = *class == '.' ? wildcard_of(d, class) : class; name && !found;
         name = gateway_api_wider_host(d->arena, name))
        found = map_get(&d->hosts, arena_printf(d->arena, "%s|%s", prefix, name));
    return found;
}

static shared_hosts_side_t find_side(shared_hosts_divider_t *d, int port, const char *class) {
    const gateway_api_host_t *own = find_host(d, port == HAPROXY_HTTP_PORT ? "80" : "443", class);
    if (!own) return (shared_hosts_side_t){.name = ""};
    const gateway_api_host_t *route = find_host(d, own->listener->id, class);
    return (shared_hosts_side_t){.listener = own->listener,
                                 .route = route,
                                 .name = route ? route->name : own->name};
}

// Returns true if a Gateway would serve the names without Ingresses.
static bool is_used(shared_hosts_side_t side) {
    return side.listener && gateway_api_serves(side.listener) && (side.route || *side.name);
}

// ---- deciding -----------------------------------------------------------------------------------

static bool has_certificate_for(const shared_hosts_divider_t *d, const char *host) {
    return host && (find_claim(d, host)->has_certificate || map_get(&d->default_names, host));
}

// Returns true if the namespace has given the names to the listener: by a route, or by the
// listener's exact hostname. cert-manager puts the Ingress of a challenge beside the Gateway.
static bool is_given(shared_hosts_side_t side, const char *class, const char *ns) {
    return side.route && *side.name &&
           (streq(side.route->route_ns, ns) ||
            (streq(side.listener->host, class) && streq(side.listener->parent->object.ns, ns)));
}

// Returns the Ingress of the claim that goes before the listener, or NULL. The default certificate
// counts for the names that it contains, and for those that no Gateway names.
static const Networking__Ingress *find_winner(shared_hosts_divider_t *d, const char *class,
                                              const shared_hosts_claim_t *claim,
                                              shared_hosts_side_t side) {
    if (claim->certified) return claim->certified;
    if (side.listener->mode == GATEWAY_API_MODE_HTTPS && !has_certificate_for(d, class) &&
        !has_certificate_for(d, wildcard_of(d, class)) &&
        (*side.name || !find_claim(d, "")->has_certificate))
        return NULL;
    if (claim->asking) return claim->asking;
    const Networking__Ingress *oldest = claim->secure;
    return oldest && is_given(side, class, oldest->metadata->namespace_) ? claim->second : oldest;
}

static shared_hosts_owner_t decide_tls(shared_hosts_divider_t *d, const char *class) {
    const shared_hosts_side_t side = find_side(d, HAPROXY_HTTPS_PORT, class);
    if (!side.listener || !gateway_api_serves(side.listener))
        return (shared_hosts_owner_t){.name = "listener"};
    const bool is_https = side.listener->mode == GATEWAY_API_MODE_HTTPS;
    const shared_hosts_claim_t *exact = find_claim(d, is_exact(class) ? class : NULL);
    const shared_hosts_claim_t *wide =
        find_claim(d, streq(side.name, class) ? NULL : wildcard_of(d, class));
    const Networking__Ingress *winner = find_winner(d, class, exact, side);
    if (!winner) winner = find_winner(d, class, wide, side);
    if (winner) return (shared_hosts_owner_t){.name = "ingress", .winner = winner};
    if (is_https && (exact->secure || wide->secure)) return (shared_hosts_owner_t){.name = "lent"};
    // A client that sends no name may want any Ingress, and only HTTPS can be passed on.
    const bool is_free = is_https
                             ? !side.route && find_claim(d, "")->secure
                             : !is_used(side) || (streq(class, NO_NAME) && d->plan->routes.len);
    return (shared_hosts_owner_t){.name = is_free ? "free" : "listener"};
}

// ---- rows and losses ----------------------------------------------------------------------------

static void add_loss(shared_hosts_divider_t *d, const char *kind, shared_hosts_loss_t loss) {
    const char *key = arena_printf(d->arena, "%s %s", loss.listener->id, kind);
    size_t *count = map_get(&d->counts, key);
    if (!count) map_put(&d->counts, key, count = ARENA_NEW(d->arena, size_t));
    if (*count == LOSSES_MAX ||
        map_put(&d->seen, arena_printf(d->arena, "%s %s", key, loss.message), d))
        return;
    ++*count;
    loss.next = d->losses;
    d->losses = arena_dup(d->arena, &loss, sizeof loss);
}

// `winner` may be NULL.
static void add_listener_loss(shared_hosts_divider_t *d, shared_hosts_side_t side,
                              const Networking__Ingress *winner, const char *kind,
                              const char *host) {
    if (!winner || !side.listener || !is_used(side)) return;
    const char *message =
        arena_printf(d->arena,
                     "Ingress %s/%s has %s for %s, and goes before listener %.253s; to undo that, "
                     "remove the host from the Ingress",
                     winner->metadata->namespace_, winner->metadata->name, kind, host,
                     side.listener->name);
    add_loss(d, kind, (shared_hosts_loss_t){.listener = side.listener, .message = message});
}

static void add_ingress_loss(shared_hosts_divider_t *d, int port,
                             const Networking__Ingress *loser) {
    const shared_hosts_side_t side = find_side(d, port, "");
    if (!loser || !is_used(side)) return;
    const gateway_api_object_t *gateway = &side.listener->parent->gateway->object;
    const char *message =
        arena_printf(d->arena,
                     "a route of Gateway %s/%s has no hostname, and goes before the rules without "
                     "a host on port %d; give the route hostnames, or the rules a host",
                     gateway->ns, gateway->name, port);
    add_loss(
        d, "all",
        (shared_hosts_loss_t){.listener = side.listener, .ingress = loser, .message = message});
}

static void add_class(shared_hosts_divider_t *d, const char *class) {
    if (map_put(&d->seen, class, d)) return;
    const shared_hosts_owner_t owner = decide_tls(d, class);
    const char *wider = *class == '.' ? wildcard_of(d, class)
                        : is_exact(class) && strchr(class, '.')
                            ? strchr(class, '.')
                            : gateway_api_wider_host(d->arena, class);
    if (!wider || !streq(owner.name, decide_tls(d, wider).name))
        text_addf(&d->rows, "tls|%s %s\n", class, owner.name);
    if (owner.winner)
        add_listener_loss(d, find_side(d, HAPROXY_HTTPS_PORT, class), owner.winner, "TLS",
                          *class == '.' ? wider : class);
}

static void add_ingress_host(shared_hosts_divider_t *d, const char *host) {
    const shared_hosts_claim_t *claim = find_claim(d, host);
    const char *class = host + (*host == '*');
    const shared_hosts_side_t secure = find_side(d, HAPROXY_HTTPS_PORT, class);
    add_class(d, class);
    add_listener_loss(d, find_side(d, HAPROXY_HTTP_PORT, class), claim->plain, "rules", host);
    if (secure.listener && secure.listener->mode == GATEWAY_API_MODE_HTTPS)
        add_listener_loss(d, secure, claim->secure, "rules", host);
}

static void add_gateway_host(shared_hosts_divider_t *d, const gateway_api_host_t *host) {
    const int port = host->listener->port;
    if (port == HAPROXY_HTTPS_PORT) add_class(d, host->name);
    if (!find_claim(d, wildcard_of(d, host->name))->plain ||
        !streq(find_side(d, port, host->name).name, host->name))
        return;
    const char *key = arena_printf(d->arena, "%d|%s", port, host->name);
    if (!map_put(&d->seen, key, d)) text_addf(&d->rows, "%s exact\n", key);
}

static void divide(shared_hosts_divider_t *d, const gateway_api_plan_t *gateways) {
    read_gateways(d, gateways);
    add_class(d, "");
    add_class(d, NO_NAME);
    add_ingress_loss(d, HAPROXY_HTTP_PORT, find_claim(d, "")->plain);
    add_ingress_loss(d, HAPROXY_HTTPS_PORT, find_claim(d, "")->secure);
    const char *host;
    for (size_t at = 0; map_next(&d->claims, &at, &host, NULL);)
        if (*host) add_ingress_host(d, host);
    for (size_t i = 0; i < gateways->hosts.len; i++) add_gateway_host(d, &gateways->hosts.at[i]);
}

shared_hosts_t shared_hosts_divide(arena_t *arena, const ingress_plan_t *plan) {
    shared_hosts_divider_t d = {.arena = arena, .plan = plan, .rows.arena = arena};
    read_ingresses(&d, plan);
    if (map_len(&d.claims)) divide(&d, plan->gateways);
    map_done(&d.claims);
    map_done(&d.hosts);
    map_done(&d.asked);
    map_done(&d.default_names);
    map_done(&d.seen);
    map_done(&d.counts);
    return (shared_hosts_t){.rows = text_str(&d.rows), .losses = d.losses};
}
