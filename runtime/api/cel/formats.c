#include "runtime/api/cel/formats.h"
#include "runtime/format/rfc3339.h"
#include <ctype.h>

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

bool format_is_uuid(const char *text) {
    size_t i = 0;
    for (; text[i]; i++) {
        bool is_dash = i == 8 || i == 13 || i == 18 || i == 23;
        if (is_dash ? text[i] != '-' : !isxdigit((unsigned char)text[i])) return false;
    }
    return i == 36;
}

bool format_is_base64(const char *text) {
    size_t len = strlen(text), ends = 0;
    while (ends < 2 && ends < len && text[len - 1 - ends] == '=') ends++;
    for (size_t i = 0; i < len - ends; i++)
        if (!isalnum((unsigned char)text[i]) && text[i] != '+' && text[i] != '/') return false;
    return len > 0 && len % 4 == 0;
}
