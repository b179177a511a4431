// clusterrolebinding - ClusterRoleBinding: gives the rights of a role to users, in the whole
// cluster.
#include "runtime/api/kinds/auth/rbac.h"

static const explain_text_t clusterrolebinding_texts[] = {
    {"ClusterRoleBinding",
     "Gives the rights of a role to users, groups and service accounts, in the whole cluster."},
    {"ClusterRoleBinding.roleRef",
     "The role. It cannot be changed: delete the binding and create another."},
    {"ClusterRoleBinding.subjects", "The users, groups and service accounts that get the rights."},
    {0},
};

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
    .explain = clusterrolebinding_texts,
};
