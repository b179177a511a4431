// cron: schedules as text, and the times that they name.
#include "runtime/base/text.h"
#include "runtime/format/cron.h"
#include <criterion/criterion.h>

static const char *shown(arena_t *arena, const time_zone_t *zone, int64_t at_s) {
    if (at_s == CRON_NEVER) return "never";
    time_parts_t t = time_zone_parts(zone, at_s);
    return arena_printf(arena, "%d-%02d-%02d %02d:%02d:%02d", t.year, t.month, t.day, t.hour,
                        t.minute, t.second);
}

enum { FROM_S = 1704067200 + 37 }; // Monday, 2024-01-01 00:00:37Z

Test(cron, a_schedule_names_its_next_times)
{
    static const struct {
        const char *text, *want; // the next three
    } rows[] = {
        {"* * * * *", "2024-01-01 00:01:00, 2024-01-01 00:02:00, 2024-01-01 00:03:00"},
        {"*/20 * * * *", "2024-01-01 00:20:00, 2024-01-01 00:40:00, 2024-01-01 01:00:00"},
        {"5,35 8-9 * * *", "2024-01-01 08:05:00, 2024-01-01 08:35:00, 2024-01-01 09:05:00"},
        {"0 0 31 * *", "2024-01-31 00:00:00, 2024-03-31 00:00:00, 2024-05-31 00:00:00"},
        {"0 12 * * sat,Sun", "2024-01-06 12:00:00, 2024-01-07 12:00:00, 2024-01-13 12:00:00"},
        // Two days that are both named: one is enough.
        {"0 0 3 * thu", "2024-01-03 00:00:00, 2024-01-04 00:00:00, 2024-01-11 00:00:00"},
        {"0 0 29 feb ?", "2024-02-29 00:00:00, 2028-02-29 00:00:00, 2032-02-29 00:00:00"},
        {"30/10 23 31 12 *", "2024-12-31 23:30:00, 2024-12-31 23:40:00, 2024-12-31 23:50:00"},
        {"@weekly", "2024-01-07 00:00:00, 2024-01-14 00:00:00, 2024-01-21 00:00:00"},
        {"@yearly", "2025-01-01 00:00:00, 2026-01-01 00:00:00, 2027-01-01 00:00:00"},
        {"@every 1h30m", "2024-01-01 01:30:37, 2024-01-01 03:00:37, 2024-01-01 04:30:37"},
        {"0 0 30 2 *", "never, never, never"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        cron_t cron;
        why_t why = {{0}};
        cr_assert_eq(cron_parse(&arena, rows[i].text, &cron, &why), ERR_OK, "%s", why.text);
        text_t got = {.arena = &arena};
        int64_t at_s = FROM_S;
        for (int k = 0; k < 3; k++) {
            int64_t next_s = cron_next_s(&cron, at_s);
            text_addf(&got, "%s%s", k ? ", " : "", shown(&arena, NULL, next_s));
            if (next_s != CRON_NEVER) at_s = next_s;
        }
        cr_expect_str_eq(text_str(&got), rows[i].want, "%s: %s", rows[i].text, text_str(&got));
        arena_done(&arena);
    }
}

// 31 March 2024: no clock shows 02:30; 27 October: each shows it twice.
Test(cron, a_time_that_the_clocks_skip_is_left_out)
{
    arena_t arena = {0};
    cron_t cron;
    why_t why = {{0}};
    if (cron_parse(&arena, "TZ=Europe/Berlin 30 2 * * *", &cron, &why) || !cron.zone)
        cr_skip_test("no time zone data: %s", why.text);
    cr_expect_str_eq(shown(&arena, cron.zone, cron_next_s(&cron, 1711800000)),
                     "2024-04-01 02:30:00");
    int64_t first_s = cron_next_s(&cron, 1729980000);
    cr_expect_eq(cron_next_s(&cron, first_s) - first_s, 3600);
    arena_done(&arena);
}

Test(cron, what_is_wrong_is_told_as_kubernetes_tells_it)
{
    static const char *const rows[][2] = {
        {"", "empty spec string"},
        {"x", "expected exactly 5 fields, found 1: [x]"},
        {"*  * * *", "expected exactly 5 fields, found 4: [* * * *]"},
        {"60 * * * *", "end of range (60) above maximum (59): 60"},
        {"* * 0 * *", "beginning of range (0) below minimum (1): 0"},
        {"9-5 * * * *", "beginning of range (9) beyond end of range (5): 9-5"},
        {"*/0 * * * *", "step of range should be a positive number: */0"},
        {"1-2-3 * * * *", "too many hyphens: 1-2-3"},
        {"*/2/3 * * * *", "too many slashes: */2/3"},
        {"a * * * *", "failed to parse int from a: strconv.Atoi: parsing \"a\": invalid syntax"},
        {"@often", "unrecognized descriptor: @often"},
        {"@every x", "failed to parse duration @every x: time: invalid duration \"x\""},
        {"TZ=Moon/Sea * * * * *", "provided bad location Moon/Sea: unknown time zone Moon/Sea"},
        {"TZ=UTC", "invalid schedule format: runtime error: slice bounds out of range [:-1]"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        cron_t cron;
        why_t why = {{0}};
        cr_expect_neq(cron_parse(&arena, rows[i][0], &cron, &why), ERR_OK, "%s", rows[i][0]);
        cr_expect_str_eq(why.text, rows[i][1], "%s: %s", rows[i][0], why.text);
        arena_done(&arena);
    }
}
