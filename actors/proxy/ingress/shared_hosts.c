#include "actors/proxy/ingress/shared_hosts.h"
#include "actors/proxy/ingress/haproxy_config.h"
#include "runtime/base/map.h"

enum { LOSSES_MAX = 10 }; // of one listener, for each kind of claim

// A hostname of a listener or of one of its routes.
typedef struct {
    const gateway_api_listener_t *listener;
    const char *host;
} shared_hosts_use_t;

typedef struct {
    arena_t *arena;
    text_t rows;
    const shared_hosts_loss_t *losses;
    VEC(shared_hosts_use_t) uses;
    map_t listeners; // "PORT|HOST" of a use -> its listener
    map_t asked;     // "INGRESS|HOST" of the `tls` entries; "INGRESS|" for one without hosts
    map_t keys;      // of the rows
    map_t messages;  // of the losses
    map_t counts;    // "ID CLAIM" -> size_t: the losses of a listener
} shared_hosts_divider_t;

static const char *key_of(shared_hosts_divider_t *d, const char *kind, const char *host) {
    return arena_printf(d->arena, "%s|%s", kind, host);
}

// Returns the wildcard by which an Ingress may have the host, or the host itself.
static const char *wildcard_of(shared_hosts_divider_t *d, const char *host) {
    const char *parent = strchr(host, '.');
    return parent ? arena_printf(d->arena, "*%s", parent) : host;
}

// ---- the Gateways -------------------------------------------------------------------------------

// The rows of listeners come before those of routes. A listener without a hostname uses only the
// hosts of its routes.
static void read_uses(shared_hosts_divider_t *d, const gateway_api_plan_t *gateways) {
    CLEANUP(map_done) map_t owners = {0}, on_web = {0}; // by id
    for (size_t i = 0; i < gateways->owners.len; i++)
        map_put(&owners, gateways->owners.at[i]->id, gateways->owners.at[i]);
    for (size_t i = 0; i < gateways->rows.len; i++) {
        char *rest = arena_strdup(d->arena, gateways->rows.at[i].key);
        const char *start = strsep(&rest, "|"), *host = strsep(&rest, "|");
        gateway_api_listener_t *l = map_get(&on_web, start);
        if (host && (streq(start, "*:80") || streq(start, "*:443"))) {
            const char *value = gateways->rows.at[i].value;
            l = map_get(&owners, arena_strndup(d->arena, value, strcspn(value, ",")));
            map_put(&on_web, l->id, l);
            if (!*host) continue;
        }
        if (l && !map_put(&d->listeners, arena_printf(d->arena, "%d|%s", l->port, host), l))
            vec_push(&d->uses, ((shared_hosts_use_t){.listener = l, .host = host}));
    }
}

// Returns the listener that would get the host without Ingresses, or NULL.
static const gateway_api_listener_t *find_listener(shared_hosts_divider_t *d, int port,
                                                   const char *host) {
    const gateway_api_listener_t *l =
        map_get(&d->listeners, arena_printf(d->arena, "%d|%s", port, host));
    for (const char *rest = host; !l && *rest;) {
        rest = strchrnul(rest + 1, '.');
        l = map_get(&d->listeners, arena_printf(d->arena, "%d|%s%s", port, *rest ? "*" : "", rest));
    }
    return l && l->is_open && !l->lacks_certificate ? l : NULL;
}

// ---- the Ingresses ------------------------------------------------------------------------------

static const char *asked_key(shared_hosts_divider_t *d, const Networking__Ingress *ingress,
                             const char *host) {
    return arena_printf(d->arena, "%p|%s", (const void *)ingress, host);
}

// An entry asks for TLS also while it has no usable Secret.
static void read_asked(shared_hosts_divider_t *d, const Networking__Ingress *ingress) {
    for (size_t i = 0; i < ingress->spec->n_tls; i++) {
        const Networking__IngressTLS *tls = ingress->spec->tls[i];
        if (!tls->n_hosts) map_put(&d->asked, asked_key(d, ingress, ""), d);
        for (size_t k = 0; k < tls->n_hosts; k++)
            map_put(&d->asked, asked_key(d, ingress, or_empty(tls->hosts[k])), d);
    }
}

static bool asks_for_tls(shared_hosts_divider_t *d, const ingress_route_t *route) {
    return route->redirects || map_get(&d->asked, asked_key(d, route->ingress, "")) ||
           map_get(&d->asked, asked_key(d, route->ingress, route->host)) ||
           map_get(&d->asked, asked_key(d, route->ingress, wildcard_of(d, route->host)));
}

// An Ingress also serves HTTPS without asking. Another namespace must not take that from it.
static bool keeps_tls(shared_hosts_divider_t *d, const ingress_route_t *route) {
    if (asks_for_tls(d, route)) return true;
    const gateway_api_listener_t *l = find_listener(d, HAPROXY_HTTPS_PORT, route->host);
    const bool yields = l && l->mode != GATEWAY_API_MODE_HTTPS &&
                        streq(l->parent->object.ns, route->ingress->metadata->namespace_);
    return !yields && !streq(or_empty(route->scheme), "http");
}

// ---- dividing -----------------------------------------------------------------------------------

static void add_row(shared_hosts_divider_t *d, const char *kind, const char *host) {
    const char *key = key_of(d, kind, host);
    if (!map_put(&d->keys, key, d)) text_addf(&d->rows, "%s tls\n", key);
}

// `l` may be NULL.
static void add_loss(shared_hosts_divider_t *d, const gateway_api_listener_t *l,
                     const Networking__Ingress *ingress, const char *claim, const char *host) {
    if (!l) return;
    const char *key = arena_printf(d->arena, "%s %s", l->id, claim);
    size_t *count = map_get(&d->counts, key);
    if (!count) map_put(&d->counts, key, count = ARENA_NEW(d->arena, size_t));
    if (*count == LOSSES_MAX) return;
    const shared_hosts_loss_t loss = {
        .listener = l,
        .message = arena_printf(d->arena,
                                "Ingress %s/%s has %s for %s, and goes before listener %.253s; "
                                "to undo that, remove the host from the Ingress",
                                ingress->metadata->namespace_, ingress->metadata->name, claim, host,
                                l->name),
        .next = d->losses};
    if (map_put(&d->messages, key_of(d, l->id, loss.message), d)) return;
    ++*count;
    d->losses = arena_dup(d->arena, &loss, sizeof loss);
}

static void take_tls(shared_hosts_divider_t *d, const char *kind,
                     const Networking__Ingress *ingress, const char *host) {
    const gateway_api_listener_t *l = find_listener(d, HAPROXY_HTTPS_PORT, host);
    add_row(d, kind, host);
    if (l && (streq(kind, "ingress") || l->mode != GATEWAY_API_MODE_HTTPS))
        add_loss(d, l, ingress, "TLS", host);
}

// A certificate that no `tls` entry names for the host is used only if no listener uses the host.
static void offer_certificate(shared_hosts_divider_t *d, const char *host) {
    if (!find_listener(d, HAPROXY_HTTPS_PORT, host)) add_row(d, "ingress", host);
}

static void take_requests(shared_hosts_divider_t *d, const Networking__Ingress *ingress,
                          const char *scheme, const char *host) {
    const gateway_api_listener_t *secure = find_listener(d, HAPROXY_HTTPS_PORT, host);
    add_row(d, "named", host);
    add_loss(d, find_listener(d, HAPROXY_HTTP_PORT, host), ingress, "rules", host);
    if (secure && secure->mode == GATEWAY_API_MODE_HTTPS && !streq(or_empty(scheme), "http"))
        add_loss(d, secure, ingress, "rules", host);
}

static void add_ingresses(shared_hosts_divider_t *d, const ingress_plan_t *plan) {
    CLEANUP(map_done) map_t certified = {0}; // the hosts of `tls` entries with a certificate
    for (size_t i = 0; i < plan->certificates.len; i++) {
        const ingress_certificate_t *one = &plan->certificates.at[i];
        if (!*one->host || one->ingress) map_put(&certified, one->host, d);
        if (*one->host && one->ingress) take_tls(d, "ingress", one->ingress, one->host);
        if (*one->host && !one->ingress) offer_certificate(d, one->host);
    }
    for (size_t i = 0; i < plan->routes.len; i++) {
        const ingress_route_t *route = &plan->routes.at[i];
        if (!*route->host) continue;
        take_requests(d, route->ingress, route->scheme, route->host);
        if (map_get(&certified, "")) offer_certificate(d, route->host);
        const bool is_certified =
            asks_for_tls(d, route) && map_get(&certified, wildcard_of(d, route->host));
        if (keeps_tls(d, route))
            take_tls(d, is_certified ? "ingress" : "secure", route->ingress, route->host);
    }
    for (size_t i = 0; i < plan->fences.len; i++) {
        const ingress_fence_t *fence = &plan->fences.at[i];
        if (*fence->host) take_requests(d, fence->ingress, fence->scheme, fence->host);
    }
}

static void add_exact_hosts(shared_hosts_divider_t *d) {
    for (size_t i = 0; i < d->uses.len; i++) {
        const char *host = d->uses.at[i].host, *wildcard = wildcard_of(d, host);
        if (!streq(wildcard, host) && (map_get(&d->keys, key_of(d, "named", wildcard)) ||
                                       map_get(&d->keys, key_of(d, "ingress", wildcard))))
            add_row(d, arena_printf(d->arena, "%d", d->uses.at[i].listener->port), host);
    }
}

shared_hosts_t shared_hosts_divide(arena_t *arena, const ingress_plan_t *plan) {
    shared_hosts_divider_t d = {.arena = arena, .rows.arena = arena};
    if (plan->routes.len || plan->fences.len || plan->certificates.len)
        read_uses(&d, plan->gateways);
    for (size_t i = 0; i < plan->served.len; i++) read_asked(&d, plan->served.at[i]);
    add_ingresses(&d, plan);
    add_exact_hosts(&d);
    if (plan->routes.len) add_row(&d, "named", "");
    vec_done(&d.uses);
    map_done(&d.listeners);
    map_done(&d.asked);
    map_done(&d.keys);
    map_done(&d.messages);
    map_done(&d.counts);
    return (shared_hosts_t){.rows = text_str(&d.rows), .losses = d.losses};
}
