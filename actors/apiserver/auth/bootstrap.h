// bootstrap - the roles and bindings that every Kubernetes cluster has from its start.
//
// Tables of rows (bootstrap_rows.c) become objects. An object that exists is repaired: rules and
// subjects that it lacks are added, what others added stays. Only the right of `edit` to write
// Endpoints, which earlier releases gave, is removed. The annotation
// rbac.authorization.kubernetes.io/autoupdate: "false" keeps an object as it is.
#pragma once
#include "runtime/api/kinds.h"

// A row with `role` begins a role; the rows behind it are its rules. Words are separated by spaces.
typedef struct {
    const char *role, *ns;        // `ns` NULL: a ClusterRole
    const char *part_of, *sum_of; // label for aggregation; rules come from roles with that label
    const char *verbs, *groups, *resources, *names, *urls; // group "core" is ""
} bootstrap_row_t;
// Its name is the binding's, too, where none is given. Subjects: "u:USER g:GROUP s:ACCOUNT";
// accounts are in kube-system.
typedef struct {
    const char *name, *ns, *role, *subjects;
} bootstrap_binding_t;
// Each ends with an empty row. Controller roles are bound to the account of the controller.
extern const bootstrap_row_t bootstrap_cluster_roles[], bootstrap_controller_roles[],
    bootstrap_namespace_roles[];
extern const bootstrap_binding_t bootstrap_bindings[];

// All objects, one after the other: zero the cursor and call until NULL.
typedef struct {
    size_t table, row;
} bootstrap_cursor_t;
ProtobufCMessage *bootstrap_next(arena_t *arena, bootstrap_cursor_t *at, const kind_t **ret_kind);
// What `old` must become to have all that `wanted` has; NULL: it has. A binding of another role
// cannot be repaired, and stays.
ProtobufCMessage *bootstrap_repair(arena_t *arena, const kind_t *k, const ProtobufCMessage *wanted,
                                   const ProtobufCMessage *old);
