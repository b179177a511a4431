// statefulset_plan: a set and its pods go in, the plan comes out as text.
#include "actors/controllers/workloads/statefulset_plan.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { NOW_S = 1000, PODS_MAX = 10 };

typedef struct {
    arena_t arena;
    const Core__Pod *pods[PODS_MAX];
    statefulset_view_t view;
} statefulset_plan_world_t;

static statefulset_plan_world_t *new_world(const char *more) {
    statefulset_plan_world_t *w = NEW(statefulset_plan_world_t);
    Apps__StatefulSet *set = build(
        &w->arena, &apps__stateful_set__descriptor,
        "metadata.name=web; metadata.namespace=default; metadata.uid=u-web; metadata.generation=1;"
        "spec.selector.matchLabels[app]=web; spec.template.metadata.labels[app]=web;"
        "spec.template.spec.containers[0].name=c; spec.serviceName=db;"
        "spec.updateStrategy.type=RollingUpdate; spec.updateStrategy.rollingUpdate.partition=0");
    build_into(&w->arena, set, more);
    const Apps__ControllerRevision *revision =
        build(&w->arena, &apps__controller_revision__descriptor,
              "metadata.name=web-new; revision=2");
    w->view = (statefulset_view_t){.set = set,
                                   .pods = w->pods,
                                   .current = revision,
                                   .update = revision,
                                   .now_wall_ms = NOW_S * 1000};
    return w;
}

// The set is on its way from the revision web-old, whose container is "before".
static void have_old_revision(statefulset_plan_world_t *w) {
    static const char data[] = "{\"spec\":{\"template\":{\"$patch\":\"replace\",\"metadata\":{"
                               "\"labels\":{\"app\":\"web\"}},"
                               "\"spec\":{\"containers\":[{\"name\":\"before\"}]}}}}";
    Apps__ControllerRevision *old = build(&w->arena, &apps__controller_revision__descriptor,
                                          "metadata.name=web-old; revision=1");
    old->data = MSG_NEW(&w->arena, Runtime__RawExtension, runtime__raw_extension__descriptor);
    old->data->has_raw = true;
    old->data->raw = (ProtobufCBinaryData){sizeof data - 1, (uint8_t *)data};
    w->view.current = old;
}

static void end_world(statefulset_plan_world_t *w) {
    arena_done(&w->arena);
    free(w);
}

#define READY                                                                                  \
    "status.phase=Running; status.conditions[0].type=Ready; status.conditions[0].status=True;" \
    "status.conditions[0].lastTransitionTime=900;"
#define STARTING "status.phase=Pending;"
#define FAILED   "status.phase=Failed;"
#define LEAVING  "metadata.deletionTimestamp=900;"
#define OLD      "metadata.labels[controller-revision-hash]=web-old;"

static void pod(statefulset_plan_world_t *w, const char *name, const char *more) {
    Core__Pod *p = build(&w->arena, &core__pod__descriptor,
                         "metadata.namespace=default; metadata.labels[app]=web;"
                         "metadata.labels[controller-revision-hash]=web-new;"
                         "metadata.ownerReferences[0].uid=u-web;"
                         "metadata.ownerReferences[0].controller=true");
    build_into(&w->arena, p,
               arena_printf(&w->arena,
                            "metadata.name=%s; metadata.uid=u-%s;"
                            "metadata.labels[statefulset.kubernetes.io/pod-name]=%s; %s",
                            name, name, name, more));
    w->pods[w->view.pods_len++] = p;
}

// The actions; the status is left out but where `status`.
static const char *planned(statefulset_plan_world_t *w, bool status) {
    statefulset_plan_t out;
    statefulset_plan(&w->view, &w->arena, &out);
    if (!status) out.status = NULL;
    text_t text = {.arena = &w->arena};
    statefulset_plan_print(&out, &text);
    return text_str(&text);
}

// A table of sets: what is wanted, the pods ("name state; …"), the plan.
typedef struct {
    const char *about, *set;
    struct {
        const char *name, *state;
    } pods[5];
    const char *plan;
} statefulset_plan_row_t;

static void check(const statefulset_plan_row_t *rows, size_t len, bool rolling) {
    for (size_t i = 0; i < len; i++) {
        statefulset_plan_world_t *w = new_world(rows[i].set);
        if (rolling) have_old_revision(w);
        for (size_t j = 0; rows[i].pods[j].name; j++)
            pod(w, rows[i].pods[j].name, rows[i].pods[j].state);
        const char *got = planned(w, false);
        cr_expect_str_eq(got, rows[i].plan, "%s: %s", rows[i].about, got);
        end_world(w);
    }
}

#define PARALLEL "spec.podManagementPolicy=Parallel;"

Test(statefulset_plan, pods_come_and_go_in_order)
{
    static const statefulset_plan_row_t rows[] = {
        {"the first comes first", "spec.replicas=3", {{0}}, "create web-0 of web-new\n"},
        {"the next one waits for it", "spec.replicas=3", {{"web-0", STARTING}}, "nothing to do\n"},
        {"then it comes", "spec.replicas=3", {{"web-0", READY}}, "create web-1 of web-new\n"},
        {"a gap is filled",
         "spec.replicas=3",
         {{"web-0", READY}, {"web-2", READY}},
         "create web-1 of web-new\n"},
        {"a failed pod goes",
         "spec.replicas=2",
         {{"web-0", FAILED}, {"web-1", READY}},
         "delete web-0\n"},
        {"its name is free when it is gone",
         "spec.replicas=1",
         {{"web-0", FAILED LEAVING}},
         "nothing to do\n"},
        {"a pod that leaves is not doubled",
         "spec.replicas=1",
         {{"web-0", READY LEAVING}},
         "nothing to do\n"},
        {"the last goes first",
         "spec.replicas=1",
         {{"web-0", READY}, {"web-1", READY}, {"web-2", READY}},
         "delete web-2\n"},
        {"one by one",
         "spec.replicas=1",
         {{"web-0", READY}, {"web-1", READY}, {"web-2", READY LEAVING}},
         "nothing to do\n"},
        {"one that is not ready is waited for",
         "spec.replicas=1",
         {{"web-0", READY}, {"web-1", STARTING}, {"web-2", STARTING}},
         "nothing to do\n"},
        {"the first that is not ready may go",
         "spec.replicas=1",
         {{"web-0", READY}, {"web-1", READY}, {"web-2", STARTING}},
         "delete web-2\n"},
        {"ordinals may begin later",
         "spec.replicas=2; spec.ordinals.start=5",
         {{"web-5", READY}, {"web-0", READY}},
         "create web-6 of web-new\n"},
        {"those before the first go, too",
         "spec.replicas=1; spec.ordinals.start=5",
         {{"web-5", READY}, {"web-0", READY}},
         "delete web-0\n"},
        {"available is later than ready",
         "spec.replicas=2; spec.minReadySeconds=130",
         {{"web-0", READY}},
         "again in 30000 ms\n"},
        {"all at once",
         PARALLEL "spec.replicas=3",
         {{"web-1", STARTING}},
         "create web-0 of web-new\ncreate web-2 of web-new\n"},
        {"away at once",
         PARALLEL "spec.replicas=0",
         {{"web-0", READY}, {"web-1", STARTING}},
         "delete web-1\ndelete web-0\n"},
        {"a set that leaves does nothing",
         "spec.replicas=3;" LEAVING,
         {{"web-0", READY}},
         "nothing to do\n"},
        {"a lost name comes back",
         "spec.replicas=1",
         {{"web-0", READY "metadata.labels[statefulset.kubernetes.io/pod-name]=x"}},
         "label web-0\n"},
        {"another's name is none of the set's",
         "spec.replicas=1",
         {{"web-00", READY}, {"web-x", READY}, {"other-0", READY}},
         "release web-00\nrelease web-x\nrelease other-0\ncreate web-0 of web-new\n"},
    };
    check(rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

#define PARTITION(n) "spec.updateStrategy.rollingUpdate.partition=" #n ";"

Test(statefulset_plan, an_update_goes_from_the_last_down)
{
    static const statefulset_plan_row_t rows[] = {
        {"the last one",
         "spec.replicas=2",
         {{"web-0", READY OLD}, {"web-1", READY OLD}},
         "delete web-1\n"},
        {"comes back new", "spec.replicas=2", {{"web-0", READY OLD}}, "create web-1 of web-new\n"},
        {"is waited for",
         "spec.replicas=2",
         {{"web-0", READY OLD}, {"web-1", STARTING}},
         "nothing to do\n"},
        {"then the one before",
         "spec.replicas=2",
         {{"web-0", READY OLD}, {"web-1", READY}},
         "delete web-0\n"},
        {"not below the partition",
         "spec.replicas=2;" PARTITION(1),
         {{"web-0", READY OLD}, {"web-1", READY}},
         "nothing to do\n"},
        {"where lost pods come back old",
         "spec.replicas=2;" PARTITION(1),
         {{"web-1", READY}},
         "create web-0 of web-old\n"},
        {"a partition counts from the first ordinal",
         "spec.replicas=2; spec.ordinals.start=3;" PARTITION(1),
         {{"web-3", READY OLD}, {"web-4", READY OLD}},
         "delete web-4\n"},
        {"only by hand",
         "spec.replicas=1; spec.updateStrategy.type=OnDelete",
         {{"web-0", READY OLD}},
         "nothing to do\n"},
        {"one at a time, also in parallel",
         PARALLEL "spec.replicas=3",
         {{"web-0", READY OLD}, {"web-1", READY OLD}, {"web-2", STARTING}},
         "nothing to do\n"},
    };
    check(rows, LENGTH_OF(rows), true);
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, a_pod_bears_its_name_and_the_template_of_its_revision)
{
    statefulset_plan_world_t *w = new_world("spec.replicas=2;" PARTITION(1));
    have_old_revision(w);
    statefulset_plan_t out;
    statefulset_plan(&w->view, &w->arena, &out);
    cr_assert_eq(out.actions_len, 1);
    const Core__Pod *made = out.actions[0].made;
    cr_assert_str_eq(made->metadata->name, "web-0");
    cr_assert_str_eq(made->spec->hostname, "web-0");
    cr_assert_str_eq(made->spec->subdomain, "db");
    cr_assert_str_eq(made->spec->containers[0]->name, "before");
    cr_assert_str_eq(object_label(&made->base, "app"), "web");
    cr_assert_str_eq(object_label(&made->base, "apps.kubernetes.io/pod-index"), "0");
    cr_assert_str_eq(object_label(&made->base, "statefulset.kubernetes.io/pod-name"), "web-0");
    cr_assert_null(w->view.set->spec->template_->spec->hostname);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, the_status_counts_pods_by_revision_until_all_are_new)
{
    statefulset_plan_world_t *w = new_world("spec.replicas=2");
    have_old_revision(w);
    pod(w, "web-0", READY OLD);
    pod(w, "web-1", READY);
    const char *got = planned(w, true);
    cr_assert(strstr(got, "status 2 replicas, 2 ready, 2 available, 1 of web-old, 1 of web-new\n"),
              "%s", got);
    end_world(w);
    w = new_world("spec.replicas=1");
    have_old_revision(w);
    pod(w, "web-0", READY);
    got = planned(w, true);
    cr_assert(strstr(got, "status 1 replicas, 1 ready, 1 available, 1 of web-new, 1 of web-new\n"),
              "%s", got);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, a_huge_set_is_made_piece_by_piece)
{
    statefulset_plan_world_t *w = new_world(PARALLEL "spec.replicas=2147483647");
    statefulset_plan_t out;
    statefulset_plan(&w->view, &w->arena, &out);
    cr_assert(out.cut);
    cr_assert_eq(out.actions_len, STATEFULSET_BURST_MAX);
    end_world(w);
    ASSERT_NO_LEAKS();
}

// ---- volume claims ------------------------------------------------------------------------------
#define CLAIMS                                                      \
    "spec.volumeClaimTemplates[0].metadata.name=data;"              \
    "spec.persistentVolumeClaimRetentionPolicy.whenDeleted=Retain;" \
    "spec.persistentVolumeClaimRetentionPolicy.whenScaled=Retain;"
#define WHEN(field) "spec.persistentVolumeClaimRetentionPolicy." field "=Delete;"

// One claim is there: the argument.
static const Core__PersistentVolumeClaim *find_claim(void *arg, const char *name) {
    const Core__PersistentVolumeClaim *claim = arg;
    return streq(claim->metadata->name, name) ? claim : NULL;
}

Test(statefulset_plan, a_pod_waits_for_its_claims)
{
    static const struct {
        const char *about, *set, *claim, *pod, *plan;
    } rows[] = {
        {"it is made first", "", "metadata.name=other", NULL, "claim data-web-0\n"},
        {"then the pod", "", "metadata.name=data-web-0", NULL, "create web-0 of web-new\n"},
        {"one that is being deleted is waited for", "", "metadata.name=data-web-0;" LEAVING, NULL,
         "nothing to do\n"},
        {"so is one of an earlier pod", "",
         "metadata.name=data-web-0; metadata.ownerReferences[0].kind=Pod;"
         "metadata.ownerReferences[0].name=web-0; metadata.ownerReferences[0].uid=gone",
         NULL, "nothing to do\n"},
        {"one that was deleted by hand comes back", "", "metadata.name=other", STARTING,
         "claim data-web-0\n"},
        {"it goes with the set", WHEN("whenDeleted"), "metadata.name=data-web-0", READY,
         "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\","
         "\"name\":\"web\",\"uid\":\"u-web\",\"controller\":true,\"blockOwnerDeletion\":true}]}} "
         "data-web-0\n"},
        {"the set becomes its controller again", WHEN("whenDeleted"),
         "metadata.name=data-web-0; metadata.ownerReferences[0].uid=u-web", READY,
         "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\","
         "\"name\":\"web\",\"uid\":\"u-web\",\"controller\":true,\"blockOwnerDeletion\":true}]}} "
         "data-web-0\n"},
        {"or with the pod, which waits for that", WHEN("whenScaled") "spec.replicas=0",
         "metadata.name=data-web-0", READY,
         "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"Pod\","
         "\"name\":\"web-0\",\"uid\":\"u-web-0\",\"controller\":true,\"blockOwnerDeletion\":true}]}"
         "} "
         "data-web-0\n"},
        {"or stays", "spec.replicas=0",
         "metadata.name=data-web-0; metadata.ownerReferences[0].uid=u-web", READY,
         "{\"metadata\":{\"ownerReferences\":[]}} data-web-0\n"},
        {"a new policy also reaches the claim of a pod that is not ready", "",
         "metadata.name=data-web-0; metadata.ownerReferences[0].uid=u-web", STARTING,
         "{\"metadata\":{\"ownerReferences\":[]}} data-web-0\n"},
        {"a pod that is wanted again gives up its claim before it is replaced", WHEN("whenScaled"),
         "metadata.name=data-web-0; metadata.ownerReferences[0].uid=u-web-0;"
         "metadata.ownerReferences[0].controller=true",
         FAILED, "{\"metadata\":{\"ownerReferences\":[]}} data-web-0\n"},
        {"the set leaves the claim of another controller", WHEN("whenDeleted"),
         "metadata.name=data-web-0; metadata.ownerReferences[0].uid=x;"
         "metadata.ownerReferences[0].controller=true; metadata.ownerReferences[1].uid=u-web",
         READY,
         "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"\",\"kind\":\"\",\"name\":\"\","
         "\"uid\":\"x\",\"controller\":true}]}} data-web-0\n"},
        {"and belongs to others if they say so", WHEN("whenDeleted"),
         "metadata.name=data-web-0; metadata.ownerReferences[0].uid=x;"
         "metadata.ownerReferences[0].controller=true",
         READY, "nothing to do\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        statefulset_plan_world_t *w = new_world("spec.replicas=1;" CLAIMS);
        build_into(&w->arena, (void *)w->view.set, rows[i].set);
        w->view.claim = find_claim;
        w->view.claim_arg =
            build(&w->arena, &core__persistent_volume_claim__descriptor, rows[i].claim);
        if (rows[i].pod) pod(w, "web-0", rows[i].pod);
        const char *got = planned(w, false);
        cr_expect_str_eq(got, rows[i].plan, "%s: %s", rows[i].about, got);
        end_world(w);
    }
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, a_claim_gets_the_finalizers_of_its_template)
{
    statefulset_plan_world_t *w =
        new_world("spec.replicas=1;" CLAIMS
                  "spec.volumeClaimTemplates[0].metadata.finalizers[0]=a.test/keep");
    statefulset_plan_t out;
    statefulset_plan(&w->view, &w->arena, &out);
    cr_expect_eq(out.actions[0].claim->metadata->n_finalizers, 1);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, a_claim_takes_the_place_of_a_volume_of_its_name)
{
    statefulset_plan_world_t *w =
        new_world("spec.replicas=1;" CLAIMS "spec.template.spec.volumes[0].name=data;"
                  "spec.template.spec.volumes[1].name=tmp");
    w->view.claim = find_claim;
    w->view.claim_arg =
        build(&w->arena, &core__persistent_volume_claim__descriptor, "metadata.name=data-web-0");
    statefulset_plan_t out;
    statefulset_plan(&w->view, &w->arena, &out);
    const Core__PodSpec *spec = out.actions[0].made->spec;
    cr_assert_eq(spec->n_volumes, 2);
    cr_assert_str_eq(spec->volumes[0]->volumesource->persistentvolumeclaim->claimname,
                     "data-web-0");
    cr_assert_str_eq(spec->volumes[1]->name, "tmp");
    end_world(w);
    ASSERT_NO_LEAKS();
}

// Every claim exists, and has no owner.
static const Core__PersistentVolumeClaim *find_any_claim(void *arg, const char *name) {
    return arg;
}

Test(statefulset_plan, writes_of_claims_are_made_in_parts)
{
    statefulset_plan_world_t *w = new_world(PARALLEL "spec.replicas=500;" WHEN("whenDeleted"));
    text_t more = {.arena = &w->arena};
    for (int i = 0; i < 2 * STATEFULSET_BURST_MAX; i++)
        text_addf(&more, "spec.volumeClaimTemplates[%d].metadata.name=v%d;", i, i);
    build_into(&w->arena, (void *)w->view.set, text_str(&more));
    statefulset_plan_t out;
    statefulset_plan(&w->view, &w->arena, &out);
    cr_expect(out.cut);
    cr_expect_eq(out.actions_len, STATEFULSET_BURST_MAX);
    pod(w, "web-0", READY);
    w->view.claim = find_any_claim;
    w->view.claim_arg =
        build(&w->arena, &core__persistent_volume_claim__descriptor, "metadata.name=v");
    statefulset_plan(&w->view, &w->arena, &out);
    cr_expect(out.cut);
    cr_expect_eq(out.actions_len, STATEFULSET_BURST_MAX);
    cr_expect_eq(out.actions[0].kind, STATEFULSET_OWN);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, no_pod_is_made_beyond_the_highest_ordinal)
{
    statefulset_plan_world_t *w =
        new_world(PARALLEL "spec.replicas=3; spec.ordinals.start=2147483647");
    cr_expect_str_eq(planned(w, false), "create web-2147483647 of web-new\n");
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(statefulset_plan, replicas_times_claims_times_labels_are_made_in_parts)
{
    statefulset_plan_world_t *w = new_world(PARALLEL "spec.replicas=500");
    text_t more = {.arena = &w->arena};
    for (int i = 0; i < 100; i++)
        text_addf(
            &more,
            "spec.volumeClaimTemplates[%d].metadata.name=v%d; spec.selector.matchLabels[k%03d]=v;",
            i, i, i);
    build_into(&w->arena, (void *)w->view.set, text_str(&more));
    arena_t arena = {0};
    statefulset_plan_t out;
    statefulset_plan(&w->view, &arena, &out);
    cr_expect(out.cut);
    cr_expect_lt(arena.used, 10u << 20);
    cr_assert_gt(out.actions_len, 100);
    cr_expect_str_eq(out.actions[100].claim->metadata->name, "v0-web-1");
    cr_expect_eq(out.actions[100].claim->metadata->n_labels, 101);
    arena_done(&arena);
    end_world(w);
    ASSERT_NO_LEAKS();
}
