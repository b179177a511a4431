// What an operation does after a restore, as a copy, beside others, and when a node is away.
#include "actors/controllers/operations/operation_plan.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(operation_plan, .fini = done);

#define BACKUP \
    "metadata.name=b; metadata.uid=b; metadata.creationTimestamp.seconds=1; spec.node=m1; "
#define STEP(index, name, state)                                                       \
    "status.steps[" #index "].name=" name "; status.steps[" #index "].number=1" #index \
    "; status.steps[" #index "].state=" state "; "
#define WRITING                                                                          \
    "status.node=m1; status.storeID=s; status.lastStep=10; status.phase=Writing; " STEP( \
        0, "write the file", "Running") "status.steps[0].node=m1; "
#define WRITTEN                                                    \
    "status.node=m1; status.storeID=s; status.lastStep=20; " STEP( \
        0, "write the file", "Succeeded") "status.steps[0].result.hook=true; "

static const void *backup(const char *fields) { return build(&arena, backup_kind.type, fields); }

static operation_view_t view_of(const char *fields) {
    return (operation_view_t){
        .arena = &arena, .op = backup(fields), .store_id = "s", .now_wall_ms = 2000};
}

static object_list_t list_of(const void *object) {
    return (object_list_t){.at = arena_dup(&arena, &object, sizeof object), .len = 1};
}

// Stores the decision, as the controller does.
static operation_decision_t decide(operation_view_t *view) {
    const operation_decision_t decision = operation_decide(view);
    if (decision.status)
        ((operation_t *)view->op)->status = (Operations__OperationStatus *)decision.status;
    return decision;
}

Test(operation_plan, a_step_is_stored_before_it_is_performed)
{
    operation_view_t view = view_of(BACKUP);
    cr_expect_eq(decide(&view).number, 0);
    const operation_decision_t next = decide(&view);
    cr_expect(next.number == 1 && !next.status);
    cr_expect_eq(next.request.step->action, STEPS__STEP__ACTION__WRITE_BACKUP);
}

Test(operation_plan, a_copy_and_a_forgotten_object_end_without_a_step)
{
    operation_view_t views[] = {
        view_of(BACKUP "metadata.annotations[" RUN_ONCE_ANNOTATION "]=other"), view_of(BACKUP)};
    views[1].now_wall_ms += 3600 * 1000;
    for (size_t i = 0; i < LENGTH_OF(views); i++) {
        const Operations__OperationStatus *status = decide(&views[i]).status;
        cr_expect_str_eq(status->phase, "Abandoned");
        cr_expect(status->completiontime && !status->n_steps);
        cr_expect_null(decide(&views[i]).status);
    }
}

Test(operation_plan, a_restored_operation_only_stops_its_step)
{
    operation_view_t view = view_of(BACKUP WRITING);
    view.store_id = "restored";
    view.cluster.nodes = list_of(build(
        &arena, node_kind.type,
        "metadata.name=m1; status.conditions[0].type=Ready; status.conditions[0].status=True"));
    cr_expect_eq(decide(&view).number, 0);
    const operation_decision_t stop = decide(&view);
    cr_expect_eq(stop.request.step->action, STEPS__STEP__ACTION__STOP);
    cr_expect_gt(stop.number, 1000);
    view.step = (step_progress_t){.number = stop.number, .has_ended = true};
    cr_expect_str_eq(decide(&view).status->phase, "Abandoned");
}

Test(operation_plan, a_phase_waits_for_the_holder_of_its_lock)
{
    static const struct {
        const char *other, *acquirer, *waits_for;
    } rows[] = {{"status.phase=Copying", NULL, "backup.troupe.io/o"},
                {"status.phase=OfALaterRelease", NULL, "backup.troupe.io/o"},
                {"status.phase=Writing", NULL, ""},
                {"status.phase=Writing", "backup.troupe.io/o", "backup.troupe.io/o"},
                {"status.phase=Copying; status.waitingFor=node w1", NULL, ""}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        operation_view_t view = view_of(BACKUP WRITTEN "status.phase=Writing");
        view.operations = list_of(
            backup(arena_printf(&arena, "metadata.name=o; metadata.uid=o; %s", rows[i].other)));
        view.acquirer = rows[i].acquirer;
        const operation_decision_t decision = decide(&view);
        cr_expect_str_eq(or_empty(decision.status->waitingfor), rows[i].waits_for, "row %zu", i);
        cr_expect_eq(decision.acquires, !*rows[i].waits_for, "row %zu", i);
        cr_expect_eq(decision.status->n_steps, *rows[i].waits_for ? 1 : 2, "row %zu", i);
    }
}

Test(operation_plan, a_locked_database_is_unlocked_when_its_node_returns)
{
    operation_view_t view = view_of(
        BACKUP WRITTEN STEP(1, "before-backup in x/p", "Succeeded")
            STEP(2, "record the outcome",
                 "Succeeded") "status.steps[1].pod=x/p/u; status.phase=Copying; spec.cancel=true");
    view.cluster.pods = list_of(
        build(&arena, pod_kind.type,
              "metadata.namespace=x; metadata.name=p; metadata.uid=u; spec.nodeName=w1; "
              "spec.containers[0].name=c; metadata.annotations[troupe.io/after-backup]=unlock"));
    cr_expect_str_eq(decide(&view).status->waitingfor, "node w1, to run troupe.io/after-backup");
    view.cluster.nodes = list_of(build(
        &arena, node_kind.type,
        "metadata.name=w1; status.conditions[0].type=Ready; status.conditions[0].status=True"));
    (void)decide(&view);
    const operation_decision_t after = decide(&view);
    cr_expect_str_eq(after.request.command->command[2], "unlock");
    view.step = (step_progress_t){.number = after.number, .has_ended = true};
    cr_expect_str_eq(decide(&view).status->phase, "Cancelled");
}

Test(operation_plan, text_of_a_node_is_escaped_in_the_status)
{
    operation_view_t view = view_of(BACKUP WRITING);
    view.step =
        (step_progress_t){.number = 10, .has_ended = true, .err = ERR_IO, .text = "a\033[2Jb"};
    cr_expect_str_eq(decide(&view).status->phase, "Releasing");
    const operation_decision_t record = decide(&view);
    cr_expect_eq(record.request.step->action, STEPS__STEP__ACTION__RECORD_BACKUP);
    view.step = (step_progress_t){.number = record.number, .has_ended = true};
    const Operations__OperationStatus *status = decide(&view).status;
    cr_assert_str_eq(status->phase, "Failed");
    cr_expect_str_eq(status->problems[0]->id, "BackupFailed");
    cr_expect_null(strchr(status->message, '\033'));
}

Test(operation_plan, a_copy_that_has_failed_is_stopped_on_its_node)
{
    operation_view_t view = view_of(BACKUP WRITTEN STEP(
        1, "copy the volumes",
        "Running") "status.steps[1].node=w1; status.phase=Copying; "
                   "status.steps[0].result.repository=r; status.volumes[0].name=v; "
                   "status.volumes[0].claim=x/c; "
                   "status.volumes[0].node=w1; status.volumes[0].state=Running");
    view.step = (step_progress_t){.number = 11, .has_ended = true, .err = ERR_TIMEOUT};
    (void)decide(&view);
    const Steps__Step *stop = decide(&view).request.step;
    cr_assert_not_null(stop);
    cr_expect(stop->action == STEPS__STEP__ACTION__STOP && streq(stop->node, "w1"));
}

Test(operation_plan, a_status_that_was_written_by_hand_can_be_given_up)
{
    static const char *const phases[] = {"Writing",  "Sending",   "Copying",     "Releasing",
                                         "Checking", "Comparing", "Replicating", "Stopping"};
    for (size_t i = 0; i < 2 * LENGTH_OF(phases); i++) {
        const bool is_move = i % 2;
        const char *phase = phases[i / 2];
        if (is_move ? i / 2 < 2 : i / 2 > 3) continue;
        operation_view_t view = view_of(BACKUP);
        view.op = (const operation_t *)build(
            &arena, is_move ? volumemove_kind.type : backup_kind.type,
            arena_printf(&arena,
                         BACKUP "status.phase=%s; status.volumes[0].name=v; "
                                "status.volumes[0].claim=x/c; status.volumes[0].node=w1; "
                                "status.volumes[0].state=Running%s",
                         phase, is_move ? "; spec.namespace=x; spec.claim=c" : ""));
        view.cluster.nodes = list_of(build(
            &arena, node_kind.type,
            "metadata.name=w1; status.conditions[0].type=Ready; status.conditions[0].status=True"));
        view.cluster.volumes =
            list_of(build(&arena, persistentvolume_kind.type,
                          "metadata.name=v; spec.persistentVolumeSource.local.path=/v"));
        for (int round = 0; round < 40 && !operation_has_ended(view.op); round++) {
            view.step = (step_progress_t){.number = decide(&view).number, .has_ended = true};
            ((Operations__BackupSpec *)view.op->spec)->cancel = round > 4;
        }
        cr_expect(operation_has_ended(view.op), "%s, move: %d", phase, is_move);
    }
}

static const char *const masters[] = {"m1", "m2"};

// Only m2 is Ready.
static operation_view_t view_without_m1(const char *fields) {
    operation_view_t view = view_of(fields);
    view.masters = masters;
    view.masters_len = LENGTH_OF(masters);
    view.cluster.nodes = list_of(build(
        &arena, node_kind.type,
        "metadata.name=m2; status.conditions[0].type=Ready; status.conditions[0].status=True"));
    return view;
}

// Steps of m1 get no answer. All others succeed.
static const Operations__OperationStatus *run_to_end(operation_view_t *view) {
    for (int round = 0; round < 40 && !operation_has_ended(view->op); round++) {
        const operation_decision_t next = decide(view);
        const bool is_lost = next.request.step && streq(next.request.step->node, "m1");
        view->step = (step_progress_t){.number = next.number,
                                       .has_ended = !is_lost,
                                       .err = is_lost ? ERR_UNAVAILABLE : ERR_OK,
                                       .unreachable_ms = is_lost ? 3600 * 1000 : 0};
    }
    return view->op->status;
}

Test(operation_plan, no_master_stands_in_for_another)
{
    static const char *const rows[] = {BACKUP, BACKUP WRITTEN "status.phase=Sending"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        operation_view_t view = view_without_m1(rows[i]);
        const Operations__OperationStatus *status = run_to_end(&view);
        cr_expect_str_eq(status->node, "m1", "row %zu", i);
        cr_expect_str_eq(status->phase, "Failed", "row %zu", i);
    }
}

Test(operation_plan, a_backup_names_its_master_if_there_are_several)
{
    operation_view_t view = view_without_m1(BACKUP "spec.node=");
    cr_expect_not_null(strstr(or_empty(run_to_end(&view)->message), "name one in spec.node"));
    view = view_without_m1(BACKUP "spec.node=");
    view.masters++;
    view.masters_len = 1;
    cr_expect_str_eq(run_to_end(&view)->phase, "Succeeded");
}

#define COPYING                                                                             \
    "status.phase=Copying; status.steps[0].result.repository=r; status.volumes[0].name=v; " \
    "status.volumes[0].claim=x/c; status.volumes[0].node=m2; status.volumes[0].state=Running; "

Test(operation_plan, another_master_gives_access_but_deletes_no_copy)
{
    operation_view_t view = view_without_m1(BACKUP WRITTEN COPYING);
    const Steps__Step *grant = decide(&view).request.grant;
    cr_expect(streq(grant->node, "m2") && grant->backup->keeps_all);
}

Test(operation_plan, a_restart_of_the_locked_container_fails_the_copy)
{
    for (int restarts = 0; restarts < 2; restarts++) {
        operation_view_t view =
            view_without_m1(BACKUP WRITTEN COPYING STEP(1, "before-backup in x/p",
                                                        "Succeeded") "status.steps[1].pod=x/p/u");
        Core__Pod *pod = (Core__Pod *)build(
            &arena, pod_kind.type,
            "metadata.namespace=x; metadata.name=p; metadata.uid=u; spec.nodeName=m2; "
            "spec.containers[0].name=c; metadata.annotations[troupe.io/before-backup]=lock; "
            "spec.volumes[0].name=d; "
            "spec.volumes[0].volumeSource.persistentVolumeClaim.claimName=c; "
            "status.phase=Running; status.containerStatuses[0].name=c");
        view.cluster.pods = list_of(pod);
        cr_expect_eq(decide(&view).request.step->n_unfrozen_pods, 1);
        pod->status->containerstatuses[0]->restartcount = restarts;
        cr_expect_eq(decide(&view).request.step->n_unfrozen_pods, !restarts);
        cr_expect_str_eq(run_to_end(&view)->phase, restarts ? "Failed" : "Succeeded");
    }
}

Test(operation_plan, an_unknown_phase_ends_the_operation)
{
    operation_view_t view = view_without_m1(BACKUP "status.node=m2; status.phase=Dancing");
    const Operations__OperationStatus *status = run_to_end(&view);
    cr_expect_str_eq(status->phase, "Failed");
    cr_expect_str_eq(status->message, "this release has no phase Dancing");
}
