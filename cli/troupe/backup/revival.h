// revival - turns objects of a backup, or deleted ones, into new ones for the running cluster.
// Pure.
#pragma once
#include "cli/troupe/backup/backup_objects.h"
#include "k8s/core_v1.pb-c.h"

// Objects are created in this order.
typedef enum {
    REVIVAL_NEVER = -1, // as for deleted_is_kept
    REVIVAL_CLUSTER,    // the Namespace, and other objects of the cluster
    REVIVAL_NEEDS,      // what pods need, or what protects them
    REVIVAL_CUSTOM,
    REVIVAL_WORKLOADS,
} revival_turn_t;

revival_turn_t revival_turn(const backup_object_t *o);
// Removes what ties the object to its former life, and moves it into the namespace `ns`. A
// Namespace gets that name, and keeps its first UID and creation time in annotations.
void revival_prepare(arena_t *arena, const backup_object_t *o, const char *ns);
// Removes the addresses and node ports of a Service, which another one may have by now. Returns
// false for other kinds.
bool revival_free_addresses(const backup_object_t *o);
// Removes what would let a copy in another namespace act on the original. Returns false if the
// object cannot be such a copy, such as a release of Helm.
bool revival_make_copy(const backup_object_t *o);
bool revival_is_retained(const Core__PersistentVolume *volume); // by its reclaim policy
// Lets the claim get a new built-in volume on this node, or on any if it is NULL.
void revival_unbind(arena_t *arena, ProtobufCMessage *claim, const char *node);
// Returns "NAME: ROLE for SUBJECTS" for a RoleBinding or ClusterRoleBinding, or else NULL.
const char *revival_describe_grant(arena_t *arena, const backup_object_t *o);
// Returns how the pods of a workload will differ from those that it had, or NULL. Its earlier
// templates do not come back.
const char *revival_rollout_warning(const backup_object_t *o);
