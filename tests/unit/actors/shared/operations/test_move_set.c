// Which claims move together, and which moves are refused.
#include "actors/shared/operations/move_set.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/text.h"
#include "support/build.h"
#include "support/leaks.h"

#define OWNED "metadata.ownerReferences[0].controller=true; "
#define USES(index, claim) \
    "spec.volumes[" #index "].volumeSource.persistentVolumeClaim.claimName=" claim "; "

static void add(arena_t *arena, object_list_t *list, const void *object) {
    if (!list->at) list->at = ARENA_ARRAY(arena, const ProtobufCMessage *, 4);
    ((const void **)list->at)[list->len++] = object;
}

// The claims a, b and c have volumes on n1. Returns the claims that move with a to n2, or the
// error.
static void expect(const char *const pods[static 2], const char *n2, const char *wanted) {
    static const char *const claims[] = {"a", "b", "c"};
    arena_t arena = {0};
    cluster_objects_t view = {0};
    for (int i = 1; i <= 2; i++)
        add(&arena, &view.nodes,
            build(&arena, node_kind.type,
                  arena_printf(
                      &arena,
                      "metadata.name=n%d; metadata.labels[" LABEL_HOSTNAME "]=n%d; "
                      "status.conditions[0].type=Ready; status.conditions[0].status=True; %s",
                      i, i, i == 2 ? n2 : "")));
    for (size_t i = 0; i < LENGTH_OF(claims); i++) {
        Core__PersistentVolumeClaim *claim =
            build(&arena, persistentvolumeclaim_kind.type,
                  arena_printf(&arena,
                               "metadata.namespace=x; metadata.name=%1$s; metadata.uid=%1$s; "
                               "spec.volumeName=pvc-%1$s; spec.resources.requests[storage]=1",
                               claims[i]));
        add(&arena, &view.claims, claim);
        add(&arena, &view.volumes,
            volume_new_local(&arena, claim,
                             build(&arena, storageclass_kind.type, "provisioner=" LOCAL_PATH),
                             (const Core__Node *)view.nodes.at[0]));
    }
    for (size_t i = 0; i < 2 && pods[i]; i++) {
        const char *fields =
            arena_printf(&arena, "metadata.namespace=x; metadata.name=p; %s", pods[i]);
        if (has_prefix(pods[i], "spec.template"))
            add(&arena, &view.deployments, build(&arena, deployment_kind.type, fields));
        else if (has_prefix(pods[i], "spec.jobTemplate"))
            add(&arena, &view.cronjobs, build(&arena, cronjob_kind.type, fields));
        else if (has_prefix(pods[i], "spec.podManagementPolicy"))
            add(&arena, &view.sets, build(&arena, statefulset_kind.type, fields));
        else if (has_prefix(pods[i], "spec.selector"))
            add(&arena, &view.budgets, build(&arena, poddisruptionbudget_kind.type, fields));
        else
            add(&arena, &view.pods, build(&arena, pod_kind.type, fields));
    }
    move_set_t plan;
    text_t got = {.arena = &arena};
    why_t why;
    err_t err =
        move_set_init(&plan, &arena, &view,
                      &(Operations__VolumeMoveSpec){.namespace_ = "x", .claim = "a", .node = "n2"},
                      &why);
    for (size_t i = 0; !err && i < plan.items.len; i++) text_add(&got, plan.items.at[i].claim);
    cr_expect(err ? strstr(why.text, wanted) != NULL && strchr(wanted, ' ') : streq(got.at, wanted),
              "wanted %s: %s", wanted, err ? why.text : got.at);
    move_set_done(&plan);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define CRON      "spec.jobTemplate.spec.template."
#define PODS(...) ((const char *const[2]){__VA_ARGS__})

Test(move_set, claims_that_share_a_pod_move_together)
{
    expect(PODS(OWNED USES(0, "a"), OWNED USES(0, "b")), "", "a");
    expect(PODS(OWNED USES(0, "c") USES(1, "b"), OWNED USES(0, "a") USES(1, "b")), "", "abc");
    expect(PODS(USES(0, "a") USES(1, "b") "status.phase=Succeeded; "), "", "a");
    expect(PODS("spec.template." USES(0, "c") "spec.template." USES(1, "a")), "", "ac");
    expect(PODS("spec.template." USES(0, "c") "spec.template." USES(1, "b")), "", "a");
    expect(PODS(CRON USES(0, "c") CRON USES(1, "a")), "", "ac");
}

#define MEMBER(name)                                                    \
    OWNED USES(0, "a") "metadata.ownerReferences[0].kind=StatefulSet; " \
                       "metadata.ownerReferences[0].name=p; metadata.name=" name
#define SET(policy) "spec.podManagementPolicy=" policy "; spec.template.spec.hostname=h"

Test(move_set, a_pod_that_would_wait_for_an_earlier_one_stops_the_move)
{
    expect(PODS(MEMBER("p-1"), SET("OrderedReady")), "", "while pod p-0 is not Ready");
    expect(PODS(MEMBER("p-0"), SET("OrderedReady")), "", "a");
    expect(PODS(MEMBER("p-1"), SET("Parallel")), "", "a");
}

#define TERM   "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]."
#define REPELS TERM "topologyKey=" LABEL_HOSTNAME "; " TERM "labelSelector.matchLabels[app]=db; "
#define DB     "metadata.labels[app]=db; "

Test(move_set, a_pod_does_not_move_beside_one_that_it_must_avoid)
{
    expect(PODS(OWNED USES(0, "a") REPELS, DB "spec.nodeName=n2; "), "", "an anti-affinity");
    expect(PODS(OWNED USES(0, "a") DB, REPELS "spec.nodeName=n2; "), "", "an anti-affinity");
    expect(PODS(OWNED USES(0, "a") REPELS, DB "spec.nodeName=n1; "), "", "a");
    expect(PODS(OWNED USES(0, "a") REPELS, "spec.nodeName=n2; "), "", "a");
}

#define WANTED "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]."
#define NEEDS_DB \
    WANTED "topologyKey=" LABEL_HOSTNAME "; " WANTED "labelSelector.matchLabels[app]=db; "

Test(move_set, a_pod_does_not_move_away_from_one_that_it_needs)
{
    expect(PODS(OWNED USES(0, "a") NEEDS_DB, DB "spec.nodeName=n1; "), "", "its pod affinity");
    expect(PODS(OWNED USES(0, "a") NEEDS_DB, DB "spec.nodeName=n2; "), "", "a");
    expect(PODS(OWNED USES(0, "a") NEEDS_DB, OWNED USES(0, "a") DB "spec.nodeName=n1; "), "", "a");
    expect(PODS(OWNED USES(0, "a") NEEDS_DB DB), "", "a");
}

#define READY  "status.conditions[0].type=Ready; status.conditions[0].status=True; "
#define BUDGET "spec.selector.matchLabels[app]=db; status.disruptionsAllowed="

Test(move_set, a_disruption_budget_stops_the_move)
{
    expect(PODS(OWNED USES(0, "a") DB READY, BUDGET "0"), "", "PodDisruptionBudget p does");
    expect(PODS(OWNED USES(0, "a") DB READY, BUDGET "1"), "", "a");
    expect(PODS(OWNED USES(0, "a") DB, BUDGET "0"), "", "a");
    expect(PODS(OWNED USES(0, "a") READY, BUDGET "0"), "", "a");
}

#define CPU     "spec.containers[0].resources.requests[cpu]=2; "
#define ROOM(n) "status.allocatable[cpu]=" #n

Test(move_set, a_node_without_room_for_the_pod_stops_the_move)
{
    expect(PODS(OWNED USES(0, "a") CPU, CPU "spec.nodeName=n2; "), ROOM(3), "too little free cpu");
    expect(PODS(OWNED USES(0, "a") CPU, CPU "spec.nodeName=n2; "), ROOM(4), "a");
    expect(PODS(OWNED USES(0, "a") CPU, CPU "spec.nodeName=n1; "), ROOM(3), "a");
    expect(PODS(OWNED USES(0, "a") CPU "spec.priority=1; ", CPU "spec.nodeName=n2; "), ROOM(3),
           "a");
}

Test(move_set, a_running_job_stops_the_move)
{
    expect(PODS(OWNED USES(0, "a") "metadata.ownerReferences[0].kind=Job; spec.nodeName=n1; "), "",
           "a Job");
}

Test(move_set, a_pod_that_could_not_follow_stops_the_move)
{
    expect(PODS(USES(0, "a")), "", "no controller");
    expect(PODS(OWNED USES(0, "a") "spec.nodeSelector[" LABEL_HOSTNAME "]=n1; "), "",
           "its nodeSelector");
    expect(PODS(OWNED USES(0, "a")), "spec.taints[0].key=k; spec.taints[0].effect=NoSchedule",
           "a taint");
    expect(PODS(OWNED USES(0, "a")), "spec.taints[0].key=k; spec.taints[0].effect=PreferNoSchedule",
           "a");
    expect(PODS(NULL), "status.conditions[0].status=Unknown", "is Ready");
}

Test(move_set, a_node_gets_no_volume_by_taking_the_host_name_of_another)
{
    arena_t arena = {0};
    object_list_t nodes = {0};
    add(&arena, &nodes,
        build(&arena, node_kind.type, "metadata.name=a; metadata.labels[" LABEL_HOSTNAME "]=b"));
    add(&arena, &nodes,
        build(&arena, node_kind.type, "metadata.name=b; metadata.labels[" LABEL_HOSTNAME "]=b"));
    const Core__Node *owner = (const Core__Node *)nodes.at[1];
    const Core__PersistentVolume *volume =
        volume_new_local(&arena,
                         build(&arena, persistentvolumeclaim_kind.type,
                               "metadata.uid=u; spec.resources.requests[storage]=1"),
                         build(&arena, storageclass_kind.type, "provisioner=" LOCAL_PATH), owner);
    cr_expect_eq(local_volume_node(volume, nodes.at, nodes.len), owner);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(move_set, a_pod_reaches_a_host_path_directly_or_through_its_claim)
{
    static const char *const rows[][2] = {
        {"volumeSource.hostPath.path=/direct", "/direct"},
        {"volumeSource.persistentVolumeClaim.claimName=on-host", "/shared"},
        {"volumeSource.persistentVolumeClaim.claimName=on-nfs", "none"},
        {"volumeSource.persistentVolumeClaim.claimName=missing", "none"},
    };
    static const char *const volumes[][2] = {{"on-host", "hostPath.path=/shared"},
                                             {"on-nfs", "nfs.path=/export"}};
    arena_t arena = {0};
    cluster_objects_t view = {0};
    for (size_t i = 0; i < LENGTH_OF(volumes); i++) {
        add(&arena, &view.claims,
            build(&arena, persistentvolumeclaim_kind.type,
                  arena_printf(&arena, "metadata.name=%1$s; spec.volumeName=%1$s", volumes[i][0])));
        add(&arena, &view.volumes,
            build(&arena, persistentvolume_kind.type,
                  arena_printf(&arena, "metadata.name=%s; spec.persistentVolumeSource.%s",
                               volumes[i][0], volumes[i][1])));
    }
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *path =
            move_set_host_path(&view, build(&arena, pod_kind.type, "metadata.name=p"),
                               build(&arena, &core__volume__descriptor, rows[i][0]));
        cr_expect_str_eq(path ? path : "none", rows[i][1], "%s", rows[i][0]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(move_set, a_volume_whose_copies_stay_apart_does_not_move)
{
    static const char *const refusals[] = {NULL, "its copies differ", "failed in a sync"};
    for (size_t i = 0; i < LENGTH_OF(refusals); i++) {
        arena_t arena = {0};
        cluster_objects_t view = {0};
        for (int n = 1; n <= 2; n++)
            add(&arena, &view.nodes,
                build(&arena, node_kind.type,
                      arena_printf(&arena,
                                   "metadata.name=n%d; metadata.labels[" LABEL_HOSTNAME "]=n%d; "
                                   "metadata.labels[" LABEL_DRBD "]=true; "
                                   "status.conditions[0].type=Ready; "
                                   "status.conditions[0].status=True",
                                   n, n)));
        Core__PersistentVolumeClaim *claim =
            build(&arena, persistentvolumeclaim_kind.type,
                  "metadata.namespace=x; metadata.name=a; metadata.uid=a; spec.volumeName=pvc-a; "
                  "spec.resources.requests[storage]=1");
        Core__PersistentVolume *volume =
            volume_new_local(&arena, claim,
                             build(&arena, storageclass_kind.type, "provisioner=" REPLICATED),
                             (const Core__Node *)view.nodes.at[0]);
        verdict_t verdict = verdict_new("n1", COPY_SERVING, 1);
        verdict_set_second(&verdict, "n2");
        verdict.different_bytes = i == 1;
        verdict.is_alone = i == 2;
        object_set_annotation(&arena, &volume->base, ANNOTATION_VERDICT,
                              verdict_print(&arena, &verdict));
        add(&arena, &view.claims, claim);
        add(&arena, &view.volumes, volume);
        const Operations__VolumeMoveSpec spec = {.namespace_ = "x", .claim = "a", .node = "n2"};
        move_set_t set;
        why_t why = {0};
        const err_t err = move_set_init(&set, &arena, &view, &spec, &why);
        cr_expect(refusals[i] ? err && strstr(why.text, refusals[i]) : !err, "%s", why.text);
        move_set_done(&set);
        arena_done(&arena);
    }
}
