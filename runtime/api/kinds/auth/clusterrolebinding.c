// clusterrolebinding - ClusterRoleBinding: gives the rights of a role to users, in the whole
// cluster.
#include "runtime/api/kinds/auth/rbac.h"

const kind_t clusterrolebinding_kind = {
    .group = RBAC_GROUP,
    .version = "v1",
    .name = "ClusterRoleBinding",
    .plural = "clusterrolebindings",
    .singular = "clusterrolebinding",
    .verbs = ALL_VERBS,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE,
    .type = &rbac__cluster_role_binding__descriptor,
    .list_type = &rbac__cluster_role_binding_list__descriptor,
    .storage_prefix = "clusterrolebindings",
    .defaults = binding_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = binding_columns,
    .validate = clusterrolebinding_validate,
    .describe = describe_binding,
};
