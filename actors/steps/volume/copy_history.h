// copy_history - decides whether a volume's folder is older than the copies in its repository.
// Pure.
//
// Each copy has a tag with a number and a *line*. The folder records both before the copy is made.
// A folder begins a new line when it is restored, so two folders never continue the same one. A
// whole copy is unknown to a folder unless the folder has seen its number, or has made it. No clock
// is used, and a repository that has lost copies has no unknown one.
#pragma once
#include "actors/shared/restic/restic_snapshots.h"

typedef struct {
    uint32_t seen; // all copies up to this number are known
    uint32_t made; // so are those of `line` up to this one
    uint32_t line; // 0: the next copy begins one
} copy_history_t;

// The text always has the same length. Any other text is an empty history.
const char *copy_history_print(arena_t *arena, copy_history_t history);
copy_history_t copy_history_parse(const char *text);
// Returns the tag for the copy `made`.
const char *copy_history_tag(arena_t *arena, copy_history_t history);

// Returns the last whole copy that is unknown, or NULL. Earlier releases write no tag. Their copies
// count only with `listed_ids`, and are unknown unless that text has their id.
const restic_snapshot_t *copy_history_find_unknown(copy_history_t history, const char *listed_ids,
                                                   restic_snapshots_t all);
// Returns the history after a person has chosen the folder in place of all copies up to `number`.
copy_history_t copy_history_with(copy_history_t history, uint32_t number);
// Returns the highest number of a whole copy, or 0.
uint32_t copy_history_last(restic_snapshots_t all);
// Returns the history for one more copy. `new_line` is a random number.
copy_history_t copy_history_next(copy_history_t history, restic_snapshots_t all, uint32_t new_line);
