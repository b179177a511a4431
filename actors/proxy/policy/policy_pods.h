// policy_pods - the addresses of a cluster's pods, indexed for the selectors of policies. Pure.
#pragma once
#include "runtime/api/helpers/network_policy.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

// All that the rules of a node depend on. Objects are borrowed.
typedef struct {
    const char *node;
    const char *bridge; // all its addresses are pods of this node; NULL: not known
    ip_t dns_ips[2];    // of the node's DNS server; unused ones have the family IP_NONE
    const network_policy_t *const *policies;
    size_t policies_len;
    const Core__Pod *const *pods;
    size_t pods_len;
    const Core__Namespace *const *namespaces;
    size_t namespaces_len;
    const Core__Node *const *nodes;
    size_t nodes_len;
    unsigned ingress_uid; // of HAProxy on this node; 0: its connections count as those of the node
    bool lacks_marks;     // no node can mark them, so each connection of a node counts as HAProxy's
} policy_world_t;

typedef struct {
    const char *text; // the address, printed
    ip_family_t family;
    const Core__Pod *pod;
    const char *namespace_name;
    const Core__Namespace *const *namespace_; // in the world's array; NULL: not known
    bool is_local;
    bool has_indexed_ports;
} policy_address_t;
typedef VEC(const policy_address_t *) policy_addresses_t;

typedef struct {
    const policy_world_t *world;
    arena_t *scratch;
    policy_address_t *all; // sorted by text; each address has one pod
    size_t all_len;
    policy_addresses_t local;
    bool has_family[IP_V6 + 1]; // some pod has such an address
    map_t namespaces;           // name -> its place in the world's array
    imap_t lists;      // hash of a label or of a namespace's name -> the addresses that may have it
    map_t named_ports; // "ADDRESS PROTOCOL NAME" -> its ContainerPort, for pods with many ports
} policy_pods_t;

// The printed addresses are allocated in `texts`, and all else in `scratch`.
void policy_pods_init(policy_pods_t *pods, const policy_world_t *world, arena_t *texts,
                      arena_t *scratch);
void policy_pods_done(policy_pods_t *pods);
// Appends the addresses that the selectors of a peer match, for a policy in `namespace_name`.
// Returns the steps of its comparisons with pods and namespaces.
size_t policy_pods_select(const policy_pods_t *pods, const char *namespace_name,
                          const Networking__NetworkPolicyPeer *peer, policy_addresses_t *out);
// Returns the steps of one comparison with the selector, which may be NULL.
size_t policy_pods_selector_steps(const Meta__LabelSelector *selector);
// Returns what policy_pod_port does, in a time that does not grow with the pod's ports.
int policy_pods_port(const policy_pods_t *pods, const policy_address_t *address, const char *name,
                     const char *protocol);
