// Who is silent, and since when that counts.
#include "actors/apiserver/cluster/liveness.h"
#include "support/leaks.h"

enum { NOTHING = -1, ALIVE, SILENT };

static bool expect_news(listener_t *listener, const liveness_t *l, int64_t now_ms, int silent) {
    node_news_list_t news = {0};
    int64_t next_ms;
    bool wants_check = listener_news(listener, l, now_ms, &news, &next_ms);
    cr_expect_eq(news.len, silent < 0 ? 0 : 1, "at %d: %zu", (int)now_ms, news.len);
    if (news.len) cr_expect_eq(news.at[0].silent, silent, "at %d", (int)now_ms);
    vec_done(&news);
    return wants_check;
}

static void check(liveness_t *l, int64_t from_ms, int64_t to_ms) {
    cr_expect(liveness_begin_check(l, from_ms));
    cr_expect_not(liveness_begin_check(l, from_ms + 1));
    liveness_end_check(l, to_ms);
}

Test(liveness, silence_counts_from_when_somebody_could_be_heard)
{
    liveness_t l = {0};
    listener_t listener = {.silent_after_ms = 800};
    liveness_heard(&l, "n", 1, 1000);
    expect_news(&listener, &l, 1000, ALIVE);
    check(&l, 1400, 1401);
    expect_news(&listener, &l, 1799, NOTHING);
    l.since_ms = 3000; // asleep until then
    expect_news(&listener, &l, 3000, NOTHING);
    check(&l, 3400, 3401);
    expect_news(&listener, &l, 3799, NOTHING);
    expect_news(&listener, &l, 3800, SILENT);
    liveness_heard(&l, "n", 1, 3900);
    expect_news(&listener, &l, 3900, ALIVE);
    listener_done(&listener);
    liveness_done(&l);
    ASSERT_NO_LEAKS();
}

Test(liveness, a_late_check_starts_the_time_anew_once)
{
    liveness_t l = {0};
    listener_t listener = {.silent_after_ms = 800};
    liveness_heard(&l, "n", 1, 1000);
    cr_expect_not(expect_news(&listener, &l, 1399, ALIVE));
    cr_expect(expect_news(&listener, &l, 1400, NOTHING));
    cr_expect(expect_news(&listener, &l, 5000, NOTHING), "the store has not answered");
    check(&l, 1400, 5000);
    cr_expect_not(expect_news(&listener, &l, 5399, NOTHING));
    cr_expect(expect_news(&listener, &l, 5400, NOTHING));
    check(&l, 5400, 5700);
    expect_news(&listener, &l, 5799, NOTHING);
    expect_news(&listener, &l, 5800, SILENT);
    listener_done(&listener);
    liveness_done(&l);
    ASSERT_NO_LEAKS();
}

Test(liveness, a_late_check_does_not_undo_a_timeout)
{
    liveness_t l = {0};
    listener_t listener = {.silent_after_ms = 800};
    liveness_heard(&l, "n", 1, 1000);
    check(&l, 1400, 1401);
    expect_news(&listener, &l, 1800, SILENT);
    check(&l, 2000, 5000);
    cr_expect_not(expect_news(&listener, &l, 5000, NOTHING));
    cr_expect_not(expect_news(&listener, &l, 9000, NOTHING));
    listener_done(&listener);
    liveness_done(&l);
    ASSERT_NO_LEAKS();
}

Test(liveness, a_node_that_starts_again_with_a_lower_incarnation_is_alive)
{
    liveness_t l = {0};
    listener_t listener = {.silent_after_ms = 800};
    liveness_heard(&l, "n", 9000, 1000);
    expect_news(&listener, &l, 1000, ALIVE);
    check(&l, 1400, 1401);
    expect_news(&listener, &l, 1800, SILENT);
    liveness_heard(&l, "n", 5, 3000);
    liveness_heard(&l, "n", 9000, 1000); // passed on late by another API server
    expect_news(&listener, &l, 3000, ALIVE);
    listener_done(&listener);
    liveness_done(&l);
    ASSERT_NO_LEAKS();
}
