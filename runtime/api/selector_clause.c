#include "runtime/api/selector_clause.h"
#include "runtime/base/text.h"

const char *field_clause_value(arena_t *arena, const char *clause, size_t len, const char *field) {
    size_t field_len = strlen(field);
    if (len <= field_len || strncmp(clause, field, field_len) != 0 || clause[field_len] != '=')
        return NULL;
    size_t at = field_len + 1;
    if (at < len && clause[at] == '=') at++;
    if (memchr(clause + at, '\\', len - at)) return NULL; // only the parser reads escapes
    return arena_strndup(arena, clause + at, len - at);
}

const char *field_selector_value(arena_t *arena, const char *selector, const char *field) {
    for (const char *at = or_empty(selector); *at;) {
        size_t len = strcspn(at, ",");
        const char *value = field_clause_value(arena, at, len, field);
        if (value) return value;
        at += len + (at[len] == ',');
    }
    return NULL;
}
