#include "actors/controllers/network/ingress_status.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/hash.h"
#include "runtime/format/ip.h"

static bool is_listed(const Core__Node *node) {
    return node->status && CONDITION_IS_TRUE(node->status, "Ready") &&
           !object_label(&node->base, "node.kubernetes.io/exclude-from-external-load-balancers");
}

static void add_address(arena_t *arena, Networking__IngressLoadBalancerStatus *list,
                        const char *ip) {
    Networking__IngressLoadBalancerIngress *entry =
        MSG_NEW(arena, Networking__IngressLoadBalancerIngress,
                networking__ingress_load_balancer_ingress__descriptor);
    entry->ip = ip;
    list->ingress[list->n_ingress++] = entry;
}

// Returns false if the node has no address of this type.
static bool add_addresses(arena_t *arena, Networking__IngressLoadBalancerStatus *list,
                          const Core__Node *node, const char *type) {
    size_t before = list->n_ingress;
    for (size_t i = 0; i < node->status->n_addresses && list->n_ingress < INGRESS_ADDRESSES_MAX;
         i++) {
        const Core__NodeAddress *address = node->status->addresses[i];
        if (streq(or_empty(address->type), type) && ip_parse(address->address).family)
            add_address(arena, list, address->address);
    }
    return list->n_ingress > before;
}

Networking__IngressStatus *ingress_status_of(arena_t *arena, const Core__Node *const *nodes,
                                             size_t len) {
    Networking__IngressStatus *status =
        MSG_NEW(arena, Networking__IngressStatus, networking__ingress_status__descriptor);
    Networking__IngressLoadBalancerStatus *list = status->loadbalancer =
        MSG_NEW(arena, Networking__IngressLoadBalancerStatus,
                networking__ingress_load_balancer_status__descriptor);
    list->ingress =
        ARENA_ARRAY(arena, Networking__IngressLoadBalancerIngress *, INGRESS_ADDRESSES_MAX);
    for (size_t i = 0; i < len && list->n_ingress < INGRESS_ADDRESSES_MAX; i++)
        if (is_listed(nodes[i]) && !add_addresses(arena, list, nodes[i], "ExternalIP"))
            add_addresses(arena, list, nodes[i], "InternalIP");
    return status;
}

Networking__IngressStatus *ingress_status_at(arena_t *arena, const char *ip) {
    Networking__IngressStatus *status = ingress_status_of(arena, NULL, 0);
    add_address(arena, status->loadbalancer, ip);
    return status;
}

bool ingress_status_is_same_node(const Core__Node *a, const Core__Node *b) {
    return is_listed(a) == is_listed(b) &&
           (!is_listed(a) || REPEATED_EQUAL(a->status, b->status, addresses));
}

uint64_t ingress_status_hash(const Networking__IngressStatus *status) {
    uint64_t hash = HASH_FNV64_START;
    for (size_t i = 0; status && status->loadbalancer && i < status->loadbalancer->n_ingress; i++) {
        const char *ip = or_empty(status->loadbalancer->ingress[i]->ip);
        hash = hash_fnv64a_more(hash, ip, strlen(ip) + 1);
    }
    return hash;
}
