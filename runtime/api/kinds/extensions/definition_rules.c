// The rules in CEL of the schema of a custom kind (x-kubernetes-validations).
#include "runtime/api/kinds/extensions/definition.h"

typedef Apiextensions__ValidationRule definition_rules_rule_t;

// Estimated costs, in the units of cel_check.h.
enum { RULE_ESTIMATE_MAX = 10 * 1000 * 1000, SCHEMA_ESTIMATE_MAX = 100 * 1000 * 1000 };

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
    for (size_t i = 0; i < s->n_xkubernetesvalidations; i++) {
        const path_t *at = PATH_AT(PATH(path, "x-kubernetes-validations"), i);
        check_texts(e, at, s->xkubernetesvalidations[i]);
        check_rule_path(strict(e), PATH(at, "fieldPath"), s,
                        or_empty(s->xkubernetesvalidations[i]->fieldpath));
    }
}

// ---- expressions --------------------------------------------------------------------------------
// The rule as Go prints it.
static const char *go_rule(field_errors_t *e, const definition_rules_rule_t *rule) {
    return arena_printf(e->arena,
                        "{\"Rule\":%s,\"Message\":%s,\"MessageExpression\":%s,\"Reason\":null,"
                        "\"FieldPath\":%s,\"OptionalOldSelf\":null}",
                        field_quoted(e, or_empty(rule->rule)),
                        field_quoted(e, or_empty(rule->message)),
                        field_quoted(e, or_empty(rule->messageexpression)),
                        field_quoted(e, or_empty(rule->fieldpath)));
}

// A rule or a messageExpression, and what its check has found.
typedef struct rule_finding {
    struct rule_finding *next;
    const definition_rules_rule_t *rule;
    bool is_message;
    const char *text;
    const char *path;    // the path of the whole rule
    const char *problem; // NULL: it compiles
    bool uses_old;
    const char *uncorrelated; // the path of the list in rule_place_t; NULL: none
    uint64_t cost;            // for all values of one object
} rule_finding_t;

typedef struct {
    field_errors_t *e;
    size_t *pattern_steps;
    rule_finding_t *first, *last;
    uint64_t cost;
} rule_findings_t;

static void check_expression(const rule_findings_t *all, const rule_place_t *place,
                             rule_finding_t *f) {
    static const char *const variables[] = {"self", "oldSelf", NULL};
    arena_t *arena = all->e->arena;
    const cel_decl_t optional = {CEL_DECL_OPTIONAL, .item = place->decl};
    const cel_decl_t *decls[] = {place->decl, f->rule->optionaloldself ? &optional : place->decl};
    const cel_t *cel;
    cel_checked_t checked;
    why_t why;
    if (!place->decl) {
        f->problem = "rule declared on schema that does not support validation rules";
    } else if (cel_compile(arena, f->text, variables, &cel, &why) ||
               cel_check(arena, cel, decls, all->pattern_steps, &checked, &why)) {
        f->problem = arena_printf(arena, "%scompilation failed: %s",
                                  f->is_message ? "messageExpression " : "", why.text);
    } else if (!cel_decl_can_be(checked.decl, f->is_message ? CEL_DECL_STRING : CEL_DECL_BOOL)) {
        f->problem = f->is_message ? "messageExpression must evaluate to a string"
                                   : "cel expression must evaluate to a bool";
    } else {
        f->uses_old = cel_uses(cel, 1);
        f->cost = cel_cost_times(checked.cost, f->is_message ? 1 : place->values_max);
    }
}

static void add_finding(rule_findings_t *all, const rule_place_t *place, rule_finding_t f) {
    f.text = f.is_message ? f.rule->messageexpression : or_empty(f.rule->rule);
    check_expression(all, place, &f);
    if (f.uses_old && place->uncorrelated) f.uncorrelated = path_text(all->e, place->uncorrelated);
    rule_finding_t *kept = arena_dup(all->e->arena, &f, sizeof f);
    *(all->last ? &all->last->next : &all->first) = kept;
    all->last = kept;
    all->cost = cel_cost_add(all->cost, f.cost);
}

static void add_findings(void *arg, const rule_place_t *place) {
    rule_findings_t *all = arg;
    for (size_t i = 0; i < place->schema->n_xkubernetesvalidations; i++) {
        rule_finding_t f = {
            .rule = place->schema->xkubernetesvalidations[i],
            .path = path_text(all->e, PATH_AT(PATH(place->path, "x-kubernetes-validations"), i))};
        add_finding(all, place, f);
        f.is_message = true;
        if (!all->last->problem && !is_empty(f.rule->messageexpression)) add_finding(all, place, f);
    }
}

static bool is_refused(const rule_finding_t *f) {
    return f->problem || f->cost > RULE_ESTIMATE_MAX;
}

static bool has_refusals(const rule_findings_t *all) {
    for (const rule_finding_t *f = all->first; f; f = f->next)
        if (is_refused(f)) return true;
    return all->cost > SCHEMA_ESTIMATE_MAX;
}

// ---- expressions that are stored ----------------------------------------------------------------
// Returns the expressions that would not be accepted if the definition were new.
static names_t refused_in(field_errors_t *e, const definition_t *stored) {
    text_t texts = {.arena = e->arena}; // holds const char *
    size_t pattern_steps = 0;
    for (size_t i = 0; stored && stored->spec && i < stored->spec->n_versions; i++) {
        const Apiextensions__CustomResourceValidation *v = stored->spec->versions[i]->schema;
        rule_findings_t all = {e, &pattern_steps};
        if (v && v->openapiv3schema)
            definition_visit_rules(e->arena, ROOT, v->openapiv3schema, add_findings, &all);
        for (const rule_finding_t *f = all.first; f; f = f->next)
            if (is_refused(f) || all.cost > SCHEMA_ESTIMATE_MAX)
                text_addn(&texts, (const void *)&f->text, sizeof f->text);
    }
    return names_of(e->arena, texts.at, texts.len / sizeof(const char *), NAMES_ARE_ITEMS);
}

static void accept_stored(rule_findings_t *all, const definition_t *stored) {
    names_t accepted = refused_in(all->e, stored);
    all->cost = 0;
    for (rule_finding_t *f = all->first; f; f = f->next) {
        if (names_has(&accepted, f->text)) {
            f->uses_old |= f->problem != NULL; // unknown, so optionalOldSelf may stay
            f->problem = NULL;
            f->cost = 0;
        }
        all->cost = cel_cost_add(all->cost, f->cost);
    }
}

// ---- errors -------------------------------------------------------------------------------------
static const char *excess_text(field_errors_t *e, const char *what, uint64_t cost, uint64_t max) {
    double factor = (double)cost / (double)max;
    return arena_printf(
        e->arena,
        "%s exceeds budget by factor of %sx (try simplifying the rule, or adding "
        "maxItems, maxProperties, and maxLength where arrays, maps, and strings are "
        "declared)",
        what,
        factor > 100 ? "more than 100"
                     : arena_printf(e->arena, "%.*f", factor < 1.5 ? 6 : 1, factor));
}

static const char *field_of(const rule_finding_t *f) {
    return f->is_message ? "messageExpression" : "rule";
}

static const char *path_of(field_errors_t *e, const rule_finding_t *f) {
    return field_path(e, "%s.%s", f->path, field_of(f));
}

static void report_finding(field_errors_t *e, const rule_finding_t *f) {
    if (f->cost > RULE_ESTIMATE_MAX)
        field_forbidden(e, path_of(e, f),
                        excess_text(e, arena_printf(e->arena, "estimated %s cost", field_of(f)),
                                    f->cost, RULE_ESTIMATE_MAX));
    if (f->problem) field_invalid_raw(e, path_of(e, f), go_rule(e, f->rule), f->problem);
    if (f->problem || f->is_message) return;
    if (f->uncorrelated)
        field_invalid_str(
            e, path_of(e, f), f->text,
            arena_printf(e->arena,
                         "oldSelf cannot be used on the uncorrelatable portion of the "
                         "schema within %s",
                         f->uncorrelated));
    if (!f->uses_old && f->rule->has_optionaloldself)
        field_invalid_raw(e, field_path(e, "%s.optionalOldSelf", f->path),
                          f->rule->optionaloldself ? "true" : "false",
                          "may not be set if oldSelf is not used in rule");
}

// Names the costliest expressions, and sets their costs to 0.
static void report_total(const rule_findings_t *all, const path_t *path) {
    enum { NAMED_MAX = 4, NAMED_COST_MIN = SCHEMA_ESTIMATE_MAX / 100 };
    field_errors_t *e = all->e;
    for (size_t i = 0; i < NAMED_MAX; i++) {
        rule_finding_t *most = all->first;
        for (rule_finding_t *f = most; f; f = f->next)
            if (f->cost > most->cost) most = f;
        if (!most || most->cost < NAMED_COST_MIN) break;
        most->cost = 0;
        field_forbidden(e, path_of(e, most),
                        "contributed to estimated rule cost total exceeding cost limit for entire "
                        "OpenAPIv3 schema");
    }
    tell_forbidden(
        e, path,
        excess_text(
            e, "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema",
            all->cost, SCHEMA_ESTIMATE_MAX));
}

void check_rules(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                 definition_patterns_t *patterns) {
    rule_findings_t all = {e, &patterns->steps};
    definition_visit_rules(e->arena, path, schema, add_findings, &all);
    if (has_refusals(&all)) accept_stored(&all, patterns->stored);
    for (const rule_finding_t *f = all.first; f; f = f->next) report_finding(e, f);
    if (all.cost > SCHEMA_ESTIMATE_MAX) report_total(&all, path);
}
