#include "runtime/api/strict.h"

// Returns the rest of the path behind "[12]", or the path itself if it begins otherwise.
static const char *skip_index(const char *path) {
    size_t digits = *path == '[' ? strspn(path + 1, "0123456789") : 0;
    return digits && path[digits + 1] == ']' ? path + digits + 2 : path;
}

// The message about a custom object has the path, too.
static bool differs_only_in_indexes(const char *a, const char *b) {
    for (;; a++, b++) {
        a = skip_index(a);
        b = skip_index(b);
        if (*a != *b || !*a) return *a == *b;
    }
}

// Returns the index of an equal error that is not used yet, or the length of the list.
static size_t find_unused(const field_errors_t *stored, const bool *is_used,
                          const field_error_t *one) {
    size_t i = 0;
    while (i < stored->len &&
           (is_used[i] || !differs_only_in_indexes(stored->at[i].message, one->message) ||
            !differs_only_in_indexes(stored->at[i].path, one->path)))
        i++;
    return i;
}

void strict_add_new(field_errors_t *errors, const field_errors_t *found,
                    const field_errors_t *stored) {
    if (!found->len) return;
    bool is_used[FIELD_ERRORS_MAX] = {false};
    field_error_t *all = ARENA_ARRAY(errors->arena, field_error_t, errors->len + found->len);
    errors->cap = errors->len + found->len;
    if (errors->len) memcpy(all, errors->at, errors->len * sizeof *all);
    errors->at = all;
    for (size_t i = 0; i < found->len; i++) {
        size_t old = find_unused(stored, is_used, &found->at[i]);
        if (old < stored->len)
            is_used[old] = true;
        else if (errors->len < FIELD_ERRORS_MAX)
            all[errors->len++] = found->at[i];
        else
            errors->dropped++;
    }
    if (found->dropped > stored->dropped) errors->dropped += found->dropped - stored->dropped;
}
