// clusterrole - ClusterRole: rights in the whole cluster, or in the namespace of a RoleBinding.
#include "runtime/api/kinds/auth/rbac.h"

static void clusterrole_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                 field_errors_t *e) {
    const Rbac__ClusterRole *role = (const Rbac__ClusterRole *)obj;
    const Rbac__AggregationRule *sum = role->aggregationrule;
    check_meta(e, obj, old, false, rule_path_segment);
    check_policy_rules(e, role->rules, role->n_rules, false);
    if (!sum) return;
    const path_t *selectors = PATH(PATH(ROOT, "aggregationRule"), "clusterRoleSelectors");
    if (!sum->n_clusterroleselectors)
        tell_required(e, selectors,
                      "at least one clusterRoleSelector required if aggregationRule is non-nil");
    for (size_t i = 0; i < sum->n_clusterroleselectors; i++)
        check_label_selector(e, PATH_AT(selectors, i), sum->clusterroleselectors[i]);
}

static void describe_clusterrole(page_t *page, const ProtobufCMessage *obj) {
    const Rbac__ClusterRole *role = (const Rbac__ClusterRole *)obj;
    describe_policy_rules(page, obj, role->rules, role->n_rules);
}

const kind_t clusterrole_kind = {
    .group = RBAC_GROUP,
    .version = "v1",
    .name = "ClusterRole",
    .plural = "clusterroles",
    .singular = "clusterrole",
    .verbs = ALL_VERBS,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE,
    .type = &rbac__cluster_role__descriptor,
    .list_type = &rbac__cluster_role_list__descriptor,
    .storage_prefix = "clusterroles",
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = dated_columns,
    .validate = clusterrole_validate,
    .describe = describe_clusterrole,
};
