// mutatingadmissionpolicy - MutatingAdmissionPolicy.
#include "runtime/api/cel/cel.h"
#include "runtime/api/kinds/admission/admission_policy.h"

typedef Admissionregistration__MutatingAdmissionPolicy mutating_policy_object_t;

static void mutating_policy_defaults(arena_t *arena, ProtobufCMessage *obj) {
    mutating_policy_object_t *policy = (mutating_policy_object_t *)obj;
    object_meta(arena, obj);
    fill_message(arena, obj, "spec");
    FILL_STR_PTR(policy->spec->failurepolicy, "Fail");
    match_resources_defaults(arena, policy->spec->matchconstraints);
}

// ---- validation ---------------------------------------------------------------------------------
// `wants`: the type that the expression must give; NULL: any.
static void check_expression(field_errors_t *e, const path_t *path, const char *text,
                             const char *wants) {
    const cel_t *cel;
    why_t why;
    if (cel_compile_mutation(e->arena, text, policy_variables, &cel, &why))
        tell_invalid(e, path, text, arena_printf(e->arena, "compilation failed: %s", why.text));
    else if (wants && cel_gives(cel) && !streq(cel_gives(cel), wants))
        tell_invalid(e, path, text,
                     arena_printf(e->arena, "must evaluate to %s but got %s",
                                  streq(wants, "list") ? "list(JSONPatch)" : wants,
                                  cel_gives(cel)));
}

// Returns whether the value is one of those allowed.
static bool check_required_one_of(field_errors_t *e, const path_t *path, const char *value,
                                  const char *const *allowed) {
    if (is_empty(value))
        tell_required(e, path, NULL);
    else if (!is_one_of(value, allowed))
        tell_not_supported(e, path, value, allowed);
    return is_one_of(or_empty(value), allowed);
}

static void check_variable(field_errors_t *e, const path_t *path,
                           const Admissionregistration__Variable *variable) {
    check_variable_name(e, PATH(path, "name"), variable->name);
    if (!has_expression(variable->expression))
        tell_required(e, PATH(path, "expression"), "expression is not specified");
    else
        check_expression(e, PATH(path, "expression"), variable->expression, NULL);
}

static void check_mutation(field_errors_t *e, const path_t *path,
                           const Admissionregistration__Mutation *m) {
    static const char *const types[] = {"ApplyConfiguration", "JSONPatch", NULL};
    static const char *const fields[] = {"applyConfiguration", "jsonPatch"};
    if (!check_required_one_of(e, PATH(path, "patchType"), m->patchtype, types)) return;
    const bool has[] = {m->applyconfiguration != NULL, m->jsonpatch != NULL};
    size_t own = streq(m->patchtype, "JSONPatch"), other = !own;
    const path_t *at = PATH(path, fields[own]);
    const char *text = !has[own] ? NULL
                       : own     ? m->jsonpatch->expression
                                 : m->applyconfiguration->expression;
    if (!has[own])
        tell_required(e, at,
                      arena_printf(e->arena, "must be specified when patchType is %s", types[own]));
    else if (!has_expression(text))
        tell_required(e, PATH(at, "expression"), NULL);
    else
        check_expression(e, PATH(at, "expression"), text, own ? "list" : "Object");
    if (has[other])
        tell_invalid(e, PATH(path, fields[other]), arena_printf(e->arena, "{%s}", fields[other]),
                     arena_printf(e->arena, "must not be specified when patchType is %s",
                                  types[own]));
}

static void mutating_policy_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                     field_errors_t *e) {
    static const char *const reinvocations[] = {"IfNeeded", "Never", NULL};
    const Admissionregistration__MutatingAdmissionPolicySpec *spec =
        ((const mutating_policy_object_t *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec"), *match = PATH(path, "matchConstraints");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    check_failure_policy(e, PATH(path, "failurePolicy"), spec->failurepolicy);
    if (spec->paramkind) check_param_kind(e, PATH(path, "paramKind"), spec->paramkind);
    check_match_constraints(e, match, spec->matchconstraints);
    check_mutable_operations(e, match, spec->matchconstraints);
    check_match_conditions(e, PATH(path, "matchConditions"), spec->matchconditions,
                           spec->n_matchconditions, spec->paramkind != NULL);
    for (size_t i = 0; i < spec->n_variables; i++)
        check_variable(e, PATH_AT(PATH(path, "variables"), i), spec->variables[i]);
    if (!spec->n_mutations)
        tell_required(e, PATH(path, "mutations"), "mutations must contain at least one item");
    for (size_t i = 0; i < spec->n_mutations; i++)
        check_mutation(e, PATH_AT(PATH(path, "mutations"), i), spec->mutations[i]);
    check_required_one_of(e, PATH(path, "reinvocationPolicy"), spec->reinvocationpolicy,
                          reinvocations);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(mutating_policy_mutations, mutating_policy_object_t) {
    return cell_number(a, o->spec ? (int64_t)o->spec->n_mutations : 0);
}
CELL(mutating_policy_param, mutating_policy_object_t) {
    return param_kind_text(a, o->spec ? o->spec->paramkind : NULL);
}

static const column_t mutating_policy_columns[] = {
    COLUMN_NAME,
    {"Mutations", "How many changes the policy makes.", 0, mutating_policy_mutations,
     COLUMN_INTEGER},
    {"ParamKind", "The kind of the policy's parameters.", 0, mutating_policy_param},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t mutatingadmissionpolicy_kind = {
    .group = "admissionregistration.k8s.io",
    .version = "v1",
    .name = "MutatingAdmissionPolicy",
    .plural = "mutatingadmissionpolicies",
    .singular = "mutatingadmissionpolicy",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_GENERATION,
    .type = &admissionregistration__mutating_admission_policy__descriptor,
    .list_type = &admissionregistration__mutating_admission_policy_list__descriptor,
    .storage_prefix = "mutatingadmissionpolicies",
    .defaults = mutating_policy_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = mutating_policy_validate,
    .columns = mutating_policy_columns,
};
