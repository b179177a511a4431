#include "actors/shared/page/page_rows.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"

// Returns the lines that a change to this pod adds.
static const char *lines_of(arena_t *arena, page_feed_t *feed, const char *status) {
    const char *json = arena_printf(
        arena,
        "{\"metadata\":{\"namespace\":\"ns\",\"name\":\"web-abc-1\",\"labels\":{\"pod-template-"
        "hash\":\"abc\"},\"ownerReferences\":[{\"name\":\"web-abc\",\"controller\":true}]},"
        "\"spec\":{\"containers\":[{\"name\":\"c\"}]},\"status\":%s}",
        status);
    void *pod;
    why_t why;
    cr_assert_eq(json_read_msg(arena, &core__pod__descriptor, json, strlen(json), true, &pod, &why),
                 ERR_OK, "%s", why.text);
    record_t *record = record_new(pod);
    text_reset(&feed->changes);
    page_rows_of_object(feed, NULL, record);
    record_unref(&record);
    return text_str(&feed->changes);
}

Test(page_rows, a_pod_has_the_most_exact_reason_why_it_waits)
{
    static const char *const rows[][2] = {
        {"{\"conditions\":[{\"type\":\"PodScheduled\",\"status\":\"False\",\"message\":\"no "
         "\\\"room\\\"\"}]}",
         "\"why\":\"no \\\"room\\\"\""},
        {"{\"conditions\":[{\"type\":\"Ready\",\"status\":\"False\",\"message\":\"unready\"}],"
         "\"containerStatuses\":[{\"state\":{\"waiting\":{\"message\":\"no image\"}}}]}",
         "\"why\":\"no image\""},
        {"{\"phase\":\"Succeeded\",\"conditions\":[{\"type\":\"Ready\",\"status\":\"False\","
         "\"reason\":\"PodCompleted\"}]}",
         "\"why\":\"\""},
    };
    arena_t arena = {0};
    page_feed_t feed = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *lines = lines_of(&arena, &feed, rows[i][0]);
        cr_expect(strstr(lines, rows[i][1]) && strstr(lines, "\"deployment\":\"web\""), "%s",
                  lines);
    }
    page_feed_done(&feed);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(page_rows, a_feed_has_only_changes_and_a_new_page_gets_the_rows)
{
    page_feed_t feed = {.now_ms = 5};
    text_t first = TEXT_HEAP;
    page_feed_set(&feed, "t", "a\"\n", "1");
    page_feed_set(&feed, "t", "a\"\n", "1");
    page_feed_set(&feed, "t", "b", "2");
    page_feed_set(&feed, "t", "b", NULL);
    page_feed_set(&feed, "t", "b", NULL);
    page_feed_note(&feed, "clock", "{}");
    cr_expect_str_eq(feed.changes.at, "[5,\"t\",\"a\\\"\\n\",1]\n[5,\"t\",\"b\",2]\n"
                                      "[5,\"t\",\"b\",null]\n[5,\"clock\",\"\",{}]\n");
    page_feed_print_rows(&feed, &first);
    cr_expect_str_eq(first.at, "[5,\"t\",\"a\\\"\\n\",1]\n");
    text_done(&first);
    page_feed_done(&feed);
    ASSERT_NO_LEAKS();
}
