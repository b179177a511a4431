// sort - qsort for code that can run under a budget (budget.h). The array may be empty and NULL.
#pragma once
#include <stddef.h>

void sort_array(void *at, size_t len, size_t size, int (*order)(const void *, const void *));
// Counts the steps of sorting `len` items in another way.
void sort_spend(size_t len);
