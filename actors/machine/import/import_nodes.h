// import_nodes - finds the Nodes of the old cluster that stand for machines.
#pragma once
#include "actors/machine/import/import_objects.h"

// Returns the Node of this machine, or NULL.
const import_object_t *import_nodes_find_own(const import_objects_t *all);
// Returns the Node of the machine that has the address of `node` now, or NULL.
const import_object_t *import_nodes_find_successor(const import_objects_t *all,
                                                   const import_object_t *node);
