#include "actors/shared/routing/load_balancer.h"
#include "actors/shared/previous/sentences.h"
#include "actors/shared/routing/port_list.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/text.h"

static bool is_balanced(const Core__Service *service) {
    return service->spec && streq(or_empty(service->spec->type), "LoadBalancer");
}

static const Meta__Condition *find_condition(const Core__Service *service, const char *type) {
    for (size_t i = 0; service->status && i < service->status->n_conditions; i++)
        if (streq(or_empty(service->status->conditions[i]->type), type))
            return service->status->conditions[i];
    return NULL;
}

const Meta__Condition *load_balancer_condition(const Core__Service *service) {
    return find_condition(service, LOAD_BALANCER_CONDITION);
}

static const char *grant_if(const Core__Service *service, const char *reason) {
    const Meta__Condition *condition = load_balancer_condition(service);
    if (!condition || !is_balanced(service) || !streq(or_empty(condition->reason), reason))
        return NULL;
    const char *previous = previous_grant(condition->message);
    if (previous) return previous;
    const Meta__Condition *grant = find_condition(service, LOAD_BALANCER_GRANT);
    return grant ? or_empty(grant->message) : "";
}

bool load_balancer_has_gateway_label(const Core__Service *service) {
    return streq(or_empty(object_label(&service->base, LOAD_BALANCER_PROXY_LABEL)),
                 LOAD_BALANCER_OF_GATEWAY);
}

bool load_balancer_is_of_gateway(const Core__Service *service) {
    return is_balanced(service) && find_condition(service, LOAD_BALANCER_GATEWAY_MARK);
}

bool load_balancer_has_gateway(records_t services) {
    for (size_t i = 0; i < services.len; i++)
        if (load_balancer_is_of_gateway(RECORD_AS(Core__Service, services.at[i]))) return true;
    return false;
}

bool load_balancer_is_shared(const Core__Service *service) {
    return grant_if(service, LOAD_BALANCER_SHARED);
}

bool load_balancer_shares_port(const Core__Service *service, const char *port_name) {
    return port_list_has(grant_if(service, LOAD_BALANCER_SHARED), port_name);
}

bool load_balancer_is_on_nodes(const Core__Service *service) {
    return grant_if(service, LOAD_BALANCER_ON_NODES);
}

const char *load_balancer_port_list(arena_t *arena, const Core__Service *service) {
    enum { LISTED_MAX = 100 }; // a condition's message is limited
    text_t out = {.arena = arena}, rest = {.arena = arena};
    for (size_t i = 0; i < service->spec->n_ports; i++) {
        const Core__ServicePort *port = service->spec->ports[i];
        text_addf(i < LISTED_MAX ? &out : &rest, "%s%s", i ? " " : "",
                  load_balancer_port_name(arena, port->port, port->protocol));
    }
    if (rest.len) text_addf(&out, " and more (checksum %s)", csi_hash(arena, rest.at));
    return text_str(&out);
}

bool load_balancer_keeps_ports(arena_t *arena, const Core__Service *service) {
    const char *ports = grant_if(service, LOAD_BALANCER_ON_NODES);
    return !is_empty(ports) && streq(ports, load_balancer_port_list(arena, service));
}

bool load_balancer_lists_port(const Core__Service *service, const char *port_name) {
    return port_list_has(grant_if(service, LOAD_BALANCER_ON_NODES), port_name);
}

bool load_balancer_has_web_port(const Core__Service *service) {
    return load_balancer_lists_port(service, "80/TCP") ||
           load_balancer_lists_port(service, "443/TCP");
}

const char *load_balancer_announcer(const Core__Service *service) {
    return or_empty(grant_if(service, LOAD_BALANCER_ANNOUNCED));
}

const char *load_balancer_port_name(arena_t *arena, int32_t port, const char *protocol) {
    return arena_printf(arena, "%d/%s", port, is_empty(protocol) ? "TCP" : protocol);
}

size_t load_balancer_index(const ProtobufCMessage *service, const char *ret_keys[INDEX_KEYS_MAX]) {
    ret_keys[0] = LOAD_BALANCER_INDEX_KEY;
    return is_balanced((const Core__Service *)service) ||
           load_balancer_condition((const Core__Service *)service);
}

bool load_balancer_is_of_ingress(const Core__Service *service) {
    const Meta__ObjectMeta *meta = object_meta_read(&service->base);
    return streq(or_empty(meta->namespace_), "kube-system") &&
           streq(or_empty(meta->name), LOAD_BALANCER_OF_INGRESS_NAME) && service->spec &&
           streq(or_empty(service->spec->loadbalancerclass), LOAD_BALANCER_CLASS);
}
