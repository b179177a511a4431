// patch_tree - patches on trees; patch.h is the face for objects.
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/api/schema/schema.h"

#define PATCH_DIRECTIVE "$patch"

// Change `live` (a map of this schema) in place. The time grows with the size of the trees, not
// with its square: every object that can be created can be patched.
err_t patch_tree_strategic(arena_t *arena, const schema_t *schema, node_t *live, node_t *patch,
                           why_t *why) MUST_USE;
err_t patch_tree_apply(arena_t *arena, const schema_t *schema, node_t *live, node_t *last,
                       node_t *wanted, why_t *why) MUST_USE;
// RFC 7386.
void patch_tree_merge(arena_t *arena, node_t *live, node_t *patch);
// RFC 6902; may put another root into *doc.
err_t patch_tree_json(arena_t *arena, node_t **doc, const node_t *operations, why_t *why) MUST_USE;
