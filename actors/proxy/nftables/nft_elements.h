// nft_elements - turns service ports into elements of nftables sets and maps. Pure.
//
//     nft_elements   a view ─► elements, and a few rules
//     nft_table      the elements of all services ─► a transaction with what has changed
//     nft_sync       tracks the services that have changed, and runs nft
//     nft_load       the elements of a new table ─► netlink messages
//
// A packet finds its endpoint by one lookup in a map. There is a map for each kind of destination
// and each number of endpoints, because a rule has one modulus:
//
//     cluster_3  10.96.0.9 . tcp . 80 . 0 : 10.244.1.2 . 8080        key: … . numgen random mod 3
#pragma once
#include "actors/proxy/rules.h"

#define NFT_AFFINITY_SET "clients_" // and the namespace

// All texts are lines.
typedef struct {
    text_t elements;        // "SET KEY" or "MAP KEY : VALUE"
    text_t source_ranges;   // rules that drop other clients of load balancers
    text_t inside, outside; // rules for session affinity; see nft_table.h for the two chains
} nft_elements_t;

// Appends to `out`. If several services name one external address and port, the first gets it.
void nft_elements(const proxy_view_t *view, arena_t *arena, nft_elements_t *out);

// Returns "ip" or "ip6".
static inline const char *nft_family(bool is_ipv6) { return is_ipv6 ? "ip6" : "ip"; }
// Returns the match for packets to an address of this node.
static inline const char *nft_match_node(bool is_ipv6) {
    return is_ipv6 ? "fib daddr type local ip6 daddr != ::1" : "fib daddr type local";
}
