// names - what the zone of the cluster has: namespaces, services and their endpoints, each found by
// one look into a map. Pure; holds references to the informers' records, no copies.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/base/map.h"
#include "runtime/client/record.h"

// One of the slices with endpoints of a service, or with endpoints of an address.
typedef struct dns_link {
    const Discovery__EndpointSlice *slice;
    struct dns_link *next, *previous;
} dns_link_t;

typedef struct {
    map_t namespaces, services, slices; // by "name" or "ns/name" -> record_t *, one reference each
    map_t of_services;                  // "ns/service" -> dns_link_t *
    map_t addresses;                    // of services: "10.96.0.10" -> record_t *, borrowed
    map_t endpoints;                    // of slices: "10.244.0.7" -> dns_link_t *
    imap_t links; // address of a slice -> the links that lead to it, one array, owned
} dns_names_t;

// As a watch tells it: `is` NULL: it is gone. `key` is the record's.
void dns_names_set_namespace(dns_names_t *n, const char *key, const record_t *is);
void dns_names_set_service(dns_names_t *n, const char *key, const record_t *is);
void dns_names_set_slice(dns_names_t *n, const char *key, const record_t *is);
void dns_names_done(dns_names_t *n);

// Its cluster addresses; none for a headless one.
static inline size_t dns_service_ips(const Core__ServiceSpec *spec, const char *const **ret) {
    bool is_list = spec->n_clusterips > 0;
    *ret = (const char *const *)(is_list ? spec->clusterips : &spec->clusterip);
    bool has_none = is_empty((*ret)[0]) || streq((*ret)[0], "None");
    return has_none ? 0 : is_list ? spec->n_clusterips : 1;
}
static inline bool dns_endpoint_is_ready(const Discovery__Endpoint *e) {
    return !e->conditions || !e->conditions->has_ready || e->conditions->ready;
}
