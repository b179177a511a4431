// network_policy - the meaning of NetworkPolicy objects (networking.k8s.io/v1). Pure.
//
// A connection needs two permissions: egress of its client and ingress of its server. A pod has a
// permission if no policy selects it for that direction, or if a rule of such a policy matches.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/selector.h"
#include "runtime/format/ip.h"

typedef Networking__NetworkPolicy network_policy_t;
typedef enum { POLICY_INGRESS, POLICY_EGRESS, POLICY_DIRECTIONS } policy_direction_t;

// The condition of a Node that cannot enforce policies.
#define POLICY_FINDING      "PoliciesNotEnforced"
// The kubelet's page with one line for each refused flow: FROM TO PROTOCOL PORT PACKETS AGE_S.
#define POLICY_REFUSED_PAGE "/refused-flows"
enum { POLICY_REFUSED_KEPT_S = 600 };
// Of all policies on a node. nft needs 2 s for so many rules, and 5 s for so many ranges.
enum { POLICY_RULES_MAX = 50000, POLICY_RANGES_MAX = 100000 };
#define NETWORK_POLICIES_OFF                                                                   \
    "Troupe does not enforce network policies in this cluster; unless a network plugin does, " \
    "turn them on with `troupe config set policies=on`"

// ---- pods ---------------------------------------------------------------------------------------
// False for pods on the host's network and for pods that have ended. No selector matches them.
bool policy_covers_pod(const Core__Pod *pod);
// Returns how many addresses the pod's status has.
size_t policy_pod_addresses(const Core__Pod *pod, ip_t ret_ips[static 2]);
// The status of an old pod may still have the address of a new one. Returns true if `pod` is more
// likely to have it than `other`: it is not being deleted, or its object has changed later.
bool policy_pod_is_newer(const Core__Pod *pod, const Core__Pod *other);
// Returns the number of a named port of a container or sidecar; 0: the pod has none.
int policy_pod_port(const Core__Pod *pod, const char *name, const char *protocol);
// Returns a pod that stands for the DNS server of the nodes. It has the namespace, label and port
// names that policies use for CoreDNS.
const Core__Pod *policy_dns_pod(arena_t *arena);
// Returns the address that an ipBlock takes for that pod's: the first one of the node's pod range.
// Its family is IP_NONE if there is none. `node` may be NULL.
ip_t policy_dns_pod_ip(const Core__Node *node, ip_family_t family);
// Returns a pod that stands for the built-in ingress. It has the namespace and the labels of the
// Traefik of k3s.
const Core__Pod *policy_ingress_pod(arena_t *arena);

// ---- parts of a policy --------------------------------------------------------------------------
typedef struct {
    Networking__NetworkPolicyPeer *const *peers; // none: all addresses
    size_t peers_len;
    Networking__NetworkPolicyPort *const *ports; // none: all protocols and ports
    size_t ports_len;
} policy_rule_t;

typedef struct {
    const char *protocol; // "TCP", "UDP" or "SCTP"
    const char *name;     // of a port of the server's pod; NULL: the numbers apply
    int first, last;
} policy_port_range_t;

bool policy_has_type(const network_policy_t *policy, policy_direction_t direction);
size_t policy_rules_len(const network_policy_t *policy, policy_direction_t direction);
policy_rule_t policy_rule(const network_policy_t *policy, policy_direction_t direction, size_t at);
policy_port_range_t policy_port_range(const Networking__NetworkPolicyPort *port);
// NULL selects everything, as an empty selector does.
const selector_t *policy_selector(arena_t *arena, const Meta__LabelSelector *selector);

// ---- one connection -----------------------------------------------------------------------------
typedef struct {
    ip_t ip;
    const Core__Pod *pod;              // one that policies cover; NULL: another address
    const Core__Namespace *namespace_; // of the pod; NULL: no namespace selector matches
    ip_t pod_ip; // of the DNS server or the ingress: an ipBlock also matches this address
} policy_end_t;

typedef struct {
    policy_end_t from, to; // after the translation of a service's address
    const char *protocol;
    int port;
} policy_flow_t;

// Returns true if the policy restricts this direction of `pod`, which may be NULL.
bool policy_selects(arena_t *arena, const network_policy_t *policy, policy_direction_t direction,
                    const Core__Pod *pod);
// Returns the index of the first rule that matches the flow, or -1. It ignores spec.podSelector.
int policy_matching_rule(arena_t *arena, const network_policy_t *policy,
                         policy_direction_t direction, const policy_flow_t *flow);
// Returns true if one of the rule's peers matches. It ignores the ports.
bool policy_rule_names(arena_t *arena, const network_policy_t *policy, const policy_rule_t *rule,
                       const policy_end_t *end);
// The same for the built-in ingress on the node of the server. `ingress` has policy_ingress_pod. An
// ipBlock matches with an InternalIP of `node`, which may be NULL.
bool policy_rule_names_ingress(arena_t *arena, const network_policy_t *policy,
                               const policy_rule_t *rule, policy_end_t ingress,
                               const Core__Node *node);
