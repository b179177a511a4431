// tables - lists the routes and the modules of the gateway. A row also declares its struct.
#pragma once
#include "actors/apiserver/http/gateway.h"

// The first route that matches gets the request. Each is defined in a file of routes/.
#define GATEWAY_ROUTES(ROW) \
    ROW(objects_route)      \
    ROW(public_keys_route)  \
    ROW(issuer_route)       \
    ROW(schemas_2_route)    \
    ROW(schemas_3_route)    \
    ROW(metrics_route)      \
    ROW(join_route)         \
    ROW(replace_route)      \
    ROW(plain_pages_route)  \
    ROW(pages_route) /* matches every path, so it is the last row */

// Modules start in this order, and stop in the opposite one. requests_module is the first, so the
// id of a request is a tag. steps_module and kinds_module follow all that can let a request go on.
#define GATEWAY_MODULES(ROW)    \
    ROW(requests_module)        \
    ROW(listener_module)        \
    ROW(authorize_module)       \
    ROW(oidc_module)            \
    ROW(fairness_module)        \
    ROW(memory_module)          \
    ROW(uploads_module)         \
    ROW(audit_module)           \
    ROW(schemas_module)         \
    ROW(certificates_module)    \
    ROW(virtual_address_module) \
    ROW(aggregator_module)      \
    ROW(extensions_module)      \
    ROW(extension_reads_module) \
    ROW(presence_module)        \
    ROW(lists_module)           \
    ROW(faults_module)          \
    ROW(steps_module)           \
    ROW(kinds_module)           \
    ROW(request_metrics_module) \
    ROW(gateway_watches_module)

#define GATEWAY_DECLARE_ROUTE(name)  extern const gateway_handler_t name;
#define GATEWAY_DECLARE_MODULE(name) extern const gateway_module_t name;
#define GATEWAY_ADDRESS_OF(name)     &(name),
GATEWAY_ROUTES(GATEWAY_DECLARE_ROUTE)
GATEWAY_MODULES(GATEWAY_DECLARE_MODULE)

// routes/objects.c passes requests on to these.
extern const gateway_handler_t list_handler, delete_collection_handler, watch_handler, log_handler,
    remote_handler, forward_handler, pod_proxy_handler;
