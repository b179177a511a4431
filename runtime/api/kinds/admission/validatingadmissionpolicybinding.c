// validatingadmissionpolicybinding - ValidatingAdmissionPolicyBinding.
#include "runtime/api/kinds/admission/admission_policy.h"

typedef Admissionregistration__ValidatingAdmissionPolicyBinding binding_object_t;

static void binding_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, obj, "spec");
    match_resources_defaults(arena, ((binding_object_t *)obj)->spec->matchresources);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_actions(field_errors_t *e, const path_t *path, const char *const *at,
                          size_t len) {
    static const char *const known[] = {"Audit", "Deny", "Warn", NULL};
    names_t names = names_of(e->arena, at, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++) {
        if (!is_one_of(at[i], known)) tell_not_supported(e, PATH_AT(path, i), at[i], known);
        if (names_repeat(&names, i)) tell_duplicate(e, PATH_AT(path, i), at[i]);
    }
    if (names_has(&names, "Deny") && names_has(&names, "Warn"))
        tell_invalid_raw(e, path, go_strings(e->arena, at, len),
                         "must not contain both Deny and Warn (repeating the same validation "
                         "failure information in the API response and headers serves no purpose)");
    if (!len) tell_required(e, path, "at least one validation action is required");
}

static void binding_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    const Admissionregistration__ValidatingAdmissionPolicyBindingSpec *spec =
        ((const binding_object_t *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    check_required_rule(e, PATH(path, "policyName"), spec->policyname, rule_dns_subdomain);
    if (spec->paramref) check_param_ref(e, PATH(path, "paramRef"), spec->paramref);
    if (spec->matchresources)
        check_match_resources(e, PATH(path, "matchResources"),
                              spec->matchresources); // as it is told
    check_actions(e, PATH(path, "validationActions"), spec->validationactions,
                  spec->n_validationactions);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(binding_policy, binding_object_t) { return o->spec ? o->spec->policyname : NULL; }
CELL(binding_param, binding_object_t) {
    return param_ref_text(a, o->spec ? o->spec->paramref : NULL);
}

static const column_t binding_columns[] = {
    COLUMN_NAME,
    {"PolicyName", "The policy that takes effect.", 0, binding_policy},
    {"ParamRef", "The policy's parameters.", 0, binding_param},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t validatingadmissionpolicybinding_kind = {
    .group = "admissionregistration.k8s.io",
    .version = "v1",
    .name = "ValidatingAdmissionPolicyBinding",
    .plural = "validatingadmissionpolicybindings",
    .singular = "validatingadmissionpolicybinding",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_GENERATION,
    .type = &admissionregistration__validating_admission_policy_binding__descriptor,
    .list_type = &admissionregistration__validating_admission_policy_binding_list__descriptor,
    .storage_prefix = "validatingadmissionpolicybindings",
    .defaults = binding_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = binding_validate,
    .columns = binding_columns,
};
