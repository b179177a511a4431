// Objects that limit and rank pods, as short commands build them.
#include "cli/troupectl/make/make_limits.h"
#include "runtime/api/kinds.h"
#include "support/leaks.h"

Test(make_limits, quota)
{
    arena_t arena = {0};
    why_t why;
    flags_t o = {.hard = "pods=3,cpu=1500m", .scopes = "BestEffort"};
    Core__ResourceQuota *quota = make_quota(&arena, "q", &o, &why);
    cr_assert_not_null(quota, "%s", why.text);
    cr_assert_eq(quota->spec->n_hard, 2);
    cr_expect_str_eq(quota->spec->hard[0]->key, "cpu");
    cr_expect_str_eq(quota->spec->hard[0]->value->string, "1500m");
    cr_expect_str_eq(quota->spec->scopes[0], "BestEffort");
    cr_expect_null(make_quota(&arena, "q", &(flags_t){.hard = "pods"}, &why));
    cr_expect_str_eq(why.text, "Invalid argument syntax pods, expected <resource>=<value>");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make_limits, budget)
{
    arena_t arena = {0};
    why_t why;
    flags_t o = {.selector = "app=web", .min_available = "50%"};
    Policy__PodDisruptionBudget *budget = make_budget(&arena, "b", &o, &why);
    cr_assert_not_null(budget, "%s", why.text);
    cr_expect_str_eq(budget->spec->selector->matchlabels[0]->value, "web");
    cr_expect_str_eq(budget->spec->minavailable->strval, "50%");
    cr_expect_null(make_budget(&arena, "b", &(flags_t){.selector = "app=web"}, &why));
    cr_expect_str_eq(why.text, "one of min-available or max-unavailable must be specified");
    o.max_unavailable = "1";
    cr_expect_null(make_budget(&arena, "b", &o, &why));
    cr_expect_str_eq(why.text, "min-available and max-unavailable cannot be both specified");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make_limits, priority_class)
{
    arena_t arena = {0};
    why_t why;
    Scheduling__PriorityClass *class =
        make_priority_class(&arena, "high", &(flags_t){.value = "1000"}, &why);
    cr_assert_not_null(class, "%s", why.text);
    cr_expect_eq(class->value, 1000);
    cr_expect_str_eq(class->preemptionpolicy, "PreemptLowerPriority");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make_limits, autoscaler)
{
    arena_t arena = {0};
    why_t why;
    flags_t o = {.max = "5", .cpu = "70%"};
    AutoscalingV2__HorizontalPodAutoscaler *hpa =
        make_autoscaler(&arena, &deployment_kind, "web", &o, &why);
    cr_assert_not_null(hpa, "%s", why.text);
    cr_expect_str_eq(hpa->spec->scaletargetref->kind, "Deployment");
    cr_expect_eq(hpa->spec->maxreplicas, 5);
    cr_expect_eq(hpa->spec->metrics[0]->resource->target->averageutilization, 70);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
