// stream_http - sends an HTTP request over a stream that the API server relays to a pod or a node.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/net/http_client.h"

// Pushes unsent bytes as far as the stream has credit. Call it again when credit arrives.
void stream_http_push(actor_t *me, uint64_t stream, http_client_t *client);
