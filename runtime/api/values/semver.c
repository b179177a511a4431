#include "runtime/api/values/semver.h"
#include <ctype.h>
#include <string.h>

#define DIGITS "0123456789"

// ---- reading ------------------------------------------------------------------------------------
// Without zeros in front. NULL: no such number.
static const char *read_number(const char *at, uint64_t *ret_value) {
    size_t len = strspn(at, DIGITS);
    if (!len || (len > 1 && *at == '0')) return NULL;
    *ret_value = 0;
    for (size_t i = 0; i < len; i++)
        if (ckd_mul(ret_value, *ret_value, 10) ||
            ckd_add(ret_value, *ret_value, (uint64_t)(at[i] - '0')))
            return NULL;
    return at + len;
}

static size_t word_len(const char *at) {
    size_t len = 0;
    while (isalnum((unsigned char)at[len]) || at[len] == '-') len++;
    return len;
}

// Words with dots between them. `has_numbers`: digits alone are a number, without zeros in front.
static const char *read_words(const char *at, bool has_numbers) {
    for (;; at++) {
        size_t len = word_len(at);
        uint64_t value;
        bool is_number = has_numbers && strspn(at, DIGITS) == len;
        if (!len || (is_number && !read_number(at, &value))) return NULL;
        at += len;
        if (*at != '.') return at;
    }
}

err_t semver_parse(const char *text, semver_t *ret) {
    *ret = (semver_t){0};
    const char *at = read_number(text, &ret->major);
    if (!at || *at++ != '.' || !(at = read_number(at, &ret->minor))) return ERR_MALFORMED;
    if (*at++ != '.' || !(at = read_number(at, &ret->patch))) return ERR_MALFORMED;
    if (*at == '-') {
        ret->pre = at + 1;
        if (!(at = read_words(ret->pre, true))) return ERR_MALFORMED;
        ret->pre_len = (size_t)(at - ret->pre);
    }
    if (*at == '+' && !(at = read_words(at + 1, false))) return ERR_MALFORMED;
    return *at ? ERR_MALFORMED : ERR_OK;
}

// ---- order --------------------------------------------------------------------------------------
static int cmp_numbers(uint64_t a, uint64_t b) { return (a > b) - (a < b); }

// Numbers stand before other words.
static int cmp_words(const char *a, size_t a_len, const char *b, size_t b_len) {
    bool a_is_number = strspn(a, DIGITS) >= a_len, b_is_number = strspn(b, DIGITS) >= b_len;
    if (a_is_number != b_is_number) return a_is_number ? -1 : 1;
    if (a_is_number && a_len != b_len) return a_len < b_len ? -1 : 1;
    int order = memcmp(a, b, a_len < b_len ? a_len : b_len);
    return order ? (order > 0) - (order < 0) : cmp_numbers(a_len, b_len);
}

static int cmp_pre(const semver_t *a, const semver_t *b) {
    const char *x = a->pre, *x_end = x + a->pre_len, *y = b->pre, *y_end = y + b->pre_len;
    for (;;) {
        size_t x_len = word_len(x), y_len = word_len(y);
        int order = cmp_words(x, x_len, y, y_len);
        x += x_len;
        y += y_len;
        if (order || x == x_end || y == y_end) return order ? order : (x != x_end) - (y != y_end);
        x++, y++; // the dots
    }
}

int semver_cmp(const semver_t *a, const semver_t *b) {
    int order = cmp_numbers(a->major, b->major);
    if (!order) order = cmp_numbers(a->minor, b->minor);
    if (!order) order = cmp_numbers(a->patch, b->patch);
    if (order) return order;
    if (!a->pre_len || !b->pre_len) return !a->pre_len - !b->pre_len;
    return cmp_pre(a, b);
}
