// pod - questions about pods, and about nodes, that several parts ask.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

// "Guaranteed", "Burstable" or "BestEffort", by cpu and memory of spec.resources, or else of all
// containers.
const char *pod_qos_class(const Core__PodSpec *spec);
// Returns the class by the containers alone. Earlier releases gave it to every pod.
const char *pod_containers_qos_class(const Core__PodSpec *spec);
const Core__PodCondition *pod_condition(const Core__Pod *pod, const char *type); // NULL: none
bool pod_has_started(const Core__Pod *pod); // it has had a sandbox, as its status says
bool pod_has_ended(const Core__Pod *pod);   // Succeeded or Failed: never runs again
// What the table shows of a pod: STATUS, READY and RESTARTS, as kubectl does.
typedef struct {
    const char *status; // "Running", "Init:0/2", "CrashLoopBackOff", "Terminating"
    int ready, total;   // containers
    int restarts;
    int64_t last_restart_wall_ms; // 0: none known
} pod_summary_t;
pod_summary_t pod_summary(arena_t *arena, const Core__Pod *pod);
// Of a node's status; NULL: none.
const Core__NodeCondition *node_condition(const Core__NodeStatus *status, const char *type);
bool node_is_ready(const Core__NodeStatus *status); // may be NULL
// The node is Ready, and its kubelet has announced a clean stop. The next one removes the reason.
#define NODE_REASON_RESTARTING "KubeletRestarting"
bool node_is_restarting(const Core__NodeStatus *status);
bool pod_is_mirror(const ProtobufCMessage *obj); // stands for a file in a node's manifest folder
// The uid in the labels of its containers. For a mirror pod that is the static pod's uid.
const char *pod_uid_on_node(const ProtobufCMessage *obj);
// Returns true if the pod has each label of the selector. An empty selector matches every pod.
bool pod_matches_service(const ProtobufCMessage *pod, const Core__ServiceSpec *spec);
// An init container that goes on beside the others (restartPolicy Always).
bool container_is_sidecar(const Core__Container *init_container);

// Annotation of a Node object that its kubelet makes anew: the pod range that its running pods
// have.
#define NODE_RANGE_WANTED "troupe.io/wanted-pod-range"
