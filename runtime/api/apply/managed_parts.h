// managed_parts - managers in a form to work with. Private to managed*.c.
#pragma once
#include "runtime/api/apply/managed.h"
#include "runtime/api/apply/places.h"

typedef struct {
    const char *name, *api_version, *subresource;
    bool applies;
    const Meta__Time *time; // NULL: unknown
    const field_set_t *set; // NULL: it has lost all
    places_between_t diff;  // what a write changes, in this manager's version of the kind
    // The stored entry, if the write cannot concern it. `set` is NULL then: it was not read.
    Meta__ManagedFieldsEntry *untouched;
} manager_t;

typedef struct {
    arena_t *arena;
    manager_t *at;
    size_t len, cap;
    // The fields that an apply wants, and their text. An entry with this text is not parsed.
    const field_set_t *applied;
    bytes_t applied_json;
} managers_t;

// Adds the entries to `m`, which has none. False: entries that cannot be read; they count as none.
bool managers_read(managers_t *m, const Meta__ObjectMeta *meta);
bytes_t managed_json(arena_t *arena, const field_set_t *set);
void managers_write(managers_t *m, Meta__ObjectMeta *meta);
manager_t *managers_add(managers_t *m, manager_t one);
// Returns true if both entries belong to one manager.
bool manager_is(const manager_t *a, const manager_t *b);
manager_t *managers_find(const managers_t *m, const manager_t *wanted);
// A definition may have made a list or map atomic. A manager of a part gets all of it.
void managers_fit_schema(const field_writer_t *w, managers_t *m);
size_t managers_count(const managers_t *m);
// What a write made of `old` (NULL: of nothing), for managers_take. `diff`: in the writer's
// version.
void managers_compare(const field_writer_t *w, managers_t *m, const ProtobufCMessage *old,
                      const ProtobufCMessage *new, places_between_t diff);
// Everybody but `self` loses what was changed or removed.
void managers_take(managers_t *m, const manager_t *self);
manager_t manager_self(arena_t *arena, const field_writer_t *w, bool applies);
// The object as a stripped tree.
node_t *managed_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj);
// A copy of the topmost structs, without managers. NULL: an empty object.
ProtobufCMessage *managed_bare(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj);
// Without the fields of the metadata that the server alone sets: they have no owner.
void managed_strip(node_t *tree);
// What a manager wants who sends this tree.
const field_set_t *managed_fields(arena_t *arena, const schema_t *schema, const node_t *tree);
// What a write to this subresource does not change.
const field_set_t *managed_resets(arena_t *arena, const field_writer_t *w);
// After an update that made this difference.
void managers_update(const field_writer_t *w, managers_t *m, places_between_t diff);
// As far as this writer changes things.
places_between_t managed_between(arena_t *arena, const field_writer_t *w, const node_t *before,
                                 const node_t *after);

// ---- managed_versions.c -------------------------------------------------------------------------
// The version that the manager has written in. NULL: its fields have the writer's names.
const kind_t *manager_version(const field_writer_t *w, const manager_t *one);
const ProtobufCMessage *managed_converted(arena_t *arena, const kind_t *from, const kind_t *to,
                                          const ProtobufCMessage *obj);
// Returns the manager's fields, and also their names in `tree`, which is in the writer's version.
const field_set_t *manager_fields_as_written(arena_t *arena, const field_writer_t *w,
                                             const manager_t *one, const node_t *tree);
