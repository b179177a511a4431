// node_wanted - computes the facts that a node must have, from the objects of the API. Pure.
//
// Each subject has a file that knows both sides of it. Where the API leaves the node a choice, its
// function `_want` accepts the real facts.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/compare/state_facts.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/api/helpers/network_settings.h"

typedef VEC(const Discovery__EndpointSlice *) wanted_slices_t;

// The caller fills the lists and the time, and then calls wanted_world_index.
typedef struct {
    admin_list_t nodes, namespaces, pods, services, slices, policies, ingresses, classes;
    admin_list_t system_maps; // the ConfigMaps of kube-system
    admin_list_t gateway_api[GATEWAY_API_KINDS];
    int64_t wall_ms;
    network_settings_t settings;
    map_t services_by_key, slices_by_service; // "NAMESPACE/NAME"
} wanted_world_t;
void wanted_world_index(wanted_world_t *world);
void wanted_world_done(wanted_world_t *world);
const Core__Service *wanted_world_service(const wanted_world_t *world, const char *key); // or NULL
wanted_slices_t wanted_world_slices(const wanted_world_t *world, const char *service_key);
const Core__ConfigMap *wanted_world_system_map(const wanted_world_t *world, const char *name);
const char *wanted_key_of(arena_t *arena, const ProtobufCMessage *object); // "NAMESPACE/NAME"

typedef struct {
    const wanted_world_t *world;
    const Core__Node *node;
    const state_facts_t *real;
    state_facts_t *wanted;
} node_wanted_t;

// Adds the facts of all subjects.
void node_wanted_add(const node_wanted_t *w);
// These return "" for a family that the node or the cluster lacks.
const char *node_wanted_ip(const node_wanted_t *w, ip_family_t family);
const char *node_wanted_pod_range(const node_wanted_t *w, ip_family_t family);
const char *node_wanted_service_range(const node_wanted_t *w, ip_family_t family);
// Returns the address of the node's own DNS server; NULL: it has none.
const char *node_wanted_dns_ip(const node_wanted_t *w);
