// schema_decl - gives the objects of a kind a type for cel_check. Pure.
#pragma once
#include "runtime/api/cel/cel_check.h"
#include "runtime/api/kinds.h"

// Parts without an exact type, such as quantities and times, are dyn. Sizes are not set.
const cel_decl_t *schema_decl_of_kind(arena_t *arena, const kind_t *k);
