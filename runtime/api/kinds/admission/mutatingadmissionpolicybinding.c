// mutatingadmissionpolicybinding - MutatingAdmissionPolicyBinding.
#include "runtime/api/kinds/admission/admission_policy.h"

typedef Admissionregistration__MutatingAdmissionPolicyBinding mutating_binding_object_t;

static void mutating_binding_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, obj, "spec");
    match_resources_defaults(arena, ((mutating_binding_object_t *)obj)->spec->matchresources);
}

static void mutating_binding_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                      field_errors_t *e) {
    const Admissionregistration__MutatingAdmissionPolicyBindingSpec *spec =
        ((const mutating_binding_object_t *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec"), *match = PATH(path, "matchResources");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    check_required_rule(e, PATH(path, "policyName"), spec->policyname, rule_dns_subdomain);
    if (spec->paramref) check_param_ref(e, PATH(path, "paramRef"), spec->paramref);
    if (spec->matchresources) check_match_resources(e, match, spec->matchresources);
    check_mutable_operations(e, match, spec->matchresources);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(mutating_binding_policy, mutating_binding_object_t) {
    return o->spec ? o->spec->policyname : NULL;
}
CELL(mutating_binding_param, mutating_binding_object_t) {
    return param_ref_text(a, o->spec ? o->spec->paramref : NULL);
}

static const column_t mutating_binding_columns[] = {
    COLUMN_NAME,
    {"PolicyName", "The policy that takes effect.", 0, mutating_binding_policy},
    {"ParamRef", "The policy's parameters.", 0, mutating_binding_param},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t mutatingadmissionpolicybinding_kind = {
    .group = "admissionregistration.k8s.io",
    .version = "v1",
    .name = "MutatingAdmissionPolicyBinding",
    .plural = "mutatingadmissionpolicybindings",
    .singular = "mutatingadmissionpolicybinding",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_GENERATION,
    .type = &admissionregistration__mutating_admission_policy_binding__descriptor,
    .list_type = &admissionregistration__mutating_admission_policy_binding_list__descriptor,
    .storage_prefix = "mutatingadmissionpolicybindings",
    .defaults = mutating_binding_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = mutating_binding_validate,
    .columns = mutating_binding_columns,
};
