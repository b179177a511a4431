#include "actors/chaos/verdict.h"

const char *verdict_check_plan(const run_t *r, arena_t *arena) {
    const char *excess = experiment_check_strikes(arena, r->spec->spec);
    const char *unused = schedule_find_unused(r->spec->spec, &r->schedule);
    if (excess || !unused) return excess;
    return arena_printf(arena, "fault %s would never be made: it lies after the duration", unused);
}

static const char *check_demands(const run_t *r, arena_t *arena) {
    const char *missed = NULL;
    for (size_t i = 0; !missed && i < r->spec->spec->n_steadystate; i++)
        missed = availability_judge(&r->addresses[i].sum, r->spec->spec->steadystate[i], arena);
    return missed;
}

static size_t fault_index(const run_t *r, const hit_t *hit) {
    return r->schedule.at[hit->number - 1].fault;
}

static bool has_made_fault_of(const run_t *r, const hit_t *hit) {
    for (const hit_t *other = r->hits.at; other < r->hits.at + r->hits.len; other++)
        if (hit_was_made(other) && fault_index(r, other) == fault_index(r, hit)) return true;
    return false;
}

static const char *check_strikes(const run_t *r, arena_t *arena) {
    bool has_hit[EXPERIMENT_STRIKES_MAX] = {0};
    for (const hit_t *hit = r->hits.at; hit < r->hits.at + r->hits.len; hit++) {
        has_hit[hit->number - 1] = true;
        if (hit->outcome != HIT_MADE && hit->outcome != HIT_RESTARTED &&
            !(hit->outcome == HIT_NO_TARGET && has_made_fault_of(r, hit)))
            return arena_printf(arena, "fault %s: %s: %s", hit->name, hit->target,
                                run_describe_hit(r, hit, arena));
    }
    for (size_t i = 0; i < r->schedule.len; i++)
        if (!has_hit[i])
            return arena_printf(arena, "fault %s: strike %zu was not made",
                                r->spec->spec->faults[r->schedule.at[i].fault]->name, i + 1);
    return NULL;
}

// The length of a gap is known only when it has ended.
const char *verdict_check_counted(const run_t *r, arena_t *arena) {
    for (size_t i = 0; i < r->spec->spec->n_steadystate; i++) {
        const Experiments__ExperimentCheck *check = r->spec->spec->steadystate[i];
        const run_address_t *address = &r->addresses[i];
        if (streq(check->type, "HTTP") &&
            (address->answered_ms <= r->unrecovered_ms ||
             (experiment_has_demands(check) && address->sum.is_in_gap)))
            return arena_printf(arena, "%s has not answered in time after the recovery",
                                check->address);
    }
    return NULL;
}

static const char *check_not_aborted(const run_t *r, arena_t *arena) { return r->failed; }

static const char *check_all_checked(const run_t *r, arena_t *arena) {
    return ledger_unchecked(&r->ledger, arena);
}

const char *verdict_find_failure(const run_t *r, arena_t *arena) {
    static const char *(*const checks[])(const run_t *, arena_t *) = {
        verdict_check_plan, check_not_aborted, run_broken,           check_demands,
        check_strikes,      check_all_checked, verdict_check_counted};
    const char *failure = NULL;
    for (size_t i = 0; !failure && i < LENGTH_OF(checks); i++) failure = checks[i](r, arena);
    return failure;
}
