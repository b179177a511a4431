// node_dns - where a node's DNS server listens: what the actors dns/NODE and proxy/NODE agree on.
//
// The server has the address of Service kube-dns on the loopback device, and a port of its own. The
// proxy translates port 53 of that address to this port. So port 53 of the node stays free for
// other programs, and the translation comes before that of a pod's host port.
//
// With services=off the Endpoints name that port, so that the user's proxy translates to it.
#pragma once
#include "runtime/api/helpers/network_settings.h"

#define DNS_ADDRESS_LABEL "lo:dns" // by which both find the address
enum { NODE_DNS_ASKED_PORT = 53, NODE_DNS_PORT = 6453 };

// Returns the port that the Endpoints kube-dns must have.
static inline int32_t node_dns_endpoint_port(service_mode_t mode) {
    return mode == SERVICE_MODE_OFF ? NODE_DNS_PORT : NODE_DNS_ASKED_PORT;
}
