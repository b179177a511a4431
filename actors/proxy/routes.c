#include "actors/proxy/routes.h"
#include "runtime/format/ip.h"

static const char *internal_ip(const Core__Node *node) {
    for (size_t i = 0; node->status && i < node->status->n_addresses; i++)
        if (streq(or_empty(node->status->addresses[i]->type), "InternalIP"))
            return or_empty(node->status->addresses[i]->address);
    return "";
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

static size_t wanted_routes(const routes_view_t *v, route_t *wanted) {
    size_t len = 0;
    for (size_t i = 0; i < v->nodes_len; i++) {
        const Core__Node *node = v->nodes[i];
        const char *range = node->spec ? or_empty(node->spec->podcidr) : "",
                   *ip = internal_ip(node);
        bool here = node->metadata && streq(or_empty(node->metadata->name), v->node);
        if (!here && range[0] && ip[0] && !streq(ip, v->node_ip) &&
            !routes_would_hide_network(v, range))
            wanted[len++] = (route_t){range, ip, "", ""};
    }
    if (v->service_cidr[0] && v->node_ip[0] && v->node_device[0] &&
        !routes_would_hide_network(v, v->service_cidr))
        wanted[len++] = (route_t){v->service_cidr, "", v->node_device, v->node_ip};
    qsort(wanted, len, sizeof *wanted, route_order);
    return len;
}

void routes_plan(const routes_view_t *v, arena_t *arena, routes_plan_t *ret_plan) {
    route_t *wanted = ARENA_ARRAY(arena, route_t, v->nodes_len + 1);
    size_t wanted_len = wanted_routes(v, wanted);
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
        if (!cidr_parse_v4(v->others[i].dst, &dst) || !cidr_contains(dst, ip_parse(ip))) continue;
        if (best && dst.bits <= *ret_bits) continue;
        best = &v->others[i];
        *ret_bits = dst.bits;
    }
    return best;
}

bool routes_is_in_other_segment(const routes_view_t *v, const route_t *route) {
    uint8_t bits;
    const route_t *way = other_route_to(v, route->via, &bits);
    return route->via[0] && (!way || way->via[0]);
}

static bool is_routed_by_hand(const routes_view_t *v, const char *range, const char *pod_range,
                              arena_t *arena) {
    cidr_t all;
    uint8_t bits;
    return other_route_to(v, arena_strndup(arena, range, strcspn(range, "/")), &bits) &&
           cidr_parse_v4(pod_range, &all) && bits >= all.bits;
}

static const char *node_at(const routes_view_t *v, const char *ip) {
    for (size_t i = 0; i < v->nodes_len; i++)
        if (streq(internal_ip(v->nodes[i]), ip)) return or_empty(v->nodes[i]->metadata->name);
    return ip;
}

void routes_report_segments(const routes_view_t *v, const route_t *refused, size_t refused_len,
                            const char *pod_range, arena_t *arena, host_findings_t *findings) {
    const route_t *first = NULL;
    size_t count = 0;
    uint8_t bits;
    for (size_t i = 0; i < refused_len; i++)
        if (!is_routed_by_hand(v, refused[i].dst, pod_range, arena) && !count++)
            first = &refused[i];
    if (!first) return;
    const route_t *way = other_route_to(v, first->via, &bits);
    const char *more = count > 1 ? arena_printf(arena, " and of %zu more", count - 1) : "";
    const char *message =
        arena_printf(arena, "no route to the pods of node %s%s: %s is in another network segment",
                     node_at(v, first->via), more, first->via);
    const char *cure = arena_printf(arena,
                                    "put all nodes into one segment; or let your routers forward "
                                    "each node's pod range, and type `sudo ip route add %s via %s`",
                                    pod_range, way ? way->via : "ROUTER");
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
