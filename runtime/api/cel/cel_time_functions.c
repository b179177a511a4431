// Times and durations.
#include "runtime/api/cel/cel_parts.h"
#include "runtime/format/duration.h"
#include "runtime/format/rfc3339.h"
#include "runtime/format/time_zone.h"
#include <time.h>

static cel_value_t timestamp(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_value_t v = {.type = CEL_TIMESTAMP};
    if (a->type == CEL_TIMESTAMP) return *a;
    if (a->type == CEL_INT) {
        v.seconds = a->integer;
        return v;
    }
    if (a->type != CEL_STRING) return cel_no_overload(run);
    return rfc3339_parse(a->text, a->len, &v.seconds, &v.nanos)
               ? cel_error(run, "parsing time \"%s\": it is not as RFC 3339 has it", a->text)
               : v;
}

static cel_value_t duration(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_value_t v = {.type = CEL_DURATION};
    if (a->type == CEL_DURATION) return *a;
    if (a->type == CEL_INT) return (cel_value_t){.type = CEL_DURATION, .integer = a->integer};
    if (a->type != CEL_STRING) return cel_no_overload(run);
    return duration_parse(a->text, a->len, &v.integer)
               ? cel_error(run, "time: invalid duration \"%s\"", a->text)
               : v;
}

// "+02:00", "02:00", "-08:30", or the name of a place.
static bool zone_offset(cel_run_t *run, const char *zone, int64_t unix_s, int64_t *ret_s) {
    int hours, minutes;
    if (sscanf(zone + (*zone == '+' || *zone == '-'), "%2d:%2d", &hours, &minutes) == 2) {
        *ret_s = (hours * 60 + minutes) * 60ll * (*zone == '-' ? -1 : 1);
        return true;
    }
    const time_zone_t *found;
    why_t why;
    if (time_zone_load(run->arena, zone, &found, &why)) return false;
    *ret_s = time_zone_offset_s(found, unix_s);
    return true;
}

// The calendar's view of a time, in UTC or in the zone that the second argument names.
static bool calendar(cel_run_t *run, const cel_value_t *a, size_t len, struct tm *ret,
                     cel_value_t *ret_error) {
    int64_t offset = 0;
    *ret_error = cel_no_overload(run);
    if (a->type != CEL_TIMESTAMP || (len > 1 && a[1].type != CEL_STRING)) return false;
    if (len > 1 && !zone_offset(run, a[1].text, a->seconds, &offset)) {
        *ret_error = cel_error(run, "unknown time zone %s", a[1].text);
        return false;
    }
    time_t local = (time_t)(a->seconds + offset);
    gmtime_r(&local, ret);
    return true;
}

#define PART(name, expression)                                                  \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) { \
        struct tm tm;                                                           \
        cel_value_t error;                                                      \
        if (!calendar(run, a, len, &tm, &error)) return error;                  \
        return cel_int(expression);                                             \
    }
// Of a duration the same functions give its length in that unit.
#define LENGTH_OR_PART(name, expression, nanos)                                 \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) { \
        struct tm tm;                                                           \
        cel_value_t error;                                                      \
        if (a->type == CEL_DURATION) return cel_int(a->integer / (nanos));      \
        if (!calendar(run, a, len, &tm, &error)) return error;                  \
        return cel_int(expression);                                             \
    }
PART(year, tm.tm_year + 1900)
PART(month, tm.tm_mon)
PART(date, tm.tm_mday)
PART(day_of_month, tm.tm_mday - 1)
PART(day_of_year, tm.tm_yday)
PART(day_of_week, tm.tm_wday)
LENGTH_OR_PART(hours, tm.tm_hour, 3600 * 1000000000ll)
LENGTH_OR_PART(minutes, tm.tm_min, 60 * 1000000000ll)
LENGTH_OR_PART(seconds, tm.tm_sec, 1000000000ll)
LENGTH_OR_PART(milliseconds, a->nanos / 1000000, 1000000ll)

const cel_function_t cel_time_functions[] = {
    {"timestamp", timestamp, 1, 1, .is_global = true},
    {"duration", duration, 1, 1, .is_global = true},
    {"getFullYear", year, 1, 2, .is_method = true},
    {"getMonth", month, 1, 2, .is_method = true},
    {"getDate", date, 1, 2, .is_method = true},
    {"getDayOfMonth", day_of_month, 1, 2, .is_method = true},
    {"getDayOfYear", day_of_year, 1, 2, .is_method = true},
    {"getDayOfWeek", day_of_week, 1, 2, .is_method = true},
    {"getHours", hours, 1, 2, .is_method = true},
    {"getMinutes", minutes, 1, 2, .is_method = true},
    {"getSeconds", seconds, 1, 2, .is_method = true},
    {"getMilliseconds", milliseconds, 1, 2, .is_method = true},
    {0},
};
