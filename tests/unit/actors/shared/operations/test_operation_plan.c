// What an operation does after a restore, as a copy, beside others, and when a node is away.
#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(operation_plan, .fini = done);

#define READY "status.conditions[0].type=Ready; status.conditions[0].status=True"
#define BACKUP \
    "metadata.name=b; metadata.uid=b; metadata.creationTimestamp.seconds=1; spec.node=m1; "
// The steps have no titles, since no decision depends on those.
#define STEP(index, id, state)                                                     \
    "status.steps[" #index "].id=" id "; status.steps[" #index "].number=1" #index \
    "; status.steps[" #index "].state=" state "; "
#define SUBJECT(index, subject) "; status.steps[" #index "].subject=" subject
#define WRITING                                                                          \
    "status.node=m1; status.storeID=s; status.lastStep=10; status.phase=Writing; " STEP( \
        0, "write-file", "Running") "status.steps[0].node=m1; "
#define WRITTEN                                                    \
    "status.node=m1; status.storeID=s; status.lastStep=20; " STEP( \
        0, "write-file", "Succeeded") "status.steps[0].result.write.hook=true; "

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
        BACKUP WRITTEN STEP(1, "before-backup" SUBJECT(1, "x/p"), "Succeeded")
            STEP(2, "record-outcome",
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
        1, "copy-volumes",
        "Running") "status.steps[1].node=w1; status.phase=Copying; "
                   "status.steps[0].result.write.repository=r; status.volumes[0].name=v; "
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

Test(operation_plan, a_backup_without_a_master_takes_one_that_is_ready)
{
    operation_view_t view = view_without_m1(BACKUP "spec.node=");
    const Operations__OperationStatus *status = run_to_end(&view);
    cr_expect(streq(status->phase, "Succeeded") && !streq(status->node, "m1"), "%s", status->node);
    view = view_without_m1(BACKUP "spec.node=");
    view.masters++;
    view.masters_len = 1;
    cr_expect_str_eq(run_to_end(&view)->phase, "Succeeded");
}

#define SENT                                                                                  \
    WRITTEN "status.steps[0].result.write.repository=r; " STEP(1, "upload-file", "Succeeded") \
        STEP(2, "run-hook", "Succeeded")
#define COPYING                                                                          \
    SENT "status.phase=Copying; status.volumes[0].name=v; status.volumes[0].claim=x/c; " \
         "status.volumes[0].node=m2; status.volumes[0].state=Running; "

// Returns the step that is performed next, after the last one has ended in this way.
static step_request_t next_after(operation_view_t *view, err_t err, const char *result) {
    view->step = (step_progress_t){
        .number = decide(view).number,
        .has_ended = true,
        .err = err,
        .result = (const void *)build(&arena, &operations__step_result__descriptor, result)};
    return decide(view).request;
}

Test(operation_plan, the_other_masters_are_asked_in_turn_for_access_and_delete_no_copy)
{
    static const char *const three[] = {"m1", "m2", "m3"};
    operation_view_t view = view_without_m1(BACKUP COPYING);
    const ProtobufCMessage *const nodes[] = {
        view.cluster.nodes.at[0], build(&arena, node_kind.type, "metadata.name=m3; " READY)};
    view.cluster.nodes = (object_list_t){.at = nodes, .len = LENGTH_OF(nodes)};
    view.masters = three;
    view.masters_len = LENGTH_OF(three);
    const Steps__Step *grant = decide(&view).request.grant;
    cr_expect(streq(grant->node, "m2") && grant->backup->keeps_all);
    grant = next_after(&view, ERR_FORBIDDEN, "").grant;
    cr_assert(grant && streq(grant->node, "m3") && grant->backup->keeps_all);
    cr_expect_null(next_after(&view, ERR_FORBIDDEN, "").grant);
    cr_expect_str_eq(run_to_end(&view)->phase, "Failed");
}

Test(operation_plan, another_master_gives_the_password_also_for_a_first_copy)
{
    static const char *const rows[][2] = {{"r", "m2"}, {"elsewhere", "m2"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        operation_view_t view = view_without_m1(BACKUP COPYING);
        view.cluster.volumes = list_of(
            build(&arena, persistentvolume_kind.type,
                  arena_printf(&arena,
                               "metadata.name=v; spec.claimRef.namespace=x; spec.claimRef.name=c; "
                               "spec.persistentVolumeSource.local.path=/volumes/v; "
                               "metadata.annotations[" BACKUP_PLACE_KEY "]=%s",
                               rows[i][0])));
        cr_expect_str_eq(decide(&view).request.grant->node, rows[i][1]);
    }
}

Test(operation_plan, a_copy_becomes_whole_only_if_the_locked_container_has_kept_running)
{
    static const char *const changes[] = {"restartCount=0", "restartCount=1",
                                          "state.waiting.reason=CrashLoopBackOff"};
#define LOCKED_POD                                                                             \
    "metadata.namespace=x; metadata.name=p; metadata.uid=u; spec.nodeName=m2; "                \
    "spec.containers[0].name=c; metadata.annotations[troupe.io/before-backup]=lock; "          \
    "spec.volumes[0].name=d; spec.volumes[0].volumeSource.persistentVolumeClaim.claimName=c; " \
    "status.phase=Running; status.containerStatuses[0].name=c; status.containerStatuses[0].%s"
    for (size_t i = 0; i < LENGTH_OF(changes); i++) {
        operation_view_t view =
            view_without_m1(BACKUP COPYING STEP(3, "before-backup" SUBJECT(3, "x/p"),
                                                "Succeeded") "status.steps[3].pod=x/p/u");
        view.cluster.pods =
            list_of(build(&arena, pod_kind.type, arena_printf(&arena, LOCKED_POD, changes[0])));
        const Steps__Step *copy = decide(&view).request.step;
        cr_expect(copy->n_unfrozen_pods == 1 && copy->leaves_drafts);
        view.cluster.pods =
            list_of(build(&arena, pod_kind.type, arena_printf(&arena, LOCKED_POD, changes[i])));
        cr_expect(decide(&view).request.step->leaves_drafts, "also when it is repeated");
        const step_request_t next = next_after(&view, ERR_OK, "snapshots[0]=abc");
        cr_assert_eq(next.step != NULL, !i, "row %zu", i);
        if (next.step)
            cr_expect(next.step->action == STEPS__STEP__ACTION__FINISH_COPY && next.grant &&
                      streq(next.step->drafts[0], "abc"));
        // A later restart does not matter.
        view.cluster.pods =
            list_of(build(&arena, pod_kind.type, arena_printf(&arena, LOCKED_POD, changes[1])));
        cr_expect_str_eq(run_to_end(&view)->phase, i ? "Failed" : "Succeeded", "row %zu", i);
    }
}

Test(operation_plan, the_master_learns_whether_only_copies_have_failed)
{
    static const char *const rows[] = {"", "status.steps[2].state=Failed; status.outcome=Failed"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        operation_view_t view = view_without_m1(
            arena_printf(&arena, BACKUP COPYING "status.volumes[0].state=Failed; %s", rows[i]));
        (void)decide(&view); // it stores the step that writes the catalog
        cr_expect_eq(next_after(&view, ERR_OK, "").step->backup->lacks_copies, !i, "row %zu", i);
    }
}

#define ACTION(name) STEPS__STEP__ACTION__##name

Test(operation_plan, the_catalog_gets_the_time_of_each_copy_and_a_stand_in_deletes_nothing)
{
    operation_view_t view = view_without_m1(BACKUP COPYING "status.volumes[0].folder=f");
    (void)decide(&view);
    cr_expect_not_null(next_after(&view, ERR_OK, "copy.timeMillis=7").patch);
    const Steps__Step *record = next_after(&view, ERR_OK, "").step;
    cr_assert(record && record->action == ACTION(RECORD_COPIES) && record->n_volumes == 1);
    cr_expect(streq(record->node, "m2") && record->backup->keeps_all);
    cr_expect_eq(record->volumes[0]->outcome->result->timemillis, 7);
}

Test(operation_plan, a_verification_follows_if_it_is_due_and_its_end_fails_no_backup)
{
#define RECORDING SENT "status.node=m2; status.phase=Recording"
    static const struct {
        err_t err;
        const char *result;
        bool verifies;
    } rows[] = {{ERR_OK, "", false},
                {ERR_IO, "record.verificationDue=true", false},
                {ERR_CORRUPT, "record.verificationDue=true", true},
                {ERR_OK, "record.verificationDue=true", true}};
    operation_view_t view;
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        view = view_without_m1(BACKUP RECORDING);
        (void)decide(&view);
        cr_expect_eq(next_after(&view, rows[i].err, rows[i].result).step->action,
                     rows[i].verifies ? ACTION(VERIFY_COPIES) : ACTION(RECORD_BACKUP), "row %zu",
                     i);
    }
    ((Operations__BackupSpec *)view.op->spec)->cancel = true;
    cr_expect_eq(decide(&view).request.step->action, ACTION(STOP));
    cr_expect_str_empty(next_after(&view, ERR_OK, "").step->backup->failure);
}

Test(operation_plan, a_verification_alone_writes_no_file_and_records_no_backup)
{
    operation_view_t view = view_without_m1(BACKUP "spec.node=m2; spec.verifyOnly=true");
    const Steps__Step *step = decide(&view).request.step;
    cr_expect(step->action == ACTION(VERIFY_COPIES) && step->backup->verifies_all);
    cr_expect_null(next_after(&view, ERR_OK, "").step);
    cr_expect_str_eq(operation_status(view.op)->phase, "Succeeded");
}

Test(operation_plan, a_typed_backup_without_a_file_records_no_outcome)
{
    static const char *const rows[] = {"spec.cancel=true", WRITING "status.steps[0].state=Failed"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        operation_view_t view = view_of(arena_printf(
            &arena, BACKUP "metadata.labels[" OPERATION_CREATOR "]=command; %s", rows[i]));
        cr_expect_null(decide(&view).request.step, "row %zu", i);
    }
}

Test(operation_plan, a_backup_whose_steps_were_removed_does_not_succeed)
{
    static const char *const rows[] = {"status.node=m2; status.phase=Sending",
                                       WRITTEN "status.phase=Copying",
                                       COPYING "status.phase=Releasing"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        operation_view_t view = view_without_m1(arena_printf(&arena, BACKUP "%s", rows[i]));
        cr_expect_str_eq(run_to_end(&view)->phase, "Failed", "row %zu", i);
    }
}

// The volume v of claim x/c moves from m2 to m3.
static operation_view_t view_of_move(const char *fields) {
    operation_view_t view = view_without_m1(BACKUP);
    const ProtobufCMessage *const nodes[] = {
        view.cluster.nodes.at[0], build(&arena, node_kind.type, "metadata.name=m3; " READY)};
    view.cluster.nodes =
        (object_list_t){.at = arena_dup(&arena, nodes, sizeof nodes), .len = LENGTH_OF(nodes)};
    view.op = (const operation_t *)build(
        &arena, volumemove_kind.type,
        arena_printf(
            &arena,
            BACKUP
            "spec.node=m3; spec.namespace=x; spec.claim=c; status.lastStep=20; "
            "status.volumes[0].name=v; status.volumes[0].folder=f; status.volumes[0].claim=x/c; "
            "status.volumes[0].node=m2; status.volumes[0].state=Running; %s",
            fields));
    return view;
}

Test(operation_plan, a_move_whose_steps_were_removed_does_not_succeed)
{
    operation_view_t view = view_of_move("status.phase=Comparing");
    view.cluster.volumes =
        list_of(build(&arena, persistentvolume_kind.type, "metadata.name=v; spec.claimRef.name=c"));
    view.quiet_ms = 5000;
    cr_expect_str_eq(run_to_end(&view)->phase, "Failed");
}

Test(operation_plan, the_copy_of_a_claim_that_is_deleted_while_it_moves_is_dropped)
{
    for (int fails = 0; fails < 2; fails++) {
        operation_view_t view =
            view_of_move("status.phase=Copying; " STEP(0, "measure" SUBJECT(0, "c"), "Succeeded")
                             STEP(1, "mark" SUBJECT(1, "c"), "Succeeded"));
        const Steps__Step *step = decide(&view).request.step;
        cr_assert_not_null(step);
        cr_expect(step->action == STEPS__STEP__ACTION__DROP && step->move->is_left &&
                  streq(step->node, "m3") && streq(step->volumes[0]->folder, "f"));
        step = next_after(&view, fails ? ERR_IO : ERR_OK, "").step;
        cr_expect(step->action == STEPS__STEP__ACTION__RELEASE && !step->move->has_moved &&
                  streq(step->node, "m2"));
        const Operations__OperationStatus *status = run_to_end(&view);
        cr_expect_str_eq(status->message, "the volume of claim c was deleted or released");
        cr_expect_str_eq(status->volumes[0]->message,
                         fails ? "was deleted; a copy of its data may stay on m3" : "was deleted");
    }
}

Test(operation_plan, a_claim_that_is_deleted_after_its_switch_loses_only_the_old_folder)
{
    operation_view_t view =
        view_of_move("status.phase=Releasing; " STEP(0, "mark" SUBJECT(0, "c"), "Succeeded")
                         STEP(1, "switch" SUBJECT(1, "c"), "Succeeded"));
    cr_expect_not(decide(&view).request.step->move->is_left);
    cr_expect(next_after(&view, ERR_OK, "").step->move->has_moved);
}

Test(operation_plan, an_unknown_phase_ends_the_operation)
{
    operation_view_t view = view_without_m1(BACKUP "status.node=m2; status.phase=Dancing");
    const Operations__OperationStatus *status = run_to_end(&view);
    cr_expect_str_eq(status->phase, "Failed");
    cr_expect_str_eq(status->message, "this release has no phase Dancing");
}

Test(operation_plan, an_old_success_stays_while_it_supersedes_a_failure)
{
    const ProtobufCMessage *all[7];
    for (size_t i = 0; i < LENGTH_OF(all); i++)
        all[i] =
            build(&arena, volumemove_kind.type,
                  arena_printf(&arena,
                               "metadata.labels[" OPERATION_CREATOR "]=command; spec.claim=%s; "
                               "status.completionTime.seconds=%zu; status.phase=%s",
                               i < 2 ? "c" : "other", i + 1,
                               i ? "Succeeded" : "Failed; status.problems[0].id=MoveFailed"));
    const operation_t *success = (const operation_t *)all[1];
    cr_expect_not(
        operation_is_outdated(success, (object_list_t){.at = all, .len = LENGTH_OF(all)}));
    cr_expect(
        operation_is_outdated(success, (object_list_t){.at = all + 1, .len = LENGTH_OF(all) - 1}));
}

// ---- restores -----------------------------------------------------------------------------------
#define RESTORE                                                               \
    "metadata.name=r; metadata.uid=r; metadata.creationTimestamp.seconds=1; " \
    "spec.only.namespace=x; status.storeID=s; status.lastStep=20; "

#define FORBIDDEN_ON_M2 "status.steps[0].node=m2; status.steps[0].reason=FORBIDDEN"

static const void *restore(const char *fields) { return build(&arena, restore_kind.type, fields); }

Test(operation_plan, a_restore_takes_no_copy_of_the_backup_for_which_it_has_waited)
{
    operation_view_t view = {.op = restore(RESTORE)};
    operation_plan_t plan = {.view = &view, .arena = &arena, .status = view.op->status};
    cr_expect_gt(restore_fetch(&plan)->before_ms, INT64_MAX / 2);
    view.op = restore(RESTORE STEP(0, "await-others", "Succeeded"));
    plan.status = view.op->status;
    cr_expect_eq(restore_fetch(&plan)->before_ms, 1999);
    cr_expect_not(restore_fetch(&plan)->has_time, "only the user lets it pass over a lost copy");
}

Test(operation_plan, a_restore_does_not_end_while_a_node_may_still_replace_data)
{
    operation_view_t view = view_of(BACKUP);
    view.op = restore(
        RESTORE STEP(0, "fetch-claim" SUBJECT(0, "x/c"),
                     "Running") "status.steps[0].node=w1; status.phase=Fetching; spec.cancel=true");
    view.cluster.nodes = list_of(build(&arena, node_kind.type, "metadata.name=w1"));
    cr_expect_str_eq(decide(&view).status->waitingfor, "node w1, to stop its step");
    view.cluster.nodes = list_of(build(&arena, node_kind.type, "metadata.name=w1; " READY));
    cr_expect_str_eq(run_to_end(&view)->phase, "Cancelled");
}

Test(operation_plan, a_restore_keeps_the_warnings_of_its_steps)
{
    operation_view_t view = view_of(BACKUP);
    view.op = restore(
        RESTORE STEP(0, "fetch-claim" SUBJECT(0, "x/c"), "Running") "status.steps[0].node=w1");
    view.step = (step_progress_t){.number = 10,
                                  .has_ended = true,
                                  .result = build(&arena, &operations__step_result__descriptor,
                                                  "note=an old restic")};
    operation_plan_t plan = {.view = &view, .arena = &arena, .status = view.op->status};
    plan_take_progress(&plan);
    cr_assert_eq(plan.status->n_notes, 1);
    cr_expect_str_eq(plan.status->notes[0], "Warning of node w1: an old restic");
}

Test(operation_plan, only_an_undelete_of_the_same_object_supersedes_a_failed_one)
{
    static const struct {
        const char *kind, *ns;
        bool supersedes;
    } rows[] = {{"cm", "default", true}, {"secret", "default", false}, {"cm", "other", false}};
    const operation_t *failed =
        restore("spec.deleted.resource=configmaps; spec.deleted.name=a; status.phase=Failed; "
                "status.completionTime.seconds=1");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const operation_t *later = restore(arena_printf(
            &arena,
            "spec.deleted.resource=%s; spec.deleted.namespace=%s; spec.deleted.name=a; "
            "status.phase=Succeeded; status.completionTime.seconds=2",
            rows[i].kind, rows[i].ns));
        cr_expect_eq(operation_supersedes(later, failed), rows[i].supersedes, "row %zu", i);
    }
}

// m1 is away, and m2 has no passwords.
Test(operation_plan, a_fetch_waits_for_its_own_master_after_the_refusal_of_another)
{
    operation_view_t view = view_without_m1(BACKUP);
    operation_plan_t plan = {.view = &view, .arena = &arena, .cluster = &view.cluster};
    Steps__Step *fetch = local_volume_step(&arena, "m2", STEPS__STEP__ACTION__FETCH_VOLUME);
    fetch->fetch = &(Steps__Fetch)STEPS__FETCH__INIT;
    view.op = restore(RESTORE "status.node=m1; " STEP(0, "fetch-claim", "Failed") FORBIDDEN_ON_M2);
    plan.status = view.op->status;
    cr_expect_null(restore_try_on_node(&plan, STEP_KEY(STEP_ID_FETCH_CLAIM), fetch, 0));
    cr_expect_str_eq(plan.request.grant->node, "m1");
}

Test(operation_plan, a_step_whose_repetition_was_refused_is_stopped_on_its_node)
{
    operation_view_t view = view_without_m1(BACKUP);
    view.op = restore(RESTORE "status.phase=Releasing; status.outcome=Failed; " STEP(
        0, "fetch-claim" SUBJECT(0, "x/c"), "Failed") FORBIDDEN_ON_M2);
    const Operations__OperationStatus *status = run_to_end(&view);
    cr_assert_eq(status->n_steps, 3);
    cr_expect_str_eq(status->steps[1]->id, "stop-last");
    cr_expect_str_eq(status->steps[2]->id, "drop-download");
}
