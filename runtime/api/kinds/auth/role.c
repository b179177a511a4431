// role - Role: rights inside one namespace.
#include "runtime/api/kinds/auth/rbac.h"

static void role_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                          field_errors_t *e) {
    const Rbac__Role *role = (const Rbac__Role *)obj;
    check_meta(e, obj, old, true, rule_path_segment);
    check_policy_rules(e, role->rules, role->n_rules, true);
}

static void describe_role(page_t *page, const ProtobufCMessage *obj) {
    const Rbac__Role *role = (const Rbac__Role *)obj;
    describe_policy_rules(page, obj, role->rules, role->n_rules);
}

const kind_t role_kind = {
    .group = RBAC_GROUP,
    .version = "v1",
    .name = "Role",
    .plural = "roles",
    .singular = "role",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE,
    .type = &rbac__role__descriptor,
    .list_type = &rbac__role_list__descriptor,
    .storage_prefix = "roles",
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = dated_columns,
    .validate = role_validate,
    .describe = describe_role,
};
