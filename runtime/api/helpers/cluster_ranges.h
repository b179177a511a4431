// cluster_ranges - publishes and reads the address ranges of pods and services. Pure.
//
// Each range is set once, on a master. That master publishes it as an annotation of the Service
// default/kubernetes, which every node already watches and no node may write. The proxies and the
// other masters take it from there. A cluster with the default ranges has no such annotations.
#pragma once
#include "k8s/core_v1.pb-c.h"

#define CLUSTER_POD_RANGE         "10.244.0.0/16"
#define CLUSTER_SERVICE_RANGE     "10.96.0.0/16"

#define CLUSTER_POD_RANGE_KEY     "cluster.troupe.io/pod-range"
#define CLUSTER_NODE_BITS_KEY     "cluster.troupe.io/node-range-bits"
#define CLUSTER_SERVICE_RANGE_KEY "cluster.troupe.io/service-range"

// Each returns `configured`, unless that is the default and the Service names another valid range.
// The Service may be NULL. The result is borrowed from one of the arguments.
const char *cluster_pod_range(const char *configured, const Core__Service *kubernetes);
const char *cluster_service_range(const char *configured, const Core__Service *kubernetes);
