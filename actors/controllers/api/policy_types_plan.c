#include "actors/controllers/api/policy_types_plan.h"
#include "runtime/api/kinds/admission/admission_policy.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/schema/schema_decl.h"
#include "runtime/base/str_list.h"

enum { KINDS_MAX = POLICY_TYPES_KINDS_MAX, TYPE_WARNINGS_MAX = 100, PAIRS_MAX = 100 };

typedef struct {
    arena_t *arena;
    const scheme_t *scheme;
    const kind_t *kinds[KINDS_MAX];
    const cel_decl_t *objects[KINDS_MAX], *namespace_, *params;
    size_t kinds_len, pattern_steps;
    Admissionregistration__TypeChecking *out;
} policy_typing_t;

static void add_kind(policy_typing_t *t, const kind_t *k) {
    for (size_t i = 0; i < t->kinds_len; i++)
        if (t->kinds[i] == k) return;
    if (!k || t->kinds_len == KINDS_MAX) return;
    t->kinds[t->kinds_len] = k;
    t->objects[t->kinds_len++] = schema_decl_of_kind(t->arena, k);
}

static void add_kinds_of(policy_typing_t *t, const Admissionregistration__Rule *rule) {
    const kind_t *k;
    for (size_t i = 0; rule && (k = scheme_at(t->scheme, i)); i++)
        if (str_list_has(rule->resources, rule->n_resources, k->plural) &&
            str_list_has(rule->apigroups, rule->n_apigroups, k->group) &&
            str_list_has(rule->apiversions, rule->n_apiversions, k->version))
            add_kind(t, k);
}

static void check_expression(policy_typing_t *t, size_t index, const char *field,
                             const char *expression) {
    const cel_t *cel;
    why_t why;
    if (is_empty(expression) || t->out->n_expressionwarnings == TYPE_WARNINGS_MAX ||
        cel_compile(t->arena, expression, policy_variables, &cel, &why))
        return;
    text_t text = {.arena = t->arena};
    for (size_t i = 0; i < t->kinds_len; i++) {
        const kind_t *k = t->kinds[i];
        const cel_decl_t *any = cel_decl(CEL_DECL_DYN);
        const cel_decl_t *const decls[] = {
            t->objects[i], t->objects[i], any, cel_decl(CEL_DECL_AUTHORIZER),
            t->namespace_, t->params,     any};
        cel_checked_t checked;
        if (cel_check(t->arena, cel, decls, &t->pattern_steps, &checked, &why))
            text_addf(&text, "%s/%s, Kind=%s: %s\n", k->group, k->version, k->name, why.text);
    }
    if (!text.len) return;
    Admissionregistration__ExpressionWarning *warning =
        msg_new(t->arena, &admissionregistration__expression_warning__descriptor);
    warning->fieldref = arena_printf(t->arena, "spec.validations[%zu].%s", index, field);
    warning->warning = text_str(&text);
    REPEATED_ADD(t->arena, t->out, expressionwarnings, warning);
}

static const kind_t *
kind_of_params(const scheme_t *scheme,
               const Admissionregistration__ValidatingAdmissionPolicySpec *spec) {
    const param_kind_t *named = spec->paramkind;
    return named ? scheme_by_api_version(scheme, or_empty(named->apiversion), or_empty(named->kind))
                 : NULL;
}

Admissionregistration__TypeChecking *
policy_types_plan(arena_t *arena, const scheme_t *scheme,
                  const Admissionregistration__ValidatingAdmissionPolicySpec *spec) {
    const kind_t *params = kind_of_params(scheme, spec);
    policy_typing_t t = {.arena = arena,
                         .scheme = scheme,
                         .namespace_ = schema_decl_of_kind(arena, &namespace_kind),
                         .params =
                             params ? schema_decl_of_kind(arena, params) : cel_decl(CEL_DECL_DYN),
                         .out = msg_new(arena, &admissionregistration__type_checking__descriptor)};
    const match_resources_t *match = spec->matchconstraints;
    for (size_t i = 0; match && i < match->n_resourcerules; i++)
        if (match->resourcerules[i]->rulewithoperations)
            add_kinds_of(&t, match->resourcerules[i]->rulewithoperations->rule);
    for (size_t i = 0; i < spec->n_validations; i++) {
        check_expression(&t, i, "expression", spec->validations[i]->expression);
        check_expression(&t, i, "messageExpression", spec->validations[i]->messageexpression);
    }
    return t.out;
}

static void add_definition(arena_t *arena, policy_definitions_t *all, const char *group,
                           const char *plural) {
    if (!strchr(group, '.') || strpbrk(plural, "*/") ||
        scheme_by_plural(&scheme_compiled, group, "", plural))
        return;
    const char *name = arena_printf(arena, "%s.%s", plural, group);
    if (!str_list_has(all->names, all->len, name)) all->names[all->len++] = name;
}

policy_definitions_t
policy_types_definitions(arena_t *arena, const scheme_t *scheme,
                         const Admissionregistration__ValidatingAdmissionPolicySpec *spec) {
    policy_definitions_t all = {0};
    const kind_t *params = kind_of_params(scheme, spec);
    if (params && params->plural) add_definition(arena, &all, params->group, params->plural);
    const match_resources_t *match = spec->matchconstraints;
    for (size_t i = 0; match && i < match->n_resourcerules; i++) {
        const Admissionregistration__RuleWithOperations *with =
            match->resourcerules[i]->rulewithoperations;
        const Admissionregistration__Rule *rule = with ? with->rule : NULL;
        size_t pairs = rule ? rule->n_apigroups * rule->n_resources : 0;
        for (size_t k = 0; k < pairs && k < PAIRS_MAX && all.len < LENGTH_OF(all.names); k++)
            add_definition(arena, &all, rule->apigroups[k / rule->n_resources],
                           rule->resources[k % rule->n_resources]);
    }
    return all;
}
