// extensions - asks other API servers which kinds they have: when their APIService changes, and
// once a minute. Discovery and OpenAPI documents are made from the last answers. Part of the
// gateway's shell.
#pragma once
#include "actors/apiserver/http/discovery/group_versions.h"
#include "actors/apiserver/http/gateway.h"

// Returns all APIServices with what is known of their servers. Valid until the next handler.
const registered_version_t *extensions_registered(actor_t *me, arena_t *arena, size_t *ret_len);
