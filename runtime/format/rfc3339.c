#include "runtime/format/rfc3339.h"

// Days of the proleptic Gregorian calendar since 1970-01-01 and back, in eras of 400 years (H.
// Hinnant, chrono-compatible low-level date algorithms).
enum { DAYS_PER_ERA = 146097, DAYS_TO_1970 = 719468, SECONDS_PER_DAY = 86400 };

static int64_t days_from_civil(int64_t year, unsigned month, unsigned day) {
    year -= month <= 2;
    int64_t era = (year >= 0 ? year : year - 399) / 400;
    unsigned year_of_era = (unsigned)(year - era * 400);
    unsigned day_of_year = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1;
    unsigned day_of_era = year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year;
    return era * DAYS_PER_ERA + day_of_era - DAYS_TO_1970;
}

static void civil_from_days(int64_t days, int64_t *ret_year, unsigned *ret_month,
                            unsigned *ret_day) {
    days += DAYS_TO_1970;
    int64_t era = (days >= 0 ? days : days - (DAYS_PER_ERA - 1)) / DAYS_PER_ERA;
    unsigned day_of_era = (unsigned)(days - era * DAYS_PER_ERA);
    unsigned year_of_era =
        (day_of_era - day_of_era / 1460 + day_of_era / 36524 - day_of_era / 146096) / 365;
    unsigned day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    unsigned month = (5 * day_of_year + 2) / 153;
    *ret_day = day_of_year - (153 * month + 2) / 5 + 1;
    *ret_month = month < 10 ? month + 3 : month - 9;
    *ret_year = year_of_era + era * 400 + (*ret_month <= 2);
}

static char *put_digits(char *out, uint64_t v, int width) {
    for (int i = width; i > 0; i--, v /= 10) out[i - 1] = (char)('0' + v % 10);
    return out + width;
}

size_t rfc3339_print(int64_t seconds, int32_t nanos, int digits, char out[TIME_TEXT_MAX]) {
    assert(digits >= 0 && digits <= 9);
    // Years beyond 0..9999 have no RFC 3339 form; other times are clamped.
    const int64_t first = -62167219200, last = 253402300799;
    if (seconds < first) seconds = first;
    if (seconds > last) seconds = last;
    if (nanos < 0 || nanos > 999999999) nanos = 0;
    int64_t days = seconds / SECONDS_PER_DAY, of_day = seconds % SECONDS_PER_DAY, year;
    if (of_day < 0) of_day += SECONDS_PER_DAY, days--;
    unsigned month, day;
    civil_from_days(days, &year, &month, &day);
    char *at = put_digits(out, (uint64_t)year, 4);
    *at++ = '-', at = put_digits(at, month, 2);
    *at++ = '-', at = put_digits(at, day, 2);
    *at++ = 'T', at = put_digits(at, (uint64_t)of_day / 3600, 2);
    *at++ = ':', at = put_digits(at, (uint64_t)of_day / 60 % 60, 2);
    *at++ = ':', at = put_digits(at, (uint64_t)of_day % 60, 2);
    if (digits) {
        uint64_t fraction = (uint64_t)nanos;
        for (int i = digits; i < 9; i++) fraction /= 10;
        *at++ = '.', at = put_digits(at, fraction, digits);
    }
    *at++ = 'Z';
    *at = 0;
    return (size_t)(at - out);
}

typedef struct {
    const char *at, *end;
    // After a failure, one of them: the part of Go's layout that `at` is not; the number that is
    // too large or too small.
    const char *wanted, *out_of_range;
} time_cursor_t;

static bool take_char(time_cursor_t *c, char wanted) {
    if (c->at == c->end || *c->at != wanted) return false;
    c->at++;
    return true;
}

static bool take_sign(time_cursor_t *c, const char *sign) {
    c->wanted = sign;
    return take_char(c, *sign);
}

// As many digits as the layout has letters.
static bool take_number(time_cursor_t *c, const char *layout, unsigned *ret_v) {
    const char *at = c->at;
    c->wanted = layout;
    for (*ret_v = 0; *layout; layout++) {
        if (at == c->end || *at < '0' || *at > '9') return false;
        *ret_v = *ret_v * 10 + (unsigned)(*at++ - '0');
    }
    c->at = at;
    return true;
}

static bool is_in_range(time_cursor_t *c, const char *name, unsigned v, unsigned least,
                        unsigned most) {
    c->out_of_range = v < least || v > most ? name : NULL;
    return !c->out_of_range;
}

static bool take_fraction(time_cursor_t *c, int32_t *ret_nanos) {
    *ret_nanos = 0;
    if (!take_char(c, '.') && !take_char(c, ',')) return true;
    int digits = 0;
    for (; c->at < c->end && *c->at >= '0' && *c->at <= '9'; c->at++, digits++)
        if (digits < 9) *ret_nanos = *ret_nanos * 10 + (*c->at - '0');
    for (int i = digits; i < 9; i++) *ret_nanos *= 10;
    return digits > 0;
}

static bool take_offset(time_cursor_t *c, int64_t *ret_seconds) {
    *ret_seconds = 0;
    if (take_char(c, 'Z')) return true;
    time_cursor_t rest = *c;
    c->wanted = "Z07:00";
    int sign = take_char(&rest, '+') ? 1 : take_char(&rest, '-') ? -1 : 0;
    unsigned hours, minutes;
    if (!sign || !take_number(&rest, "07", &hours) || !take_char(&rest, ':') ||
        !take_number(&rest, "00", &minutes))
        return false;
    c->at = rest.at;
    *ret_seconds = sign * (int64_t)(hours * 3600 + minutes * 60);
    return is_in_range(c, "time zone offset hour", hours, 0, 23) &&
           is_in_range(c, "time zone offset minute", minutes, 0, 59);
}

static unsigned days_of_month(unsigned year, unsigned month) {
    static const uint8_t DAYS[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    bool leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return DAYS[month - 1] + (month == 2 && leap);
}

static bool take_time(time_cursor_t *c, int64_t *ret_seconds, int32_t *ret_nanos) {
    unsigned year, month, day, hour, minute, second;
    int32_t nanos;
    int64_t offset;
    bool has_date = take_number(c, "2006", &year) && take_sign(c, "-") &&
                    take_number(c, "01", &month) && is_in_range(c, "month", month, 1, 12) &&
                    take_sign(c, "-") && take_number(c, "02", &day) &&
                    is_in_range(c, "day", day, 1, days_of_month(year, month));
    bool has_clock = has_date && take_sign(c, "T") && take_number(c, "15", &hour) &&
                     is_in_range(c, "hour", hour, 0, 23) && take_sign(c, ":") &&
                     take_number(c, "04", &minute) && is_in_range(c, "minute", minute, 0, 59) &&
                     take_sign(c, ":") && take_number(c, "05", &second) &&
                     is_in_range(c, "second", second, 0, 59);
    if (!has_clock || !take_fraction(c, &nanos) || !take_offset(c, &offset)) return false;
    c->wanted = NULL;
    if (c->at != c->end) return false;
    *ret_seconds = days_from_civil(year, month, day) * SECONDS_PER_DAY + hour * 3600 + minute * 60 +
                   second - offset;
    *ret_nanos = nanos;
    return true;
}

err_t rfc3339_parse(const char *text, size_t len, int64_t *ret_seconds, int32_t *ret_nanos) {
    time_cursor_t c = {.at = text, .end = text + len};
    return take_time(&c, ret_seconds, ret_nanos) ? ERR_OK : ERR_MALFORMED;
}

const char *rfc3339_error(arena_t *arena, const char *malformed) {
    time_cursor_t c = {.at = malformed, .end = malformed + strlen(malformed)};
    take_time(&c, &(int64_t){0}, &(int32_t){0});
    if (c.out_of_range)
        return arena_printf(arena, "parsing time \"%s\": %s out of range", malformed,
                            c.out_of_range);
    if (!c.wanted)
        return arena_printf(arena, "parsing time \"%s\": extra text: \"%s\"", malformed, c.at);
    return arena_printf(arena,
                        "parsing time \"%s\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"%s\" "
                        "as \"%s\"",
                        malformed, c.at, c.wanted);
}

char *rfc3339_of_ms(int64_t wall_ms, char buf[static TIME_TEXT_MAX]) {
    rfc3339_print(wall_ms / 1000, 0, 0, buf);
    return buf;
}
