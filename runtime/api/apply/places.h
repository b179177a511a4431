// places - which fields a tree has, and in which two trees differ, as sets (field_set.h).
//
// A place is owned as a whole where the schema says so (atomic), field by field elsewhere. Items of
// a list are known by their keys, those of a set by their value. The rules are those of Kubernetes'
// structured-merge-diff.
#pragma once
#include "runtime/api/apply/field_set.h"
#include "runtime/api/schema/schema.h"
#include "runtime/api/tree/node.h"

// The fields that a manager wants who sends this tree.
const field_set_t *places_of(arena_t *arena, const schema_t *schema, const node_t *tree);

typedef struct {
    const field_set_t *changed; // other values, or new
    const field_set_t *removed;
} places_between_t;
places_between_t places_between(arena_t *arena, const schema_t *schema, const node_t *before,
                                const node_t *after);

// Returns the set with each atomic place whole, in place of parts of it.
const field_set_t *places_fit(arena_t *arena, const schema_t *schema, const field_set_t *set);

// ---- for those who walk trees -------------------------------------------------------------------
// Is the value one leaf: a scalar, or owned as a whole?
bool place_is_leaf(const schema_t *schema, const node_t *value);
const char *place_of_field(arena_t *arena, const node_t *field); // "f:image"
// "k:{…}" or "v:…"; NULL: it cannot be known, and *ret_why (or NULL) says why.
const char *place_of_item(arena_t *arena, const schema_t *list, const node_t *item,
                          const char **ret_why);

// Items of a list, to be found by their place. The first of equal ones is found.
typedef struct {
    const char *name; // NULL: the item has none
    node_t *node;
    size_t at; // in the list
} place_item_t;
typedef struct {
    place_item_t *in_order, *by_name;
    size_t len;
} place_items_t;
place_items_t place_items(arena_t *arena, const schema_t *list, const node_t *value);
const place_item_t *place_items_find(const place_items_t *items, const char *name); // NULL: none
