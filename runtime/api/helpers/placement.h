// placement - which nodes a pod's spec allows: node selector, node affinity, taints. Pure; for the
// scheduler and for controllers that choose nodes themselves.
#pragma once
#include "k8s/core_v1.pb-c.h"

// All requirements of a term hold; a term without any matches nothing.
bool node_term_matches(const Core__NodeSelectorTerm *term, const Core__Node *node);
// The node selector and the required node affinity.
bool pod_selects_node(const Core__PodSpec *spec, const Core__Node *node);
bool pod_tolerates(const Core__PodSpec *spec, const Core__Taint *taint);
