// str_list - searches and sorts arrays of strings.
#pragma once
#include "runtime/base/budget.h"
#include "runtime/base/check.h"

// Is `text` one of the items? An item that is NULL counts as "".
static inline bool str_list_has(const char *const *at, size_t len, const char *text) {
    for (size_t i = 0; i < len; i++)
        if (streq(or_empty(at[i]), text)) return true;
    return false;
}

// The same for an array that ends with NULL.
static inline bool str_list_ended_has(const char *const *at, const char *text) {
    while (*at && !streq(*at, text)) at++;
    return *at != NULL;
}

// Compares two items, for qsort and bsearch.
static inline int str_list_order(const void *a, const void *b) {
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

// `at` may be NULL if `len` is 0.
static inline void str_list_sort(const char **at, size_t len) {
    budget_sort(at, len, sizeof *at, str_list_order);
}
