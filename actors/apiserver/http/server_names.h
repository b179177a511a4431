// server_names - lists the DNS names and IP addresses in the gateway's certificate. Pure.
#pragma once
#include "actors/apiserver/http/gateway_actor.h"

typedef struct {
    const char **dns_names, **addresses; // each ends with NULL and has no duplicates
} server_names_t;

// Returns every name by which pods, this machine and configured clients reach the API. `service_ip`
// is the address of Service default/kubernetes, `api_host` that of the API or "". In the arena, or
// borrowed from the arguments.
server_names_t server_names(arena_t *arena, const gateway_args_t *args, const char *node,
                            const char *service_ip, const char *api_host);
