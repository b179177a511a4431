// ingress_annotations - reads the annotations of an Ingress or a Service, also those that were
// written for other controllers. Pure.
//
// An annotation that says where or how to connect is honoured. One that may restrict access makes
// Troupe refuse the requests. All others of a known controller are reported as ignored.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/base/arena.h"

// How HAProxy connects to the pods.
typedef enum {
    INGRESS_PROTOCOL_UNSET,
    INGRESS_PROTOCOL_HTTP,
    INGRESS_PROTOCOL_TLS,
    INGRESS_PROTOCOL_H2C,
    INGRESS_PROTOCOL_BY_PORT, // TLS if the number of the pod's port ends in 443
    INGRESS_PROTOCOL_TCP,     // HAProxy passes the bytes on
} ingress_protocol_t;

// Traefik's names for the ports 80 and 443.
typedef enum { INGRESS_ENTRY_BOTH, INGRESS_ENTRY_WEB, INGRESS_ENTRY_WEBSECURE } ingress_entry_t;

typedef struct {
    bool redirects; // from HTTP to HTTPS
    ingress_entry_t entry;
    ingress_protocol_t protocol;
    bool is_tls_only; // Traefik does not serve it as plain HTTP
    int64_t priority; // of Traefik's router; 0: the default
    bool is_canary;   // it is meant to get a part of another Ingress's requests
    // Keys without an effect here, separated by commas; "" if there is none.
    const char *protecting; // they may restrict access, so the Ingress must not be served
    const char *ignored;    // the others
    bool protects_hosts;    // a protection may cover all paths of the Ingress's hosts
    bool has_patterns;      // ingress-nginx reads all paths of these hosts as patterns
    bool is_set_aside;      // nothing was read, and all protections are assumed
} ingress_annotations_t;

ingress_annotations_t ingress_annotations_read(arena_t *arena, const Networking__Ingress *ingress);
// Sets only `protocol`, `protecting` and `ignored`.
ingress_annotations_t ingress_annotations_of_service(arena_t *arena, const Core__Service *service);
bool ingress_annotations_reads_on_service(const char *key);
