#include "actors/controllers/network/gateway_api_status.h"
#include "actors/controllers/common/adoption.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/check.h"
#include "runtime/api/custom.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/map.h"
#include "runtime/base/str_list.h"

#define HASH_KEY  "troupe.io/gateway-hash"
// The status of a Gateway or a ListenerSet has no field for its controller, so a message names it.
#define MARK      " by " GATEWAY_API_CONTROLLER
#define FINALIZER "gateway-exists-finalizer." GATEWAY_API_GROUP
enum { ADDRESSES_MAX = 16 };

// Sorted, as the specification asks. They need no more than HAProxy 2.6.
static const char features[] =
    "BackendTLSPolicy GRPCRoute GRPCRouteNamedRouteRule Gateway GatewayAddressEmpty "
    "GatewayHTTPListenerIsolation GatewayHTTPSListenerDetectMisdirectedRequests "
    "GatewayInfrastructurePropagation GatewayPort8080 GatewayStaticAddresses HTTPRoute "
    "HTTPRoute303RedirectStatusCode HTTPRoute307RedirectStatusCode HTTPRoute308RedirectStatusCode "
    "HTTPRouteBackendProtocolH2C HTTPRouteBackendProtocolWebSocket "
    "HTTPRouteBackendRequestHeaderModification HTTPRouteBackendTimeout HTTPRouteCORS "
    "HTTPRouteDestinationPortMatching HTTPRouteHostRewrite HTTPRouteMethodMatching "
    "HTTPRouteNamedRouteRule HTTPRouteParentRefPort HTTPRoutePathRedirect HTTPRoutePathRewrite "
    "HTTPRoutePortRedirect HTTPRouteQueryParamMatching HTTPRouteRequestTimeout "
    "HTTPRouteResponseHeaderModification HTTPRouteSchemeRedirect ListenerSet ReferenceGrant "
    "TCPRoute TLSRoute TLSRouteModeMixed TLSRouteModeTerminate";

typedef struct {
    text_t out;
    const char *now;
    long long generation;
    const node_t *old; // the stored status, or the entry in it that is being written
} gateway_api_writer_t;

static gateway_api_writer_t begin(arena_t *arena, const gateway_api_object_t *object,
                                  const char *now) {
    return (gateway_api_writer_t){.out.arena = arena,
                                  .now = now,
                                  .generation = object_meta_read(object->message)->generation,
                                  .old =
                                      node_get(custom_content(arena, object->message), "status")};
}

static node_t *parse(arena_t *arena, const char *json) {
    node_t *tree = NULL;
    why_t why;
    return node_parse_json(arena, json, strlen(json), SIZE_MAX, &tree, &why) ? NULL : tree;
}

static void add_tree(text_t *out, const node_t *tree) {
    text_t json = {.arena = out->arena};
    node_write_json(tree, &json);
    json_addf(out, ",%s", json.at);
}

static const node_t *find_named(const node_t *map, const char *list, const char *key,
                                const char *value) {
    GATEWAY_API_EACH(one, map, list)
        if (streq(or_empty(node_get_str(one, key)), value)) return one;
    return NULL;
}

// ---- conditions ---------------------------------------------------------------------------------

// A condition without a fault has its type as its reason.
static void add_condition(gateway_api_writer_t *w, const char *type, const char *status,
                          gateway_api_fault_t fault) {
    const node_t *old = find_named(w->old, "conditions", "type", type);
    const char *since = streq(or_empty(node_get_str(old, "status")), status)
                            ? node_get_str(old, "lastTransitionTime")
                            : NULL;
    json_addf(&w->out,
              ",{'type':'%s','status':'%s','reason':'%s','message':'%s','observedGeneration':%lld,"
              "'lastTransitionTime':'%s'}",
              type, status, fault.reason ? fault.reason : type, fault.message, w->generation,
              since ? since : w->now);
}

static void add_check(gateway_api_writer_t *w, const char *type, gateway_api_fault_t fault) {
    add_condition(w, type, fault.reason ? "False" : "True", fault);
}

static void end_conditions(gateway_api_writer_t *w) {
    GATEWAY_API_EACH(one, w->old, "conditions")
        if (strchr(or_empty(node_get_str(one, "type")), '/')) add_tree(&w->out, one);
    json_addf(&w->out, "]");
}

static gateway_api_fault_t either(gateway_api_fault_t first, gateway_api_fault_t second) {
    return first.reason ? first : second;
}

// The text has the members of the status. A missing member equals an empty list.
static const char *patch_if_changed(gateway_api_writer_t *w) {
    const char *patch = json_printf(w->out.arena, "{'status':{%s}}", w->out.at);
    const node_t *wanted = node_get(parse(w->out.arena, patch), "status");
    for (const node_t *one = wanted ? wanted->first : NULL; one; one = one->next) {
        const node_t *old = node_get(w->old, one->key);
        if (old ? !node_equal(old, one) : one->type != NODE_LIST || one->first) return patch;
    }
    return NULL;
}

// ---- classes, Gateways and ListenerSets ---------------------------------------------------------

const char *gateway_api_status_of_class(arena_t *arena, const gateway_api_result_t *class,
                                        const char *now) {
    gateway_api_writer_t w = begin(arena, &class->object, now);
    json_addf(&w.out, "'conditions':[");
    add_check(&w, "Accepted", class->refusal);
    end_conditions(&w);
    json_addf(&w.out, ",'supportedFeatures':[");
    for (char *rest = arena_strdup(arena, features), *name; (name = strsep(&rest, " "));)
        json_addf(&w.out, ",{'name':'%s'}", name);
    json_addf(&w.out, "]");
    return patch_if_changed(&w);
}

const char *gateway_api_status_finalizer(arena_t *arena, const gateway_api_plan_t *plan,
                                         const gateway_api_object_t *class, bool may_hold) {
    const Meta__ObjectMeta *meta = object_meta_read(class->message);
    bool is_wanted = false;
    for (size_t i = 0; may_hold && i < plan->parents.len; i++)
        is_wanted |=
            streq(or_empty(node_get_str(plan->parents.at[i]->gateway->spec, "gatewayClassName")),
                  class->name);
    if (is_wanted == str_list_has(meta->finalizers, meta->n_finalizers, FINALIZER) ||
        (is_wanted && meta->deletiontimestamp))
        return NULL;
    return json_printf(arena, "{'metadata':{'finalizers':%s}}",
                       finalizers_json(arena, class->message, FINALIZER, is_wanted));
}

static void add_listener(gateway_api_writer_t *w, const gateway_api_listener_t *l) {
    const node_t *status = w->old;
    bool has_conflict = has_suffix(or_empty(l->refusal.reason), "Conflict");
    gateway_api_fault_t idle = has_conflict ? l->refusal : (gateway_api_fault_t){0};
    if (!has_conflict && (l->refusal.reason || l->lacks_certificate))
        idle = (gateway_api_fault_t){"Invalid", either(l->refusal, l->unresolved).message};
    else if (!has_conflict &&
             (!l->is_open || l->closed_cause || l->parent->gateway->unassigned.reason))
        idle = (gateway_api_fault_t){"Pending", l->closed_cause ? l->closed_cause
                                                                : "the Gateway has no address"};
    json_addf(&w->out, ",{'name':'%s','attachedRoutes':%zu,'supportedKinds':[", l->name,
              l->routes_len);
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
        if (l->kinds & 1U << k)
            json_addf(&w->out, ",{'group':'" GATEWAY_API_GROUP "','kind':'%s'}",
                      gateway_api_names[k].name);
    json_addf(&w->out, "],'conditions':[");
    w->old = find_named(status, "listeners", "name", l->name);
    add_check(w, "Accepted", l->refusal);
    add_check(w, "ResolvedRefs", l->unresolved);
    add_check(w, "Programmed", idle);
    if (has_conflict) add_condition(w, "Conflicted", "True", l->refusal);
    end_conditions(w);
    json_addf(&w->out, "}");
    w->old = status;
}

static void add_addresses(gateway_api_writer_t *w, const gateway_api_parent_t *gateway) {
    json_addf(&w->out, ",'addresses':[");
    if (!gateway->refusal.reason && !gateway->unassigned.reason) {
        const Core__LoadBalancerStatus *all = gateway->service->status->loadbalancer;
        for (size_t i = 0; i < all->n_ingress && i < ADDRESSES_MAX; i++)
            json_addf(&w->out, ",{'type':'IPAddress','value':'%s'}", all->ingress[i]->ip);
    }
    json_addf(&w->out, "]");
    if (node_get(gateway->spec, "allowedListeners") || node_get(w->old, "attachedListenerSets"))
        json_addf(&w->out, ",'attachedListenerSets':%zu", gateway->sets_len);
}

const char *gateway_api_status_of_parent(arena_t *arena, const gateway_api_parent_t *parent,
                                         const char *now) {
    gateway_api_writer_t w = begin(arena, &parent->object, now);
    bool is_set = parent != parent->gateway;
    gateway_api_fault_t accepted = parent->refusal;
    gateway_api_fault_t idle = either(parent->refusal, parent->gateway->unassigned);
    for (size_t i = 0; i < parent->listeners_len && !accepted.reason; i++)
        if (parent->listeners[i].refusal.reason)
            accepted = (gateway_api_fault_t){"ListenersNotValid", "some listeners are not valid"};
    accepted.message =
        arena_printf(arena, "%s" MARK "%s%s", parent->refusal.reason ? "refused" : "accepted",
                     accepted.reason ? "; " : "", or_empty(accepted.message));
    if (!is_set && parent->refusal.reason) idle.reason = "Invalid";
    if (is_set && !parent->refusal.reason && idle.reason) idle.reason = "Pending";
    json_addf(&w.out, "'conditions':[");
    add_condition(&w, "Accepted", parent->refusal.reason ? "False" : "True", accepted);
    add_check(&w, "Programmed", idle);
    end_conditions(&w);
    json_addf(&w.out, ",'listeners':[");
    for (size_t i = 0; i < parent->listeners_len; i++) add_listener(&w, &parent->listeners[i]);
    json_addf(&w.out, "]");
    if (!is_set) add_addresses(&w, parent);
    return patch_if_changed(&w);
}

// A Gateway gets the conditions that its definition gives to a new one.
const char *gateway_api_status_of_other(arena_t *arena, const gateway_api_object_t *object,
                                        const char *now) {
    static const gateway_api_fault_t of_set = {"ParentNotAccepted",
                                               "its Gateway does not exist, or has another class"},
                                     of_gateway = {
                                         "Pending",
                                         "its class does not exist, or has another controller"};
    if (!strstr(or_empty(((const Custom__Object *)object->message)->content), MARK)) return NULL;
    gateway_api_writer_t w = begin(arena, object, now);
    const node_t *accepted = find_named(w.old, "conditions", "type", "Accepted");
    const char *message = or_empty(node_get_str(accepted, "message"));
    if (!has_prefix(strchrnul(message, ' '), MARK)) return NULL;
    const bool is_set = object->kind == GATEWAY_API_SETS;
    json_addf(&w.out, "'conditions':[");
    add_condition(&w, "Accepted", is_set ? "False" : "Unknown", is_set ? of_set : of_gateway);
    add_condition(&w, "Programmed", is_set ? "False" : "Unknown", is_set ? of_set : of_gateway);
    end_conditions(&w);
    json_addf(&w.out, ",'listeners':[]");
    if (!is_set) json_addf(&w.out, ",'addresses':[],'attachedListenerSets':null");
    return patch_if_changed(&w);
}

// ---- routes and policies ------------------------------------------------------------------------

static void add_link(gateway_api_writer_t *w, const gateway_api_result_t *result,
                     const gateway_api_link_t *link, const node_t *entries, const char *key) {
    const node_t *reference = parse(w->out.arena, link->reference);
    gateway_api_fault_t refusal = either(link->refusal, result->refusal);
    w->old = entries->first;
    while (w->old && !(node_get(w->old, key) && node_equal(node_get(w->old, key), reference)))
        w->old = w->old->next;
    json_addf(&w->out, ",{'%s':%s,'controllerName':'" GATEWAY_API_CONTROLLER "','conditions':[",
              key, link->reference);
    add_check(w, "Accepted", refusal);
    add_check(w, "ResolvedRefs", result->unresolved);
    if (result->partial.reason && !refusal.reason)
        add_condition(w, "PartiallyInvalid", "True", result->partial);
    if (link->conflict.reason) add_condition(w, "Conflicted", "True", link->conflict);
    end_conditions(w);
    json_addf(&w->out, "}");
}

// Only Troupe's entries are compared, so two controllers do not fight about the order.
const char *gateway_api_status_of_links(arena_t *arena, const gateway_api_result_t *result,
                                        const char *now) {
    const char *content = ((const Custom__Object *)result->object.message)->content;
    if (!result->links && !strstr(or_empty(content), GATEWAY_API_CONTROLLER)) return NULL;
    bool is_policy = result->object.kind == GATEWAY_API_POLICIES;
    const char *list = is_policy ? "ancestors" : "parents";
    gateway_api_writer_t w = begin(arena, &result->object, now);
    node_t *own = node_new(arena, NODE_LIST);
    text_t all = {.arena = arena};
    json_addf(&all, "{'status':{'%s':[", list);
    GATEWAY_API_EACH(one, w.old, list)
        if (streq(or_empty(node_get_str(one, "controllerName")), GATEWAY_API_CONTROLLER))
            node_add(own, node_dup(arena, one));
        else
            add_tree(&all, one);
    json_addf(&w.out, "[");
    for (const gateway_api_link_t *link = result->links; link; link = link->next)
        add_link(&w, result, link, own, is_policy ? "ancestorRef" : "parentRef");
    json_addf(&w.out, "]");
    const node_t *wanted = parse(arena, w.out.at);
    if (!wanted || node_equal(own, wanted)) return NULL;
    for (const node_t *one = wanted->first; one; one = one->next) add_tree(&all, one);
    json_addf(&all, "]}}");
    return all.at;
}

// ---- the Service of a Gateway -------------------------------------------------------------------

static node_t *copy_map(arena_t *arena, const gateway_api_parent_t *gateway, const char *key) {
    const node_t *map = node_get(node_get(gateway->spec, "infrastructure"), key);
    return map && map->type == NODE_MAP ? node_dup(arena, map) : node_new(arena, NODE_MAP);
}

static void remove_key(arena_t *arena, node_t *patch, const char *key) {
    if (!node_get(patch, key) && !has_prefix(key, "troupe.io/"))
        node_put(arena, patch, key, node_new(arena, NODE_NULL));
}

static const char *json_of(arena_t *arena, const node_t *tree) {
    text_t json = {.arena = arena};
    node_write_json(tree, &json);
    return json.at;
}

// Returns true if the Service has exactly these ports.
static bool add_ports(text_t *out, const gateway_api_plan_t *plan,
                      const gateway_api_parent_t *gateway) {
    const Core__ServiceSpec *now = gateway->service ? gateway->service->spec : NULL;
    CLEANUP(imap_done) imap_t ports = {0};
    for (size_t i = 0; i < plan->owners.len; i++) {
        const gateway_api_listener_t *l = plan->owners.at[i];
        if (l->parent->gateway == gateway && l->is_in_service &&
            !imap_put(&ports, (uint64_t)l->port, &ports))
            json_addf(out, ",{'name':'port-%d','port':%d}", l->port, l->port);
    }
    bool is_same = now && now->n_ports == imap_len(&ports);
    for (size_t i = 0; is_same && i < now->n_ports; i++)
        is_same = imap_get(&ports, (uint64_t)now->ports[i]->port) &&
                  (is_empty(now->ports[i]->protocol) || streq(now->ports[i]->protocol, "TCP"));
    return is_same;
}

const char *gateway_api_status_service(arena_t *arena, const gateway_api_plan_t *plan,
                                       const gateway_api_parent_t *gateway) {
    const Core__Service *now = gateway->service;
    const gateway_api_object_t *object = &gateway->object;
    node_t *labels = copy_map(arena, gateway, "labels");
    node_t *annotations = copy_map(arena, gateway, "annotations");
    node_put(arena, labels, LOAD_BALANCER_PROXY_LABEL, node_str(arena, LOAD_BALANCER_OF_GATEWAY));
    if (rule_holds(rule_label_value, object->name))
        node_put(arena, labels, GATEWAY_API_GROUP "/gateway-name", node_str(arena, object->name));
    const char *hash = csi_hash(arena, arena_printf(arena, "%s%s", json_of(arena, labels),
                                                    json_of(arena, annotations)));
    node_put(arena, annotations, HASH_KEY, node_str(arena, hash));
    text_t out = {.arena = arena};
    json_addf(&out, "{'spec':{'type':'LoadBalancer','loadBalancerClass':'" LOAD_BALANCER_CLASS "',"
                    "'allocateLoadBalancerNodePorts':false,'ipFamilyPolicy':'PreferDualStack',"
                    "'ports':[");
    if (add_ports(&out, plan, gateway) && !gateway->is_orphan &&
        load_balancer_has_gateway_label(now) &&
        streq(or_empty(now->spec->loadbalancerclass), LOAD_BALANCER_CLASS) &&
        streq(or_empty(now->spec->loadbalancerip), gateway->wanted_address) &&
        streq(or_empty(object_annotation(&now->base, HASH_KEY)), hash))
        return NULL;
    for (size_t i = 0; now && i < now->metadata->n_labels; i++)
        remove_key(arena, labels, now->metadata->labels[i]->key);
    for (size_t i = 0; now && i < now->metadata->n_annotations; i++)
        remove_key(arena, annotations, now->metadata->annotations[i]->key);
    json_addf(&out,
              "],'loadBalancerIP':'%s'},'metadata':{'namespace':'%s','name':'%s','labels':%s,"
              "'annotations':%s,'ownerReferences':[{'apiVersion':'" GATEWAY_API_GROUP "/v1',"
              "'kind':'Gateway','name':'%s','uid':'%s','controller':true}]}}",
              gateway->wanted_address, object->ns, gateway->service_name, json_of(arena, labels),
              json_of(arena, annotations), object->name, object_meta_read(object->message)->uid);
    return out.at;
}

const char *gateway_api_status_mark(arena_t *arena, const gateway_api_parent_t *gateway,
                                    const char *now) {
    if (load_balancer_is_of_gateway(gateway->service)) return NULL;
    return json_printf(arena,
                       "{'status':{'conditions':[{'type':'" LOAD_BALANCER_GATEWAY_MARK "',"
                       "'status':'True','reason':'Accepted','lastTransitionTime':'%s',"
                       "'message':'it has the address of Gateway %s'}]}}",
                       now, gateway->object.name);
}
