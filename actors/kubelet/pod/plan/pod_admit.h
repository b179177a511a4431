// pod_admit - whether a node takes a pod that was bound to it.
//
// The scheduler binds pods only where they fit. This is for those that a user bound by hand, or
// that two schedulers bound at the same time: they fail with the reason and the text of Kubernetes'
// kubelet, such as OutOfcpu or NodePorts. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

enum { POD_SYSTEM_PRIORITY_MIN = 2000000000 }; // system-cluster-critical
enum { POD_CONTAINERS_MAX = 1000, POD_VOLUMES_MAX = 2000, POD_HOST_PORTS_MAX = 12000 };
// Linux allows 100,000 mounts, and each start of a container copies all of them. So the pods with
// more than the usual number share a limit.
enum { POD_MOUNTS_USUAL = 256, NODE_LARGE_PODS_MOUNTS_MAX = 5000 };

// What a pod requests, except for extended resources.
typedef struct {
    int64_t cpu_milli, memory, storage;
    int64_t mounts; // that it may add to the node: its containers, volumes and sub-paths
} pod_use_t;
pod_use_t pod_use(arena_t *arena, const Core__PodSpec *spec);

typedef struct {
    const Core__PodSpec *spec;
    pod_use_t use;
} pod_on_node_t;

typedef struct {
    const Core__Node *node;
    pod_on_node_t pod;
    const pod_on_node_t *others; // that run on the node, or are to run there
    size_t others_len;
    const char *const *unsafe_sysctls; // that the node allows: names, or prefixes with "*"
    size_t unsafe_sysctls_len;
    bool lacks_apparmor;    // the pod names a profile, and the host has no AppArmor
    const Core__Pod *whole; // its status names the resources that a claim serves; may be NULL
} pod_admit_view_t;

typedef struct {
    const char *reason; // NULL: the node takes the pod
    const char *message;
} pod_refusal_t;
pod_refusal_t pod_admit(const pod_admit_view_t *view, arena_t *arena);
// Whether a pod that runs on the node may use as much as `view->pod` says, and not only what it
// `has`. The reason is POD_RESIZE_DEFERRED or POD_RESIZE_INFEASIBLE (pod_sizes.h).
pod_refusal_t pod_admit_resize(const pod_admit_view_t *view, const pod_use_t *has, arena_t *arena);
