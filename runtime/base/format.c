#include "runtime/base/format.h"

typedef struct {
    char *to;
    size_t room; // without the NUL
    size_t len;  // may exceed the room
} format_output_t;

static void add_bytes(format_output_t *out, const char *at, size_t len) {
    size_t left = out->len < out->room ? out->room - out->len : 0;
    if (left && len) memcpy(out->to + out->len, at, len < left ? len : left);
    out->len += len;
}

static void add_digits(format_output_t *out, uint64_t number) {
    char digits[20];
    size_t at = sizeof digits;
    do digits[--at] = (char)('0' + number % 10);
    while (number /= 10);
    add_bytes(out, digits + at, sizeof digits - at);
}

static void add_signed(format_output_t *out, int64_t number) {
    if (number < 0) add_bytes(out, "-", 1);
    add_digits(out, number < 0 ? -(uint64_t)number : (uint64_t)number);
}

// `at` is behind a percent sign. Returns the rest of the format, or NULL for other conversions.
static const char *add_conversion(format_output_t *out, const char *at, va_list *args) {
    if (*at == 's') {
        const char *text = va_arg(*args, const char *);
        if (text) add_bytes(out, text, strlen(text));
        return text ? at + 1 : NULL;
    }
    if (*at == 'd') return add_signed(out, va_arg(*args, int)), at + 1;
    if (at[0] == 'z' && at[1] == 'u') return add_digits(out, va_arg(*args, size_t)), at + 2;
    if (at[0] == 'l' && at[1] == 'l' && at[2] == 'd')
        return add_signed(out, va_arg(*args, long long)), at + 3;
    return NULL;
}

int format_print(char *to, size_t room, const char *fmt, va_list args) {
    format_output_t out = {to, room ? room - 1 : 0};
    va_list own;
    va_copy(own, args);
    const char *at = fmt;
    while (at && *at) {
        const char *stop = strchrnul(at, '%');
        add_bytes(&out, at, (size_t)(stop - at));
        at = *stop ? add_conversion(&out, stop + 1, &own) : stop;
    }
    va_end(own);
    if (!at || out.len > INT32_MAX) return vsnprintf(to, room, fmt, args);
    if (room) to[out.len < out.room ? out.len : out.room] = 0;
    return (int)out.len;
}
