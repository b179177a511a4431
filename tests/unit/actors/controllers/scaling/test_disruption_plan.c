// disruption_plan: a budget and its pods go in, what may be evicted comes out.
#include "actors/controllers/scaling/disruption_plan.h"
#include "runtime/base/text.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { NOW_MS = 1000 * 1000 };

typedef struct {
    const char *budget;
    const char *pods; // a letter each: r ready, u not ready, l leaving, e about to be evicted
    int64_t scale;    // of their owner; 0: they have none; -1: it is not known
    const char *want;
} disruption_plan_row_t;

static Core__Pod *pod(arena_t *arena, size_t i, char state) {
    Core__Pod *pod = build(arena, &core__pod__descriptor,
                           arena_printf(arena,
                                        "metadata.name=p%zu; status.phase=Running; "
                                        "status.conditions[0].type=Ready; "
                                        "status.conditions[0].status=%s",
                                        i, state == 'u' ? "False" : "True"));
    if (state == 'l') build_into(arena, pod, "metadata.deletionTimestamp=5");
    return pod;
}

static const char *text_of(arena_t *arena, const disruption_plan_t *plan) {
    const Policy__PodDisruptionBudgetStatus *s = plan->status;
    if (!s) return "right";
    return arena_printf(arena, "%d of %d ready, %d wanted: %d allowed, %s%s", s->currenthealthy,
                        s->expectedpods, s->desiredhealthy, s->disruptionsallowed,
                        s->conditions[0]->reason, plan->has_unmanaged ? ", unmanaged" : "");
}

Test(disruption_plan, what_a_budget_allows)
{
    static const disruption_plan_row_t rows[] = {
        {"spec.minAvailable=2", "rrr", 3, "3 of 3 ready, 2 wanted: 1 allowed, SufficientPods"},
        {"spec.minAvailable=2", "rru", 3, "2 of 3 ready, 2 wanted: 0 allowed, InsufficientPods"},
        {"spec.minAvailable=2", "rrl", 3, "2 of 3 ready, 2 wanted: 0 allowed, InsufficientPods"},
        {"spec.minAvailable=2", "rre", 3, "2 of 3 ready, 2 wanted: 0 allowed, InsufficientPods"},
        {"spec.minAvailable=0", "", 0, "0 of 0 ready, 0 wanted: 0 allowed, InsufficientPods"},
        {"spec.maxUnavailable=1", "rrr", 4, "3 of 4 ready, 3 wanted: 0 allowed, InsufficientPods"},
        {"spec.minAvailable=50%", "rrr", 3, "3 of 3 ready, 2 wanted: 1 allowed, SufficientPods"},
        {"spec.maxUnavailable=50%", "rrr", 3, "3 of 3 ready, 1 wanted: 2 allowed, SufficientPods"},
        {"spec.maxUnavailable=1", "rr", 0,
         "2 of 0 ready, 0 wanted: 0 allowed, InsufficientPods, unmanaged"},
        {"spec.maxUnavailable=1", "rr", -1, "0 of 0 ready, 0 wanted: 0 allowed, SyncFailed"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        Policy__PodDisruptionBudget *budget =
            build(&arena, &policy__pod_disruption_budget__descriptor,
                  arena_printf(&arena, "metadata.generation=1; %s", rows[i].budget));
        budget_pod_t pods[8] = {0};
        size_t len = strlen(rows[i].pods);
        for (size_t k = 0; k < len; k++) {
            pods[k] = (budget_pod_t){pod(&arena, k, rows[i].pods[k]), rows[i].scale ? "set" : NULL,
                                     rows[i].scale};
            if (rows[i].pods[k] != 'e') continue;
            budget->status = MSG_NEW(&arena, Policy__PodDisruptionBudgetStatus,
                                     policy__pod_disruption_budget_status__descriptor);
            budget_add_disrupted(&arena, budget->status, pods[k].pod->metadata->name,
                                 NOW_MS - 1000);
        }
        disruption_view_t view = {budget, pods, len, NOW_MS};
        disruption_plan_t plan;
        disruption_plan(&view, &arena, &plan);
        cr_expect_str_eq(text_of(&arena, &plan), rows[i].want, "row %zu: %s", i,
                         text_of(&arena, &plan));
        budget->status = plan.status;
        disruption_plan(&view, &arena, &plan);
        cr_expect_null(plan.status, "row %zu: nothing changed since", i);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
