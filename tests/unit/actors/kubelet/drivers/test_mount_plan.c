// The order of the steps of a volume.
#include "actors/kubelet/drivers/mount_plan.h"
#include "support/leaks.h"

static const Node__Mount writable, read_only = {.read_only = true};
#define WANTED   .wish = &writable, .want = MOUNT_WANTED
#define RELEASED .want = MOUNT_RELEASED
#define MAY      .is_saved = true, .may_exist = true
#define DONE     MAY, .is_done = true
#define STAGES   .is_known = true, .stages = true
#define GROWS    .is_known = true, .expands = true, .wanted_bytes = 2

Test(mount_plan, each_state_has_its_step)
{
    static const struct {
        const char *what;
        mount_step_t step;
        mount_view_t view;
        mount_t stage;
        size_t pods_len;
        mount_t pods[2];
    } rows[] = {
        {"stage first", MOUNT_STEP_STAGE, {STAGES}, {}, 1, {{WANTED}}},
        {"again if its result is unknown", MOUNT_STEP_STAGE, {STAGES}, {MAY}, 1, {{WANTED}}},
        {"then publish", MOUNT_STEP_PUBLISH, {STAGES}, {DONE}, 1, {{WANTED}}},
        {"not before the attachment", 0, {STAGES, .awaits_attachment = true}, {}, 1, {{WANTED}}},
        {"which may fail",
         MOUNT_STEP_CHECK_LIMIT,
         {STAGES, .awaits_attachment = true, .checks_limit = true},
         {},
         1,
         {{WANTED}}},
        {"mounted", 0, {STAGES}, {DONE}, 1, {{WANTED, DONE}}},
        {"mounted, and the driver is away", 0, {}, {DONE}, 1, {{WANTED, DONE}}},
        {"republish",
         MOUNT_STEP_PUBLISH,
         {STAGES, .republishes = true},
         {DONE},
         1,
         {{WANTED, DONE}}},
        {"found after a restart", 0, {STAGES}, {MAY}, 1, {{MAY}}},
        {"unpublish", MOUNT_STEP_UNPUBLISH, {STAGES}, {DONE}, 1, {{RELEASED, MAY}}},
        {"forget", MOUNT_STEP_FORGET, {STAGES}, {DONE}, 1, {{RELEASED, .is_saved = true}}},
        {"drop", MOUNT_STEP_DROP, {STAGES}, {DONE}, 1, {{RELEASED}}},
        {"one pod's pause does not hold the other",
         MOUNT_STEP_PUBLISH,
         {STAGES},
         {DONE},
         2,
         {{RELEASED, MAY, .retry = {9}}, {WANTED}}},
        {"unstage", MOUNT_STEP_UNSTAGE, {STAGES}, {MAY}},
        {"not after a final error", MOUNT_STEP_FORGET, {STAGES}, {.is_saved = true}},
        {"the end", MOUNT_STEP_DROP_VOLUME, {STAGES}},
        {"expand", MOUNT_STEP_EXPAND, {GROWS}, {}, 1, {{WANTED, DONE}}},
        {"not read-only", 0, {GROWS}, {}, 1, {{.wish = &read_only, .want = MOUNT_WANTED, DONE}}},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        mount_t pods[] = {rows[i].pods[0], rows[i].pods[1]};
        mount_state_t state = {rows[i].stage,
                               {(mount_t *[]){&pods[0], &pods[1]}, rows[i].pods_len}};
        cr_expect_eq(mount_plan(&state, &rows[i].view).step, rows[i].step, "%s", rows[i].what);
    }
}

Test(mount_plan, a_pod_waits_for_one_attempt_to_expand)
{
    mount_t pod = {WANTED, DONE};
    mount_state_t state = {.pods = {&(mount_t *){&pod}, 1}};
    const mount_view_t view = {GROWS};
    cr_expect_not(mount_is_ready(&state, &pod, &view));
    state.tried_bytes = view.wanted_bytes;
    mount_retry_later(&state.growth, 0);
    cr_expect(mount_is_ready(&state, &pod, &view));
    cr_expect_eq(mount_plan(&state, &view).wake_ms, MOUNT_RETRY_FIRST_MS);
}
