// workqueue: which key comes out, and when. The test holds the clock.
#include "runtime/base/rng.h"
#include "runtime/client/workqueue.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>
#include <signal.h>

static workqueue_t new_queue(void) {
    workqueue_t q;
    workqueue_init(&q, 0, 0);
    return q;
}

Test(workqueue, a_key_comes_once_however_often_it_is_added)
{
    workqueue_t q = new_queue();
    workqueue_add(&q, "a");
    workqueue_add(&q, "b");
    workqueue_add(&q, "a");
    cr_assert_str_eq(workqueue_next(&q, 0), "a");
    cr_assert_str_eq(workqueue_next(&q, 0), "b");
    cr_assert_null(workqueue_next(&q, 0));
    workqueue_finish(&q, "a");
    workqueue_finish(&q, "b");
    cr_assert_null(workqueue_next(&q, 0));
    cr_assert_eq(map_len(&q.items), 0);
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, what_is_added_while_processed_comes_again_when_done)
{
    workqueue_t q = new_queue();
    workqueue_add(&q, "a");
    workqueue_next(&q, 0);
    workqueue_add(&q, "a");
    cr_assert_null(workqueue_next(&q, 0));
    workqueue_finish(&q, "a");
    cr_assert_str_eq(workqueue_next(&q, 0), "a");
    workqueue_finish(&q, "a");
    cr_assert_null(workqueue_next(&q, 0));
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

// What changes in a burst is worked on at its start and once a rest, and nothing of it is
// forgotten.
Test(workqueue, a_key_rests_between_two_times)
{
    workqueue_t q = new_queue();
    q.rest_ms = 20;
    int times = 0;
    int64_t last_ms = 0;
    for (int64_t now_ms = 1000; now_ms < 1100; now_ms++) {
        if (now_ms < 1050) workqueue_add(&q, "a");
        if (!workqueue_next(&q, now_ms)) continue;
        workqueue_finish(&q, "a");
        last_ms = now_ms;
        times++;
    }
    cr_assert_eq(times, 4); // at 1000, 1020, 1040, 1060
    cr_assert_eq(last_ms, 1060);
    cr_assert_eq(map_len(&q.items), 0);
    workqueue_add_after(&q, "a", 1100, 5);
    cr_assert_str_eq(workqueue_next(&q, 1105), "a");
    workqueue_add_after(&q, "a", 1105, 70); // later than its rest
    workqueue_finish(&q, "a");
    cr_assert_eq(workqueue_deadline_ms(&q), 1175);
    workqueue_add(&q, "a"); // now, but for its rest
    cr_assert_eq(workqueue_deadline_ms(&q), 1125);
    cr_assert_str_eq(workqueue_next(&q, 1125), "a");
    workqueue_rest_until(&q, "a", 1130); // it rests until 1145 as it is
    workqueue_rest_until(&q, "a", 1200);
    workqueue_add(&q, "a");
    workqueue_finish(&q, "a");
    cr_assert_eq(workqueue_deadline_ms(&q), 1200);
    cr_assert_str_eq(workqueue_next(&q, 1200), "a");
    workqueue_finish(&q, "a");
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, the_earlier_of_two_delays_wins)
{
    workqueue_t q = new_queue();
    workqueue_add_after(&q, "a", 100, 50);
    workqueue_add_after(&q, "a", 100, 20);
    workqueue_add_after(&q, "a", 100, 70);
    cr_assert_eq(workqueue_deadline_ms(&q), 120);
    cr_assert_null(workqueue_next(&q, 119));
    cr_assert_str_eq(workqueue_next(&q, 120), "a");
    workqueue_finish(&q, "a");
    cr_assert_eq(workqueue_deadline_ms(&q), INT64_MAX);
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, an_undelayed_add_takes_a_waiting_key_out_of_its_wait)
{
    workqueue_t q = new_queue();
    workqueue_add_after(&q, "a", 0, 1000);
    workqueue_add(&q, "a");
    cr_assert_eq(workqueue_deadline_ms(&q), 0);
    cr_assert_str_eq(workqueue_next(&q, 0), "a");
    workqueue_finish(&q, "a");
    cr_assert_null(workqueue_next(&q, 5000));
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, failing_keys_wait_twice_as_long_each_time_up_to_the_limit)
{
    workqueue_t q = new_queue();
    workqueue_init(&q, 10, 100);
    int64_t now = 0;
    static const int64_t waits[] = {10, 20, 40, 80, 100, 100};
    for (size_t i = 0; i < LENGTH_OF(waits); i++) {
        workqueue_add_limited(&q, "a", now);
        cr_assert_eq(workqueue_deadline_ms(&q), now + waits[i], "step %zu", i);
        now += waits[i];
        cr_assert_str_eq(workqueue_next(&q, now), "a");
        workqueue_finish(&q, "a");
    }
    cr_assert_eq(workqueue_failures(&q, "a"), LENGTH_OF(waits));
    workqueue_forget(&q, "a");
    workqueue_add_limited(&q, "a", now);
    cr_assert_eq(workqueue_deadline_ms(&q), now + 10);
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, many_failures_in_a_short_time_cause_no_long_wait)
{
    workqueue_t q = new_queue();
    for (int64_t now = 0; now <= 400; now += 20) {
        workqueue_add(&q, "a");
        cr_assert_str_eq(workqueue_next(&q, now), "a");
        workqueue_add_limited(&q, "a", now);
        workqueue_finish(&q, "a");
    }
    cr_assert_eq(workqueue_deadline_ms(&q), 800 + WORKQUEUE_BACKOFF_FIRST_MS);
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, a_delay_asked_for_while_processing_starts_when_done)
{
    workqueue_t q = new_queue();
    workqueue_add(&q, "a");
    workqueue_next(&q, 0);
    workqueue_add_after(&q, "a", 0, 30);
    workqueue_finish(&q, "a");
    cr_assert_eq(workqueue_deadline_ms(&q), 30);
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

// Whatever is asked, nothing is lost and nothing comes early.
Test(workqueue, random_adds_all_come_out_in_time)
{
    for (uint64_t seed = 1; seed <= 50; seed++) {
        rng_t rng;
        rng_init(&rng, seed);
        workqueue_t q = new_queue();
        int64_t due[26];
        for (int i = 0; i < 26; i++) due[i] = INT64_MAX;
        for (int64_t now = 0; now < 400; now++) {
            char key[2] = {(char)('a' + rng_below(&rng, 26)), 0};
            if (now < 200) {
                int64_t delay = rng_between(&rng, 0, 50);
                int64_t *slot = &due[key[0] - 'a'];
                workqueue_add_after(&q, key, now, delay);
                if (now + delay < *slot) *slot = now + delay;
            }
            for (const char *next; (next = workqueue_next(&q, now));) {
                cr_assert_eq(due[next[0] - 'a'], now, "seed %llu", (unsigned long long)seed);
                due[next[0] - 'a'] = INT64_MAX;
                workqueue_finish(&q, next);
            }
        }
        for (int i = 0; i < 26; i++) cr_assert_eq(due[i], INT64_MAX);
        workqueue_done_all(&q);
    }
    ASSERT_NO_LEAKS();
}

Test(canary, asserts_are_alive, .signal = SIGABRT)
{
    workqueue_t q = new_queue();
    workqueue_finish(&q, "never taken");
}

Test(workqueue, counts_how_long_keys_wait_and_are_worked_on)
{
    workqueue_t q = new_queue();
    q.now_ms = 100;
    workqueue_add(&q, "a");
    workqueue_add(&q, "a");
    cr_assert_str_eq(workqueue_next(&q, 130), "a");
    q.now_ms = 137;
    workqueue_add_limited(&q, "a", 137);
    workqueue_finish(&q, "a");
    cr_expect(q.adds == 1 && q.retries == 1);
    cr_expect(q.waits.sum_us == 30000 && q.works.sum_us == 7000);
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}

Test(workqueue, a_namespace_does_not_wait_for_all_keys_of_another)
{
    enum { LOUD = 1000 };
    workqueue_t q = new_queue();
    char key[32];
    for (int i = 0; i < LOUD; i++) {
        snprintf(key, sizeof key, "loud/%d", i);
        workqueue_add(&q, key);
    }
    workqueue_add(&q, "quiet/a");
    workqueue_add(&q, "quiet/b");
    int loud = 0;
    for (const char *next; !streq(next = workqueue_next(&q, 0), "quiet/b");) {
        if (streq(next, "quiet/a")) continue;
        snprintf(key, sizeof key, "loud/%d", loud++);
        cr_assert_str_eq(next, key);
    }
    cr_assert_leq(loud, 10);
    cr_assert_eq(q.queued_len, (size_t)(LOUD - loud));
    workqueue_done_all(&q);
    ASSERT_NO_LEAKS();
}
