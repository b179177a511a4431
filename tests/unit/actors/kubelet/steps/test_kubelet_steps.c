// A node does each step of an operation once, and in the order of the numbers.
#include "actors/kubelet/kubelet.h"
#include "support/api_rig.h"
#include "support/leaks.h"
#include "troupe/steps.pb-c.h"

enum { STEP_MS = 5000 };

static int64_t step_ms;
static char story[256]; // "did N" for the node's work; "got N" or the error for each stream

static void tell(const char *what, int64_t number) {
    (void)snprintf(story + strlen(story), sizeof story - strlen(story), "%s %lld; ", what,
                   (long long)number);
}

static int64_t do_step(void *arg, const Steps__Step *step, arena_t *arena, Steps__Report *report) {
    if (report) tell("did", step->number);
    return step_ms;
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    const Steps__Step *step = args;
    actor_open(me, "kubelet/n1", &step->base, 8, (uint64_t)step->number);
    return ERR_OK;
}

static void on_report(actor_t *me, const message_t *msg, const void *body) {
    if (((const Steps__Report *)body)->has_ended) tell("got", (int64_t)msg->tag);
}

static void on_end(actor_t *me, const message_t *msg, const void *body) {
    const bool is_end =
        ((const ProtobufCMessage *)body)->descriptor == &actor__stream_end__descriptor;
    const err_t err =
        is_end ? ((const Actor__StreamEnd *)body)->err : ((const Actor__Failure *)body)->err;
    if (err) tell(err_name(err), (int64_t)msg->tag);
}

static const handler_t rows[] = {{&steps__report__descriptor, on_report},
                                 {&actor__stream_end__descriptor, on_end},
                                 {&actor__failure__descriptor, on_end},
                                 {NULL}};
static const actor_def_t sender = {.role = "test", .start = start, .handlers = rows};

// Each sender is a process of its own. Returns its name.
static const char *send_step(api_rig_t *rig, const char *operation, int64_t number,
                             int64_t wait_ms) {
    static int count;
    Steps__Step *step = msg_new(&rig->arena, &steps__step__descriptor);
    const char *name = arena_printf(&rig->arena, "s%d", ++count);
    step->operation = operation;
    step->number = number;
    step->action = STEPS__STEP__ACTION__MEASURE;
    cr_assert_eq(sim_spawn(rig->sim, name, name, &sender, name, step, NULL), ERR_OK);
    rig_run(rig, wait_ms);
    return name;
}

static api_rig_t *new_node(void) {
    static const kubelet_args_t args = {.simulated = true, .sim_step = do_step};
    api_rig_t *rig = rig_new(1);
    *story = 0;
    step_ms = STEP_MS;
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, NULL), ERR_OK);
    rig_run(rig, 1000);
    return rig;
}

static void expect_story(api_rig_t **rig, const char *wanted) {
    cr_expect_str_eq(story, wanted);
    rig_destroy(rig);
    ASSERT_NO_LEAKS();
}

Test(kubelet_steps, a_step_outlives_its_stream_and_keeps_its_result)
{
    api_rig_t *rig = new_node();
    sim_crash_process(rig->sim, send_step(rig, "a", 1, 100));
    rig_run(rig, 2 * STEP_MS);
    (void)send_step(rig, "a", 1, 100);
    expect_story(&rig, "did 1; got 1; ");
}

Test(kubelet_steps, one_without_an_operation_ends_with_its_stream)
{
    api_rig_t *rig = new_node();
    sim_crash_process(rig->sim, send_step(rig, "", 1, 100));
    rig_run(rig, 2 * STEP_MS);
    expect_story(&rig, "");
}

Test(kubelet_steps, one_that_has_no_stream_for_minutes_ends_and_can_begin_again)
{
    api_rig_t *rig = new_node();
    step_ms = 3 * 60 * 1000;
    sim_crash_process(rig->sim, send_step(rig, "a", 1, 100));
    rig_run(rig, step_ms + 1000);
    cr_expect_str_eq(story, "");
    (void)send_step(rig, "a", 1, step_ms + 1000);
    expect_story(&rig, "did 1; got 1; ");
}

Test(kubelet_steps, a_later_step_ends_the_earlier_one_which_is_then_refused)
{
    api_rig_t *rig = new_node();
    (void)send_step(rig, "a", 1, 100);
    (void)send_step(rig, "a", 2, 2 * STEP_MS);
    (void)send_step(rig, "a", 1, 2 * STEP_MS);
    (void)send_step(rig, "b", 1, 2 * STEP_MS);
    expect_story(&rig, "UNAVAILABLE 1; did 2; got 2; CONFLICT 1; did 1; got 1; ");
}
