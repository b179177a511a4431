// proxy - keeps this node's rules and routes as the services and nodes want them. The shell: it
// follows Service, EndpointSlice and Node objects, and hands them to its modules. Runs in the
// network namespace of its process.
//
//     a change ─► nft_sync ─► iptables_sync, for each family ─► flow_sweep, health, EndpointsSynced
//              ─► route_sync, balancer_node, parts
//
// Asks apiserver: Watch. Tells apiserver: EndpointsSynced after each restore. Answers the kubelet's
// NetworkCheck with what it cannot repair.
#pragma once
#include "actors/proxy/own_ports.h"
#include "actors/proxy/tables_fake.h"
#include "runtime/actor/kit.h"
#include "runtime/io/config.h"
#include "runtime/linux/netlink.h"

typedef struct {
    const char *node;    // name of the node; NULL: the actor's own name
    const char *node_ip; // its address, source of the route to services; "" : from its Node object
    const char *cluster_cidr; // pods of all nodes
    const char *service_cidr;
    const char *backend;       // "auto", "legacy", "nft"
    const char *run_dir;       // the kubelet's; the ingress keeps its files below it
    const char *data_dir;      // the kubelet's; NULL only with `fake`
    int64_t check_interval_ms; // how often to look whether somebody else removed rules or routes
    tables_fake_t *fake;       // rules are kept there, and the kernel is left alone; NULL: iptables
    netlink_t *fake_routes;    // the same for routes; with `fake` alone none are made
    bool no_routes;            // another network carries pods between nodes
    bool has_port_actor;       // the topology runs port/NODE (health_sync.h)
    own_ports_t own_ports;
} proxy_args_t;
#define PROXY_ARGS_DEFAULT                                                                  \
    {                                                                                       \
        .cluster_cidr = "10.244.0.0/16", .service_cidr = "10.96.0.0/16", .backend = "auto", \
        .node_ip = "", .run_dir = "/run/troupe", .check_interval_ms = 60 * 1000             \
    }
extern const actor_def_t proxy_actor;
extern const config_field_t proxy_config[];

// The proxy runs this verb as a child process, because the kernel takes long for many services.
#define PROXY_LOAD_VERB "load-services"
[[nodiscard]] err_t proxy_load_services(why_t *why); // from standard input
