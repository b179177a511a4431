#include "actors/proxy/overlay/route_probes.h"
#include "actors/shared/network/tunnel_offer.h"
#include "runtime/api/kinds.h"

// ---- peers --------------------------------------------------------------------------------------
static bool is_attached(const routes_view_t *view, ip_t ip) {
    cidr_t dst;
    for (const route_t *route = view->others; route < view->others + view->others_len; route++)
        if (!*route->via && *route->device && cidr_parse(route->dst, &dst) &&
            cidr_contains(dst, ip))
            return true;
    return false;
}

static tunnel_offer_t offer_of(const Core__Node *node, arena_t *arena) {
    return tunnel_offer_parse(arena, object_annotation(&node->base, TUNNEL_OFFER_KEY));
}

static route_state_t published_state(const tunnel_offer_t *own, ip_t address) {
    for (size_t i = 0; i < own->direct_len; i++)
        if (cidr_contains(own->direct[i], address)) return ROUTE_WORKS;
    return own->kind == TUNNEL_VXLAN ? ROUTE_BLOCKED : ROUTE_UNTESTED;
}

static const route_probe_t *find(const route_probes_t *self, ip_t address, ip_t bridge) {
    for (size_t i = 0; i < self->peers.len; i++) {
        const route_probe_t *peer = &self->peers.at[i];
        if (!ip_compare(peer->address, address) && !ip_compare(peer->bridge, bridge)) return peer;
    }
    return NULL;
}

static const Core__Node *own_node(const routes_view_t *view) {
    for (size_t i = 0; view && i < view->nodes_len; i++)
        if (streq(view->nodes[i]->metadata->name, view->node)) return view->nodes[i];
    return NULL;
}

// The answers of the last round may be older than the change.
static void repeat(route_probe_t *peer) {
    peer->rounds_left = ROUTE_PROBES_MISSES_MAX;
    peer->is_asked = false;
}

// The test needs a bridge only on the peer. So the node that gets its bridge after the peer
// tests at that moment.
void route_probes_follow(route_probes_t *self, const routes_view_t *view, arena_t *arena) {
    const Core__Node *own = own_node(view);
    routes_node_t here = own ? routes_node_of(own) : (routes_node_t){0};
    if (here.ips[IP_V4].family != IP_V4) return route_probes_done(self);
    tunnel_offer_t offer = offer_of(own, arena);
    route_probes_t now = {.next = self->next,
                          .address = here.ips[IP_V4],
                          .has_bridge = is_attached(view, here.ranges[IP_V4].ip)};
    for (size_t i = 0; i < view->nodes_len; i++) {
        routes_node_t node = routes_node_of(view->nodes[i]);
        ip_t address = node.ips[IP_V4];
        if (node.ranges[IP_V4].ip.family != IP_V4 || !is_attached(view, address) ||
            !ip_compare(address, here.ips[IP_V4]))
            continue;
        route_probe_t peer = {.address = address,
                              .bridge = ip_add(node.ranges[IP_V4].ip, 1),
                              .state = published_state(&offer, address)};
        const route_probe_t *known = find(self, peer.address, peer.bridge);
        if (known) peer = *known;
        peer.has_offer = offer_of(view->nodes[i], arena).kind == TUNNEL_VXLAN;
        if (!known || known->has_offer != peer.has_offer || now.has_bridge != self->has_bridge)
            repeat(&peer);
        vec_push(&now.peers, peer);
    }
    route_probes_done(self);
    *self = now;
}

void route_probes_done(route_probes_t *self) { vec_done(&self->peers); }

void route_probes_describe(const route_probes_t *self, arena_t *arena, routes_view_t *view) {
    route_result_t *results = ARENA_ARRAY(arena, route_result_t, self->peers.len + 1);
    for (size_t i = 0; i < self->peers.len; i++)
        results[i] = (route_result_t){self->peers.at[i].address, self->peers.at[i].state};
    view->results = results;
    view->results_len = self->peers.len;
}

// ---- rounds -------------------------------------------------------------------------------------
bool route_probes_are_urgent(const route_probes_t *self) {
    for (size_t i = 0; i < self->peers.len; i++)
        if (self->peers.at[i].rounds_left) return true;
    return false;
}

void route_probes_begin_round(route_probes_t *self) {
    bool is_urgent = route_probes_are_urgent(self);
    size_t len = self->peers.len, asked = 0;
    for (size_t i = 0; i < len && asked < ROUTE_PROBES_ROUND_MAX; i++) {
        route_probe_t *peer = &self->peers.at[self->next++ % len];
        if (is_urgent && !peer->rounds_left) continue;
        peer->is_asked = true;
        peer->has_node_answered = peer->has_bridge_answered = peer->lacks_bridge = false;
        asked++;
    }
}

void route_probes_note(route_probes_t *self, ip_t asked, bool is_echo) {
    for (size_t i = 0; i < self->peers.len; i++) {
        route_probe_t *peer = &self->peers.at[i];
        bool is_for_bridge = !ip_compare(peer->bridge, asked);
        peer->has_node_answered |= is_echo && !ip_compare(peer->address, asked);
        peer->has_bridge_answered |= is_echo && is_for_bridge;
        peer->lacks_bridge |= !is_echo && is_for_bridge;
    }
}

// A peer that is off, or that answers no echo request at all, keeps its state.
static void judge(route_probe_t *peer) {
    peer->is_asked = false;
    if (peer->rounds_left) peer->rounds_left--;
    if (peer->has_bridge_answered || peer->lacks_bridge) {
        peer->state = peer->has_bridge_answered ? ROUTE_WORKS : ROUTE_UNTESTED;
        peer->misses = peer->rounds_left = 0;
    } else if (!peer->has_node_answered || peer->state == ROUTE_BLOCKED) {
        peer->misses = 0;
    } else if (++peer->misses == ROUTE_PROBES_MISSES_MAX) {
        peer->state = ROUTE_BLOCKED;
    } else if (!peer->rounds_left) {
        peer->rounds_left = 1;
    }
}

bool route_probes_end_round(route_probes_t *self) {
    bool has_changed = false;
    for (size_t i = 0; i < self->peers.len; i++) {
        route_probe_t *peer = &self->peers.at[i];
        route_state_t before = peer->state;
        if (peer->is_asked) judge(peer);
        has_changed |= peer->state != before;
    }
    return has_changed;
}
