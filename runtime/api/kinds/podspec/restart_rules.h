// restart_rules - decides what follows when a container exits: by its restartPolicyRules, its
// restartPolicy, and that of its pod (KEP-5307, KEP-5532). Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/check.h"

#define POD_ALL_RESTARTING  "AllContainersRestarting"              // a condition
#define FEATURE_RESTART_ALL "RestartAllContainersOnContainerExits" // in a node's declaredFeatures

typedef enum { RESTART_NOTHING, RESTART_CONTAINER, RESTART_ALL_CONTAINERS } restart_action_t;

// Returns the container's own policy, else the pod's.
const char *restart_policy_of(const Core__PodSpec *spec, const Core__Container *c);
restart_action_t restart_action_of(const Core__PodSpec *spec, const Core__Container *c,
                                   int exit_code);
// Return whether the container, or one of the pod, has a rule with the action RestartAllContainers.
bool restart_all_has_rule(const Core__Container *c);
bool restart_all_is_possible(const Core__PodSpec *spec);

// `path` is that of the container.
void check_restart_rules(field_errors_t *e, const path_t *path, const Core__Container *c);
