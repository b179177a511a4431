#include "actors/proxy/overlay/wireguard.h"
#include "runtime/base/text.h"
#include "runtime/format/number.h"

enum {
    KEEPALIVE_S = 25,  // NAT routers forget a UDP flow after 30 s
    SESSION_S = 180,   // WireGuard uses the keys of a handshake for so long
    DEVICE_FIELDS = 4, // private key, public key, port, mark
    // Public key, preshared key, endpoint, ranges, handshake, received, sent, keepalive.
    PEER_FIELDS = 8,
};

static const wireguard_peer_t *find(wireguard_peers_t peers, const char *key) {
    for (size_t i = 0; i < peers.len; i++)
        if (streq(peers.at[i].key, key)) return &peers.at[i];
    return NULL;
}

static const char *endpoint_text(ip_t ip, arena_t *arena) {
    if (ip.family == IP_NONE) return "";
    return arena_printf(arena, ip.family == IP_V4 ? "%s:%d" : "[%s]:%d", ip_print(arena, ip),
                        TUNNEL_WIREGUARD_PORT);
}

wireguard_peers_t wireguard_wanted(const tunnel_plan_t *plan, arena_t *arena) {
    wireguard_peer_t *at = ARENA_ARRAY(arena, wireguard_peer_t, plan->peers_len + 1);
    wireguard_peers_t wanted = {at, 0};
    for (const tunnel_peer_t *peer = plan->peers; peer < plan->peers + plan->peers_len; peer++) {
        if (!peer->offer.public_key || find(wanted, peer->offer.public_key)) continue;
        text_t ranges = {.arena = arena};
        ROUTES_EACH_FAMILY(f) {
            if (peer->is_tunnelled[f])
                text_addf(&ranges, "%s%s", ranges.len ? "," : "",
                          cidr_print(arena, peer->node.ranges[f]));
        }
        at[wanted.len++] = (wireguard_peer_t){.key = arena_strdup(arena, peer->offer.public_key),
                                              .endpoint = endpoint_text(peer->endpoint, arena),
                                              .ranges = text_str(&ranges),
                                              .keepalive_s = KEEPALIVE_S,
                                              .node = arena_strdup(arena, peer->node.name)};
    }
    return wanted;
}

// ---- reading ------------------------------------------------------------------------------------
// An absent value becomes NULL.
static bool split(char *line, const char **fields, size_t len) {
    for (size_t i = 0; i < len; i++) {
        if (!line) return false;
        fields[i] = strsep(&line, "\t");
        if (streq(fields[i], "(none)")) fields[i] = NULL;
    }
    return true;
}

static int64_t number_or_zero(const char *text) {
    int64_t value;
    return number_parse(text, 0, INT64_MAX, &value) ? value : 0;
}

bool wireguard_parse(const char *dump, arena_t *arena, wireguard_device_t *ret_device) {
    const char *f[PEER_FIELDS];
    size_t lines = 1;
    for (const char *at = dump; (at = strchr(at, '\n')); at++) lines++;
    wireguard_peer_t *peers = ARENA_ARRAY(arena, wireguard_peer_t, lines);
    char *rest = arena_strdup(arena, dump);
    if (!split(strsep(&rest, "\n"), f, DEVICE_FIELDS)) return false;
    *ret_device = (wireguard_device_t){f[0], f[1], number_or_zero(f[2]), {peers, 0}};
    while (!is_empty(rest)) {
        if (!split(strsep(&rest, "\n"), f, PEER_FIELDS) || !f[0]) return false;
        peers[ret_device->peers.len++] =
            (wireguard_peer_t){f[0], or_empty(f[2]), or_empty(f[3]), number_or_zero(f[4]),
                               number_or_zero(f[7])};
    }
    return true;
}

// ---- writing ------------------------------------------------------------------------------------
const char *wireguard_config(const wireguard_device_t *device, wireguard_peers_t wanted,
                             const char *new_key, int64_t now_s, arena_t *arena) {
    text_t out = {.arena = arena};
    bool differs = !device->private_key || device->port != TUNNEL_WIREGUARD_PORT;
    size_t len = 0;
    text_addf(&out, "[Interface]\nPrivateKey = %s\nListenPort = %d\n",
              device->private_key ? device->private_key : new_key, TUNNEL_WIREGUARD_PORT);
    for (const wireguard_peer_t *peer = wanted.at; peer < wanted.at + wanted.len; peer++) {
        if (streq(peer->key, or_empty(device->public_key))) continue;
        const wireguard_peer_t *is = find(device->peers, peer->key);
        bool is_connected = is && is->handshake_s && now_s - is->handshake_s < SESSION_S;
        bool needs_endpoint =
            *peer->endpoint && !is_connected && !(is && streq(is->endpoint, peer->endpoint));
        differs |= !is || needs_endpoint || !streq(is->ranges, peer->ranges) ||
                   is->keepalive_s != peer->keepalive_s;
        len++;
        text_addf(&out, "[Peer]\nPublicKey = %s\nAllowedIPs = %s\nPersistentKeepalive = %lld\n",
                  peer->key, peer->ranges, (long long)peer->keepalive_s);
        if (needs_endpoint) text_addf(&out, "Endpoint = %s\n", peer->endpoint);
    }
    return differs || len != device->peers.len ? out.at : NULL;
}

const wireguard_peer_t *wireguard_first_unconnected(const wireguard_device_t *device,
                                                    wireguard_peers_t wanted) {
    for (size_t i = 0; i < wanted.len; i++) {
        const wireguard_peer_t *is = find(device->peers, wanted.at[i].key);
        if (!is || !is->handshake_s) return &wanted.at[i];
    }
    return NULL;
}
