#include "actors/shared/volumes/verdict_text.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static arena_t arena;
static void tear_down(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(verdict, .fini = tear_down);

static verdict_t whole(void) {
    verdict_t v = verdict_new("a", COPY_SERVING, 10);
    verdict_set_second(&v, "b");
    v.second.state = COPY_READY;
    v.port = VERDICT_FIRST_PORT;
    v.is_whole = true;
    return v;
}

Test(verdict, it_is_read_as_it_was_written)
{
    verdict_t v = whole(), read;
    v.epoch = INT64_C(1800000000000000);
    v.primary.problem = "a \"quoted\" text";
    v.second = (volume_copy_t){.node = "b",
                               .id = 3,
                               .state = COPY_FAILED,
                               .address = "fd00::1",
                               .problem = "",
                               .is_tunnelled = true,
                               .bytes = 7,
                               .term = 9,
                               .stamp = 11,
                               .can_compare = true,
                               .is_heard = true,
                               .leader = "a",
                               .peer = "c"};
    v.is_doubted = v.is_second_away = v.is_moving = v.is_primary_away = v.has_second_lost_power =
        true;
    v.handover = HANDOVER_URGENT;
    v.percent = 0;
    v.compared_wall_s = 12;
    v.comparison = 13;
    v.primary.waits_for = "its own address";
    v.different_bytes = 14;
    cr_assert(verdict_parse(&arena, verdict_print(&arena, &v), &read));
    cr_expect(verdict_is_same(&v, &read));
    cr_expect_eq(read.epoch, v.epoch);
}

Test(verdict, a_damaged_one_is_not_read)
{
    const verdict_t good = whole();
    verdict_t bad[] = {good, good, good, good}, read;
    bad[0].second.node = "a";
    bad[1].primary.node = "";
    bad[2].term = good.epoch + 1;
    bad[3].port = VERDICT_FIRST_PORT + VERDICT_PORTS;
    for (size_t i = 0; i < LENGTH_OF(bad); i++)
        cr_expect_not(verdict_parse(&arena, verdict_print(&arena, &bad[i]), &read), "%zu", i);
    static const char *const texts[] = {NULL, "", "{}", "[]", "7", "{\"primary\":7,\"second\":[]}"};
    for (size_t i = 0; i < LENGTH_OF(texts); i++)
        cr_expect_not(verdict_parse(&arena, texts[i], &read));
}

Test(verdict, after_a_restore_only_a_new_doubt_passes)
{
    const verdict_t old = whole();
    const int64_t restored = old.epoch + VERDICT_STALE_REVISIONS;
    verdict_t next = verdict_next(&old, restored);
    cr_expect_null(verdict_refusal(&old, &next, "a", restored - 1));
    cr_expect_not_null(verdict_refusal(&old, &next, "a", restored));
    cr_expect_not_null(verdict_refusal(&old, &next, NULL, restored));
    verdict_begin_doubt(&next);
    cr_expect_null(verdict_refusal(&old, &next, NULL, restored));
    next.second.is_heard = true;
    cr_expect_not_null(verdict_refusal(&old, &next, NULL, restored));
    cr_expect_not_null(verdict_refusal(&old, &old, NULL, old.epoch));
}

static const char *problem(const verdict_t *v, bool primary_is_ready) {
    const verdict_scene_t scene = {.claim = "ns/c",
                                   .verdict = v,
                                   .primary_is_ready = primary_is_ready,
                                   .second_is_ready = true};
    return or_empty(verdict_problem(&arena, &scene));
}

Test(verdict, only_a_complete_outdated_copy_is_offered_for_promotion)
{
    verdict_t v = whole();
    cr_expect_str_empty(problem(&v, true));
    cr_expect_not(strstr(problem(&v, false), "promote"));
    v.is_whole = false;
    cr_expect(strstr(problem(&v, true), "open TCP port 23000"));
    v.port = 0;
    cr_expect(strstr(problem(&v, true), "already has 1000 volumes"));
    cr_expect(
        strstr(problem(&v, false), "LOSE the newer writes: sudo troupe volume promote ns/c b"));
    v.second.state = COPY_SYNCING;
    cr_expect_not(strstr(problem(&v, false), "promote"));
    v.primary.state = COPY_FAILED;
    cr_expect(strstr(problem(&v, true), "promote ns/c a"));
}

Test(verdict, a_primary_without_files_and_without_a_current_second_copy_is_sent_to_the_backup)
{
    verdict_t v = whole();
    v.is_whole = false;
    v.primary.state = COPY_STOPPED;
    volume_copy_set_reason(&v.primary, COPY_REASON_FILES_MISSING);
    for (v.second.state = COPY_NEW; v.second.state <= COPY_FAILED; v.second.state++)
        cr_expect(
            strstr(problem(&v, true), "--volumes`, and type: sudo troupe volume promote ns/c a"));
    cr_expect_not(strstr(problem(&v, false), "--volumes"));
}

static verdict_t stored(const verdict_t *v) {
    verdict_t read;
    cr_assert(verdict_parse(&arena, verdict_print(&arena, v), &read));
    return read;
}

Test(verdict, the_node_of_a_replaced_copy_is_advised_until_the_volume_is_whole)
{
    verdict_t v = whole();
    verdict_set_second(&v, "c");
    verdict_set_second(&v, "d");
    v = stored(&v);
    cr_expect(strstr(problem(&v, false), "promote ns/c b"));
    verdict_t chosen = v;
    verdict_choose(&chosen, "b");
    cr_expect_null(stored(&chosen).former);
    v.is_whole = true;
    cr_expect_null(stored(&v).former);
}

Test(verdict, a_doubt_names_a_third_node_that_the_latest_record_has)
{
    verdict_t v = whole();
    verdict_begin_doubt(&v);
    cr_expect_null(verdict_find_third(&v));
    v.second.is_heard = true;
    v.second.term = 2;
    v.second.leader = "b";
    v.second.peer = "c";
    cr_expect(strstr(problem(&v, true), "Node c has got a copy"));
    v.primary.is_heard = true;
    v.primary.term = 3;
    v.primary.leader = v.primary.peer = "d";
    cr_expect_str_eq(verdict_find_third(&v), "d");
    v.primary.leader = v.primary.peer = "b";
    cr_expect_null(verdict_find_third(&v));
}

Test(verdict, a_volume_that_cannot_grow_still_has_two_copies)
{
    verdict_t v = whole();
    verdict_scene_t scene = {
        .claim = "default/a", .verdict = &v, .primary_is_ready = true, .second_is_ready = true};
    v.second.problem = "no room to grow";
    cr_expect_not_null(verdict_problem(&arena, &scene));
    cr_expect(verdict_has_two_copies(&scene));
    v.is_doubted = true;
    cr_expect_not(verdict_has_two_copies(&scene));
    v.is_doubted = scene.second_is_ready = false;
    cr_expect_not(verdict_has_two_copies(&scene));
}

Test(verdict, a_current_copy_that_cannot_take_over_is_named_with_its_cause)
{
    verdict_t v = whole();
    v.second.problem = "no-drbd-utils";
    cr_expect(strstr(problem(&v, false), "cannot take over, since that node says: no-drbd-utils"));
    v = whole();
    v.second.state = COPY_SYNCING;
    cr_expect(strstr(problem(&v, true), "until a sync has ended"));
}

Test(verdict, the_former_primary_is_advised_while_a_chosen_copy_does_not_serve)
{
    verdict_t v = whole();
    verdict_choose(&v, "b");
    v = stored(&v);
    cr_expect(strstr(problem(&v, false), "promote ns/c a"));
}

Test(verdict, a_copy_that_has_lost_power_is_offered_with_what_it_may_lack)
{
    verdict_t v = whole();
    v.is_whole = false;
    v.has_second_lost_power = true;
    cr_expect(strstr(problem(&v, false), "b has lost power, and may lack the last confirmed"));
    cr_expect(strstr(problem(&v, false), "promote ns/c b"));
    cr_expect(strstr(problem(&v, true), "b has lost power, and waits for Troupe on a"));
    verdict_set_second(&v, "c");
    cr_expect_not(strstr(problem(&v, false), "has lost power"));
}

Test(verdict, a_difference_waits_for_a_person_and_ends_with_a_choice)
{
    verdict_t v = whole();
    v.is_whole = false;
    v.different_bytes = 8192;
    const verdict_scene_t scene = {
        .claim = "ns/c", .verdict = &v, .primary_is_ready = true, .second_is_ready = true};
    const char *text = verdict_problem(&arena, &scene);
    cr_expect(strstr(text, "differ in at least 8 KiB") && strstr(text, "promote ns/c NODE"));
    cr_expect_not(verdict_is_catching_up(&scene), "an upgrade would wait for ever");
    verdict_choose(&v, "b");
    cr_expect_not(v.different_bytes);
}

Test(verdict, a_problem_has_the_reasons_of_the_nodes_that_are_ready)
{
    verdict_t v = whole();
    v.second.waits_for = "its own address";
    verdict_scene_t scene = {
        .claim = "ns/c", .verdict = &v, .primary_is_ready = true, .second_is_ready = true};
    cr_expect_null(verdict_problem(&arena, &scene), "a wait alone is no problem");
    v.is_whole = false;
    cr_expect(has_suffix(verdict_problem(&arena, &scene), ". Node b waits for its own address."));
    scene.second_is_ready = false;
    cr_expect_null(strstr(verdict_problem(&arena, &scene), "own address"));
}

Test(verdict, promote_is_not_advised_for_a_copy_that_it_would_refuse)
{
    for (int refusal = 0; refusal < 4; refusal++) {
        verdict_t v = whole();
        v.is_whole = false;
        if (refusal == 1) v.percent = 40;
        if (refusal == 2) volume_copy_set_reason(&v.second, COPY_REASON_FILES_MISSING);
        const verdict_scene_t s = {.claim = "ns/c", .verdict = &v, .second_is_ready = refusal != 3};
        cr_expect_eq(!strstr(verdict_problem(&arena, &s), "promote"), refusal > 0, "%d", refusal);
    }
}

Test(verdict, a_node_is_needed_only_for_what_ends_without_a_person)
{
    verdict_t v = whole();
    cr_expect_null(verdict_need_of_node(&v, "b"));
    v.handover = HANDOVER_URGENT;
    cr_expect(verdict_need_of_node(&v, "b") && !verdict_need_of_node(&v, "a"));
    verdict_begin_term(&v);
    cr_expect_null(verdict_need_of_node(&v, "b"), "a broken node can be repaired");
    v.percent = 40;
    cr_expect_not_null(verdict_need_of_node(&v, "b"));
    v.is_primary_away = true;
    cr_expect_null(verdict_need_of_node(&v, "b"));
}

Test(verdict, verify_waits_only_for_a_comparison_that_can_end)
{
    verdict_t v = whole();
    v.primary.can_compare = true;
    cr_expect_not(verdict_expects_comparison(&v), "a node has gone back to release 0.3");
    v.second.can_compare = true;
    cr_expect(verdict_expects_comparison(&v));
    v.is_primary_away = true;
    cr_expect_not(verdict_expects_comparison(&v), "a lost primary leaves the volume whole");
    v.is_primary_away = false;
    v.primary.problem = "no room to grow";
    cr_expect_not(verdict_expects_comparison(&v));
    v.comparison = v.epoch;
    cr_expect(verdict_expects_comparison(&v), "it runs despite the problem");
    v.handover = HANDOVER_GENTLE;
    cr_expect_not(verdict_expects_comparison(&v));
    v.primary.problem = "";
    verdict_begin_term(&v);
    cr_expect_not(verdict_expects_comparison(&v));
    v.percent = 0;
    cr_expect(verdict_expects_comparison(&v), "it follows the sync");
}

Test(verdict, a_disk_that_has_failed_in_a_sync_goes_on_alone_until_the_next_choice)
{
    verdict_t v = whole();
    v.is_whole = false;
    v.primary.state = COPY_FAILED;
    v.primary.waits_for = "your choice of a copy";
    cr_expect_not(verdict_has_failed_in_sync(&v));
    v.second.state = COPY_SYNCING;
    cr_expect(has_suffix(problem(&v, true), "alone, check its disk, and type: sudo troupe volume "
                                            "promote ns/c a"));
    verdict_choose(&v, "a");
    v.is_alone = true;
    v.primary.state = COPY_SERVING;
    verdict_set_second(&v, "c");
    cr_assert(verdict_parse(&arena, verdict_print(&arena, &v), &v));
    cr_expect(strstr(problem(&v, true), "failed during a sync"));
    cr_expect_not(verdict_is_catching_up(
        &(verdict_scene_t){.verdict = &v, .primary_is_ready = true, .second_is_ready = true}));
    verdict_choose(&v, "a");
    cr_expect_not(v.is_alone);
}

Test(verdict, a_new_second_copy_is_compared_after_its_first_sync)
{
    verdict_t v = whole();
    v.compared_wall_s = 1;
    verdict_set_second(&v, "c");
    cr_expect_not(v.compared_wall_s);
}
