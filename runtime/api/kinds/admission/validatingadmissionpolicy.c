// validatingadmissionpolicy - ValidatingAdmissionPolicy.
#include "runtime/api/cel/cel.h"
#include "runtime/api/kinds/admission/admission_policy.h"
#include "runtime/api/kinds/conditions.h"

typedef Admissionregistration__ValidatingAdmissionPolicy admission_policy_object_t;
typedef Admissionregistration__ValidatingAdmissionPolicySpec policy_spec_t;
enum { ANNOTATIONS_MAX = 20, VALUE_MAX_BYTES = 5 << 10 };

// ---- defaults and preparation -------------------------------------------------------------------
static void policy_defaults(arena_t *arena, ProtobufCMessage *obj) {
    admission_policy_object_t *policy = (admission_policy_object_t *)obj;
    object_meta(arena, obj);
    fill_message(arena, obj, "spec");
    fill_message(arena, obj, "status");
    FILL_STR_PTR(policy->spec->failurepolicy, "Fail");
    match_resources_defaults(arena, policy->spec->matchconstraints);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_validation(field_errors_t *e, const path_t *path,
                             const Admissionregistration__Validation *v) {
    static const char *const reasons[] = {"Forbidden", "Invalid", "RequestEntityTooLarge", NULL};
    const path_t *message = PATH(path, "message");
    const char *text = or_empty(v->message);
    if (!has_expression(v->expression))
        tell_required(e, PATH(path, "expression"), "expression is not specified");
    else
        check_cel(e, PATH(path, "expression"), v->expression, policy_variables, "bool");
    if (!is_empty(v->messageexpression) && !has_expression(v->messageexpression))
        tell_invalid(e, PATH(path, "messageExpression"), v->messageexpression,
                     "must be non-empty if specified");
    else if (!is_empty(v->messageexpression))
        check_cel(e, PATH(path, "messageExpression"), v->messageexpression, policy_variables,
                  "string");
    if (*text && !has_expression(text))
        tell_invalid(e, message, text, "message must be non-empty if specified");
    else if (strpbrk(text + strspn(text, " \t\r\n"), "\r\n"))
        tell_invalid(e, message, text, "message must not contain line breaks");
    if (v->reason && !is_one_of(v->reason, reasons))
        tell_not_supported(e, PATH(path, "reason"), v->reason, reasons);
}

static void check_annotation_value(field_errors_t *e, const path_t *path, const char *text) {
    const cel_t *cel;
    why_t why;
    if (cel_compile(e->arena, text, policy_variables, &cel, &why)) {
        tell_invalid(e, path, text, arena_printf(e->arena, "compilation failed: %s", why.text));
        return;
    }
    const char *type = cel_gives(cel);
    if (type && !streq(type, "string") && !has_prefix(type, "null"))
        tell_invalid(e, path, text,
                     arena_printf(e->arena, "must evaluate to one of [string null_type] but got %s",
                                  type));
}

static void check_annotations_of(field_errors_t *e, const path_t *path, const char *policy,
                                 const policy_spec_t *spec) {
    names_t keys = NAMES(e->arena, spec->auditannotations, spec->n_auditannotations,
                         Admissionregistration__AuditAnnotation, key);
    if (spec->n_auditannotations > ANNOTATIONS_MAX)
        tell_invalid_raw(e, path, "[]", "must not have more than 20 auditAnnotations");
    for (size_t i = 0; i < spec->n_auditannotations; i++) {
        const Admissionregistration__AuditAnnotation *a = spec->auditannotations[i];
        const path_t *at = PATH_AT(path, i), *value = PATH(at, "valueExpression");
        check_rule(e, PATH(at, "key"), arena_printf(e->arena, "%s/%s", policy, or_empty(a->key)),
                   rule_qualified_name);
        if (!has_expression(a->valueexpression))
            tell_required(e, value, "valueExpression is not specified");
        else if (strlen(a->valueexpression) > VALUE_MAX_BYTES)
            tell_required(e, value, "must not exceed 5120 bytes in length");
        else
            check_annotation_value(strict(e), value, a->valueexpression);
        if (names_repeat(&keys, i)) tell_duplicate(e, PATH(at, "key"), a->key);
    }
}

#define NOTHING_TO_DO "validations or auditAnnotations must contain at least one item"

static void policy_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *e) {
    const policy_spec_t *spec = ((const admission_policy_object_t *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    const path_t *validations = PATH(path, "validations"), *notes = PATH(path, "auditAnnotations");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    check_failure_policy(e, PATH(path, "failurePolicy"), spec->failurepolicy);
    if (spec->paramkind) check_param_kind(e, PATH(path, "paramKind"), spec->paramkind);
    check_match_constraints(e, PATH(path, "matchConstraints"), spec->matchconstraints);
    check_match_conditions(e, PATH(path, "matchConditions"), spec->matchconditions,
                           spec->n_matchconditions, spec->paramkind != NULL);
    if (!spec->n_validations && !spec->n_auditannotations) {
        tell_required(e, validations, NOTHING_TO_DO);
        tell_required(e, notes, NOTHING_TO_DO);
    }
    for (size_t i = 0; i < spec->n_variables; i++) {
        const path_t *at = PATH_AT(PATH(path, "variables"), i);
        const char *text = spec->variables[i]->expression;
        check_variable_name(strict(e), PATH(at, "name"), spec->variables[i]->name);
        if (has_expression(text))
            check_cel(e, PATH(at, "expression"), text, policy_variables, NULL);
        else
            tell_required(e, PATH(at, "expression"), "expression is not specified");
    }
    for (size_t i = 0; i < spec->n_validations; i++)
        check_validation(e, PATH_AT(validations, i), spec->validations[i]);
    check_annotations_of(e, notes, or_empty(object_meta_read(obj)->name), spec);
}

static void policy_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                   field_errors_t *e) {
    const Admissionregistration__ValidatingAdmissionPolicyStatus *status =
        ((const admission_policy_object_t *)obj)->status;
    const Admissionregistration__TypeChecking *types = status ? status->typechecking : NULL;
    const path_t *path = PATH(PATH(PATH(ROOT, "status"), "typeChecking"), "expressionWarnings");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    for (size_t i = 0; types && i < types->n_expressionwarnings; i++) {
        const path_t *at = PATH_AT(path, i);
        if (is_empty(types->expressionwarnings[i]->warning))
            tell_required(e, PATH(at, "warning"), NULL);
        if (!has_expression(types->expressionwarnings[i]->fieldref))
            tell_required(e, PATH(at, "fieldRef"), NULL);
    }
    if (status)
        check_conditions(strict(e), PATH(PATH(ROOT, "status"), "conditions"), status->conditions,
                         status->n_conditions);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(policy_validations, admission_policy_object_t) {
    return cell_number(a, o->spec ? (int64_t)o->spec->n_validations : 0);
}
CELL(policy_param, admission_policy_object_t) {
    return param_kind_text(a, o->spec ? o->spec->paramkind : NULL);
}

static const column_t policy_columns[] = {
    COLUMN_NAME,
    {"Validations", "How many conditions there are.", 0, policy_validations, COLUMN_INTEGER},
    {"ParamKind", "The kind of the policy's parameters.", 0, policy_param},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t validatingadmissionpolicy_kind = {
    .group = "admissionregistration.k8s.io",
    .version = "v1",
    .name = "ValidatingAdmissionPolicy",
    .plural = "validatingadmissionpolicies",
    .singular = "validatingadmissionpolicy",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_STATUS | STRATEGY_HAS_GENERATION,
    .type = &admissionregistration__validating_admission_policy__descriptor,
    .list_type = &admissionregistration__validating_admission_policy_list__descriptor,
    .storage_prefix = "validatingadmissionpolicies",
    .subresources = with_status,
    .defaults = policy_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = keep_spec,
    .validate = policy_validate,
    .validate_status = policy_validate_status,
    .columns = policy_columns,
};
