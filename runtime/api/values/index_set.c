#include "runtime/api/values/index_set.h"
#include "runtime/base/budget.h"
#include "runtime/base/text.h"

// ---- building -----------------------------------------------------------------------------------
typedef struct {
    index_span_t *at;
    size_t len;
} spans_t;

// Spans come in the order of their beginnings.
static void add_span(spans_t *spans, index_span_t one) {
    index_span_t *last = spans->len ? &spans->at[spans->len - 1] : NULL;
    if (!last || one.first > last->last + 1)
        spans->at[spans->len++] = one;
    else if (one.last > last->last)
        last->last = one.last;
}

static int by_number(const void *a, const void *b) {
    int32_t x = *(const int32_t *)a, y = *(const int32_t *)b;
    return (x > y) - (x < y);
}

index_set_t index_set_of(arena_t *arena, int32_t *numbers, size_t len) {
    spans_t spans = {.at = ARENA_ARRAY(arena, index_span_t, len + 1)};
    budget_sort(numbers, len, sizeof *numbers, by_number);
    for (size_t i = 0; i < len; i++) add_span(&spans, (index_span_t){numbers[i], numbers[i]});
    return (index_set_t){spans.at, spans.len};
}

index_set_t index_set_union(arena_t *arena, const index_set_t *a, const index_set_t *b) {
    spans_t spans = {.at = ARENA_ARRAY(arena, index_span_t, a->len + b->len + 1)};
    for (size_t i = 0, j = 0; i < a->len || j < b->len;) {
        bool from_a = j == b->len || (i < a->len && a->at[i].first < b->at[j].first);
        add_span(&spans, from_a ? a->at[i++] : b->at[j++]);
    }
    return (index_set_t){spans.at, spans.len};
}

// ---- text ---------------------------------------------------------------------------------------
// A number of `len` bytes. False: it is none, or too large.
static bool read_number(const char *at, size_t len, int64_t *ret) {
    bool is_negative = len > 1 && *at == '-';
    *ret = 0;
    if (!len || len > 18) return false;
    for (size_t i = is_negative || *at == '+'; i < len; i++) {
        if (at[i] < '0' || at[i] > '9') return false;
        *ret = *ret * 10 + (at[i] - '0');
    }
    if (is_negative) *ret = -*ret;
    return *at != '+' || len > 1;
}

// One "5" or "3-7" of a list.
typedef struct {
    const char *at, *from, *to; // to: NULL: there is one number
    size_t len, from_len, to_len;
    bool has_more; // than two numbers
} fragment_t;

static fragment_t next_fragment(const char **rest) {
    fragment_t f = {.at = *rest, .len = strcspn(*rest, ","), .from = *rest};
    *rest = f.at[f.len] ? f.at + f.len + 1 : NULL;
    const char *hyphen = memchr(f.at, '-', f.len);
    f.from_len = hyphen ? (size_t)(hyphen - f.at) : f.len;
    if (!hyphen) return f;
    f.to = hyphen + 1;
    f.to_len = f.len - f.from_len - 1;
    f.has_more = memchr(f.to, '-', f.to_len) != NULL;
    return f;
}

index_set_t index_set_parse(arena_t *arena, const char *text, int32_t limit) {
    size_t commas = 0;
    for (const char *c = text; *c; c++) commas += *c == ',';
    spans_t spans = {.at = ARENA_ARRAY(arena, index_span_t, commas + 2)};
    for (const char *rest = *text ? text : NULL; rest;) {
        fragment_t f = next_fragment(&rest);
        int64_t first, last;
        if (!read_number(f.from, f.from_len, &first) || first < 0) continue;
        if (first >= limit) break;
        last = first;
        if (f.to && (f.has_more || !read_number(f.to, f.to_len, &last))) continue;
        if (last >= limit) last = limit - 1;
        if (last >= first) add_span(&spans, (index_span_t){(int32_t)first, (int32_t)last});
    }
    return (index_set_t){spans.at, spans.len};
}

const char *index_set_text(arena_t *arena, const index_set_t *set) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < set->len; i++) {
        index_span_t s = set->at[i];
        text_addf(&out, "%s%d", i ? "," : "", s.first);
        if (s.last > s.first) text_addf(&out, "%c%d", s.last == s.first + 1 ? ',' : '-', s.last);
    }
    return text_str(&out);
}

static err_t check_number(const char *at, size_t len, int32_t limit, int64_t *ret, why_t *why) {
    if (!read_number(at, len, ret))
        return why_set(why, ERR_INVALID, "cannot convert string to integer for index: \"%.*s\"",
                       (int)len, at);
    return *ret < limit ? ERR_OK
                        : why_set(why, ERR_INVALID, "too large index: \"%.*s\"", (int)len, at);
}

err_t index_set_check(const char *text, int32_t limit, int32_t *ret_count, why_t *why) {
    int64_t count = 0, before = -1;
    for (const char *rest = *text ? text : NULL; rest;) {
        fragment_t f = next_fragment(&rest);
        if (f.has_more)
            return why_set(why, ERR_INVALID,
                           "the fragment \"%.*s\" violates the requirement that an index interval "
                           "can have at most two parts separated by '-'",
                           (int)f.len, f.at);
        int64_t first, last;
        err_t err = check_number(f.from, f.from_len, limit, &first, why);
        if (err) return err;
        last = first;
        if (f.to && (err = check_number(f.to, f.to_len, limit, &last, why))) return err;
        bool falls = f.to && first >= last, repeats = before >= first;
        if (falls || repeats)
            return why_set(why, ERR_INVALID, "non-increasing order, previous: %lld, current: %lld",
                           (long long)(falls ? first : before), (long long)(falls ? last : first));
        count += last - first + 1;
        before = last;
    }
    if (ret_count) *ret_count = (int32_t)count;
    return ERR_OK;
}

// ---- questions ----------------------------------------------------------------------------------
int32_t index_set_count(const index_set_t *set) {
    int32_t count = 0;
    for (size_t i = 0; i < set->len; i++) count += set->at[i].last - set->at[i].first + 1;
    return count;
}

int32_t index_set_common(const index_set_t *a, const index_set_t *b) {
    int32_t count = 0;
    for (size_t i = 0, j = 0; i < a->len && j < b->len;) {
        index_span_t x = a->at[i], y = b->at[j];
        int32_t first = x.first > y.first ? x.first : y.first;
        int32_t last = x.last < y.last ? x.last : y.last;
        if (first <= last) count += last - first + 1;
        if (x.last <= y.last) i++;
        if (y.last <= x.last) j++;
    }
    return count;
}

bool index_set_has(const index_set_t *set, int32_t number) {
    size_t low = 0, high = set->len;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (set->at[middle].last < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low < set->len && set->at[low].first <= number;
}

size_t index_set_missing(const index_set_t *set, int32_t limit, int32_t *ret_numbers, size_t max) {
    size_t found = 0;
    int32_t candidate = 0;
    for (size_t i = 0; i <= set->len && found < max; i++) {
        int32_t until = i < set->len && set->at[i].first < limit ? set->at[i].first : limit;
        while (candidate < until && found < max) ret_numbers[found++] = candidate++;
        if (i < set->len) candidate = set->at[i].last + 1;
    }
    return found;
}
