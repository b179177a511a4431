// source_api - reads all objects of a running cluster, at one revision, through a kubeconfig.
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/net/https_client.h"

typedef struct {
    https_client_t client;
    const char *prefix; // the path of the server's URL
} source_api_t;

// Reads the current context. In the arena.
err_t source_api_open(arena_t *arena, const char *kubeconfig, source_api_t *ret,
                      why_t *why) MUST_USE;
// Returns a map with `objects`, `revision`, `issuer` and `readMs`; all but the first are strings.
// It fails unless it has every stored object. ERR_UNAVAILABLE: nothing listens at the address.
err_t source_api_read(arena_t *arena, const source_api_t *api, node_t **ret_export,
                      why_t *why) MUST_USE;
