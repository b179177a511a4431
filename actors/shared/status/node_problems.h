// node_problems - finds the problems in the conditions of a Node, and in the reports of actors.
// Pure.
#pragma once
#include "actors/shared/status/cluster_status.h"

// Leaves out what status->own has too. A node that is down is left out if `out` has the cause.
void node_problems_find(const cluster_status_t *status, const Core__Node *node, problems_t *out);
// Appends the objects that actors have set aside, and the warnings of actors.
void node_problems_find_in_actors(const cluster_status_t *status, problems_t *out);
