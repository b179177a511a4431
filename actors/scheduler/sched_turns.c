#include "actors/scheduler/sched_turns.h"
#include "runtime/api/kinds.h"
#include "runtime/base/budget.h"

enum { PLAN_STEPS = 2 * 1000 * 1000, NAMESPACE_STEPS = 500 * 1000 };

static const char *account_of(arena_t *arena, const sched_class_t *c) {
    const char *ns = or_empty(object_meta_read(&c->spec->base)->namespace_);
    return c->refusals ? arena_printf(arena, "%s/devices", ns) : ns;
}

sched_turns_t sched_turns_begin(arena_t *arena) {
    return (sched_turns_t){.arena = arena, .first_steps = budget_left.steps};
}

bool sched_turns_is_deferred(const sched_t *s, arena_t *arena, const sched_class_t *c) {
    return map_len(&s->deferred) && map_get(&s->deferred, account_of(arena, c));
}

bool sched_turns_is_early(const sched_t *s, sched_turns_t *turns, sched_class_t *c) {
    c->has_had_turn = c->has_had_turn && sched_turns_is_deferred(s, turns->arena, c);
    return c->has_had_turn;
}

bool sched_turns_take(sched_turns_t *turns, const sched_class_t *c) {
    const char *account = map_len(&turns->spent) ? account_of(turns->arena, c) : NULL;
    const int64_t *spent = account ? map_get(&turns->spent, account) : NULL;
    turns->steps = budget_left.steps;
    if (!spent || *spent < NAMESPACE_STEPS) return true;
    map_put(&turns->deferred, account, turns);
    return false;
}

void sched_turns_charge(sched_turns_t *turns, const sched_class_t *c) {
    if (turns->first_steps - budget_left.steps < PLAN_STEPS) return;
    const char *account = account_of(turns->arena, c);
    int64_t *spent = map_get(&turns->spent, account);
    if (!spent) map_put(&turns->spent, account, spent = ARENA_NEW(turns->arena, int64_t));
    *spent += turns->steps - budget_left.steps;
}

void sched_turns_end(sched_t *s, sched_turns_t *turns) {
    map_done(&turns->spent);
    map_done(&s->deferred);
    s->deferred = turns->deferred;
}
