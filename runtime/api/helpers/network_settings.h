// network_settings - the network features of a cluster, as the ConfigMap kube-system/troupe-network
// has them. Pure.
//
// The API server creates the ConfigMap. In a cluster from 0.1.0 it has all features off, so the
// cluster's own load balancer, ingress controller, policy agent or routing goes on unchanged.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/why.h"
#include "runtime/format/ip.h"

#define NETWORK_SETTINGS_NAMESPACE "kube-system"
#define NETWORK_SETTINGS_NAME      "troupe-network"
// The annotation of a ConfigMap that the API server has written for a cluster from 0.1.0.
#define NETWORK_SETTINGS_UPGRADED  "troupe.io/upgraded"

#define HELM_IMAGE_KEY             "helmImage"
#define HELM_GROUP                 "helm.cattle.io" // of HelmChart and HelmChartConfig

typedef enum {
    POD_NETWORK_ROUTES, // between segments, the user's routers forward the pods' packets
    POD_NETWORK_AUTO,   // routes within a segment, VXLAN between segments
    POD_NETWORK_WIREGUARD,
    POD_NETWORK_NONE,  // a CNI plugin of the user connects the pods
    POD_NETWORK_VXLAN, // also within a segment, for networks that drop foreign source addresses
} pod_network_t;

typedef enum {
    SERVICE_MODE_IPTABLES,
    SERVICE_MODE_NFTABLES,
    SERVICE_MODE_AUTO, // a node changes to nftables when iptables would be slow
    SERVICE_MODE_OFF,  // a program of the user routes them, and Troupe writes no rules
} service_mode_t;

enum { ADDRESS_POOL_RANGES_MAX = 16 };
typedef struct {
    ip_t first, last;
} address_range_t;
typedef struct {
    address_range_t at[ADDRESS_POOL_RANGES_MAX];
    size_t len;
} address_pool_t;

typedef enum { INGRESS_LOG_ERRORS, INGRESS_LOG_OFF, INGRESS_LOG_ALL } ingress_log_t;
enum { INGRESS_TRUSTED_MAX = 32 };
typedef struct {
    ip_t address; // one node holds it; IP_NONE: none
    cidr_t trusted[INGRESS_TRUSTED_MAX];
    size_t trusted_len;
    int64_t header_bytes, timeout_ms; // 0: the default
    ingress_log_t log;
} ingress_settings_t;

// All zero: the settings of a cluster without the ConfigMap.
typedef struct {
    bool has_load_balancer, has_ingress, has_policies, has_kubelet_port;
    bool has_proxy_pages; // false in a cluster from 0.1.0, until one of its settings is changed
    address_pool_t pool;  // of load balancers; empty: they get the addresses of the nodes
    bool balances_all_addresses; // of a node, not only that of its Node object
    bool has_helm;
    ingress_settings_t ingress;
    pod_network_t pod_network;
    service_mode_t service_mode;
    cidr_t pod_range_ipv6, service_range_ipv6; // masked; `bits` is 0 without dual stack
} network_settings_t;

typedef struct {
    const char *key;
    const char *values;  // separated by spaces; the first applies where the key is missing
    const char *initial; // in a new cluster
    const char *summary;
} network_option_t;
extern const network_option_t network_options[]; // ends with a NULL key

// Changes one setting. ERR_INVALID names the keys or the values that there are.
err_t network_settings_set(network_settings_t *settings, const char *key, const char *value,
                           why_t *why) MUST_USE;
// Returns `last` with the values of `map`, which may be NULL. A setting whose value is missing, or
// is not known to this release, stays as it is.
network_settings_t network_settings_over(network_settings_t last, const Core__ConfigMap *map);
// The same without earlier settings. An unknown value turns policies or encryption on, because the
// release that wrote it may have protected more.
network_settings_t network_settings_of(const Core__ConfigMap *map);
// Returns true if a value of `map` differs from what applies without the ConfigMap.
bool network_settings_have_effect(const Core__ConfigMap *map);
// Checks the settings against each other, and against those before the change.
err_t network_settings_check(const network_settings_t *settings, const network_settings_t *before,
                             why_t *why) MUST_USE;
// Return the ConfigMap of a new cluster, and that of a cluster which has had none.
Core__ConfigMap *network_settings_initial(arena_t *arena);
Core__ConfigMap *network_settings_upgraded(arena_t *arena);

bool address_pool_contains(const address_pool_t *pool, ip_t ip);
