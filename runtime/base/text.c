#include "runtime/base/text.h"
#include "runtime/base/budget.h"

// ---- a fast path for the conversions that names and keys use ------------------------------------
// The C library needs about 900 instructions to begin a printf, and a request makes twenty calls.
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

// Has the same arguments and results as vsnprintf. arena.c uses it, too.
int text_print(char *to, size_t room, const char *fmt, va_list args) PRINTF_LIKE(3, 0);
int text_print(char *to, size_t room, const char *fmt, va_list args) {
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

// ---- texts --------------------------------------------------------------------------------------
enum { TEXT_FIRST_BYTES = 128 };

__attribute__((noinline)) static bool text_grow(text_t *t, size_t more) {
    size_t cap = t->cap ? t->cap : TEXT_FIRST_BYTES;
    while (cap - t->len <= more) cap *= 2;
    if (t->arena) {
        char *grown = arena_take(t->arena, cap);
        if (!grown) return false;
        if (t->len) memcpy(grown, t->at, t->len);
        t->at = grown;
    } else {
        t->at = mem_resize(t->at, cap);
    }
    t->at[t->len] = 0;
    t->cap = cap;
    return true;
}

// Room for `more` bytes and the NUL. Over an arena with a limit the text stops growing: what was
// added before stays whole, the arena's hit_limit says so.
static inline bool text_room(text_t *t, size_t more) {
    budget_spend(1 + more / 16);
    return t->cap - t->len > more || text_grow(t, more);
}

void text_reserve(text_t *t, size_t more) { (void)text_room(t, more); }

void text_addn(text_t *t, const void *bytes, size_t len) {
    if (!text_room(t, len)) return;
    if (len) memcpy(t->at + t->len, bytes, len);
    t->len += len;
    t->at[t->len] = 0;
}

void text_add(text_t *t, const char *s) { text_addn(t, s, strlen(s)); }

void text_addc(text_t *t, char c) {
    if (!text_room(t, 1)) return;
    t->at[t->len++] = c;
    t->at[t->len] = 0;
}

void text_addv(text_t *t, const char *fmt, va_list args) {
    va_list again;
    va_copy(again, args);
    size_t room = t->cap - t->len;
    int len = text_print(room ? t->at + t->len : NULL, room, fmt, args);
    assert(len >= 0);
    bool fits = (size_t)len < room;
    if (!fits && room) t->at[t->len] = 0; // what was cut is no part of it
    if (!fits && text_room(t, (size_t)len)) {
        text_print(t->at + t->len, (size_t)len + 1, fmt, again);
        fits = true;
    }
    if (fits) t->len += (size_t)len;
    va_end(again);
}

void text_addf(text_t *t, const char *fmt, ...) {
    va_list args;
    va_start(args, fmt);
    text_addv(t, fmt, args);
    va_end(args);
}

void text_pad(text_t *t, size_t column, size_t line_start) {
    assert(line_start <= t->len);
    size_t characters = 0;
    for (size_t i = line_start; i < t->len; i++) characters += (t->at[i] & 0xC0) != 0x80; // UTF-8
    for (; characters < column; characters++) text_addc(t, ' ');
}

void text_reset(text_t *t) {
    t->len = 0;
    if (t->at) t->at[0] = 0;
}

void text_done(text_t *t) {
    if (!t->arena) free(t->at);
    *t = (text_t){.arena = t->arena};
}

char *text_steal(text_t *t) {
    assert(!t->arena);
    char *at = t->at ? t->at : str_dup("");
    *t = TEXT_HEAP;
    return at;
}
