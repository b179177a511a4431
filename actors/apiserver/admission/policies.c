// policies - ValidatingAdmissionPolicy: conditions in CEL, put to work by their bindings.
//
//     binding ─► its policy ─► do both match? ─► variables ─► each validation ─► Deny or Warn
#include "actors/apiserver/admission/matching.h"
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/selector.h"

typedef Admissionregistration__ValidatingAdmissionPolicy policy_t;
typedef Admissionregistration__ValidatingAdmissionPolicyBinding policy_binding_t;
typedef Admissionregistration__NamedRuleWithOperations named_rule_t;

// ---- which changes ------------------------------------------------------------------------------
static bool any_named(const deciding_t *d, const kind_t *k, named_rule_t *const *rules,
                      size_t len) {
    for (size_t i = 0; i < len; i++) {
        bool is_named = rules[i]->n_resourcenames == 0;
        for (size_t j = 0; j < rules[i]->n_resourcenames; j++)
            is_named |= streq(rules[i]->resourcenames[j], d->r->name);
        if (is_named && rules[i]->rulewithoperations &&
            rule_matches(d, k, rules[i]->rulewithoperations))
            return true;
    }
    return false;
}

// A binding without rules of its own takes those of its policy.
static bool rules_match(const deciding_t *d, const kind_t *k, const void *of) {
    const match_resources_t *match = of;
    return (!match->n_resourcerules ||
            any_named(d, k, match->resourcerules, match->n_resourcerules)) &&
           !any_named(d, k, match->excluderesourcerules, match->n_excluderesourcerules);
}

// NULL: they do not concern this change.
static const kind_t *version_for(const deciding_t *d, const match_resources_t *match) {
    if (!match) return d->r->asked;
    const kind_t *k = matching_version(d, match->matchpolicy, rules_match, match);
    return k && labels_match(d, match->namespaceselector, match->objectselector) ? k : NULL;
}

// A policy that stops changes of policies could not be taken away again.
static bool is_exempt(const deciding_t *d) {
    const request_t *r = d->r;
    return r->stored == &validatingadmissionpolicy_kind ||
           r->stored == &validatingadmissionpolicybinding_kind || change_is_internal(d);
}

// ---- one validation -----------------------------------------------------------------------------
static const char *const variables[] = {"object",          "oldObject", "request",   "authorizer",
                                        "namespaceObject", "params",    "variables", NULL};

// The value of a policy's variable that has none is the error, which only counts where it is used.
static cel_value_t value_of(arena_t *arena, const char *expression, const cel_value_t *about) {
    const cel_t *cel;
    cel_value_t value;
    why_t why;
    err_t err = cel_compile(arena, or_empty(expression), variables, &cel, &why);
    if (!err) err = cel_eval(arena, cel, about, &value, &why);
    if (!err) return value;
    const char *text = arena_strdup(arena, why.text);
    return (cel_value_t){.type = CEL_ERROR, .text = text, .len = strlen(text)};
}

static void set_variables(arena_t *arena, const policy_t *policy, cel_value_t about[ABOUT_LEN]) {
    size_t len = policy->spec->n_variables;
    const char **names = ARENA_ARRAY(arena, const char *, len + 1);
    cel_value_t *values = ARENA_ARRAY(arena, cel_value_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        about[ABOUT_VARIABLES] = cel_map(arena, names, values, i); // those before it
        names[i] = or_empty(policy->spec->variables[i]->name);
        values[i] = value_of(arena, policy->spec->variables[i]->expression, about);
    }
    about[ABOUT_VARIABLES] = cel_map(arena, names, values, len);
}

// What a validation that does not hold says.
static const char *message_of(arena_t *arena, const Admissionregistration__Validation *v,
                              const cel_value_t *about) {
    cel_value_t text = {.type = CEL_NULL};
    if (!is_empty(v->messageexpression)) text = value_of(arena, v->messageexpression, about);
    if (text.type == CEL_STRING && text.len && !strpbrk(text.text, "\r\n")) return text.text;
    return !is_empty(v->message) ? v->message
                                 : arena_printf(arena, "failed expression: %s", v->expression);
}

// NULL: it holds.
static const char *refusal_of(arena_t *arena, const policy_t *policy,
                              const Admissionregistration__Validation *v,
                              const cel_value_t *about) {
    cel_value_t value = value_of(arena, v->expression, about);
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

// False: it refuses.
static bool validate(deciding_t *d, const policy_t *policy, const policy_binding_t *binding,
                     const cel_value_t *about) {
    for (size_t i = 0; i < policy->spec->n_validations; i++) {
        const Admissionregistration__Validation *v = policy->spec->validations[i];
        const char *message = refusal_of(d->arena, policy, v, about);
        if (message && acts(binding, "Deny")) return deny(d, policy, binding, v->reason, message);
        if (message && acts(binding, "Warn"))
            warnings_add(
                &d->warnings,
                "Validation failed for ValidatingAdmissionPolicy '%s' with binding '%s': %s",
                policy->metadata->name, binding->metadata->name, message);
    }
    return true;
}

// ---- parameters ---------------------------------------------------------------------------------
static found_t select_objects(const deciding_t *d, found_t all, const Meta__LabelSelector *wanted) {
    const ProtobufCMessage **at = ARENA_ARRAY(d->arena, const ProtobufCMessage *, all.len + 1);
    const selector_t *selector;
    why_t why;
    found_t found = {at, 0};
    if (selector_from_message(d->arena, wanted, &selector, &why)) return found;
    for (size_t i = 0; i < all.len; i++)
        if (selector_matches(selector, all.at[i])) at[found.len++] = all.at[i];
    return found;
}

// The objects that the binding names, of the policy's kind. Without one there is nothing to check
// with, and the binding says what that means. False: refused.
static bool find_params(deciding_t *d, const policy_t *policy, const policy_binding_t *binding,
                        const kind_t **ret_kind, found_t *ret) {
    const Admissionregistration__ParamKind *kind = policy->spec->paramkind;
    const Admissionregistration__ParamRef *ref = binding->spec->paramref;
    *ret = (found_t){0};
    *ret_kind = NULL;
    if (!kind) return true;
    const char *slash = strchr(or_empty(kind->apiversion), '/');
    const char *group =
        slash ? arena_strndup(d->arena, kind->apiversion, (size_t)(slash - kind->apiversion)) : "";
    const kind_t *k =
        kind_find(group, slash ? slash + 1 : or_empty(kind->apiversion), or_empty(kind->kind));
    if (!k)
        return deny(d, policy, binding, "Invalid",
                    "failed to configure policy: failed to find resource referenced by paramKind");
    const char *ns = !k->namespaced                            ? ""
                     : !is_empty(ref ? ref->namespace_ : NULL) ? ref->namespace_
                                                               : d->r->ns;
    const ProtobufCMessage **one = ARENA_ARRAY(d->arena, const ProtobufCMessage *, 1);
    if (ref && !is_empty(ref->name) && (*one = decide_find(d, k, ns, ref->name)))
        *ret = (found_t){one, 1};
    else if (ref && ref->selector)
        *ret = select_objects(d, decide_list(d, k, ns), ref->selector);
    *ret_kind = k;
    bool must_exist = !ref || !streq(or_empty(ref->parameternotfoundaction), "Allow");
    return ret->len || !must_exist ||
           deny(d, policy, binding, "Invalid",
                "failed to configure binding: no params found for policy binding with `Deny` "
                "parameterNotFoundAction");
}

// ---- all ----------------------------------------------------------------------------------------
static bool apply_binding(deciding_t *d, const policy_binding_t *binding) {
    const policy_t *policy =
        decide_find(d, &validatingadmissionpolicy_kind, "", or_empty(binding->spec->policyname));
    const kind_t *k =
        policy && policy->spec ? version_for(d, policy->spec->matchconstraints) : NULL;
    cel_value_t about[ABOUT_LEN];
    const char *why = NULL;
    if (!k || !version_for(d, binding->spec->matchresources)) return true;
    view_t view = view_in(d, k);
    about_change(d, &view, about);
    conditions_t conditions = conditions_check(d->arena, policy->spec->matchconditions,
                                               policy->spec->n_matchconditions, about, &why);
    if (conditions == CONDITIONS_FAIL) return true;
    if (conditions == CONDITIONS_UNKNOWN)
        return streq(or_empty(policy->spec->failurepolicy), "Ignore") ||
               deny(d, policy, binding, "Invalid", why);
    const kind_t *param_kind;
    found_t params;
    if (!find_params(d, policy, binding, &param_kind, &params)) return false;
    for (size_t i = 0; i < (param_kind ? params.len : 1); i++) {
        if (param_kind)
            about[ABOUT_PARAMS] =
                cel_of_node(d->arena, object_tree(d->arena, param_kind, params.at[i]));
        set_variables(d->arena, policy, about);
        if (!validate(d, policy, binding, about)) return false;
    }
    return true;
}

bool policies_validate(deciding_t *d) {
    if (is_exempt(d)) return true;
    found_t bindings = decide_list(d, &validatingadmissionpolicybinding_kind, "");
    for (size_t i = 0; i < bindings.len; i++) {
        const policy_binding_t *binding = (const policy_binding_t *)bindings.at[i];
        if (binding->spec && !apply_binding(d, binding)) return false;
    }
    return true;
}
