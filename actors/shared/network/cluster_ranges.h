// cluster_ranges - publishes and reads the address ranges of pods and services. Pure.
//
// Each range is set once, on a master. That master publishes it as an annotation of the Service
// default/kubernetes, which every node already watches and no node may write. The proxies and the
// other masters take it from there. A cluster with the default ranges has no such annotations.
//
// The family of that Service's address is the cluster's first one, and selects the defaults.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/format/ip.h"

#define CLUSTER_POD_RANGE          "10.244.0.0/16"
#define CLUSTER_SERVICE_RANGE      "10.96.0.0/16"
#define CLUSTER_POD_RANGE_IPV6     "fd00:10:244::/56"
#define CLUSTER_SERVICE_RANGE_IPV6 "fd00:10:96::/112"
enum { CLUSTER_NODE_BITS = 24 };

#define CLUSTER_POD_RANGE_KEY     "cluster.troupe.io/pod-range"
#define CLUSTER_NODE_BITS_KEY     "cluster.troupe.io/node-range-bits"
#define CLUSTER_SERVICE_RANGE_KEY "cluster.troupe.io/service-range"

// Each returns `configured`, unless that is a default and the Service implies another range.
// The Service may be NULL. The result is borrowed from one of the arguments.
const char *cluster_pod_range(const char *configured, const Core__Service *kubernetes);
const char *cluster_service_range(const char *configured, const Core__Service *kubernetes);
// Returns true if `is` lacks a range that `was` has. A Service that is made anew gets them a moment
// later, and the defaults must not apply until then. `was` may be NULL.
bool cluster_lacks_a_range(const Core__Service *was, const Core__Service *is);
// Returns the prefix length of a node's part of the pods' range, or 0 if the range cannot be
// divided so. With IPv6 the default stands for /64, or for the nearest length that fits.
int cluster_node_bits(cidr_t pod_range, int64_t configured);
