// pod_routing - reduces Pods and Namespaces to the fields that network policies need. Pure.
//
// The key of every worker may act as its proxy. So that key reads no images, commands, variables,
// volumes or annotations of other nodes' pods.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/bytes.h"

// Returns a packed Pod with only namespace, name, uid, resourceVersion, labels, time of deletion,
// node, hostNetwork, phase, addresses and named ports. The result is *returned*.
blob_t *pod_routing_pack(const Core__Pod *pod) MUST_USE;
// Returns a packed Namespace with only name, uid, resourceVersion and labels; *returned*.
blob_t *pod_routing_pack_namespace(const Core__Namespace *namespace_) MUST_USE;
