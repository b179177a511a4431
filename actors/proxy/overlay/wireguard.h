// wireguard - reads the output of the program `wg`, and writes its configuration. Pure.
#pragma once
#include "actors/proxy/overlay/tunnel.h"

typedef struct {
    const char *key;
    const char *endpoint; // "192.0.2.1:51820"; "": none
    const char *ranges;   // "10.244.1.0/24,fd00:1::/64"
    int64_t handshake_s;  // of the last one, on the wall clock; 0: there was none
    int64_t keepalive_s;
    const char *node; // only of a wanted peer
} wireguard_peer_t;
typedef struct {
    const wireguard_peer_t *at;
    size_t len;
} wireguard_peers_t;

typedef struct {
    const char *private_key, *public_key; // NULL: the device has none yet
    int64_t port;
    wireguard_peers_t peers;
} wireguard_device_t;

// Returns the peers of the plan that have a key. Of two nodes with the same key, the first counts.
wireguard_peers_t wireguard_wanted(const tunnel_plan_t *plan, arena_t *arena);
// Reads the output of `wg show DEVICE dump`. Returns false if it has another form.
bool wireguard_parse(const char *dump, arena_t *arena, wireguard_device_t *ret_device);
// Returns the input of `wg syncconf`, or NULL if the device is as wanted. `new_key` is used if the
// device has none. A peer with a recent handshake keeps its endpoint: it may be behind NAT.
const char *wireguard_config(const wireguard_device_t *device, wireguard_peers_t wanted,
                             const char *new_key, int64_t now_s, arena_t *arena);
// Returns the first wanted peer that has never completed a handshake, or NULL.
const wireguard_peer_t *wireguard_first_unconnected(const wireguard_device_t *device,
                                                    wireguard_peers_t wanted);
