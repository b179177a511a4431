#include "runtime/format/duration.h"

static const struct {
    const char *name;
    int64_t nanos;
} UNITS[] = {
    {"ns", 1},       {"us", 1000},      {"µs", 1000}, // U+00B5
    {"μs", 1000},                                     // U+03BC
    {"ms", 1000000}, {"s", 1000000000}, {"m", 60000000000}, {"h", 3600000000000},
};

// 1500 of a unit of 1000 -> "1.5"
static size_t print_fraction(char *out, uint64_t nanos, uint64_t unit) {
    size_t len =
        (size_t)snprintf(out, DURATION_TEXT_MAX / 2, "%llu", (unsigned long long)(nanos / unit));
    uint64_t rest = nanos % unit;
    if (!rest) return len;
    out[len++] = '.';
    for (; rest; rest %= unit) {
        rest *= 10;
        out[len++] = (char)('0' + rest / unit);
    }
    out[len] = 0;
    return len;
}

size_t duration_print(int64_t nanos, char out[DURATION_TEXT_MAX]) {
    uint64_t v = nanos < 0 ? -(uint64_t)nanos : (uint64_t)nanos;
    size_t len = 0;
    if (nanos < 0) out[len++] = '-';
    if (v == 0) return (size_t)snprintf(out, DURATION_TEXT_MAX, "0s");
    if (v < 1000000000) {
        uint64_t unit = v < 1000 ? 1 : v < 1000000 ? 1000 : 1000000;
        len += print_fraction(out + len, v, unit);
        const char *name = unit == 1 ? "ns" : unit == 1000 ? "µs" : "ms";
        return len + (size_t)snprintf(out + len, DURATION_TEXT_MAX - len, "%s", name);
    }
    uint64_t hours = v / 3600000000000, minutes = v / 60000000000 % 60;
    if (hours)
        len += (size_t)snprintf(out + len, DURATION_TEXT_MAX - len, "%lluh",
                                (unsigned long long)hours);
    if (hours || minutes)
        len += (size_t)snprintf(out + len, DURATION_TEXT_MAX - len, "%um", (unsigned)minutes);
    len += print_fraction(out + len, v % 60000000000, 1000000000);
    out[len++] = 's';
    out[len] = 0;
    return len;
}

typedef struct {
    const char *at, *end;
} duration_cursor_t;

static bool take_char(duration_cursor_t *c, char wanted) {
    if (c->at == c->end || *c->at != wanted) return false;
    c->at++;
    return true;
}

static bool take_unit(duration_cursor_t *c, int64_t *ret_unit) {
    size_t longest = 0;
    for (size_t i = 0; i < LENGTH_OF(UNITS); i++) {
        size_t len = strlen(UNITS[i].name);
        if (len > longest && len <= (size_t)(c->end - c->at) &&
            memcmp(c->at, UNITS[i].name, len) == 0)
            longest = len, *ret_unit = UNITS[i].nanos;
    }
    c->at += longest;
    return longest > 0;
}

static bool take_amount(duration_cursor_t *c, int64_t *ret_nanos) {
    uint64_t whole = 0, fraction = 0, scale = 1;
    const char *start = c->at;
    for (; c->at < c->end && *c->at >= '0' && *c->at <= '9'; c->at++) {
        if (whole > INT64_MAX / 10) return false;
        whole = whole * 10 + (unsigned)(*c->at - '0');
    }
    size_t digits = (size_t)(c->at - start);
    if (take_char(c, '.'))
        for (; c->at < c->end && *c->at >= '0' && *c->at <= '9'; c->at++, digits++)
            if (scale < 1000000000)
                fraction = fraction * 10 + (unsigned)(*c->at - '0'), scale *= 10;
    int64_t unit, nanos;
    if (!digits || !take_unit(c, &unit) || whole > INT64_MAX) return false;
    if (ckd_mul(&nanos, (int64_t)whole, unit)) return false;
    __int128 rest = (__int128)fraction * unit / (int64_t)scale;
    return !ckd_add(ret_nanos, nanos, (int64_t)rest);
}

err_t duration_parse(const char *text, size_t len, int64_t *ret_nanos) {
    duration_cursor_t c = {.at = text, .end = text + len};
    bool negative = take_char(&c, '-');
    if (!negative) take_char(&c, '+');
    if (c.end - c.at == 1 && *c.at == '0') return *ret_nanos = 0, ERR_OK;
    if (c.at == c.end) return ERR_MALFORMED;
    int64_t sum = 0;
    while (c.at < c.end) {
        int64_t part;
        if (!take_amount(&c, &part) || ckd_add(&sum, sum, part)) return ERR_MALFORMED;
    }
    *ret_nanos = negative ? -sum : sum;
    return ERR_OK;
}
