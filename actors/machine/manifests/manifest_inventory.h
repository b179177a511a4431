// manifest_inventory - records which objects a master's manifests have made. Pure.
//
// The text has one JSON list for each object: [group, plural, namespace, name, file].
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

typedef struct {
    const char *group, *plural, *ns, *name;
    const char *file; // relative to the folder
} inventory_item_t;

typedef struct {
    arena_t *arena;
    VEC(inventory_item_t) items;
    map_t keys;
} inventory_t;

// Returns false, and changes nothing, if the object is listed already.
bool inventory_add(inventory_t *inventory, inventory_item_t item);
bool inventory_has(const inventory_t *inventory, const inventory_item_t *item);
void inventory_parse(inventory_t *inventory, const char *text); // skips what it cannot read
const char *inventory_print(const inventory_t *inventory);
void inventory_done(inventory_t *inventory);

// Returns true if deleting the object would delete data that no manifest can bring back.
bool inventory_holds_data(const inventory_item_t *item);
