// verdict_text - describes the copies of a replicated volume for people. Pure.
#pragma once
#include "actors/shared/volumes/verdict.h"

typedef struct {
    const char *claim; // "NAMESPACE/NAME"
    const verdict_t *verdict;
    bool primary_is_ready, second_is_ready; // their nodes
} verdict_scene_t;

// Returns what is wrong and what to do, as sentences. NULL: the volume is served and whole.
const char *verdict_problem(arena_t *arena, const verdict_scene_t *scene);
// Returns what its nodes wait for, as sentences, or NULL. verdict_problem includes that.
const char *verdict_waits(arena_t *arena, const verdict_scene_t *scene);
// Returns the problem of a verdict with `different_bytes`.
const char *verdict_explain_difference(arena_t *arena, const verdict_t *verdict, const char *claim);
// Returns why the node should not be turned off yet, or NULL. Each such cause ends without a
// person.
const char *verdict_need_of_node(const verdict_t *verdict, const char *node);
// Returns true if a comparison that is due runs, or will begin without a person.
bool verdict_expects_comparison(const verdict_t *verdict);
// Returns true if both copies are current and in use. The volume may have a problem all the same.
bool verdict_has_two_copies(const verdict_scene_t *scene);
// Returns true if the problem ends without a person.
bool verdict_is_catching_up(const verdict_scene_t *scene);
