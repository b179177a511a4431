// What is wrong with an object of a custom kind, in the words of Kubernetes' validator.
#include "runtime/api/cel/formats.h"
#include "runtime/api/check.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/schema/openapi_schema_parts.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/api/values/pattern.h"
#include "runtime/base/budget.h"
#include "runtime/base/utf8.h"
#include <float.h>
#include <math.h>

enum { VALUE_STEPS = 4, BYTES_PER_STEP = 4 }; // costs in the budget

static void validate(field_errors_t *e, const openapi_t *s, const node_t *v, const node_t *old,
                     const path_t *path);

// ---- telling ------------------------------------------------------------------------------------
// Counts an error that would not be kept. Returns false if the caller must build its text.
static bool is_only_counted(field_errors_t *e) {
    if (e->len < FIELD_ERRORS_MAX) return false;
    e->dropped++;
    return true;
}

// Errors whose value is no string.
static void tell_as(field_errors_t *e, const path_t *path, field_error_kind_t kind,
                    const char *message) {
    size_t before = e->len;
    tell_forbidden(e, path, NULL);
    if (e->len == before) return; // only counted
    e->at[before].kind = kind;
    e->at[before].message = message;
}

// Go's name of a JSON type; a whole number is an integer.
static const char *type_name(const node_t *v) {
    static const char *const NAMES[] = {"null", "boolean", "number", "string", "array", "object"};
    int64_t number;
    return node_is_int(v, &number) ? "integer" : NAMES[v->type];
}

static const char *shown(field_errors_t *e, const node_t *v) {
    if (v->type == NODE_STRING) return field_quoted(e, v->text);
    text_t out = {.arena = e->arena};
    node_write_json_sorted(v, &out);
    return text_str(&out);
}

// "spec.size in body should be …"
static const char *in_body(field_errors_t *e, const path_t *path, const char *rule) {
    return arena_printf(e->arena, "%s in body %s", path ? path_text(e, path) : "", rule);
}

static void tell_value(field_errors_t *e, const path_t *path, const node_t *v, const char *rule) {
    if (is_only_counted(e)) return;
    tell_invalid_raw(e, path, shown(e, v), in_body(e, path, rule));
}

// `value` is the type that was found, or the text that has not the wanted form.
void openapi_tell_type(field_errors_t *e, const path_t *path, const char *wanted,
                       const char *value) {
    if (is_only_counted(e)) return;
    const char *quoted = field_quoted(e, value);
    const char *rule = arena_printf(e->arena, "must be of type %s: %s", wanted, quoted);
    tell_as(e, path, FIELD_TYPE_INVALID,
            arena_printf(e->arena, "Invalid value: %s: %s", quoted, in_body(e, path, rule)));
}

// ---- scalars ------------------------------------------------------------------------------------
static bool has_type(const openapi_t *s, const node_t *v) {
    int64_t number;
    if (s->int_or_string) return v->type == NODE_STRING || node_is_int(v, &number);
    if (s->form == SCHEMA_STRING) return v->type == NODE_STRING;
    if (!*s->type) return true;
    if (streq(s->type, "number")) return v->type == NODE_NUMBER;
    return streq(s->type, type_name(v));
}

// openapi_strict.c has the other formats.
static bool has_format(const char *format, const node_t *v) {
    int64_t nanos;
    if (streq(format, "date-time")) return format_is_time(v->text);
    if (streq(format, "date")) return format_is_date(v->text);
    if (streq(format, "duration")) return format_read_duration(v->text, &nanos);
    if (streq(format, "ipv4")) return ip_parse_sloppy(v->text).family == IP_V4;
    if (streq(format, "ipv6")) return ip_parse_sloppy(v->text).family == IP_V6;
    if (streq(format, "cidr")) return cidr_family(v->text) != IP_NONE;
    if (streq(format, "uuid")) return format_is_uuid(v->text);
    return true;
}

// An earlier release may have stored a pattern that RE2 cannot express. Such a pattern is not
// checked: otherwise no object with this field could be written.
static bool fits_pattern(const char *go, const char *text) {
    pattern_t *pattern CLEANUP(pattern_close) = NULL;
    return pattern_open(go, &pattern, NULL, NULL) || pattern_has_match(pattern, text, strlen(text));
}

static void check_string(field_errors_t *e, const openapi_t *s, const node_t *v,
                         const path_t *path) {
    budget_spend(v->text_len / BYTES_PER_STEP);
    bool has_limits = s->min_length > 0 || (size_t)s->max_length < v->text_len;
    int64_t len = has_limits ? (int64_t)utf8_count(v->text, strlen(v->text)) : 0;
    if (s->max_length >= 0 && len > s->max_length) tell_too_long(e, path, (int)s->max_length);
    if (s->min_length >= 0 && len < s->min_length)
        tell_value(e, path, v,
                   arena_printf(e->arena, "should be at least %lld chars long",
                                (long long)s->min_length));
    if (s->pattern && !fits_pattern(s->pattern, v->text))
        tell_value(e, path, v, arena_printf(e->arena, "should match '%s'", s->pattern));
    if (*s->format && !has_format(s->format, v)) openapi_tell_type(e, path, s->format, v->text);
}

static void tell_limit(field_errors_t *e, const path_t *path, const node_t *v, const char *rule,
                       const openapi_limit_t *limit) {
    tell_value(e, path, v,
               arena_printf(e->arena, "should be %s %.*s", rule, (int)limit->node->text_len,
                            limit->node->text));
}

// A fraction such as 0.1 has no exact double, so its multiples may be off by a rounding error.
static bool is_multiple(double number, double unit) {
    double tolerance = unit == trunc(unit) ? 0 : 4 * DBL_EPSILON * fabs(number);
    return fabs(remainder(number, unit)) <= tolerance;
}

static void check_number(field_errors_t *e, const openapi_t *s, const node_t *v,
                         const path_t *path) {
    const openapi_limit_t *max = &s->maximum, *min = &s->minimum, *unit = &s->multiple_of;
    if (!max->node && !min->node && !unit->node) return;
    double number = strtod(node_scalar_text(e->arena, v), NULL);
    if (unit->node && unit->value != 0 && !is_multiple(number, unit->value))
        tell_limit(e, path, v, "a multiple of", unit);
    if (max->node && s->excludes_maximum && number >= max->value)
        tell_limit(e, path, v, "less than", max);
    else if (max->node && number > max->value)
        tell_limit(e, path, v, "less than or equal to", max);
    if (min->node && s->excludes_minimum && number <= min->value)
        tell_limit(e, path, v, "greater than", min);
    else if (min->node && number < min->value)
        tell_limit(e, path, v, "greater than or equal to", min);
}

static void check_values(field_errors_t *e, const openapi_t *s, const node_t *v,
                         const path_t *path) {
    for (const node_t *c = s->values->first; c; c = c->next)
        if (node_equal(c, v)) return;
    if (is_only_counted(e)) return;
    text_t message = {.arena = e->arena};
    text_addf(&message, "Unsupported value: %s: supported values: ", shown(e, v));
    for (const node_t *c = s->values->first; c; c = c->next) {
        const char *value = c->type == NODE_STRING ? c->text : shown(e, c);
        text_addf(&message, "%s%s", field_quoted(e, value), c->next ? ", " : "");
    }
    tell_as(e, path, FIELD_NOT_SUPPORTED, text_str(&message));
}

// ---- lists and maps -----------------------------------------------------------------------------
typedef struct {
    const char *text;
    size_t at;
} openapi_identity_t;

static int identity_order(const void *a, const void *b) {
    const openapi_identity_t *x = a, *y = b;
    int order = strcmp(x->text, y->text);
    return order ? order : (x->at > y->at) - (x->at < y->at);
}

static int place_order(const void *a, const void *b) {
    size_t x = *(const size_t *)a, y = *(const size_t *)b;
    return (x > y) - (x < y);
}

// The item as it is compared and shown: a value, or its keys in JSON.
static const char *identity_of(field_errors_t *e, const openapi_t *s, const node_t *item) {
    if (!s->list_keys) return shown(e, item);
    text_t out = {.arena = e->arena};
    text_addc(&out, '{');
    size_t len = 0;
    for (const char *const *key = s->list_keys; *key; key++) {
        const node_t *value = node_get(item, *key);
        if (!value) continue;
        const char *const parts[] = {len++ ? ",\"" : "\"", *key, "\":", shown(e, value)};
        for (size_t i = 0; i < LENGTH_OF(parts); i++) text_add(&out, parts[i]);
    }
    text_addc(&out, '}');
    return text_str(&out);
}

// Places of the items that equal an earlier one, in their order.
static size_t *repeated(field_errors_t *e, const openapi_t *s, const node_t *list,
                        const openapi_identity_t **ret_all, size_t *ret_len) {
    size_t len = node_len(list), i = 0, found = 0;
    openapi_identity_t *all = ARENA_ARRAY(e->arena, openapi_identity_t, len + 1),
                       *sorted = ARENA_ARRAY(e->arena, openapi_identity_t, len + 1);
    size_t *places = ARENA_ARRAY(e->arena, size_t, len + 1);
    for (const node_t *c = list->first; c; c = c->next, i++)
        all[i] = (openapi_identity_t){identity_of(e, s, c), i};
    memcpy(sorted, all, len * sizeof *all);
    budget_sort(sorted, len, sizeof *sorted, identity_order);
    for (i = 1; i < len; i++)
        if (streq(sorted[i - 1].text, sorted[i].text)) places[found++] = sorted[i].at;
    budget_sort(places, found, sizeof *places, place_order);
    *ret_all = all;
    *ret_len = found;
    return places;
}

static void check_list(field_errors_t *e, const openapi_t *s, const node_t *v,
                       const node_t *const *olds, const path_t *path) {
    size_t len = node_len(v), i = 0, again;
    const openapi_identity_t *all;
    if (s->items)
        for (const node_t *c = v->first; c; c = c->next, i++)
            validate(e, s->items, c, olds ? olds[i] : NULL, PATH_AT(path, i));
    if (s->min_items >= 0 && (int64_t)len < s->min_items)
        tell_value(e, path, v,
                   arena_printf(e->arena, "should have at least %lld items",
                                (long long)s->min_items));
    if (s->max_items >= 0 && (int64_t)len > s->max_items)
        tell_too_many(e, path, len, (int)s->max_items);
    if (!s->is_unique) return;
    repeated(e, s, v, &all, &again);
    if (again) tell_value(e, path, v, "shouldn't contain duplicates");
}

static void check_map(field_errors_t *e, const openapi_t *s, const node_t *v,
                      const node_t *const *olds, const path_t *path, bool is_object) {
    int64_t len = (int64_t)node_len(v);
    size_t i = 0;
    for (const node_t *c = v->first; c; c = c->next, i++) {
        const openapi_t *inside = openapi_value(s, c);
        if (!inside || (is_object && openapi_is_typed_meta(c))) continue;
        validate(e, inside, c, olds ? olds[i] : NULL, PATH(path, c->key));
    }
    for (const node_t *c = s->required ? s->required->first : NULL; c; c = c->next)
        if (c->type == NODE_STRING && !node_get(v, c->text) &&
            !(is_object && streq(c->text, "metadata")) && !is_only_counted(e))
            tell_required(e, PATH(path, c->text), NULL);
    if (s->min_properties >= 0 && len < s->min_properties)
        tell_value(e, path, v,
                   arena_printf(e->arena, "should have at least %lld properties",
                                (long long)s->min_properties));
    if (s->max_properties >= 0 && len > s->max_properties)
        tell_too_many(e, path, (size_t)len, (int)s->max_properties);
}

// ---- combined schemas ---------------------------------------------------------------------------
static size_t count_errors(field_errors_t *e, const openapi_t *s, const node_t *v,
                           const path_t *path) {
    field_errors_t found = {.arena = e->arena, .len = FIELD_ERRORS_MAX}; // full: no text is built
    validate(&found, s, v, NULL, path);
    return found.dropped;
}

static bool holds(field_errors_t *e, const openapi_t *s, const node_t *v, const path_t *path) {
    return count_errors(e, s, v, path) == 0;
}

static size_t count_holding(field_errors_t *e, const openapi_list_t *list, const node_t *v,
                            const path_t *path) {
    size_t n = 0;
    for (size_t i = 0; i < list->len; i++) n += holds(e, list->at[i], v, path);
    return n;
}

static void tell_combined(field_errors_t *e, const path_t *path, const node_t *v,
                          const char *rule) {
    if (is_only_counted(e)) return;
    const char *name = field_quoted(e, path ? path_text(e, path) : "");
    tell_invalid_raw(e, path, shown(e, v), arena_printf(e->arena, "%s %s", name, rule));
}

// Adds the errors of the alternative that has the fewest.
static void tell_nearest(field_errors_t *e, const openapi_list_t *list, const node_t *v,
                         const path_t *path) {
    if (e->len >= FIELD_ERRORS_MAX) return;
    size_t nearest = 0, fewest = SIZE_MAX;
    for (size_t i = 0; i < list->len; i++) {
        size_t errors = count_errors(e, list->at[i], v, path);
        if (errors < fewest) nearest = i, fewest = errors;
    }
    validate(e, list->at[nearest], v, NULL, path);
}

static void check_combined(field_errors_t *e, const openapi_t *s, const node_t *v,
                           const path_t *path) {
    if (s->any_of.len && !count_holding(e, &s->any_of, v, path))
        tell_combined(e, path, v, "must validate at least one schema (anyOf)");
    size_t one = s->one_of.len ? count_holding(e, &s->one_of, v, path) : 1;
    if (one != 1)
        tell_combined(
            e, path, v,
            one ? "must validate one and only one schema (oneOf). Found more than one valid"
                : "must validate one and only one schema (oneOf). Found none valid");
    if (!one) tell_nearest(e, &s->one_of, v, path);
    if (s->all_of.len && count_holding(e, &s->all_of, v, path) < s->all_of.len)
        tell_combined(e, path, v, "must validate all the schemas (allOf)");
    if (s->not_ && holds(e, s->not_, v, path))
        tell_combined(e, path, v, "must not validate the schema (not)");
}

// ---- one value ----------------------------------------------------------------------------------
static void validate_value(field_errors_t *e, const openapi_t *s, const node_t *v,
                           const node_t *old, const path_t *path, bool is_object) {
    budget_spend(VALUE_STEPS + (v->type == NODE_LIST || v->type == NODE_MAP ? node_len(v) : 0));
    if (v->type == NODE_NULL && s->is_nullable) return;
    bool is_typed = has_type(s, v);
    if (!is_typed)
        openapi_tell_type(e, path, s->int_or_string ? "integer,string" : s->type, type_name(v));
    if (is_typed && v->type == NODE_STRING) check_string(e, s, v, path);
    if (is_typed && v->type == NODE_NUMBER) check_number(e, s, v, path);
    if (s->values) check_values(e, s, v, path);
    const node_t *const *olds = is_typed && old ? openapi_old_parts(e->arena, s, v, old) : NULL;
    if (is_typed && v->type == NODE_LIST) check_list(e, s, v, olds, path);
    if (is_typed && v->type == NODE_MAP) check_map(e, s, v, olds, path, is_object);
    check_combined(e, s, v, path);
}

// What did not change may stay as wrong as it was: the schema may be newer than the object.
static void validate(field_errors_t *e, const openapi_t *s, const node_t *v, const node_t *old,
                     const path_t *path) {
    if (old && (s->properties_len || s->items) && node_equal(v, old)) return;
    size_t len = e->len, dropped = e->dropped;
    validate_value(e, s, v, old, path, s->is_embedded);
    bool is_wrong = e->len > len || e->dropped > dropped;
    if (!is_wrong || !openapi_is_unchanged(e->arena, s, v, old)) return;
    e->len = len;
    e->dropped = dropped;
}

void openapi_check_typed_meta(field_errors_t *errors, const openapi_t *s, const node_t *object,
                              const node_t *old, const path_t *path) {
    for (const node_t *c = object->first; c; c = c->next) {
        const openapi_t *inside =
            openapi_is_typed_meta(c) ? openapi_property(s, c->key, c->key_len) : NULL;
        if (inside) validate(errors, inside, c, node_get(old, c->key), PATH(path, c->key));
    }
}

static void find_nulls(field_errors_t *e, const openapi_t *s, const node_t *v, const path_t *path) {
    size_t i = 0;
    if (v->type != NODE_MAP && v->type != NODE_LIST) return;
    for (const node_t *c = v->first; c; c = c->next, i++) {
        if (c->type != NODE_NULL && c->type != NODE_MAP && c->type != NODE_LIST) continue;
        const bool is_item = v->type == NODE_LIST;
        const openapi_t *inside = is_item ? s->items : openapi_value(s, c);
        if (!inside || (!is_item && (!path || s->is_embedded) && openapi_is_typed_meta(c)))
            continue;
        if (c->type != NODE_NULL)
            find_nulls(e, inside, c, is_item ? PATH_AT(path, i) : PATH(path, c->key));
        else if (!is_item && !inside->default_value)
            validate(e, inside, c, NULL, PATH(path, c->key));
    }
}

void openapi_find_nulls(const openapi_t *schema, const node_t *object, field_errors_t *errors) {
    find_nulls(errors, schema, object, ROOT);
}

// ---- lists with an identity ---------------------------------------------------------------------
// Sets and lists by keys have each item once.
static void check_unique(field_errors_t *e, const openapi_t *s, const node_t *v, const path_t *path,
                         bool is_object) {
    size_t i = 0, len = 0;
    if (v->type == NODE_MAP)
        for (const node_t *c = v->first; c; c = c->next) {
            if (c->type != NODE_MAP && c->type != NODE_LIST) continue;
            const openapi_t *inside = openapi_value(s, c);
            if (inside && !(is_object && openapi_is_typed_meta(c)))
                check_unique(e, inside, c, PATH(path, c->key), inside->is_embedded);
        }
    if (v->type != NODE_LIST) return;
    if ((s->is_set || s->list_keys) && !node_has_distinct_names(v, s->list_keys)) {
        const openapi_identity_t *all;
        const size_t *places = repeated(e, s, v, &all, &len);
        for (size_t p = 0; p < len; p++)
            field_duplicate_raw(e, path_text(e, PATH_AT(path, places[p])), all[places[p]].text);
    }
    for (const node_t *c = s->items ? v->first : NULL; c; c = c->next, i++)
        check_unique(e, s->items, c, PATH_AT(path, i), s->items->is_embedded);
}

static bool has_repeated_items(arena_t *arena, const openapi_t *schema, const node_t *object) {
    field_errors_t found = {.arena = arena};
    check_unique(&found, schema, object, ROOT, true);
    return found.len > 0;
}

// Errors behind which Kubernetes does not evaluate rules any more.
static bool is_blocking(const field_error_t *error) {
    switch (error->kind) {
    case FIELD_REQUIRED:
    case FIELD_TOO_LONG:
    case FIELD_TOO_MANY:
    case FIELD_TYPE_INVALID:
    case FIELD_NOT_SUPPORTED: return true;
    default: return false;
    }
}

void openapi_validate_values(const openapi_t *schema, const node_t *object, const node_t *old,
                             field_errors_t *errors) {
    validate_value(errors, schema, object, old, ROOT, true);
    if (has_repeated_items(errors->arena, schema, object) &&
        !(old && has_repeated_items(errors->arena, schema, old)))
        check_unique(errors, schema, object, ROOT, true);
}

bool openapi_allows_rules(const field_errors_t *errors, size_t first) {
    bool is_blocked = false;
    for (size_t i = first; i < errors->len; i++) is_blocked |= is_blocking(&errors->at[i]);
    return !is_blocked;
}

void openapi_validate_rules(const openapi_t *schema, const node_t *object, const node_t *old,
                            bool has_right_types, field_errors_t *errors,
                            field_errors_t *tolerated) {
    if (has_right_types)
        openapi_check_rules(schema, object, old, errors, tolerated);
    else if (schema->has_rules)
        tell_invalid_raw(errors, ROOT, "null",
                         "some validation rules were not checked because the object was invalid; "
                         "correct the existing errors to complete validation");
}

// ---- defaults -----------------------------------------------------------------------------------
static void check_default(field_errors_t *e, const openapi_t *s, const path_t *path) {
    node_t *pruned = node_dup(e->arena, s->default_value);
    openapi_prune(e->arena, s, pruned, NULL, NULL);
    if (!node_equal(pruned, s->default_value))
        tell_invalid_raw(e, path, shown(e, s->default_value), "must not have unknown fields");
    validate(e, s, s->default_value, NULL, path);
}

void openapi_check_defaults(const openapi_t *s, const path_t *path, field_errors_t *errors) {
    if (s->default_value) check_default(errors, s, PATH(path, "default"));
    if (s->items) openapi_check_defaults(s->items, PATH(path, "items"), errors);
    for (size_t i = 0; i < s->properties_len; i++)
        openapi_check_defaults(s->properties[i].schema,
                               PATH_KEY(PATH(path, "properties"), s->properties[i].name), errors);
}
