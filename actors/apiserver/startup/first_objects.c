// first_objects - what an API cannot do without: its first namespaces, the priority classes of the
// cluster's own pods, the range of cluster addresses, the `kubernetes` service, flow control and
// local APIServices.
#include "actors/apiserver/startup/startup.h"
#include "actors/shared/network/cluster_ranges.h"
#include "k8s/networking_v1.pb-c.h"
#include "k8s/scheduling_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/flowcontrol.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/packed.h"
#include "runtime/format/json_writer.h"

static void want_namespace(actor_t *me, const char *name) {
    Core__Namespace *ns = MSG_NEW(actor_arena(me), Core__Namespace, core__namespace__descriptor);
    object_meta(actor_arena(me), &ns->base)->name = name;
    first_object(me, &namespace_kind, &ns->base);
}

// Publishes a configured range of services, or adopts that of another master (cluster_ranges.h).
static void share_service_range(actor_t *me) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const cached_t *cached = cache_get(&s->cache, &service_kind, "default/kubernetes");
    const Core__Service *service = cached ? cached_object(arena, cached) : NULL;
    if (!service) return;
    const char *shared = cluster_service_range(s->args.service_range, service);
    alloc_ranges_t adopted;
    if (shared != s->args.service_range &&
        !alloc_ranges_parse(shared, s->args.node_port_range, &adopted, NULL))
        s->ranges = adopted;
    const char *range = cidr_print(arena, s->ranges.services);
    const char *published = object_annotation(&service->base, CLUSTER_SERVICE_RANGE_KEY);
    if (streq(range, CLUSTER_SERVICE_RANGE) || streq(or_empty(published), range)) return;
    // Masters with different ranges must not overwrite each other: the Service's address decides.
    if (published && !streq(or_empty(service->spec->clusterip), alloc_first_ip(arena, &s->ranges)))
        return;
    const char *json = json_printf(arena, "{'metadata':{'annotations':{'%s':'%s'}}}",
                                   CLUSTER_SERVICE_RANGE_KEY, range);
    Api__Resource resource = first_resource(&service_kind, "kubernetes");
    resource.namespace_ = "default";
    Api__Patch patch = API__PATCH__INIT;
    patch.resource = &resource;
    patch.type = API__PATCH__TYPE__MERGE;
    patch.patch = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    first_request(me, &patch.base);
}

// The API inside the cluster. Its endpoint is the gateway's to tell, once there is one.
static void want_kubernetes_service(actor_t *me) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    Core__Service *svc = MSG_NEW(arena, Core__Service, core__service__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &svc->base);
    meta->name = "kubernetes";
    meta->namespace_ = "default";
    object_set_label(arena, &svc->base, "component", "apiserver");
    object_set_label(arena, &svc->base, "provider", "kubernetes");
    svc->spec = MSG_NEW(arena, Core__ServiceSpec, core__service_spec__descriptor);
    svc->spec->type = "ClusterIP";
    svc->spec->clusterip = alloc_first_ip(arena, &s->ranges);
    Core__ServicePort *port = MSG_NEW(arena, Core__ServicePort, core__service_port__descriptor);
    port->name = "https";
    port->protocol = "TCP";
    port->has_port = true;
    port->port = 443;
    port->targetport = MSG_NEW(arena, Intstr__IntOrString, intstr__int_or_string__descriptor);
    port->targetport->has_type = port->targetport->has_intval = true;
    port->targetport->intval = 6443;
    svc->spec->ports = ARENA_ARRAY(arena, Core__ServicePort *, 1);
    svc->spec->ports[svc->spec->n_ports++] = port;
    first_object(me, &service_kind, &svc->base);
}

// Only a new cluster gets the initial values: it has no node and no Service `kubernetes`. Returns
// false while that Service must wait for them. network_map.c writes those of other clusters.
static bool want_network_settings(actor_t *me) {
    server_t *s = actor_state(me);
    if (cache_has_any(&s->cache, &node_kind) ||
        cache_get(&s->cache, &service_kind, "default/kubernetes") ||
        cache_get(&s->cache, &configmap_kind, NETWORK_SETTINGS_NAMESPACE "/" NETWORK_SETTINGS_NAME))
        return true;
    if (cache_get(&s->cache, &namespace_kind, NETWORK_SETTINGS_NAMESPACE))
        first_object(me, &configmap_kind, &network_settings_initial(actor_arena(me))->base);
    return false;
}

static void want_priority(actor_t *me, const char *name, int32_t value, const char *description) {
    Scheduling__PriorityClass *class =
        MSG_NEW(actor_arena(me), Scheduling__PriorityClass, scheduling__priority_class__descriptor);
    object_meta(actor_arena(me), &class->base)->name = name;
    class->has_value = true;
    class->value = value;
    class->description = description;
    first_object(me, &priorityclass_kind, &class->base);
}

static void want_priorities(actor_t *me) {
    want_priority(me, "system-cluster-critical", 2000000000,
                  "Used for system critical pods that must run in the cluster, but can be moved to "
                  "another node if necessary.");
    want_priority(me, "system-node-critical", 2000001000,
                  "Used for system critical pods that must not be moved from their current node.");
}

// The range that addresses of services are taken from, for clients to read.
static void want_service_range(actor_t *me) {
    arena_t *arena = actor_arena(me);
    const server_t *s = actor_state(me);
    Networking__ServiceCIDR *range =
        MSG_NEW(arena, Networking__ServiceCIDR, networking__service_cidr__descriptor);
    object_meta(arena, &range->base)->name = "kubernetes";
    range->spec =
        MSG_NEW(arena, Networking__ServiceCIDRSpec, networking__service_cidrspec__descriptor);
    const char *text = cidr_print(arena, s->ranges.services);
    range->spec->cidrs = arena_dup(arena, &text, sizeof text);
    range->spec->n_cidrs = 1;
    first_object(me, &servicecidr_kind, &range->base);
}

static void want_flow_control(actor_t *me, const kind_t *k) {
    const server_t *s = actor_state(me);
    const char *name;
    for (size_t i = 0; (name = flowcontrol_name(k, i)); i++)
        if (!cache_get(&s->cache, k, name))
            first_object(me, k, flowcontrol_default(actor_arena(me), k, i));
}

static void apply_flow_status(actor_t *me, const char *name, const char *level) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    Flowcontrol__FlowSchemaCondition *dangling =
        flowcontrol_dangling(arena, level,
                             cache_get(&s->cache, &prioritylevelconfiguration_kind, level) != NULL);
    dangling->lasttransitiontime = time_new(arena, actor_wall_ms(me));
    const kind_t *k = &flowschema_kind;
    text_t json = {.arena = arena};
    json_addf(&json, "{'apiVersion':'%s','kind':'%s','status':{'conditions':[",
              kind_api_version(arena, k), k->name);
    json_write_msg(&dangling->base, &json);
    json_addf(&json, "]}}");
    Api__Resource resource = first_resource(k, name);
    resource.subresource = "status";
    Apply__Manifest apply = APPLY__MANIFEST__INIT;
    apply.resource = &resource;
    apply.json = (ProtobufCBinaryData){json.len, (uint8_t *)json.at};
    apply.field_manager = "api-priority-and-fairness-config-consumer-v1";
    apply.force = true;
    first_request(me, &apply.base);
}

// The first schemas have their condition when the API is ready. Later a controller keeps it right.
static void want_flow_status(actor_t *me) {
    enum { STATUS_FIELD = 3 };
    const server_t *s = actor_state(me);
    const char *name;
    for (size_t i = 0; (name = flowcontrol_name(&flowschema_kind, i)); i++) {
        const cached_t *cached = cache_get(&s->cache, &flowschema_kind, name);
        if (!cached || packed_at(blob_bytes(cached->blob), STATUS_FIELD).len) continue;
        const char *level = msg_text_at(actor_arena(me), cached_object(actor_arena(me), cached),
                                        "spec.priorityLevelConfiguration.name");
        apply_flow_status(me, name, or_empty(level));
    }
}

// Runs again whenever one of them may be missing: what the API cannot do without comes back.
static void settle(actor_t *me) {
    static const char *const namespaces[] = {"default", "kube-node-lease", "kube-public",
                                             "kube-system"};
    server_t *s = actor_state(me);
    if (!s->feed.is_ready || s->first_objects_pending > 0 || s->first_objects_done) return;
    if (!s->args.without_first_objects) {
        for (size_t i = 0; i < LENGTH_OF(namespaces); i++) want_namespace(me, namespaces[i]);
        want_priorities(me);
        share_service_range(me);
        want_service_range(me);
        want_flow_control(me, &prioritylevelconfiguration_kind);
        want_flow_control(me, &flowschema_kind);
        want_flow_status(me);
        local_services(me);
        if (want_network_settings(me) && cache_get(&s->cache, &namespace_kind, "default"))
            want_kubernetes_service(me);
    }
    if (s->first_objects_pending > 0) return;
    s->first_objects_done = true;
    actor_set_ready(me, true);
}

const module_t first_objects_module = {.settle = settle};
