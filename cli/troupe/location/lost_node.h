// lost_node - says what ends with the Node of a lost machine, and how its successor gets it. Pure.
#pragma once
#include "cli/troupe/admin/admin_api.h"
#include "k8s/core_v1.pb-c.h"

// Adds nothing for a node without labels or taints of the user, and without bare pods.
void lost_node_advise(text_t *out, const Core__Node *node, const admin_list_t *pods);
// Returns the flags of `troupe join` that give a machine the name and the role of this node.
const char *lost_node_join_flags(arena_t *arena, const Core__Node *node);
