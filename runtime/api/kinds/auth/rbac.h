// rbac - what Role, ClusterRole, RoleBinding and ClusterRoleBinding share. Private to this folder.
#pragma once
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

#define RBAC_GROUP "rbac.authorization.k8s.io"

void check_policy_rules(field_errors_t *e, Rbac__PolicyRule *const *rules, size_t len,
                        bool namespaced);
void describe_policy_rules(page_t *page, const ProtobufCMessage *role,
                           Rbac__PolicyRule *const *rules, size_t len);

// The role and the subjects of a binding of either kind.
typedef struct {
    const Rbac__RoleRef *role; // never NULL
    Rbac__Subject *const *subjects;
    size_t len;
} binding_parts_t;
void binding_defaults(arena_t *arena, ProtobufCMessage *binding);
kind_validate_fn rolebinding_validate, clusterrolebinding_validate;
void describe_binding(page_t *page, const ProtobufCMessage *binding);
extern const column_t binding_columns[];
