#include "actors/machine/compare/service_facts.h"
#include "actors/machine/compare/nft_listing.h"
#include "actors/machine/compare/service_rules.h"
#include "actors/proxy/nftables/nft_table.h"
#include "actors/proxy/service_costs.h"
#include "actors/proxy/view.h"
#include "actors/shared/routing/load_balancer.h"

void service_facts_read_listeners(const char *sockets, const char *protocol, state_facts_t *facts) {
    enum { LOCAL = 1, STATE = 3 };
    CLEANUP(arena_done) arena_t arena = {0};
    for (const char *line = sockets; (line = strchr(line, '\n')); arena_clear(&arena)) {
        nft_words_t words = nft_listing_words(&arena, ++line);
        const char *port = words.len > STATE ? strchr(words.at[LOCAL], ':') : NULL;
        if (port && (streq(protocol, "udp") || streq(words.at[STATE], "0A")))
            state_facts_add(facts, FACTS_GIVEN, GIVEN_LISTENER,
                            arena_printf(&arena, "%lu/%s", strtoul(port + 1, NULL, 16), protocol));
    }
}

// With `auto`, the mode also depends on the node's past, and either one is right.
static bool uses_nftables(const node_wanted_t *w) {
    service_mode_t mode = w->world->settings.service_mode;
    if (mode != SERVICE_MODE_AUTO) return mode == SERVICE_MODE_NFTABLES;
    return state_facts_has(w->real, FACTS_GIVEN, GIVEN_TABLE, NFT_SERVICES_TABLE);
}

// Fills in the Services that are within the shares of their namespaces.
static void find_served(const node_wanted_t *w, proxy_objects_t *objects) {
    arena_t *arena = w->wanted->arena;
    const admin_list_t *all = &w->world->services;
    const Core__Service **served = ARENA_ARRAY(arena, const Core__Service *, all->len + 1);
    share_item_t *items = ARENA_ARRAY(arena, share_item_t, all->len + 1);
    for (size_t i = 0; i < all->len; i++) {
        wanted_slices_t slices = wanted_world_slices(w->world, wanted_key_of(arena, all->at[i]));
        items[i] = service_costs_of(arena, (const Core__Service *)all->at[i], slices.at, slices.len,
                                    uses_nftables(w));
    }
    shares_divide(items, all->len, service_limits, SERVICE_COSTS);
    for (size_t i = 0; i < all->len; i++)
        if (!items[i].exceeded) served[objects->services_len++] = (const Core__Service *)all->at[i];
    objects->services = served;
}

static void want_rules(const node_wanted_t *w, proxy_view_t *view) {
    arena_t *arena = w->wanted->arena;
    nft_elements_t elements = {
        {.arena = arena}, {.arena = arena}, {.arena = arena}, {.arena = arena}};
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    chains_t chains;
    view->is_in_nftables = uses_nftables(w);
    proxy_rules(view, arena, &chains);
    chains_print(&chains, NULL, UINT32_MAX, 0, &text);
    service_rules_read_iptables(text_str(&text), view->is_ipv6, w->wanted);
    if (view->is_in_nftables) nft_elements(view, arena, &elements);
    service_rules_read_elements(&elements, view->is_ipv6, w->wanted);
}

// Returns the key of one way to the port, which has the port's Service as its owner from now on.
static const char *name_entrance(const node_wanted_t *w, const proxy_port_t *port, const char *ip,
                                 unsigned number) {
    arena_t *arena = w->wanted->arena;
    const char *key = service_rules_key(arena, ip, arena_printf(arena, "%u", number),
                                        port->protocol, ip_is_v6(port->cluster_ip));
    state_facts_set_owner(w->wanted, key,
                          arena_printf(arena, "Service %s/%s", port->ns, port->service));
    return key;
}

// A load balancer leaves out a port of the node on which a program of that machine listens.
static void name_port(const node_wanted_t *w, const proxy_port_t *port, const char *node_ip) {
    const char *listener = arena_printf(w->wanted->arena, "%u/%s", port->port, port->protocol);
    (void)name_entrance(w, port, port->cluster_ip, port->port);
    if (port->node_port) (void)name_entrance(w, port, NULL, port->node_port);
    for (size_t i = 0; i < port->external_ips_len; i++) {
        const char *key = name_entrance(w, port, port->external_ips[i], port->port);
        if ((streq(port->external_ips[i], node_ip) ||
             state_facts_has(w->real, FACTS_GIVEN, GIVEN_OTHER_IP, port->external_ips[i])) &&
            state_facts_has(w->real, FACTS_GIVEN, GIVEN_LISTENER, listener) &&
            !state_facts_items(w->real, FACTS_SERVICES, key).len)
            state_facts_accept(w->wanted, w->real, FACTS_SERVICES, key);
    }
}

static void want_announced(const node_wanted_t *w, const Core__Service *service) {
    if (!streq(load_balancer_announcer(service), w->node->metadata->name)) return;
    const Core__LoadBalancerStatus *status = service->status->loadbalancer;
    for (size_t i = 0; status && i < status->n_ingress; i++) {
        const char *ip = ip_print(w->wanted->arena, ip_parse(status->ingress[i]->ip));
        if (*ip) state_facts_add(w->wanted, FACTS_ADDRESSES, BALANCER_FACT, ip);
    }
}

static void find_other_ips(const node_wanted_t *w, proxy_objects_t *objects) {
    const facts_items_t all = state_facts_items(w->real, FACTS_GIVEN, GIVEN_OTHER_IP);
    const char **ips = ARENA_ARRAY(w->wanted->arena, const char *, all.len + 1);
    for (size_t i = 0; w->world->settings.balances_all_addresses && i < all.len; i++)
        if (!streq(all.at[i], node_wanted_ip(w, ip_parse(all.at[i]).family)))
            ips[objects->other_ips_len++] = all.at[i];
    objects->other_ips = ips;
}

void service_facts_want(const node_wanted_t *w) {
    const char *dns_ip = node_wanted_dns_ip(w);
    proxy_objects_t objects = {.node = w->node->metadata->name,
                               .zone = object_label(&w->node->base, "topology.kubernetes.io/zone"),
                               .slices = (const void *)w->world->slices.at,
                               .slices_len = w->world->slices.len};
    find_served(w, &objects);
    find_other_ips(w, &objects);
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        proxy_view_t view;
        objects.is_ipv6 = family == IP_V6;
        objects.node_ip = node_wanted_ip(w, family);
        objects.cluster_cidr = node_wanted_pod_range(w, family);
        objects.service_cidr = node_wanted_service_range(w, family);
        objects.dns_ip = ip_parse(dns_ip).family == family ? dns_ip : NULL;
        if (objects.is_ipv6 && !*objects.service_cidr) continue;
        proxy_view(&objects, w->wanted->arena, &view);
        want_rules(w, &view);
        for (size_t i = 0; i < view.ports_len; i++) name_port(w, &view.ports[i], objects.node_ip);
    }
    for (size_t i = 0; i < w->world->services.len; i++)
        want_announced(w, (const Core__Service *)w->world->services.at[i]);
}
