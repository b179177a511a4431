// daemonset_plan: a set, nodes and pods go in, the plan comes out as text.
#include "actors/controllers/workloads/daemonset_plan.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { NOW_S = 1000, LIST_MAX = 10 };

typedef struct {
    arena_t arena;
    const Core__Node *nodes[LIST_MAX];
    const Core__Pod *pods[LIST_MAX];
    daemonset_view_t view;
} daemonset_plan_world_t;

static daemonset_plan_world_t *new_world(const char *more) {
    daemonset_plan_world_t *w = NEW(daemonset_plan_world_t);
    Apps__DaemonSet *set = build(
        &w->arena, &apps__daemon_set__descriptor,
        "metadata.name=log; metadata.namespace=default; metadata.uid=u-log; metadata.generation=1;"
        "spec.selector.matchLabels[app]=log; spec.template.metadata.labels[app]=log;"
        "spec.template.spec.containers[0].name=c;"
        "spec.updateStrategy.type=RollingUpdate;"
        "spec.updateStrategy.rollingUpdate.maxUnavailable=1");
    build_into(&w->arena, set, more);
    w->view = (daemonset_view_t){
        .set = set,
        .nodes = w->nodes,
        .pods = w->pods,
        .update = build(&w->arena, &apps__controller_revision__descriptor,
                        "metadata.name=log-new; metadata.labels[controller-revision-hash]=new"),
        .create_max = DAEMONSET_BURST_MAX,
        .now_wall_ms = NOW_S * 1000,
        .seed = 7};
    return w;
}

static void end_world(daemonset_plan_world_t *w) {
    arena_done(&w->arena);
    free(w);
}

static void node(daemonset_plan_world_t *w, const char *name, const char *more) {
    Core__Node *n = build(&w->arena, &core__node__descriptor,
                          arena_printf(&w->arena, "metadata.name=%s;%s", name, more));
    w->nodes[w->view.nodes_len++] = n;
}

#define READY                                                                                  \
    "status.phase=Running; status.conditions[0].type=Ready; status.conditions[0].status=True;" \
    "status.conditions[0].lastTransitionTime=900;"
#define STARTING           "status.phase=Pending;"
#define FAILED             "status.phase=Failed;"
#define LEAVING            "metadata.deletionTimestamp=900;"
#define OLD                "metadata.labels[controller-revision-hash]=old;"
#define YOUNG              "metadata.creationTimestamp=950;"
#define TAINT(key, effect) "spec.taints[0].key=" key "; spec.taints[0].effect=" effect ";"

static void pod(daemonset_plan_world_t *w, const char *name, const char *on, const char *more) {
    Core__Pod *p = build(&w->arena, &core__pod__descriptor,
                         "metadata.namespace=default; metadata.labels[app]=log;"
                         "metadata.labels[controller-revision-hash]=new;"
                         "metadata.creationTimestamp=800;"
                         "metadata.ownerReferences[0].uid=u-log;"
                         "metadata.ownerReferences[0].controller=true");
    build_into(&w->arena, p,
               arena_printf(&w->arena, "metadata.name=%s; metadata.uid=u-%s; spec.nodeName=%s; %s",
                            name, name, on, more));
    w->pods[w->view.pods_len++] = p;
}

static const char *planned(daemonset_plan_world_t *w, bool status) {
    daemonset_plan_t out;
    daemonset_plan(&w->view, &w->arena, &out);
    if (!status) out.status = NULL;
    text_t text = {.arena = &w->arena};
    daemonset_plan_print(&out, &text);
    return text_str(&text);
}

typedef struct {
    const char *about, *set;
    struct {
        const char *name, *more;
    } nodes[4];
    struct {
        const char *name, *on, *state;
    } pods[5];
    const char *plan;
} daemonset_plan_row_t;

static void check(const daemonset_plan_row_t *rows, size_t len) {
    for (size_t i = 0; i < len; i++) {
        daemonset_plan_world_t *w = new_world(rows[i].set);
        for (size_t j = 0; rows[i].nodes[j].name; j++)
            node(w, rows[i].nodes[j].name, rows[i].nodes[j].more);
        for (size_t j = 0; rows[i].pods[j].name; j++)
            pod(w, rows[i].pods[j].name, rows[i].pods[j].on, rows[i].pods[j].state);
        const char *got = planned(w, false);
        cr_expect_str_eq(got, rows[i].plan, "%s: %s", rows[i].about, got);
        end_world(w);
    }
}

Test(daemonset_plan, each_node_that_fits_has_one_pod)
{
    static const daemonset_plan_row_t rows[] = {
        {"one a node", "", {{"a", ""}, {"b", ""}}, {{"p", "a", READY}}, "create one on b\n"},
        {"not where labels differ",
         "spec.template.spec.nodeSelector[disk]=ssd",
         {{"a", "metadata.labels[disk]=ssd"}, {"b", ""}},
         {{0}},
         "create one on a\n"},
        {"it goes with the label",
         "spec.template.spec.nodeSelector[disk]=ssd",
         {{"a", ""}},
         {{"p", "a", READY}},
         "delete p\n"},
        {"a taint keeps new pods away",
         "",
         {{"a", TAINT("x", "NoSchedule")}},
         {{0}},
         "nothing to do\n"},
        {"and lets old ones stay",
         "",
         {{"a", TAINT("x", "NoSchedule")}},
         {{"p", "a", READY}},
         "nothing to do\n"},
        {"or expels them", "", {{"a", TAINT("x", "NoExecute")}}, {{"p", "a", READY}}, "delete p\n"},
        {"a node in trouble keeps them",
         "",
         {{"a", TAINT("node.kubernetes.io/unreachable", "NoExecute")},
          {"b", TAINT("node.kubernetes.io/unschedulable", "NoSchedule")}},
         {{"p", "a", READY}},
         "create one on b\n"},
        {"the oldest stays",
         "",
         {{"a", ""}},
         {{"p", "a", READY YOUNG}, {"q", "a", READY}},
         "delete p\n"},
        {"a failed one is replaced", "", {{"a", ""}}, {{"p", "a", FAILED}}, "replace p\n"},
        {"one that leaves is waited for",
         "",
         {{"a", ""}},
         {{"p", "a", READY LEAVING}},
         "nothing to do\n"},
    };
    check(rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

#define ROLLING(field, value) "spec.updateStrategy.rollingUpdate." field "=" #value ";"
#define SURGE                 ROLLING("maxUnavailable", 0) ROLLING("maxSurge", 1)
#define THREE                 {{"a", ""}, {"b", ""}, {"c", ""}}

Test(daemonset_plan, an_update_keeps_its_limits)
{
    static const daemonset_plan_row_t rows[] = {
        {"one at a time",
         "",
         THREE,
         {{"p", "a", READY OLD}, {"q", "b", READY OLD}, {"r", "c", READY OLD}},
         "delete p\n"},
        {"the new one is waited for",
         "",
         THREE,
         {{"p", "a", STARTING}, {"q", "b", READY OLD}, {"r", "c", READY OLD}},
         "nothing to do\n"},
        {"two at a time",
         ROLLING("maxUnavailable", 2),
         THREE,
         {{"p", "a", STARTING}, {"q", "b", READY OLD}, {"r", "c", READY OLD}},
         "delete q\n"},
        {"one that does not serve goes at once",
         "",
         THREE,
         {{"p", "a", STARTING}, {"q", "b", STARTING OLD}, {"r", "c", READY OLD}},
         "delete q\n"},
        {"only by hand",
         "spec.updateStrategy.type=OnDelete",
         THREE,
         {{"p", "a", READY OLD}, {"q", "b", READY OLD}, {"r", "c", READY OLD}},
         "nothing to do\n"},
        {"a second pod comes first",
         SURGE,
         THREE,
         {{"p", "a", READY OLD}, {"q", "b", READY OLD}, {"r", "c", READY OLD}},
         "create one on a\n"},
        {"and is waited for",
         SURGE,
         THREE,
         {{"p", "a", READY OLD},
          {"n", "a", STARTING},
          {"q", "b", READY OLD},
          {"r", "c", READY OLD}},
         "nothing to do\n"},
        {"then the old one goes",
         SURGE,
         THREE,
         {{"p", "a", READY OLD}, {"n", "a", READY}, {"q", "b", READY OLD}, {"r", "c", READY OLD}},
         "delete p\n"},
    };
    check(rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(daemonset_plan, a_pod_is_made_for_its_node_and_stays_in_trouble)
{
    daemonset_plan_world_t *w =
        new_world("metadata.annotations[deprecated.daemonset.template.generation]=3;"
                  "spec.template.spec.hostNetwork=true");
    node(w, "a", "");
    daemonset_plan_t out;
    daemonset_plan(&w->view, &w->arena, &out);
    cr_assert_eq(out.actions_len, 1);
    const Core__Pod *made = out.actions[0].made;
    const Core__NodeSelector *wanted =
        made->spec->affinity->nodeaffinity->requiredduringschedulingignoredduringexecution;
    cr_assert_str_eq(wanted->nodeselectorterms[0]->matchfields[0]->values[0], "a");
    cr_assert_eq(made->spec->n_tolerations, 7);
    cr_assert_str_eq(object_label(&made->base, "controller-revision-hash"), "new");
    cr_assert_str_eq(object_label(&made->base, "pod-template-generation"), "3");
    // It is counted there before it is bound.
    w->pods[w->view.pods_len++] = made;
    w->view.own_len = 1;
    const char *got = planned(w, true);
    cr_assert_str_eq(got, "status 1 of 1 nodes, 0 elsewhere, 0 ready, 0 available, 1 updated\n",
                     "%s", got);
    // Its node is gone before it was bound.
    w->view.nodes_len = 0;
    got = planned(w, false);
    cr_assert(has_prefix(got, "delete log-"), "%s", got);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(daemonset_plan, failed_pods_are_replaced_after_a_back_off)
{
    static const daemonset_rest_t rest = {"a", NOW_S * 1000 + 400};
    daemonset_plan_world_t *w = new_world("");
    node(w, "a", "");
    pod(w, "p", "a", FAILED);
    w->view.rests = &rest;
    w->view.rests_len = 1;
    const char *got = planned(w, false);
    cr_assert_str_eq(got, "again in 400 ms\n", "%s", got);
    end_world(w);
    ASSERT_NO_LEAKS();
}
