// time_zone: what clocks show, by the rules of zone files made here.
#include "runtime/base/text.h"
#include "runtime/format/time_zone.h"
#include <criterion/criterion.h>

enum { HOUR_S = 3600 };

static void add_be(text_t *out, uint64_t value, int bytes) {
    while (bytes--) text_addc(out, (char)(value >> 8 * bytes));
}

static void add_header(text_t *out, unsigned times, unsigned types) {
    text_add(out, "TZif2");
    for (int i = 0; i < 15; i++) text_addc(out, 0);
    const unsigned counts[] = {0, 0, 0, times, types, 0};
    for (size_t i = 0; i < LENGTH_OF(counts); i++) add_be(out, counts[i], 4);
}

static void add_type(text_t *out, int32_t offset_s) {
    add_be(out, (uint32_t)offset_s, 4);
    add_be(out, 0, 2);
}

// A place that had UTC+1 until `changed_s` and has these rules since.
static const time_zone_t *zone_of(arena_t *arena, int64_t changed_s, const char *rules) {
    text_t file = {.arena = arena};
    add_header(&file, 0, 1);
    add_type(&file, 0);
    add_header(&file, 1, 2);
    add_be(&file, (uint64_t)changed_s, 8);
    text_addc(&file, 1);
    add_type(&file, HOUR_S);
    add_type(&file, 2 * HOUR_S);
    text_addf(&file, "\n%s\n", rules);
    const time_zone_t *zone = NULL;
    why_t why = {{0}};
    cr_assert_eq(time_zone_parse(arena, file.at, file.len, &zone, &why), ERR_OK, "%s: %s", rules,
                 why.text);
    return zone;
}

Test(time_zone, a_moment_is_shown_by_the_rules_of_its_time)
{
    static const struct {
        const char *rules;
        int64_t at_s;
        int offset_s;
    } rows[] = {
        {"CET-1CEST,M3.5.0,M10.5.0/3", -1000, HOUR_S},          // before the first change
        {"CET-1CEST,M3.5.0,M10.5.0/3", 1711846799, HOUR_S},     // 2024-03-31 00:59:59Z
        {"CET-1CEST,M3.5.0,M10.5.0/3", 1711846800, 2 * HOUR_S}, // … 01:00:00Z
        {"CET-1CEST,M3.5.0,M10.5.0/3", 1729990799, 2 * HOUR_S}, // 2024-10-27 00:59:59Z
        {"CET-1CEST,M3.5.0,M10.5.0/3", 1729990800, HOUR_S},
        {"AEST-10AEDT,M10.1.0,M4.1.0/3", 1704067200, 11 * HOUR_S}, // summer over the new year
        {"AEST-10AEDT,M10.1.0,M4.1.0/3", 1719792000, 10 * HOUR_S},
        {"<+0545>-5:45", 1700000000, 5 * HOUR_S + 45 * 60},
        {"XST3XDT,J60/0,J300/0", 1709261999, -3 * HOUR_S}, // 2024-03-01 02:59:59Z
        {"XST3XDT,J60/0,J300/0", 1709262000, -2 * HOUR_S}, // day 60 is 1 March, leap year or not
        {"XST3XDT,59/0,300/0", 1709175600, -2 * HOUR_S},   // day 59 from 0 on: 29 February
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const time_zone_t *zone = zone_of(&arena, 0, rows[i].rules);
        cr_expect_eq(time_zone_offset_s(zone, rows[i].at_s), rows[i].offset_s, "%s at %lld: %d",
                     rows[i].rules, (long long)rows[i].at_s,
                     time_zone_offset_s(zone, rows[i].at_s));
        arena_done(&arena);
    }
}

Test(time_zone, dates_are_those_of_the_calendar)
{
    static const struct {
        int64_t at_s;
        time_parts_t want;
    } rows[] = {
        {0, {1970, 1, 1, 0, 0, 0, 4}},           {-1, {1969, 12, 31, 23, 59, 59, 3}},
        {951825600, {2000, 2, 29, 12, 0, 0, 2}}, {4107542399, {2100, 2, 28, 23, 59, 59, 0}},
        {4107542400, {2100, 3, 1, 0, 0, 0, 1}},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        time_parts_t t = time_zone_parts(NULL, rows[i].at_s), w = rows[i].want;
        cr_expect_eq(memcmp(&t, &w, sizeof t), 0, "%d-%d-%d %d:%d:%d, %d", t.year, t.month, t.day,
                     t.hour, t.minute, t.second, t.weekday);
        cr_expect_eq(time_zone_midnight_s(NULL, w.year, w.month, w.day),
                     rows[i].at_s - w.hour * HOUR_S - w.minute * 60 - w.second);
    }
}

Test(time_zone, what_is_no_zone_is_refused)
{
    static const char *const names[] = {"Moon/Sea", "../../etc/passwd", "/etc/passwd", "America",
                                        "zone.tab"};
    arena_t arena = {0};
    const time_zone_t *zone;
    why_t why;
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        cr_expect_neq(time_zone_load(&arena, names[i], &zone, &why), ERR_OK, "%s", names[i]);
    text_t file = {.arena = &arena};
    add_header(&file, 0, 1);
    add_type(&file, 0);
    add_header(&file, 1000, 1);
    for (size_t len = 0; len <= file.len; len++)
        cr_expect_neq(time_zone_parse(&arena, file.at, len, &zone, &why), ERR_OK, "%zu bytes", len);
    cr_assert_eq(time_zone_load(&arena, "UTC", &zone, &why), ERR_OK);
    cr_assert_null(zone);
    arena_done(&arena);
}
