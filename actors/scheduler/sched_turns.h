// sched_turns - divides the work of one plan among namespaces, once the plan has become long.
//
// Waiting pods are tried again after each change that may make room, and some attempts are costly.
// A namespace that has used its part is deferred. The next plan goes on with those of its classes
// that have not had their turn. Classes that need devices are counted apart from the others.
#pragma once
#include "actors/scheduler/sched_state.h"

typedef struct {
    arena_t *arena;
    int64_t first_steps, steps; // budget.h: when the plan began, and when the present attempt did
    map_t spent;                // account -> int64_t, in the arena
    map_t deferred;             // accounts
} sched_turns_t;

sched_turns_t sched_turns_begin(arena_t *arena);
// Returns true if the class must wait until the other classes of its namespace were tried.
bool sched_turns_is_early(const sched_t *s, sched_turns_t *turns, sched_class_t *c);
// Returns false if the class is left to the next plan. Otherwise `sched_turns_charge` must follow.
bool sched_turns_take(sched_turns_t *turns, const sched_class_t *c);
void sched_turns_charge(sched_turns_t *turns, const sched_class_t *c);
bool sched_turns_is_deferred(const sched_t *s, arena_t *arena, const sched_class_t *c);
void sched_turns_end(sched_t *s, sched_turns_t *turns);
