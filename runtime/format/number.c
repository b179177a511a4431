#include "runtime/format/number.h"
#include <errno.h>

bool number_parse(const char *text, int64_t min, int64_t max, int64_t *ret_value) {
    if (is_empty(text)) return false;
    char *end;
    errno = 0;
    long long value = strtoll(text, &end, 10);
    if (errno || end == text || *end || value < min || value > max) return false;
    *ret_value = value;
    return true;
}
