// definition_paths - checks paths that lead to a field of a schema: ".spec.color",
// ".labels['a.b']".
#include "runtime/api/kinds/extensions/definition.h"

static const schema_props_t *field_in(const schema_props_t *s, const char *name) {
    for (size_t i = 0; i < s->n_properties; i++)
        if (streq(or_empty(s->properties[i]->key), name)) return s->properties[i]->value;
    return s->additionalproperties && !s->n_properties ? s->additionalproperties->schema : NULL;
}

// Reads "['name']" and moves *at behind it. Returns NULL if it has another form.
static const char *read_quoted(arena_t *arena, const char **at) {
    if (!has_prefix(*at, "['")) return NULL;
    text_t name = {.arena = arena};
    const char *c = *at + 2;
    for (; *c && *c != '\''; c++) {
        if (*c == '\\' && c[1]) c++;
        text_addc(&name, *c);
    }
    if (!has_prefix(c, "']")) return NULL;
    *at = c + 2;
    return text_str(&name);
}

// Moves *schema to the field at the path. Returns what is wrong with the path, or NULL.
static const char *follow(arena_t *arena, const schema_props_t **schema, const char *at,
                          bool takes_quoted) {
    while (*at) {
        const char *name;
        if (*at == '.') {
            name = arena_strndup(arena, at + 1, strcspn(at + 1, ".[]"));
            at += 1 + strlen(name);
        } else if (*at != '[') {
            return arena_printf(arena, "expected [ or . but got: %.*s", (int)strcspn(at, ".["), at);
        } else if (!takes_quoted) {
            return "array notation is not allowed";
        } else {
            name = read_quoted(arena, &at);
        }
        *schema = name ? field_in(*schema, name) : NULL;
        if (!*schema) return "does not refer to a valid field";
    }
    return NULL;
}

void check_selectable_path(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                           const char *field) {
    static const char *const types[] = {"string", "boolean", "integer", NULL};
    const char *fault = follow(e->arena, &schema, field, false);
    if (fault)
        tell_invalid(e, path, field, arena_printf(e->arena, "is an invalid path: %s", fault));
    else if (!is_one_of(schema->type, types))
        tell_invalid(e, path, field,
                     "must point to a field of type string, boolean or integer. Enum string fields "
                     "and strings with formats are allowed.");
}

void check_rule_path(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                     const char *field) {
    if (follow(e->arena, &schema, field, true))
        tell_invalid(e, path, field, "must be a valid path");
}
