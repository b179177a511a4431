// Decisions that test_replicas_sim does not check.
#include "actors/kubelet/replicas/replica_plan.h"
#include "support/leaks.h"

enum { SMALL = 16 << 20, LARGE = 200 << 20, SLACK = 1 << 20, TERM = 7 };

// Node a has grown its file as the second copy, and now serves.
static int64_t reported_bytes(int64_t device_bytes, int64_t files_bytes) {
    const verdict_t verdict = {.primary = {.node = "a",
                                           .state = COPY_STOPPED,
                                           .id = 1,
                                           .term = TERM,
                                           .bytes = LARGE,
                                           .address = "",
                                           .problem = "",
                                           .leader = "",
                                           .peer = ""},
                               .second = {.node = "b",
                                          .state = COPY_STOPPED,
                                          .id = 2,
                                          .bytes = SMALL,
                                          .address = "",
                                          .problem = "",
                                          .leader = "",
                                          .peer = ""},
                               .term = TERM,
                               .epoch = TERM};
    Replicas__Record record = {.id = 1, .term = TERM, .peer = "b", .bytes = LARGE};
    Replicas__Setup setup = {.id = 1, .is_attached = true};
    Replicas__Device device = {.is_primary = true, .disk = REPLICA_DISK(GOOD)};
    const Replicas__Facts facts = {.record = &record,
                                   .setup = &setup,
                                   .device = &device,
                                   .device_bytes = device_bytes,
                                   .is_served = true};
    const replica_memory_t memory = {.files_bytes = files_bytes};
    const replica_plan_t plan = replica_plan(&(replica_view_t){.node = "a",
                                                               .facts = &facts,
                                                               .memory = &memory,
                                                               .verdict = &verdict,
                                                               .bytes = SMALL,
                                                               .address = ""});
    cr_assert(plan.writes);
    cr_assert_eq(plan.next.primary.state, COPY_SERVING);
    return plan.next.primary.bytes;
}

Test(replica_plan, a_primary_does_not_report_a_size_that_its_device_lacks)
{
    cr_expect_eq(reported_bytes(SMALL + SLACK, 0), SMALL);
    cr_expect_eq(reported_bytes(LARGE + SLACK, LARGE), LARGE);
}

Test(replica_plan, connections_to_earlier_copies_do_not_count_as_refused)
{
    Replicas__Link link = {0};
    const Replicas__Facts facts = {.setup = &(Replicas__Setup){.link = &link}};
    replica_memory_t memory = {0};
    for (unsigned i = 0; i < 6; i++) {
        link.term = TERM + i / 3;
        replica_memory_end_step(&memory, REPLICA_STEP(CONNECT), NULL, 0);
        replica_memory_read(&memory, &facts);
        cr_expect_eq(memory.connects, i % 3 + 1);
    }
}

Test(replica_plan, a_volume_that_is_deleted_during_a_doubt_stops_on_all_nodes)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict_begin_doubt(&verdict);
    Replicas__Setup setup = {.id = TERM, .is_attached = true};
    Replicas__Device device = {.is_primary = true, .disk = REPLICA_DISK(GOOD)};
    Replicas__Facts facts = {.setup = &setup, .device = &device, .is_mounted = true};
    const replica_memory_t memory = {0};
    replica_view_t view = {.node = "a",
                           .facts = &facts,
                           .memory = &memory,
                           .verdict = &verdict,
                           .address = "",
                           .is_ending = true};
    cr_expect_eq(replica_plan(&view).step, REPLICA_STEP(UNMOUNT));
    view.node = "b";
    device.is_suspended = true;
    cr_expect_eq(replica_plan(&view).step, REPLICA_STEP(EVICT));
    view.node = "a";
    facts = (Replicas__Facts){0};
    const replica_plan_t plan = replica_plan(&view);
    cr_expect(plan.writes && plan.next.primary.state == COPY_STOPPED);
}

Test(replica_plan, a_primary_does_not_outdate_the_copy_that_is_asked_to_take_over)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_READY);
    verdict.is_whole = true;
    Replicas__Setup setup = {.id = TERM, .is_attached = true};
    Replicas__Device device = {.is_primary = true,
                               .is_suspended = true,
                               .disk = REPLICA_DISK(GOOD)};
    const Replicas__Facts facts = {.setup = &setup, .device = &device, .is_mounted = true};
    const replica_view_t view = {.node = "a",
                                 .facts = &facts,
                                 .memory = &(replica_memory_t){0},
                                 .verdict = &verdict,
                                 .address = ""};
    replica_plan_t plan = replica_plan(&view);
    cr_expect(plan.writes && !plan.next.is_whole);
    verdict.handover = HANDOVER_URGENT;
    plan = replica_plan(&view);
    cr_expect(!plan.writes && plan.step == REPLICA_STEP(EVICT));
}

// The primary's file has grown while it was the second copy, and the other node lacked the room.
Test(replica_plan, a_current_copy_takes_over_from_a_primary_with_a_larger_file)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_READY);
    verdict.primary.bytes = verdict.second.bytes = SMALL;
    verdict.is_whole = true;
    verdict.handover = HANDOVER_GENTLE;
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "b", .bytes = LARGE};
    Replicas__Facts facts = {.record = &record};
    replica_view_t view = {.node = "a",
                           .facts = &facts,
                           .memory = &(replica_memory_t){0},
                           .verdict = &verdict,
                           .bytes = LARGE,
                           .address = ""};
    replica_plan_t plan = replica_plan(&view);
    cr_assert(plan.writes && plan.next.primary.state == COPY_STOPPED);
    cr_expect_eq(plan.next.primary.bytes, SMALL);

    verdict.primary.state = COPY_STOPPED;
    verdict.primary.bytes = LARGE;
    record = (Replicas__Record){.id = TERM, .term = TERM, .peer = "a", .bytes = SMALL};
    record.is_flushed = true;
    facts.setup = &(Replicas__Setup){.id = TERM, .is_attached = true};
    facts.device = &(Replicas__Device){.disk = REPLICA_DISK(GOOD)};
    view.node = "b";
    plan = replica_plan(&view);
    cr_expect(plan.writes && streq(plan.next.primary.node, "b"));
}

Test(replica_plan, a_primary_reports_its_failed_disk_before_it_shuts_down)
{
    for (int is_doubted = 0; is_doubted < 2; is_doubted++) {
        verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
        verdict.is_doubted = is_doubted;
        Replicas__Setup setup = {.id = TERM, .is_attached = true};
        Replicas__Device device = {.is_primary = true, .disk = REPLICA_DISK(DETACHED)};
        const Replicas__Facts facts = {.setup = &setup, .device = &device};
        replica_memory_t memory = {0};
        const replica_view_t view = {.node = "a",
                                     .facts = &facts,
                                     .memory = &memory,
                                     .verdict = &verdict,
                                     .address = "",
                                     .is_leaving = true};
        const replica_plan_t plan = replica_plan(&view);
        cr_expect(plan.writes && plan.next.primary.state == COPY_FAILED);
        replica_memory_end_write(&memory, 0);
        cr_expect_eq(replica_plan(&view).step, REPLICA_STEP(DOWN), "it does not wait for ever");
    }
}

// The restore has brought back a small claim. The device has grown since, and the file even more.
Test(replica_plan, after_a_restore_a_primary_reports_its_device_and_keeps_its_file)
{
    enum { DEVICE = 3 * SMALL };
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_READY);
    verdict.primary.bytes = verdict.second.bytes = SMALL;
    verdict.is_whole = true;
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "b", .bytes = LARGE};
    Replicas__Link link = {.term = verdict.term, .address = "", .peer_address = ""};
    Replicas__Setup setup = {.id = TERM, .is_attached = true, .link = &link};
    Replicas__Device device = {.is_primary = true,
                               .connection = REPLICA_CONNECTION(CONNECTED),
                               .disk = REPLICA_DISK(GOOD),
                               .peer_disk = REPLICA_DISK(GOOD)};
    const Replicas__Facts facts = {.record = &record,
                                   .setup = &setup,
                                   .device = &device,
                                   .device_bytes = DEVICE,
                                   .is_served = true};
    const replica_view_t view = {.node = "a",
                                 .facts = &facts,
                                 .memory = &(replica_memory_t){.stamp_polls = 1},
                                 .verdict = &verdict,
                                 .bytes = SMALL,
                                 .address = ""};
    replica_plan_t plan = replica_plan(&view);
    cr_expect(plan.writes && plan.next.primary.bytes == DEVICE);
    verdict.second.bytes = LARGE;
    plan = replica_plan(&view);
    cr_expect(plan.step == REPLICA_STEP(GROW) && plan.record.bytes == LARGE);
}

// The claim asks for more than the nodes may have.
Test(replica_plan, a_second_copy_is_made_with_the_size_of_the_primary)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_NEW);
    verdict.primary.bytes = SMALL;
    const Replicas__Facts facts = {0};
    const replica_memory_t memory = {.granted_epoch = verdict.epoch};
    const replica_plan_t plan = replica_plan(&(replica_view_t){.node = "b",
                                                               .facts = &facts,
                                                               .memory = &memory,
                                                               .verdict = &verdict,
                                                               .bytes = LARGE,
                                                               .address = ""});
    cr_expect_eq(plan.step, REPLICA_STEP(REBUILD));
    cr_expect_eq(plan.record.bytes, SMALL);
}

Test(replica_plan, no_second_copy_is_made_for_a_lost_primary)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_NEW);
    const Replicas__Facts facts = {0};
    const replica_memory_t memory = {.granted_epoch = verdict.epoch};
    const replica_view_t view = {
        .node = "b", .facts = &facts, .memory = &memory, .verdict = &verdict, .address = ""};
    cr_expect_eq(replica_plan(&view).step, REPLICA_STEP(REBUILD));
    verdict.is_primary_away = true;
    cr_expect_not(replica_plan(&view).step);
    verdict.is_primary_away = false;
    verdict.has_second_lost_power = true;
    cr_expect_not(replica_plan(&view).step, "the primary may have lost power, too");
}

Test(replica_plan, a_primary_whose_file_system_cannot_grow_asks_for_a_copy_of_its_whole_device)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_NEW);
    verdict.primary.bytes = SMALL;
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "b", .bytes = LARGE};
    const Replicas__Facts facts = {.record = &record,
                                   .setup = &(Replicas__Setup){.id = TERM, .is_attached = true},
                                   .device = &(Replicas__Device){.is_primary = true,
                                                                 .disk = REPLICA_DISK(GOOD)},
                                   .device_bytes = LARGE,
                                   .is_served = true};
    replica_memory_t memory = {0};
    replica_memory_end_step(&memory, REPLICA_STEP(GROW_FILES), "resize2fs failed", LARGE);
    const replica_plan_t plan = replica_plan(&(replica_view_t){.node = "a",
                                                               .facts = &facts,
                                                               .memory = &memory,
                                                               .verdict = &verdict,
                                                               .bytes = LARGE,
                                                               .address = ""});
    cr_expect(plan.writes && plan.next.primary.bytes == LARGE);
}

Test(replica_plan, a_disk_that_hangs_is_reported_while_a_step_waits_for_it)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_READY);
    verdict.is_whole = true;
    replica_view_t view = {.node = "a",
                           .facts = &(Replicas__Facts){0},
                           .memory = &(replica_memory_t){.device_step = REPLICA_STEP(READ)},
                           .verdict = &verdict,
                           .address = ""};
    cr_expect_not(replica_plan(&view).writes);
    view.is_stalled = true;
    const replica_plan_t plan = replica_plan(&view);
    cr_assert(plan.writes && !plan.step && plan.next.is_whole);
    cr_expect_eq(plan.next.primary.state, COPY_STOPPED);
    cr_expect_eq(plan.next.primary.reason, COPY_REASON_DISK_HANGS);
    verdict = plan.next;
    cr_expect_not(replica_plan(&view).writes);
}

static void break_sync(replica_memory_t *memory, const Replicas__Facts *facts) {
    facts->device->connection = REPLICA_CONNECTION(SYNCING);
    replica_memory_read(memory, facts);
    facts->device->connection = REPLICA_CONNECTION(WAITING);
    replica_memory_read(memory, facts);
}

Test(replica_plan, a_sync_that_keeps_breaking_off_is_reported_and_waits)
{
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_SYNCING);
    verdict.second.address = "10.0.0.2";
    verdict.port = 7700;
    Replicas__Link link = {
        .term = verdict.term, .port = 7700, .address = "10.0.0.1", .peer_address = "10.0.0.2"};
    Replicas__Device device = {.is_primary = true, .disk = REPLICA_DISK(GOOD)};
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "b", .bytes = SMALL};
    Replicas__Setup setup = {.id = TERM, .is_attached = true, .link = &link};
    const Replicas__Facts facts = {.record = &record,
                                   .setup = &setup,
                                   .device = &device,
                                   .device_bytes = SMALL,
                                   .is_served = true};
    replica_memory_t memory = {.files_bytes = SMALL,
                               .granted_epoch = verdict.epoch,
                               .stamp_polls = 100};
    const replica_view_t view = {.node = "a",
                                 .facts = &facts,
                                 .memory = &memory,
                                 .verdict = &verdict,
                                 .address = link.address,
                                 .has_secret = true};
    const unsigned polls[] = {0, 0, 3, 6, 9, 10, 10};
    for (size_t i = 0; i < LENGTH_OF(polls); i++) {
        break_sync(&memory, &facts);
        cr_assert_eq(replica_plan(&view).step == REPLICA_STEP(DISCONNECT), polls[i] > 0);
        device.connection = REPLICA_CONNECTION(OFF);
        for (unsigned left = polls[i]; left; left--) {
            const replica_plan_t plan = replica_plan(&view);
            cr_assert(!plan.step && strstr(plan.next.primary.problem, "MTU"));
            replica_memory_poll(&memory);
        }
        cr_assert_eq(replica_plan(&view).step, REPLICA_STEP(CONNECT));
    }
    break_sync(&memory, &facts);
    device.connection = REPLICA_CONNECTION(OFF);
    verdict.second.address = "10.0.0.3";
    cr_expect_eq(replica_plan(&view).step, REPLICA_STEP(CONNECT), "another peer does not wait");
    device.connection = REPLICA_CONNECTION(CONNECTED);
    device.peer_disk = REPLICA_DISK(GOOD);
    replica_memory_read(&memory, &facts);
    cr_expect_eq(memory.breaks, 0);
}

// Node b has the current second copy, and is asked to take over.
static verdict_t failover_verdict(void) {
    verdict_t verdict = verdict_new("a", COPY_SERVING, TERM);
    verdict.second = volume_copy_new("b", TERM, COPY_READY);
    verdict.is_whole = true;
    verdict.handover = HANDOVER_URGENT;
    return verdict;
}

static replica_plan_t plan_on(const char *node, const verdict_t *verdict,
                              const Replicas__Facts *facts, bool is_ending) {
    return replica_plan(&(replica_view_t){.node = node,
                                          .facts = facts,
                                          .memory = &(replica_memory_t){0},
                                          .verdict = verdict,
                                          .address = "",
                                          .is_ending = is_ending});
}

Test(replica_plan, a_second_copy_that_has_lost_power_begins_a_term_before_it_gets_a_device)
{
    verdict_t verdict = failover_verdict();
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "a", .bytes = SMALL};
    const Replicas__Facts facts = {.record = &record};
    for (int cuts = 0; cuts < 2; cuts++) {
        record.term = verdict.term;
        const replica_plan_t plan = plan_on("b", &verdict, &facts, false);
        cr_assert(plan.writes && !plan.step);
        cr_expect(plan.next.term > verdict.term && !plan.next.is_whole && !plan.next.handover);
        cr_expect(plan.next.has_second_lost_power);
        cr_expect_null(verdict_refusal(&verdict, &plan.next, "b", TERM));
        verdict = plan.next;
        const replica_plan_t up = plan_on("b", &verdict, &facts, false);
        cr_expect(up.step == REPLICA_STEP(UP) && up.may_lack_writes);
    }
    record.leader = "b";
    cr_expect_not(plan_on("b", &verdict, &facts, false).may_lack_writes, "a former primary");
    const replica_plan_t plan = plan_on("a", &verdict, &(Replicas__Facts){0}, false);
    cr_expect(plan.writes && !plan.next.has_second_lost_power, "the primary may go on now");
}

Test(replica_plan, a_second_copy_that_was_flushed_stays_current_over_a_reboot)
{
    const verdict_t verdict = failover_verdict();
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "a", .is_flushed = true};
    const replica_plan_t plan =
        plan_on("b", &verdict, &(Replicas__Facts){.record = &record}, false);
    cr_expect(plan.step == REPLICA_STEP(UP) && !plan.may_lack_writes);
    cr_expect_not(plan.record.is_flushed, "a late step must not bring the field back");
}

Test(replica_plan, a_copy_that_has_lost_power_is_not_current_when_it_goes_to_the_trash)
{
    const verdict_t verdict = failover_verdict();
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "a"};
    const replica_plan_t plan = plan_on("b", &verdict, &(Replicas__Facts){.record = &record}, true);
    cr_expect(plan.writes && !plan.next.is_whole);
}

Test(replica_plan, a_second_copy_is_flushed_before_it_takes_over)
{
    const verdict_t verdict = failover_verdict();
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "a"};
    const Replicas__Facts facts = {.record = &record,
                                   .setup = &(Replicas__Setup){.id = TERM, .is_attached = true},
                                   .device = &(Replicas__Device){.disk = REPLICA_DISK(GOOD)}};
    cr_expect_eq(plan_on("b", &verdict, &facts, false).step, REPLICA_STEP(DISCONNECT));
    record.is_flushed = true;
    const replica_plan_t plan = plan_on("b", &verdict, &facts, false);
    cr_expect(plan.writes && streq(plan.next.primary.node, "b"));
}

Test(replica_plan, a_second_copy_that_has_failed_a_flush_does_not_take_over)
{
    const verdict_t verdict = failover_verdict();
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "a", .is_flushed = true};
    const Replicas__Facts facts = {.record = &record,
                                   .setup = &(Replicas__Setup){.id = TERM, .is_attached = true},
                                   .device = &(Replicas__Device){.disk = REPLICA_DISK(GOOD),
                                                                 .has_failed_flush = true}};
    const replica_plan_t plan = plan_on("b", &verdict, &facts, false);
    cr_assert(plan.writes && !plan.next.is_whole);
    cr_expect(streq(plan.next.primary.node, "a") && plan.next.second.state == COPY_FAILED);
}

Test(replica_plan, a_copy_without_direct_io_is_reported_and_stays_current)
{
    verdict_t verdict = failover_verdict();
    verdict.handover = HANDOVER_NONE;
    const Replicas__Facts facts = {
        .record = &(Replicas__Record){.id = TERM, .term = TERM, .peer = "a"},
        .setup = &(Replicas__Setup){.id = TERM, .is_attached = true, .is_buffered = true},
        .device = &(Replicas__Device){.disk = REPLICA_DISK(GOOD)}};
    const replica_plan_t plan = plan_on("b", &verdict, &facts, false);
    cr_expect(plan.writes && plan.next.is_whole && strstr(plan.next.second.problem, "direct I/O"));
}

Test(replica_plan, an_image_of_a_running_primary_does_not_serve)
{
    verdict_t verdict = failover_verdict();
    verdict.primary.stamp = 20;
    Replicas__Record record = {.id = TERM, .term = TERM, .leader = "a", .peer = "b", .stamp = 19};
    const Replicas__Facts facts = {.record = &record};
    verdict.handover = HANDOVER_NONE;
    const replica_plan_t plan = plan_on("a", &verdict, &facts, false);
    cr_assert(plan.writes && plan.next.is_whole && plan.next.primary.state == COPY_FAILED);
    cr_expect_eq(plan.next.primary.reason, COPY_REASON_GONE_BACK);
    record.stamp = 20;
    cr_expect_eq(plan_on("a", &verdict, &facts, false).step, REPLICA_STEP(UP));
    cr_expect_not(plan_on("a", &verdict, &facts, false).may_lack_writes);
    record.stamp = 0;
    cr_expect_eq(plan_on("a", &verdict, &facts, false).step, REPLICA_STEP(UP), "release 0.3");
}

enum { NOW_S = 1800000000, DAY_S = 24 * 60 * 60, BLOCK = 4096 };

// Node a serves a whole volume.
typedef struct {
    verdict_t verdict;
    Replicas__Record record;
    Replicas__Link link;
    Replicas__Setup setup;
    Replicas__Device device;
    Replicas__Facts facts;
    replica_memory_t memory;
    replica_view_t view;
} served_volume_t;

static void served_init(served_volume_t *s) {
    *s = (served_volume_t){
        .verdict = failover_verdict(),
        .record = {.id = TERM, .term = TERM, .leader = "a", .peer = "b", .bytes = SMALL},
        .link = {.term = TERM, .port = 7700, .address = "10.0.0.1", .peer_address = "10.0.0.2"},
        .setup = {.id = TERM, .is_attached = true, .link = &s->link},
        .device = {.is_primary = true,
                   .connection = REPLICA_CONNECTION(CONNECTED),
                   .disk = REPLICA_DISK(GOOD),
                   .peer_disk = REPLICA_DISK(GOOD)},
        .facts = {.record = &s->record,
                  .setup = &s->setup,
                  .device = &s->device,
                  .device_bytes = SMALL,
                  .is_mounted = true,
                  .is_served = true},
        .memory = {.files_bytes = SMALL, .stamp_polls = 1},
        .view = {.node = "a",
                 .facts = &s->facts,
                 .memory = &s->memory,
                 .verdict = &s->verdict,
                 .bytes = SMALL,
                 .address = "10.0.0.1",
                 .has_secret = true,
                 .now_wall_s = NOW_S}};
    s->verdict.handover = HANDOVER_NONE;
    s->verdict.port = s->link.port;
    s->verdict.second.address = s->link.peer_address;
    s->verdict.primary.can_compare = s->verdict.second.can_compare = true;
}

// Stores each write, and returns the first plan without one.
static replica_plan_t next_step(served_volume_t *s) {
    for (int i = 0; i < 4; i++) {
        const replica_plan_t plan = replica_plan(&s->view);
        replica_memory_begin(&s->memory, &plan);
        if (plan.step) replica_memory_end_step(&s->memory, plan.step, NULL, 0);
        if (!plan.writes) return plan;
        s->verdict = plan.next;
        replica_memory_end_write(&s->memory, plan.next.epoch);
    }
    cr_assert_fail("the verdict keeps changing");
    return (replica_plan_t){0};
}

Test(replica_plan, copies_are_compared_once_a_month_and_one_at_a_time)
{
    served_volume_t s;
    served_init(&s);
    s.verdict.compared_wall_s = NOW_S - 29 * DAY_S;
    cr_expect_not(next_step(&s).step);
    s.view.now_wall_s += DAY_S;
    s.view.is_busy = true;
    cr_expect_not(next_step(&s).step);
    s.view.is_busy = false;
    cr_assert_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
    s.device.is_comparing = true;
    cr_expect(!next_step(&s).step && s.verdict.comparison && s.verdict.is_whole);
    s.device.is_comparing = false;
    cr_expect(!next_step(&s).step && !s.verdict.comparison);
    cr_expect_eq(s.verdict.compared_wall_s, s.view.now_wall_s);
}

Test(replica_plan, a_comparison_that_was_interrupted_or_asked_for_again_does_not_count)
{
    served_volume_t s;
    served_init(&s);
    cr_assert_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
    replica_memory_read(&s.memory, &(Replicas__Facts){0});
    cr_assert_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
    s.verdict = verdict_next(&s.verdict, 0);
    verdict_request_comparison(&s.verdict);
    cr_expect(next_step(&s).step == REPLICA_STEP(COMPARE) && !s.verdict.compared_wall_s);
}

Test(replica_plan, a_pair_of_mixed_versions_keeps_the_old_options_and_is_compared_later)
{
    served_volume_t s;
    served_init(&s);
    for (int is_new = 0; is_new < 2; is_new++) {
        s.verdict.second.can_compare = is_new;
        s.device.connection = REPLICA_CONNECTION(CONNECTED);
        s.verdict.is_whole = true;
        cr_expect_eq(next_step(&s).step, is_new ? REPLICA_STEP(COMPARE) : REPLICA_STEP(NONE));
        s.device.connection = REPLICA_CONNECTION(OFF);
        s.verdict.is_whole = false;
        replica_memory_end_rest(&s.memory);
        const replica_plan_t plan = next_step(&s);
        cr_expect(plan.step == REPLICA_STEP(CONNECT) && plan.link.can_compare == is_new);
    }
}

Test(replica_plan, copies_that_differ_stay_apart_unless_only_former_metadata_differ)
{
    for (int is_stale = 0; is_stale < 2; is_stale++) {
        served_volume_t s;
        served_init(&s);
        cr_assert_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
        s.device.behind_bytes = 2L * BLOCK;
        cr_assert(next_step(&s).step == REPLICA_STEP(DISCONNECT) && !s.verdict.compared_wall_s);
        s.device.connection = REPLICA_CONNECTION(OFF);
        s.device.is_suspended = true;
        s.facts.stale_bytes = is_stale ? 2L * BLOCK : BLOCK;
        cr_assert(next_step(&s).step == REPLICA_STEP(RESUME) && !s.verdict.is_whole);
        cr_expect_eq(s.verdict.different_bytes, is_stale ? 0 : 2L * BLOCK);
        s.device.is_suspended = false;
        cr_expect_eq(next_step(&s).step, is_stale ? REPLICA_STEP(CONNECT) : REPLICA_STEP(NONE));
    }
}

Test(replica_plan, a_primary_asks_for_a_comparison_only_after_an_unclean_boot)
{
    for (int is_clean = 0; is_clean < 2; is_clean++) {
        served_volume_t s;
        served_init(&s);
        s.verdict.compared_wall_s = NOW_S;
        s.record.is_flushed = is_clean;
        s.facts = (Replicas__Facts){.record = &s.record};
        cr_expect_eq(next_step(&s).step, REPLICA_STEP(UP));
        cr_expect_eq(s.verdict.compared_wall_s, is_clean ? NOW_S : 0);
    }
}

Test(replica_plan, the_second_copy_brings_back_a_difference_that_a_restore_has_removed)
{
    served_volume_t s;
    served_init(&s);
    s.view.node = "b";
    s.verdict.primary.address = "10.0.0.2";
    s.device = (Replicas__Device){.disk = REPLICA_DISK(GOOD)};
    s.record.different_bytes = BLOCK;
    cr_expect(!next_step(&s).step && !s.verdict.is_whole && s.verdict.different_bytes == BLOCK);
}

Test(replica_plan, a_node_reports_what_it_waits_for_until_that_is_there)
{
    served_volume_t s;
    served_init(&s);
    s.verdict.compared_wall_s = NOW_S;
    s.view.bytes = LARGE;
    cr_assert_not(next_step(&s).step);
    cr_expect_str_eq(s.verdict.primary.waits_for, "the second copy to grow");
    s.view.bytes = SMALL;
    s.verdict.is_whole = s.view.has_secret = false;
    s.device.connection = REPLICA_CONNECTION(OFF);
    cr_assert_not(next_step(&s).step);
    cr_expect(strstr(s.verdict.primary.waits_for, "Secret"));
    s.view.has_secret = true;
    cr_expect(next_step(&s).step == REPLICA_STEP(CONNECT) && !s.verdict.primary.waits_for);
}

Test(replica_plan, a_missing_second_copy_is_reported_while_it_cannot_be_made_anew)
{
    verdict_t verdict = failover_verdict();
    verdict_begin_term(&verdict);
    verdict.is_primary_away = true;
    const replica_plan_t plan = plan_on("b", &verdict, &(Replicas__Facts){0}, false);
    cr_expect(plan.writes && plan.next.second.reason == COPY_REASON_FILES_MISSING);
}

Test(replica_plan, a_copy_that_replaces_an_older_image_gets_a_later_stamp)
{
    served_volume_t s;
    served_init(&s);
    s.view.node = "b";
    s.verdict.second.stamp = 20;
    s.record.stamp = 19;
    s.record.is_flushed = true;
    s.facts = (Replicas__Facts){.record = &s.record};
    const replica_plan_t plan = next_step(&s);
    cr_expect(plan.step == REPLICA_STEP(REBUILD) && plan.record.stamp > 20);
}

Test(replica_plan, a_running_primary_that_has_gone_back_stops_and_leaves_the_volume_whole)
{
    served_volume_t s;
    served_init(&s);
    s.record.stamp = 1;
    s.verdict.primary.stamp = 2;
    s.device.connection = REPLICA_CONNECTION(OFF);
    s.device.is_suspended = true;
    cr_expect_eq(next_step(&s).step, REPLICA_STEP(EVICT));
    cr_expect(s.verdict.is_whole);
}

Test(replica_plan, a_damaged_second_copy_outlasts_a_power_cut_of_both_nodes)
{
    served_volume_t s;
    served_init(&s);
    s.view.node = "b";
    s.record.id = s.verdict.second.id;
    s.record.is_damaged = true;
    s.facts = (Replicas__Facts){.record = &s.record};
    cr_expect_not(next_step(&s).step);
    cr_expect(!s.verdict.is_whole && s.verdict.second.state == COPY_FAILED);
    cr_expect_not(next_step(&s).step, "the primary may never return");
    s.verdict.has_second_lost_power = false; // the primary has written
    cr_expect_eq(next_step(&s).step, REPLICA_STEP(REBUILD));
}

Test(replica_plan, comparisons_that_keep_breaking_off_get_a_back_off)
{
    served_volume_t s;
    served_init(&s);
    for (int i = 0; i < 3; i++) {
        cr_assert_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
        s.device.is_comparing = true;
        replica_memory_read(&s.memory, &s.facts);
        s.device.is_comparing = false;
        replica_memory_read(&s.memory, &(Replicas__Facts){0});
    }
    cr_expect_not(next_step(&s).step);
    served_volume_t asked = s;
    asked.view.verdict = &asked.verdict;
    asked.view.memory = &asked.memory;
    asked.verdict = verdict_next(&s.verdict, 0);
    asked.verdict.comparison = asked.verdict.epoch;
    cr_expect_eq(next_step(&asked).step, REPLICA_STEP(COMPARE), "a person has asked");
    while (s.memory.compare_polls) replica_memory_poll(&s.memory);
    s.memory.stamp_polls = 1;
    cr_expect_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
}

// Release 0.3 on the primary's node has dropped the difference from the verdict, and has connected.
Test(replica_plan, a_difference_that_a_sync_has_overwritten_does_not_come_back)
{
    served_volume_t s;
    served_init(&s);
    s.view.node = "b";
    s.verdict.primary.address = s.link.peer_address;
    s.record.different_bytes = BLOCK;
    s.device = (Replicas__Device){.disk = REPLICA_DISK(GOOD), .peer_disk = REPLICA_DISK(GOOD)};
    for (; s.device.connection < REPLICA_CONNECTION(CONNECTED); s.device.connection++)
        cr_expect_not(replica_record_note_connection(&s.record, &s.device));
    s.device.behind_bytes = BLOCK;
    cr_expect_not(replica_record_note_connection(&s.record, &s.device));
    cr_assert_eq(s.record.different_bytes, BLOCK);
    s.device.behind_bytes = 0;
    cr_expect(replica_record_note_connection(&s.record, &s.device));
    cr_expect(!next_step(&s).step && s.verdict.is_whole && !s.verdict.different_bytes);
}

Test(replica_plan, a_connection_of_an_earlier_release_ends_the_flushed_state)
{
    Replicas__Record record = {.is_flushed = true};
    Replicas__Device device = {0};
    cr_expect(!replica_record_note_connection(&record, &device) && record.is_flushed);
    device.connection = REPLICA_CONNECTION(WAITING);
    cr_expect(replica_record_note_connection(&record, &device) && !record.is_flushed);
    cr_expect_not(replica_record_note_connection(&record, &device));
}

Test(replica_plan, a_restored_difference_ends_if_a_copy_was_replaced_since)
{
    for (int is_replaced = 0; is_replaced < 2; is_replaced++) {
        verdict_t verdict = failover_verdict();
        verdict_begin_doubt(&verdict);
        verdict.different_bytes = BLOCK;
        Replicas__Record record = {
            .id = TERM + is_replaced, .term = TERM, .leader = "a", .peer = "a"};
        const replica_plan_t plan =
            plan_on("b", &verdict, &(Replicas__Facts){.record = &record}, false);
        cr_expect(plan.writes && plan.next.different_bytes == (is_replaced ? 0 : BLOCK));
    }
}

Test(replica_plan, a_comparison_counts_only_if_the_device_has_read_its_size)
{
    static const int64_t wrap = INT64_C(1) << 41;
    const int64_t starts[] = {0, SMALL, wrap - BLOCK};
    for (size_t i = 0; i < 2 * LENGTH_OF(starts); i++) {
        const bool is_short = i % 2;
        served_volume_t s;
        served_init(&s);
        s.device.read_bytes = starts[i / 2];
        replica_memory_read(&s.memory, &s.facts);
        cr_assert_eq(next_step(&s).step, REPLICA_STEP(COMPARE));
        s.device.read_bytes = (s.device.read_bytes + SMALL - (is_short ? BLOCK : 0)) % wrap;
        replica_memory_read(&s.memory, &s.facts);
        cr_expect_eq(next_step(&s).step, is_short ? REPLICA_STEP(COMPARE) : REPLICA_STEP(NONE));
        cr_expect_eq(s.verdict.compared_wall_s, is_short ? 0 : NOW_S, "row %zu", i);
    }
}

Test(replica_plan, a_former_primary_that_has_lost_power_is_compared_and_not_overwritten)
{
    served_volume_t s;
    served_init(&s);
    s.view.node = s.record.leader = "b";
    s.verdict = verdict_next(&s.verdict, 0);
    verdict_begin_term(&s.verdict);
    s.verdict.compared_wall_s = NOW_S;
    s.facts = (Replicas__Facts){.record = &s.record};
    const replica_plan_t plan = next_step(&s);
    cr_expect(plan.step == REPLICA_STEP(UP) && !plan.may_lack_writes);
    cr_expect_not(s.verdict.compared_wall_s);
}

Test(replica_plan, a_takeover_stores_the_marks_of_a_comparison)
{
    enum { MARKS, NO_COMPARISON, FAILED_DISK, FORMER_METADATA, CASES };
    for (int i = 0; i < CASES; i++) {
        verdict_t verdict = failover_verdict();
        verdict.comparison = i == NO_COMPARISON ? 0 : TERM;
        if (i == FAILED_DISK) verdict.primary.state = COPY_FAILED;
        const Replicas__Facts facts = {
            .record =
                &(Replicas__Record){.id = TERM, .term = TERM, .peer = "a", .is_flushed = true},
            .setup = &(Replicas__Setup){.id = TERM, .is_attached = true},
            .device = &(Replicas__Device){.disk = REPLICA_DISK(GOOD),
                                          .peer_disk = REPLICA_DISK(UNKNOWN),
                                          .behind_bytes = BLOCK},
            .stale_bytes = i == FORMER_METADATA ? BLOCK : 0};
        const replica_plan_t plan = plan_on("b", &verdict, &facts, false);
        cr_assert(plan.writes && streq(plan.next.primary.node, "b"));
        cr_expect_eq(plan.next.different_bytes, i == MARKS ? BLOCK : 0, "case %d", i);
    }
}

Test(replica_plan, a_copy_that_release_0_3_has_connected_is_not_flushed)
{
    const verdict_t verdict = failover_verdict();
    Replicas__Record record = {.id = TERM, .term = TERM, .peer = "a", .is_flushed = true};
    const replica_plan_t plan =
        plan_on("b", &verdict, &(Replicas__Facts){.record = &record, .was_connected = true}, false);
    cr_expect(plan.writes && !plan.next.is_whole && plan.next.has_second_lost_power);
}

Test(replica_plan, a_primary_that_stays_alone_gets_no_sync)
{
    served_volume_t s;
    served_init(&s);
    s.verdict.is_whole = false;
    s.verdict.is_alone = true;
    s.device.connection = REPLICA_CONNECTION(OFF);
    cr_expect(!next_step(&s).step && s.verdict.primary.state == COPY_SERVING);
    s.view.node = "b";
    s.facts = (Replicas__Facts){0};
    cr_expect_not(next_step(&s).step);
    s.verdict.is_alone = false;
    cr_expect_eq(next_step(&s).step, REPLICA_STEP(REBUILD));
}

Test(replica_plan, a_failed_primary_waits_for_a_takeover_only_while_the_volume_is_whole)
{
    for (int is_whole = 0; is_whole < 2; is_whole++) {
        served_volume_t s;
        served_init(&s);
        s.verdict.is_whole = is_whole;
        s.device.disk = REPLICA_DISK(DETACHED);
        s.device.peer_disk = is_whole ? REPLICA_DISK(GOOD) : REPLICA_DISK(PARTIAL);
        cr_expect_not(next_step(&s).step);
        cr_expect(strstr(s.verdict.primary.waits_for, is_whole ? "take over" : "your choice"));
    }
}

Test(replica_plan, a_copy_that_differs_is_no_spare_in_the_trash)
{
    for (int differs = 0; differs < 2; differs++) {
        served_volume_t s;
        served_init(&s);
        s.view.node = "b";
        s.view.is_ending = true;
        s.record.is_flushed = true;
        s.verdict.is_whole = false;
        s.verdict.different_bytes = differs ? BLOCK : 0;
        s.facts = (Replicas__Facts){.record = &s.record};
        const replica_plan_t plan = next_step(&s);
        cr_assert_eq(plan.step, REPLICA_STEP(TRASH));
        cr_expect_eq(replica_record_is_spare(&plan.record, "b"), !differs);
    }
}
