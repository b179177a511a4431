#include "actors/steps/upgrade/upgrade_network.h"
#include "actors/controllers/network/balancer_wishes.h"
#include "actors/controllers/network/endpoints_plan.h"
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/helpers/network_policy.h"
#include "runtime/api/kinds/core/service_ranges.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"

static const void *find_named(admin_list_t list, const char *name) {
    for (size_t i = 0; i < list.len; i++)
        if (streq(or_empty(object_meta_read(list.at[i])->name), name)) return list.at[i];
    return nullptr;
}

static const Core__Service *find_service(void *world, const char *key) {
    return wanted_world_service(world, key);
}

static const ProtobufCMessage *find_namespace(void *world, const char *name) {
    return find_named(((const wanted_world_t *)world)->namespaces, name);
}

static const char *accept_secret(void *world, const char *key) { return nullptr; }

// ---- Gateways and routes ------------------------------------------------------------------------

static void add_line(text_t *out, const gateway_api_object_t *object, const char *text) {
    text_addf(out, "%s %s/%s: %s\n", gateway_api_names[object->kind].name, object->ns, object->name,
              text);
}

static void check_protection(text_t *out, const gateway_api_object_t *object,
                             gateway_api_fault_t fault) {
    if (streq(or_empty(fault.reason), GATEWAY_API_PROTECTED)) add_line(out, object, fault.message);
}

static void check_route(text_t *out, const gateway_api_result_t *route) {
    const gateway_api_fault_t fault = route->refusal.reason ? route->refusal : route->partial;
    check_protection(out, &route->object, fault);
    if (streq(or_empty(fault.reason), "UnsupportedValue"))
        add_line(out, &route->object,
                 arena_printf(out->arena,
                              "%s; paths that begin like those of that rule may answer 500, so "
                              "correct or remove it",
                              fault.message));
}

// Returns true if the host has a row for the path or for a prefix of it.
static bool covers_path(arena_t *arena, const map_t *rows, const char *start, const char *path) {
    if (map_get(rows, arena_printf(arena, "%s%s", start, path))) return true;
    path += *path == '=';
    for (size_t len = 0; len <= strlen(path); len++)
        if ((!path[len] || path[len] == '/') &&
            map_get(rows, arena_printf(arena, "%s%.*s", start, (int)len, path)))
            return true;
    return false;
}

// A row is "ID|HOST|PATH". 0.4.0 had all hosts that include the listener's in one row.
static bool is_outranked(arena_t *arena, const map_t *rows, const gateway_api_listener_t *l,
                         const char *key) {
    const char *own = key + strlen(l->id) + 1, *bar = strchr(own, '|');
    if (!bar) return false;
    own = arena_strndup(arena, own, (size_t)(bar - own));
    bool is_covered = false;
    for (const char *host = l->host; host; host = gateway_api_wider_host(arena, host)) {
        if (streq(host, own)) return is_covered;
        is_covered |= covers_path(arena, rows, arena_printf(arena, "%s|%s|", l->id, host), bar + 1);
    }
    return false;
}

static void check_order(text_t *out, const gateway_api_plan_t *plan) {
    CLEANUP(map_done) map_t rows = {.borrows_keys = true}, listeners = {.borrows_keys = true};
    for (size_t i = 0; i < plan->rows.len; i++) map_put(&rows, plan->rows.at[i].key, out);
    for (size_t i = 0; i < plan->listeners.len; i++)
        map_put(&listeners, plan->listeners.at[i]->id, plan->listeners.at[i]);
    for (size_t i = 0; i < plan->rows.len; i++) {
        CLEANUP(arena_done) arena_t scratch = {};
        const char *key = plan->rows.at[i].key;
        const gateway_api_listener_t *l =
            map_get(&listeners, arena_strndup(&scratch, key, strcspn(key, "|")));
        if (!l || !is_outranked(&scratch, &rows, l, key)) continue;
        map_remove(&listeners, l->id);
        add_line(out, &l->parent->object,
                 arena_printf(&scratch,
                              "at listener %s, a route with a narrower hostname takes the requests "
                              "of another route; give both the hostname %s",
                              l->name, l->host));
    }
}

static gateway_api_plan_t check_gateways(text_t *out, const wanted_world_t *world) {
    gateway_api_view_t view = {.is_on = true,
                               .has_pool = world->settings.pool.len,
                               .find_service = find_service,
                               .find_namespace = find_namespace,
                               .secret_problem = accept_secret,
                               .published = wanted_world_system_map(world, GATEWAY_API_MAP),
                               .arg = (void *)world};
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
        view.lists[k] = (gateway_api_list_t){.at = (const void *)world->gateway_api[k].at,
                                             .len = world->gateway_api[k].len};
    const gateway_api_plan_t plan = gateway_api_plan(out->arena, &view);
    for (size_t i = 0; i < plan.parents.len; i++) {
        const gateway_api_parent_t *parent = plan.parents.at[i];
        check_protection(out, &parent->object, parent->refusal);
        for (size_t k = 0; k < parent->listeners_len; k++)
            check_protection(out, &parent->object, parent->listeners[k].refusal);
    }
    for (size_t i = 0; i < plan.routes.len; i++) check_route(out, &plan.routes.at[i]);
    check_order(out, &plan);
    return plan;
}

// ---- network policies ---------------------------------------------------------------------------

static int target_port(const Core__ServicePort *port, const Core__Pod *pod) {
    if (!port->targetport) return port->port;
    if (intstr_is_str(port->targetport))
        return policy_pod_port(pod, or_empty(port->targetport->strval), "TCP");
    return port->targetport->intval ? port->targetport->intval : port->port;
}

// Returns a policy that keeps the ingress of the pod's own node from the port, or nullptr.
static const network_policy_t *find_closing(arena_t *arena, const wanted_world_t *world,
                                            const Core__Pod *pod, int port) {
    ip_t ips[2];
    if (!port || !policy_covers_pod(pod) || !policy_pod_addresses(pod, ips)) return nullptr;
    const Core__Node *node = find_named(world->nodes, or_empty(pod->spec->nodename));
    const ip_t range = policy_dns_pod_ip(node, ips[0].family);
    const policy_flow_t flow = {.from = {.ip = ip_parse(or_empty(pod->status->hostip)),
                                         .pod = policy_ingress_pod(arena),
                                         .namespace_ = find_named(world->namespaces, "kube-system"),
                                         .pod_ip = range.family ? ip_add(range, 1) : range},
                                .to = {.ip = ips[0], .pod = pod},
                                .protocol = "TCP",
                                .port = port};
    const network_policy_t *closing = nullptr;
    for (size_t i = 0; i < world->policies.len; i++) {
        const network_policy_t *policy = (const network_policy_t *)world->policies.at[i];
        if (!policy_selects(arena, policy, POLICY_INGRESS, pod)) continue;
        if (policy_matching_rule(arena, policy, POLICY_INGRESS, &flow) >= 0) return nullptr;
        closing = policy;
    }
    return closing;
}

// A Service without a selector reaches pods by their addresses.
static bool is_backend(const wanted_world_t *world, const ingress_upstream_t *backend,
                       const Core__Pod *pod) {
    if (streq(pod->metadata->namespace_, backend->service->metadata->namespace_) &&
        service_selects(backend->service, &pod->base))
        return true;
    const wanted_slices_t slices = wanted_world_slices(world, backend->service_key);
    for (size_t s = 0; !backend->service->spec->n_selector && pod->status && s < slices.len; s++)
        for (size_t i = 0; i < slices.at[s]->n_endpoints; i++)
            if (REPEATED_HAS(slices.at[s]->endpoints[i], addresses, or_empty(pod->status->podip)))
                return true;
    return false;
}

// A pod of a template, or one that waits, gets addresses that no policy names.
static const Core__Pod *with_addresses(arena_t *arena, const Core__Pod *pod) {
    if (pod->status && !is_empty(pod->status->podip)) return pod;
    Core__Pod *placed = arena_dup(arena, pod, sizeof *pod);
    placed->status = msg_new(arena, &core__pod_status__descriptor);
    placed->status->podip = "192.0.2.2";
    placed->status->hostip = "192.0.2.1";
    return placed;
}

static void check_backend(text_t *out, const wanted_world_t *world,
                          const ingress_upstream_t *backend) {
    CLEANUP(arena_done) arena_t scratch = {};
    const network_policy_t *policy = nullptr;
    bool has_addresses = false;
    for (size_t i = 0; backend->port && !policy && i < world->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)world->pods.at[i];
        if (!is_backend(world, backend, pod)) continue;
        const Core__Pod *placed = with_addresses(&scratch, pod);
        // A rule may admit the addresses of nodes, which only a running pod shows.
        if (placed != pod && has_addresses) continue;
        has_addresses |= placed == pod;
        policy = find_closing(&scratch, world, placed, target_port(backend->port, placed));
    }
    if (policy)
        text_addf(out,
                  "Service %s: NetworkPolicy %s keeps the ingress from port %d, also on the pod's "
                  "own node; admit the label app.kubernetes.io/name=traefik of kube-system\n",
                  backend->service_key, policy->metadata->name, backend->port->port);
}

// ---- Ingresses ----------------------------------------------------------------------------------

typedef struct {
    arena_t *arena;
    const wanted_world_t *world;
} former_view_t;

// 0.4.0 did not read Kong's annotation of a Service.
static const Core__Service *find_former_service(void *arg, const char *key) {
    const former_view_t *view = arg;
    const Core__Service *service = wanted_world_service(view->world, key);
    if (!service || !object_annotation(&service->base, GATEWAY_API_KONG_PLUGINS)) return service;
    Core__Service *former = msg_dup(view->arena, &service->base);
    object_set_annotation(view->arena, &former->base, GATEWAY_API_KONG_PLUGINS, nullptr);
    return former;
}

static void check_annotation(text_t *out, const wanted_world_t *world,
                             const ingress_upstream_t *backend) {
    const Core__Service *service = wanted_world_service(world, or_empty(backend->service_key));
    if (service && !is_empty(object_annotation(&service->base, GATEWAY_API_KONG_PLUGINS)))
        text_addf(out,
                  "Service %s: its Ingress answers 403; remove the "
                  "annotation " GATEWAY_API_KONG_PLUGINS "\n",
                  backend->service_key);
}

static void check_sites(text_t *out, const wanted_world_t *world) {
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t gateways = check_gateways(out, world);
    former_view_t former = {.arena = out->arena, .world = world};
    const ingress_view_t view = {.ingresses = (const void *)world->ingresses.at,
                                 .ingresses_len = world->ingresses.len,
                                 .classes = {.at = (const void *)world->classes.at,
                                             .len = world->classes.len},
                                 .find_service = find_former_service,
                                 .secret_problem = accept_secret,
                                 .arg = &former};
    CLEANUP(ingress_plan_done) ingress_plan_t plan = ingress_plan(out->arena, &view);
    for (size_t i = 0; i < plan.backends.len; i++)
        check_annotation(out, world, &plan.backends.at[i]);
    if (!world->settings.has_policies || !world->policies.len) return;
    gateway_api_plan_merge(&gateways, &plan);
    for (size_t i = 0; i < plan.backends.len; i++) check_backend(out, world, &plan.backends.at[i]);
}

// ---- load balancers -----------------------------------------------------------------------------

static bool names_its_addresses(const wanted_world_t *world, const Core__Service *s) {
    if (!world->settings.pool.len) return !is_empty(s->spec->loadbalancerip);
    for (size_t i = 0; i < s->status->loadbalancer->n_ingress; i++) {
        const ip_t ip = ip_parse(s->status->loadbalancer->ingress[i]->ip);
        if (ip_compare(ip, ip_parse(s->spec->loadbalancerip)) &&
            ip_compare(ip, balancer_wishes_address(s, ip.family)))
            return false;
    }
    return true;
}

static void check_balancer(text_t *out, const wanted_world_t *world, const Core__Service *s) {
    if (!load_balancer_condition(s) || !s->status->loadbalancer ||
        !s->status->loadbalancer->n_ingress)
        return;
    const char *key = wanted_key_of(out->arena, &s->base);
    if (load_balancer_is_of_ingress(s) && service_ranges_of(out->arena, s).len)
        text_addf(out, "Service %s: it loses its address; remove its source ranges\n", key);
    if (*balancer_wishes_pool(s) && !names_its_addresses(world, s))
        text_addf(out, "Service %s: it loses its address; remove the annotation address-pool\n",
                  key);
}

const char *upgrade_network_changes(arena_t *arena, const wanted_world_t *world) {
    text_t out = {.arena = arena};
    if (world->settings.has_ingress) check_sites(&out, world);
    for (size_t i = 0; i < world->services.len; i++)
        check_balancer(&out, world, (const Core__Service *)world->services.at[i]);
    return text_str(&out);
}
