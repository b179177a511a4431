// load_balancer - the condition by which the controller of load balancers informs the nodes. Pure.
//
// It is in the status of each Service that Troupe's own load balancer handles, and so it is written
// together with the addresses.
//
// Tenants can write a Service's spec and labels, but not its status. So only conditions decide what
// the nodes do: one marks the Service of a Gateway, and each kind of grant has its own reason.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/client/informer.h"

#define LOAD_BALANCER_CLASS           "troupe.io/load-balancer"
#define LOAD_BALANCER_CONDITION       "troupe.io/LoadBalancer"
// Stands beside a condition with status True, whose message is for people. Its own message has only
// the granted ports (port_list.h), or the name of the announcing node.
#define LOAD_BALANCER_GRANT           "troupe.io/LoadBalancerGrant"
// Reasons with status True.
#define LOAD_BALANCER_ON_NODES        "NodeAddresses"
#define LOAD_BALANCER_ANNOUNCED       "Announced"
// HAProxy serves these ports of the nodes, for Gateways and Ingresses together.
#define LOAD_BALANCER_SHARED          "Shared" LOAD_BALANCER_ON_NODES
// The Service that has the setting ingressAddress.
#define LOAD_BALANCER_OF_INGRESS_NAME "troupe-ingress"
#define LOAD_BALANCER_OF_INGRESS      "kube-system/" LOAD_BALANCER_OF_INGRESS_NAME
// The Service of a Gateway has this label and value, so that it gets no rules. The controller of
// the Gateway API then gives it the condition.
#define LOAD_BALANCER_PROXY_LABEL     "service.kubernetes.io/service-proxy-name"
#define LOAD_BALANCER_OF_GATEWAY      "troupe-gateway"
#define LOAD_BALANCER_GATEWAY_MARK    "troupe.io/Gateway"
// A node with this condition gets none of those addresses.
#define LOAD_BALANCER_NO_INGRESS      "IngressNotServed"
// The annotation with the addresses that a restored Service had.
#define LOAD_BALANCER_FORMER_KEY      "troupe.io/former-addresses"

const Meta__Condition *load_balancer_condition(const Core__Service *service); // or NULL
bool load_balancer_is_of_ingress(const Core__Service *service); // it has ingressAddress
bool load_balancer_has_gateway_label(const Core__Service *service);
bool load_balancer_is_of_gateway(const Core__Service *service); // by the condition
bool load_balancer_has_gateway(records_t services);
bool load_balancer_is_shared(const Core__Service *service);
bool load_balancer_shares_port(const Core__Service *service, const char *port_name);
// Returns true if each node serves the service's ports on its own address.
bool load_balancer_is_on_nodes(const Core__Service *service);
// The grant is the record of the ports that the service holds. Its spec may already ask for others,
// which another service can have. Returns the grant for all ports of the spec.
const char *load_balancer_port_list(arena_t *arena, const Core__Service *service);
bool load_balancer_keeps_ports(arena_t *arena, const Core__Service *service); // all, and no other
bool load_balancer_lists_port(const Core__Service *service, const char *port_name);
// Returns true if the service has got TCP port 80 or 443 of the nodes. No Ingress is served then.
bool load_balancer_has_web_port(const Core__Service *service);
// Returns the node that answers ARP requests for the service's address, or "".
const char *load_balancer_announcer(const Core__Service *service);
// Returns "80/TCP".
const char *load_balancer_port_name(arena_t *arena, int32_t port, const char *protocol);

// An index with one key. It has the Services of type LoadBalancer and those with the condition.
#define LOAD_BALANCER_INDEX_KEY ""
size_t load_balancer_index(const ProtobufCMessage *service, const char *ret_keys[INDEX_KEYS_MAX]);
