// pod_reading - reads the sandboxes and containers of this node from containerd, and their
// addresses and mounts from the kernel. It blocks, and enters other namespaces.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "actors/machine/compare/state_facts.h"

// `kubelet` has its defaults filled in.
void pod_reading_add(const kubelet_args_t *kubelet, state_facts_t *facts);
