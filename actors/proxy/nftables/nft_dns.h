// nft_dns - lets the host's network reach the node's DNS server beside kube-proxy in nftables mode.
// A part of the proxy actor.
//
// With services=off the DNS server's endpoint is its own cluster IP (node_dns.h). kube-proxy
// translates the port, and then rejects a new local connection that still leads to a cluster IP. So
// a table changes the port first, without conntrack. It exists only while kube-proxy's table does.
#pragma once
#include "runtime/actor/child.h"

#define NFT_DNS_TABLE  "troupe_dns" // of the family inet
#define NFT_DNS_REMOVE "add table inet " NFT_DNS_TABLE "\ndelete table inet " NFT_DNS_TABLE "\n"

typedef struct {
    child_t child; // runs nft; the owner passes its timer on
    char *ip;      // that the table was last written for; owned; NULL: none
} nft_dns_t;

// Writes or removes the table if that is needed. `dns_ip` is "" unless services=off. The next call
// repeats a write that has failed.
void nft_dns_check(nft_dns_t *self, actor_t *me, const char *dns_ip);
// Returns true if the descriptor is this module's.
bool nft_dns_on_fd(nft_dns_t *self, actor_t *me, int fd);
void nft_dns_stop(nft_dns_t *self, actor_t *me);
