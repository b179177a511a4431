#include "runtime/api/cel/formats.h"
#include "runtime/format/duration.h"
#include "runtime/format/rfc3339.h"
#include <ctype.h>
#include <strings.h>

bool format_is_time(const char *text) {
    int64_t seconds;
    int32_t nanos;
    return rfc3339_parse(text, strlen(text), &seconds, &nanos) == ERR_OK;
}

bool format_is_date(const char *text) {
    char time[TIME_TEXT_MAX];
    snprintf(time, sizeof time, "%.10sT00:00:00Z", text);
    return strlen(text) == 10 && format_is_time(time);
}

// Each dash may be left out.
bool format_is_uuid(const char *text) {
    for (size_t i = 0; i < 32; i++, text++) {
        text += (i == 8 || i == 12 || i == 16 || i == 20) && *text == '-';
        if (!isxdigit((unsigned char)*text)) return false;
    }
    return !*text;
}

bool format_is_base64(const char *text) {
    size_t len = strlen(text), ends = 0;
    while (ends < 2 && ends < len && text[len - 1 - ends] == '=') ends++;
    for (size_t i = 0; i < len - ends; i++)
        if (!isalnum((unsigned char)text[i]) && text[i] != '+' && text[i] != '/') return false;
    return len > 0 && len % 4 == 0;
}

#define SECOND_NS 1000000000LL

// Returns 0 for an unknown unit. A long name may go on with any letters.
static int64_t unit_nanos(const char *word, size_t len) {
    static const struct {
        const char *names[2], *long_name;
        int64_t nanos;
    } units[] = {{{"ns", ""}, "nano", 1},
                 {{"us", "\u00b5s"}, "micro", 1000},
                 {{"ms", ""}, "milli", 1000 * 1000},
                 {{"s", ""}, "sec", SECOND_NS},
                 {{"m", ""}, "min", 60 * SECOND_NS},
                 {{"h", "hr"}, "hour", 3600 * SECOND_NS},
                 {{"d", ""}, "day", 86400 * SECOND_NS},
                 {{"w", "wk"}, "week", 7 * 86400 * SECOND_NS}};
    for (size_t i = 0; len && i < LENGTH_OF(units); i++) {
        if (!strncasecmp(word, units[i].long_name, strlen(units[i].long_name)))
            return units[i].nanos;
        for (size_t k = 0; k < LENGTH_OF(units[i].names); k++)
            if (strlen(units[i].names[k]) == len && !strncasecmp(word, units[i].names[k], len))
                return units[i].nanos;
    }
    return 0;
}

bool format_read_duration(const char *text, int64_t *ret_nanos) {
    if (duration_parse(text, strlen(text), ret_nanos) == ERR_OK) return true;
    bool has_unit = false;
    *ret_nanos = 0;
    while (*(text += strcspn(text, "0123456789"))) {
        char *word;
        const int64_t count = strtoll(text, &word, 10);
        word += strspn(word, " \t\n\f\r");
        for (text = word; isalpha((unsigned char)*text) || has_prefix(text, "\u00b5");)
            text += isalpha((unsigned char)*text) ? 1 : 2;
        int64_t nanos = unit_nanos(word, (size_t)(text - word));
        has_unit |= nanos != 0;
        if (ckd_mul(&nanos, nanos, count) || ckd_add(ret_nanos, *ret_nanos, nanos)) return false;
    }
    return has_unit;
}
