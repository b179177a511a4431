// openapi_schema_parts - what a parsed schema consists of. Private to openapi_*.c.
#pragma once
#include "runtime/api/schema/openapi_schema.h"

typedef struct {
    const char *name;
    size_t len;
    const openapi_t *schema;
} openapi_property_t;

typedef struct {
    const openapi_t *const *at;
    size_t len;
} openapi_list_t;

// A limit on a number; as text it is shown as the author wrote it.
typedef struct {
    const node_t *node; // NULL: none
    double value;
} openapi_limit_t;

typedef struct openapi_rule openapi_rule_t; // openapi_rules.c
typedef struct openapi_form openapi_form_t; // openapi_strict.c

struct openapi {
    const char *type; // "object", "array", "string", …; "": any
    schema_form_t form;
    const char *format, *pattern;
    bool preserves_unknown, int_or_string, is_embedded, is_nullable;
    bool is_in_preserved;   // it or a schema above it preserves unknown fields
    bool is_atomic, is_set; // by x-kubernetes-list-type and -map-type
    bool is_unique;         // uniqueItems
    bool excludes_maximum, excludes_minimum;
    bool has_rules;                    // x-kubernetes-validations, here or below
    bool differs_in_cel;               // values, here or below, are there not what JSON says
    bool has_strict_checks;            // here or below
    const openapi_form_t *strict_form; // NULL: none
    const openapi_rule_t *rules;       // its own
    size_t rules_len;
    const char *const *list_keys;         // NULL behind the last one; NULL: not a list by keys
    const openapi_property_t *properties; // sorted by name
    size_t properties_len;
    const openapi_t *additional, *items;  // NULL: none
    const node_t *default_value, *values; // NULL: none; values: a list
    const char *default_json;             // the default as text
    const node_t *required;               // a list of names; NULL: none
    openapi_limit_t maximum, minimum, multiple_of;
    // Lengths; negative: none.
    int64_t min_length, max_length, min_items, max_items, min_properties, max_properties;
    openapi_list_t all_of, any_of, one_of;
    const openapi_t *not_;
};

// NULL: no such property.
const openapi_t *openapi_property(const openapi_t *s, const char *name, size_t len);
// The schema of a value in a map: a property, or one of the additional ones. NULL: unknown.
const openapi_t *openapi_value(const openapi_t *s, const node_t *value);
// What the parts of a list or map were, in their order now; NULL: they were not there, or it is
// unknown which they were: items have keys, or no past.
const node_t *const *openapi_old_parts(arena_t *arena, const openapi_t *s, const node_t *now,
                                       const node_t *old);
// Like node_equal, but lists by keys may be in another order.
bool openapi_is_unchanged(arena_t *arena, const openapi_t *s, const node_t *now, const node_t *old);
const openapi_form_t *openapi_form_of(const char *format); // NULL: it has no strict check

// Checks kind, apiVersion and metadata of an object, which openapi_validate_values leaves out.
void openapi_tell_type(field_errors_t *e, const path_t *path, const char *wanted,
                       const char *value);
void openapi_check_typed_meta(field_errors_t *errors, const openapi_t *s, const node_t *object,
                              const node_t *old, const path_t *path);

// ---- openapi_rules.c ----------------------------------------------------------------------------
void openapi_read_rules(arena_t *arena, const node_t *list, openapi_t *s);
bool openapi_differs_in_cel(arena_t *arena, const openapi_t *s); // s: all but that is read
// Of an object that is right otherwise; `old` NULL: it is new.
void openapi_check_rules(const openapi_t *schema, const node_t *object, const node_t *old,
                         field_errors_t *errors, field_errors_t *tolerated);
