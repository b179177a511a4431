// taints - changes of a node's taints as a user types them: "key=value:Effect", "key:Effect-",
// "key-". Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"

typedef struct {
    const char *key, *value, *effect; // effect "": all of them (only to remove)
    bool removes;
} taint_change_t;
typedef VEC(taint_change_t) taint_changes_t;

bool taint_is_change(const char *word); // not a node's name
err_t taint_parse(arena_t *arena, const char *word, taint_changes_t *changes, why_t *why) MUST_USE;
// ERR_EXISTS: a taint has another value and `overwrite` is false; ERR_NOT_FOUND: nothing to remove.
err_t taints_change(arena_t *arena, Core__Node *node, const taint_changes_t *changes,
                    bool overwrite, why_t *why) MUST_USE;
const char *taints_done(const taint_changes_t *changes); // "tainted", "untainted", "modified"
