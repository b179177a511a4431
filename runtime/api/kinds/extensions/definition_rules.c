// The rules in CEL of the schema of a custom kind (x-kubernetes-validations).
#include "runtime/api/cel/cel.h"
#include "runtime/api/kinds/extensions/definition.h"

typedef Apiextensions__ValidationRule definition_rules_rule_t;

static bool is_blank(const char *text) {
    text = or_empty(text);
    return !text[strspn(text, " \t\r\n")];
}

static bool has_break(const char *text) { return strpbrk(or_empty(text), "\r\n") != NULL; }

// ---- what stands around an expression -----------------------------------------------------------
static void check_texts(field_errors_t *e, const path_t *at, const definition_rules_rule_t *rule) {
    static const char *const reasons[] = {"FieldValueDuplicate", "FieldValueForbidden",
                                          "FieldValueInvalid", "FieldValueRequired", NULL};
    const char *message = or_empty(rule->message), *field = or_empty(rule->fieldpath);
    if (is_blank(rule->rule))
        tell_required(e, PATH(at, "rule"), "rule is not specified");
    else if (*message && is_blank(message))
        tell_invalid(e, PATH(at, "message"), message, "message must be non-empty if specified");
    else if (has_break(message))
        tell_invalid(e, PATH(at, "message"), message, "message must not contain line breaks");
    else if (has_break(rule->rule) && !*message)
        tell_required(e, PATH(at, "message"),
                      "message must be specified if rule contains line breaks");
    if (!is_empty(rule->messageexpression) && is_blank(rule->messageexpression))
        tell_required(e, PATH(at, "messageExpression"),
                      "messageExpression must be non-empty if specified");
    if (rule->reason && !is_one_of(rule->reason, reasons))
        tell_not_supported(e, PATH(at, "reason"), rule->reason, reasons);
    if (*field && is_blank(field))
        tell_invalid(e, PATH(at, "fieldPath"), field, "fieldPath must be non-empty if specified");
    if (has_break(field))
        tell_invalid(e, PATH(at, "fieldPath"), field, "fieldPath must not contain line breaks");
}

void check_rule_texts(field_errors_t *e, const path_t *path, const schema_props_t *s) {
    for (size_t i = 0; i < s->n_xkubernetesvalidations; i++)
        check_texts(e, PATH_AT(PATH(path, "x-kubernetes-validations"), i),
                    s->xkubernetesvalidations[i]);
}

// ---- expressions --------------------------------------------------------------------------------
// The rule as Go prints it.
static const char *go_rule(field_errors_t *e, const definition_rules_rule_t *rule) {
    return arena_printf(e->arena,
                        "apiextensions.ValidationRule{Rule:%s, Message:%s, MessageExpression:%s, "
                        "Reason:(*apiextensions.FieldValueErrorReason)(nil), FieldPath:%s, "
                        "OptionalOldSelf:(*bool)(nil)}",
                        field_quoted(e, or_empty(rule->rule)),
                        field_quoted(e, or_empty(rule->message)),
                        field_quoted(e, or_empty(rule->messageexpression)),
                        field_quoted(e, or_empty(rule->fieldpath)));
}

static void check_compiles(field_errors_t *e, const path_t *path,
                           const definition_rules_rule_t *rule, const char *text, const char *what,
                           const char *wants) {
    static const char *const variables[] = {"self", "oldSelf", NULL};
    bool is_message = streq(wants, "string");
    const cel_t *cel;
    why_t why;
    if (cel_compile(e->arena, text, variables, &cel, &why)) {
        const char *problem = arena_printf(e->arena, "%scompilation failed: %s",
                                           is_message ? "messageExpression " : "", why.text);
        tell_invalid_raw(e, path, go_rule(e, rule), problem);
        return;
    }
    const char *gives = cel_gives(cel);
    if (gives && !streq(gives, wants))
        tell_invalid_raw(e, path, go_rule(e, rule),
                         arena_printf(e->arena, "%s must evaluate to a %s", what, wants));
}

// `lost`: the list or map above, whose parts cannot be told from what they were; NULL: none.
static void check_rule_of(field_errors_t *e, const path_t *at, const definition_rules_rule_t *rule,
                          const path_t *lost) {
    static const char *const variables[] = {"self", NULL};
    const cel_t *cel;
    size_t before = e->len;
    check_compiles(e, PATH(at, "rule"), rule, rule->rule, "cel expression", "bool");
    if (e->len > before) return;
    if (!is_empty(rule->messageexpression))
        check_compiles(e, PATH(at, "messageExpression"), rule, rule->messageexpression,
                       "messageExpression", "string");
    bool uses_old = cel_compile(e->arena, rule->rule, variables, &cel, NULL) != ERR_OK;
    if (uses_old && lost)
        tell_invalid(e, PATH(at, "rule"), rule->rule,
                     arena_printf(e->arena,
                                  "oldSelf cannot be used on the uncorrelatable portion of the "
                                  "schema within %s",
                                  path_text(e, lost)));
    if (!uses_old && rule->has_optionaloldself)
        tell_invalid_raw(e, PATH(at, "optionalOldSelf"), rule->optionaloldself ? "true" : "false",
                         "may not be set if oldSelf is not used in rule");
}

static void check_expressions_in(field_errors_t *e, const path_t *path, const schema_props_t *s,
                                 const path_t *lost) {
    const schema_props_t *more = s->additionalproperties ? s->additionalproperties->schema : NULL;
    const schema_props_t *items = s->items ? s->items->schema : NULL;
    bool has_keys = streq(or_empty(s->xkuberneteslisttype), "map");
    if (more) check_expressions_in(e, PATH(path, "additionalProperties"), more, lost);
    for (size_t i = 0; i < s->n_properties; i++)
        if (s->properties[i]->value)
            check_expressions_in(
                e, PATH_KEY(PATH(path, "properties"), or_empty(s->properties[i]->key)),
                s->properties[i]->value, lost);
    if (items) check_expressions_in(e, PATH(path, "items"), items, lost || has_keys ? lost : path);
    for (size_t i = 0; i < s->n_xkubernetesvalidations; i++)
        check_rule_of(e, PATH_AT(PATH(path, "x-kubernetes-validations"), i),
                      s->xkubernetesvalidations[i], lost);
}

void check_rules(field_errors_t *e, const path_t *path, const schema_props_t *schema) {
    check_expressions_in(e, path, schema, NULL);
}
