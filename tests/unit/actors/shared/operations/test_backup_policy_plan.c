// The BackupPolicy: which Backups count, when the next one begins, and what `status` says.
#include "actors/shared/operations/backup_policy_plan.h"
#include "actors/shared/status/backup_policy_status.h"
#include "actors/shared/steps/step_key.h"
#include "runtime/api/message/msg.h"
#include "support/build.h"
#include <criterion/criterion.h>

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define MINUTE    INT64_C(60000)
#define HOUR      (60 * MINUTE)
#define DAY       (24 * HOUR)
#define THREE     (20000 * DAY + 3 * HOUR)

static arena_t arena;
static Operations__BackupPolicy *policy;
static const ProtobufCMessage *backups[10];
static backup_policy_view_t view;

static void set_up(void) {
    policy = build(&arena, backuppolicy_kind.type,
                   "metadata.name=cluster; metadata.annotations[" BACKUP_POLICY_PLACE "]=nas; "
                   "metadata.annotations[" BACKUP_POLICY_REPOSITORY "]=/nas; spec.interval=24h; "
                   "spec.hour=3; spec.keep=5");
    view = (backup_policy_view_t){.arena = &arena,
                                  .policy = policy,
                                  .backups.at = backups,
                                  .now_wall_ms = THREE,
                                  .known_ms = DAY};
}

static void tear_down(void) { arena_done(&arena); }
TestSuite(backup_policy_plan, .init = set_up, .fini = tear_down);

// It takes a minute. `upload` is the state of that step.
static void add_backup(const char *phase, const char *place, const char *upload, const char *more) {
    const long long began_s = view.now_wall_ms / 1000;
    const bool has_ended = streq(phase, OPERATION_SUCCEEDED) || streq(phase, OPERATION_FAILED);
    Operations__Backup *backup = build(
        &arena, backup_kind.type,
        TEXT("metadata.name=b%zu; metadata.creationTimestamp.seconds=%lld; spec.scheduled=true; "
             "status.phase=%s; status.node=m2; status.message=no way; "
             "status.steps[0].state=Succeeded; status.steps[0].result.write.repository=%s; "
             "status.steps[1].state=%s; %s; %s",
             view.backups.len, began_s, phase, place, upload,
             has_ended ? TEXT("status.completionTime.seconds=%lld", began_s + 60) : "", more));
    step_key_set(&arena, backup->status->steps[0], STEP_KEY(STEP_ID_WRITE_FILE));
    step_key_set(&arena, backup->status->steps[1], STEP_KEY(STEP_ID_UPLOAD_FILE));
    backups[view.backups.len++] = &backup->base;
    view.now_wall_ms += MINUTE;
}

static backup_policy_plan_t settle(void) {
    const backup_policy_plan_t first = backup_policy_plan(&view);
    if (!first.status) return first;
    policy->status = msg_dup(&arena, &first.status->base);
    const backup_policy_plan_t second = backup_policy_plan(&view);
    cr_assert_null(second.status);
    return second;
}

// Returns the minutes until the next Backup begins, or -1 if none does in two days.
static int64_t wait_min(void) {
    const int64_t began_ms = view.now_wall_ms;
    for (; view.now_wall_ms < began_ms + 2 * DAY;
         view.now_wall_ms += MINUTE, view.known_ms += MINUTE)
        if (settle().backup) return (view.now_wall_ms - began_ms) / MINUTE;
    return -1;
}

static const char *problem_ids(void) {
    problems_t all = {.arena = &arena};
    text_t ids = {.arena = &arena};
    (void)settle();
    backup_policy_status_find_problems(policy, false, view.now_wall_ms, &all);
    for (size_t i = 0; i < all.len; i++) text_add(&ids, all.at[i].id);
    return text_str(&ids);
}

Test(backup_policy_plan, a_new_leader_waits_ten_minutes_and_names_no_master)
{
    view.known_ms = 0;
    cr_expect_eq(wait_min(), 10);
    cr_expect(is_empty(settle().backup->spec->node));
}

Test(backup_policy_plan, the_hour_is_that_of_the_policys_zone)
{
    add_backup(OPERATION_SUCCEEDED, "nas", OPERATION_SUCCEEDED, "");
    cr_expect_eq(wait_min(), 24 * 60 - 1);
    cr_assert_eq(time_zone_load(&arena, "Asia/Tokyo", &view.zone, &(why_t){}), ERR_OK);
    add_backup(OPERATION_SUCCEEDED, "nas", OPERATION_SUCCEEDED, "");
    cr_expect_eq(wait_min(), (24 - 9) * 60 - 1);
}

Test(backup_policy_plan, the_outcome_outlasts_the_objects)
{
    add_backup(OPERATION_FAILED, "nas", OPERATION_SUCCEEDED, "");
    cr_expect_str_eq(problem_ids(), "BackupFailed");
    view.backups.len = 0;
    cr_expect_str_eq(problem_ids(), "BackupFailed");
    cr_expect_eq(wait_min(), 24 * 60 - 1, "its volumes would fail again");
    add_backup(OPERATION_SUCCEEDED, "nas", OPERATION_SUCCEEDED, "spec.node=m1");
    cr_expect_str_eq(problem_ids(), "");
    view.now_wall_ms += DAY + 2 * HOUR;
    cr_expect_str_eq(problem_ids(), "BackupOverdue");
}

Test(backup_policy_plan, one_that_has_sent_nothing_is_repeated_ever_later)
{
    static const int64_t waits_min[] = {10, 20, 40, 80, 160, 160};
    for (size_t i = 0; i < LENGTH_OF(waits_min); i++) {
        add_backup(OPERATION_FAILED, i % 2 ? "nas" : "", OPERATION_FAILED, "");
        cr_expect_eq(wait_min(), waits_min[i], "attempt %zu", i);
    }
}

Test(backup_policy_plan, backups_that_do_not_go_to_the_repository_do_not_count)
{
    add_backup(OPERATION_SUCCEEDED, "other", OPERATION_SUCCEEDED, "");
    add_backup(OPERATION_FAILED, "", OPERATION_FAILED, "spec.node=m1");
    add_backup(OPERATION_FAILED, "", OPERATION_FAILED, "spec.verifyOnly=true");
    add_backup(OPERATION_FAILED, "nas", OPERATION_SUCCEEDED, "status.outcome=Abandoned");
    cr_expect_eq(wait_min(), 0);
    cr_expect_null(policy->status->last);
}

Test(backup_policy_plan, a_running_backup_puts_the_next_one_off_unless_it_only_waits_to_release)
{
    add_backup(OPERATION_RELEASING, "nas", OPERATION_FAILED, "");
    cr_expect_eq(wait_min(), 24 * 60 - 1);
    add_backup("Copying", "nas", OPERATION_SUCCEEDED, "");
    cr_expect_eq(wait_min(), -1);
}

Test(backup_policy_plan, a_suspended_policy_makes_none_and_is_a_problem)
{
    policy->spec->suspend = true;
    cr_expect_eq(wait_min(), -1);
    cr_expect_str_eq(problem_ids(), "BackupsSuspended");
}

Test(backup_policy_plan, a_hold_ends_only_by_its_own_number)
{
    object_set_annotation(&arena, &policy->base, BACKUP_POLICY_RESTORED, "7");
    object_set_annotation(&arena, &policy->base, BACKUP_POLICY_RESUMED, "5");
    cr_expect_eq(wait_min(), -1);
    cr_expect_str_eq(problem_ids(), "BackupsHeld");
    ProtobufCMessage *older =
        build(&arena, backuppolicy_kind.type,
              "metadata.annotations[" BACKUP_POLICY_RESTORED "]=5; spec.suspend=false");
    backuppolicy_kind.prepare_update(&arena, older, &policy->base);
    cr_expect(backup_policy_is_held((const void *)older));
    object_set_annotation(&arena, &policy->base, BACKUP_POLICY_RESUMED, "7");
    cr_expect_eq(wait_min(), 0);
}

Test(backup_policy_plan, a_backup_from_a_clock_that_was_ahead_puts_nothing_off)
{
    view.now_wall_ms += 400 * DAY;
    add_backup(OPERATION_SUCCEEDED, "nas", OPERATION_SUCCEEDED, "");
    (void)settle();
    view.now_wall_ms = THREE;
    cr_expect_eq(wait_min(), 0);
    add_backup(OPERATION_FAILED, "nas", OPERATION_SUCCEEDED, "");
    cr_expect_str_eq(problem_ids(), "BackupFailed");
    cr_expect_eq(wait_min(), 24 * 60 - 1);
}

Test(backup_policy_plan, only_a_number_that_changes_in_one_repository_counts_as_chosen)
{
    const backup_policy_number_t two = {.field = "keep", .value = 2};
    (void)settle();
    cr_expect_eq(backup_policy_plan_changed_ms(policy, (backup_policy_number_t){"keep", 5}), 0);
    policy->spec->keep = 2;
    cr_expect_eq(backup_policy_plan_changed_ms(policy, two), 0);
    (void)settle();
    cr_expect_eq(backup_policy_plan_changed_ms(policy, two), THREE);
    object_set_annotation(&arena, &policy->base, BACKUP_POLICY_REPOSITORY, "/other");
    cr_expect_eq(backup_policy_plan_changed_ms(policy, two), 0);
    (void)settle();
    cr_expect_eq(backup_policy_plan_changed_ms(policy, two), 0);
}
