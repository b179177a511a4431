#include "runtime/api/tree/node_numbers.h"
#include "runtime/api/tree/node_outline.h"
#include "runtime/base/budget.h"
#include <float.h>
#include <math.h>

enum { PLAIN_EXPONENT_MIN = -6, PLAIN_EXPONENT_MAX = 20 };
enum { RESPELL_STEPS = 20 }; // in the budget

void node_write_double(text_t *out, double value) {
    char text[32];
    assert(isfinite(value));
    for (int digits = isnormal(value) ? DBL_DIG : 1; digits <= DBL_DECIMAL_DIG; digits++) {
        snprintf(text, sizeof text, "%#.*e", digits - 1, value);
        if (strtod(text, NULL) == value) break;
    }
    const char *point = strchr(text, '.'), *end = strchr(text, 'e');
    int exponent = (int)strtol(end + 1, NULL, 10);
    while (end[-1] == '0') end--;
    int decimals = (int)(end - point) - 1;
    if (exponent < PLAIN_EXPONENT_MIN || exponent > PLAIN_EXPONENT_MAX)
        text_addf(out, "%.*se%+d", (int)((decimals ? end : point) - text), text, exponent);
    else if (decimals < exponent) // %f would print the exact value, not the shortest digits
        text_addf(out, "%.*s%.*s%0*d", (int)(point - text), text, decimals, point + 1,
                  exponent - decimals, 0);
    else
        text_addf(out, "%.*f", decimals - exponent, value);
}

// Returns true for integers, and for short fractions that node_write_double would not change.
static bool is_normalized(const char *text, size_t len) {
    if (memchr(text, 'e', len) || memchr(text, 'E', len)) return false;
    if (!memchr(text, '.', len)) return true;
    return len <= DBL_DIG && text[len - 1] != '0' && !memmem(text, len, ".000000", 7);
}

void node_normalize_numbers(arena_t *arena, node_t *tree) {
    if (tree->type == NODE_LIST || tree->type == NODE_MAP)
        for (node_t *child = tree->first; child; child = child->next)
            if (child->type == NODE_NUMBER || child->type == NODE_MAP || child->type == NODE_LIST)
                node_normalize_numbers(arena, child);
    if (tree->type != NODE_NUMBER || node_is_text(tree) ||
        is_normalized(tree->text, tree->text_len))
        return;
    budget_spend(RESPELL_STEPS);
    double value = strtod(node_scalar_text(arena, tree), NULL);
    if (!isfinite(value)) return;
    text_t text = {.arena = arena};
    node_write_double(&text, value);
    tree->text = text_str(&text);
    tree->text_len = text.len;
}

bool node_is_too_large(arena_t *arena, const node_t *n) {
    if (n->type != NODE_NUMBER || node_is_text(n)) return false;
    bool has_exponent = false;
    for (size_t i = 0; i < n->text_len; i++) has_exponent |= n->text[i] == 'e' || n->text[i] == 'E';
    return (has_exponent || n->text_len > DBL_MAX_10_EXP) &&
           !isfinite(strtod(node_scalar_text(arena, n), NULL));
}
