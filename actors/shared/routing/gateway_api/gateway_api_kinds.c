#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "runtime/api/custom.h"

#define ENVOY "gateway.envoyproxy.io"

const gateway_api_names_t gateway_api_names[GATEWAY_API_KINDS] = {
    [GATEWAY_API_CLASSES] = {"GatewayClass", "gatewayclasses", GATEWAY_API_GROUP},
    [GATEWAY_API_GATEWAYS] = {"Gateway", "gateways", GATEWAY_API_GROUP},
    [GATEWAY_API_SETS] = {"ListenerSet", "listenersets", GATEWAY_API_GROUP},
    [GATEWAY_API_GRANTS] = {"ReferenceGrant", "referencegrants", GATEWAY_API_GROUP},
    [GATEWAY_API_POLICIES] = {"BackendTLSPolicy", "backendtlspolicies", GATEWAY_API_GROUP},
    [GATEWAY_API_HTTP] = {"HTTPRoute", "httproutes", GATEWAY_API_GROUP},
    [GATEWAY_API_GRPC] = {"GRPCRoute", "grpcroutes", GATEWAY_API_GROUP},
    [GATEWAY_API_TLS] = {"TLSRoute", "tlsroutes", GATEWAY_API_GROUP},
    [GATEWAY_API_TCP] = {"TCPRoute", "tcproutes", GATEWAY_API_GROUP},
    [GATEWAY_API_ENVOY_SECURITY] = {"SecurityPolicy", "securitypolicies", ENVOY},
    [GATEWAY_API_ENVOY_CLIENTS] = {"ClientTrafficPolicy", "clienttrafficpolicies", ENVOY},
    [GATEWAY_API_ENVOY_EXTENSIONS] = {"EnvoyExtensionPolicy", "envoyextensionpolicies", ENVOY},
    [GATEWAY_API_ISTIO] = {"AuthorizationPolicy", "authorizationpolicies", "security.istio.io"},
    [GATEWAY_API_KUADRANT] = {"AuthPolicy", "authpolicies", "kuadrant.io"},
    [GATEWAY_API_KGATEWAY] = {"TrafficPolicy", "trafficpolicies", "gateway.kgateway.dev"},
    [GATEWAY_API_AGENTGATEWAY] = {"AgentgatewayPolicy", "agentgatewaypolicies", "agentgateway.dev"},
    [GATEWAY_API_NGINX_SNIPPETS] = {"SnippetsPolicy", "snippetspolicies", "gateway.nginx.org"},
};

bool gateway_api_reads(const char *group, const char *plural) {
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
        if (streq(group, gateway_api_names[k].group) && streq(plural, gateway_api_names[k].plural))
            return true;
    return false;
}

const char *gateway_api_policy_at(const char *place) {
    for (gateway_api_kind_t k = GATEWAY_API_FIRST_FOREIGN; k < GATEWAY_API_KINDS; k++) {
        char start[128];
        snprintf(start, sizeof start, "%s/%s/", gateway_api_names[k].group,
                 gateway_api_names[k].plural);
        if (has_prefix(place, start)) return gateway_api_names[k].name;
    }
    return nullptr;
}

kind_t gateway_api_kind(gateway_api_kind_t kind, const char *version) {
    kind_t row = any_custom_kind;
    row.group = gateway_api_names[kind].group;
    row.version = version;
    row.name = gateway_api_names[kind].name;
    row.plural = gateway_api_names[kind].plural;
    row.namespaced = kind != GATEWAY_API_CLASSES;
    return row;
}

const char *gateway_api_published(const Core__ConfigMap *map, const char *prefix,
                                  const char *name) {
    for (size_t i = 0; map && i < map->n_data; i++) {
        const char *key = or_empty(map->data[i]->key);
        if (has_prefix(key, prefix) && streq(key + strlen(prefix), name))
            return map->data[i]->value;
    }
    return NULL;
}

bool gateway_api_is_reserved_port(int64_t port) {
    static const int reserved[][2] = {{22, 22},       {53, 53},       {6440, 6441},
                                      {6443, 6443},   {6453, 6453},   {10249, 10250},
                                      {10256, 10256}, {23000, 23999}, {30000, 32767}};
    for (size_t i = 0; i < LENGTH_OF(reserved); i++)
        if (port >= reserved[i][0] && port <= reserved[i][1]) return true;
    return port < 1 || port > UINT16_MAX;
}
