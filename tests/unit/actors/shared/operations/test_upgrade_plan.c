// What an Upgrade does with each machine, which master watches it, and what it waits for.
#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/operations/upgrade_choice.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/api/message/msg.h"
#include "support/build.h"
#include <criterion/criterion.h>

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(upgrade_plan, .fini = done);

#define OLD  "0.3.0-old"
#define NEXT "0.4.0-amd"
#define VERSION(i, name, processor) \
    "versions[" #i "].name=" name "; versions[" #i "].architecture=" processor "; "
#define AMD VERSION(0, NEXT, "amd64")

static Operations__SurveyResult *survey_of(const char *versions) {
    Operations__SurveyResult *survey =
        (void *)build(&arena, &operations__survey_result__descriptor, versions);
    survey->machines = ARENA_ARRAY(&arena, Operations__UpgradeMachine *, 8);
    return survey;
}

static Operations__UpgradeMachine *add(Operations__SurveyResult *survey, const char *name,
                                       const char *running, const char *installed) {
    Operations__UpgradeMachine *m = (void *)build(&arena, &operations__upgrade_machine__descriptor,
                                                  "architecture=amd64; process=1");
    m->name = name;
    m->role = *name == 'm' ? "master" : "worker";
    m->release = streq(running, NEXT) ? "0.4.0" : "0.3.0";
    m->running = running;
    m->installed = installed;
    return survey->machines[survey->n_machines++] = m;
}

// ---- the choice ---------------------------------------------------------------------------------
static upgrade_choice_t choice;
static err_t choose(const Operations__SurveyResult *survey) {
    return upgrade_choose(&arena, survey, &choice, NULL);
}

static bool has(size_t i, const char *name, upgrade_action_t action) {
    return streq(choice.at[i].name, name) && choice.at[i].action == action;
}

Test(upgrade_plan, masters_go_first_and_each_machine_gets_the_file_for_its_processor)
{
    Operations__SurveyResult *survey = survey_of(AMD VERSION(1, "0.4.0-arm", "arm64"));
    add(survey, "a", OLD, OLD)->architecture = "arm64";
    add(survey, "m2", NEXT, OLD);
    add(survey, "m1", NEXT, NEXT);
    add(survey, "b", "", "");
    cr_assert_eq(choose(survey), ERR_OK);
    cr_assert(has(0, "m1", UPGRADE_NOTHING));
    cr_assert(has(1, "m2", UPGRADE_BY_FILE) && choice.at[1].file == 0);
    cr_assert(has(2, "a", UPGRADE_BY_FILE) && choice.at[2].file == 1);
    cr_assert(has(3, "b", UPGRADE_BY_HAND));
}

Test(upgrade_plan, workers_wait_for_a_master_with_packages)
{
    Operations__SurveyResult *survey = survey_of(AMD);
    add(survey, "a", OLD, OLD);
    Operations__UpgradeMachine *master = add(survey, "m1", "", "");
    cr_assert(!choose(survey) && has(1, "a", UPGRADE_LATER));
    master->release = "0.4.0";
    cr_assert(!choose(survey) && has(1, "a", UPGRADE_BY_FILE));
}

Test(upgrade_plan, no_machine_may_skip_a_release_also_not_an_only_one)
{
    Operations__SurveyResult *survey = survey_of(AMD);
    add(survey, "m1", OLD, OLD)->release = "0.2.0";
    cr_assert_eq(choose(survey), ERR_CONFLICT);
}

Test(upgrade_plan, a_file_that_was_never_installed_has_no_way_back_after_a_reboot)
{
    Operations__SurveyResult *survey = survey_of(AMD);
    add(survey, "m1", OLD, "");
    cr_assert(!choose(survey) && has(0, "m1", UPGRADE_BY_HAND));
}

Test(upgrade_plan, wrong_files_and_lost_masters_refuse_the_whole_upgrade)
{
    cr_assert_eq(choose(survey_of(AMD VERSION(1, NEXT, "amd64"))), ERR_INVALID);
    cr_assert_eq(choose(survey_of(AMD VERSION(1, "0.10.0-arm", "arm64"))), ERR_INVALID);
    Operations__SurveyResult *survey = survey_of(VERSION(0, NEXT, "arm64"));
    Operations__UpgradeMachine *one = add(survey, "m1", OLD, OLD);
    cr_assert_eq(choose(survey), ERR_NOT_FOUND);
    one->architecture = "arm64";
    one->release = "0.10.0";
    cr_assert_eq(choose(survey), ERR_CONFLICT);
    one->problem = "its node is not Ready";
    cr_assert_eq(choose(survey), ERR_UNAVAILABLE);
    one->role = "worker";
    cr_assert(!choose(survey) && has(0, "m1", UPGRADE_AWAY));
}

// ---- the phases ---------------------------------------------------------------------------------
static const ProtobufCMessage *node_of(const char *name, const char *ready) {
    return build(&arena, node_kind.type,
                 arena_printf(&arena,
                              "metadata.name=%s; status.conditions[0].type=Ready; "
                              "status.conditions[0].status=%s",
                              name, ready));
}

static const ProtobufCMessage *nodes[2];

static operation_view_t view_of(void) {
    static const char *const masters[] = {"m1", "m2"};
    nodes[0] = node_of("m1", "True");
    nodes[1] = node_of("m2", "True");
    return (operation_view_t){
        .arena = &arena,
        .op = (const void *)build(&arena, upgrade_kind.type,
                                  "metadata.name=u; metadata.uid=u; spec.node=m1; "
                                  "metadata.creationTimestamp.seconds=1; spec.files[0].path=/f"),
        .cluster.nodes = {.at = nodes, .len = LENGTH_OF(nodes)},
        .masters = masters,
        .masters_len = LENGTH_OF(masters),
        .store_id = "s",
        .now_wall_ms = 2000};
}

// Stores each decision, as the controller does. Returns the step to perform, or NULL.
static const Steps__Step *next_step(operation_view_t *view) {
    operation_decision_t decision;
    while ((decision = operation_decide(view)).status)
        ((operation_t *)view->op)->status = (Operations__OperationStatus *)decision.status;
    return decision.number ? decision.request.step : NULL;
}

// Lets all steps succeed, until one has this action for that machine.
static const Steps__Step *run_until(operation_view_t *view, const Operations__SurveyResult *survey,
                                    Steps__Step__Action action, const char *machine) {
    for (const Steps__Step *step; (step = next_step(view));) {
        if (step->action == action && streq(step->upgrade->machine, machine)) return step;
        Operations__StepResult *result = msg_new(&arena, &operations__step_result__descriptor);
        *STEP_RESULT_EDIT(&arena, result, survey) = *survey;
        STEP_RESULT_EDIT(&arena, result, turn)->machines = survey->machines;
        result->turn->n_machines = survey->n_machines;
        view->step = (step_progress_t){.number = step->number, .has_ended = true, .result = result};
    }
    return NULL;
}

static Operations__SurveyResult *old_cluster(void) {
    Operations__SurveyResult *survey = survey_of(AMD);
    add(survey, "m1", OLD, OLD);
    add(survey, "m2", OLD, OLD);
    add(survey, "w1", OLD, OLD);
    return survey;
}

Test(upgrade_plan, another_master_watches_a_trial_and_a_lost_one_is_replaced)
{
    operation_view_t view = view_of();
    const Operations__SurveyResult *survey = old_cluster();
    cr_expect_str_eq(run_until(&view, survey, STEPS__STEP__ACTION__RESTART, "m1")->node, "m2");
    const Steps__Step *first = run_until(&view, survey, STEPS__STEP__ACTION__RESTART, "w1");
    cr_expect(streq(first->node, "m1") && streq(first->upgrade->process, "1"));
    nodes[0] = node_of("m1", "Unknown");
    const Steps__Step *second = next_step(&view);
    cr_expect(streq(second->node, "m2") && second->number > first->number);
    nodes[0] = node_of("m1", "True");
    cr_expect_str_eq(next_step(&view)->node, "m2");
}

Test(upgrade_plan, a_machine_whose_version_has_changed_meanwhile_is_not_restarted)
{
    operation_view_t view = view_of();
    Operations__SurveyResult *survey = old_cluster();
    cr_assert(run_until(&view, survey, STEPS__STEP__ACTION__AWAIT_CLUSTER, "m1"));
    survey->machines[0]->installed = "0.5.0-by-hand";
    cr_expect_null(run_until(&view, survey, STEPS__STEP__ACTION__RESTART, "m1"));
    cr_expect_str_eq(view.op->status->message, "stopped after 0 of 3 machines. m1: its version has "
                                               "changed since this upgrade began");
    cr_expect_eq(view.op->status->n_problems, 1);
}

Test(upgrade_plan, a_worker_that_was_left_out_fails_it_after_all_others)
{
    operation_view_t view = view_of();
    Operations__SurveyResult *survey = old_cluster();
    add(survey, "a", OLD, OLD)->problem = "it has no node";
    cr_expect(run_until(&view, survey, STEPS__STEP__ACTION__RESTART, "w1"));
    cr_expect_null(run_until(&view, survey, STEPS__STEP__ACTION__RESTART, "a"));
    cr_expect(has_prefix(view.op->status->message, "workers that were left out: 1"));
}

Test(upgrade_plan, a_node_that_has_joined_meanwhile_is_named)
{
    operation_view_t view = view_of();
    cr_assert(run_until(&view, old_cluster(), STEPS__STEP__ACTION__RESTART, "w1"));
    nodes[1] = node_of("w2", "True");
    cr_expect_null(run_until(&view, old_cluster(), STEPS__STEP__ACTION__RESTART, "w2"));
    cr_expect_str_eq(view.op->status->message, "w2 has joined meanwhile, and was left out");
}

Test(upgrade_plan, it_waits_for_a_rotation_and_then_holds_the_machines)
{
    operation_view_t view = view_of();
    view.rotation = "m2";
    cr_expect_null(next_step(&view));
    cr_expect_str_eq(view.op->status->waitingfor, "`troupe rotate` on m2");
    cr_expect(operation_decide(&view).again_ms && !operation_holds_machines(view.op));
    view.rotation = NULL;
    cr_expect(next_step(&view) && operation_holds_machines(view.op));
    view.rotation = "m2"; // it has begun later, and waits
    cr_expect(run_until(&view, old_cluster(), STEPS__STEP__ACTION__RESTART, "w1"));
}
