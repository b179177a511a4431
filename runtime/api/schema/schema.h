// schema - what may stand at a place of an object's tree, and how it merges.
//
//     schema_t root = schema_of_kind(k), spec = schema_field(&root, "spec", 4);
//     schema_t containers = schema_field(&spec, "containers", 10), one = schema_item(&containers);
//
// There are two sources: protobuf descriptors with their side table (fields.h) for compiled kinds,
// and OpenAPI schemas (openapi_schema.h) for custom ones. Code that walks trees asks here and works
// for both. A schema_t is a small value; what it points at lives as long as the kind.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/message/fields.h"

typedef struct openapi openapi_t; // openapi_schema.h

typedef enum {
    SCHEMA_UNKNOWN, // there is no such field
    SCHEMA_ANY,     // any value; its inside is not described
    SCHEMA_STRUCT,  // named fields
    SCHEMA_MAP,     // any keys, values of one type
    SCHEMA_LIST,
    SCHEMA_STRING,
    SCHEMA_BOOL,
    SCHEMA_NUMBER,
    SCHEMA_SCALAR, // a string or a number: quantities, ports, times
} schema_form_t;

typedef struct {
    schema_form_t form;
    bool is_atomic;  // server-side apply: the whole value has one owner
    bool is_element; // of a list or map
    bool is_root;    // the object itself
    // Compiled: the type of the value, or of the values in a map or list (NULL: scalars), the
    // field's row (NULL: the root, an element) and its descriptor.
    const api_type_t *type;
    const api_field_t *row;
    const ProtobufCFieldDescriptor *field;
    const openapi_t *open; // custom; NULL: compiled, or without a schema
} schema_t;

schema_t schema_of_type(const api_type_t *type);
schema_t schema_of_kind(const kind_t *k);
// Of a field in a struct, or of a value in a map. SCHEMA_UNKNOWN: there is no such field.
schema_t schema_field(const schema_t *s, const char *name, size_t len);
schema_t schema_item(const schema_t *list);
// Returns true for a field that Kubernetes has for a feature that is off by default, and that the
// message lacks. It is dropped without an error or a warning.
bool schema_drops_field(const api_type_t *type, const char *name, size_t len);

// ---- strategic merge ----------------------------------------------------------------------------
bool schema_merges(const schema_t *s);           // a list that merges item by item
const char *schema_merge_key(const schema_t *s); // what identifies its items; NULL: their value
bool schema_retains(const schema_t *s);          // only the keys that the patch names stay
bool schema_replaces(const schema_t *s);         // a struct that the patch replaces as a whole

// ---- server-side apply --------------------------------------------------------------------------
// Of a list that is not atomic: the fields that identify an item, NULL behind the last one. NULL:
// the list is a set of scalars.
const char *const *schema_list_keys(const schema_t *list);
// The value, as JSON, of a key that an item leaves out; NULL: it must be there.
const char *schema_key_default(const schema_t *list, const char *key);
