// In which order a backup copies volumes, and how much time each namespace gets.
#include "actors/shared/operations/backup_groups.h"
#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/volumes.h"
#include "support/build.h"
#include "support/leaks.h"

#define TEXT(...)   arena_printf(&arena, __VA_ARGS__)
#define COPIED(day) "metadata.annotations[" BACKUP_TIME_KEY "]=2026-01-0" #day "T00:00:00Z"
#define FAILED      "metadata.annotations[" BACKUP_FAILURE_KEY "]=its time is over"

enum { MINUTE_MS = 60 * 1000, HOUR_MS = 60 * MINUTE_MS, START_MS = 1000, OBJECTS_MAX = 100 };

static arena_t arena;
static const ProtobufCMessage *volumes[OBJECTS_MAX], *claims[OBJECTS_MAX], *pods[OBJECTS_MAX],
    *node;
static operation_view_t view;
static int64_t limit_ms; // for the last copy or command

static void set_up(void) {
    node = build(&arena, node_kind.type,
                 "metadata.name=m; metadata.labels[kubernetes.io/hostname]=m; "
                 "status.conditions[0].type=Ready; status.conditions[0].status=True");
    view = (operation_view_t){
        .arena = &arena,
        .store_id = "s",
        .now_wall_ms = START_MS,
        .cluster = {.volumes.at = volumes,
                    .claims.at = claims,
                    .pods.at = pods,
                    .nodes = {&node, 1}},
        .op =
            build(&arena, backup_kind.type,
                  "metadata.name=b; metadata.uid=b; spec.node=m; status.node=m; status.storeID=s; "
                  "status.startTime.seconds=1; status.phase=Copying; status.lastStep=1; "
                  "status.steps[0].name=write the file; status.steps[0].state=Succeeded")};
}

static void tear_down(void) { arena_done(&arena); }
TestSuite(backup_groups, .init = set_up, .fini = tear_down);

// The first letter of the name is the namespace. Annotations must be in sorted order.
static void add_volume(const char *name, const char *fields) {
#define TERM "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0]"
    volumes[view.cluster.volumes.len++] =
        build(&arena, persistentvolume_kind.type,
              TEXT("metadata.name=%1$s; %2$s; metadata.annotations[" ANNOTATION_FOLDER_USED
                   "]=true; "
                   "spec.persistentVolumeSource.csi.driver=" LOCAL_PATH_DRIVER "; "
                   "spec.persistentVolumeSource.csi.volumeHandle=%1$s; spec.claimRef.uid=%1$s; "
                   "spec.claimRef.namespace=%1$.1s; spec.claimRef.name=%1$s; " TERM
                   ".key=kubernetes.io/hostname; " TERM ".operator=In; " TERM ".values[0]=m",
                   name, fields));
    claims[view.cluster.claims.len++] =
        build(&arena, persistentvolumeclaim_kind.type,
              TEXT("metadata.name=%1$s; metadata.uid=%1$s; metadata.namespace=%1$.1s", name));
}

// Runs the backup up to the next copy or command, which ends with `err`. Returns its subject.
static const char *run_next(err_t err) {
    while (!operation_has_ended(view.op)) {
        const operation_decision_t next = operation_decide(&view);
        const Steps__Step *step = next.request.step;
        const bool is_copy = step && step->action == STEPS__STEP__ACTION__COPY_VOLUMES;
        cr_assert(next.status || next.number);
        if (next.status) ((operation_t *)view.op)->status = (void *)next.status;
        view.step = (step_progress_t){.number = next.number,
                                      .has_ended = true,
                                      .err = is_copy ? err : ERR_OK};
        limit_ms = next.request.limit_ms;
        if (next.number && is_copy) return step->volumes[0]->name;
        if (next.number && next.request.command) return next.request.command->pod;
    }
    return "the end";
}

Test(backup_groups, namespaces_take_turns_with_the_oldest_copy_first_and_failed_ones_last)
{
    add_volume("a-failed", FAILED);
    add_volume("a-newest", COPIED(4));
    add_volume("b-second", COPIED(2));
    add_volume("b-first", COPIED(1));
    add_volume("c-never", "");
    static const char *const order[] = {"c-never",  "b-first",  "a-newest",
                                        "b-second", "a-failed", "the end"};
    for (size_t i = 0; i < LENGTH_OF(order); i++) cr_expect_str_eq(run_next(ERR_OK), order[i]);
}

Test(backup_groups, a_copy_leaves_time_for_the_namespaces_that_wait)
{
    static const struct {
        const char *name;
        int limit_min;
    } rows[] = {{"a1", 1440 / 3}, {"b1", 960 / 3}, {"c1", 640 / 2},
                {"a2", 320},      {"a3", 60 / 3},  {"a4", 60 / 4}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) add_volume(rows[i].name, "");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cr_expect_str_eq(run_next(ERR_TIMEOUT), rows[i].name);
        cr_expect_eq(limit_ms, (int64_t)rows[i].limit_min * MINUTE_MS, "%s", rows[i].name);
        view.now_wall_ms += limit_ms;
    }
}

Test(backup_groups, the_commands_of_many_pods_share_the_time_of_their_namespace)
{
    add_volume("a", "");
    add_volume("b", "");
    for (int i = 0; i < 73; i++)
        pods[view.cluster.pods.len++] = build(
            &arena, pod_kind.type,
            TEXT("metadata.namespace=%1$s; metadata.name=p%2$d; metadata.uid=u; spec.nodeName=m; "
                 "metadata.annotations[troupe.io/after-backup]=unlock; status.phase=Running; "
                 "metadata.annotations[troupe.io/before-backup]=lock; spec.containers[0].name=c; "
                 "spec.volumes[0].volumeSource.persistentVolumeClaim.claimName=%1$s",
                 i < 72 ? "a" : "b", i));
    int64_t sum_ms = 0;
    for (const char *name; !streq(name = run_next(ERR_OK), "p72");
         sum_ms += *name == 'p' ? limit_ms : 0)
        cr_assert_str_neq(name, "the end");
    cr_expect_eq(sum_ms, 12LL * HOUR_MS);
    cr_expect_eq(limit_ms, 10LL * MINUTE_MS);
}

Test(backup_groups, a_claim_cannot_undo_the_opt_out_of_an_administrator)
{
    size_t at = 0;
    add_volume("a", "metadata.annotations[" BACKUP_OPT_OUT_KEY "]=never");
    add_volume("b", "metadata.annotations[" BACKUP_OPT_OUT_KEY "]=false");
    cr_expect_str_eq(run_next(ERR_OK), "b");
    cr_expect_str_eq(run_next(ERR_OK), "the end");
    claims[0] = build(&arena, persistentvolumeclaim_kind.type,
                      "metadata.uid=a; metadata.annotations[" BACKUP_OPT_OUT_KEY "]=false");
    cr_expect_eq((const void *)backup_groups_next_choice(&view, &at), volumes[1]);
}

Test(backup_groups, a_claim_of_another_node_does_not_part_the_claims_of_a_pod)
{
#define USES(i, name) "spec.volumes[" #i "].volumeSource.persistentVolumeClaim.claimName=" name ";"
    add_volume("a1", COPIED(3));
    add_volume("a2", COPIED(1));
    add_volume("a3", COPIED(2));
    ((Core__PersistentVolume *)volumes[0])->spec->nodeaffinity = NULL;
    pods[view.cluster.pods.len++] =
        build(&arena, pod_kind.type,
              USES(0, "a1") USES(1, "a2") USES(2, "a3") "metadata.namespace=a; spec.nodeName=m");
    const Operations__OperationStatus *status = (void *)((operation_t *)view.op)->status;
    cr_expect_eq(backup_groups_next(&view, status, (backup_scope_t){.file_wall_ms = START_MS}).len,
                 2);
}
