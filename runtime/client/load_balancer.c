#include "runtime/client/load_balancer.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/text.h"

static bool is_balanced(const Core__Service *service) {
    return service->spec && streq(or_empty(service->spec->type), "LoadBalancer");
}

const Meta__Condition *load_balancer_condition(const Core__Service *service) {
    for (size_t i = 0; service->status && i < service->status->n_conditions; i++)
        if (streq(or_empty(service->status->conditions[i]->type), LOAD_BALANCER_CONDITION))
            return service->status->conditions[i];
    return NULL;
}

static const char *message_if(const Core__Service *service, const char *reason) {
    const Meta__Condition *condition = load_balancer_condition(service);
    return condition && is_balanced(service) && streq(or_empty(condition->reason), reason)
               ? or_empty(condition->message)
               : NULL;
}

bool load_balancer_is_of_gateway(const Core__Service *service) {
    return is_balanced(service) &&
           streq(or_empty(service->spec->loadbalancerclass), LOAD_BALANCER_CLASS) &&
           streq(or_empty(object_label(&service->base, LOAD_BALANCER_PROXY_LABEL)),
                 LOAD_BALANCER_OF_GATEWAY);
}

bool load_balancer_has_gateway(records_t services) {
    for (size_t i = 0; i < services.len; i++)
        if (load_balancer_is_of_gateway(RECORD_AS(Core__Service, services.at[i]))) return true;
    return false;
}

// Gateways share their ports. Tenants can change the label, so a grant holds only for its own kind.
#define SHARED "each node shares"
static const char *grant_on_nodes(const Core__Service *service) {
    const char *message = message_if(service, LOAD_BALANCER_ON_NODES);
    return message && has_prefix(message, SHARED) == load_balancer_is_of_gateway(service) ? message
                                                                                          : NULL;
}

bool load_balancer_is_on_nodes(const Core__Service *service) { return grant_on_nodes(service); }

const char *load_balancer_ports_message(arena_t *arena, const Core__Service *service) {
    enum { LISTED_MAX = 100 }; // a condition's message is limited
    text_t out = {.arena = arena}, rest = {.arena = arena};
    text_add(&out, load_balancer_is_of_gateway(service) ? SHARED : "each node serves");
    for (size_t i = 0; i < service->spec->n_ports; i++) {
        const Core__ServicePort *port = service->spec->ports[i];
        text_addf(i < LISTED_MAX ? &out : &rest, " %s",
                  load_balancer_port_name(arena, port->port, port->protocol));
    }
    if (rest.len) text_addf(&out, " and more (checksum %s)", csi_hash(arena, rest.at));
    return text_str(&out);
}

bool load_balancer_keeps_ports(arena_t *arena, const Core__Service *service) {
    const char *message = grant_on_nodes(service);
    return message && streq(message, load_balancer_ports_message(arena, service));
}

bool load_balancer_lists_port(const Core__Service *service, const char *port_name) {
    char word[32];
    snprintf(word, sizeof word, " %s", port_name);
    return strstr(or_empty(grant_on_nodes(service)), word);
}

bool load_balancer_has_web_port(const Core__Service *service) {
    return (load_balancer_lists_port(service, "80/TCP") ||
            load_balancer_lists_port(service, "443/TCP")) &&
           !load_balancer_is_of_gateway(service);
}

const char *load_balancer_announcer(const Core__Service *service) {
    const char *message = or_empty(message_if(service, LOAD_BALANCER_ANNOUNCED));
    return has_prefix(message, LOAD_BALANCER_ANNOUNCED_BY)
               ? message + strlen(LOAD_BALANCER_ANNOUNCED_BY)
               : "";
}

const char *load_balancer_port_name(arena_t *arena, int32_t port, const char *protocol) {
    return arena_printf(arena, "%d/%s", port, is_empty(protocol) ? "TCP" : protocol);
}

size_t load_balancer_index(const ProtobufCMessage *service, const char *ret_keys[INDEX_KEYS_MAX]) {
    ret_keys[0] = LOAD_BALANCER_INDEX_KEY;
    return is_balanced((const Core__Service *)service) ||
           load_balancer_condition((const Core__Service *)service);
}
