#include "runtime/base/text.h"
#include "runtime/base/budget.h"
#include "runtime/base/format.h"

// In arena.c. The memory is not zeroed, so pages that a text never fills cost nothing.
void *arena_take(arena_t *a, size_t size);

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
    int len = format_print(room ? t->at + t->len : NULL, room, fmt, args);
    assert(len >= 0);
    bool fits = (size_t)len < room;
    if (!fits && room) t->at[t->len] = 0; // what was cut is no part of it
    if (!fits && text_room(t, (size_t)len)) {
        format_print(t->at + t->len, (size_t)len + 1, fmt, again);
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
