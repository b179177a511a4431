// definition_patterns - checks the regular expressions in the schemas of a
// CustomResourceDefinition.
#include "runtime/api/kinds/extensions/definition.h"
#include "runtime/api/values/pattern.h"

// ---- walking ------------------------------------------------------------------------------------
typedef void pattern_visit_fn(void *context, const path_t *path, const char *pattern);
typedef struct {
    pattern_visit_fn *visit;
    void *context;
} pattern_walk_t;

static void walk(const pattern_walk_t *w, const path_t *path, const schema_props_t *s);

static void walk_list(const pattern_walk_t *w, const path_t *path, schema_props_t *const *at,
                      size_t len) {
    for (size_t i = 0; i < len; i++) walk(w, PATH_AT(path, i), at[i]);
}

static void walk(const pattern_walk_t *w, const path_t *path, const schema_props_t *s) {
    if (!s) return;
    if (!is_empty(s->pattern)) w->visit(w->context, PATH(path, "pattern"), s->pattern);
    if (s->items) walk(w, PATH(path, "items"), s->items->schema);
    if (s->additionalproperties)
        walk(w, PATH(path, "additionalProperties"), s->additionalproperties->schema);
    for (size_t i = 0; i < s->n_properties; i++)
        walk(w, PATH_KEY(PATH(path, "properties"), or_empty(s->properties[i]->key)),
             s->properties[i]->value);
    walk_list(w, PATH(path, "allOf"), s->allof, s->n_allof);
    walk_list(w, PATH(path, "anyOf"), s->anyof, s->n_anyof);
    walk_list(w, PATH(path, "oneOf"), s->oneof, s->n_oneof);
    walk(w, PATH(path, "not"), s->not_);
}

static void walk_versions(const pattern_walk_t *w, const definition_t *definition) {
    const definition_spec_t *spec = definition ? definition->spec : NULL;
    for (size_t i = 0; spec && i < spec->n_versions; i++)
        if (spec->versions[i]->schema) walk(w, ROOT, spec->versions[i]->schema->openapiv3schema);
}

// ---- errors -------------------------------------------------------------------------------------
static void add_accepted(void *context, const path_t *path, const char *pattern) {
    definition_patterns_t *patterns = context;
    map_put(&patterns->accepted, pattern, patterns);
}

void definition_patterns_init(definition_patterns_t *patterns, field_errors_t *e,
                              const definition_t *stored) {
    *patterns = (definition_patterns_t){.e = e, .stored = stored, .accepted.borrows_keys = true};
    walk_versions(&(pattern_walk_t){add_accepted, patterns}, stored);
}

void definition_patterns_done(definition_patterns_t *patterns) { map_done(&patterns->accepted); }

static void check_pattern(void *context, const path_t *path, const char *pattern) {
    definition_patterns_t *patterns = context;
    field_errors_t *e = patterns->e;
    why_t why;
    if (patterns->steps > PATTERN_STEPS_MAX || map_get(&patterns->accepted, pattern)) return;
    if (pattern_check(pattern, &patterns->steps, &why))
        tell_invalid(e, path, pattern,
                     arena_printf(e->arena,
                                  "must be a valid regular expression, but isn't: error parsing "
                                  "regexp: %s",
                                  why.text));
    else if (patterns->steps > PATTERN_STEPS_MAX)
        tell_forbidden(e, path,
                       "the patterns of this definition are too large together; use maxLength "
                       "instead of large repeat counts");
    else
        add_accepted(patterns, path, pattern);
}

void definition_patterns_check(definition_patterns_t *patterns, const path_t *path,
                               const schema_props_t *schema) {
    walk(&(pattern_walk_t){check_pattern, patterns}, path, schema);
}

// ---- warnings -----------------------------------------------------------------------------------
typedef struct {
    warnings_t *out;
    map_t *seen;
    size_t steps;
} pattern_warnings_t;

static void warn_of_pattern(void *context, const path_t *path, const char *text) {
    pattern_warnings_t *w = context;
    pattern_t *pattern CLEANUP(pattern_close) = NULL;
    why_t why;
    if (w->steps > PATTERN_STEPS_MAX || map_put(w->seen, text, w)) return;
    if (!pattern_check(text, &w->steps, &why)) return;
    bool is_checked = !pattern_open(text, &pattern, NULL, NULL);
    warnings_add(w->out, "pattern `%s` is not valid in Kubernetes (%s); %s", text, why.text,
                 is_checked ? "a new definition cannot use it"
                            : "values are not checked against it");
}

void definition_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *out) {
    map_t seen CLEANUP(map_done) = {.borrows_keys = true};
    pattern_warnings_t w = {.out = out, .seen = &seen};
    if (old) walk_versions(&(pattern_walk_t){warn_of_pattern, &w}, (const definition_t *)obj);
}
