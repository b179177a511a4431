// undelete_choice - chooses the copies of deleted objects that one command brings back. Pure.
#pragma once
#include "actors/shared/restore/deleted.h"

// `kubectl delete -f` may delete a namespace's objects just before the namespace.
enum { UNDELETE_SLACK_MS = 60 * 1000 };

typedef struct {
    const kind_t *kind; // the stored one
    const char *ns;     // "": the kind has none
    const char *name;
    int64_t since_wall_ms; // 0: its last deletion counts
} undelete_target_t;

typedef struct {
    const deleted_copy_t **at;
    size_t len;
} undelete_copies_t;

typedef struct {
    const deleted_copy_t *own; // the first copy of the target since then; NULL: there is none
    // One copy of each other object that may have gone with it: the first since then, or else the
    // last within the slack. The caller must check the owners of those that are no content.
    undelete_copies_t others;
} undelete_choice_t;
// `all` is sorted, the oldest first.
undelete_choice_t undelete_choose(arena_t *arena, const deleted_copy_t *all, size_t len,
                                  const undelete_target_t *target);

// The contents of a Namespace and of a CustomResourceDefinition are their objects.
bool undelete_has_contents(const undelete_target_t *target);
bool undelete_is_content(const undelete_target_t *target, const deleted_copy_t *copy);
// Returns every copy of the target, and of its contents.
undelete_copies_t undelete_choose_all(arena_t *arena, const deleted_copy_t *all, size_t len,
                                      const undelete_target_t *target);
// Returns the newest copy of this object, or NULL.
const deleted_copy_t *undelete_find(arena_t *arena, const deleted_copy_t *all, size_t len,
                                    const kind_t *kind, const char *ns, const char *name);
