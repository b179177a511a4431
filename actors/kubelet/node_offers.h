// node_offers - fills the fields of a Node's status that say what its kubelet and runtime can do.
// Pure.
#pragma once
#include "actors/kubelet/node.h"

// Sets daemonEndpoints, features, runtimeHandlers and declaredFeatures. `old` may be NULL.
void node_offers(const node_state_t *state, const Core__NodeStatus *old, Core__NodeStatus *status,
                 arena_t *arena);
