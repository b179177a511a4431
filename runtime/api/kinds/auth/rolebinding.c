// rolebinding - RoleBinding: gives the rights of a role to users, inside one namespace.
#include "runtime/api/kinds/auth/rbac.h"

static const explain_text_t rolebinding_texts[] = {
    {"RoleBinding",
     "Gives the rights of a role to users, groups and service accounts, inside one namespace."},
    {"RoleBinding.roleRef",
     "The role. It cannot be changed: delete the binding and create another."},
    {"RoleBinding.subjects", "The users, groups and service accounts that get the rights."},
    {"Subject.kind", "User, Group or ServiceAccount."},
    {"Subject.namespace", "Of a service account."},
    {0},
};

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
    .explain = rolebinding_texts,
};
