// balancer - writes the addresses of Services of type LoadBalancer. One key: the plan needs all of
// them.
#include "actors/controllers/network/balancer_plan.h"
#include "actors/controllers/network/port_rivals.h"
#include "actors/controllers/nodes/nodelife_plan.h"
#include "actors/controllers/rows.h"
#include "actors/shared/network/api_address.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/ingress_follow.h"
#include "actors/shared/routing/port_list.h"
#include "runtime/api/message/conditions.h"
#include "runtime/base/hash.h"
#include "runtime/client/records.h"

#define KEY           "services"
#define EXCLUDE_LABEL "node.kubernetes.io/exclude-from-external-load-balancers"

static size_t index_by_host_port(const ProtobufCMessage *object,
                                 const char *ret_keys[INDEX_KEYS_MAX]) {
    const Core__Pod *pod = (const Core__Pod *)object;
    ret_keys[0] = KEY;
    for (size_t c = 0; pod->spec && c < pod->spec->n_containers; c++)
        for (size_t i = 0; i < pod->spec->containers[c]->n_ports; i++)
            if (pod->spec->containers[c]->ports[i]->hostport) return !pod_has_ended(pod);
    return 0;
}

static size_t index_by_external_ip(const ProtobufCMessage *object,
                                   const char *ret_keys[INDEX_KEYS_MAX]) {
    const Core__ServiceSpec *spec = ((const Core__Service *)object)->spec;
    ret_keys[0] = KEY;
    return spec && spec->n_externalips;
}

enum { SERVICES, NODES, SLICES, PODS, CONFIGMAPS, INGRESSES, CLASSES, MACHINES };
static const follow_t follows[] = {
    [SERVICES] = {"", "v1", "Service", {load_balancer_index, index_by_external_ip}},
    [NODES] = {"", "v1", "Node"},
    [SLICES] = {"discovery.k8s.io", "v1", "EndpointSlice", {index_by_service_name}},
    [PODS] = {"", "v1", "Pod", {index_by_host_port}},
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    [INGRESSES] = {"networking.k8s.io", "v1", "Ingress"},
    [CLASSES] = {"networking.k8s.io", "v1", "IngressClass"},
    [MACHINES] = {"cluster.troupe.io", "v1", "Machine"},
    {0},
};

static balancer_candidate_t node_of(const record_t *record) {
    const Core__Node *node = RECORD_AS(Core__Node, record);
    const Core__NodeCondition *lack = CONDITION_OF(node->status, LOAD_BALANCER_NO_INGRESS);
    balancer_candidate_t found = {.name = record->name,
                                  .is_eligible = nodelife_is_ready(node) &&
                                                 !object_label(record->object, EXCLUDE_LABEL),
                                  .lacks_ingress = lack && streq(or_empty(lack->status), "True")};
    found.taken_ports = port_list_of_finding(node, LOAD_BALANCER_NO_INGRESS);
    for (size_t i = node->status ? node->status->n_addresses : 0; i-- > 0;) { // the first counts
        ip_t ip = ip_parse(node->status->addresses[i]->address);
        if (ip.family && streq(or_empty(node->status->addresses[i]->type), "InternalIP"))
            *(ip.family == IP_V4 ? &found.ip : &found.ipv6) = ip;
        if (ip.family && streq(or_empty(node->status->addresses[i]->type), "ExternalIP"))
            found.external = ip;
    }
    return found;
}

// ---- changes ------------------------------------------------------------------------------------

static bool is_in(index_fn index, const record_t *record) {
    const char *keys[INDEX_KEYS_MAX];
    return record && index(record->object, keys);
}

// Another service may free a node port.
static void on_service(void *arg, const record_t *was, const record_t *is) {
    if (is_in(load_balancer_index, is) || is_in(load_balancer_index, was) ||
        is_in(index_by_external_ip, is) ||
        (was && streq(or_empty(RECORD_AS(Core__Service, was)->spec->type), "NodePort")))
        controller_touch(arg, KEY);
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    if (!was || !is || node_of(was).is_eligible != node_of(is).is_eligible ||
        node_of(was).lacks_ingress != node_of(is).lacks_ingress ||
        !streq(or_empty(node_of(was).taken_ports), or_empty(node_of(is).taken_ports)) ||
        ip_compare(node_of(was).ip, node_of(is).ip) ||
        ip_compare(node_of(was).ipv6, node_of(is).ipv6) ||
        ip_compare(node_of(was).external, node_of(is).external))
        controller_touch(arg, KEY);
}

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    const char *keys[INDEX_KEYS_MAX];
    if (!index_by_service_name((is ? is : was)->object, keys)) return;
    const record_t *service = informer_get_key(controller_cache(arg, SERVICES), keys[0]);
    if (is_in(load_balancer_index, service) &&
        streq(or_empty(RECORD_AS(Core__Service, service)->spec->externaltrafficpolicy), "Local"))
        controller_touch(arg, KEY);
}

static bool holds_host_port(const record_t *pod) {
    return is_in(index_by_host_port, pod) && !is_empty(RECORD_AS(Core__Pod, pod)->spec->nodename);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if ((is_in(index_by_host_port, was) && !is_in(index_by_host_port, is)) ||
        holds_host_port(was) != holds_host_port(is))
        controller_touch(arg, KEY);
}

static void on_configmap(void *arg, const record_t *was, const record_t *is) {
    const char *name = (is ? is : was)->name;
    if (streq(name, NETWORK_SETTINGS_NAME) || streq(name, API_ADDRESS_NAME))
        controller_touch(arg, KEY);
}

static void on_any(void *arg, const record_t *was, const record_t *is) {
    controller_touch(arg, KEY);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, SERVICES), on_service, c);
    informer_subscribe(controller_cache(c, NODES), on_node, c);
    informer_subscribe(controller_cache(c, SLICES), on_slice, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe(controller_cache(c, CONFIGMAPS), on_configmap, c);
    informer_subscribe(controller_cache(c, INGRESSES), on_any, c);
    informer_subscribe(controller_cache(c, CLASSES), on_any, c);
    informer_subscribe(controller_cache(c, MACHINES), on_any, c);
}

// ---- the sync -----------------------------------------------------------------------------------

static bool has_endpoint(void *arg, const Core__Service *service, const char *node) {
    records_t slices =
        controller_by(arg, SLICES, index_by_service_name,
                      arena_printf(controller_arena(arg), "%s/%s", service->metadata->namespace_,
                                   service->metadata->name));
    for (size_t s = 0; s < slices.len; s++) {
        const Discovery__EndpointSlice *slice = RECORD_AS(Discovery__EndpointSlice, slices.at[s]);
        for (size_t i = 0; i < slice->n_endpoints; i++) {
            const Discovery__EndpointConditions *state = slice->endpoints[i]->conditions;
            if ((!state || !state->has_ready || state->ready) &&
                streq(or_empty(slice->endpoints[i]->nodename), node))
                return true;
        }
    }
    return false;
}

static const Core__ConfigMap *configmap(controller_t *c, const char *ns, const char *name) {
    const record_t *record = informer_get(controller_cache(c, CONFIGMAPS), ns, name);
    return record ? RECORD_AS(Core__ConfigMap, record) : NULL;
}

static balancer_view_t view_of(controller_t *c) {
    arena_t *arena = controller_arena(c);
    records_t services = informer_all(controller_cache(c, SERVICES));
    records_t nodes = informer_all(controller_cache(c, NODES));
    records_t machines = informer_all(controller_cache(c, MACHINES));
    records_t pods = controller_by(c, PODS, index_by_host_port, KEY);
    balancer_candidate_t *all_nodes = ARENA_ARRAY(arena, balancer_candidate_t, nodes.len + 1);
    for (size_t i = 0; i < nodes.len; i++) all_nodes[i] = node_of(nodes.at[i]);
    network_settings_t settings =
        network_settings_of(configmap(c, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME));
    return (balancer_view_t){
        .settings = settings,
        .services = records_objects(arena, services),
        .services_len = services.len,
        .nodes = all_nodes,
        .nodes_len = nodes.len,
        .pods = records_objects(arena, pods),
        .pods_len = pods.len,
        .has_ingresses =
            settings.has_ingress && ingress_follow_has_served(arena, controller_cache(c, INGRESSES),
                                                              controller_cache(c, CLASSES)),
        .has_endpoint = has_endpoint,
        .has_endpoint_arg = c,
        .api_address = api_address_of(configmap(c, API_ADDRESS_NAMESPACE, API_ADDRESS_NAME)).host,
        .machines = records_objects(arena, machines),
        .machines_len = machines.len,
        .now_wall_ms = actor_wall_ms(controller_actor(c))};
}

// The state has the hashes of the last plan's warnings, so that each gives one event.
static void warn_once(controller_t *c, imap_t *now, const kind_t *kind,
                      const ProtobufCMessage *object, const char *reason, const char *message) {
    const char *uid = or_empty(object_meta_read(object)->uid);
    const uint64_t hash = hash_fnv64a_more(hash_fnv64a(uid, strlen(uid)), message, strlen(message));
    imap_put(now, hash, c);
    if (!imap_get(controller_state(c), hash))
        controller_event(c, kind, object, EVENT_WARNING, reason, "%s", message);
}

static void report_warnings(controller_t *c, const balancer_view_t *view,
                            const balancer_plan_t *plan) {
    imap_t *before = controller_state(c), now = {0};
    port_rivals_t rivals = port_rivals_find(controller_arena(c), view);
    for (size_t i = 0; i < plan->warnings_len; i++) {
        const balancer_warning_t *w = &plan->warnings[i];
        warn_once(c, &now, &service_kind, &w->service->base, w->reason, w->message);
    }
    for (size_t i = 0; i < rivals.len; i++)
        warn_once(c, &now, rivals.at[i].kind, rivals.at[i].object, "PortTaken",
                  rivals.at[i].message);
    vec_done(&rivals);
    imap_done(before);
    *before = now;
}

static bool has_work(controller_t *c) {
    if (controller_by(c, SERVICES, load_balancer_index, LOAD_BALANCER_INDEX_KEY).len) return true;
    return informer_len(controller_cache(c, INGRESSES)) &&
           (controller_by(c, SERVICES, index_by_external_ip, KEY).len ||
            controller_by(c, PODS, index_by_host_port, KEY).len);
}

static void sync(controller_t *c, const char *key) {
    if (!has_work(c)) return;
    balancer_view_t view = view_of(c);
    balancer_plan_t plan;
    balancer_plan(&view, controller_arena(c), &plan);
    for (size_t i = 0; i < plan.len; i++) {
        const ProtobufCMessage *service = &plan.at[i].service->base;
        const Meta__Condition *condition = plan.at[i].new_condition;
        controller_write_status(c, SERVICES, service, &plan.at[i].status->base);
        if (condition)
            controller_event(c, controller_kind(c, SERVICES), service,
                             streq(condition->status, "True") ? EVENT_NORMAL : EVENT_WARNING,
                             condition->reason, "%s", condition->message);
    }
    report_warnings(c, &view, &plan);
}

static void stop(controller_t *c) { imap_done(controller_state(c)); }

const controller_def_t balancer_controller = {
    .name = "service-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .state_size = sizeof(imap_t),
    .follows = follows,
    .start = start,
    .sync = sync,
    .stop = stop,
};
