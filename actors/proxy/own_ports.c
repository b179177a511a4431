#include "actors/proxy/own_ports.h"
#include "runtime/format/ip.h"

static bool is_at(const own_port_t *own, const char *address, int64_t port) {
    if (own->port != port) return false;
    if (!address || is_empty(own->address) || streq(own->address, "::")) return true;
    if (streq(own->address, "0.0.0.0")) return !ip_is_v6(address);
    return !ip_compare(ip_parse(own->address), ip_parse(address));
}

const char *own_ports_find(const own_ports_t *ports, const char *address, int64_t port) {
    if (is_at(&ports->api, address, port)) return "apiPort";
    return is_at(&ports->kubelet, address, port) ? "kubeletPortNumber" : NULL;
}
