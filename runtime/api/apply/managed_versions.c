// Managers that wrote in another version of a compiled kind, whose fields may have other names.
#include "runtime/api/apply/managed_parts.h"
#include "runtime/api/apply/merge.h"
#include "runtime/api/codec/json_read.h"

const kind_t *manager_version(const field_writer_t *w, const manager_t *one) {
    const kind_t *k = kind_by_api_version(one->api_version, w->kind->name);
    return k && k != w->kind && kind_stored(k) == kind_stored(w->kind) ? k : NULL;
}

const ProtobufCMessage *managed_converted(arena_t *arena, const kind_t *from, const kind_t *to,
                                          const ProtobufCMessage *obj) {
    if (obj && from->to_stored) obj = from->to_stored(arena, obj);
    return obj && to->from_stored ? to->from_stored(arena, obj) : obj;
}

// Returns NULL if the tree is no object of the kind `from`.
static node_t *converted_tree(arena_t *arena, const kind_t *from, const kind_t *to,
                              const node_t *tree) {
    read_errors_t errors = {0};
    const ProtobufCMessage *obj = json_read_kind(arena, from, tree, false, &errors);
    if (!obj || errors.len) return NULL;
    return managed_tree(arena, to, managed_converted(arena, from, to, obj));
}

// It removes the fields in the manager's version, and finds what that changes in the writer's.
const field_set_t *manager_fields_as_written(arena_t *arena, const field_writer_t *w,
                                             const manager_t *one, const node_t *tree) {
    const kind_t *k = one->set ? manager_version(w, one) : NULL;
    node_t *theirs = k ? converted_tree(arena, w->kind, k, tree) : NULL;
    if (!theirs) return one->set;
    schema_t schema = schema_of_kind(k);
    const node_t *with = converted_tree(arena, k, w->kind, theirs);
    merge_prune(arena, &schema, theirs, one->set, NULL);
    const node_t *without = converted_tree(arena, k, w->kind, theirs);
    if (!with || !without) return one->set;
    places_between_t diff = managed_between(arena, w, with, without);
    return field_set_union(arena, one->set, field_set_union(arena, diff.changed, diff.removed));
}
