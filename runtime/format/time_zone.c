#include "runtime/format/time_zone.h"
#include "runtime/base/fs.h"
#include "runtime/base/text.h"

enum {
    DAY_S = 86400,
    HEADER_BYTES = 44,
    FILE_BYTES_MAX = 1 << 14, // the largest has some 4 KB
    TYPE_BYTES = 6,
    EPOCH_WEEKDAY = 4, // 1 January 1970 was a Thursday
};

// When summer time begins or ends, each year anew (POSIX TZ).
typedef enum { RULE_WEEKDAY, RULE_DAY_NO_LEAP, RULE_DAY } rule_form_t;
typedef struct {
    rule_form_t form;
    int month, week, day; // RULE_WEEKDAY: day of the week; else: day of the year
    int32_t at_s;         // after midnight
} time_zone_rule_t;

struct time_zone {
    // The offset since each moment; before the first one `first_offset_s`.
    int64_t *since;
    int32_t *offsets_s;
    size_t len;
    int32_t first_offset_s;
    // After the last moment.
    bool has_rules, has_summer;
    int32_t standard_s, summer_s;
    time_zone_rule_t begins, ends; // of summer time
};

// ---- dates --------------------------------------------------------------------------------------
// Days since 1970 of a date in the Gregorian calendar; years begin in March, so that leap days
// come last.
static int64_t days_of(int64_t year, int month, int day) {
    year += (month - 1) / 12;
    month = (month - 1) % 12 + 1;
    year -= month <= 2;
    int64_t era = (year >= 0 ? year : year - 399) / 400, of_era = year - era * 400;
    int64_t of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;
    return era * 146097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719468;
}

static int64_t floor_div(int64_t a, int64_t b) { return a / b - (a % b < 0); }

static time_parts_t parts_of(int64_t shown_s) {
    int64_t days = floor_div(shown_s, DAY_S), left_s = shown_s - days * DAY_S;
    int64_t from = days + 719468, era = floor_div(from, 146097), day = from - era * 146097;
    int64_t of_era = (day - day / 1460 + day / 36524 - day / 146096) / 365;
    int64_t of_year = day - (365 * of_era + of_era / 4 - of_era / 100);
    int month = (int)((5 * of_year + 2) / 153);
    time_parts_t parts = {
        .year = (int)(of_era + era * 400 + (month >= 10)),
        .month = month < 10 ? month + 3 : month - 9,
        .day = (int)(of_year - (153 * month + 2) / 5 + 1),
        .hour = (int)(left_s / 3600),
        .minute = (int)(left_s / 60 % 60),
        .second = (int)(left_s % 60),
        .weekday = (int)(((days + EPOCH_WEEKDAY) % 7 + 7) % 7),
    };
    return parts;
}

// ---- the rules at the end of a file: "CET-1CEST,M3.5.0,M10.5.0/3" -------------------------------
static bool skip_name(const char **at) {
    const char *from = *at;
    if (*from == '<') {
        *at = strchr(from, '>');
        if (!*at) return false;
        (*at)++;
        return true;
    }
    while ((**at >= 'a' && **at <= 'z') || (**at >= 'A' && **at <= 'Z')) (*at)++;
    return *at > from;
}

static bool read_number(const char **at, int max, int *ret) {
    const char *from = *at;
    for (*ret = 0; **at >= '0' && **at <= '9' && *ret <= max; (*at)++)
        *ret = *ret * 10 + (**at - '0');
    return *at > from && *ret <= max;
}

// "-1", "3:30", "167:00:00": hours, perhaps minutes and seconds.
static bool read_hours(const char **at, int32_t *ret_s) {
    int sign = **at == '-' ? -1 : 1, unit_s = 3600, value;
    *at += **at == '-' || **at == '+';
    for (*ret_s = 0; unit_s; unit_s /= 60) {
        if (!read_number(at, unit_s == 3600 ? 167 : 59, &value)) return false;
        *ret_s += sign * value * unit_s;
        if (**at != ':') return true;
        (*at)++;
    }
    return false;
}

static bool read_rule(const char **at, time_zone_rule_t *ret) {
    *ret = (time_zone_rule_t){.form = RULE_DAY, .at_s = 7200};
    if (**at == 'M') {
        ret->form = RULE_WEEKDAY;
        (*at)++;
        if (!read_number(at, 12, &ret->month) || !ret->month || *(*at)++ != '.' ||
            !read_number(at, 5, &ret->week) || !ret->week || *(*at)++ != '.' ||
            !read_number(at, 6, &ret->day))
            return false;
    } else {
        if (**at == 'J') ret->form = RULE_DAY_NO_LEAP, (*at)++;
        if (!read_number(at, 365, &ret->day)) return false;
    }
    if (**at != '/') return true;
    (*at)++;
    return read_hours(at, &ret->at_s);
}

static bool read_rules(time_zone_t *z, const char *at) {
    if (!skip_name(&at) || !read_hours(&at, &z->standard_s)) return false;
    z->standard_s = -z->standard_s; // POSIX counts to the west
    z->has_rules = true;
    if (!*at) return true;
    if (!skip_name(&at)) return false;
    z->summer_s = z->standard_s + 3600;
    if (*at != ',') {
        if (!read_hours(&at, &z->summer_s)) return false;
        z->summer_s = -z->summer_s;
    }
    z->has_summer = true;
    return *at++ == ',' && read_rule(&at, &z->begins) && *at++ == ',' && read_rule(&at, &z->ends) &&
           !*at;
}

// When the rule strikes in this year, in the time that is shown until then.
static int64_t rule_shown_s(const time_zone_rule_t *rule, int year) {
    int64_t first = days_of(year, 1, 1);
    bool is_leap = days_of(year, 3, 1) - days_of(year, 2, 1) == 29;
    if (rule->form == RULE_DAY) return (first + rule->day) * DAY_S + rule->at_s;
    if (rule->form == RULE_DAY_NO_LEAP)
        return (first + rule->day - 1 + (is_leap && rule->day >= 60)) * DAY_S + rule->at_s;
    int64_t month = days_of(year, rule->month, 1), next = days_of(year, rule->month + 1, 1);
    int weekday = parts_of(month * DAY_S).weekday;
    int64_t day = month + (rule->day - weekday + 7) % 7 + (int64_t)(rule->week - 1) * 7;
    return (day >= next ? day - 7 : day) * DAY_S + rule->at_s;
}

static int32_t ruled_offset_s(const time_zone_t *z, int64_t unix_s) {
    if (!z->has_summer) return z->standard_s;
    int year = parts_of(unix_s + z->standard_s).year;
    int64_t begins = rule_shown_s(&z->begins, year) - z->standard_s,
            ends = rule_shown_s(&z->ends, year) - z->summer_s;
    // In the south summer lasts over the new year.
    bool is_summer =
        begins < ends ? unix_s >= begins && unix_s < ends : unix_s >= begins || unix_s < ends;
    return is_summer ? z->summer_s : z->standard_s;
}

// ---- the file -----------------------------------------------------------------------------------
// A header, then a block with times of 32 bits; from version 2 on the same again with 64 bits, and
// the rules between two line ends.
typedef struct {
    size_t utc_len, standard_len, leap_len, time_len, type_len, char_len;
} counts_t;

static uint64_t read_be(const uint8_t *at, size_t bytes) {
    uint64_t value = 0;
    for (size_t i = 0; i < bytes; i++) value = value << 8 | at[i];
    return value;
}

static bool read_header(const uint8_t *at, size_t len, counts_t *ret) {
    if (len < HEADER_BYTES || memcmp(at, "TZif", 4) != 0) return false;
    size_t *fields[] = {&ret->utc_len,  &ret->standard_len, &ret->leap_len,
                        &ret->time_len, &ret->type_len,     &ret->char_len};
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        *fields[i] = (size_t)read_be(at + 20 + 4 * i, 4);
        if (*fields[i] > FILE_BYTES_MAX) return false;
    }
    return ret->type_len > 0;
}

static size_t block_bytes(const counts_t *c, size_t time_bytes) {
    return c->time_len * (time_bytes + 1) + c->type_len * TYPE_BYTES + c->char_len +
           c->leap_len * (time_bytes + 4) + c->standard_len + c->utc_len;
}

static bool read_block(arena_t *arena, time_zone_t *z, const uint8_t *at, const counts_t *c,
                       size_t time_bytes) {
    const uint8_t *indexes = at + c->time_len * time_bytes, *types = indexes + c->time_len;
    z->first_offset_s = (int32_t)read_be(types, 4);
    z->len = c->time_len;
    z->since = ARENA_ARRAY(arena, int64_t, c->time_len + 1);
    z->offsets_s = ARENA_ARRAY(arena, int32_t, c->time_len + 1);
    for (size_t i = 0; i < c->time_len; i++) {
        if (indexes[i] >= c->type_len) return false;
        uint64_t since = read_be(at + i * time_bytes, time_bytes);
        z->since[i] = time_bytes == 4 ? (int32_t)since : (int64_t)since;
        if (i && z->since[i] <= z->since[i - 1]) return false;
        z->offsets_s[i] = (int32_t)read_be(types + (size_t)indexes[i] * TYPE_BYTES, 4);
    }
    return true;
}

static bool read_file(arena_t *arena, time_zone_t *z, const uint8_t *at, size_t len) {
    counts_t counts;
    size_t time_bytes = 4;
    if (!read_header(at, len, &counts)) return false;
    bool has_second = at[4] >= '2';
    size_t skip = HEADER_BYTES + (has_second ? block_bytes(&counts, time_bytes) : 0);
    if (skip > len) return false;
    at += skip, len -= skip;
    if (has_second) {
        if (!read_header(at, len, &counts)) return false;
        at += HEADER_BYTES, len -= HEADER_BYTES;
        time_bytes = 8;
    }
    size_t bytes = block_bytes(&counts, time_bytes);
    if (bytes > len || !read_block(arena, z, at, &counts, time_bytes)) return false;
    at += bytes, len -= bytes;
    if (!has_second) return true;
    const uint8_t *end = len > 1 && *at == '\n' ? memchr(at + 1, '\n', len - 1) : NULL;
    if (!end) return false;
    const char *rules = arena_strndup(arena, (const char *)at + 1, (size_t)(end - at - 1));
    return !*rules || read_rules(z, rules);
}

err_t time_zone_parse(arena_t *arena, const void *bytes, size_t len, const time_zone_t **ret_zone,
                      why_t *why) {
    time_zone_t *z = ARENA_NEW(arena, time_zone_t);
    if (!read_file(arena, z, bytes, len))
        return why_set(why, ERR_MALFORMED, "malformed time zone information");
    *ret_zone = z;
    return ERR_OK;
}

// Names come from clients: none leads out of the folder.
static bool is_safe(const char *name) {
    return *name != '/' && *name != '\\' && !strstr(name, "..") && strlen(name) < 256;
}

err_t time_zone_load(arena_t *arena, const char *name, const time_zone_t **ret_zone, why_t *why) {
    *ret_zone = NULL;
    if (!*name || streq(name, "UTC")) return ERR_OK;
    if (!is_safe(name)) return why_set(why, ERR_INVALID, "time: invalid location name");
    const char *folder = getenv("ZONEINFO");
    const char *path =
        arena_printf(arena, "%s/%s", folder && *folder ? folder : "/usr/share/zoneinfo", name);
    text_t file = TEXT_HEAP;
    err_t err = fs_read(path, FILE_BYTES_MAX, &file, NULL) || !file.len
                    ? why_set(why, ERR_NOT_FOUND, "unknown time zone %s", name)
                    : time_zone_parse(arena, (const uint8_t *)file.at, file.len, ret_zone, why);
    text_done(&file);
    return err;
}

// ---- questions ----------------------------------------------------------------------------------
int32_t time_zone_offset_s(const time_zone_t *zone, int64_t unix_s) {
    if (!zone) return 0;
    size_t low = 0, high = zone->len; // the first moment after this one
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (zone->since[middle] <= unix_s)
            low = middle + 1;
        else
            high = middle;
    }
    if (low == zone->len && zone->has_rules) return ruled_offset_s(zone, unix_s);
    return low ? zone->offsets_s[low - 1] : zone->first_offset_s;
}

time_parts_t time_zone_parts(const time_zone_t *zone, int64_t unix_s) {
    return parts_of(unix_s + time_zone_offset_s(zone, unix_s));
}

int64_t time_zone_midnight_s(const time_zone_t *zone, int year, int month, int day) {
    int64_t shown_s = days_of(year, month, day) * DAY_S;
    // The offset at that very moment, which is known only with its help.
    int64_t about_s = shown_s - time_zone_offset_s(zone, shown_s);
    return shown_s - time_zone_offset_s(zone, about_s);
}
