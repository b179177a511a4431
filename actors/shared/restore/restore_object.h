// restore_object - turns objects of a backup, or deleted ones, into new ones for the running
// cluster. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/scheme.h"

typedef struct {
    const kind_t *kind;
    ProtobufCMessage *message;
    const char *version; // the API version in which it was stored; may be NULL
} restore_object_t;

// Returns the kind of a key behind KEYS_REGISTRY, or NULL if the scheme lacks it.
const kind_t *restore_object_kind(arena_t *arena, const scheme_t *scheme, const char *place);
// Returns an object without a message if the value is corrupt. The result borrows from `value`.
restore_object_t restore_object_decode(arena_t *arena, const kind_t *kind, bytes_t value);
const char *restore_object_name(arena_t *arena, const restore_object_t *o); // "Secret shop/login"

// Objects are created in this order.
typedef enum {
    RESTORE_TURN_NEVER = -1, // as for deleted_is_kept
    RESTORE_TURN_CLUSTER,    // the Namespace, and other objects of the cluster
    RESTORE_TURN_NEEDS,      // what pods need, or what protects them
    RESTORE_TURN_CUSTOM,
    RESTORE_TURN_WORKLOADS,
    RESTORE_TURN_AFTER_WEBHOOKS, // a webhook among the workloads has not answered for it yet
} restore_turn_t;

restore_turn_t restore_turn(const restore_object_t *o);
// Removes what ties the object to its former life, and moves it into the namespace `ns`. A
// Namespace gets that name, and keeps its first UID and creation time in annotations.
void restore_object_prepare(arena_t *arena, const restore_object_t *o, const char *ns);
// Returns true if the older of two such objects gets a host or path that both name.
bool restore_object_claims_hosts(const kind_t *kind);

typedef struct {
    bool cluster_ips, node_ports;
} restore_freed_t;

// Removes only those cluster IPs and node ports of a Service that one of the others has by now.
restore_freed_t restore_object_free_taken(Core__Service *service, ProtobufCMessage *const *others,
                                          size_t len);
// These two remove all, and return false if there was none.
bool restore_object_free_cluster_ips(Core__Service *service);
bool restore_object_free_node_ports(Core__Service *service);

bool restore_object_is_retained(const Core__PersistentVolume *volume); // by its reclaim policy
// Lets the claim get a new built-in volume on this node, or on any if it is NULL.
void restore_object_unbind(arena_t *arena, ProtobufCMessage *claim, const char *node);
// Returns "NAME: ROLE for SUBJECTS" for a RoleBinding or ClusterRoleBinding, or else NULL.
const char *restore_object_describe_grant(arena_t *arena, const restore_object_t *o);
// Returns how the pods of a workload will differ from those that it had, or NULL. Its earlier
// templates do not come back.
const char *restore_object_rollout_warning(const restore_object_t *o);
// Returns true if the two are equal apart from their metadata and their status.
bool restore_object_has_content(arena_t *arena, const restore_object_t *o,
                                const ProtobufCMessage *live);
