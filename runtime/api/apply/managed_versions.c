// Managers that wrote in another version of a kind, whose fields may have other names.
#include "runtime/api/apply/managed_parts.h"
#include "runtime/api/apply/merge.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/scheme.h"

const kind_t *manager_version(const field_writer_t *w, const manager_t *one) {
    const scheme_t *scheme = w->versions.scheme ? w->versions.scheme : &scheme_compiled;
    const kind_t *k = scheme_by_api_version(scheme, one->api_version, w->kind->name);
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

static node_t *tree_by_webhook(arena_t *arena, const field_versions_t *versions, const kind_t *from,
                               const kind_t *to, const node_t *tree) {
    read_errors_t errors = {0};
    ProtobufCMessage *given = json_read_kind(arena, from, tree, false, &errors);
    if (!given || errors.len) return NULL;
    const ProtobufCMessage *obj = versions->convert(versions->arg, from, to, given, true);
    return obj ? object_tree(arena, to, obj) : NULL;
}

// Returns the names in `tree` of those fields of `set` that only the version `k` has.
static const field_set_t *renamed_by_webhook(arena_t *arena, const field_writer_t *w,
                                             const kind_t *k, const field_set_t *set,
                                             const node_t *tree) {
    node_t *theirs = tree_by_webhook(arena, &w->versions, w->kind, k, tree);
    if (!theirs) return NULL;
    schema_t schema = schema_of_kind(k), written = schema_of_kind(w->kind);
    const field_set_t *all = places_of(arena, &schema, theirs);
    const field_set_t *renamed =
        field_set_minus(arena, field_set_common(arena, set, all), places_of(arena, &written, tree));
    if (!renamed) return NULL;
    const node_t *with = tree_by_webhook(arena, &w->versions, k, w->kind, theirs);
    merge_prune(arena, &schema, theirs, renamed, field_set_minus(arena, all, renamed));
    const node_t *without = tree_by_webhook(arena, &w->versions, k, w->kind, theirs);
    if (!with || !without) return NULL;
    places_between_t diff = managed_between(arena, w, with, without);
    return field_set_union(arena, diff.changed, diff.removed);
}

// It removes the fields in the manager's version, and finds what that changes in the writer's.
const field_set_t *manager_fields_as_written(arena_t *arena, const field_writer_t *w,
                                             const manager_t *one, const node_t *tree) {
    const kind_t *k = one->set ? manager_version(w, one) : NULL;
    if (k && w->versions.convert)
        return field_set_union(arena, one->set, renamed_by_webhook(arena, w, k, one->set, tree));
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
