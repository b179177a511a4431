// node_dns - where a node's DNS server listens: what the actors dns/NODE and proxy/NODE agree on.
//
// The server has the address of Service kube-dns on the loopback device, and a port of its own. The
// proxy translates port 53 of that address to this port. So port 53 of the node stays free for
// other programs, and the translation comes before that of a pod's host port.
#pragma once

#define DNS_ADDRESS_LABEL "lo:dns" // by which both find the address
enum { NODE_DNS_ASKED_PORT = 53, NODE_DNS_PORT = 6453 };
