// definition - the parts of CustomResourceDefinition: its validation is in these files.
//
//     customresourcedefinition.c   the row
//     definition_validate.c        names, versions, conversion, columns, subresources
//     definition_schema.c          the schemas of the versions
//     definition_patterns.c        regular expressions that schemas have
//     definition_rules.c           rules in CEL that schemas have
//     definition_paths.c           paths that lead to a field of a schema
//     definition_types.c           the types and sizes that these rules are checked with
#pragma once
#include "k8s/apiextensions_v1.pb-c.h"
#include "runtime/api/cel/cel_check.h"
#include "runtime/api/definitions.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/base/map.h"

typedef Apiextensions__CustomResourceDefinitionSpec definition_spec_t;
typedef Apiextensions__CustomResourceDefinitionVersion definition_version_t;
typedef Apiextensions__JSONSchemaProps schema_props_t;

// The check of all patterns of one definition.
typedef struct {
    field_errors_t *e;
    const definition_t *stored; // NULL: none
    map_t accepted;
    size_t steps; // see pattern_check
} definition_patterns_t;
// The patterns of `stored` (NULL: none) are accepted unchecked: earlier releases allowed more.
void definition_patterns_init(definition_patterns_t *patterns, field_errors_t *e,
                              const definition_t *stored);
void definition_patterns_check(definition_patterns_t *patterns, const path_t *path,
                               const schema_props_t *schema);
void definition_patterns_done(definition_patterns_t *patterns);
// Warns of the stored patterns that Go refuses.
void definition_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *out);

kind_validate_fn definition_validate, definition_validate_status;
// `has_status`: the version has a status subresource, so the root of the schema must be an object.
void check_definition_schema(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                             bool has_status, definition_patterns_t *patterns);
// Checks that a path such as ".spec.color" leads to a string, a boolean or an integer of the
// schema.
void check_selectable_path(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                           const char *field);
// Checks the fieldPath of a rule of this schema.
void check_rule_path(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                     const char *field);
void check_rule_texts(field_errors_t *e, const path_t *path, const schema_props_t *schema);
// Checks the types and the costs of all rules in the schema. An expression that fails in the stored
// definition, too, is accepted: earlier releases checked less.
void check_rules(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                 definition_patterns_t *patterns);
bool definition_has_defaults(const schema_props_t *schema); // here or below

// A place in a schema that has rules.
typedef struct {
    const path_t *path;
    const schema_props_t *schema;
    const cel_decl_t *decl;     // the type of `self`; NULL: the schema names no type
    uint64_t values_max;        // how many values one object can have there
    const path_t *uncorrelated; // the list above it whose items have no keys; NULL: none
} rule_place_t;
// Calls `visit` for each such place, the inner ones first.
void definition_visit_rules(arena_t *arena, const path_t *path, const schema_props_t *schema,
                            void (*visit)(void *arg, const rule_place_t *place), void *arg);
