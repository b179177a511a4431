// patch_text - how Kubernetes shows a patch in its errors: as Go prints decoded JSON.
#pragma once
#include "runtime/api/tree/node.h"

const char *patch_go_text(arena_t *arena, const node_t *value); // map[spec:map[replicas:3]]
