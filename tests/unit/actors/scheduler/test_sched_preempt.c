// Preemption: nodes, pods and budgets go in, the plan comes out as text.
#include "actors/scheduler/sched_core.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

typedef struct {
    arena_t arena;
    sched_t *s;
    int64_t now_ms;
} sched_preempt_world_t;

static void node(sched_preempt_world_t *w, const char *name) {
    sched_node_set(w->s, build(&w->arena, &core__node__descriptor,
                               arena_printf(&w->arena,
                                            "metadata.name=%s; metadata.labels[host]=%s; "
                                            "status.allocatable[cpu]=4; "
                                            "status.allocatable[pods]=10",
                                            name, name)));
}

static Core__Pod *pod(sched_preempt_world_t *w, const char *name, int priority, int cpu,
                      const char *more) {
    Core__Pod *p = build(&w->arena, &core__pod__descriptor,
                         arena_printf(&w->arena,
                                      "metadata.namespace=d; metadata.name=%s; metadata.uid=u-%s; "
                                      "metadata.labels[app]=%s; spec.priority=%d; "
                                      "spec.containers[0].resources.requests[cpu]=%d; %s",
                                      name, name, name, priority, cpu, more));
    sched_pod_set(w->s, p, w->now_ms);
    return p;
}

#define ON(node) "spec.nodeName=" node ";"

static void expect(sched_preempt_world_t *w, const char *expected) {
    sched_plan_t plan;
    text_t text = {.arena = &w->arena};
    sched_plan(w->s, w->now_ms, 100, &w->arena, &plan);
    sched_plan_print(&plan, &text);
    sched_check(w->s);
    cr_assert_str_eq(text_str(&text), expected, "%s", text_str(&text));
}

static void end_world(sched_preempt_world_t *w) {
    sched_destroy(&w->s);
    arena_done(&w->arena);
    ASSERT_NO_LEAKS();
}

Test(sched_preempt, a_pod_takes_the_place_of_a_less_important_one)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "small", 5, 1, ON("n"));
    pod(&w, "large", 1, 3, ON("n"));
    pod(&w, "new", 9, 2, "");
    expect(&w, "d/new takes n from d/large\n");
    expect(&w, "nothing to do\n"); // until the victim is gone
    pod(&w, "later", 0, 2, "");
    sched_pod_remove(w.s, "d", "large");
    expect(&w, "bind d/new to n\n"
               "Unschedulable d/later: 0/1 nodes are available: 1 Insufficient cpu. preemption: "
               "0/1 nodes are available: 1 No preemption victims found for incoming pod.\n");
    end_world(&w);
}

Test(sched_preempt, equal_priorities_and_polite_pods_wait)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "old", 1, 4, ON("n"));
    pod(&w, "equal", 1, 1, "");
    expect(&w, "Unschedulable d/equal: 0/1 nodes are available: 1 Insufficient cpu. preemption: "
               "0/1 nodes are available: 1 No preemption victims found for incoming pod.\n");
    pod(&w, "polite", 9, 1, "spec.preemptionPolicy=Never");
    expect(&w, "Unschedulable d/polite: 0/1 nodes are available: 1 Insufficient cpu. preemption: "
               "not eligible due to preemptionPolicy=Never.\n");
    end_world(&w);
}

Test(sched_preempt, the_node_whose_victims_matter_least_is_taken)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "a");
    node(&w, "b");
    node(&w, "c");
    pod(&w, "on-a", 5, 4, ON("a"));
    pod(&w, "on-b", 1, 4, ON("b"));
    pod(&w, "on-c1", 1, 2, ON("c"));
    pod(&w, "on-c2", 1, 2, ON("c"));
    pod(&w, "new", 9, 4, "");
    expect(&w, "d/new takes b from d/on-b\n");
    end_world(&w);
}

// Not every node of a large cluster is looked at for each pod.
Test(sched_preempt, many_pods_take_a_place_each)
{
    enum { NODES = 150 };
    sched_preempt_world_t w = {.s = sched_new("")};
    for (int i = 0; i < NODES; i++) {
        node(&w, arena_printf(&w.arena, "n%d", i));
        pod(&w, arena_printf(&w.arena, "old%d", i), 1, 4,
            arena_printf(&w.arena, "spec.nodeName=n%d", i));
    }
    for (int i = 0; i < NODES; i++) pod(&w, arena_printf(&w.arena, "new%d", i), 9, 4, "");
    size_t displaced = 0, bound = 0;
    for (int round = 0; round < NODES; round++) {
        sched_plan_t plan;
        sched_plan(w.s, w.now_ms, 100, &w.arena, &plan);
        for (size_t i = 0; i < plan.actions_len; i++) {
            const sched_action_t *a = &plan.actions[i];
            bound += a->kind == SCHED_BIND;
            if (a->kind != SCHED_PREEMPT) continue;
            cr_assert_eq(a->victims_len, 1);
            sched_pod_remove(w.s, "d", a->victims[0].name);
            displaced++;
        }
        sched_check(w.s);
    }
    cr_assert_eq(displaced, NODES);
    cr_assert_eq(bound, NODES);
    end_world(&w);
}

static void budget(sched_preempt_world_t *w, const char *app, int allowed) {
    sched_budget_set(w->s, build(&w->arena, &policy__pod_disruption_budget__descriptor,
                                 arena_printf(&w->arena,
                                              "metadata.namespace=d; metadata.name=%s; "
                                              "spec.selector.matchLabels[app]=%s; "
                                              "status.disruptionsAllowed=%d",
                                              app, app, allowed)));
}

Test(sched_preempt, budgets_weigh_more_than_priorities)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "a");
    node(&w, "b");
    pod(&w, "kept", 1, 4, ON("a"));
    pod(&w, "free", 5, 4, ON("b"));
    budget(&w, "kept", 0);
    pod(&w, "new", 9, 4, "");
    expect(&w, "d/new takes b from d/free\n");
    sched_budget_remove(w.s, "d", "kept");
    pod(&w, "next", 9, 4, "");
    expect(&w, "d/next takes a from d/kept\n");
    end_world(&w);
}

Test(sched_preempt, pods_that_leave_anyway_are_waited_for)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "leaving", 1, 2, ON("n") "metadata.deletionTimestamp=5");
    pod(&w, "staying", 1, 2, ON("n"));
    pod(&w, "new", 9, 2, "");
    expect(&w, "d/new takes n from pods that are leaving\n");
    sched_pod_remove(w.s, "d", "leaving");
    expect(&w, "bind d/new to n\n");
    end_world(&w);
}

Test(sched_preempt, a_nominated_pod_goes_where_room_comes_first)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "a");
    pod(&w, "victim", 1, 4, ON("a"));
    pod(&w, "new", 9, 4, "");
    expect(&w, "d/new takes a from d/victim\n");
    node(&w, "b");
    expect(&w, "bind d/new to b\n");
    end_world(&w);
}

Test(sched_preempt, a_more_important_pod_takes_a_nominated_ones_place)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "victim", 1, 4, ON("n"));
    pod(&w, "new", 5, 4, "");
    expect(&w, "d/new takes n from d/victim\n");
    pod(&w, "victim", 1, 4, ON("n") "metadata.deletionTimestamp=5");
    pod(&w, "vital", 9, 4, "");
    expect(&w, "d/vital takes n from pods that are leaving\n");
    sched_pod_remove(w.s, "d", "victim");
    expect(&w, "bind d/vital to n\n"
               "Unschedulable d/new: 0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 "
               "nodes are available: 1 No preemption victims found for incoming pod.\n");
    end_world(&w);
}

Test(sched_preempt, host_ports_are_freed_too)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "holder", 1, 1, ON("n") "spec.containers[0].ports[0].hostPort=80");
    pod(&w, "other", 0, 1, ON("n"));
    pod(&w, "new", 9, 1, "spec.containers[0].ports[0].hostPort=80");
    expect(&w, "d/new takes n from d/holder\n");
    end_world(&w);
}

#define REQUIRED(kind) "spec.affinity." kind ".requiredDuringSchedulingIgnoredDuringExecution[0]"
#define RULE(kind, app) \
    REQUIRED(kind) ".topologyKey=host;" REQUIRED(kind) ".labelSelector.matchLabels[app]=" app ";"

Test(sched_preempt, anti_affinity_of_either_pod_makes_a_victim)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "unwanted", 1, 0, ON("n"));
    pod(&w, "hostile", 2, 0, ON("n") RULE("podAntiAffinity", "new"));
    pod(&w, "other", 0, 1, ON("n"));
    pod(&w, "new", 9, 1, RULE("podAntiAffinity", "unwanted"));
    expect(&w, "d/new takes n from d/hostile d/unwanted\n");
    sched_pod_remove(w.s, "d", "hostile");
    expect(&w, "nothing to do\n");
    sched_pod_remove(w.s, "d", "unwanted");
    expect(&w, "bind d/new to n\n");
    end_world(&w);
}

Test(sched_preempt, as_many_leave_as_the_spread_needs)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "full");
    node(&w, "n");
    pod(&w, "large", 10, 4, ON("full"));
    pod(&w, "low", 1, 0, ON("n") "metadata.labels[tier]=web");
    pod(&w, "middle", 5, 0, ON("n") "metadata.labels[tier]=web");
    pod(&w, "new", 9, 1,
        "metadata.labels[tier]=web; spec.topologySpreadConstraints[0].topologyKey=host;"
        "spec.topologySpreadConstraints[0].maxSkew=2;"
        "spec.topologySpreadConstraints[0].labelSelector.matchLabels[tier]=web");
    expect(&w, "d/new takes n from d/low\n");
    sched_pod_remove(w.s, "d", "low");
    expect(&w, "bind d/new to n\n");
    end_world(&w);
}

Test(sched_preempt, the_pod_that_affinity_seeks_is_no_victim)
{
    sched_preempt_world_t w = {.s = sched_new("")};
    node(&w, "n");
    pod(&w, "friend", 1, 4, ON("n"));
    pod(&w, "new", 9, 1, RULE("podAffinity", "friend"));
    expect(&w, "Unschedulable d/new: 0/1 nodes are available: 1 Insufficient cpu. preemption: "
               "0/1 nodes are available: 1 No preemption victims found for incoming pod.\n");
    end_world(&w);
}
