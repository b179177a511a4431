#include "runtime/format/cron.h"
#include "runtime/base/text.h"
#include <strings.h>

enum { FIELDS = 5, YEARS_MAX = 5, MINUTE_S = 60, HOUR_S = 3600 };

// ---- reading ------------------------------------------------------------------------------------
typedef struct {
    unsigned min, max;
    const char *const *names; // of the values from `min` on; NULL: none
    size_t names_len;
} cron_field_t;
static const char *const month_names[] = {"jan", "feb", "mar", "apr", "may", "jun",
                                          "jul", "aug", "sep", "oct", "nov", "dec"};
static const char *const weekday_names[] = {"sun", "mon", "tue", "wed", "thu", "fri", "sat"};
static const cron_field_t fields[FIELDS] = {
    {0, 59, NULL, 0},
    {0, 23, NULL, 0},
    {1, 31, NULL, 0},
    {1, 12, month_names, LENGTH_OF(month_names)},
    {0, 6, weekday_names, LENGTH_OF(weekday_names)},
};
enum { MINUTES, HOURS, DAYS, MONTHS, WEEKDAYS };

static uint64_t bits_between(unsigned from, unsigned to, unsigned step) {
    uint64_t bits = 0;
    for (unsigned i = from; i <= to; i += step) bits |= 1ULL << i;
    return bits;
}

static uint64_t all_of(int field) { return bits_between(fields[field].min, fields[field].max, 1); }

// As Go reads a number: an optional sign, then digits, nothing else.
static err_t read_number(const char *text, unsigned *ret, why_t *why) {
    const char *digits = text + (*text == '-' || *text == '+');
    size_t len = strspn(digits, "0123456789");
    if (!len || digits[len])
        return why_set(why, ERR_INVALID,
                       "failed to parse int from %s: strconv.Atoi: parsing \"%s\": invalid syntax",
                       text, text);
    while (*digits == '0' && digits[1]) digits++;
    if (strlen(digits) > 9)
        return why_set(why, ERR_INVALID,
                       "failed to parse int from %s: strconv.Atoi: parsing \"%s\": value out of "
                       "range",
                       text, text);
    *ret = (unsigned)strtoul(digits, NULL, 10);
    if (*text == '-' && *ret)
        return why_set(why, ERR_INVALID, "negative number (-%u) not allowed: %s", *ret, text);
    return ERR_OK;
}

static err_t read_value(const char *text, const cron_field_t *field, unsigned *ret, why_t *why) {
    for (size_t i = 0; i < field->names_len; i++)
        if (strcasecmp(text, field->names[i]) == 0) return *ret = field->min + (unsigned)i, ERR_OK;
    return read_number(text, ret, why);
}

// The parts of a text between these characters; more than three count as three.
typedef struct {
    char *at[3];
    size_t len;
} cron_parts_t;
static cron_parts_t split(char *text, const char *by) {
    cron_parts_t parts = {.at = {text}, .len = 0};
    char *one;
    while ((one = strsep(&text, by)))
        if (parts.len < LENGTH_OF(parts.at)) parts.at[parts.len++] = one;
    return parts;
}

// "5", "1-5", "*", each perhaps with "/2" behind it.
static err_t read_range(arena_t *arena, const char *text, const cron_field_t *field, uint64_t *bits,
                        bool *ret_any, why_t *why) {
    cron_parts_t steps = split(arena_strdup(arena, text), "/");
    cron_parts_t ends = split(arena_strdup(arena, steps.at[0]), "-");
    unsigned from = field->min, to = field->max, step = 1;
    bool any = streq(ends.at[0], "*") || streq(ends.at[0], "?");
    if (!any) {
        err_t err = read_value(ends.at[0], field, &from, why);
        to = from;
        if (!err && ends.len == 2) err = read_value(ends.at[1], field, &to, why);
        if (err) return err;
        if (ends.len > 2) return why_set(why, ERR_INVALID, "too many hyphens: %s", text);
    }
    if (steps.len > 2) return why_set(why, ERR_INVALID, "too many slashes: %s", text);
    if (steps.len == 2) {
        err_t err = read_number(steps.at[1], &step, why);
        if (err) return err;
        if (ends.len == 1) to = field->max;
        any &= step <= 1;
    }
    if (from < field->min)
        return why_set(why, ERR_INVALID, "beginning of range (%u) below minimum (%u): %s", from,
                       field->min, text);
    if (to > field->max)
        return why_set(why, ERR_INVALID, "end of range (%u) above maximum (%u): %s", to, field->max,
                       text);
    if (from > to)
        return why_set(why, ERR_INVALID, "beginning of range (%u) beyond end of range (%u): %s",
                       from, to, text);
    if (!step)
        return why_set(why, ERR_INVALID, "step of range should be a positive number: %s", text);
    *bits |= bits_between(from, to, step);
    *ret_any |= any;
    return ERR_OK;
}

static err_t read_field(arena_t *arena, char *text, const cron_field_t *field, uint64_t *bits,
                        bool *ret_any, why_t *why) {
    char *one;
    while ((one = strsep(&text, ","))) {
        err_t err = *one ? read_range(arena, one, field, bits, ret_any, why) : ERR_OK;
        if (err) return err;
    }
    return ERR_OK;
}

static err_t read_fields(arena_t *arena, const char *text, cron_t *ret, why_t *why) {
    char *rest = arena_strdup(arena, text), *one, *found[FIELDS];
    text_t shown = {.arena = arena};
    size_t len = 0;
    while ((one = strsep(&rest, " \t\n\v\f\r"))) {
        if (!*one) continue;
        text_addf(&shown, "%s%s", len ? " " : "", one);
        if (len < FIELDS) found[len] = one;
        len++;
    }
    if (len != FIELDS)
        return why_set(why, ERR_INVALID, "expected exactly %d fields, found %zu: [%s]", FIELDS, len,
                       text_str(&shown));
    uint64_t *bits[FIELDS] = {&ret->minutes, &ret->hours, &ret->days, &ret->months, &ret->weekdays};
    bool any[FIELDS] = {false};
    for (int i = 0; i < FIELDS; i++) {
        err_t err = read_field(arena, found[i], &fields[i], bits[i], &any[i], why);
        if (err) return err;
    }
    ret->any_day = any[DAYS];
    ret->any_weekday = any[WEEKDAYS];
    return ERR_OK;
}

// Go's time.ParseDuration, to whole seconds: "1h30m", "90s", "1.5h".
static err_t read_every(const char *text, int64_t *ret_s, why_t *why) {
    static const struct {
        const char *name;
        double s;
    } units[] = {{"ns", 1e-9}, {"us", 1e-6}, {"µs", 1e-6}, {"μs", 1e-6},
                 {"ms", 1e-3}, {"s", 1},     {"m", 60},    {"h", 3600}};
    const char *at = text + (*text == '-' || *text == '+');
    double sum = 0;
    bool is_right = *at;
    while (is_right && *at && !(streq(at, "0") && sum == 0)) {
        char *end;
        bool starts = (*at >= '0' && *at <= '9') || *at == '.';
        size_t digits = strspn(at, "0123456789.");
        double value = starts ? strtod(at, &end) : 0;
        is_right = starts && end == at + digits;
        at += digits;
        size_t len = strcspn(at, "0123456789."), unit = 0;
        while (unit < LENGTH_OF(units) &&
               !(strlen(units[unit].name) == len && memcmp(units[unit].name, at, len) == 0))
            unit++;
        is_right &= unit < LENGTH_OF(units);
        if (is_right) sum += value * units[unit].s;
        at += len;
    }
    if (!is_right || sum > (double)INT64_MAX / 1e9)
        return why_set(why, ERR_INVALID,
                       "failed to parse duration @every %s: time: invalid duration \"%s\"", text,
                       text);
    *ret_s = *text == '-' || sum < 1 ? 1 : (int64_t)sum;
    return ERR_OK;
}

static err_t read_word(const char *text, cron_t *ret, why_t *why) {
    static const struct {
        const char *name, *first_of; // of these fields only the first value
    } words[] = {{"@yearly", "mhdM"}, {"@annually", "mhdM"}, {"@monthly", "mhd"},
                 {"@weekly", "mhw"},  {"@daily", "mh"},      {"@midnight", "mh"},
                 {"@hourly", "m"}};
    if (has_prefix(text, "@every ")) return read_every(text + 7, &ret->every_s, why);
    for (size_t i = 0; i < LENGTH_OF(words); i++) {
        if (!streq(text, words[i].name)) continue;
        const char *first = words[i].first_of;
        ret->minutes = 1;
        ret->hours = strchr(first, 'h') ? 1 : all_of(HOURS);
        ret->days = strchr(first, 'd') ? 2 : all_of(DAYS);
        ret->months = strchr(first, 'M') ? 2 : all_of(MONTHS);
        ret->weekdays = strchr(first, 'w') ? 1 : all_of(WEEKDAYS);
        ret->any_day = !strchr(first, 'd');
        ret->any_weekday = !strchr(first, 'w');
        return ERR_OK;
    }
    return why_set(why, ERR_INVALID, "unrecognized descriptor: %s", text);
}

err_t cron_parse(arena_t *arena, const char *text, cron_t *ret_cron, why_t *why) {
    *ret_cron = (cron_t){0};
    if (!*text) return why_set(why, ERR_INVALID, "empty spec string");
    if (has_prefix(text, "TZ=") || has_prefix(text, "CRON_TZ=")) {
        const char *name = strchr(text, '=') + 1, *space = strchr(text, ' ');
        if (!space)
            return why_set(why, ERR_INVALID,
                           "invalid schedule format: runtime error: slice bounds out of range "
                           "[:-1]");
        const char *zone = arena_strndup(arena, name, (size_t)(space - name));
        if (time_zone_load(arena, zone, &ret_cron->zone, why))
            return why_wrap(why, ERR_INVALID, "provided bad location %s", zone);
        text = space + strspn(space, " \t\n\v\f\r");
    }
    return *text == '@' ? read_word(text, ret_cron, why) : read_fields(arena, text, ret_cron, why);
}

// ---- times --------------------------------------------------------------------------------------
static bool has(uint64_t bits, int value) { return bits >> value & 1; }

static bool is_day(const cron_t *c, const time_parts_t *t) {
    bool day = has(c->days, t->day), weekday = has(c->weekdays, t->weekday);
    return c->any_day || c->any_weekday ? day && weekday : day || weekday;
}

// Each round goes to the beginning of the next month, day, hour or minute.
int64_t cron_next_s(const cron_t *cron, int64_t after_s) {
    if (cron->every_s) return after_s + cron->every_s;
    int64_t at_s = after_s + 1;
    int last_year = time_zone_parts(cron->zone, at_s).year + YEARS_MAX;
    for (;;) {
        time_parts_t t = time_zone_parts(cron->zone, at_s);
        int64_t was_s = at_s;
        if (t.year > last_year) return CRON_NEVER;
        if (!has(cron->months, t.month))
            at_s = time_zone_midnight_s(cron->zone, t.year, t.month + 1, 1);
        else if (!is_day(cron, &t))
            at_s = time_zone_midnight_s(cron->zone, t.year, t.month, t.day + 1);
        else if (!has(cron->hours, t.hour))
            at_s += HOUR_S - t.minute * MINUTE_S - t.second;
        else if (t.second || !has(cron->minutes, t.minute))
            at_s += MINUTE_S - t.second;
        else
            return at_s;
        // Where the clocks skip midnight it may be shown earlier than thought.
        if (at_s <= was_s) at_s = was_s + HOUR_S;
    }
}
