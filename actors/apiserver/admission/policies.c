// policies - ValidatingAdmissionPolicy: conditions in CEL, put to work by their bindings.
//
//     binding ─► its policy ─► do both match? ─► variables ─► each validation ─► Deny, Warn, Audit
#include "actors/apiserver/admission/bound_policy.h"
#include "actors/apiserver/admission/plugins.h"
#include "runtime/format/json_writer.h"

typedef Admissionregistration__ValidatingAdmissionPolicy policy_t;
typedef Admissionregistration__ValidatingAdmissionPolicyBinding policy_binding_t;

// ---- one validation -----------------------------------------------------------------------------
// What a validation that does not hold says.
static const char *message_of(arena_t *arena, const Admissionregistration__Validation *v,
                              const cel_value_t *about) {
    cel_value_t text = {.type = CEL_NULL};
    if (!is_empty(v->messageexpression)) text = policy_evaluate(arena, v->messageexpression, about);
    if (text.type == CEL_STRING && text.len && !strpbrk(text.text, "\r\n")) return text.text;
    return !is_empty(v->message) ? v->message
                                 : arena_printf(arena, "failed expression: %s", v->expression);
}

// NULL: it holds.
static const char *refusal_of(arena_t *arena, const policy_t *policy,
                              const Admissionregistration__Validation *v,
                              const cel_value_t *about) {
    cel_value_t value = policy_evaluate(arena, v->expression, about);
    if (value.type == CEL_BOOL) return value.is_true ? NULL : message_of(arena, v, about);
    if (streq(or_empty(policy->spec->failurepolicy), "Ignore")) return NULL;
    return arena_printf(arena, "expression '%s' resulted in error: %s", v->expression,
                        value.type == CEL_ERROR ? value.text : "it is no boolean");
}

// ---- what follows -------------------------------------------------------------------------------
static bool acts(const policy_binding_t *binding, const char *action) {
    for (size_t i = 0; i < binding->spec->n_validationactions; i++)
        if (streq(binding->spec->validationactions[i], action)) return true;
    return false;
}

static bool deny(deciding_t *d, const policy_t *policy, const policy_binding_t *binding,
                 const char *reason, const char *message) {
    static const struct {
        const char *reason;
        int code;
    } codes[] = {{"Forbidden", 403}, {"Unauthorized", 401}, {"RequestEntityTooLarge", 413}};
    const char *why =
        arena_printf(d->arena,
                     "ValidatingAdmissionPolicy '%s' with binding '%s' denied request: %s",
                     policy->metadata->name, binding->metadata->name, message);
    Meta__Status *status =
        status_forbidden(d->arena, d->r->asked->group, d->r->asked->plural, d->r->name, why);
    status->reason = is_empty(reason) ? "Invalid" : reason;
    status->code = 422;
    for (size_t i = 0; i < LENGTH_OF(codes); i++)
        if (streq(codes[i].reason, status->reason)) status->code = codes[i].code;
    Meta__StatusCause *cause = MSG_NEW(d->arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->message = why;
    status->details->causes = ARENA_ARRAY(d->arena, Meta__StatusCause *, 1);
    status->details->causes[0] = cause;
    status->details->n_causes = 1;
    return decide_fail(d, status);
}

static void audit(deciding_t *d, const policy_binding_t *binding, size_t index,
                  const char *message) {
    text_t json = {.arena = d->arena};
    json_addf(&json, "[{'message':'%s','policy':'%s','binding':'%s','expressionIndex':%lld",
              message, binding->spec->policyname, binding->metadata->name, (long long)index);
    json_addf(&json, ",'validationActions':[");
    for (size_t i = 0; i < binding->spec->n_validationactions; i++)
        json_addf(&json, ",'%s'", binding->spec->validationactions[i]);
    json_addf(&json, "]}]");
    decide_annotate(d, "validation.policy.admission.k8s.io", "validation_failure", text_str(&json));
}

// Performs the binding's actions for a failed check. Returns false if it denies the request.
static bool enforce(deciding_t *d, const policy_t *policy, const policy_binding_t *binding,
                    size_t index, const char *reason, const char *message) {
    if (acts(binding, "Audit")) audit(d, binding, index, message);
    if (acts(binding, "Deny")) return deny(d, policy, binding, reason, message);
    if (acts(binding, "Warn"))
        warnings_add(&d->warnings,
                     "Validation failed for ValidatingAdmissionPolicy '%s' with binding '%s': %s",
                     policy->metadata->name, binding->metadata->name, message);
    return true;
}

// False: it refuses.
static bool validate(deciding_t *d, const policy_t *policy, const policy_binding_t *binding,
                     const cel_value_t *about) {
    for (size_t i = 0; d->annotations && i < policy->spec->n_auditannotations; i++) {
        const Admissionregistration__AuditAnnotation *note = policy->spec->auditannotations[i];
        cel_value_t value = policy_evaluate(d->arena, or_empty(note->valueexpression), about);
        if (value.type == CEL_STRING)
            decide_annotate(d, policy->metadata->name, or_empty(note->key), value.text);
    }
    for (size_t i = 0; i < policy->spec->n_validations; i++) {
        const Admissionregistration__Validation *v = policy->spec->validations[i];
        const char *message = refusal_of(d->arena, policy, v, about);
        if (message && !enforce(d, policy, binding, i, v->reason, message)) return false;
    }
    return true;
}

// ---- all ----------------------------------------------------------------------------------------
static bool apply_binding(deciding_t *d, const policy_binding_t *binding) {
    const policy_t *policy =
        decide_find(d, &validatingadmissionpolicy_kind, "", or_empty(binding->spec->policyname));
    if (!policy || !policy->spec) return true;
    const bound_policy_t bound = BOUND_POLICY(policy, binding);
    policy_params_t params = policy_params(d, &bound);
    // As in Kubernetes, missing parameters deny the request whatever the binding's actions are.
    if (params.fault)
        return bound.ignores_faults || deny(d, policy, binding, "Invalid", params.fault);
    for (size_t i = 0; i < params.len; i++) {
        policy_run_t run;
        const char *fault = NULL;
        if (policy_begin(d, &bound, params.at[i], &run, &fault) &&
            !validate(d, policy, binding, run.about))
            return false;
        if (fault && !bound.ignores_faults && !enforce(d, policy, binding, 0, "Invalid", fault))
            return false;
    }
    return true;
}

// The first denial is returned, with the warnings of all bindings.
bool policies_validate(deciding_t *d) {
    if (policy_is_exempt(d)) return true;
    found_t bindings = decide_list(d, &validatingadmissionpolicybinding_kind, "");
    Meta__Status *denial = NULL;
    for (size_t i = 0; i < bindings.len; i++) {
        const policy_binding_t *binding = (const policy_binding_t *)bindings.at[i];
        if (!binding->spec || (denial && !d->annotations && !acts(binding, "Warn"))) continue;
        if (!apply_binding(d, binding) && !denial) denial = d->out->status;
    }
    return !denial || decide_fail(d, denial);
}
