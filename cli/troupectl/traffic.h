// traffic - finds the pods behind addresses, and judges connections by the cluster's policies.
// Functions that return an int return an exit code, and have printed the error.
#pragma once
#include "cli/troupectl/ctl.h"
#include "runtime/api/helpers/network_policy.h"
#include "runtime/base/map.h"

typedef struct {
    ctl_t *ctl;
    bool has_addresses;
    map_t pods, services; // by printed address
} traffic_t;
void traffic_done(traffic_t *traffic);

// Lists the pods and services of all namespaces, once. Before that, no address is found.
int traffic_load_addresses(traffic_t *traffic);
const Core__Pod *traffic_pod_at(const traffic_t *traffic, ip_t ip);
const Core__Service *traffic_service_at(const traffic_t *traffic, ip_t ip);
// Returns true for Service kube-dns while the nodes' own DNS servers answer at its address.
bool traffic_is_node_dns(const Core__Service *service);
// False also if the user may not read the setting.
bool traffic_is_turned_off(ctl_t *ctl);

typedef struct {
    bool is_allowed;
    const char *reason; // "allowed by shop/db (rule 1)"
} traffic_verdict_t;
// Reads the policies of that direction, and the namespace of the other end.
int traffic_judge(traffic_t *traffic, policy_direction_t direction, policy_flow_t flow,
                  traffic_verdict_t *ret_verdict);
// Returns "shop/db (10.244.1.2)", or only the address.
const char *traffic_end_text(arena_t *arena, const policy_end_t *end);
