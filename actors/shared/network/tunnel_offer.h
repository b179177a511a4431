// tunnel_offer - the annotation by which a node offers a tunnel to the other nodes. Pure.
//
//     vxlan 1500 192.168.1.0/24 10.244.0.0/16    MTU; what the node reaches without a tunnel
//     wireguard 1500 KEY                         MTU; public key
//
// The proxy makes the text, and the kubelet writes it to its own Node.
#pragma once
#include "runtime/format/ip.h"

#define TUNNEL_VXLAN_DEVICE     "troupe-vxlan"
#define TUNNEL_WIREGUARD_DEVICE "troupe-wg"

#define TUNNEL_OFFER_KEY        "troupe.io/tunnel"
// Set by an administrator: the address under which other nodes reach this node's WireGuard port.
#define TUNNEL_ENDPOINT_KEY     "troupe.io/wireguard-address"

enum { TUNNEL_DIRECT_MAX = 512 };

typedef enum { TUNNEL_NONE, TUNNEL_VXLAN, TUNNEL_WIREGUARD } tunnel_kind_t;
typedef struct {
    tunnel_kind_t kind;
    uint32_t mtu;         // of the device that has the node's address
    const cidr_t *direct; // attached networks, and pod ranges that the administrator has routed
    size_t direct_len;
    const char *public_key; // base64; NULL: not known yet
} tunnel_offer_t;

// The kind is TUNNEL_NONE for NULL and for a text that is not valid.
tunnel_offer_t tunnel_offer_parse(arena_t *arena, const char *text);
// Returns "" if there is nothing to offer.
const char *tunnel_offer_print(arena_t *arena, const tunnel_offer_t *offer);
