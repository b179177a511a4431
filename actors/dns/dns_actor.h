// dns - answers the names of services and pods for one node, and asks other servers for all other
// names.
//
//     pod ── 10.96.0.10:53 ──► dns/NODE ──► index of names (zone.h)
//                                      └──► servers of the node's resolv.conf (lookups.h)
//
// The address is that of Service kube-system/kube-dns, which the first such actor creates. Every
// node has it on its own loopback device, so no query leaves the node. A restarted actor finds it
// there and answers at once; names of the cluster get SERVFAIL until it has read all of them.
// It listens on a port of its own, to which the proxy translates port 53 (node_dns.h); on a node
// without a proxy, on port 53.
// If the Service has a selector, its pods answer, and this actor does nothing.
//
// Asks apiserver: Watch, Create, Patch. Answers the kubelet's NetworkCheck.
#pragma once
#include "actors/shared/network/node_dns.h"
#include "runtime/actor/kit.h"
#include "runtime/io/config.h"

typedef struct {
    const char *cluster_domain;
    const char *resolv_conf; // path
    bool has_proxy;          // the node runs an actor proxy/NODE
} dns_args_t;

extern const dns_args_t dns_args_default;
extern const actor_def_t dns_actor;
extern const config_field_t dns_config[]; // kind: Dns
