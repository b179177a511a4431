#include "runtime/base/sort.h"
#include "runtime/base/budget.h"

enum { COMPARISON_STEPS = 3 };

void sort_spend(size_t len) {
    for (size_t part = len; part > 1; part /= 2) budget_spend(len * COMPARISON_STEPS);
}

void sort_array(void *at, size_t len, size_t size, int (*order)(const void *, const void *)) {
    if (len < 2) return;
    sort_spend(len);
    BUDGET_SUSPEND(); // qsort would not free its buffer
    qsort(at, len, size, order);
}
