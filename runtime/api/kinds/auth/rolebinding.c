// rolebinding - RoleBinding: gives the rights of a role to users, inside one namespace.
#include "runtime/api/kinds/auth/rbac.h"

const kind_t rolebinding_kind = {
    .group = RBAC_GROUP,
    .version = "v1",
    .name = "RoleBinding",
    .plural = "rolebindings",
    .singular = "rolebinding",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE,
    .type = &rbac__role_binding__descriptor,
    .list_type = &rbac__role_binding_list__descriptor,
    .storage_prefix = "rolebindings",
    .defaults = binding_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = binding_columns,
    .validate = rolebinding_validate,
    .describe = describe_binding,
};
