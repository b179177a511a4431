#include "actors/proxy/routes.h"

static void keep_range(routes_node_t *node, const char *text) {
    cidr_t range;
    if (cidr_parse(text, &range) && node->ranges[range.ip.family].ip.family == IP_NONE)
        node->ranges[range.ip.family] = cidr_masked(range);
}

routes_node_t routes_node_of(const Core__Node *node) {
    routes_node_t found = {.name = node->metadata ? or_empty(node->metadata->name) : ""};
    for (size_t i = 0; node->status && i < node->status->n_addresses; i++) {
        const Core__NodeAddress *address = node->status->addresses[i];
        if (!streq(or_empty(address->type), "InternalIP")) continue;
        ip_t ip = ip_parse(address->address);
        if (found.address.family == IP_NONE) found.address = ip;
        if (found.ips[ip.family].family == IP_NONE) found.ips[ip.family] = ip;
    }
    if (!node->spec) return found;
    keep_range(&found, node->spec->podcidr);
    for (size_t i = 0; i < node->spec->n_podcidrs; i++) keep_range(&found, node->spec->podcidrs[i]);
    return found;
}

static bool same(const route_t *a, const route_t *b) {
    return streq(a->dst, b->dst) && streq(a->via, b->via) && streq(a->device, b->device) &&
           streq(a->src, b->src);
}

static bool contains(const route_t *routes, size_t len, const route_t *one) {
    for (size_t i = 0; i < len; i++)
        if (same(&routes[i], one)) return true;
    return false;
}

static int route_order(const void *a, const void *b) {
    return strcmp(((const route_t *)a)->dst, ((const route_t *)b)->dst);
}

bool routes_would_hide_network(const routes_view_t *v, const char *range) {
    const route_t *hidden = host_network_within(range, v->others, v->others_len);
    return hidden && streq(hidden->device, v->node_device);
}

static bool is_tunnelled(const routes_view_t *v, const char *range) {
    for (size_t i = 0; i < v->tunnelled_len; i++)
        if (streq(v->tunnelled[i].dst, range)) return true;
    return false;
}

static size_t direct_routes(const routes_view_t *v, const routes_node_t *node, arena_t *arena,
                            route_t *wanted) {
    size_t len = 0;
    if (v->has_no_direct_routes || ip_compare(node->address, ip_parse(v->node_ip)) == 0) return 0;
    ROUTES_EACH_FAMILY(f) {
        if (node->ranges[f].ip.family != f || node->ips[f].family != f) continue;
        const char *range = cidr_print(arena, node->ranges[f]);
        if (!is_tunnelled(v, range) && !routes_would_hide_network(v, range))
            wanted[len++] = (route_t){range, ip_print(arena, node->ips[f]), "", ""};
    }
    return len;
}

static size_t service_routes(const routes_view_t *v, const routes_node_t *self, arena_t *arena,
                             route_t *wanted) {
    size_t len = 0;
    ip_t own = ip_parse(v->node_ip);
    ROUTES_EACH_FAMILY(f) {
        cidr_t range = host_range_in(v->service_cidr, f);
        if (range.ip.family != f || !v->node_device[0]) continue;
        const char *text = cidr_print(arena, range);
        if (!routes_would_hide_network(v, text))
            wanted[len++] = (route_t){text, "", v->node_device,
                                      ip_print(arena, own.family == f ? own : self->ips[f])};
    }
    return len;
}

static size_t wanted_routes(const routes_view_t *v, arena_t *arena, route_t *wanted) {
    routes_node_t self = {0};
    size_t len = 0;
    for (size_t i = 0; i < v->nodes_len; i++) {
        routes_node_t node = routes_node_of(v->nodes[i]);
        if (streq(node.name, v->node))
            self = node;
        else
            len += direct_routes(v, &node, arena, wanted + len);
    }
    len += service_routes(v, &self, arena, wanted + len);
    for (size_t i = 0; i < v->tunnelled_len; i++) wanted[len++] = v->tunnelled[i];
    qsort(wanted, len, sizeof *wanted, route_order);
    return len;
}

void routes_plan(const routes_view_t *v, arena_t *arena, routes_plan_t *ret_plan) {
    route_t *wanted = ARENA_ARRAY(arena, route_t, 2 * (v->nodes_len + 1) + v->tunnelled_len);
    size_t wanted_len = wanted_routes(v, arena, wanted);
    routes_plan_t plan = {.add = ARENA_ARRAY(arena, route_t, wanted_len),
                          .remove = ARENA_ARRAY(arena, route_t, v->present_len)};
    for (size_t i = 0; i < wanted_len; i++)
        if (!contains(v->present, v->present_len, &wanted[i])) plan.add[plan.add_len++] = wanted[i];
    for (size_t i = 0; i < v->present_len; i++)
        if (!contains(wanted, wanted_len, &v->present[i]))
            plan.remove[plan.remove_len++] = v->present[i];
    *ret_plan = plan;
}

// ---- nodes in other segments --------------------------------------------------------------------
// Returns the machine's most specific other route to an address, or NULL.
static const route_t *other_route_to(const routes_view_t *v, const char *ip, uint8_t *ret_bits) {
    const route_t *best = NULL;
    cidr_t dst;
    *ret_bits = 0;
    for (size_t i = 0; i < v->others_len; i++) {
        if (!cidr_parse(v->others[i].dst, &dst) || !cidr_contains(dst, ip_parse(ip))) continue;
        if (best && dst.bits <= *ret_bits) continue;
        best = &v->others[i];
        *ret_bits = dst.bits;
    }
    return best;
}

bool routes_is_in_other_segment(const routes_view_t *v, const route_t *route) {
    uint8_t bits;
    const route_t *way = other_route_to(v, route->via, &bits);
    return route->via[0] && !route->device[0] && (!way || way->via[0]);
}

static cidr_t pod_range_for(const routes_view_t *v, const route_t *route) {
    return host_range_in(v->pod_ranges, ip_parse(route->via).family);
}

static bool is_routed_by_hand(const routes_view_t *v, const route_t *route, arena_t *arena) {
    cidr_t all = pod_range_for(v, route);
    uint8_t bits;
    return other_route_to(v, arena_strndup(arena, route->dst, strcspn(route->dst, "/")), &bits) &&
           all.ip.family != IP_NONE && bits >= all.bits;
}

static const char *node_at(const routes_view_t *v, const char *address) {
    ip_t ip = ip_parse(address);
    for (size_t i = 0; i < v->nodes_len; i++) {
        routes_node_t node = routes_node_of(v->nodes[i]);
        if (ip_compare(node.ips[ip.family], ip) == 0) return node.name;
    }
    return address;
}

void routes_report_segments(const routes_view_t *v, const route_t *refused, size_t refused_len,
                            arena_t *arena, host_findings_t *findings) {
    const route_t *first = NULL;
    size_t count = 0;
    uint8_t bits;
    for (size_t i = 0; i < refused_len; i++)
        if (!is_routed_by_hand(v, &refused[i], arena) && !count++) first = &refused[i];
    if (!first) return;
    const route_t *way = other_route_to(v, first->via, &bits);
    const char *more = count > 1 ? arena_printf(arena, " and of %zu more", count - 1) : "";
    const char *message = arena_printf(arena,
                                       "no route to the pods of node %s%s: %s is in another "
                                       "network segment, and there is no tunnel to it",
                                       node_at(v, first->via), more, first->via);
    const char *cure =
        arena_printf(arena,
                     "a tunnel needs `troupe config set podNetwork=auto`, and this "
                     "release running on both nodes; or let your routers forward "
                     "each node's pod range, and type `sudo ip route add %s via %s`",
                     cidr_print(arena, pod_range_for(v, first)), way ? way->via : "ROUTER");
    host_findings_add(findings, (host_finding_t){"PodsUnreachable", HOST_WARNING, message, cure});
}

static void print_route(const char *verb, const route_t *r, FILE *out) {
    fprintf(out, "%s %s%s%s%s%s%s%s\n", verb, r->dst, r->via[0] ? " via " : "", r->via,
            r->device[0] ? " dev " : "", r->device, r->src[0] ? " src " : "", r->src);
}

void routes_plan_print(const routes_plan_t *plan, FILE *out) {
    for (size_t i = 0; i < plan->remove_len; i++) print_route("remove", &plan->remove[i], out);
    for (size_t i = 0; i < plan->add_len; i++) print_route("add", &plan->add[i], out);
}
