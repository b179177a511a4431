// custom - objects of custom kinds: typed metadata, and one JSON text for everything else
// (proto/troupe/custom.proto). The codec, paths and patches come here where they meet one.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"
#include "troupe/api.pb-c.h"
#include "troupe/custom.pb-c.h"

typedef struct openapi openapi_t; // openapi_schema.h
typedef struct openapi_shared openapi_shared_t;

// The row of a custom kind, and what only such kinds have. Each kind_t of a custom kind is the
// beginning of one.
typedef struct {
    kind_t row;
    openapi_shared_t *schema;   // NULL: objects may hold anything
    const char *schema_json;    // the same as text; "": none
    const char *list_name;      // "WidgetList"
    const char *stored_version; // "": this one
    // The webhook that converts objects of one version to another; NULL: they differ in their
    // apiVersion only.
    const Api__KindConversion *conversion;
    uint64_t id; // rows of equal definitions have the same one
} custom_kind_t;
// NULL: a compiled kind, or one without a schema.
const openapi_t *custom_schema(const kind_t *k);

// NULL: a compiled kind, or objects of all its versions are the same.
static inline const Api__KindConversion *custom_conversion(const kind_t *k) {
    return kind_is_custom(k) ? ((const custom_kind_t *)k)->conversion : NULL;
}

// What a cache knows of the kind of custom objects: their message. Rows come and go with their
// definitions, objects may be in use for longer.
extern const kind_t any_custom_kind;

static inline bool object_is_custom(const ProtobufCMessage *obj) {
    return obj->descriptor == &custom__object__descriptor;
}

// The whole object as Kubernetes writes it: sorted keys, kind and apiVersion among them.
void custom_write_json(const kind_t *k, const ProtobufCMessage *obj, text_t *out);
// The same for an object from an API server: its content is copied without a check.
void custom_write_stored_json(const kind_t *k, const ProtobufCMessage *obj, text_t *out);
node_t *custom_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj); // as a tree
// The same for a merge patch: the fields that it does not name stay text (node_outline.h).
node_t *custom_tree_to_merge(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                             const node_t *patch);
// The content as a tree that may be changed; an empty map when it is no JSON map.
node_t *custom_content(arena_t *arena, const ProtobufCMessage *obj);
// The same, but the fields that `outline` also has stay text.
node_t *custom_changed(arena_t *arena, const ProtobufCMessage *obj, const node_t *outline);
// The same, but all maps and lists stay text. The content must be in canonical form. Only that of
// a client which sends protobuf may not be, until it has got its defaults.
node_t *custom_outline(arena_t *arena, const ProtobufCMessage *obj);
// Makes it of a tree, in canonical form: without kind, apiVersion and metadata.
void custom_set_content(arena_t *arena, ProtobufCMessage *obj, const node_t *tree);
// Removes the top-level fields that two canonical contents have in common.
void custom_drop_equal(arena_t *arena, ProtobufCMessage *a, ProtobufCMessage *b);
// A value by its path (".spec.color", "spec.replicas"), as text; NULL: unset, a map or a list.
const char *custom_text_at(arena_t *arena, const ProtobufCMessage *obj, const char *path);
// False: something on the way is no map.
bool custom_set_int_at(arena_t *arena, ProtobufCMessage *obj, const char *path,
                       int64_t number) MUST_USE;

// The cell of a column that names a path; NULL: there is no such value.
const char *custom_cell(arena_t *arena, const column_t *column, const ProtobufCMessage *obj,
                        int64_t now_wall_ms);

// From now on its objects are stored in this other version. They differ in their apiVersion only.
void custom_store_as(custom_kind_t *kind, const kind_t *stored);
// A row for the kind of this definition; all of it but the schema lies in the arena. ERR_INVALID.
err_t custom_kind(arena_t *arena, const Api__Kind *definition, custom_kind_t *ret_kind,
                  why_t *why) MUST_USE;
void custom_kind_done(custom_kind_t *kind); // releases the schema
