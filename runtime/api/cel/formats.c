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
