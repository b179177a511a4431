// x-kubernetes-validations: rules in CEL that a schema has for its values.
#include "runtime/api/cel/cel.h"
#include "runtime/api/cel/formats.h"
#include "runtime/api/check.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/schema/openapi_schema_parts.h"
#include "runtime/format/base64.h"
#include "runtime/format/rfc3339.h"
#include <ctype.h>

enum {
    MESSAGE_MAX_BYTES = 5 << 10,     // for one that an expression makes
    RULE_COST_MAX = 2 * 1000 * 1000, // for one evaluation; Kubernetes stops earlier
};

struct openapi_rule {
    const char *text, *message, *reason; // without blanks around them; "": none
    const char *path;                    // where errors are told, below the value; "": at it
    const cel_t *holds, *says;           // says: the message; NULL: none
    const char *problem;                 // why `holds` is not there
    bool uses_old, is_old_optional;
};

// ---- reading ------------------------------------------------------------------------------------
static const char *trimmed(arena_t *arena, const char *text) {
    while (isspace((unsigned char)*text)) text++;
    size_t len = strlen(text);
    while (len && isspace((unsigned char)text[len - 1])) len--;
    return arena_strndup(arena, text, len);
}

// ".spec['size']" as errors show it: "spec.size".
static const char *shown_path(arena_t *arena, const char *path) {
    text_t out = {.arena = arena};
    for (const char *c = path; *c; c++) {
        if (*c == '[' && out.len) text_addc(&out, '.');
        if (!strchr("[]'", *c) && (*c != '.' || out.len)) text_addc(&out, *c);
    }
    return text_str(&out);
}

static openapi_rule_t rule_of(arena_t *arena, const node_t *tree) {
    static const char *const both[] = {"self", "oldSelf", NULL};
    const node_t *optional = node_get(tree, "optionalOldSelf");
    const char *says = or_empty(node_get_str(tree, "messageExpression"));
    openapi_rule_t rule = {
        .text = trimmed(arena, or_empty(node_get_str(tree, "rule"))),
        .message = trimmed(arena, or_empty(node_get_str(tree, "message"))),
        .reason = or_empty(node_get_str(tree, "reason")),
        .path = shown_path(arena, or_empty(node_get_str(tree, "fieldPath"))),
        .is_old_optional = optional && optional->type == NODE_BOOL && optional->is_true,
    };
    why_t why;
    if (cel_compile(arena, rule.text, both, &rule.holds, &why)) {
        rule.holds = NULL;
        rule.problem = arena_printf(arena, "rule compile error: %s", why.text);
    }
    rule.uses_old = rule.holds && cel_uses(rule.holds, 1);
    if (*says && cel_compile(arena, says, both, &rule.says, NULL)) rule.says = NULL;
    return rule;
}

void openapi_read_rules(arena_t *arena, const node_t *list, openapi_t *s) {
    if (!list) return;
    openapi_rule_t *rules = ARENA_ARRAY(arena, openapi_rule_t, node_len(list));
    for (const node_t *c = list->first; c; c = c->next) rules[s->rules_len++] = rule_of(arena, c);
    s->rules = rules;
    s->has_rules = true;
}

// ---- values -------------------------------------------------------------------------------------
bool openapi_is_reserved_in_cel(const char *name) {
    static const char *const reserved[] = {"true",     "false",     "null",     "in",   "as",
                                           "break",    "const",     "continue", "else", "for",
                                           "function", "if",        "import",   "let",  "loop",
                                           "package",  "namespace", "return",   "var",  "void",
                                           "while",    NULL};
    for (const char *const *word = reserved; *word; word++)
        if (**word == *name && streq(*word, name)) return true;
    return false;
}

const char *openapi_name_in_cel(arena_t *arena, const char *name) {
    if (openapi_is_reserved_in_cel(name)) return arena_printf(arena, "__%s__", name);
    if (!strpbrk(name, ".-/") && !strstr(name, "__")) return name;
    text_t out = {.arena = arena};
    for (const char *c = name; *c; c++) {
        if (c[0] == '_' && c[1] == '_') {
            text_add(&out, "__underscores__");
            c++;
        } else if (strchr(".-/", *c)) {
            text_add(&out, *c == '.' ? "__dot__" : *c == '-' ? "__dash__" : "__slash__");
        } else {
            text_addc(&out, *c);
        }
    }
    return text_str(&out);
}

static bool is_unordered(const openapi_t *s) { return s->is_set || s->list_keys; }

bool openapi_differs_in_cel(arena_t *arena, const openapi_t *s) {
    static const char *const formats[] = {"date", "date-time", "duration", "byte", NULL};
    if (streq(s->type, "number") || is_one_of(s->format, formats) || is_unordered(s)) return true;
    if (s->items && s->items->differs_in_cel) return true;
    if (s->additional && s->additional->differs_in_cel) return true;
    for (size_t i = 0; i < s->properties_len; i++) {
        const openapi_property_t *p = &s->properties[i];
        if (p->schema->differs_in_cel || p->schema->is_nullable ||
            openapi_name_in_cel(arena, p->name) != p->name)
            return true;
    }
    return false;
}

// Texts with a format are more than texts.
static cel_value_t of_string(arena_t *arena, const openapi_t *s, const node_t *v) {
    cel_value_t ret = {0};
    if (streq(s->format, "byte")) {
        uint8_t *bytes = ARENA_ARRAY(arena, uint8_t, v->text_len + 1);
        ret = (cel_value_t){.type = CEL_BYTES, .text = (const char *)bytes};
        if (base64_parse(v->text, v->text_len, bytes, &ret.len) == ERR_OK) return ret;
    } else if (streq(s->format, "duration")) {
        ret.type = CEL_DURATION;
        if (format_read_duration(v->text, &ret.integer)) return ret;
    } else if (has_prefix(s->format, "date")) {
        bool is_day = streq(s->format, "date");
        const char *time = is_day ? arena_printf(arena, "%sT00:00:00Z", v->text) : v->text;
        ret.type = CEL_TIMESTAMP;
        if (rfc3339_parse(time, strlen(time), &ret.seconds, &ret.nanos) == ERR_OK) return ret;
    }
    return cel_of_node(arena, v);
}

static const char *const *keys_in_cel(arena_t *arena, const openapi_t *s) {
    if (!s->list_keys) return NULL;
    size_t len = 0;
    while (s->list_keys[len]) len++;
    const char **keys = ARENA_ARRAY(arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) keys[i] = openapi_name_in_cel(arena, s->list_keys[i]);
    return keys;
}

static cel_value_t value_of(arena_t *arena, const openapi_t *s, const node_t *v) {
    if (!s || !s->differs_in_cel) return cel_of_node(arena, v);
    if (v->type == NODE_STRING) return of_string(arena, s, v);
    if (v->type == NODE_NUMBER && streq(s->type, "number"))
        return (cel_value_t){.type = CEL_DOUBLE, .real = strtod(node_scalar_text(arena, v), NULL)};
    if (v->type != NODE_LIST && v->type != NODE_MAP) return cel_of_node(arena, v);
    size_t room = (node_len(v) + 1) * (s->properties_len ? 2 : 1), len = 0;
    cel_value_t *values = ARENA_ARRAY(arena, cel_value_t, room);
    const char **names = ARENA_ARRAY(arena, const char *, room);
    for (const node_t *c = v->first; c; c = c->next) {
        bool is_item = v->type == NODE_LIST;
        bool is_property = !is_item && openapi_property(s, c->key, c->key_len);
        if (is_property && c->type == NODE_NULL) continue; // has() is false for it
        values[len] = value_of(arena, is_item ? s->items : openapi_value(s, c), c);
        names[len++] = c->key;
        if (!is_property) continue;
        const char *name = openapi_name_in_cel(arena, c->key);
        if (name != c->key && openapi_is_reserved_in_cel(c->key)) { // it has both names
            values[len] = values[len - 1];
            len++;
        }
        names[len - 1] = name;
    }
    if (v->type == NODE_MAP) return cel_map(arena, names, values, len);
    return is_unordered(s) ? cel_set(arena, values, len, keys_in_cel(arena, s))
                           : cel_list(arena, values, len);
}

// ---- running ------------------------------------------------------------------------------------
typedef struct {
    field_errors_t *errors, *tolerated;
    int64_t steps; // left for all rules of the object
} openapi_rules_rules_t;

// A value and what it was; old NULL: there was none, or it is not known.
typedef struct {
    const node_t *now, *old;
    const openapi_t *schema;
} openapi_rules_change_t;

static void tell_steps(field_errors_t *e, const openapi_t *s, const path_t *path,
                       const openapi_rule_t *rule, const char *problem) {
    static const char no_overload[] = "call arguments did not match a supported operator, function "
                                      "or macro signature for rule",
                      too_long[] = "no further validation rules will be run due to call cost "
                                   "exceeds limit for rule";
    const char *text = *rule->message ? rule->message : rule->text;
    bool is_overload = streq(problem, "no such overload");
    bool is_cost = has_prefix(problem, "operation cancelled");
    tell_invalid(e, path, s->type,
                 is_overload || is_cost
                     ? arena_printf(e->arena, "'%s': %s: %s", problem,
                                    is_cost ? too_long : no_overload, text)
                     : arena_printf(e->arena, "%s evaluating rule: %s", problem, text));
}

// No further rule runs after one that is too costly.
static err_t evaluate(openapi_rules_rules_t *r, const cel_t *cel, const cel_value_t *values,
                      cel_value_t *ret, why_t *why) {
    int64_t given = r->steps < RULE_COST_MAX ? r->steps : RULE_COST_MAX, left = given;
    err_t err = cel_eval_within(r->errors->arena, cel, values, &left, ret, why);
    r->steps = left ? r->steps - (given - left) : 0;
    return err;
}

// The message of a rule that does not hold.
static const char *message_of(openapi_rules_rules_t *r, const openapi_rule_t *rule,
                              const cel_value_t *values) {
    arena_t *arena = r->errors->arena;
    cel_value_t said;
    why_t why;
    if (rule->says && !evaluate(r, rule->says, values, &said, &why) && said.type == CEL_STRING) {
        const char *text = trimmed(arena, said.text);
        if (*text && strlen(text) <= MESSAGE_MAX_BYTES && !strchr(text, '\n')) return text;
    }
    return *rule->message ? rule->message : arena_printf(arena, "failed rule: %s", rule->text);
}

static void tell_broken(field_errors_t *e, const openapi_t *s, const path_t *path,
                        const openapi_rule_t *rule, const char *message) {
    const path_t *at = *rule->path ? PATH(path, rule->path) : path;
    if (streq(rule->reason, "FieldValueRequired"))
        tell_required(e, at, message);
    else if (streq(rule->reason, "FieldValueForbidden"))
        tell_forbidden(e, at, message);
    else if (streq(rule->reason, "FieldValueDuplicate"))
        tell_duplicate(e, at, s->type);
    else
        tell_invalid(e, at, s->type, message);
}

static bool is_same(arena_t *arena, const openapi_rules_change_t *v) {
    return openapi_is_unchanged(arena, v->schema, v->now, v->old);
}

// A value that did not change may break a rule, unless the rule is about changes.
static void run_rules(openapi_rules_rules_t *r, const openapi_t *s, const openapi_rules_change_t *v,
                      const openapi_rules_change_t *known, const path_t *path) {
    field_errors_t *e = r->errors;
    cel_value_t self = value_of(e->arena, s, v->now), old = {.type = CEL_NULL};
    if (v->old) old = value_of(e->arena, s, v->old);
    for (size_t i = 0; i < s->rules_len && r->steps > 0; i++) {
        const openapi_rule_t *rule = &s->rules[i];
        if (rule->problem) {
            tell_invalid(e, path, s->type, rule->problem);
            continue;
        }
        if (rule->uses_old && !v->old && !rule->is_old_optional) continue;
        cel_value_t values[] = {self, old}, holds;
        if (rule->is_old_optional) values[1] = cel_optional(e->arena, v->old ? &old : NULL);
        why_t why;
        if (evaluate(r, rule->holds, values, &holds, &why))
            tell_steps(e, s, path, rule, why.text);
        else if (!(holds.type == CEL_BOOL && holds.is_true))
            tell_broken(!rule->uses_old && is_same(e->arena, known) ? r->tolerated : e, s, path,
                        rule, message_of(r, rule, values));
    }
}

static void check(openapi_rules_rules_t *r, const openapi_t *s, openapi_rules_change_t v,
                  const openapi_rules_change_t *known, const path_t *path) {
    if (!s->has_rules || v.now->type == NODE_NULL || r->steps <= 0) return;
    if (v.old && v.old->type == NODE_NULL) v.old = NULL;
    v.schema = s;
    if (v.old) known = &v;
    if (s->rules_len) run_rules(r, s, &v, known, path);
    if (v.now->type != NODE_LIST && v.now->type != NODE_MAP) return;
    const node_t *const *olds = openapi_old_parts(r->errors->arena, s, v.now, v.old);
    size_t i = 0;
    for (const node_t *c = v.now->first; c; c = c->next, i++) {
        bool is_item = v.now->type == NODE_LIST;
        const openapi_t *inside = is_item ? s->items : openapi_value(s, c);
        if (!inside) continue;
        bool is_property = !is_item && openapi_property(s, c->key, c->key_len);
        check(r, inside, (openapi_rules_change_t){c, olds ? olds[i] : NULL}, known,
              is_item       ? PATH_AT(path, i)
              : is_property ? PATH(path, c->key)
                            : PATH_KEY(path, c->key));
    }
}

void openapi_check_rules(const openapi_t *schema, const node_t *object, const node_t *old,
                         field_errors_t *errors, field_errors_t *tolerated) {
    openapi_rules_rules_t r = {errors, tolerated, CEL_COST_MAX};
    check(&r, schema, (openapi_rules_change_t){object, old}, &(openapi_rules_change_t){0}, ROOT);
}
