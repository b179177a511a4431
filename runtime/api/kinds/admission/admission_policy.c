#include "runtime/api/kinds/admission/admission_policy.h"
#include "runtime/api/selector.h"
#include <ctype.h>

const char *const policy_variables[] = {"object",          "oldObject", "request",   "authorizer",
                                        "namespaceObject", "params",    "variables", NULL};

static bool is_identifier(const char *name) {
    const char *c = name;
    while (isalnum((unsigned char)*c) || *c == '_') c++;
    return !*c && !isdigit((unsigned char)*name);
}

void check_variable_name(field_errors_t *e, const path_t *path, const char *name) {
    if (!has_expression(name))
        tell_required(e, path, "name is not specified");
    else if (!is_identifier(name))
        tell_invalid(e, path, name, "must be a valid CEL identifier");
}

void check_param_kind(field_errors_t *e, const path_t *path, const param_kind_t *kind) {
    const path_t *at = PATH(path, "apiVersion");
    const char *version = or_empty(kind->apiversion), *slash = strchr(version, '/');
    if (!*version) {
        tell_required(e, at, NULL);
    } else if (slash && strchr(slash + 1, '/')) {
        tell_invalid(e, at, version,
                     arena_printf(e->arena, "unexpected GroupVersion string: %s", version));
    } else {
        const char *group =
            slash ? arena_strndup(e->arena, version, (size_t)(slash - version)) : "";
        const char *number = slash ? slash + 1 : version;
        if (*group) check_rule(e, at, group, rule_dns_subdomain);
        if (*number)
            check_rule(e, at, number, rule_dns1035_label);
        else
            tell_invalid(e, at, version, "version must be specified");
    }
    if (is_empty(kind->kind))
        tell_required(e, PATH(path, "kind"), NULL);
    else if (!rule_holds(rule_dns1035_label, lower_text(e->arena, kind->kind)))
        tell_invalid(
            e, PATH(path, "kind"), kind->kind,
            arena_printf(e->arena, "may have mixed case, but should otherwise match: %s",
                         rule_dns1035_label(e->arena, lower_text(e->arena, kind->kind)).at[0]));
}

void check_param_ref(field_errors_t *e, const path_t *path, const param_ref_t *ref) {
    static const char *const actions[] = {"Deny", "Allow", NULL};
    const path_t *action = PATH(path, "parameterNotFoundAction");
    if (!is_empty(ref->name)) check_rule(e, PATH(path, "name"), ref->name, rule_path_segment);
    if (ref->selector) check_label_selector(e, PATH(path, "selector"), ref->selector);
    if (!is_empty(ref->name) && ref->selector) {
        const char *exclusive = "name and selector are mutually exclusive";
        tell_forbidden(e, PATH(path, "name"), exclusive);
        tell_forbidden(e, PATH(path, "selector"), exclusive);
    }
    if (is_empty(ref->name) && !ref->selector)
        tell_required(e, path, "one of name or selector must be specified");
    if (is_empty(ref->parameternotfoundaction))
        tell_required(e, action, NULL);
    else if (!is_one_of(ref->parameternotfoundaction, actions))
        tell_not_supported(e, action, ref->parameternotfoundaction, actions);
}

void check_match_constraints(field_errors_t *e, const path_t *path,
                             const match_resources_t *match) {
    if (!match) {
        tell_required(e, path, NULL);
        return;
    }
    check_match_resources(e, path, match);
    if (!match->n_resourcerules) tell_required(e, PATH(path, "resourceRules"), NULL);
}

void check_mutable_operations(field_errors_t *e, const path_t *path,
                              const match_resources_t *match) {
    static const char *const known[] = {"*", "CONNECT", "CREATE", "UPDATE", NULL};
    const path_t *at = PATH(PATH(path, "resourceRules"), "operations");
    for (size_t i = 0; match && i < match->n_resourcerules; i++) {
        const admission_rule_t *rule = match->resourcerules[i]->rulewithoperations;
        for (size_t k = 0; rule && k < rule->n_operations; k++)
            if (!is_one_of(rule->operations[k], known))
                tell_not_supported(e, at, rule->operations[k], known);
    }
}

const char *param_kind_text(arena_t *arena, const param_kind_t *kind) {
    if (!kind) return "<unset>";
    return arena_printf(arena, "%s/%s", or_empty(kind->apiversion), or_empty(kind->kind));
}

const char *param_ref_text(arena_t *arena, const param_ref_t *ref) {
    if (!ref) return "<unset>";
    if (is_empty(ref->name)) return ref->selector ? selector_text(arena, ref->selector) : "";
    return arena_printf(arena, "%s/%s", is_empty(ref->namespace_) ? "*" : ref->namespace_,
                        ref->name);
}
