#include "actors/machine/compare/route_facts.h"
#include "actors/proxy/overlay/route_probes.h"
#include "actors/proxy/overlay/tunnel.h"

enum { ANY_MTU = 1500 }; // routes do not depend on it

void route_facts_read_own(const route_t *route, state_facts_t *facts) {
    text_t way = {.arena = facts->arena};
    if (*route->via) text_addf(&way, " via %s", route->via);
    if (*route->device) text_addf(&way, " dev %s", route->device);
    if (*route->src) text_addf(&way, " src %s", route->src);
    state_facts_add(facts, FACTS_ROUTES, route->dst, way.len ? way.at + 1 : "unreachable");
}

void route_facts_read_other(const route_t *route, state_facts_t *facts) {
    state_facts_add(facts, FACTS_GIVEN, GIVEN_OTHER_ROUTE,
                    arena_printf(facts->arena, "%s %s %s", route->dst, route->via, route->device));
}

static const route_t *other_routes(const node_wanted_t *w, size_t *ret_len) {
    facts_items_t items = state_facts_items(w->real, FACTS_GIVEN, GIVEN_OTHER_ROUTE);
    route_t *routes = ARENA_ARRAY(w->wanted->arena, route_t, items.len + 1);
    for (size_t i = 0; i < items.len; i++) {
        char *rest = arena_strdup(w->wanted->arena, items.at[i]);
        const char *dst = strsep(&rest, " "), *via = strsep(&rest, " ");
        routes[i] =
            (route_t){.dst = dst, .via = or_empty(via), .device = or_empty(rest), .src = ""};
    }
    *ret_len = items.len;
    return routes;
}

static const char *both_ranges(const node_wanted_t *w,
                               const char *(*range)(const node_wanted_t *, ip_family_t)) {
    const char *v4 = range(w, IP_V4), *v6 = range(w, IP_V6);
    return arena_printf(w->wanted->arena, "%s%s%s", v4, *v4 && *v6 ? "," : "", v6);
}

static void name_ranges(const node_wanted_t *w, const routes_view_t *view) {
    arena_t *arena = w->wanted->arena;
    for (size_t i = 0; i < view->nodes_len; i++) {
        routes_node_t node = routes_node_of(view->nodes[i]);
        ROUTES_EACH_FAMILY(f) {
            if (node.ranges[f].ip.family)
                state_facts_set_owner(w->wanted, cidr_print(arena, node.ranges[f]),
                                      arena_printf(arena, "node %s", node.name));
        }
    }
}

// The kernel refuses a direct route into another segment. The node reports that by itself, unless
// the administrator has added a route.
void route_facts_want(const node_wanted_t *w) {
    arena_t *arena = w->wanted->arena;
    pod_network_t setting = w->world->settings.pod_network;
    routes_view_t view = {
        .node = w->node->metadata->name,
        .node_ip = node_wanted_ip(w, *node_wanted_service_range(w, IP_V4) ? IP_V4 : IP_V6),
        .node_device = state_facts_given(w->real, GIVEN_DEVICE),
        .service_cidr = w->world->settings.service_mode == SERVICE_MODE_OFF
                            ? ""
                            : both_ranges(w, node_wanted_service_range),
        .nodes = (const void *)w->world->nodes.at,
        .nodes_len = w->world->nodes.len,
        .pod_ranges = both_ranges(w, node_wanted_pod_range),
        .has_no_direct_routes = setting == POD_NETWORK_WIREGUARD || setting == POD_NETWORK_NONE};
    if (!view.node_device) return;
    view.others = other_routes(w, &view.others_len);
    CLEANUP(route_probes_done) route_probes_t probes = {0}; // as the node has published them
    route_probes_follow(&probes, setting == POD_NETWORK_AUTO ? &view : NULL, arena);
    route_probes_describe(&probes, arena, &view);
    tunnel_plan_t tunnel = tunnel_plan(&view, setting, ANY_MTU, arena);
    view.tunnelled =
        tunnel_routes(&tunnel, &view, tunnel.kind != TUNNEL_NONE, arena, &view.tunnelled_len);
    routes_plan_t plan;
    routes_plan(&view, arena, &plan);
    for (size_t i = 0; i < plan.add_len; i++)
        if (!routes_is_in_other_segment(&view, &plan.add[i]))
            route_facts_read_own(&plan.add[i], w->wanted);
    name_ranges(w, &view);
}
