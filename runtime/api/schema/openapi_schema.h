// openapi_schema - the schema of a custom kind, as its CustomResourceDefinition has it: an OpenAPI
// v3 schema in structural form. It says which fields there are, fills in defaults, and finds what
// is wrong, in Kubernetes' words.
//
//     const openapi_t *schema;
//     err_t err = openapi_parse(arena, tree_of_the_schema, &schema, &why);
//     openapi_prune(schema, object, NULL);
//     openapi_default(arena, schema, object);
//     openapi_validate_values(schema, object, old, &errors);
//     bool has_right_types = openapi_allows_rules(&errors, 0);
//     openapi_validate_rules(schema, object, old, has_right_types, &errors, &tolerated);
//
// Objects are trees (node.h). Metadata, kind and apiVersion of the object itself are left alone:
// they are typed; rules in CEL (x-kubernetes-validations) may ask for them.
#pragma once
#include "runtime/api/errors.h"
#include "runtime/api/schema/schema.h"
#include "runtime/api/tree/node.h"

extern const openapi_t openapi_any; // of a kind without a schema: everything is allowed

// The schema borrows from `tree`, which must live in the same arena. ERR_INVALID, ERR_TOO_LARGE.
err_t openapi_parse(arena_t *arena, const node_t *tree, const openapi_t **ret_schema,
                    why_t *why) MUST_USE;

// Removes fields that the schema does not have. `unknown` (or NULL) is called with the path of
// each: "spec.parts[0].colour".
typedef void openapi_unknown_fn(void *arg, const node_t *field, const char *path);
void openapi_prune(arena_t *arena, const openapi_t *schema, node_t *object,
                   openapi_unknown_fn *unknown, void *arg);
// Sets what is missing, and what is null and must not be, to its default. It stops after this many
// bytes of JSON: the object is too large to be stored then.
enum { OPENAPI_DEFAULTS_MAX_BYTES = 2 << 20 };
void openapi_default(arena_t *arena, const openapi_t *schema, node_t *object);
bool openapi_has_default(const openapi_t *schema, const char *property);
// Finds the fields with null that openapi_default would drop.
void openapi_find_nulls(const openapi_t *schema, const node_t *object, field_errors_t *errors);
// `old` is the object as it was; NULL: it is new.
void openapi_validate_values(const openapi_t *schema, const node_t *object, const node_t *old,
                             field_errors_t *errors);
// Returns whether rules can rely on the types of values, after the errors from index `first` on.
bool openapi_allows_rules(const field_errors_t *errors, size_t first);
// Rules in CEL, which may compare with `old`. Without right types, one error says that they were
// not checked. The errors of values that did not change go to `tolerated`.
void openapi_validate_rules(const openapi_t *schema, const node_t *object, const node_t *old,
                            bool has_right_types, field_errors_t *errors,
                            field_errors_t *tolerated);
// The strict checks (strict.h) of changed values: most formats, and the metadata of objects.
void openapi_check_strictly(const openapi_t *schema, const node_t *object, const node_t *old,
                            field_errors_t *errors);
// Of the schema itself, which stands at `path`: defaults that it does not allow.
typedef struct path path_t; // kinds/check.h
void openapi_check_defaults(const openapi_t *schema, const path_t *path, field_errors_t *errors);

// ---- for schema.c -------------------------------------------------------------------------------
schema_t openapi_field(const schema_t *s, const char *name, size_t len);
schema_t openapi_item(const schema_t *list);
const char *const *openapi_list_keys(const openapi_t *list);
const char *openapi_key_default(const openapi_t *list, const char *key);
// Returns whether an apply may have unknown fields in this object. They are pruned afterwards.
bool openapi_tolerates_unknown(const openapi_t *s);

// Returns the name of a property in CEL: "a__dash__b" for "a-b", "__if__" for "if". Most names stay
// as they are; then it returns `name` itself.
const char *openapi_name_in_cel(arena_t *arena, const char *name);
// Returns whether CEL reserves the word. A rule may also select such a property by its own name.
bool openapi_is_reserved_in_cel(const char *name);

// Is this field kind, apiVersion or metadata?
bool openapi_is_typed_meta(const node_t *field);
